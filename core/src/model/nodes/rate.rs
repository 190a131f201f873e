/// A rate or fraction from a command-line flag. It stores the bits of an `f32`, so that configurations can implement
/// `Eq`.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub struct Rate(u32);

impl Rate {
    pub const fn new(value: f32) -> Self {
        Rate(value.to_bits())
    }

    pub const fn get(self) -> f32 {
        f32::from_bits(self.0)
    }
}

impl core::fmt::Debug for Rate {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "{}", self.get())
    }
}
