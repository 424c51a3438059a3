//! The students' copy of a Markdown document, which `picture --question` writes.

use std::fs;

use crate::documents::{built, folder, text};

#[test]
fn an_exam_is_not_written_while_a_sequence_in_it_is_no_figure() {
    let figure = "```netsplit\nraft 3\nwho can be elected?\n```\n\n";
    for (stray, line) in [
        ("Q1.\n\n    ```netsplit\n    raft 3\n    S1 is elected\n    expect S1 leads\n    ```\n", 9),
        ("{{< highlight text >}}\nmessages A B\nA does a\n{{< /highlight >}}\n", 7),
        ("{% highlight text %}\nquorums 3\nset r=1\n\nS1 reads\n{% endhighlight %}\n", 7),
        ("```text\nraft 3\nS1 is electd\nexpect S1 leads\n```\n", 7),
        ("> history\n> P1: W(x)a\n", 6),
    ] {
        let folder = folder("strays", [figure, stray].concat().as_bytes());
        let called = built(&folder, "exam.md", &["--question"]);
        let is_named =
            (line..line + 3).any(|line| called.err.contains(&format!("notes.md:{line}: this looks like")));
        assert!(called.code == 2 && is_named, "{stray}: {called:?}");
        assert_eq!(fs::read_dir(&folder).unwrap().count(), 1);
        assert_eq!(built(&folder, "solution.md", &["--solution"]).code, 0, "{stray}");
    }
    let prose = "Raft elects a leader.\nPaxos does not\n\nhistory\n\nWhat do you\nexpect the leader to do?\n";
    assert_eq!(
        built(&folder("prose", [figure, prose].concat().as_bytes()), "exam.md", &["--question"]).code,
        0
    );
}

#[test]
fn the_students_copy_has_no_comments() {
    let figure = "```netsplit\nraft 3\nwho can be elected?\n```\n";
    for (written, kept) in [
        ("<!-- Secret -->", ""),
        ("Who? <!-- Secret --> Why? <!-- Secret -->", "Who?  Why?"),
        ("- One\r\n  <!-- Secret\r\n\r\n  Secret -->\r\n- Two", "- One\r\n\r\n\r\n\r\n- Two"),
        ("<div>\n    <!-- Secret -->\n</div>", "<div>\n\n</div>"),
        ("<!--\n```netsplit\nraft 3\nexpect S1 leads\n```\n-->", "\n\n\n\n\n"),
        ("A ` alone.\n\n<!-- Secret ` -->", "A ` alone.\n\n"),
        ("{/* Secret */}\n{# Secret #}", "\n"),
        ("{% comment %}\nSecret\n{%- endcomment -%}", "\n\n"),
        ("Text\n\n% Secret\n> [//]: # (Secret)\n[comment]: <> (Secret)", "Text\n\n\n>\n"),
        ("---\ntitle: Exam\n# Secret\n---\n# Exam", "---\ntitle: Exam\n\n---\n# Exam"),
    ] {
        let folder = folder("comments", format!("{written}\n\n{figure}").as_bytes());
        let called = built(&folder, "exam.md", &["--question"]);
        assert_eq!(called.code, 0, "{written}: {called:?}");
        assert_eq!(text(&folder, "exam.md").split_once("\n\n![").unwrap().0, kept);
    }
    let shown = "% Exam\n% Ada\n\n# One {#one}\n\n5 % of `<!-- a -->`\n\n```html\n<!-- b -->\n% c\n```\n\n    <!-- d -->\n";
    let folder = folder("no-comments", format!("{shown}\n{figure}").as_bytes());
    assert_eq!(built(&folder, "exam.md", &["--question"]).code, 0);
    assert!(text(&folder, "exam.md").starts_with(shown));

    fs::write(folder.join("notes.md"), format!("{figure}\nWho? <!-- Secret")).unwrap();
    let called = built(&folder, "exam.md", &["--question"]);
    assert!(called.code == 2 && called.err.contains("notes.md:6: this comment does not end"), "{called:?}");
}

#[test]
fn a_question_keeps_the_caption_of_its_fence_only_if_that_sets_a_task() {
    let openings: [fn(&str) -> String; 3] = [
        |caption| format!("```{{code-block}} netsplit\n:caption: {caption}"),
        |caption| format!("```{{.netsplit caption=\"{caption}\"}}"),
        |caption| format!("```netsplit title=\"{caption}\""),
    ];
    for opening in openings {
        for (caption, is_kept) in [("Answer: S1 wins", false), ("Who wins? (2 points)", true)] {
            let notes = format!("{}\nraft 3\nS1 stands\nexpect S1 leads\n```\n", opening(caption));
            let folder = folder("captions", notes.as_bytes());
            for (option, is_kept) in [("--question", is_kept), ("--solution", true)] {
                assert_eq!(built(&folder, "out.md", &[option]).code, 0);
                assert_eq!(text(&folder, "out.md").contains(caption), is_kept, "{option}: {notes}");
            }
        }
        let notes = format!("{}\nraft 3\nwho can be elected?\n```\n", opening("Who wins? S1 does."));
        let called = built(&folder("captions", notes.as_bytes()), "out.md", &["--question"]);
        assert!(called.code == 2 && called.err.contains("notes.md:1: the caption"), "{called:?}");
    }
}

#[test]
fn a_question_without_a_caption_still_has_its_task_and_its_settings() {
    let folder = folder(
        "uncaptioned",
        "```netsplit\nquorums 3\n\"Who has A?\"\nset w=1\nS1 writes A\n```\n".as_bytes(),
    );
    assert_eq!(built(&folder, "exam.md", &["--question", "--no-caption"]).code, 0);
    let svg = text(&folder, "exam-1.svg");
    assert!(text(&folder, "exam.md").contains("Who has A?"), "the text alternative lacks the task");
    assert!(svg.contains("Who has A?</text>") && svg.contains("set w=1"), "{svg}");
}

#[test]
fn a_solution_completes_the_diagram_of_its_question() {
    let folder = folder("completed", b"```netsplit\nraft 3\nS1 stands\nexpect S1 leads\n```\n");
    assert_eq!(built(&folder, "solution.md", &["--solution"]).code, 0);
    let svg = text(&folder, "solution-1.svg");
    assert!(svg.contains("S1: sends “vote request"), "{svg}");
}
