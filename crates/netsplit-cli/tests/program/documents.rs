//! `netsplit picture` for a Markdown document.

use std::fs;
use std::path::{Path, PathBuf};

use netsplit_view::picture::caption;
use pulldown_cmark::{Event, Parser, Tag};

use crate::shell::{Called, empty_folder, netsplit, netsplit_reading};

const FIGURE: &str = "messages A B\n\"Zoë’s <b>*clock*</b> [1] & $x$\"\nset clocks=vector\nA sends m to B\nexpect send m is at 1";

/// A new folder with `notes.md`.
pub(crate) fn folder(name: &str, notes: &[u8]) -> PathBuf {
    let folder = empty_folder(&format!("document-{name}"));
    fs::write(folder.join("notes.md"), notes).unwrap();
    folder
}

pub(crate) fn built(folder: &Path, out: &str, options: &[&str]) -> Called {
    let [input, out] = ["notes.md", out].map(|name| folder.join(name).display().to_string());
    netsplit(&[&["picture", &input, "--out", &out], options].concat())
}

pub(crate) fn text(folder: &Path, name: &str) -> String {
    fs::read_to_string(folder.join(name)).unwrap()
}

#[test]
fn each_fence_becomes_a_picture_with_its_text_and_its_link() {
    let notes = format!(
        "# Notes\n\n```netsplit\n{FIGURE}\n```\n\n```sh\nls\n```\n\n```netsplit\nraft 3\nS1 is elected\n```\n"
    );
    let folder = folder("linked", notes.as_bytes());
    let options = ["--page", "https://example.org/netsplit/", "--theme", "auto"];
    assert_eq!(built(&folder, "built/my notes.md", &options).code, 0);
    let document = text(&folder, "built/my notes.md");
    let (mut links, mut images, mut words) = (Vec::new(), Vec::new(), String::new());
    for event in Parser::new(&document) {
        match event {
            Event::Start(Tag::Link { dest_url, .. }) => links.push(dest_url.to_string()),
            Event::Start(Tag::Image { dest_url, .. }) => images.push(dest_url.to_string()),
            Event::Text(text) => words.push_str(&text),
            other => {
                assert!(!matches!(other, Event::InlineHtml(_) | Event::Start(Tag::Emphasis)), "{document}");
            }
        }
    }
    assert_eq!(images, ["./my%20notes-1.svg", "./my%20notes-2.svg"]);
    assert!(
        words.contains("Zoë’s <b>*clock*</b> [1] & $x$: messages A B; ") && words.contains("ls\n"),
        "{words}"
    );
    let pictures = [1, 2].map(|number| text(&folder, &format!("built/my notes-{number}.svg")));
    assert_eq!(links, pictures.each_ref().map(|svg| caption::link_in(svg).unwrap()));
    assert!(
        pictures[0].contains("[1,1]")
            && pictures[0].contains("prefers-color-scheme")
            && !pictures[0].contains("<b>")
    );

    built(&folder, "built/my notes.md", &options);
    assert_eq!(
        (text(&folder, "built/my notes.md"), &text(&folder, "built/my notes-2.svg")),
        (document, &pictures[1])
    );
}

#[test]
fn the_alternative_text_keeps_a_hash_that_begins_no_comment() {
    let folder = folder("hash", b"```netsplit\nap 2\n\"In C# here\"\nAl writes C# at S1 # secret\n```\n");
    assert_eq!(built(&folder, "out.md", &[]).code, 0);
    let copy = text(&folder, "out.md");
    assert!(
        copy.contains(
            "[In C&#35; here: The servers are S1 and S2. Al writes C&#35; at S1. C&#35; is on S1 and S2.]"
        ),
        "{copy}"
    );
}

#[test]
fn the_picture_of_a_small_figure_carries_it_unless_another_is_asked_for() {
    let folder = folder("small", b"```netsplit\nap 2\nS1 writes A\n\"Try it.\"\noffer wall\n```\n");
    for (options, is_packed, is_moving) in
        [(&[][..], true, false), (&["--what", "movie"], false, true), (&["--no-caption"], false, false)]
    {
        assert_eq!(built(&folder, "out.md", options).code, 0);
        let picture = text(&folder, "out-1.svg");
        assert_eq!([picture.contains("<figure "), picture.contains("<animate")], [is_packed, is_moving]);
        assert_eq!(picture.contains(">Try it.</text>"), !is_moving, "a movie has no buttons: {options:?}");
        assert!(!text(&folder, "out.md").contains("offer"), "the alternative text has only the scene");
    }
}

