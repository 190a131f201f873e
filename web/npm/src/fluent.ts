// Run-time support for the message functions that build.mjs generates from `locales`.
import { FluentBundle, FluentResource, type FluentVariable } from "@fluent/bundle";

const bundles = new Map<string, FluentBundle>();

/** Formats the message `id`, whose Fluent text is `source`. Only messages with selectors need this. */
export function format(locale: string, id: string, source: string, variables: Record<string, FluentVariable>): string {
  let bundle = bundles.get(locale);
  if (bundle === undefined) {
    // Direction marks would end up in commands that users paste.
    bundle = new FluentBundle(locale, { useIsolating: false });
    bundles.set(locale, bundle);
  }
  if (!bundle.hasMessage(id)) {
    bundle.addResource(new FluentResource(source));
  }
  return bundle.formatPattern(bundle.getMessage(id)?.value ?? id, variables);
}
