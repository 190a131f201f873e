//! The lines between a container's image and its environment (upstream: `describeContainers`).

use crate::kubectl::jsonpath::plain_text;
use crate::kubectl::manifest::array_items;
use serde_json::Value;

const PROBES: [(&str, &str); 3] = [
    ("Liveness", "livenessProbe"),
    ("Readiness", "readinessProbe"),
    ("Startup", "startupProbe"),
];

/// The container of a Pod has its status in the field `status`.
pub(super) fn lines(container: &Value) -> Vec<String> {
    let mut lines = Vec::new();
    let port = |port: &Value| {
        format!(
            "{}/{}",
            port["containerPort"],
            port["protocol"].as_str().unwrap_or("TCP")
        )
    };
    match &Vec::from_iter(array_items(&container["ports"]).iter().map(port))[..] {
        [] => {}
        [only] => lines.push(format!("Port:\t{only}")),
        ports => lines.push(format!("Ports:\t{}", ports.join(", "))),
    }
    for (label, words) in [("Command:", &container["command"]), ("Args:", &container["args"])] {
        lines.extend(words.get(0).map(|_| label.to_owned()));
        let words = array_items(words).iter().filter_map(Value::as_str);
        lines.extend(words.flat_map(str::lines).map(|line| format!("  {line}")));
    }

    let status = &container["status"];
    if status.is_object() {
        let states = [("Waiting", "waiting"), ("Terminated", "terminated")];
        let found = states
            .into_iter()
            .find_map(|(label, key)| Some((label, status["state"].get(key)?)));
        let (label, state) = found.unwrap_or(("Running", &Value::Null));
        lines.push(format!("State:\t{label}"));
        for (label, key) in [("Reason", "reason"), ("Exit Code", "exitCode")] {
            lines.extend(
                state
                    .get(key)
                    .map(|value| format!("  {label}:\t{}", plain_text(value))),
            );
        }
        lines.push(format!(
            "Ready:\t{}",
            if status["ready"] == true { "True" } else { "False" }
        ));
        lines.push(format!(
            "Restart Count:\t{}",
            status["restartCount"].as_u64().unwrap_or(0)
        ));
    }
    for (label, key) in [("Limits:", "limits"), ("Requests:", "requests")] {
        if let Some(amounts) = container["resources"][key].as_object() {
            lines.push(label.into());
            lines.extend(
                amounts
                    .iter()
                    .map(|(resource, amount)| format!("  {resource}:\t{}", plain_text(amount))),
            );
        }
    }
    lines.extend(
        PROBES
            .iter()
            .filter_map(|(label, key)| Some(format!("{label}:\t{}", probe(container.get(key)?)))),
    );
    lines.into_iter().map(|line| format!("    {line}")).collect()
}

/// Upstream: `DescribeProbe`.
fn probe(probe: &Value) -> String {
    let text = |value: &Value| {
        if value.is_null() {
            String::new()
        } else {
            plain_text(value)
        }
    };
    let action = if let Some(command) = probe["exec"].get("command") {
        format!(
            "exec [{}]",
            Vec::from_iter(array_items(command).iter().map(plain_text)).join(" ")
        )
    } else if let Some(get) = probe.get("httpGet") {
        let scheme = get["scheme"].as_str().unwrap_or("http").to_lowercase();
        format!(
            "http-get {scheme}://{}:{}{}",
            text(&get["host"]),
            text(&get["port"]),
            text(&get["path"])
        )
    } else if let Some(socket) = probe.get("tcpSocket") {
        format!("tcp-socket {}:{}", text(&socket["host"]), text(&socket["port"]))
    } else {
        format!(
            "grpc <pod>:{} {}",
            text(&probe["grpc"]["port"]),
            text(&probe["grpc"]["service"])
        )
    };
    let setting = |key: &str, default: u64| probe[key].as_u64().unwrap_or(default);
    format!(
        "{action} delay={}s timeout={}s period={}s #success={} #failure={}",
        setting("initialDelaySeconds", 0),
        setting("timeoutSeconds", 1),
        setting("periodSeconds", 10),
        setting("successThreshold", 1),
        setting("failureThreshold", 3)
    )
}
