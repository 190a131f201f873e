/// One input: a file, standard input, what was pasted.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    /// What messages call it.
    pub name: &'a str,
    /// What is in it: text, perhaps compressed, or an archive of texts.
    pub bytes: &'a [u8],
}

/// Why a file was not looked into.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum PassedOver {
    /// Its name is not that of a JSON or YAML file.
    Name,
    /// It is a link: what it leads to is read where it is, or is not part of the folder.
    Link,
    /// It is no ordinary file: a device, a pipe, a socket.
    Special,
    /// It may not be read.
    Unreadable,
}

impl PassedOver {
    /// All reasons.
    pub const ALL: [PassedOver; 4] = [
        PassedOver::Name,
        PassedOver::Link,
        PassedOver::Special,
        PassedOver::Unreadable,
    ];

    /// The word for it in JSON.
    pub fn word(self) -> &'static str {
        match self {
            PassedOver::Name => "name",
            PassedOver::Link => "link",
            PassedOver::Special => "special",
            PassedOver::Unreadable => "unreadable",
        }
    }
}
