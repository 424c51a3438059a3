//! Resolves the page's style sheet rules to SVG attributes. A standalone image carries them on its elements,
//! because not every image viewer supports style sheets.
//!
//! Only a subset of CSS is supported: type, class and descendant selectors. Rules with `:hover` and the like,
//! and rules inside `@media`, are skipped. A CSS 2 parser would not work, because it drops custom properties.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::OnceLock;

use super::{Role, Theme};
use crate::svg::measure::MONO;
use crate::svg::path_data::num;
use crate::tokens;

/// The page's style sheets for drawings.
const SHEETS: [&str; 11] = [
    include_str!("../../../../www/components/stage.css"),
    include_str!("../../../../www/components/epochs.css"),
    include_str!("../../../../www/components/fault.css"),
    include_str!("../../../../www/components/wall.css"),
    include_str!("../../../../www/components/conditions.css"),
    include_str!("../../../../www/components/charts.css"),
    include_str!("../../../../www/components/history.css"),
    include_str!("../../../../www/components/metrics.css"),
    include_str!("../../../../www/components/graph.css"),
    include_str!("../../../../www/components/display.css"),
    include_str!("../../../../www/components/diagram.css"),
];

/// The properties that SVG also accepts as attributes.
const ATTRIBUTES: [&str; 15] = [
    "fill",
    "stroke",
    "stroke-width",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "opacity",
    "paint-order",
    "vector-effect",
    "font-family",
    "font-size",
    "font-style",
    "font-weight",
    "letter-spacing",
    "text-anchor",
];

/// The page's rules under a theme.
pub(super) struct Style {
    theme: Theme,
    rules: &'static [Rule],
}

struct Rule {
    /// The compound selectors for an element and its ancestors, outermost first.
    selector: Vec<Compound>,
    declarations: Vec<(&'static str, &'static str)>,
}

/// A compound selector: an optional element name and classes.
type Compound = (&'static str, Vec<&'static str>);

/// The names and classes of an element and its ancestors, outermost first.
pub(super) type Path<'a> = [(&'a str, &'a str)];

