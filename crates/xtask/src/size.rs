//! The page's download size: per entry point against its budget, and per file.

use std::collections::BTreeSet;
use std::io::Write as _;

use anyhow::{Context, Result, ensure};
use flate2::Compression;
use flate2::write::GzEncoder;
use rayon::prelude::{IntoParallelIterator, ParallelIterator};

use crate::bundle::{PARTS, engine};
use crate::first_load::{self, Page};
use crate::one_file;
use crate::release_tools::ReleaseTools;
use crate::workspace::Workspace;

/// Each entry point, the splits that its visitor waits for, and the budget for the total: in bytes as a good static
/// host sends them, with brotli at its best quality. A lab needs its cluster, its control and its verdicts, a lesson its
/// first beat, and any other link its cluster. Each budget is up to a tenth above the size at the time it was set, so
/// that a broken split boundary is noticed.
const WAYS_IN: [(&str, &[&str], usize); 11] = [
    ("CAP lab", &["register", "verdicts"], 890_000),
    ("quorum lab", &["quorums", "verdicts"], 925_000),
    ("start page or Raft lab", &["raft", "verdicts"], 940_000),
    ("other Raft link", &["raft", "scenarios"], 763_000),
    ("sequence on Raft", &["raft", "sequences"], 991_000),
    ("sequence on Raft, with its diagram", &["raft", "sequences", "diagram"], 1_057_000),
    ("lesson on Raft", &["lessons", "raft", "scenarios"], 1_045_000),
    ("link to a script", &["script"], 1_085_000),
    ("link to a service map", &["services"], 1_009_000),
    ("link to another protocol", &["protocols"], 773_000),
    ("Raft embed, until it is ready for calls", &["raft", "controls"], 1_091_000),
];
/// Each module costs a request, an instantiation and a start of wasm-opt.
const MOST_MODULES: usize = 95;
/// The script that other pages load to embed this one, and its budget in bytes with gzip, which every host supports.
const EMBED: &str = "embed.js";
const EMBED_BUDGET: usize = 8_000;
/// The scripts of an article with small figures, the splits of their protocols, and the budgets with brotli.
const FIGURE_SCRIPTS: [&str; 3] = [EMBED, "embed/figures.js", "embed/player.js"];
const FIGURE_PROTOCOLS: [&str; 3] = ["register", "quorums", "raft"];
const FIGURES_BUDGET: usize = 625_000;
const WHY_BUDGET: usize = 240_000;

/// The size of one or more files, in bytes.
#[derive(Clone, Debug, Default, PartialEq)]
struct Weight {
    name: String,
    raw: usize,
    gzip: usize,
    brotli: usize,
}

/// Prints the table of all files and fails if a budget is exceeded.
pub(crate) fn print_and_check(workspace: &Workspace) -> Result<()> {
    let page = sent_files(workspace)?;
    let weights = weigh(workspace, &page, page.keys().map(String::as_str).collect())?;
    println!("{}", table(&weights));
    check(&page, &weights)?;
    check_engine(workspace)
}

/// Measures only the files that have a budget, because compressing the others is slow.
pub(crate) fn check_budgets(workspace: &Workspace) -> Result<()> {
    let page = sent_files(workspace)?;
    let parts: Vec<_> = WAYS_IN.iter().flat_map(|(_, parts, _)| *parts).copied().collect();
    let mut names = needed(&page, &parts)?;
    names.insert(EMBED);
    check(&page, &weigh(workspace, &page, names)?)?;
    check_engine(workspace)
}

