//! Builds the app and serves it during development.

use std::{
    path::Path,
    process::Command,
    thread,
    time::{Duration, Instant, SystemTime},
};

use lexopt::prelude::*;

use crate::{
    TaskResult, files,
    modules::{self, Bindings, Profile},
    pages,
    process::{self, print_status},
    server::Server,
    site::{self, FileNaming},
    tools,
    workspace::Workspace,
};

/// The sources of the CLI.
pub(crate) const CLI_SOURCES: [&str; 15] = [
    "locales",
    "engine",
    "figures",
    "puzzle",
    "core",
    "yaml",
    "formats",
    "web/src",
    "web/lessons",
    "web/yaml",
    "web/npm/src",
    "www/src",
    "www/Cargo.toml",
    "Cargo.toml",
    "Cargo.lock",
];

/// The app's other sources.
pub(crate) const APP_SOURCES: [&str; 3] = ["www", "content", "index.html"];

struct Options {
    port: u16,
    open: bool,
    watch: bool,
}

/// Runs until the process is interrupted.
pub(crate) fn run(workspace: &Workspace, args: &[&str]) -> TaskResult {
    let options = parse_options(args)
        .map_err(|error| format!("{error}; the options are --port N, --open and --watch"))?;
    let start = Instant::now();
    let folder = workspace.target_dir().join("site/served");
    // Bind first, so that a port conflict is reported before the build.
    let server = Server::bind(options.port, &folder)?;
    let url = server.url();
    let profile = if options.watch {
        Profile::Watch
    } else {
        Profile::Quick
    };
    let bindings = build(workspace, &folder, profile)?;
    let serving = thread::spawn(move || server.run());
    print_status(
        "Serving",
        &format!(
            "{url} (ready after {:.1} s; Ctrl-C stops)",
            start.elapsed().as_secs_f64()
        ),
    );
    if options.open {
        open_in_browser(&url);
    }
    // The pages take half a minute. Until a reload after that, the app links to its own lessons instead.
    pages::add(workspace, &bindings, &folder, None)?;
    print_status("Ready", "the pages and the search; reload to see them");
    if options.watch {
        return watch(workspace, &folder);
    }
    serving.join().map_err(|_| "the server panicked".to_owned())
}

fn build(workspace: &Workspace, folder: &Path, profile: Profile) -> TaskResult<Bindings> {
    let scripts = site::bundle_scripts(workspace)?;
    let bindings = modules::build_app(workspace, profile)?;
    site::assemble(
        workspace,
        &scripts,
        &site::bundle_styles(workspace)?,
        &bindings.folder,
        None,
        folder,
        FileNaming::Plain,
    )?;
    Ok(bindings)
}

/// Rebuilds whenever a source is newer than the last build.
fn watch(workspace: &Workspace, folder: &Path) -> TaskResult {
    let mut last_build_time = SystemTime::now();
    loop {
        thread::sleep(Duration::from_millis(400));
        if last_change(workspace, &[&CLI_SOURCES[..], &APP_SOURCES].concat())
            .is_some_and(|newest| newest > last_build_time)
        {
            last_build_time = SystemTime::now();
            let result = build(workspace, folder, Profile::Watch).and_then(|bindings| {
                let seconds = last_build_time.elapsed().unwrap_or_default().as_secs_f64();
                print_status(
                    "Rebuilt",
                    &format!("in {seconds:.1} s; reload the page to see it"),
                );
                pages::add(workspace, &bindings, folder, None)
            });
            if let Err(message) = result {
                print_status("Failed", &message);
            }
        }
    }
}

pub(crate) fn last_change(workspace: &Workspace, sources: &[&str]) -> Option<SystemTime> {
    let times = sources
        .iter()
        .filter_map(|source| files::last_modified(&workspace.path(source)));
    times.max()
}

fn open_in_browser(url: &str) {
    let opener = ["xdg-open", "open"].into_iter().find_map(tools::find_on_path);
    let opened = opener.is_some_and(|opener| process::run_quietly(Command::new(opener).arg(url)).is_ok());
    if !opened {
        print_status(
            "Note",
            &format!("no browser could be started; open {url} yourself"),
        );
    }
}

fn parse_options(args: &[&str]) -> Result<Options, lexopt::Error> {
    let mut options = Options {
        port: 8080,
        open: false,
        watch: false,
    };
    let mut parser = lexopt::Parser::from_args(args);
    while let Some(arg) = parser.next()? {
        match arg {
            Long("open") => options.open = true,
            Long("watch") => options.watch = true,
            Long("port") => options.port = parser.value()?.parse()?,
            _ => return Err(arg.unexpected()),
        }
    }
    Ok(options)
}
