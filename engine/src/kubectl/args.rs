//! The supported commands and flags, and their parser.

use super::{Error, Result, usage_error};
use kubeloupe_formats::text::Lang;
use lexopt::{Arg, Parser};

pub(super) const MAX_LINE_BYTES: usize = 10_000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    Get,
    Describe,
    Events,
    Delete,
    Patch,
    Scale,
    Label,
    Annotate,
    Taint,
    Cordon,
    Uncordon,
    Drain,
    SetImage,
    Restart,
    Undo,
    History,
    Create,
}

use Verb::{
    Annotate, Cordon, Create, Delete, Describe, Drain, Events, Get, History, Label, Patch, Restart, Scale,
    SetImage, Taint, Uncordon, Undo,
};

impl Verb {
    pub(super) const ALL: [Verb; 17] = [
        Get, Describe, Events, Delete, Patch, Scale, Label, Annotate, Taint, Cordon, Uncordon, Drain,
        SetImage, Restart, Undo, History, Create,
    ];

    fn synopsis(self) -> &'static str {
        match self {
            Get => {
                "get TYPE [NAME] [-A] [-l SELECTOR] [-o wide|name|yaml|json|jsonpath=TEMPLATE] [--show-labels]"
            }
            Describe => "describe TYPE [NAME] [-A] [-l SELECTOR]",
            Events => "events [--for TYPE/NAME] [--types=Normal,Warning] [-A]",
            Delete => {
                "delete TYPE NAME [--cascade=background|foreground|orphan] [--grace-period=N] [--force]"
            }
            Patch => "patch TYPE NAME [--type=strategic|merge|json] -p 'JSON'",
            Scale => "scale TYPE NAME --replicas=N",
            Label => "label TYPE NAME KEY=VALUE|KEY- [--overwrite]",
            Annotate => "annotate TYPE NAME KEY=VALUE|KEY- [--overwrite]",
            Taint => "taint node NAME KEY=VALUE:EFFECT|KEY- [--overwrite]",
            Cordon => "cordon NODE",
            Uncordon => "uncordon NODE",
            Drain => {
                "drain NODE [--ignore-daemonsets] [--delete-emptydir-data] [--force] [--timeout=DURATION]"
            }
            SetImage => "set image deployment/NAME CONTAINER=IMAGE",
            Restart => "rollout restart deployment/NAME",
            Undo => "rollout undo deployment/NAME [--to-revision=N]",
            History => "rollout history deployment/NAME",
            Create => "create -f FILE",
        }
    }

    pub(super) fn name(self) -> &'static str {
        let word_count = if matches!(self, SetImage | Restart | Undo | History) {
            2
        } else {
            1
        };
        let synopsis = self.synopsis();
        let end = synopsis.match_indices(' ').nth(word_count - 1);
        &synopsis[..end.map_or(0, |(offset, _)| offset)]
    }

    /// Whether a type without a name selects all objects of that type.
    pub(super) fn selects_all_by_default(self) -> bool {
        matches!(self, Get | Describe | Restart | Undo | History)
    }

    pub(super) fn flags(self) -> impl Iterator<Item = &'static Flag> {
        FLAGS.iter().filter(move |flag| flag.verbs.contains(&self))
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FlagType {
    Bool,
    Integer,
    Text,
    /// The flag's value is optional: a bare `--flag` gets the value stored here, and `--flag=VALUE` sets another.
    Optional(&'static str),
}

pub(super) struct Flag {
    pub(super) long: &'static str,
    pub(super) short: Option<char>,
    pub(super) value_type: FlagType,
    verbs: &'static [Verb],
}

const fn flag(long: &'static str, short: Option<char>, value_type: FlagType, verbs: &'static [Verb]) -> Flag {
    Flag {
        long,
        short,
        value_type,
        verbs,
    }
}

const FLAGS: &[Flag] = &[
    flag("cascade", None, FlagType::Optional("background"), &[Delete]),
    flag("force", None, FlagType::Bool, &[Delete, Drain]),
    flag("grace-period", None, FlagType::Integer, &[Delete, Drain]),
    flag("ignore-daemonsets", None, FlagType::Bool, &[Drain]),
    flag("delete-emptydir-data", None, FlagType::Bool, &[Drain]),
    flag("disable-eviction", None, FlagType::Bool, &[Drain]),
    flag("pod-selector", None, FlagType::Text, &[Drain]),
    flag("timeout", None, FlagType::Text, &[Drain]),
    flag(
        "dry-run",
        None,
        FlagType::Optional("client"),
        &[Cordon, Uncordon, Drain],
    ),
    flag("output", Some('o'), FlagType::Text, &[Get]),
    flag("show-labels", None, FlagType::Bool, &[Get]),
    flag("for", None, FlagType::Text, &[Events]),
    flag("types", None, FlagType::Text, &[Events]),
    flag("patch", Some('p'), FlagType::Text, &[Patch]),
    flag("type", None, FlagType::Text, &[Patch]),
    flag("replicas", None, FlagType::Integer, &[Scale]),
    flag("overwrite", None, FlagType::Bool, &[Label, Annotate, Taint]),
    flag("to-revision", None, FlagType::Integer, &[Undo]),
    flag("filename", Some('f'), FlagType::Text, &[Create]),
    flag("namespace", Some('n'), FlagType::Text, &Verb::ALL),
    flag(
        "selector",
        Some('l'),
        FlagType::Text,
        &[
            Get, Describe, Delete, Scale, Label, Annotate, Taint, Cordon, Uncordon, Drain, SetImage, Restart,
            Undo, History,
        ],
    ),
    flag("field-selector", None, FlagType::Text, &[Get]),
    flag("sort-by", None, FlagType::Text, &[Get]),
    flag(
        "all",
        None,
        FlagType::Bool,
        &[Delete, Scale, Label, Annotate, Taint, SetImage],
    ),
    flag(
        "all-namespaces",
        Some('A'),
        FlagType::Bool,
        &[Get, Describe, Events, Delete, Label, Annotate],
    ),
    flag("no-headers", None, FlagType::Bool, &[Get, Events]),
    flag("now", None, FlagType::Bool, &[Delete]),
    flag("wait", None, FlagType::Bool, &[Delete]),
    flag("ignore-not-found", None, FlagType::Bool, &[Delete]),
];

pub(super) struct Args {
    pub(super) verb: Verb,
    /// The positional arguments after the verb.
    pub(super) positionals: Vec<String>,
    flags: Vec<(&'static Flag, String)>,
}

impl Args {
    pub(super) fn parse(line: &str, lang: Lang) -> Result<Args> {
        let mut parser = Parser::from_args(split_words(line, lang)?);
        let (mut verb, mut positionals, mut flags) = (None, Vec::new(), Vec::new());
        // The words of the command so far, such as `rollout `.
        let mut command = String::new();
        while let Some(arg) = parser.next().or_else(|error| usage_error(&error.to_string()))? {
            let (flag, flag_text) = match arg {
                Arg::Short(short) => (
                    FLAGS.iter().find(|flag| flag.short == Some(short)),
                    format!("-{short}"),
                ),
                Arg::Long(long) => (FLAGS.iter().find(|flag| flag.long == long), format!("--{long}")),
                Arg::Value(word) => {
                    let word = word.to_string_lossy().into_owned();
                    if verb.is_some() {
                        positionals.push(word);
                    } else if word != "kubectl" && word != "k" {
                        command += &word;
                        verb = Verb::ALL.into_iter().find(|verb| verb.name() == command);
                        command.push(' ');
                        if verb.is_none() && !Verb::ALL.iter().any(|verb| verb.name().starts_with(&command)) {
                            return Err(unsupported_error(command.trim_end(), lang));
                        }
                    }
                    continue;
                }
            };
            let flag = flag.ok_or_else(|| unsupported_error(&flag_text, lang))?;
            let value = flag.read_value(&mut parser, &flag_text).or_else(|message| {
                let verb = verb.map(|verb| format!(" {}", verb.name())).unwrap_or_default();
                usage_error(&format!("{message}\nSee 'kubectl{verb} --help' for usage."))
            })?;
            flags.push((flag, value));
        }
        let verb = verb.ok_or_else(|| unsupported_error("help", lang))?;
        match flags.iter().find(|(flag, _)| !flag.verbs.contains(&verb)) {
            Some((flag, _)) => Err(unsupported_error(
                &format!("{} --{}", verb.name(), flag.long),
                lang,
            )),
            None => Ok(Args {
                verb,
                positionals,
                flags,
            }),
        }
    }

    pub(super) fn string_flag(&self, long: &str) -> Option<&str> {
        let (_, value) = self.flags.iter().rfind(|(flag, _)| flag.long == long)?;
        Some(value.as_str()).filter(|value| !value.is_empty())
    }

    pub(super) fn integer_flag(&self, long: &str) -> Option<i64> {
        self.string_flag(long)?.parse().ok()
    }

    pub(super) fn is_enabled(&self, long: &str) -> bool {
        self.string_flag(long).and_then(parse_bool) == Some(true)
    }
}

impl Flag {
    fn read_value(&self, parser: &mut Parser, flag_text: &str) -> std::result::Result<String, String> {
        let value = match self.value_type {
            FlagType::Bool if !flag_text.starts_with("--") => "true".into(),
            FlagType::Bool => parser.optional_value().unwrap_or("true".into()),
            FlagType::Optional(default) => parser.optional_value().unwrap_or(default.into()),
            FlagType::Integer | FlagType::Text => parser.value().map_err(|_| match self.short {
                Some(short) if !flag_text.starts_with("--") => {
                    format!("flag needs an argument: '{short}' in {flag_text}")
                }
                _ => format!("flag needs an argument: {flag_text}"),
            })?,
        };
        let value = value.to_string_lossy().into_owned();
        let go_function = match self.value_type {
            FlagType::Bool if parse_bool(&value).is_none() => "ParseBool",
            FlagType::Integer if value.parse::<i64>().is_err() => "ParseInt",
            _ => return Ok(value),
        };
        Err(format!(
            "invalid argument {value:?} for {flag_text:?} flag: strconv.{go_function}: parsing {value:?}: invalid syntax"
        ))
    }
}

fn split_words(line: &str, lang: Lang) -> Result<Vec<String>> {
    if line.len() > MAX_LINE_BYTES {
        return Err(Error::Simulator(tr!(
            lang,
            kubectl_command_too_long,
            limit = MAX_LINE_BYTES
        )));
    }
    // Phone keyboards insert typographic quotes and dashes.
    let line = line
        .replace(['‘', '’'], "'")
        .replace(['“', '”'], "\"")
        .replace('—', "--");
    let words =
        shlex::split(&line).ok_or_else(|| Error::Simulator(tr!(lang, kubectl_unclosed_quote).into()))?;
    if words
        .iter()
        .any(|word| word.starts_with(['|', '&', '>', '<', ';']) || word.ends_with(['|', ';']))
    {
        return Err(Error::Simulator(
            tr!(lang, kubectl_unsupported_shell_syntax).into(),
        ));
    }
    Ok(words)
}

/// Go's `strconv.ParseBool`.
pub(super) fn parse_bool(text: &str) -> Option<bool> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}

/// Builds the error for an unsupported command or flag, which lists the supported commands.
pub(super) fn unsupported_error(feature: &str, lang: Lang) -> Error {
    let is_help = matches!(feature, "help" | "--help" | "-h");
    let mut lines = Vec::from_iter((!is_help).then(|| tr!(lang, kubectl_unsupported, feature = feature)));
    lines.push(tr!(lang, kubectl_supported_commands).into());
    lines.extend(Verb::ALL.map(|verb| format!("kubectl {}", verb.synopsis())));
    Error::Simulator(lines.join("\n"))
}
