//! The stories that only the long tier runs.

/// The beginnings of their names. Each comment names the cheaper tests that cover the stories below it in CI.
pub(super) const ONLY_IF_LONG: [&str; 16] = [
    // The other stories in `loading::parts`.
    "on_a_slow_phone_a_wall_and_share",
    "a_part_that_stalls_before_its_first_byte",
    // The stories of a host that moves its labs, and of a frame without scripts.
    "the_links_of_the_demo_act",
    "a_host_that_forbids_frames",
    // `npm test`, and the story of a lesson's SCORM package.
    "two_tabs_share_their_work",
    "an_exercise_scores_nothing",
    // `teaching::grading`.
    "a_teacher_takes_grades",
    // `runs::orders`, and the native test of the manual's recipes.
    "a_dead_server_is_replaced",
    // `time_machine` in the page's model, and the story of a delayed message.
    "cutting_the_leader_off_in_the_past",
    // `map_editing` in the page's model, and the story of dragged parts.
    "a_newcomer_builds_a_shop",
    // The story of CP beside AP.
    "raft_and_multi_paxos_serve_the_same_clients",
    // The `wasm-pack` test of each lab.
    "the_same_wall_makes_the_available_design",
    // The checks of accessibility and of overlapping text.
    "the_history_with_its_witness_is_shown",
    "two_runs_are_shown_in_both_themes",
    // The expectations of these scenarios, and the story of commit wait.
    "a_wall_forks_the_blockchain",
    "a_reply_appears_before_its_question",
];
