use super::buffer::Buffer;
use super::unpack::{CHUNK_BYTES, UnpackStep};
use crate::error::Problem;
use flate2::write::GzDecoder;
use std::io::Write;

/// Decompresses a gzip file, and verifies its checksums. A file is a series of compressed members (RFC 1952).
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
    ) -> Result<UnpackStep, Problem> {
        let output_limit = output.received() + CHUNK_BYTES as u64;
        let input_limit = input.position() + CHUNK_BYTES as u64;
        while output.received() < output_limit && input.position() < input_limit && input.ensure_available(1)
        {
            let bytes = input.unread();
            let Some(member) = &mut self.member else {
                // bsdtar pads its output with zeros.
                match bytes
                    .iter()
                    .take(CHUNK_BYTES)
                    .take_while(|byte| **byte == 0)
                    .count()
                {
                    _ if bytes.is_empty() => return Ok(UnpackStep::End),
                    0 => self.member = Some(Box::new(GzDecoder::new(Vec::new()))),
                    zeros => input.consume(zeros),
                }
                continue;
            };
            let consumed = match bytes {
                [] => 0,
                _ => member.write(bytes).map_err(|_| Problem::Damaged)?,
            };
            if consumed == 0 {
                member.try_finish().map_err(|_| Problem::Damaged)?;
            }
            input.consume(consumed);
            output.append(member.get_ref());
            member.get_mut().clear();
            if consumed == 0 {
                self.member = None;
            }
        }
        Ok(UnpackStep::More)
    }
}
