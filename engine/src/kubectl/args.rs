//! The supported commands and flags, and their parser.

use super::{Error, Result, shell, usage_error};
use kubeloupe_formats::error::closest_match;
use kubeloupe_formats::text::Lang;
use lexopt::{Arg, Parser};

/// The commands that need more than the control plane, each with a command that helps instead.
const UNSIMULATED: [(&str, &str); 6] = [
    ("logs exec attach cp debug port-forward", "describe pod NAME"),
    ("top", "describe node NAME"),
    ("explain", "get TYPE NAME -o yaml"),
    ("diff kustomize", "apply --dry-run=server -f -"),
    ("api-versions auth certificate", "api-resources"),
    ("cluster-info version completion plugin", "get nodes"),
];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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
    Edit,
    Apply,
    Replace,
    Run,
    Expose,
    SetEnv,
    Status,
    Pause,
    Resume,
    Wait,
    ApiResources,
    SetResources,
    Config,
    Autoscale,
}

use Verb::{
    Annotate, ApiResources, Apply, Autoscale, Config, Cordon, Create, Delete, Describe, Drain, Edit, Events,
    Expose, Get, History, Label, Patch, Pause, Replace, Restart, Resume, Run, Scale, SetEnv, SetImage,
    SetResources, Status, Taint, Uncordon, Undo, Wait,
};

impl Verb {
    pub(super) const ALL: [Verb; 31] = [
        Get,
        Describe,
        Events,
        Delete,
        Edit,
        Patch,
        Apply,
        Scale,
        Autoscale,
        Label,
        Annotate,
        Taint,
        Cordon,
        Uncordon,
        Drain,
        SetImage,
        SetEnv,
        SetResources,
        Status,
        History,
        Undo,
        Restart,
        Pause,
        Resume,
        Create,
        Run,
        Expose,
        Replace,
        Wait,
        ApiResources,
        Config,
    ];

