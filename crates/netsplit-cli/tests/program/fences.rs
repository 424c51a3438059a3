//! Every fence of a document is drawn, is a quoted example, or fails the command. The long tier compares many more
//! documents with the real parsers.

use std::fs;

use crate::shell::{Called, empty_folder, netsplit};

/// The document, with a fence in the place of each `@`. Its further lines keep the quote marks and indentation.
fn with_fence(document: &str, sequence: &str) -> String {
    let expanded = |line: &str| match line.strip_suffix('@') {
        Some(prefix) => {
            let margin = prefix.replace(|letter| !"\t>".contains(letter), " ");
            format!("{prefix}```netsplit\n{sequence}\n```").replace('\n', &format!("\n{margin}"))
        }
        None => line.to_owned(),
    };
    Vec::from_iter(document.split('\n').map(expanded)).join("\n")
}

/// What `picture` says, and the copy if it writes one.
fn drawn(test: &str, name: &str, document: &str, options: &[&str]) -> (Called, Option<String>) {
    let folder = empty_folder(&format!("fences-{test}"));
    let [input, copy] = [name, "built/out.md"].map(|name| folder.join(name).display().to_string());
    fs::write(&input, document).unwrap();
    let called = netsplit(&[&["picture", &input, "--out", &copy], options].concat());
    (called, folder.join("built").exists().then(|| fs::read_to_string(copy).unwrap()))
}

const IMAGE: &str = "![The servers are S1 and S2.](./out-1.svg \"Netsplit\")&#32;";

#[test]
fn a_fence_is_checked_and_drawn_in_the_containers_of_every_dialect() {
    let items = [
        "(a)",
        "a.",
        "#.",
        "a. ",
        "B)",
        "(iv)",
        "(@)",
        "(@vote)",
        "[^note]:",
        ":field:",
        "Task\n:  ",
        "Task\n~",
    ];
    let in_items = items.map(|marker| {
        format!("{marker} Who leads?\n\n{}@", " ".repeat(if marker == "(iv)" { 5 } else { 4 }))
    });
    let others = [
        "Task\n\n~   @",
        "Task\n: One\n\n    Part\n    : Two\n\n          @",
        "(a) One\n\n    i.  Two\n\n        > @",
        "1.\tOne\n\n\t@",
        "- A lazy\nline\n\n    @",
        "<center>\n@\n</center>",
        "<Tabs>\n  <TabItem value=\"a\">\n\n    @\n  </TabItem>\n</Tabs>",
        "import Tabs from '@theme/Tabs';\n\n    @",
        "````{only} html\n@\n````",
        "`````{grid} 1\n````{grid-item}\n@\n````\n`````",
        "::::{tab-set}\n:::{tab-item} A\n@\n:::\n::::",
        "````mdx-code-block\n@\n````",
        "Write `<!--` first.\n\n@\n\nAnd --> last.",
    ];
    for document in in_items.iter().map(String::as_str).chain(others) {
        let (called, _) = drawn("containers", "in.md", &with_fence(document, "raft 3\nexpect S2 leads"), &[]);
        assert!(called.code == 3 && called.err.contains("expect S2 leads"), "{document}: {called:?}");
        let (called, copy) = drawn("containers", "in.md", &with_fence(document, "cp 2"), &[]);
        let words = |text: &str| String::from_iter(text.split_whitespace());
        let expected = Vec::from_iter(document.lines().map(|line| match line.strip_suffix('@') {
            Some(prefix) => [prefix, IMAGE].concat(),
            None => line.to_owned(),
        }));
        assert_eq!(copy.as_deref().map(words), Some(words(&expected.concat())), "{document}: {called:?}");
    }
}

#[test]
fn mdx_has_no_indented_code() {
    let document = with_fence("<div>\n\n    @\n\n</div>\n", "cp 2");
    assert_eq!(drawn("mdx", "in.mdx", &document, &[]).1, Some(format!("<div>\n\n{IMAGE}\n\n</div>\n")));
}

#[test]
fn a_quoted_fence_stays_as_it_is() {
    for document in [
        "(a) One\n\n        @",
        "# Heading\n    @",
        "````{code-block} md\n@\n````",
        ":::{code-block} md\n@\n:::",
        "````{note}\n:class: tip\n\n    @\n````",
        ":::{note}\n:class: tip\n\n    @\n:::",
        "```\n    @\n```",
        "- <!--\n  @\n  -->",
        "{/*\n@\n*/}",
        "% ```netsplit\n% cp 2\n% ```",
        "<pre>\n@\n</pre>",
        "{% include netsplit.html %}\n\n    @",
        "{% raw %}\n\n    @\n\n{% endraw %}",
        "{{< tab >}}\n{{< /tab >}}\n\n    @\n\n{{< tab >}}\n{{< /tab >}}",
        "Write `{% highlight netsplit %}` or {{</* highlight netsplit */>}}.",
        "Begin with ```` ```netsplit ````, or with ```netsplit and a title.",
    ] {
        let document = with_fence(document, "cp 2");
        let (called, copy) = drawn("quoted", "in.md", &document, &[]);
        assert_eq!(copy, Some(document), "{called:?}");
    }
}

