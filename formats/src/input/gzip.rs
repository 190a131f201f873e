use super::buffer::Buffer;
use super::unpack::{CHUNK, Unpacked};
use crate::error::Problem;
use flate2::write::GzDecoder;
use std::io::Write;

/// Decompresses the members of a gzip file, and verifies their checksums.
#[derive(Debug, Default)]
pub(super) struct Gzip {
    /// `None` between members.
    member: Option<Box<GzDecoder<Vec<u8>>>>,
}

impl Gzip {
    pub(super) fn step(
        &mut self,
        input: &mut Buffer<'_>,
        output: &mut Buffer<'_>,
    ) -> Result<Unpacked, Problem> {
        let output_limit = output.received() + CHUNK as u64;
        let input_limit = input.position() + CHUNK as u64;
        while output.received() < output_limit && input.position() < input_limit && input.has(1) {
            let bytes = input.unread();
            let Some(member) = &mut self.member else {
                // bsdtar pads its output with zeros.
                match bytes.iter().take(CHUNK).take_while(|byte| **byte == 0).count() {
                    _ if bytes.is_empty() => return Ok(Unpacked::End),
                    0 => self.member = Some(Box::new(GzDecoder::new(Vec::new()))),
                    zeros => input.consume(zeros),
                }
                continue;
            };
            let used = match bytes {
                [] => 0,
                _ => member.write(bytes).map_err(|_| Problem::Damaged)?,
            };
            if used == 0 {
                member.try_finish().map_err(|_| Problem::Damaged)?;
            }
            input.consume(used);
            output.append(member.get_ref());
            member.get_mut().clear();
            if used == 0 {
                self.member = None;
            }
        }
        Ok(Unpacked::More)
    }
}