/// An article loads the scripts that embed figures, the engine's main module and one protocol. "Why?" adds a split.
fn check_engine(workspace: &Workspace) -> Result<()> {
    let mut files = first_load::read_page(&workspace.dist())?;
    files.retain(|name, _| name.starts_with(engine::FOLDER) || FIGURE_SCRIPTS.contains(&name.as_str()));
    let is_first =
        |name: &&str| !name.ends_with(".wasm") && !name.ends_with(PARTS) || name.ends_with("_bg.wasm");
    let first = BTreeSet::from_iter(files.keys().map(String::as_str).filter(is_first));
    let mut ways = Vec::new();
    for protocol in FIGURE_PROTOCOLS {
        let loaded = &first | &BTreeSet::from_iter(first_load::of_part(&files, protocol)?);
        let why = &BTreeSet::from_iter(first_load::of_part(&files, "why")?) - &loaded;
        ways.push((format!("figures on {protocol}"), loaded, FIGURES_BUDGET));
        ways.push((format!("“Why?” of a figure on {protocol}"), why, WHY_BUDGET));
    }
    let weights = weigh(workspace, &files, ways.iter().flat_map(|(_, names, _)| names).copied().collect())?;
    for (way, names, budget) in ways {
        let Weight { brotli, gzip, .. } =
            total(&way, weights.iter().filter(|it| names.contains(it.name.as_str())));
        println!("{way}: {brotli} of {budget} bytes, {gzip} with gzip, in {} files", names.len());
        ensure!(
            brotli <= budget,
            "over budget: {way}. The engine's lazy parts are in netsplit-engine/src/lib.rs"
        );
    }
    Ok(())
}

fn check(page: &Page, weights: &[Weight]) -> Result<()> {
    let mut over = Vec::new();
    for (way, parts, budget) in WAYS_IN {
        let names = needed(page, parts)?;
        let Weight { brotli, gzip, .. } =
            total(way, weights.iter().filter(|it| names.contains(it.name.as_str())));
        println!("{way}: {brotli} of {budget} bytes, {gzip} with gzip, in {} files", names.len());
        over.extend((brotli > budget).then_some(way));
    }
    ensure!(
        over.is_empty(),
        "over budget: {}. Either code is called across its split boundary in netsplit-web/src/parts.rs, or it \
         has grown and needs a boundary or a new budget in xtask/src/size.rs",
        over.join("; ")
    );
    let modules = page.keys().filter(|name| name.ends_with(".wasm")).count();
    println!("{modules} of {MOST_MODULES} modules");
    ensure!(
        modules <= MOST_MODULES,
        "the page has {modules} modules, and the limit is {MOST_MODULES}: merge two splits (see docs/design.md)"
    );
    let embed = weights.iter().find(|weight| weight.name == EMBED).context("embed.js was not measured")?.gzip;
    ensure!(embed <= EMBED_BUDGET, "{EMBED} is {embed} bytes with gzip; the limit is {EMBED_BUDGET}");
    Ok(())
}

/// Returns the files of the initial download and of these parts.
fn needed<'a>(page: &'a Page, parts: &[&str]) -> Result<BTreeSet<&'a str>> {
    let mut names = first_load::names(page);
    for part in parts {
        names.extend(first_load::of_part(page, part)?);
    }
    Ok(names)
}

fn sent_files(workspace: &Workspace) -> Result<Page> {
    let dist = workspace.dist();
    ensure!(
        dist.join("index.html").is_file(),
        "there is no page to measure: `cargo xtask build --release` builds it"
    );
    let mut page = first_load::page_alone(&dist)?;
    // Visitors of the page do not download its single-file copy.
    page.remove(one_file::NAME);
    Ok(page)
}

fn weigh(workspace: &Workspace, page: &Page, names: BTreeSet<&str>) -> Result<Vec<Weight>> {
    let tools = ReleaseTools::build(workspace)?;
    let weighed = names.into_par_iter().map(|name| {
        let bytes = page.get(name).with_context(|| format!("the page has no {name}"))?;
        Ok(Weight {
            name: name.to_owned(),
            raw: bytes.len(),
            gzip: gzip(bytes).with_context(|| format!("could not gzip {name}"))?.len(),
            brotli: tools.brotli(&workspace.dist().join(name))?.len(),
        })
    });
    let mut weights = weighed.collect::<Result<Vec<_>>>()?;
    weights.sort_by_key(|weight| std::cmp::Reverse(weight.brotli));
    Ok(weights)
}

pub(crate) fn gzip(bytes: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(bytes)?;
    Ok(encoder.finish()?)
}

fn total<'a>(name: &str, weights: impl IntoIterator<Item = &'a Weight>) -> Weight {
    let mut sum = Weight { name: name.to_owned(), ..Weight::default() };
    for weight in weights {
        sum.raw += weight.raw;
        sum.gzip += weight.gzip;
        sum.brotli += weight.brotli;
    }
    sum
}

