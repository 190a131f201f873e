use std::fmt;

/// Why a request could not be read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WireError {
    /// The path of the field, such as `body.metadata.finalizers[1]`.
    pub field: String,
    pub problem: WireProblem,
}

/// What is wrong with a field.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WireProblem {
    /// The field is required but absent.
    Missing,
    /// It has the wrong type. The string describes the expected type.
    Expected(&'static str),
    /// It names a kind or resource that is not known, or that several groups have.
    UnknownKind,
    /// Its value is not one of the supported strings.
    UnknownWord,
}

impl fmt::Display for WireError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let field = &self.field;
        match self.problem {
            WireProblem::Missing => write!(f, "{field}: missing"),
            WireProblem::Expected(expected_type) => write!(f, "{field}: must be {expected_type}"),
            WireProblem::UnknownKind => write!(f, "{field}: unknown or ambiguous kind"),
            WireProblem::UnknownWord => write!(f, "{field}: unsupported value"),
        }
    }
}

impl std::error::Error for WireError {}
