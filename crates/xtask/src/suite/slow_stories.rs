//! The stories that take too long for CI to run every time. The long tier runs them all.

/// The beginnings of the names of slow stories that only the long tier runs. Each comment names the cheaper
/// tests that cover the stories below it in CI.
const ONLY_IF_LONG: [&str; 16] = [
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

/// CI runs one in so many of [`SAMPLED`].
const TURNS: usize = 4;

/// The beginnings of the names of slow stories that take turns in CI. The slowest come first, so that each turn takes
/// about as long.
const SAMPLED: [&str; 39] = [
    "after_each_of_many_edits",
    "a_learner_partitions_three_systems",
    "a_lesson_reports_its_score",
    "the_essay_needs_no_script",
    "no_english_text_lies_over_another_on_the_other_views",
    "an_exercise_made_in_the_page",
    "the_live_stage_replaces_the_first_frame",
    "a_client_that_is_moved_across_a_wall",
    "a_new_version_waits_until_it_is_wanted",
    "axe_finds_nothing_in_the_dialogs",
    "a_lesson_opens_with_few_controls",
    "no_german_text_lies_over_another_on_the_other_views",
    "no_german_text_lies_over_another_on_the_first_views",
    "the_page_leads_to_the_manual_only",
    "a_paxos_that_forgets_its_promise",
    "no_words_overlap_in_the_typeface",
    "labs_out_of_sight_rest_on_the_host",
    "texts_of_twice_the_length_fit_a_wide_page",
    "every_change_of_code_or_settings",
    "a_swipe_scrolls_the_article_unless",
    "a_link_that_the_cached_version_refuses",
    "a_translated_page_says_the_same",
    "a_pasted_flowchart_is_corrected",
    "a_reused_page_shows_what",
    "a_site_that_is_updated_halfway",
    "texts_of_twice_the_length_fit_a_phone",
    "no_text_of_an_embedded_page_lies",
    "a_whole_lesson_needs_no_pointer",
    "a_newcomer_goes_from_the_start_page",
    "a_click_on_an_operation_goes_to_its_answer",
    "one_wall_drawn_by_pointer_parts_cp_and_ap",
    "a_wall_that_is_dropped_before_the_verdicts",
    "labs_follow_the_theme_of_their_host",
    "a_hold_of_any_length_drags_the_wall",
    "the_same_seed_gives_the_same_run",
    "the_course_goes_on_in_the_step",
    "a_film_is_recorded_and_plays",
    "a_link_that_cannot_be_opened_says_so",
    "a_question_mark_opens_help",
];

/// The stories that CI leaves out in this turn.
pub(super) fn skipped(turn: u32) -> impl Iterator<Item = &'static str> {
    let waiting =
        SAMPLED.into_iter().enumerate().filter(move |(index, _)| index % TURNS != turn as usize % TURNS);
    ONLY_IF_LONG.into_iter().chain(waiting.map(|(_, name)| name))
}

#[cfg(test)]
mod tests {
    use super::{ONLY_IF_LONG, SAMPLED, TURNS, skipped};

    #[test]
    fn consecutive_turns_run_each_sampled_story_once() {
        let turns =
            |story| (41..41 + TURNS as u32).filter(|turn| skipped(*turn).all(|it| it != story)).count();
        assert_eq!(SAMPLED.map(turns), [1; SAMPLED.len()]);
        assert_eq!(ONLY_IF_LONG.map(turns), [0; ONLY_IF_LONG.len()]);
    }
}