    pub(super) fn synopsis(self) -> &'static str {
        match self {
            Get => {
                "get TYPE [NAME] [-A] [-l SELECTOR] [-o wide|name|yaml|json|jsonpath=…|custom-columns=…] [-L LABEL] [-w]"
            }
            Describe => "describe TYPE [NAME] [-A] [-l SELECTOR]",
            Events => "events [--for TYPE/NAME] [--types=Normal,Warning] [-A]",
            Delete => {
                "delete TYPE NAME [--cascade=background|foreground|orphan] [--grace-period=N] [--force]"
            }
            Patch => "patch TYPE NAME [--type=strategic|merge|json] -p 'JSON'",
            Scale => "scale TYPE NAME --replicas=N",
            Autoscale => "autoscale TYPE NAME [--min=N] --max=N [--cpu=PERCENT%]",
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
            History => "rollout history deployment/NAME [--revision=N]",
            Status => "rollout status deployment/NAME",
            Pause => "rollout pause deployment/NAME",
            Resume => "rollout resume deployment/NAME",
            SetEnv => "set env deployment/NAME KEY=VALUE|KEY-",
            SetResources => {
                "set resources deployment/NAME [-c CONTAINER] [--limits=KEY=VALUE] [--requests=KEY=VALUE]"
            }
            Config => {
                "config view|current-context|use-context NAME|set-context NAME|--current [--namespace=NAME]"
            }
            Create => "create -f FILE|-, or create TYPE NAME",
            Edit => "edit TYPE NAME",
            Apply => "apply -f FILE|-",
            Replace => "replace -f FILE|- [--force]",
            Run => "run NAME --image=IMAGE [--labels=KEY=VALUE]",
            Expose => "expose TYPE NAME [--port=N] [--target-port=N] [--name=NAME] [--type=TYPE]",
            Wait => "wait TYPE NAME --for=delete|condition=NAME [--timeout=DURATION]",
            ApiResources => "api-resources [--namespaced] [--verbs=list] [-o name]",
        }
    }

    pub(super) fn name(self) -> &'static str {
        let word_count = 1 + usize::from(self.is_for_deployments());
        let synopsis = self.synopsis();
        let end = synopsis.match_indices(' ').nth(word_count - 1);
        &synopsis[..end.map_or(0, |(offset, _)| offset)]
    }

    /// Whether it is a subcommand of `set` or `rollout`.
    pub(super) fn is_for_deployments(self) -> bool {
        matches!(
            self,
            SetImage | SetEnv | SetResources | Restart | Undo | History | Status | Pause | Resume
        )
    }

    /// Whether a type without a name selects all objects of that type.
    pub(super) fn selects_all_by_default(self) -> bool {
        matches!(
            self,
            Get | Describe | Edit | Restart | Undo | History | Status | Pause | Resume
        )
    }

    pub(super) fn flags(self) -> impl Iterator<Item = &'static Flag> {
        FLAGS.iter().filter(move |flag| flag.verbs.contains(&self))
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum FlagType {
    Bool,
    Integer,
    Text,
    /// The flag's value is optional: a bare `--flag` gets the value stored here, and `--flag=VALUE` sets another.
    Optional(&'static str),
}

#[derive(Debug)]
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
    flag(
        "cascade",
        None,
        FlagType::Optional("background"),
        &[Delete, Replace],
    ),
    flag("force", None, FlagType::Bool, &[Delete, Drain, Replace]),
    flag("grace-period", None, FlagType::Integer, &[Delete, Drain, Replace]),
    flag("ignore-daemonsets", None, FlagType::Bool, &[Drain]),
    flag("delete-emptydir-data", None, FlagType::Bool, &[Drain]),
    flag("disable-eviction", None, FlagType::Bool, &[Drain]),
    flag("pod-selector", None, FlagType::Text, &[Drain]),
    flag(
        "timeout",
        None,
        FlagType::Text,
        &[Drain, Delete, Replace, Status, Wait],
    ),
    flag(
        "dry-run",
        None,
        FlagType::Optional("client"),
        &[
            Cordon,
            Uncordon,
            Drain,
            Delete,
            Patch,
            Apply,
            Replace,
            Create,
            Run,
            Scale,
            Label,
            Annotate,
            Taint,
            SetImage,
            SetEnv,
            SetResources,
            Undo,
            Expose,
            Autoscale,
        ],
    ),
    flag(
        "output",
        Some('o'),
        FlagType::Text,
        &[
            Get,
            Create,
            Run,
            Expose,
            Autoscale,
            Apply,
            Replace,
            ApiResources,
            Config,
            Patch,
            Scale,
            Label,
            Annotate,
            Taint,
            SetImage,
            SetEnv,
        ],
    ),
    flag("watch", Some('w'), FlagType::Bool, &[Get, Events, Status]),
    flag("request-timeout", None, FlagType::Text, &[Get, Events]),
    flag("label-columns", Some('L'), FlagType::Text, &[Get]),
    flag("show-kind", None, FlagType::Bool, &[Get]),
    flag("show-labels", None, FlagType::Bool, &[Get]),
    flag("for", None, FlagType::Text, &[Events, Wait]),
    flag("types", None, FlagType::Text, &[Events]),
    flag("patch", Some('p'), FlagType::Text, &[Patch]),
    flag("patch-file", None, FlagType::Text, &[Patch]),
    flag("subresource", None, FlagType::Text, &[Patch]),
    flag("type", None, FlagType::Text, &[Patch, Create, Expose]),
    flag("replicas", None, FlagType::Integer, &[Scale, Create]),
    flag("overwrite", None, FlagType::Bool, &[Label, Annotate, Taint]),
    flag("to-revision", None, FlagType::Integer, &[Undo]),
    flag(
        "filename",
        Some('f'),
        FlagType::Text,
        &[
            Create, Apply, Replace, Delete, Get, Describe, Patch, Scale, Label, Annotate, SetImage, SetEnv,
            Wait, Autoscale,
        ],
    ),
    flag("current-replicas", None, FlagType::Integer, &[Scale]),
    flag("revision", None, FlagType::Integer, &[History]),
    flag("save-config", None, FlagType::Bool, &[Create, Replace]),
    // The arguments of `patch` and `run` can be private values, which must not reach an annotation.
    flag(
        "record",
        None,
        FlagType::Bool,
        &[Apply, Create, Replace, Edit, Scale, SetImage, SetResources],
    ),
    flag("raw", None, FlagType::Text, &[Replace]),
    flag("namespace", Some('n'), FlagType::Text, &Verb::ALL),
    flag(
        "selector",
        Some('l'),
        FlagType::Text,
        &[
            Get, Describe, Delete, Scale, Label, Annotate, Taint, Cordon, Uncordon, Drain, SetImage, Restart,
            Undo, History, SetEnv, Status, Pause, Resume, Edit, Wait, Create, Run, Expose,
        ],
    ),
    flag(
        "field-selector",
        None,
        FlagType::Text,
        &[Get, Delete, Label, Annotate, Wait],
    ),
    flag("sort-by", None, FlagType::Text, &[Get]),
    flag(
        "all",
        None,
        FlagType::Bool,
        &[Delete, Scale, Label, Annotate, Taint, SetImage, SetEnv, Wait],
    ),
    flag(
        "all-namespaces",
        Some('A'),
        FlagType::Bool,
        &[Get, Describe, Events, Delete, Label, Annotate, Wait],
    ),
    flag("no-headers", None, FlagType::Bool, &[Get, Events, ApiResources]),
    flag("now", None, FlagType::Bool, &[Delete]),
    flag("wait", None, FlagType::Bool, &[Delete]),
    flag("ignore-not-found", None, FlagType::Bool, &[Delete, Get]),
    flag("api-group", None, FlagType::Text, &[ApiResources]),
    flag("namespaced", None, FlagType::Bool, &[ApiResources]),
    flag("verbs", None, FlagType::Text, &[ApiResources]),
    flag("image", None, FlagType::Text, &[Create, Run]),
    flag("command", None, FlagType::Bool, &[Run]),
    flag("labels", None, FlagType::Text, &[Run]),
    flag("restart", None, FlagType::Text, &[Run]),
    flag("env", None, FlagType::Text, &[Run]),
    flag("port", None, FlagType::Text, &[Run, Create, Expose]),
    flag("target-port", None, FlagType::Text, &[Expose]),
    flag("name", None, FlagType::Text, &[Expose, Autoscale]),
    flag("min", None, FlagType::Integer, &[Autoscale]),
    flag("max", None, FlagType::Integer, &[Autoscale]),
    flag("cpu", None, FlagType::Text, &[Autoscale]),
    flag("cpu-percent", None, FlagType::Integer, &[Autoscale]),
    flag("memory", None, FlagType::Text, &[Autoscale]),
    flag("protocol", None, FlagType::Text, &[Expose]),
    flag("cluster-ip", None, FlagType::Text, &[Expose]),
    flag("from", None, FlagType::Text, &[Create]),
    flag("from-literal", None, FlagType::Text, &[Create]),
    flag("from-file", None, FlagType::Text, &[Create]),
    flag("from-env-file", None, FlagType::Text, &[Create]),
    flag("value", None, FlagType::Integer, &[Create]),
    flag("hard", None, FlagType::Text, &[Create]),
    flag("max-unavailable", None, FlagType::Text, &[Create]),
    flag("min-available", None, FlagType::Text, &[Create]),
    flag("resource", None, FlagType::Text, &[Create]),
    flag("schedule", None, FlagType::Text, &[Create]),
    flag("tcp", None, FlagType::Text, &[Create]),
    flag("containers", Some('c'), FlagType::Text, &[SetResources]),
    flag("limits", None, FlagType::Text, &[SetResources]),
    flag("requests", None, FlagType::Text, &[SetResources]),
    flag("current", None, FlagType::Bool, &[Config]),
    flag("minify", None, FlagType::Bool, &[Config]),
    flag("cluster", None, FlagType::Text, &[Config]),
    flag("user", None, FlagType::Text, &[Config]),
    flag("verb", None, FlagType::Text, &[Create]),
];

