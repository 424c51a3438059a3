//! The options that all commands share, and the notes on switches.

use std::fs;

use crate::shell::{Called, file, file_with, netsplit};

fn typed(line: &str) -> Called {
    netsplit(&Vec::from_iter(line.split(' ')))
}

const COMMANDS: [&str; 6] = ["run", "ask", "check", "export --format edn", "picture", "sweep"];

#[test]
fn every_command_takes_set_seed_until_and_out() {
    let path = file("shared-options.csv").display().to_string();
    for command in COMMANDS {
        let printed = |options: &str| typed(&format!("{command} raft/playground {options}")).out;
        let usual = "--seed 3 --until 4s";
        for other in ["--seed 4 --until 4s", "--seed 3 --until 2s", "--seed 3 --until 4s --set preset=etcd"] {
            assert!(![String::new(), printed(usual)].contains(&printed(other)), "{command} {other}");
        }
        let words = format!("{command} raft/playground {usual} --out");
        netsplit(&Vec::from_iter(words.split(' ').chain([path.as_str()])));
        assert_eq!(fs::read_to_string(&path).unwrap(), printed(usual), "{command}");
        // A picture replaces no other kind of file.
        fs::remove_file(&path).unwrap();
    }
}

#[test]
fn a_wrong_name_lists_the_right_ones_and_leaves_the_output_file_alone() {
    let path = file_with("kept.csv", "kept");
    for command in COMMANDS.into_iter().chain(["find", "review"]) {
        for (wrong, right) in
            [("prevote=true", "pre_vote"), ("read_mode=fast", "lease"), ("preset=zab", "etcd")]
        {
            let called = netsplit(&Vec::from_iter(command.split(' ').chain([
                "raft/playground",
                "--set",
                wrong,
                "--out",
                &path,
            ])));
            assert!(called.code == 2 && called.err.contains(right), "{command}: {called:?}");
        }
    }
    assert_eq!(fs::read_to_string(path).unwrap(), "kept");
}

#[test]
fn a_preset_replaces_what_a_gallery_file_lists_and_yields_to_other_settings() {
    let digest = |options| typed(&format!("run raft/playground --until 5s --digest {options}")).out;
    let changed = digest("--set read_mode=log --set preset=etcd");
    assert_eq!(changed, digest("--set preset=etcd --set read_mode=log"));
    assert!(changed != digest("--set preset=etcd") && changed != digest("--set read_mode=log"));
}

#[test]
fn choices_vary_and_are_measured_by_kind() {
    let sweep = "sweep quorum-replication/playground --set preset=cassandra --nodes 3 --rate 50 --crash n3 --at 0.1s --until 5s";
    let failed = |kind| {
        typed(&format!("{sweep} --seed 1 --measure failed --of {kind} --vary write_level=ONE,ALL")).out
    };
    let [writes, reads] =
        ["writes", "reads"].map(|kind| Vec::from_iter(failed(kind).split_whitespace()).join(" "));
    assert!(
        writes.contains("ONE 0 % ALL 97.9 %") && reads.contains("ONE 0.637 % ALL 0.637 %"),
        "{writes}
{reads}"
    );
    assert!(typed(&format!("{sweep} --vary write_level=ONE,FOUR")).err.contains("LOCAL_QUORUM"));
    assert_eq!(
        typed("sweep raft/playground --until 2s --vary pre_vote=true,false --vary preset --csv")
            .out
            .lines()
            .count(),
        5
    );
}

#[test]
fn a_file_is_told_of_the_switch_that_it_lacks_until_that_is_set() {
    let cassandra = r#""protocol": "quorum-replication", "params": {"preset": "cassandra"}"#;
    let load = r#""load": [{"client": "c1", "rate": 9}]"#;
    let script = |entries: &[&str]| {
        format!(
            r#""script": [{}]"#,
            Vec::from_iter(entries.iter().map(|it| format!(r#"{{"at": "1s", "do": {{{it}}}}}"#))).join(",")
        )
    };
    let crash = r#""crash": "n1""#;
    for (switch, fields) in [
        (
            "client_moves_on=true",
            format!(r#""params": {{"client_timeout": "250ms"}}, {load}, {}"#, script(&[crash])),
        ),
        ("forward_writes=true", script(&[r#""wall": {"id": 1, "cuts": ["c1|n1"]}"#])),
        ("batch_reads=true", format!(r#""params": {{"read_mode": "read_index"}}, {load}"#)),
        ("leader_disk=blocks_next", r#""params": {"leader_disk": "blocks_all"}"#.to_owned()),
        ("strict_reconfiguration=true", script(&[crash, r#""order": {"node": "n4", "order": "add-voter"}"#])),
        (
            "empty_disk_stays_out=true",
            script(&[r#""crash_losing_disk": "n1""#, r#""order": {"node": "n1", "order": "remove"}"#]),
        ),
        ("skip_dead_coordinator=true", format!("{cassandra}, {}", script(&[crash]))),
        ("client_timestamps=true", format!(r#"{cassandra}, "clocks": [{{"node": "c1", "offset": "-3s"}}]"#)),
    ] {
        let path =
            file_with("lacks-a-switch.json", &format!(r#"{{"until": "2s", "clients": [{{}}], {fields}}}"#));
        let told = netsplit(&["run", &path]).err;
        assert!(told.contains(&switch.replace('=', " to ")), "{switch}: {told}");
        let left = netsplit(&["run", &path, "--set", switch]).err;
        assert!(left.lines().all(|line| line.contains("set preset to cassandra-5")), "{switch}: {left}");
    }
}

#[test]
fn options_that_would_have_no_effect_are_named() {
    for (line, code, told) in [
        (
            "run quorum-replication/playground --until 1s --set write_level=ALL",
            2,
            "no effect unless preset is cassandra",
        ),
        ("sweep raft/playground --set pre_vote=true --vary preset", 2, "would replace --set pre_vote"),
        (
            "ask --rate 20 --crash leader --set election_timeout_max=5s --require outage<1ms",
            2,
            "set a later --at",
        ),
    ] {
        let called = typed(line);
        assert!(called.code == code && called.err.contains(told), "{line}: {called:?}");
    }
}
