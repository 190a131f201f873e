/// One input, such as a file, standard input or pasted text.
#[derive(Clone, Copy, Debug)]
pub struct Source<'a> {
    /// The name shown in messages.
    pub name: &'a str,
    /// Text, compressed text or an archive.
    pub bytes: &'a [u8],
}

/// Why a file in a folder or an archive was not opened.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum FileSkipReason {
    /// Its name is not that of a JSON or YAML file.
    Name,
    /// It is a link. Links are not followed.
    Link,
    /// It is not a regular file, but for example a device, a pipe or a socket.
    Special,
    /// It could not be read, for example for lack of permission.
    Unreadable,
}

impl FileSkipReason {
    pub const ALL: [FileSkipReason; 4] = [
        FileSkipReason::Name,
        FileSkipReason::Link,
        FileSkipReason::Special,
        FileSkipReason::Unreadable,
    ];

    /// The name used in JSON output.
    pub fn as_str(self) -> &'static str {
        match self {
            FileSkipReason::Name => "name",
            FileSkipReason::Link => "link",
            FileSkipReason::Special => "special",
            FileSkipReason::Unreadable => "unreadable",
        }
    }
}
