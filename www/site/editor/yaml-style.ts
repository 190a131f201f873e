// Writes YAML as a person would: familiar field order, short collections on one line, and aliases for repeated owners.
import { Document, isMap, isScalar, isSeq, type Node, type ToStringOptions, visit } from "yaml";

/** The order of known fields. It serves the file, objects, actions and steps at once. */
export const FIELD_ORDER =
  `kubeloupe title question lang view kubernetes switches controllers snapshot start settle kinds tree generate
  zones nodesPerZone podsPerNode zone by create kubectl fail recover after release refused at nth in apiVersion kind name namespace uid metadata labels finalizers ownerReferences controller blockOwnerDeletion
  spec status objects actions until queues hide show variants say ask all next time count detail before choices value label
  why options slider lesson steps challenge`.split(/\s+/);

/** The longest collection on one line, without its indentation. An owner reference fits. */
const LINE_LENGTH = 130;
/** These are always written as blocks. */
const BLOCK_FIELDS = ["", "lesson", "steps", "objects", "actions"];
/** Strings that some YAML parsers read as another type, although the library does not. */
const AMBIGUOUS = /^(y|n|yes|no|on|off|\d[\d_:.]*|\d{4}-\d\d-\d\d.*)$/i;

export const fitsOneLine = (data: unknown): boolean =>
  JSON.stringify(data)
    .replaceAll('"', "")
    .replace(/[{}:,]/g, "  ").length <= LINE_LENGTH;

/** `key` is the field that the node belongs to, also for an item of a list. */
export function createNode(document: Document, data: unknown, key: string): Node {
  const node = document.createNode(data, { aliasDuplicateObjects: false });
  style(node, key);
  return node;
}

function style(node: unknown, key: string, isItem = false): void {
  if (isScalar(node) && typeof node.value === "string" && AMBIGUOUS.test(node.value)) node.type = "QUOTE_DOUBLE";
  if (isSeq(node)) {
    for (const item of node.items) style(item, key, true);
    const isSimple = node.items.length < 2 || node.items.every(isScalar);
    node.flow = isSimple && !BLOCK_FIELDS.includes(key) && fitsOneLine(node);
  } else if (isMap(node)) {
    // Names and labels are the user's, and keep their order.
    const rank = (name: unknown) => FIELD_ORDER.indexOf(String(name)) + 1 || FIELD_ORDER.indexOf("lesson") + 0.5;
    if (!/labels|annotations|selector/i.test(key)) node.items.sort((one, other) => rank(one.key) - rank(other.key));
    for (const pair of node.items) style(pair.value, String(pair.key));
    node.flow =
      (isItem ? key !== "steps" && (key !== "actions" || node.items.length > 1) : !BLOCK_FIELDS.includes(key)) &&
      fitsOneLine(node);
  }
}

export function print(document: Document, options: ToStringOptions = {}): string {
  // The library pads both kinds of brackets or neither.
  visit(document, {
    Seq(_, node) {
      const write = node.toString;
      const isWritten = Object.hasOwn(node, "toString") && node.range;
      if (!isWritten) node.toString = (...context) => write.apply(node, context).replace(/^\[ (.*) \]$/, "[$1]");
    },
  });
  return document.toString({ lineWidth: 0, ...options });
}

export function toYaml(data: object): string {
  const document = new Document();
  document.contents = createNode(document, data, "");
  const owners = new Map<string, Node>();
  visit(document, {
    Pair(_, pair) {
      if (String(pair.key) !== "ownerReferences" || !isSeq(pair.value)) return;
      const content = JSON.stringify(pair.value);
      const first = owners.get(content);
      const kind = String(pair.value.getIn([0, "kind"])).toLowerCase();
      if (isSeq(first)) pair.value = document.createAlias(first, first.anchor ?? kind.replace(/\W/g, ""));
      else owners.set(content, pair.value);
    },
  });
  return print(document);
}
