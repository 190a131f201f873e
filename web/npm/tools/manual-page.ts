// Runs in each page of the manual: makes mdBook's controls and tables accessible.

const select = (selector: string) => document.querySelectorAll<HTMLElement>(selector);

function setAttributes(selector: string, attributes: Record<string, string>): void {
  for (const element of select(selector)) {
    for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, value);
  }
}

setAttributes("#mdbook-menu-bar", { role: "navigation", "aria-label": "Manual" });
setAttributes(".nav-wide-wrapper", { "aria-label": "Previous and next page" });
// These can scroll, so the keyboard must reach them.
setAttributes("pre > code, .table-wrapper", { tabindex: "0" });

// Markdown has no cell that spans a table, so a row with only a bold first cell stands for the heading of a group.
for (const title of select("td:first-child:has(+ td:empty + td:empty) > strong:only-child")) {
  const heading = Object.assign(document.createElement("th"), { colSpan: 3 });
  title.closest("tr")?.replaceChildren(heading);
  heading.append(title);
}

// The sidebar's toggle is a label, which the keyboard cannot reach.
for (const label of select("#mdbook-sidebar-toggle")) {
  const { className, title, ariaExpanded } = label;
  const button = Object.assign(document.createElement("button"), { className, title, ariaExpanded });
  button.append(...label.childNodes);
  button.addEventListener("click", () => {
    label.click();
    button.ariaExpanded = label.ariaExpanded;
  });
  label.after(button);
  label.style.display = "none";
}

// mdBook turns the page on an arrow key, which must instead step a figure or scroll a block.
for (const element of select("kube-loupe, pre > code, .table-wrapper")) {
  element.addEventListener("keydown", (event) => event.key.startsWith("Arrow") && event.stopPropagation());
}

export {};
