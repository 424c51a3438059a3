//! Lengths from the page's `tokens.css`, so that a font size or a row's height is defined once for Rust and CSS.

const TOKENS: &[u8] = include_bytes!("../../../www/tokens.css");

/// The font size of a node's name.
pub const NAME: f64 = pixels("--t-m");
/// The font size of what a side of a wall can do.
pub const SIDE: f64 = pixels("--t-side");
/// The font size of a client's results.
pub const LABEL: f64 = pixels("--t-label");
/// The font size of all other words on the stage.
pub const NOTE: f64 = pixels("--t-note");

/// The length of a token such as `--t-xs`, in pixels. Call it only to define a constant.
///
/// # Panics
///
/// If the token is missing, or is not a number of `px` or `rem`. In a constant, that is a compile error.
pub const fn pixels(name: &str) -> f64 {
    let mut at = value_of(name.as_bytes());
    let (mut digits, mut divisor, mut is_fraction) = (0.0, 1.0, false);
    loop {
        match TOKENS[at] {
            b' ' => {}
            b'.' => is_fraction = true,
            digit @ b'0'..=b'9' => {
                digits = digits * 10.0 + (digit - b'0') as f64;
                divisor *= if is_fraction { 10.0 } else { 1.0 };
            }
            b'p' => return digits / divisor,
            b'r' => return digits * 16.0 / divisor,
            _ => panic!("this token is not a length in px or rem"),
        }
        at += 1;
    }
}

/// The position after the colon of a token's first declaration.
const fn value_of(name: &[u8]) -> usize {
    let mut start = 0;
    while start + name.len() < TOKENS.len() {
        let mut length = 0;
        while length < name.len() && TOKENS[start + length] == name[length] {
            length += 1;
        }
        if length == name.len() && TOKENS[start + length] == b':' {
            return start + length + 1;
        }
        start += 1;
    }
    panic!("tokens.css has no such token")
}

#[cfg(test)]
mod tests {
    use super::pixels;

    #[test]
    fn a_length_is_read_in_either_unit() {
        assert_eq!(["--s1", "--s4", "--t-xs", "--t-s", "--radius"].map(pixels), [4.0, 16.0, 12.0, 13.0, 8.0]);
    }
}
