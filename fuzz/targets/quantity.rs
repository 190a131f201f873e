//! Parses and compares two quantities, one per line.
#![no_main]

use kubeloupe_core::hash::internal::Quantity;
use kubeloupe_fuzz::seeds;

libfuzzer_sys::fuzz_target!(init: seeds::write(recorded_pairs), |bytes: &[u8]| {
    let text = String::from_utf8_lossy(bytes);
    let quantities: Vec<Quantity> = text.lines().take(2).filter_map(|line| Quantity::parse(line).ok()).collect();
    quantities.iter().for_each(check);
    if let [left, right] = quantities.as_slice() {
        assert_eq!(left.compare(right), right.compare(left).reverse());
    }
});

fn check(quantity: &Quantity) {
    assert!(quantity.compare(quantity).is_eq());
    assert_eq!(quantity.is_zero(), quantity.sign() == 0);
    std::hint::black_box((quantity.value(), quantity.milli_value()));
    quantity.dump(&mut |_| {});
    if let Ok(canonical) = Quantity::parse(&quantity.canonical()) {
        assert_eq!(canonical.sign(), quantity.sign());
    }
    let mut rounded = quantity.clone();
    assert_eq!(rounded.round_up_to_milli(), rounded.compare(quantity).is_eq());
    rounded.cache_string();
}

fn recorded_pairs() -> Vec<Vec<u8>> {
    let texts = seeds::fields("tests/recordings/hash/quantities.jsonl.gz", "json");
    let pairs = texts.windows(2).map(|pair| pair.join("\n").replace('"', ""));
    pairs.map(String::into_bytes).collect()
}