#[test]
fn a_picture_stays_in_its_container_and_apart_from_its_neighbours() {
    for (notes, expected) in [
        ("Above\n```netsplit\ncp 2\n```\n---\n", "Above\n\n@\n\n---\n"),
        ("- ```netsplit\n  cp 2\n  ```\n- Next\n", "- @\n\n- Next\n"),
        ("> Quote\n> ~~~netsplit\n> cp 2\n> ~~~\n> More", "> Quote\n>\n> @\n>\n> More"),
        ("!!! note\n\n    ```netsplit\n    cp 2\n\n    ```\n", "!!! note\n\n    @\n"),
        (":::{code-block} netsplit\n:linenos:\ncp 2\n:::\n", "@\n"),
        ("\u{feff}```netsplit\r\ncp 2\r\n```\r\nA\u{a0}B\u{200b}  \rC", "@\r\n\r\nA\u{a0}B\u{200b}  \rC"),
        ("```netsplit\ncp 2\n```", "@"),
        ("```netsplit\ncp 2\n", "@\n"),
        ("No\u{a0}fence\r\n", "No\u{a0}fence\r\n"),
    ] {
        let folder = folder("containers", notes.as_bytes());
        assert_eq!(built(&folder, "out.md", &[]).code, 0, "{notes}");
        assert_eq!(
            text(&folder, "out.md"),
            expected.replace('@', "![The servers are S1 and S2.](./out-1.svg \"Netsplit\")&#32;")
        );
    }
}

#[test]
fn a_document_in_utf16_becomes_one_in_utf8() {
    let [notes, expected] = [
        "Größe\n\n```netsplit\ncp Ä B\n```\n",
        "Größe\n\n![The servers are Ä and B.](./out-1.svg \"Netsplit\")&#32;\n",
    ];
    let encodings: [fn(&str) -> Vec<u8>; 3] = [
        |text| text.as_bytes().to_vec(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
    ];
    for encoded in encodings {
        let folder = folder("encodings", &encoded(notes));
        assert_eq!(built(&folder, "out.md", &[]).code, 0);
        assert_eq!(text(&folder, "out.md"), expected);
    }
}

#[test]
fn a_question_has_no_answer_and_no_link() {
    let folder = folder("question", format!("```netsplit\n{FIGURE}\n```\n").as_bytes());
    assert_eq!(built(&folder, "exam.md", &["--question", "--page", "https://example.org/"]).code, 0);
    for file in ["exam.md", "exam-1.svg"].map(|name| text(&folder, name)) {
        assert!(!["expect", "[1,1]", "#sequence"].iter().any(|words| file.contains(words)), "{file}");
    }
}

#[test]
fn a_fence_with_show_question_has_its_answers_only_in_the_solution() {
    let folder = folder("marked", format!("```netsplit\n{FIGURE}\nshow question\n```\n").as_bytes());
    for (name, options, has_answers) in [("exam", &[][..], false), ("solution", &["--solution"], true)] {
        assert_eq!(built(&folder, &format!("{name}.md"), options).code, 0);
        assert_eq!(text(&folder, &format!("{name}.md")).contains("expect"), has_answers);
        assert_eq!(text(&folder, &format!("{name}-1.svg")).contains("[1,1]"), has_answers);
    }
}

#[test]
fn after_a_failure_nothing_is_written() {
    let good = "```netsplit\ncp 2\n```\n";
    for (more, out, options, code, words) in [
        (
            "```netsplit\nraft 3\nexpect S1 leads\n```\n",
            "built/out.md",
            &[][..],
            3,
            "notes.md:6: expect S1 leads",
        ),
        ("```netsplit\nraft 3\nS1 crushes\n```\n", "built/out.md", &[], 2, "nothing was written"),
        ("```netspilt\nraft 3\n```\n", "out.md", &["--question"], 2, "nothing was written"),
        ("", "./notes.md", &[], 2, "is the input"),
        ("", "out.md", &["--step", "3"], 2, "leave out --step"),
        ("Some prose.\n", "out.svg", &[], 2, "add --out with another Markdown file"),
    ] {
        let notes = if out.ends_with("svg") { [more, good] } else { [good, more] }.concat();
        let folder = folder("failures", notes.as_bytes());
        let called = built(&folder, out, options);
        assert!(called.code == code && called.err.contains(words), "{called:?}");
        assert_eq!((fs::read_dir(&folder).unwrap().count(), text(&folder, "notes.md")), (1, notes));
    }
}

#[test]
fn no_picture_and_no_link_has_the_comments_of_its_sequence() {
    for lines in [
        "# Secret\nap 2 # Secret\n\"Write #2\" # Secret\nS1 writes C# # Secret\nS2 crashes# Secret\nshow cluster at line 4",
        "ap 2\nAlice writes A at S1 # Secret\noffer Alice writes at S1 \"#1\" # Secret",
        "messages A B\nA does a # Secret",
        "history\nC1: |--Wx1--| # Secret",
    ] {
        let plain = lines.replace(" # Secret", "").replace("# Secret", "");
        let [commented, plain] = [lines, &plain].map(|lines| {
            let folder = folder("commented", format!("```netsplit\n{lines}\n```\n").as_bytes());
            assert_eq!(built(&folder, "out.md", &["--page", "https://example.org/"]).code, 0);
            let mut files = vec![text(&folder, "out.md"), text(&folder, "out-1.svg")];
            for kind in ["diagram", "movie", "stage"] {
                files.push(netsplit_reading(&["picture", "-", "--what", kind], lines).out);
            }
            files
        });
        assert!(commented == plain && !plain[2].is_empty(), "{lines}");
    }
}