#[test]
fn a_fence_beyond_reach_fails_at_its_line_and_nothing_is_written() {
    let too_deep = ">".repeat(10_000) + " @";
    for (document, line) in [
        ("```netspilt\ncp 2\n```", 1),
        ("```{#a .netspilt}\ncp 2\n```", 1),
        (":::{code-block} net-split\ncp 2\n:::", 1),
        ("```netsplit:vote\ncp 2\n```", 1),
        ("Text\n    @", 2),
        ("<center>\n    @\n</center>", 2),
        ("<div>\n    Text\n\n    @\n</div>", 4),
        ("Text <!--\n\n@\n\n-->", 3),
        ("<!-- never closed\n\n@", 3),
        ("\\begin{center}\n@\n\\end{center}", 2),
        ("+-------------+\n| ```netsplit |\n| cp 2        |\n| ```         |\n+-------------+", 2),
        ("<center>```netsplit\ncp 2\n```</center>", 1),
        ("> ```netsplit\n> raft 3\n\nexpect S1 leads", 1),
        ("```{eval-rst}\n.. code-block:: netsplit\n\n   cp 2\n```", 2),
        ("```{literalinclude} a.netsplit\n:language: netsplit\n```", 2),
        ("{% highlight netsplit %}\ncp 2\n{% endhighlight %}", 1),
        ("{%- highlight Netsplit linenos -%}\ncp 2\n{%- endhighlight -%}", 1),
        ("{{< highlight \"netsplit\" >}}\ncp 2\n{{< /highlight >}}", 1),
        ("{% codeblock lang:netsplit %}\ncp 2\n{% endcodeblock %}", 1),
        ("~~~\ncp 2\n~~~\n{: .language-netsplit}", 4),
        ("<CodeBlock language=\"netsplit\">cp 2</CodeBlock>", 1),
        ("{{< tabs >}}\n  {{< tab \"AP\" >}}\n\n    @\n\n  {{< /tab >}}\n{{< /tabs >}}", 4),
        ("{{% notice %}}\n\n    @\n\n{{% /notice %}}", 3),
        ("{% tabs a %}\n\n    {% tab a AP %}\n    @\n    {% endtab %}\n\n{% endtabs %}", 4),
        (&too_deep, 1),
    ] {
        let (called, copy) = drawn("beyond", "in.md", &with_fence(&format!("@\n\n{document}"), "cp 2"), &[]);
        let place = format!("in.md:{}: not checked", line + 4);
        assert!(called.code == 2 && called.err.contains(&place) && copy.is_none(), "{document}: {called:?}");
    }
}

#[test]
fn a_picture_keeps_the_id_and_the_caption_of_its_fence() {
    let figure = "```{figure} ./out-1.svg\n---\nname: \"fig-vote\"\nalt: \"The servers are S1 and S2.\"\n---\n\nAn *election*\n```";
    for (name, opening, expected) in [
        ("in.md", "{code-block} netsplit\n:name: fig-vote\n:caption: An *election*", figure),
        ("in.md", "{code-block} netsplit\n---\ncaption: \"An *election*\"\nname: fig-vote\n---", figure),
        ("in.md", "{code} netsplit\n---\nname: 'fig-vote'\ncaption: |\n  An\n  *election*\n---", figure),
        (
            "in.md",
            "{#fig-vote .netsplit caption=\"An \\\"election\\\"\"}",
            "<span id=\"fig-vote\">@</span>  \nAn \"election\"",
        ),
        ("in.md", "{.netsplit caption='1. Vote'}", "@  \n&#49;. Vote"),
        ("in.mdx", "netsplit #vote title=\"{A}\"", "<span id=\"vote\">@</span>  \n&#123;A&#125;"),
    ] {
        let (called, copy) = drawn("labels", name, &format!("```{opening}\ncp 2\n```"), &[]);
        assert_eq!(copy, Some(expected.replace('@', IMAGE.trim_end_matches("&#32;"))), "{called:?}");
    }
}

#[test]
fn the_lines_below_options_keep_their_numbers() {
    let document = "```{code-block} netsplit\n---\ncaption: An election\n---\nraft 3\nexpect S1 leads\n```";
    let (called, _) = drawn("options", "in.md", document, &[]);
    assert!(called.code == 3 && called.err.contains("in.md:6: expect S1 leads"), "{called:?}");
}