/// The many small files shared between parts are summed in one row.
fn table(weights: &[Weight]) -> String {
    let (shared, own): (Vec<_>, Vec<_>) = weights.iter().partition(|weight| weight.name.contains("/chunk_"));
    let sums = [total(&format!("{} files that parts share", shared.len()), shared), total("all", weights)];
    let rows: Vec<_> = own.into_iter().chain(&sums).collect();
    let width = rows.iter().map(|row| row.name.len()).max().unwrap_or_default();
    let mut text = format!("{:width$}  {:>9} {:>9} {:>9}\n", "bytes", "raw", "gzip", "brotli");
    for Weight { name, raw, gzip, brotli } in rows {
        text += &format!("{name:width$}  {raw:>9} {gzip:>9} {brotli:>9}\n");
    }
    text
}

#[cfg(test)]
mod tests {
    use serde_json::{Map, json};

    use super::{EMBED, EMBED_BUDGET, MOST_MODULES, Page, WAYS_IN, Weight, check, gzip, table};

    fn weight(name: &str, raw: usize, gzip: usize, brotli: usize) -> Weight {
        let name = name.to_owned();
        Weight { name, raw, gzip, brotli }
    }

    /// A page with one empty module for each split.
    fn page() -> Page {
        let parts = WAYS_IN.iter().flat_map(|(_, parts, _)| *parts);
        let list: Map<_, _> = parts.clone().map(|part| ((*part).to_owned(), json!([part]))).collect();
        let mut page: Page = parts.map(|part| (format!("x/{part}.wasm"), Vec::new())).collect();
        page.insert("x/parts.json".to_owned(), serde_json::to_vec(&list).unwrap());
        page.insert("index.html".to_owned(), Vec::new());
        page
    }

    /// Checks a page in which index.html, the `register` split and embed.js have these sizes, and all other
    /// files are empty.
    fn checked(index: usize, register: usize, embed: usize) -> Result<(), String> {
        let weights = [
            weight("index.html", 0, 0, index),
            weight("x/register.wasm", 0, 0, register),
            weight(EMBED, 0, embed, 0),
        ];
        check(&page(), &weights).map_err(|error| error.to_string())
    }

    #[test]
    fn each_budget_allows_its_last_byte_and_no_more() {
        let (first, register) = (500_000, WAYS_IN[0].2 - 500_000);
        assert_eq!(checked(first, register, EMBED_BUDGET), Ok(()));
        for (first, register) in [(first + 1, register), (first, register + 1)] {
            assert!(checked(first, register, 0).unwrap_err().starts_with("over budget: CAP lab."));
        }
        assert!(checked(0, 0, EMBED_BUDGET + 1).unwrap_err().contains("embed.js is 8001 bytes"));
    }

    #[test]
    fn too_many_modules_are_refused() {
        let mut page = page();
        page.extend((0..MOST_MODULES).map(|number| (format!("x/chunk_{number}.wasm"), Vec::new())));
        assert!(check(&page, &[]).unwrap_err().to_string().contains("merge two splits"));
    }

    #[test]
    fn a_page_that_is_not_split_is_no_small_page() {
        assert!(check(&Page::new(), &[]).unwrap_err().to_string().contains("not split"));
    }

    #[test]
    fn the_table_sums_up_what_parts_share() {
        let text = table(&[
            weight("x/a.wasm", 400, 200, 150),
            weight("x/chunk_1.wasm", 9, 8, 7),
            weight("x/chunk_2.wasm", 1, 1, 1),
        ]);
        let rows: Vec<_> =
            text.lines().map(|row| row.split_whitespace().collect::<Vec<_>>().join(" ")).collect();
        assert_eq!(rows[1..], ["x/a.wasm 400 200 150", "2 files that parts share 10 9 8", "all 410 209 158"]);
    }

    #[test]
    fn compression_shrinks_repetition() {
        let bytes = b"netsplit ".repeat(500);
        assert!(gzip(&bytes).unwrap().len() < 200);
    }
}
