use std::{
    fs,
    io::{self, Cursor, ErrorKind},
    net::{Ipv4Addr, TcpListener},
    path::{Component, Path, PathBuf},
    thread,
};

use tiny_http::{HTTPVersion, Header, Method, Request, Response};

use crate::TaskResult;

/// The Content-Security-Policy header, which restricts the app to its own origin.
pub(crate) const CONTENT_SECURITY_POLICY: &str =
    "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; img-src 'self'";

/// A static file server on the loopback interface.
pub(crate) struct Server {
    http: tiny_http::Server,
    folder: PathBuf,
}

impl Server {
    /// Port 0 selects any free port.
    pub(crate) fn bind(port: u16, folder: &Path) -> TaskResult<Self> {
        let listener =
            TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| match error.kind() {
                ErrorKind::AddrInUse => format!("port {port} is taken; choose another with `--port N`"),
                _ => format!("cannot listen on port {port}: {error}"),
            })?;
        let http = tiny_http::Server::from_listener(listener, None)
            .map_err(|error| format!("cannot start the server: {error}"))?;
        Ok(Self {
            http,
            folder: folder.to_path_buf(),
        })
    }

    /// Serves `folder` on a free port until the process ends, and returns the URL.
    pub(crate) fn spawn(folder: &Path) -> TaskResult<String> {
        let server = Self::bind(0, folder)?;
        let url = server.url();
        thread::spawn(move || server.run());
        Ok(url)
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.http.server_addr())
    }

    /// Serves requests until the process ends.
    pub(crate) fn run(self) {
        for request in self.http.incoming_requests() {
            let folder = self.folder.clone();
            // Browsers may close a connection at any time, so an error is ignored.
            thread::spawn(move || respond(request, &folder));
        }
    }
}

/// Responds with HTTP/1.0, so that the client closes the connection. When several connections arrive at once, tiny_http
/// can leave one waiting until another is closed, and it does not send the header `Connection: close`.
fn respond(request: Request, folder: &Path) -> io::Result<()> {
    let is_head = *request.method() == Method::Head;
    let response = response_to(&request, folder);
    let mut writer = request.into_writer();
    response.raw_print(&mut writer, HTTPVersion(1, 0), &[], is_head, None)?;
    writer.flush()
}

fn response_to(request: &Request, folder: &Path) -> Response<Cursor<Vec<u8>>> {
    const TEXT: &str = "text/plain; charset=utf-8";
    let file =
        resolve_path(folder, request.url()).and_then(|path| Some((mime_type(&path), fs::read(path).ok()?)));
    let (status, content_type, body) = match (request.method(), file) {
        (Method::Get | Method::Head, Some((content_type, body))) => (200, content_type, body),
        (Method::Get | Method::Head, None) => (404, TEXT, "There is no such file.\n".into()),
        _ => (405, TEXT, "Only files can be read here.\n".into()),
    };
    let mut response = Response::from_data(body).with_status_code(status);
    for (name, value) in [
        ("Content-Type", content_type),
        ("Content-Security-Policy", CONTENT_SECURITY_POLICY),
        ("X-Content-Type-Options", "nosniff"),
        ("Referrer-Policy", "no-referrer"),
        ("Cache-Control", "no-cache"),
    ] {
        response.add_header(Header::from_bytes(name, value).expect("the headers are ASCII"));
    }
    response
}

/// The file for a request target, or `None` if it would be outside `folder`.
fn resolve_path(folder: &Path, target: &str) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next()?.strip_prefix('/')?;
    let index = if path.is_empty() || path.ends_with('/') {
        "index.html"
    } else {
        ""
    };
    let path = PathBuf::from(format!("{path}{index}"));
    path.components()
        .all(|component| matches!(component, Component::Normal(_)))
        .then(|| folder.join(&path))
}

fn mime_type(path: &Path) -> &'static str {
    match path
        .extension()
        .and_then(|extension| extension.to_str())
        .unwrap_or_default()
    {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "wasm" => "application/wasm",
        "json" | "map" => "application/json",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webp" => "image/webp",
        "yaml" | "yml" => "application/yaml",
        "txt" | "ts" | "dot" => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use std::{
        io::{Read, Write},
        net::TcpStream,
    };

    use super::*;

    /// Sends one request to a server of this crate's folder.
    fn response(method: &str, target: &str) -> String {
        let url = Server::spawn(Path::new(env!("CARGO_MANIFEST_DIR"))).unwrap();
        let mut stream = TcpStream::connect(url.trim_start_matches("http://")).unwrap();
        write!(stream, "{method} {target} HTTP/1.1\r\nConnection: close\r\n\r\n").unwrap();
        let mut response = String::new();
        stream.read_to_string(&mut response).unwrap();
        response
    }

    #[test]
    fn request_cannot_leave_the_folder() {
        let folder = Path::new("site");
        assert_eq!(resolve_path(folder, "/"), Some(folder.join("index.html")));
        assert_eq!(resolve_path(folder, "/a/"), Some(folder.join("a/index.html")));
        assert_eq!(resolve_path(folder, "/a/b.js?x=1"), Some(folder.join("a/b.js")));
        for target in ["/../secret", "/a/../../secret", "//etc/passwd", "secret", ""] {
            assert_eq!(resolve_path(folder, target), None, "{target}");
        }
    }

    #[test]
    fn file_is_served_with_the_policy_and_head_has_no_body() {
        let file = include_str!("../Cargo.toml");
        for (method, expected) in [("GET", file), ("HEAD", "")] {
            let response = response(method, "/Cargo.toml");
            let (head, body) = response.split_once("\r\n\r\n").unwrap();
            assert!(head.starts_with("HTTP/1.0 200"), "{head}");
            assert!(head.contains(CONTENT_SECURITY_POLICY), "{head}");
            assert!(
                head.contains(&format!("Content-Length: {}", file.len())),
                "{head}"
            );
            assert_eq!(body, expected);
        }
    }

    #[test]
    fn other_paths_and_methods_are_refused() {
        for (method, target, status) in [
            ("GET", "/missing", "404"),
            ("GET", "/../Cargo.toml", "404"),
            ("POST", "/Cargo.toml", "405"),
        ] {
            assert_eq!(
                response(method, target).split(' ').nth(1),
                Some(status),
                "{target}"
            );
        }
    }

    #[test]
    fn modules_have_the_mime_types_that_browsers_require() {
        assert_eq!(mime_type(Path::new("a_bg.wasm")), "application/wasm");
        assert_eq!(mime_type(Path::new("a.js")), "text/javascript; charset=utf-8");
    }
}
