import { isThrown } from "../errors.js";
import { Failure, isRefusal } from "./failure.js";
import { tr } from "./language.js";
import { type FileSource, STANDARD_INPUT } from "./sources.js";

/** The name of the first member of a JSON or YAML text: after comments, the start of a document and an opening brace. */
const FIRST_MEMBER = /^(?:[\s{]|#.*\n|---.*\n)*["']?(\w+)["']?\s*:/;

/** How much of an input is looked at: a dump may be very large. */
const HEAD = 4096;

/** By which first members an input shows that the other command reads it. */
const READERS = [
  { command: "run", message: "file_is_scenario", members: ["kubeloupe", "title"] },
  {
    command: "forecast",
    message: "file_is_dump",
    members: ["apiVersion", "kind", "items", "metadata"],
  },
] as const;

/** What to throw when a command was refused an input: with the other command, if that is the one that reads it. */
export function advised(
  error: unknown,
  command: "run" | "forecast",
  sources: readonly Pick<FileSource, "name" | "head" | "found">[],
): unknown {
  if (!isRefusal(error)) {
    return error;
  }
  // The engine's message already says how to use a manifest.
  if ([error, error.cause].some((thrown) => isThrown(thrown) && thrown.reason === "manifests")) {
    return error;
  }
  for (const { name, head, found } of sources) {
    const member = FIRST_MEMBER.exec(new TextDecoder().decode(head.subarray(0, HEAD)))?.[1];
    const reader = READERS.find(({ members }) => members.some((known) => known === member));
    // A folder may hold files of both kinds, and those that do not fit are left out of it.
    if (!found && reader !== undefined && reader.command !== command) {
      const path = name === STANDARD_INPUT ? "-" : name;
      return new Failure(error.message, tr(reader.message, { name, path }));
    }
  }
  return error;
}
