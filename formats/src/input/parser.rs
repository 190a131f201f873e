use kubeloupe_yaml::Request;
use std::sync::OnceLock;

/// Parses YAML text into the event stream that `kubeloupe_yaml` defines.
pub(super) type YamlParser = fn(&str, Request) -> Vec<u8>;

/// The parser in use. It never changes once it is set, so the same text always gives the same result.
static PARSER: OnceLock<YamlParser> = OnceLock::new();

/// Installs the YAML parser for builds without the `yaml` feature. Only the first call has an effect.
pub fn use_yaml_parser(parser: YamlParser) {
    PARSER.get_or_init(|| parser);
}

/// The built-in or installed YAML parser, if there is one.
pub(super) fn yaml_parser() -> Option<YamlParser> {
    #[cfg(feature = "yaml")]
    PARSER.get_or_init(|| kubeloupe_yaml::events);
    PARSER.get().copied()
}
