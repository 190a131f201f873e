use std::{env, path::PathBuf};

use crate::{Outcome, apt, files, tools, workspace::Workspace};

/// The system's Chromium and its matching chromedriver.
pub(crate) struct Chromium {
    pub(crate) browser: PathBuf,
    pub(crate) driver: PathBuf,
}

/// Where to look for the browser: program names on the PATH, and absolute paths on macOS.
const BROWSERS: [&str; 6] = [
    "chromium",
    "chromium-browser",
    "google-chrome",
    "google-chrome-stable",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];

const MISSING: &str = "the browser tests need Chromium or Chrome, and the chromedriver of the same version.
Set KUBELOUPE_CHROMIUM and CHROMEDRIVER to their paths, or install them:
  Debian  sudo apt-get install chromium chromium-driver
  Fedora  sudo dnf install chromium chromedriver
  Arch    sudo pacman -S chromium
  Alpine  sudo apk add chromium chromium-chromedriver
  macOS   brew install --cask google-chrome chromedriver";

impl Chromium {
    /// Finds both, or installs them if apt-get can run without a password.
    pub(crate) fn find_or_install() -> Outcome<Self> {
        if let Some(found) = Self::find()? {
            return Ok(found);
        }
        apt::install(&["chromium", "chromium-driver"], MISSING)?;
        Self::find()?.ok_or_else(|| MISSING.to_owned())
    }

    fn find() -> Outcome<Option<Self>> {
        let locate = |variable: &str, candidates: &[&str]| match env::var(variable) {
            Ok(name) => tools::on_path(&name).map(Some).ok_or_else(|| {
                format!("{variable} is `{name}`, which was not found; set it to an absolute path or unset it")
            }),
            Err(_) => Ok(candidates.iter().copied().find_map(tools::on_path)),
        };
        let found = locate("KUBELOUPE_CHROMIUM", &BROWSERS)?.zip(locate("CHROMEDRIVER", &["chromedriver"])?);
        Ok(found.map(|(browser, driver)| Self { browser, driver }))
    }

    /// Writes a copy of `webdriver.json` that selects this browser, and returns its path. For root, the copy also
    /// passes `--no-sandbox`, because Chromium refuses to start its sandbox as root.
    pub(crate) fn webdriver_config(&self, workspace: &Workspace) -> Outcome<PathBuf> {
        let sandbox = if apt::is_root() { r#""--no-sandbox","# } else { "" };
        let options = format!(
            r#""binary": {:?}, "args": [{sandbox}"#,
            self.browser.to_string_lossy()
        );
        let text = String::from_utf8_lossy(&files::read(&workspace.path("webdriver.json"))?)
            .replace(r#""args": ["#, &options);
        let copy = workspace.target().join("webdriver.json");
        files::write(&copy, text.as_bytes())?;
        Ok(copy)
    }
}
