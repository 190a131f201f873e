use std::{
    fs,
    io::{ErrorKind, Read, Write},
    net::{Ipv4Addr, TcpListener, TcpStream},
    path::{Component, Path, PathBuf},
    thread,
    time::Duration,
};

use crate::TaskResult;

/// The Content-Security-Policy header, which restricts the app to its own origin.
pub(crate) const CONTENT_SECURITY_POLICY: &str =
    "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; connect-src 'self'; img-src 'self'";

/// The limit for the request line and headers together.
const MAX_HEAD_BYTES: usize = 64 * 1024;
const MAX_HEADERS: usize = 100;

/// A static file server on the loopback interface.
pub(crate) struct Server {
    listener: TcpListener,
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
        Ok(Self {
            listener,
            folder: folder.to_path_buf(),
        })
    }

    /// Serves `folder` on a free port until the process ends, and returns the URL.
    pub(crate) fn spawn(folder: &Path) -> TaskResult<String> {
        let server = Self::bind(0, folder)?;
        let url = server.url()?;
        thread::spawn(move || server.run());
        Ok(url)
    }

    pub(crate) fn url(&self) -> TaskResult<String> {
        let address = self
            .listener
            .local_addr()
            .map_err(|error| format!("cannot get the address of the server: {error}"))?;
        Ok(format!("http://{address}"))
    }

    /// Serves requests until the process ends.
    pub(crate) fn run(self) {
        for stream in self.listener.incoming().flatten() {
            let folder = self.folder.clone();
            thread::spawn(move || {
                // Browsers may close a connection at any time.
                let _ = serve_connection(&stream, &folder);
            });
        }
    }
}

fn serve_connection(mut stream: &TcpStream, folder: &Path) -> std::io::Result<()> {
    stream.set_read_timeout(Some(Duration::from_secs(30)))?;
    stream.set_nodelay(true)?;
    let mut received = Vec::new();
    loop {
        let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
        let mut request = httparse::Request::new(&mut headers);
        if let httparse::Status::Complete(length) = request.parse(&received).map_err(std::io::Error::other)? {
            respond(
                stream,
                folder,
                request.method.unwrap_or_default(),
                request.path.unwrap_or_default(),
            )?;
            received.drain(..length);
            continue;
        }
        let mut chunk = [0; 4096];
        let length = stream.read(&mut chunk)?;
        if length == 0 || received.len() > MAX_HEAD_BYTES {
            return Ok(());
        }
        received.extend_from_slice(&chunk[..length]);
    }
}

fn respond(mut stream: impl Write, folder: &Path, method: &str, target: &str) -> std::io::Result<()> {
    let (status, content_type, body) = match (method, resolve_path(folder, target)) {
        ("GET" | "HEAD", Some(path)) => match fs::read(&path) {
            Ok(body) => ("200 OK", mime_type(&path), body),
            Err(_) => (
                "404 Not Found",
                "text/plain; charset=utf-8",
                b"There is no such file.\n".to_vec(),
            ),
        },
        ("GET" | "HEAD", None) => (
            "404 Not Found",
            "text/plain; charset=utf-8",
            b"There is no such file.\n".to_vec(),
        ),
        _ => (
            "405 Method Not Allowed",
            "text/plain; charset=utf-8",
            b"Only files can be read here.\n".to_vec(),
        ),
    };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {content_type}\r\nContent-Length: {}\r\nContent-Security-Policy: {CONTENT_SECURITY_POLICY}\r\n\
         X-Content-Type-Options: nosniff\r\nReferrer-Policy: no-referrer\r\nCache-Control: no-cache\r\n\r\n",
        body.len()
    );
    stream.write_all(head.as_bytes())?;
    if method != "HEAD" {
        stream.write_all(&body)?;
    }
    stream.flush()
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
    use std::path::Path;

    use super::{mime_type, resolve_path, respond};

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
    fn response_to_head_has_no_body() {
        let mut response = Vec::new();
        respond(&mut response, Path::new("site"), "HEAD", "/missing").unwrap();
        let response = String::from_utf8(response).unwrap();
        assert!(
            response.starts_with("HTTP/1.1 404") && response.ends_with("\r\n\r\n"),
            "{response}"
        );
    }

    #[test]
    fn modules_have_the_mime_types_that_browsers_require() {
        assert_eq!(mime_type(Path::new("a_bg.wasm")), "application/wasm");
        assert_eq!(mime_type(Path::new("a.js")), "text/javascript; charset=utf-8");
    }
}
