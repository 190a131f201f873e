// Reads HTML without a browser.
import { parse } from "parse5";

/** Parses a page as a browser without scripts does. */
export const parsePage = (html) => parse(html, { scriptingEnabled: false });

export const attributes = (node) => Object.fromEntries(node.attrs.map(({ name, value }) => [name, value]));

/** The elements below a node, in document order. */
export const elements = (node) =>
  (node.childNodes ?? []).flatMap((child) => (child.tagName ? [child, ...elements(child)] : []));

export const byTag = (node, name) => elements(node).filter(({ tagName }) => tagName === name);

export const textOf = (node) => node.value ?? (node.childNodes ?? []).map(textOf).join("");