#[derive(Clone, Debug)]
pub(super) struct Args {
    pub(super) verb: Verb,
    /// The positional arguments after the verb.
    pub(super) positionals: Vec<String>,
    /// The words after `--`, which are a container's command.
    pub(super) command: Vec<String>,
    flags: Vec<(&'static Flag, String)>,
}

impl Args {
    pub(super) fn without_flags(verb: Verb) -> Self {
        Args {
            verb,
            positionals: Vec::new(),
            command: Vec::new(),
            flags: Vec::new(),
        }
    }

    /// The other flags, without the positional arguments.
    pub(super) fn without_flag(&self, name: &str) -> Self {
        let flags = self.flags.iter().filter(|(flag, _)| flag.long != name);
        Args {
            flags: flags.cloned().collect(),
            ..Self::without_flags(self.verb)
        }
    }

    /// Parses the last command of a line.
    pub(super) fn parse(line: &str) -> Option<Args> {
        Self::from_words(&shell::last_command(line)?, Lang::En).ok()
    }

    pub(super) fn from_words(words: &[String], lang: Lang) -> Result<Args> {
        let (words, container_command) =
            words.split_at(words.iter().position(|word| word == "--").unwrap_or(words.len()));
        let mut parser = Parser::from_args(words);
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
                    } else if word != "kubectl" && word != "k" && !word.contains("EDITOR=") {
                        command += &word;
                        verb = Verb::ALL.into_iter().find(|verb| verb.name() == command);
                        command.push(' ');
                        if verb.is_none() && !Verb::ALL.iter().any(|verb| verb.name().starts_with(&command)) {
                            return Err(unknown_command_error(command.trim_end(), lang));
                        }
                    }
                    continue;
                }
            };
            let flag = flag.ok_or_else(|| unknown_flag_error(&flag_text, verb, lang))?;
            let value = flag.read_value(&mut parser, &flag_text).or_else(|message| {
                let verb = verb.map(|verb| format!(" {}", verb.name())).unwrap_or_default();
                usage_error(&format!("{message}\nSee 'kubectl{verb} --help' for usage."))
            })?;
            flags.push((flag, value));
        }
        let verb = verb.ok_or_else(|| help(&command, lang))?;
        if let Some((flag, _)) = flags.iter().find(|(flag, _)| !flag.verbs.contains(&verb)) {
            return Err(unknown_flag_error(&format!("--{}", flag.long), Some(verb), lang));
        }
        let mut command = Vec::from_iter(container_command.iter().skip(1).cloned());
        if !matches!(verb, Create | Run) {
            positionals.append(&mut command);
        }
        Ok(Args {
            verb,
            positionals,
            command,
            flags,
        })
    }

    /// The command as `--record` stores it (upstream: `parseCommandArguments`).
    pub(super) fn change_cause(&self) -> String {
        let words = self.positionals.iter().map(|word| format!(" {word}"));
        let flags = (self.flags.iter()).map(|(flag, value)| format!(" --{}={value}", flag.long));
        format!(
            "kubectl {}{}",
            self.verb.name(),
            String::from_iter(words.chain(flags))
        )
    }

    pub(super) fn flag_names(&self) -> impl Iterator<Item = &str> {
        self.flags.iter().map(|(flag, _)| flag.long)
    }

    /// The values of a flag that can be repeated.
    pub(super) fn values(&self, long: &'static str) -> impl Iterator<Item = &str> {
        let flags = self.flags.iter().filter(move |(flag, _)| flag.long == long);
        flags.map(|(_, value)| value.as_str())
    }

    /// Like [`Self::values`], for a flag that also takes a comma-separated list.
    pub(super) fn list(&self, long: &'static str) -> impl Iterator<Item = &str> {
        self.values(long).flat_map(|value| value.split(','))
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

/// Go's `strconv.ParseBool`.
pub(super) fn parse_bool(text: &str) -> Option<bool> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}