/// Attributes with their values.
pub(super) type Look = Rc<[(&'static str, String)]>;

thread_local! {
    /// Caches lookups, because a gallery draws fifty images, each of them many times.
    static KNOWN: RefCell<BTreeMap<(Theme, String), Look>> = const { RefCell::new(BTreeMap::new()) };
}

impl Style {
    /// Creates the style for a theme.
    pub(super) fn new(theme: Theme) -> Self {
        static RULES: OnceLock<Vec<Rule>> = OnceLock::new();
        let rules = RULES.get_or_init(|| {
            let mut rules: Vec<Rule> = SHEETS.into_iter().flat_map(rules).collect();
            // Among rules of equal specificity, the later one wins.
            rules.sort_by_key(|rule| weight(&rule.selector));
            rules
        });
        Self { theme, rules }
    }

    /// The presentation attributes of the last element of a path.
    pub(super) fn attributes(&self, path: &Path<'_>) -> Look {
        let mut names = String::new();
        for (name, classes) in path {
            names.extend([name, " ", classes, "/"]);
        }
        let key = (self.theme, names);
        let known = KNOWN.with_borrow(|known| known.get(&key).cloned());
        known.unwrap_or_else(|| {
            let look = self.looked_up(path);
            KNOWN.with_borrow_mut(|known| known.insert(key, look.clone()));
            look
        })
    }

    fn looked_up(&self, path: &Path<'_>) -> Look {
        let looks = |name: &&'static str| Some((*name, self.filled(path, self.property(path, name)?)?));
        ATTRIBUTES.iter().filter_map(looks).collect()
    }

    /// The value that the rules give one property of an element.
    fn property(&self, path: &Path<'_>, name: &str) -> Option<&'static str> {
        let declared = |rule: &Rule| {
            rule.declarations.iter().rfind(|(known, _)| *known == name).map(|(_, value)| *value)
        };
        let mut rules = self.rules.iter().rev();
        rules.find_map(|rule| declared(rule).filter(|_| applies(&rule.selector, path)))
    }

    /// Resolves the variables in a value; `None` if the result is the default anyway.
    fn filled(&self, path: &Path<'_>, value: &str) -> Option<String> {
        if let Some(mixed) = value.strip_circumfix("color-mix(in srgb, ", ')') {
            return self.mixed(mixed);
        }
        let Some(name) = value.strip_circumfix("var(", ')') else {
            return Some(pixels(value).unwrap_or_else(|| value.replace("transparent", "none")));
        };
        if let Some(role) = Role::named(name) {
            return Some(self.theme.colour(role).to_owned());
        }
        match name {
            "--mono" => Some(MONO.to_owned()),
            "--font" => None,
            "--t-xs" => Some("12".to_owned()),
            "--t-s" => Some("13".to_owned()),
            "--t-m" => Some(num(tokens::NAME)),
            "--t-side" => Some(num(tokens::SIDE)),
            "--t-label" => Some(num(tokens::LABEL)),
            "--t-note" => Some(num(tokens::NOTE)),
            // Set by a class on the element or on one of its ancestors.
            _ => {
                let around = |length: usize| self.property(&path[..length], name);
                self.filled(path, (1..=path.len()).rev().find_map(around)?)
            }
        }
    }

    /// `var(--ok) 18%, var(--panel)`.
    fn mixed(&self, parts: &str) -> Option<String> {
        let (over, ground) = parts.split_once(", ")?;
        let (over, share) = over.split_once(' ')?;
        let role = |value: &str| Role::named(value.strip_circumfix("var(", ')')?);
        let share: f64 = share.strip_suffix('%')?.parse().ok()?;
        Some(self.theme.mixed(role(over)?, share / 100.0, role(ground)?))
    }
}

/// Converts a length such as `0.7rem` or `4px` to pixels.
fn pixels(value: &str) -> Option<String> {
    let number = |text: &str| text.parse::<f64>().ok();
    let length = match value.strip_suffix("rem") {
        Some(rem) => number(rem)? * 16.0,
        None => number(value.strip_suffix("px")?)?,
    };
    Some(num(length))
}

/// Parses the rules of a style sheet that affect drawings.
fn rules(sheet: &'static str) -> Vec<Rule> {
    let mut rules = Vec::new();
    let mut rest = sheet;
    while let Some((selectors, after)) = rest.split_once('{') {
        let selectors = selectors.rsplit("*/").next().unwrap_or(selectors).trim();
        if selectors.starts_with('@') {
            // Skip media queries.
            rest = after_block(after);
            continue;
        }
        let Some((declarations, after)) = after.split_once('}') else { break };
        let pairs = declarations.split(';').filter_map(|declaration| declaration.split_once(':'));
        let pairs = pairs.map(|(name, value)| (name.trim(), value.trim()));
        let declarations: Vec<_> = pairs.filter(|(name, _)| says_look(name)).collect();
        if !declarations.is_empty() {
            let known = selectors.split(',').filter_map(selector);
            rules.extend(known.map(|selector| Rule { selector, declarations: declarations.clone() }));
        }
        rest = after;
    }
    rules
}

/// Given text that starts inside a block, returns the text after that block.
fn after_block(inside: &str) -> &str {
    let mut depth = 1;
    let end = inside.find(|letter| {
        depth += i32::from(letter == '{') - i32::from(letter == '}');
        depth == 0
    });
    end.map_or("", |end| &inside[end + 1..])
}

/// Returns whether a property affects drawings or is a custom property that one may refer to.
fn says_look(name: &str) -> bool {
    ATTRIBUTES.contains(&name) || name.starts_with("--")
}

/// Parses a selector such as `.node.is-paused .node-body`; `None` if it uses more than names, classes and ancestors.
fn selector(text: &'static str) -> Option<Vec<Compound>> {
    if text.contains([':', '>', '[', '+', '*']) {
        return None;
    }
    let compound = |part: &'static str| {
        let mut names = part.split('.');
        (names.next().unwrap_or_default(), names.collect())
    };
    Some(text.split_whitespace().map(compound).collect())
}

/// A selector's specificity: classes outrank element names.
fn weight(selector: &[Compound]) -> (usize, usize) {
    let classes = selector.iter().map(|(_, classes)| classes.len()).sum();
    (classes, selector.iter().filter(|(name, _)| !name.is_empty()).count())
}

/// Returns whether a selector matches the last element of a path.
fn applies(selector: &[Compound], path: &Path<'_>) -> bool {
    let is_meant = |(name, classes): &Compound, (element, own): &(&str, &str)| {
        (name.is_empty() || name == element)
            && classes.iter().all(|class| own.split(' ').any(|known| known == *class))
    };
    let (Some((last, outer)), Some((element, around))) = (selector.split_last(), path.split_last()) else {
        return false;
    };
    let mut around = around.iter().rev();
    is_meant(last, element) && outer.iter().rev().all(|part| around.any(|found| is_meant(part, found)))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn look(path: &Path<'_>) -> String {
        let attributes = Style::new(Theme::Light).attributes(path);
        attributes
            .iter()
            .map(|(name, value)| format!("{name}={value} "))
            .collect::<String>()
            .trim_end()
            .to_owned()
    }

    #[test]
    fn the_rule_that_says_most_wins() {
        let body = ("path", "node-body");
        assert_eq!(
            look(&[("g", "stage-svg"), ("g", "node tone-contend"), body]),
            "fill=#ffffff stroke=#2e8ecb stroke-width=3 stroke-linejoin=round vector-effect=non-scaling-stroke"
        );
        assert_eq!(
            look(&[("g", "stage-svg"), ("g", "node tone-lead is-paused"), body]),
            "fill=#f0f1ef stroke=#747e88 stroke-width=3 stroke-linejoin=round vector-effect=non-scaling-stroke"
        );
    }

    #[test]
    fn sizes_and_mixed_colours_are_values() {
        let badge = look(&[("g", "stage-svg"), ("g", "node"), ("text", "node-badge mono")]);
        assert!(badge.contains("font-size=12") && badge.contains("fill=#14181d"), "{badge}");
        let done = look(&[("g", "history-op is-done"), ("path", "history-bar")]);
        assert_eq!(done, format!("fill={}", Theme::Light.mixed(Role::Ok, 0.18, Role::Panel)));
    }

    #[test]
    fn rules_for_some_screens_are_passed_over() {
        let found =
            rules("@media (width < 9px) { .a { fill: red; } .b { fill: red; } } /* c */ .c { fill: blue; }");
        assert_eq!(found.len(), 1);
        assert!(applies(&found[0].selector, &[("g", "c")]));
    }

    #[test]
    fn rules_for_a_pointer_are_passed_over() {
        assert_eq!(
            look(&[("g", "link"), ("path", "link-line")]),
            "fill=none stroke=#7b848d stroke-width=1.4"
        );
    }
}
