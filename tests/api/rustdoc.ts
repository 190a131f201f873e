// Reads rustdoc's JSON output.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

type Id = number;

/** The fields of a struct or variant. Exactly one key is present, except in the unit forms, which are strings. */
type Fields = string | { tuple?: (Id | null)[]; plain?: { fields: Id[] }; struct?: { fields: Id[] } };

interface TypeParameter {
  name: string;
  kind: { type?: { default: unknown } };
}

/** The parts of an item that the checks read. `inner` has exactly one key. */
export interface Item {
  deprecation: object | null;
  id: Id;
  name: string | null;
  visibility: unknown;
  attrs: (string | { other?: string })[];
  inner: {
    module?: { items: Id[] };
    use?: { id: Id | null; name: string; is_glob: boolean };
    struct?: { kind: Fields; impls: Id[]; generics: { params: TypeParameter[] } };
    enum?: { variants: Id[]; impls: Id[] };
    variant?: { kind: Fields };
    trait?: { items: Id[] };
    impl?: { trait: { path: string } | null; items: Id[]; is_negative: boolean };
    type_alias?: { type: { resolved_path?: { id: Id } } };
    function?: { sig: { inputs: [string, unknown][]; output: unknown } };
    struct_field?: unknown;
    constant?: { type: unknown };
    assoc_const?: { type: unknown };
  };
}

export interface Crate {
  root: Id;
  index: Record<Id, Item>;
  /** Where each item is defined, including the items of other crates. */
  paths: Record<Id, { path: string[] }>;
}

/** An item at one of the paths by which other crates can name it. */
export interface Export {
  crate: Crate;
  item: Item;
  /** Whether `#[doc(hidden)]` applies to any part of the path. */
  hidden: boolean;
  /** The type or trait that has this field, variant or associated item. */
  parent?: Item;
}

export const isHiddenAttribute = (attribute: Item["attrs"][number]): boolean =>
  typeof attribute === "object" && attribute.other === "#[doc(hidden)]";

/** The crates in a folder, by file name. */
export function readCrates(folder: string): Map<string, Crate> {
  const files = readdirSync(folder).filter((name) => name.endsWith(".json"));
  return new Map(files.map((name) => [name, JSON.parse(readFileSync(join(folder, name), "utf8"))]));
}

const lookUp = (crate: Crate, ids: (Id | null)[]): Item[] => ids.flatMap((id) => crate.index[id ?? -1] ?? []);

export function fieldsOf(crate: Crate, item: Item): Item[] {
  const kind = (item.inner.struct ?? item.inner.variant)?.kind;
  return typeof kind === "object" ? lookUp(crate, kind.tuple ?? (kind.plain ?? kind.struct)?.fields ?? []) : [];
}

/** The struct or enum that a type alias names, or else `item`. */
export function throughAlias(crate: Crate, item: Item): Item {
  const target = crate.index[item.inner.type_alias?.type.resolved_path?.id ?? -1];
  return target === undefined ? item : throughAlias(crate, target);
}

/** The public fields, variants and inherent associated items of a type, or the items of a trait. */
function associatedItems(crate: Crate, item: Item): Item[] {
  const { struct, enum: enumeration, trait } = item.inner;
  const inherent = lookUp(crate, (struct ?? enumeration)?.impls ?? []).flatMap(({ inner: { impl } }) =>
    impl?.trait === null ? lookUp(crate, impl.items) : [],
  );
  const isPublic = ({ visibility }: Item) => visibility === "public" || item.inner.variant !== undefined;
  return [
    ...lookUp(crate, enumeration?.variants ?? trait?.items ?? []),
    ...[...fieldsOf(crate, item), ...inherent].filter(isPublic),
  ];
}

const AUTO_TRAITS = ["Send", "Sync", "Unpin", "UnwindSafe", "RefUnwindSafe"];

/** The stable auto traits that a struct or enum does not implement. */
export function missingAutoTraits({ crate, item }: Export): string[] {
  const { struct, enum: enumeration } = throughAlias(crate, item).inner;
  const impls = lookUp(crate, (struct ?? enumeration)?.impls ?? []).map(({ inner }) => inner.impl);
  return AUTO_TRAITS.filter((name) => impls.some((impl) => impl?.is_negative && impl.trait?.path === name));
}

/** Everything public in `crates`, by path. A function's path ends with `()`, since a field or module may share its name. */
export function exportsOf(crates: Iterable<Crate>): Map<string, Export> {
  const found = new Map<string, Export>();
  const visit = (path: string, entry: Export, asGlob = false) => {
    const { crate, item } = entry;
    const hidden = entry.hidden || item.attrs.some(isHiddenAttribute);
    if (!asGlob) {
      found.set(item.inner.function ? `${path}()` : path, { ...entry, hidden });
    }
    for (const child of lookUp(crate, item.inner.module?.items ?? []).filter((one) => one.visibility === "public")) {
      const { use } = child.inner;
      const target = use ? crate.index[use.id ?? -1] : child;
      if (target !== undefined) {
        const next = { crate, item: target, hidden: hidden || child.attrs.some(isHiddenAttribute) };
        visit(use?.is_glob ? path : `${path}::${use?.name ?? child.name}`, next, use?.is_glob);
      }
    }
    const parent = throughAlias(crate, item);
    for (const child of associatedItems(crate, parent)) {
      visit(`${path}::${child.name}`, {
        crate,
        item: child,
        hidden,
        parent: item.inner.variant ? entry.parent : parent,
      });
    }
  };
  for (const crate of crates) {
    for (const root of lookUp(crate, [crate.root])) {
      visit(root.name ?? "", { crate, item: root, hidden: false });
    }
  }
  return found;
}