pub(super) fn unsupported_error(feature: &str, lang: Lang) -> Error {
    Error::Simulator(tr!(lang, kubectl_unsupported, feature = feature))
}

pub(super) fn template_error(lang: Lang) -> Error {
    Error::Simulator(tr!(
        lang,
        kubectl_go_template,
        example = "-o jsonpath='{.metadata.name}'"
    ))
}

/// Lists the commands whose names start with `prefix`.
fn help(prefix: &str, lang: Lang) -> Error {
    let verbs = Verb::ALL
        .into_iter()
        .filter(|verb| verb.name().starts_with(prefix));
    let lines = String::from_iter(verbs.map(|verb| format!("\nkubectl {}", verb.synopsis())));
    Error::Simulator(tr!(lang, kubectl_supported_commands).to_owned() + &lines)
}

fn unknown_command_error(command: &str, lang: Lang) -> Error {
    let unsimulated = UNSIMULATED
        .iter()
        .flat_map(|(names, instead)| names.split(' ').map(move |name| (name, *instead)));
    let verbs = Verb::ALL.map(Verb::name).into_iter();
    let names = Vec::from_iter(
        verbs
            .chain(["rollout", "set"])
            .chain(unsimulated.clone().map(|(name, _)| name)),
    );
    let instead = unsimulated
        .clone()
        .find(|(name, _)| *name == command)
        .map(|(_, instead)| instead);
    Error::Simulator(match (instead, closest_match(command, &names)) {
        _ if command == "proxy" => tr!(lang, shell_no_network, command = "kubectl proxy"),
        _ if command == "help" => return help("", lang),
        _ if ["set selector", "set serviceaccount", "set subject"].contains(&command) => {
            tr!(
                lang,
                kubectl_not_simulated,
                command = format!("kubectl {command}"),
                instead = "kubectl edit TYPE NAME"
            )
        }
        _ if command == "watch" => tr!(
            lang,
            kubectl_not_simulated,
            command = command,
            instead = "kubectl get TYPE -w"
        ),
        (Some(instead), _) => tr!(
            lang,
            kubectl_not_simulated,
            command = format!("kubectl {command}"),
            instead = format!("kubectl {instead}")
        ),
        (None, Some(nearest)) if !command.contains(' ') => {
            return Error::Kubectl(format!(
                "error: unknown command {command:?} for \"kubectl\"\n\nDid you mean this?\n\t{nearest}"
            ));
        }
        (None, Some(nearest)) => tr!(lang, kubectl_did_you_mean, typed = command, nearest = nearest),
        (None, None) => tr!(lang, kubectl_unknown_command, command = command),
    })
}

