//! Links that passed through email, chat, HTML, forms and other programs still open the intended run.

use netsplit_scenarios::gallery;
use netsplit_scenarios::input::links_in_text::{TextSegment, first_link, parts};
use netsplit_scenarios::lesson::content::LessonPlace;
use netsplit_scenarios::link::fragment::{Fragment, parse_fragment};
use netsplit_scenarios::link::{Position, share};

const PAGE: &str = "https://course.example/netsplit/?theme=dark";

/// A link to a gallery scenario at a given time, and a link with a complete run as the solution to a goal.
fn links() -> [String; 2] {
    let mut record = gallery::find("raft/playground").expect("it is there").record().expect("it opens");
    record.scenario.title = "A run of my own".to_owned();
    let solution = Fragment {
        lesson: LessonPlace::parse("first-cut/3"),
        goal: Some("two-leaders".to_owned()),
        student: Some("ada".to_owned()),
        ..share(&record, &Position::default(), &[])
    };
    let named = "#scenario=raft/minority-leader@1&seed=7&t=2600000".to_owned();
    [named, solution.to_string()].map(|fragment| [PAGE, &fragment].concat())
}

fn meant(link: &str) -> Fragment {
    let (_, fragment) = link.split_once('#').expect("a link has a fragment");
    parse_fragment(fragment).expect("it is as it was written")
}

fn found(text: &str) -> Option<Fragment> {
    first_link(text).map(|link| meant(&link))
}

