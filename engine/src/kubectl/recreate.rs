//! `kubectl replace --force`, which deletes objects, waits until they are gone, and creates them again.

use super::args::Args;
use super::client::Client;
use super::{Error, Pace, Result, Venue, apply, clock, delete, documents, usage_error};
use kubeloupe_core::object::Duration;

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(300);

pub(super) fn run(client: &mut Client<'_>, args: &Args) -> Result {
    if args.string_flag("dry-run").is_some_and(|value| value != "none") {
        return usage_error("--dry-run can not be used when --force is set");
    }
    let grace_seconds = args.integer_flag("grace-period").filter(|&seconds| seconds >= 0);
    let options = delete::options(client, args, grace_seconds)?;
    let timeout = clock::duration_flag(args, "timeout")?.unwrap_or(DEFAULT_TIMEOUT);
    let (mut manifests, mut deleted) = (Vec::new(), Vec::new());
    for mut document in documents::read(client, args)? {
        let kind = apply::resolve(client, args, &document.source, &mut document.manifest)?;
        apply::validate(client, "create", &document.manifest)?;
        deleted.extend(apply::stored(client, kind, &document.manifest));
        if let Some(metadata) = document.manifest["metadata"].as_object_mut() {
            metadata
                .retain(|key, _| !["creationTimestamp", "resourceVersion", "uid"].contains(&key.as_str()));
        }
        manifests.push((kind, document.manifest));
    }
    for object in &deleted {
        delete::send(client, object, &options)?;
    }

    let has_clock = client.environment.venue != Venue::Library && client.environment.pace != Pace::Stopped;
    let mut creation = None;
    clock::wait(
        client,
        if has_clock { timeout } else { Duration::ZERO },
        |later| {
            let is_gone = deleted
                .iter()
                .all(|object| later.context.world.api().get(&object.key()).is_none());
            creation = is_gone.then(|| {
                for (kind, manifest) in &manifests {
                    let result = apply::write(later, "create", *kind, manifest);
                    let result =
                        result.and_then(|()| apply::report(later, args, *kind, manifest, "replaced"));
                    later.record_result(result);
                }
                later.finish()
            });
            is_gone
        },
    );
    let Some(creation) = creation else {
        client.wait_for(timeout);
        return usage_error("timed out waiting for the condition");
    };
    creation.notes.iter().for_each(|note| client.add_note(note));
    client.later_actions = creation.actions;
    if creation.failed {
        return Err(Error::Kubectl(creation.output));
    }
    client.print_lines(&creation.output);
    Ok(())
}