fn unknown_flag_error(flag: &str, verb: Option<Verb>, lang: Lang) -> Error {
    if flag == "--template" {
        return template_error(lang);
    }
    let Some(verb) = verb else {
        return if matches!(flag, "-h" | "--help") {
            help("", lang)
        } else {
            unsupported_error(flag, lang)
        };
    };
    let names = Vec::from_iter(verb.flags().map(|flag| flag.long));
    let flags = names
        .iter()
        .map(|name| format!("--{name}"))
        .collect::<Vec<_>>()
        .join(lang.comma());
    Error::Simulator(
        match flag
            .strip_prefix("--")
            .and_then(|name| closest_match(name, &names))
        {
            _ if verb == Run && matches!(flag, "-i" | "-t" | "--stdin" | "--tty" | "--rm" | "--attach") => {
                tr!(
                    lang,
                    kubectl_not_simulated,
                    command = format!("kubectl run {flag}"),
                    instead = "kubectl run NAME --image=IMAGE"
                )
            }
            _ if flag == "--record" => tr!(
                lang,
                kubectl_not_simulated,
                command = flag,
                instead = "kubectl annotate TYPE NAME kubernetes.io/change-cause=TEXT"
            ),
            _ if matches!(flag, "-h" | "--help") => {
                tr!(lang, kubectl_command_help, usage = verb.synopsis(), flags = flags)
            }
            Some(nearest) => tr!(
                lang,
                kubectl_did_you_mean,
                typed = flag,
                nearest = format!("--{nearest}")
            ),
            None => tr!(lang, kubectl_unsupported_flag, command = verb.name(), flag = flag),
        },
    )
}
