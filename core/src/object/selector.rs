use super::{List, Name, Names};

/// A label selector. An object matches if it satisfies all of `matchLabels` and `matchExpressions`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct LabelSelector {
    /// `matchLabels`, sorted lexically by key.
    pub labels: List<(Name, Name)>,
    /// `matchExpressions`.
    pub expressions: List<Expression>,
}

/// One entry of `matchExpressions`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Expression {
    pub key: Name,
    pub operator: Operator,
    pub values: List<Name>,
}

/// `operator` of an expression.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Operator {
    /// The label's value is one of the values.
    In,
    /// The label is absent, or its value is not one of the values.
    NotIn,
    Exists,
    DoesNotExist,
    /// An unknown operator, which makes the selector invalid.
    Unknown(Name),
}

impl Operator {
    /// Parses an operator. An unknown one is interned in `names`.
    pub fn parse(names: &mut Names, text: &str) -> Self {
        match text {
            "In" => Operator::In,
            "NotIn" => Operator::NotIn,
            "Exists" => Operator::Exists,
            "DoesNotExist" => Operator::DoesNotExist,
            other => Operator::Unknown(names.intern(other)),
        }
    }

    /// Returns the operator as it is written in the API.
    pub fn text(self, names: &Names) -> &str {
        match self {
            Operator::In => "In",
            Operator::NotIn => "NotIn",
            Operator::Exists => "Exists",
            Operator::DoesNotExist => "DoesNotExist",
            Operator::Unknown(name) => names.text(name),
        }
    }
}

impl LabelSelector {
    /// Whether the selector has no requirements, and so selects everything.
    pub fn is_empty(&self) -> bool {
        self.labels.is_empty() && self.expressions.is_empty()
    }

    /// Returns the first invalid expression, if any.
    pub fn invalid_expression(&self) -> Option<&Expression> {
        self.expressions
            .iter()
            .find(|expression| match expression.operator {
                Operator::In | Operator::NotIn => expression.values.is_empty(),
                Operator::Exists | Operator::DoesNotExist => !expression.values.is_empty(),
                Operator::Unknown(_) => true,
            })
    }

    /// Whether the selector matches these labels. Call this only if [`Self::invalid_expression`] returns `None`.
    pub fn matches(&self, labels: &[(Name, Name)]) -> bool {
        let value_of = |key: Name| {
            labels
                .iter()
                .find(|(other, _)| *other == key)
                .map(|&(_, value)| value)
        };
        self.labels
            .iter()
            .all(|&(key, value)| value_of(key) == Some(value))
            && self.expressions.iter().all(|expression| {
                let value = value_of(expression.key);
                match expression.operator {
                    Operator::In => value.is_some_and(|value| expression.values.contains(&value)),
                    Operator::NotIn => value.is_none_or(|value| !expression.values.contains(&value)),
                    Operator::Exists => value.is_some(),
                    Operator::DoesNotExist => value.is_none(),
                    Operator::Unknown(_) => false,
                }
            })
    }
}
