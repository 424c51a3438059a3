//! The figures for tools that read no common form. The long tier builds a site with the real Quarto.

use std::fs;

use netsplit_view::picture::caption;

use crate::shell::{empty_folder, netsplit};

/// The copy of a document with one fence, made in a folder that has this other file. `LINK` stands for its link.
fn copy(name: &str, beside: &str, opening: &str, prose: &str) -> String {
    let folder = empty_folder(&format!("site-tool-{name}-{beside}"));
    let [input, output] =
        [name, &format!("built/{name}")].map(|name| folder.join(name).display().to_string());
    fs::write(folder.join(beside), "").unwrap();
    fs::write(&input, format!("```{opening}\ncp 2\n```\n\n{prose}")).unwrap();
    let called = netsplit(&["picture", &input, "--out", &output, "--page", "https://example.org/"]);
    assert_eq!(called.code, 0, "{called:?}");
    let picture = fs::read_to_string(format!("{}-1.svg", output.rsplit_once('.').unwrap().0));
    fs::read_to_string(output).unwrap().replace(&caption::link_in(&picture.unwrap()).unwrap(), "LINK")
}

#[test]
fn quarto_gets_an_alternative_text_and_a_figure_that_it_numbers() {
    let image = r#"[![](./q-1.svg "Netsplit"){fig-alt="The servers are S1 and S2."}](LINK)"#;
    for (name, beside, prose) in
        [("q.qmd", "none", ""), ("q.md", "_quarto.yml", ""), ("q.md", "none", "See @lst-vote.")]
    {
        let copy = copy(name, beside, r#"{#lst-vote .netsplit lst-cap="A vote"}"#, prose);
        assert_eq!(copy, format!("::: {{#lst-vote}}\n{image}\n\nA vote\n:::\n\n{prose}"));
    }
    assert_eq!(copy("q.qmd", "none", "netsplit", "").trim(), image);
}

#[test]
fn only_sphinx_gets_the_option_that_mystmd_lacks() {
    let figure = |beside| copy("m.md", beside, "{code-block} netsplit\n:caption: A vote", "");
    let start = "```{figure} ./m-1.svg\n---\nalt: \"The servers are S1 and S2.\"\n";
    assert_eq!(figure("conf.py").trim(), format!("{start}target: \"LINK\"\n---\n\nA vote\n```"));
    for beside in ["myst.yml", "none"] {
        assert_eq!(figure(beside).trim(), format!("{start}---\n\nA vote\n\n[Open in Netsplit](LINK)\n```"));
    }
}
