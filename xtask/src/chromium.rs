//! Finds the system's Chromium or Chrome.

use std::{env, fs, path::PathBuf, process::Command};

use crate::{TaskResult, apt, files, process, tools, workspace::Workspace};

/// Names on the PATH, and locations on macOS.
const BROWSERS: [&str; 6] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];

/// Debian's package and program name for Chromium without its windows and toolbars.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

const MISSING_BROWSER_MESSAGE: &str =
    "the browser tests need Chromium or Chrome, and the chromedriver of the same version.
Set KUBELOUPE_CHROMIUM and CHROMEDRIVER to their paths, or install them:
  Debian  sudo apt-get install chromium chromium-driver
  Fedora  sudo dnf install chromium chromedriver
  Arch    sudo pacman -S chromium
  Alpine  sudo apk add chromium chromium-chromedriver
  macOS   brew install --cask google-chrome chromedriver";

/// Finds the browser, or installs it if apt-get can run without a password.
pub(crate) fn find_or_install() -> TaskResult<PathBuf> {
    if let Ok(name) = env::var("KUBELOUPE_CHROMIUM") {
        return tools::find_on_path(&name).ok_or_else(|| {
            format!(
                "KUBELOUPE_CHROMIUM is `{name}`, which was not found; set it to an absolute path or unset it"
            )
        });
    }
    let find = || BROWSERS.into_iter().find_map(tools::find_on_path);
    if find().is_none() {
        apt::install(&["chromium", "chromium-driver"], MISSING_BROWSER_MESSAGE)?;
    }
    find().ok_or_else(|| MISSING_BROWSER_MESSAGE.to_owned())
}

/// Like [`find_or_install`], but prefers the headless shell, which opens a page in less than half the CPU time.
pub(crate) fn find_or_install_fastest(workspace: &Workspace) -> TaskResult<PathBuf> {
    let browser = find_or_install()?;
    if env::var_os("KUBELOUPE_CHROMIUM").is_some() {
        return Ok(browser);
    }
    // The shell is optional, so try to install it only once.
    let attempt_marker = workspace.tools_dir().join(format!("{HEADLESS_SHELL}.attempted"));
    if tools::find_on_path(HEADLESS_SHELL).is_none() && !attempt_marker.exists() {
        if install_headless_shell().is_err() {
            process::print_status(
                "Note",
                &format!("the tests run faster with {HEADLESS_SHELL} on the PATH"),
            );
        }
        fs::create_dir_all(workspace.tools_dir())
            .and_then(|()| fs::write(&attempt_marker, ""))
            .map_err(|error| format!("cannot write {}: {error}", attempt_marker.display()))?;
    }
    Ok(tools::find_on_path(HEADLESS_SHELL).unwrap_or(browser))
}

/// Installs the version that matches Debian's installed Chromium. Any other version would replace that browser.
fn install_headless_shell() -> TaskResult {
    let version = process::read_stdout(Command::new("dpkg-query").args([
        "--show",
        "--showformat=${Version}",
        "chromium",
    ]))?;
    apt::install(
        &[&format!("{HEADLESS_SHELL}={version}")],
        "apt-get is unavailable",
    )
}

/// Finds chromedriver, or installs it if apt-get can run without a password.
pub(crate) fn find_or_install_driver() -> TaskResult<PathBuf> {
    if let Ok(name) = env::var("CHROMEDRIVER") {
        return tools::find_on_path(&name).ok_or_else(|| {
            format!("CHROMEDRIVER is `{name}`, which was not found; set it to an absolute path or unset it")
        });
    }
    if tools::find_on_path("chromedriver").is_none() {
        apt::install(&["chromium-driver"], MISSING_BROWSER_MESSAGE)?;
    }
    tools::find_on_path("chromedriver").ok_or_else(|| MISSING_BROWSER_MESSAGE.to_owned())
}

/// The path of a copy of `webdriver.json` that selects the browser. Chromium refuses to start its sandbox as root.
pub(crate) fn webdriver_config(workspace: &Workspace) -> TaskResult<PathBuf> {
    let no_sandbox_arg = if apt::is_root() { r#""--no-sandbox","# } else { "" };
    let options = format!(
        r#""binary": {:?}, "args": [{no_sandbox_arg}"#,
        find_or_install()?.to_string_lossy()
    );
    let text = String::from_utf8_lossy(&files::read(&workspace.path("webdriver.json"))?)
        .replace(r#""args": ["#, &options);
    let copy = workspace.target_dir().join("webdriver.json");
    files::write(&copy, text.as_bytes())?;
    Ok(copy)
}
