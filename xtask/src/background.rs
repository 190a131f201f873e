//! Runs a command on the cores that other commands leave idle.

use std::{
    io::{self, BufRead, BufReader, Read},
    process::{Child, Command, ExitStatus, Stdio},
    thread::{self, JoinHandle},
};

/// A running command with a low priority. Its output is held back, so that it does not mix with other output.
pub(crate) struct BackgroundProcess {
    child: Child,
    output: JoinHandle<io::Result<Vec<u8>>>,
}

impl BackgroundProcess {
    /// Starts `command`, and waits until it prints a line that starts with `ready_prefix`, or ends.
    pub(crate) fn start(command: &Command, ready_prefix: &str) -> io::Result<Self> {
        let (reader, writer) = io::pipe()?;
        let child = with_low_priority(command)
            .stdin(Stdio::null())
            .stdout(writer.try_clone()?)
            .stderr(writer)
            .spawn()?;
        let (mut reader, mut output) = (BufReader::new(reader), Vec::new());
        let mut line_start = 0;
        while reader.read_until(b'\n', &mut output)? > 0
            && !output[line_start..].starts_with(ready_prefix.as_bytes())
        {
            line_start = output.len();
        }
        let output = thread::spawn(move || reader.read_to_end(&mut output).map(|_| output));
        Ok(Self { child, output })
    }

    /// Returns the exit status, and everything that the command has printed.
    pub(crate) fn wait(mut self) -> io::Result<(ExitStatus, String)> {
        let output = self.output.join().expect("reading a pipe does not panic")?;
        Ok((self.child.wait()?, String::from_utf8_lossy(&output).into_owned()))
    }
}

fn with_low_priority(command: &Command) -> Command {
    let mut nice = Command::new("nice");
    nice.arg(command.get_program()).args(command.get_args());
    nice.current_dir(command.get_current_dir().unwrap_or(".".as_ref()));
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => nice.env(name, value),
            None => nice.env_remove(name),
        };
    }
    nice
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn status_and_output_are_kept_whether_or_not_the_command_gets_ready() {
        let mut command = Command::new("sh");
        command.args(["-c", "pwd; echo ready; echo $WORD >&2; exit 3"]);
        command.env("WORD", "failed").current_dir("/");
        for prefix in ["ready", "never"] {
            let (status, output) = BackgroundProcess::start(&command, prefix)
                .unwrap()
                .wait()
                .unwrap();
            assert_eq!((status.code(), &*output), (Some(3), "/\nready\nfailed\n"));
        }
    }
}
