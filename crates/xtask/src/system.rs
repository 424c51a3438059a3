//! Programs from the system's package manager. They are installed automatically when running as root on
//! Debian; elsewhere the error message gives the install command.

use std::env::consts::OS;
use std::fs;

use anyhow::{Result, bail};

use crate::shell;
use crate::workspace::Workspace;

/// A program, and its name in each package manager.
pub(crate) struct Package {
    name: &'static str,
    apt: &'static [&'static str],
    brew: &'static str,
    winget: &'static [&'static str],
}

pub(crate) const CHROMIUM: Package = Package {
    name: "Chromium or Chrome, with chromedriver",
    apt: &["chromium", "chromium-driver"],
    brew: "--cask google-chrome chromedriver",
    winget: &["Google.Chrome", "Chromium.ChromeDriver"],
};
pub(crate) const FIREFOX: Package =
    Package { name: "Firefox", apt: &["firefox-esr"], brew: "--cask firefox", winget: &["Mozilla.Firefox"] };
pub(crate) const PYTHON: Package = Package {
    name: "Python 3.11 or newer, with venv",
    apt: &["python3", "python3-venv"],
    brew: "python",
    winget: &["Python.Python.3.13"],
};
pub(crate) const PANDOC: Package = Package {
    name: "Pandoc, with rsvg-convert, pdflatex and pdftotext",
    apt: &["pandoc", "librsvg2-bin", "texlive-latex-recommended", "lmodern", "poppler-utils"],
    brew: "pandoc librsvg texlive poppler",
    winget: &["JohnMacFarlane.Pandoc", "MiKTeX.MiKTeX"],
};
/// The Debian packages of WebKitGTK, which macOS and Windows do not have.
pub(crate) const WEBKIT: [&str; 3] = ["webkit2gtk-driver", "xvfb", "xauth"];

/// Returns whether [`Package::install`] works without user interaction.
pub(crate) fn can_install(workspace: &Workspace) -> Result<bool> {
    Ok(is_debian() && is_root(workspace)?)
}

impl Package {
    /// Installs the package, or fails with the command that the user must run.
    pub(crate) fn install(&self, workspace: &Workspace) -> Result<()> {
        if !can_install(workspace)? {
            bail!("{}", self.advice(if is_debian() { "debian" } else { OS }));
        }
        apt_install(workspace, self.apt)
    }

    fn advice(&self, system: &str) -> String {
        let apt = self.apt.join(" ");
        let how = match system {
            "debian" => format!("run `sudo apt-get install --yes {apt}`"),
            "macos" => format!("run `brew install {}`", self.brew),
            "windows" => format!("run `winget install {}`", self.winget.join(" ")),
            _ => format!("install it with your package manager (Debian calls it `{apt}`)"),
        };
        format!("{} is missing: {how}, then try again", self.name)
    }
}

/// Installs Debian packages; the caller has checked [`can_install`].
pub(crate) fn apt_install(workspace: &Workspace, packages: &[&str]) -> Result<()> {
    apt_get(workspace, &["update"])?;
    apt_get(workspace, &[&["install", "--yes", "--no-install-recommends"], packages].concat())
}

fn apt_get(workspace: &Workspace, words: &[&str]) -> Result<()> {
    let mut command = shell::command(workspace, "apt-get")?;
    // Prompts cannot be answered in continuous integration.
    command.env("DEBIAN_FRONTEND", "noninteractive");
    shell::run(command.arg("--quiet").args(words))
}

/// Ubuntu is deliberately excluded: its chromium package is a snap, which comes without a driver.
fn is_debian() -> bool {
    fs::read_to_string("/etc/os-release").is_ok_and(|text| names_debian(&text))
}

fn names_debian(os_release: &str) -> bool {
    os_release.lines().any(|line| line == "ID=debian")
}

fn is_root(workspace: &Workspace) -> Result<bool> {
    let mut question = shell::command(workspace, "id")?;
    Ok(shell::probe(question.arg("-u")).as_deref() == Some("0"))
}

#[cfg(test)]
mod tests {
    use super::{FIREFOX, names_debian};

    #[test]
    fn only_debian_itself_counts_as_debian() {
        assert!(names_debian("NAME=\"Debian GNU/Linux\"\nID=debian\n"));
        assert!(!names_debian("ID=ubuntu\nID_LIKE=debian\n"));
    }

    #[test]
    fn each_system_is_told_its_own_command() {
        for (system, command) in [
            ("debian", "`sudo apt-get install --yes firefox-esr`"),
            ("macos", "`brew install --cask firefox`"),
            ("windows", "`winget install Mozilla.Firefox`"),
            ("linux", "Debian calls it `firefox-esr`"),
        ] {
            assert!(FIREFOX.advice(system).contains(command), "{}", FIREFOX.advice(system));
        }
    }
}
