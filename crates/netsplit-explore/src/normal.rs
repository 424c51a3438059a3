//! The quantile of the normal distribution, by Wichura's algorithm AS 241 (PPND16, about 16 digits).

/// The central region: a rational function of 0.180625 − q².
const MIDDLE: Quotient = Quotient(
    [
        3.387_132_872_796_366_5,
        1.331_416_678_917_843_8e2,
        1.971_590_950_306_551_3e3,
        1.373_169_376_550_946e4,
        4.592_195_393_154_987e4,
        6.726_577_092_700_87e4,
        3.343_057_558_358_813e4,
        2.509_080_928_730_122_7e3,
    ],
    [
        1.0,
        4.231_333_070_160_091e1,
        6.871_870_074_920_579e2,
        5.394_196_021_424_751e3,
        2.121_379_430_158_659_7e4,
        3.930_789_580_009_271e4,
        2.872_908_573_572_194_3e4,
        5.226_495_278_852_854e3,
    ],
);

/// The intermediate region: a rational function of √(−ln p) − 1.6.
const FLANK: Quotient = Quotient(
    [
        1.423_437_110_749_683_5,
        4.630_337_846_156_546,
        5.769_497_221_460_691,
        3.647_848_324_763_204_5,
        1.270_458_252_452_368_4,
        2.417_807_251_774_506e-1,
        2.272_384_498_926_918_4e-2,
        7.745_450_142_783_414e-4,
    ],
    [
        1.0,
        2.053_191_626_637_759,
        1.676_384_830_183_803_8,
        6.897_673_349_851e-1,
        1.481_039_764_274_800_8e-1,
        1.519_866_656_361_645_7e-2,
        5.475_938_084_995_345e-4,
        1.050_750_071_644_416_9e-9,
    ],
);

/// The tails: a rational function of √(−ln p) − 5.
const TAIL: Quotient = Quotient(
    [
        6.657_904_643_501_103,
        5.463_784_911_164_114,
        1.784_826_539_917_291_3,
        2.965_605_718_285_049e-1,
        2.653_218_952_657_612_4e-2,
        1.242_660_947_388_078_4e-3,
        2.711_555_568_743_487_6e-5,
        2.010_334_399_292_288_1e-7,
    ],
    [
        1.0,
        5.998_322_065_558_88e-1,
        1.369_298_809_227_358e-1,
        1.487_536_129_085_061_5e-2,
        7.868_691_311_456_133e-4,
        1.846_318_317_510_054_8e-5,
        1.421_511_758_316_446e-7,
        2.044_263_103_389_939_8e-15,
    ],
);

struct Quotient([f64; 8], [f64; 8]);

impl Quotient {
    fn at(&self, x: f64) -> f64 {
        let horner = |terms: &[f64; 8]| terms.iter().rev().fold(0.0, |sum, term| sum * x + term);
        horner(&self.0) / horner(&self.1)
    }
}

/// The inverse of the standard normal distribution function, for a probability in (0, 1).
pub(crate) fn quantile(probability: f64) -> f64 {
    let from_middle = probability - 0.5;
    if (-0.425..=0.425).contains(&from_middle) {
        return from_middle * MIDDLE.at(0.180_625 - from_middle * from_middle);
    }
    let outside = if from_middle < 0.0 { probability } else { 1.0 - probability };
    let depth = libm::sqrt(-libm::log(outside.max(f64::MIN_POSITIVE)));
    let size = if depth <= 5.0 { FLANK.at(depth - 1.6) } else { TAIL.at(depth - 5.0) };
    if from_middle < 0.0 { -size } else { size }
}

#[cfg(test)]
mod tests {
    use super::quantile;

    #[test]
    fn quantiles_are_those_of_the_tables() {
        for (probability, expected) in [
            (0.5, 0.0),
            (0.975, 1.959_963_984_540_054),
            (0.999, 3.090_232_306_167_813),
            (1e-10, -6.361_340_902_404_056),
            (1e-20, -9.262_340_089_798_408),
        ] {
            assert!(
                (quantile(probability) - expected).abs() < 1e-13,
                "{probability}: {}",
                quantile(probability)
            );
        }
    }

    #[test]
    fn both_sides_mirror_each_other() {
        for part in 1..500 {
            let probability = f64::from(part) / 1_000.0;
            assert!((quantile(probability) + quantile(1.0 - probability)).abs() < 1e-12, "{probability}");
        }
    }
}
