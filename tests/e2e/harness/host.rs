//! Third-party sites on their own origins: pages that embed this one, and folders of files.
//!
//! Each connection has its own thread and closes after its response. Books request many small files while a
//! lab downloads its module, and a server that shares a few threads among persistent connections would starve
//! some of them.

use std::fs;
use std::io::{self, BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::thread;

use super::server::content_type;

/// The content that such a site serves.
#[derive(Default)]
pub(crate) struct Host {
    pages: Vec<(&'static str, String)>,
    folder: Option<PathBuf>,
    headers: String,
    /// Suffix of the files whose content type the host does not know.
    unknown: Option<&'static str>,
    /// Suffix of the files that the host never sends.
    withheld: Option<&'static str>,
}

impl Host {
    /// Creates a host with no pages.
    pub(crate) fn new() -> Self {
        Self::default()
    }

    /// Adds a page at a path such as `"/"`.
    pub(crate) fn with_page(mut self, path: &'static str, html: impl Into<String>) -> Self {
        self.pages.push((path, html.into()));
        self
    }

    /// Serves the files in a folder.
    pub(crate) fn with_folder(mut self, folder: &Path) -> Self {
        assert!(folder.is_dir(), "{} is a folder", folder.display());
        self.folder = Some(folder.to_owned());
        self
    }

    /// Adds a header to every response.
    pub(crate) fn with_header(mut self, name: &str, value: &str) -> Self {
        self.headers += &format!("{name}: {value}\r\n");
        self
    }

    /// Serves files with this suffix as generic bytes, like the many hosts whose list of content types is incomplete.
    pub(crate) fn without_kind(mut self, ending: &'static str) -> Self {
        self.unknown = Some(ending);
        self
    }

    /// Accepts requests for files with this suffix but never responds.
    pub(crate) fn withholding(mut self, ending: &'static str) -> Self {
        self.withheld = Some(ending);
        self
    }

    /// Serves the site for the life of the process and returns its URL, which ends with a slash. Browsers
    /// treat `localhost` and `127.0.0.1` as different sites, although both are this machine.
    pub(crate) fn open(self, name: &str) -> String {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port of this machine is free");
        let port = listener.local_addr().expect("it listens to an address").port();
        let host = Arc::new(self);
        thread::spawn(move || {
            for connection in listener.incoming().map_while(Result::ok) {
                let host = host.clone();
                // A browser that is shut down neither writes nor reads.
                thread::spawn(move || drop(host.answer(connection)));
            }
        });
        format!("http://{name}:{port}/")
    }

    fn answer(&self, mut connection: TcpStream) -> io::Result<()> {
        let mut lines = BufReader::new(connection.try_clone()?).lines();
        let request = lines.next().transpose()?.unwrap_or_default();
        for line in lines.map_while(Result::ok) {
            if line.is_empty() {
                break;
            }
        }
        let path = request.split([' ', '?', '#']).nth(1).unwrap_or_default();
        while self.withheld.is_some_and(|ending| path.ends_with(ending)) {
            thread::park();
        }
        let (status, kind, bytes) = match self.find(path) {
            Some((_, bytes)) if self.unknown.is_some_and(|ending| path.ends_with(ending)) => {
                ("200 OK", "application/octet-stream", bytes)
            }
            Some((kind, bytes)) => ("200 OK", kind, bytes),
            // Browsers request an icon from every site; a missing icon is not an error.
            None if path == "/favicon.ico" => ("204 No Content", "image/x-icon", Vec::new()),
            None => ("404 Not Found", "text/plain", Vec::new()),
        };
        let (length, headers) = (bytes.len(), &self.headers);
        write!(
            connection,
            "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {length}\r\n\
             Cache-Control: max-age=600\r\n{headers}Connection: close\r\n\r\n"
        )?;
        connection.write_all(&bytes)
    }

    fn find(&self, path: &str) -> Option<(&'static str, Vec<u8>)> {
        if let Some((_, html)) = self.pages.iter().find(|(known, _)| *known == path) {
            let kind = content_type(if path.ends_with('/') { "index.html" } else { path });
            return Some((kind, html.clone().into_bytes()));
        }
        let index = if path.ends_with('/') { "index.html" } else { "" };
        let name = format!("{}{index}", path.trim_start_matches('/'));
        let is_plain = name.split('/').all(|part| !part.is_empty() && !part.starts_with('.'));
        let file = self.folder.as_ref().filter(|_| is_plain)?.join(&name);
        Some((content_type(&name), fs::read(file).ok()?))
    }
}
