//! Upstream's `rand.SafeEncodeString`, whose alphabet has no vowels so that names cannot spell words (HS-1).

use alloc::string::String;

const ALPHABET: &[u8; 27] = b"bcdfghjklmnpqrstvwxz2456789";

/// Maps each character to the alphabet, using its code point modulo 27. If `text` has multi-byte characters, the result
/// is padded with NULs to the length of `text` in bytes.
pub fn safe_encode(text: &str) -> String {
    let mut encoded: String = text
        .chars()
        .map(|character| char::from(ALPHABET[character as usize % ALPHABET.len()]))
        .collect();
    while encoded.len() < text.len() {
        encoded.push('\0');
    }
    encoded
}

/// Recovers the number whose decimal digits [`safe_encode`] encoded.
///
/// Returns `None` if `hash` is empty, a character does not encode a digit, or the number has a leading zero or
/// overflows 32 bits.
pub fn safe_decode(hash: &str) -> Option<u32> {
    let mut number: u32 = 0;
    for byte in hash.bytes() {
        let digit = (b'0'..=b'9').find(|digit| ALPHABET[usize::from(*digit) % ALPHABET.len()] == byte)?;
        number = number.checked_mul(10)?.checked_add(u32::from(digit - b'0'))?;
    }
    let encoded_zero = ALPHABET[usize::from(b'0') % ALPHABET.len()];
    let is_canonical = hash.len() == 1 || hash.bytes().next().is_some_and(|first| first != encoded_zero);
    is_canonical.then_some(number)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::string::ToString;

    #[test]
    fn encodes_and_decodes_known_hashes() {
        assert_eq!(safe_encode("2355974484"), "6799fc88d8");
        assert_eq!(safe_encode("3706112918"), "7c4b556f5d");
        assert_eq!(safe_decode("6799fc88d8"), Some(2_355_974_484));
    }

    #[test]
    fn decode_round_trips_numbers_and_rejects_other_input() {
        for number in [0, 1, 9, 10, 1_234_567_890, u32::MAX] {
            assert_eq!(safe_decode(&safe_encode(&number.to_string())), Some(number));
        }
        for invalid in ["", "z", "44", "45", &safe_encode("4294967296"), "6799fc88d8x"] {
            assert_eq!(safe_decode(invalid), None, "{invalid}");
        }
    }
}