fn escaped(text: &str) -> String {
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~".contains(&byte);
    text.bytes()
        .map(|byte| if plain(byte) { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect()
}

/// Hard-wraps text after `width` characters, as email programs do.
fn wrapped(text: &str, width: usize, between: &str) -> String {
    let letters: Vec<char> = text.chars().collect();
    letters.chunks(width).map(|line| line.iter().collect::<String>()).collect::<Vec<_>>().join(between)
}

#[test]
fn a_fragment_opens_however_it_was_escaped() {
    for link in links() {
        let fragment = link.split_once('#').expect("it has one").1;
        let html = fragment.replace('&', "&amp;");
        let whole = escaped(fragment);
        for passed_on in [
            html.clone(),
            html.replace('&', "&amp;"),
            fragment.replace('&', "&#38;"),
            fragment.replace('&', "&#x26;"),
            fragment.replace('&', "\\u0026"),
            fragment.replace('&', "%26"),
            fragment.replace('&', "%26amp;"),
            fragment.replace('&', "%26amp%3B"),
            whole.clone(),
            escaped(&whole),
            escaped(&html),
            [&whole, "&utm_source=mail"].concat(),
            fragment.replace('/', "%2F").replace('@', "%40"),
            fragment.replace('_', "\\_").replace('&', "\\&"),
        ] {
            let mut opened =
                parse_fragment(&passed_on).unwrap_or_else(|error| panic!("{passed_on}: {error}"));
            opened.unknown.retain(|(name, _)| name != "utm_source");
            assert_eq!(opened, meant(&link), "{passed_on}");
        }
        for behind in
            [")", ".", ",", ">", ").", "\"", "'", "”", "*", " ", "%20", "%C2%A0", "!", ">.", "]", "`"]
        {
            let mut passed_on = [fragment, behind].concat();
            let mut meant = meant(&link);
            // An id may end in a full stop. Only within a sentence is the stop known not to be part of it.
            if meant.student.take().is_some() {
                passed_on = passed_on.replace("&student=ada", "");
            }
            assert_eq!(parse_fragment(&passed_on), Ok(meant), "{passed_on}");
        }
    }
}

#[test]
fn a_link_is_found_in_prose_markup_and_other_links() {
    for link in links() {
        let html = link.replace('&', "&amp;");
        let (quoted, inner) = (html.replace('&', "&amp;"), escaped(&link));
        let texts = [
            format!("See {link}."),
            format!("My solution ({link}), it works!"),
            format!("<{link}>"),
            format!("“{link}”"),
            format!("[my run]({link})"),
            format!("[{link}]({link})."),
            format!("**{link}**"),
            format!("`{link}`"),
            format!("<p><a href=\"{html}\" target=\"_blank\">my run</a></p>"),
            format!("&lt;a href=&quot;{quoted}&quot;&gt;my run&lt;/a&gt;"),
            format!("<iframe src=\"{html}\" title=\"Raft\" width=\"720\"></iframe>"),
            format!("{{\"link\":\"{}\"}}", link.replace('/', "\\/").replace('&', "\\u0026")),
            format!(
                "https://eur01.safelinks.example/?url={inner}&data=05%7C02%7Cada%40x.org&sdata=a%2Fb%3D&reserved=0"
            ),
            format!("https://eur01.safelinks.example/?url={inner}&amp;data=05%7C02&amp;reserved=0"),
            format!("https://www.search.example/url?q={inner}&sa=D&source=docs&ust=17&usg=AOv"),
            format!("https://mail.example/l.php?u={inner}&h=AT0x"),
            format!("https://secure.example/1aBc/{inner}"),
            format!("https://out.example/?to={}", escaped(&inner)),
            link.replace('#', "%23"),
            format!("{link}\u{200b}"),
            format!("\u{feff}{link}\r\n"),
            format!("[InternetShortcut]\r\nURL={link}\r\n"),
        ];
        for text in texts {
            assert_eq!(found(&text), Some(meant(&link)), "{text}");
        }
    }
}

#[test]
fn the_markup_of_an_embedded_run_names_it() {
    let markup = "<script async src=\"https://course.example/embed.js\"></script>\n<netsplit-lab \
                  scenario=\"raft/minority-leader@1\" seed=\"7\" t=\"2600000\" theme=\"dark\" title=\"A cut\"></netsplit-lab>";
    assert_eq!(found(markup), Some(meant(&links()[0])));
}

#[test]
fn a_link_is_put_together_that_a_mail_broke() {
    for link in links() {
        for width in [40, 57, 64, 72, 76, 78] {
            for between in ["\n", "\r\n", " \n", "\n> ", "\n> > ", "\n    "] {
                let text = format!("Hello,\n\n{}\n\nRegards\nAda", wrapped(&link, width, between));
                assert_eq!(found(&text), Some(meant(&link)), "{width}: {text}");
            }
        }
        let source = link.replace('=', "=3D");
        let text =
            format!("Content-Type: text/plain; charset=utf-8\n\nSee {}\n", wrapped(&source, 75, "=\r\n"));
        assert_eq!(found(&text), Some(meant(&link)), "{text}");
    }
}

#[test]
fn what_stands_on_the_next_line_is_no_part_of_a_whole_link() {
    let [named, solution] = links();
    let text = format!("ada {named}\nbob {solution}\ncarl\n\n{named}\nand so on");
    let found = parts(&text);
    let expected = [
        TextSegment::Words("ada ".to_owned()),
        TextSegment::Link(named.clone()),
        TextSegment::Words("\nbob ".to_owned()),
        TextSegment::Link(solution),
        TextSegment::Words("\ncarl\n\n".to_owned()),
        TextSegment::Link(named),
        TextSegment::Words("\nand so on".to_owned()),
    ];
    assert_eq!(found, expected);
}

#[test]
fn several_links_in_a_row_are_several() {
    let [named, solution] = links();
    for between in [",", ";", ", ", " and ", "\n"] {
        let links = parts(&[&*named, between, &solution].concat());
        let links: Vec<TextSegment> =
            links.into_iter().filter(|part| matches!(part, TextSegment::Link(_))).collect();
        assert_eq!(
            links,
            [TextSegment::Link(named.clone()), TextSegment::Link(solution.clone())],
            "{between:?}"
        );
    }
}

#[test]
fn a_value_of_its_own_keeps_what_looks_like_an_item() {
    let address = "https://x.org/a.json?b=1&seed=7&amp;c=2.";
    let fragment = Fragment {
        source: netsplit_scenarios::link::fragment::Source::Address(address.to_owned()),
        student: Some("Ada & Bob&t=1, L.".to_owned()),
        ..Fragment::default()
    };
    assert_eq!(parse_fragment(&fragment.to_string()), Ok(fragment.clone()));
    assert_eq!(found(&format!("See https://y.org/{fragment}.")), Some(fragment));
}

#[test]
fn text_without_a_link_has_none() {
    for text in [
        "",
        "hello",
        "https://course.example/netsplit/",
        "a#b=c",
        "s=5",
        "is=3D",
        "#seedling",
        "raft/playground",
        "x & y; z",
    ] {
        assert_eq!(first_link(text), None, "{text}");
    }
}

#[test]
fn an_item_that_means_nothing_is_named_with_the_nearest_that_does() {
    let fragment = parse_fragment("#scenario=raft/playground&sead=7&utm_source=mail").expect("it reads");
    let remarks = fragment.remarks();
    assert_eq!(remarks.len(), 1, "{remarks:?}");
    assert!(remarks[0].contains("“sead”") && remarks[0].contains("is seed"), "{remarks:?}");
    assert!(fragment.to_string().ends_with("&sead=7&utm_source=mail"), "it is kept when shared again");
    assert!(parse_fragment("#main").expect("it reads").remarks().is_empty(), "a place on the page");
}
