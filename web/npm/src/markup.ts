/** An HTML start tag. A value with double quotes, such as JSON, is put in single quotes to keep it short. */
export function startTag(name: string, attributes: Readonly<Record<string, string>>): string {
  const written = Object.entries(attributes).map(([key, value]) => {
    const quote = value.includes('"') ? "'" : '"';
    // MkDocs reads backticks as code even inside a tag, and template engines read `{{`, `{%` and `{#` anywhere.
    const escaped = key === "alt" ? escapeText(value) : value.replace(/[&<>`\r\n]|\{(?=[{%#])/g, reference);
    return ` ${key}=${quote}${escaped.replaceAll(quote, reference)}${quote}`;
  });
  return `<${name}${written.join("")}>`;
}

/** Escapes text for HTML, and for the Markdown parsers and template engines that read a page afterwards. */
export function escapeText(text: string): string {
  return text.replace(/[&<>`*_[\]{}\\$%~^=+|\r\n]/g, reference);
}

function reference(character: string): string {
  return `&#${character.charCodeAt(0)};`;
}
