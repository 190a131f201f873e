// The routes of the screens that need no WebAssembly. Every other address belongs to the workbench.

export const HOME = "#/";
export const LEARN = "#/learn";
/** The list's section of puzzles. A puzzle appends a slash and its id. */
export const PUZZLES = `${LEARN}/puzzles`;
/** A lesson file that the user opened. A link appends a slash and the packed text. */
export const LESSON_FILE = `${LEARN}/file`;
/** The list of a course that the user opened. Its lessons append a slash and their number. */
export const COURSE = `${LEARN}/course`;

/** The address's fragment without trailing slashes. */
export const currentRoute = (): string => location.hash.replace(/\/+$/, "");

/** Splits a link to a puzzle into its route and the learner's packed state, if it has one. */
export function splitState(link: string): [route: string, state?: string] {
  const [, route = link, state] = /^(#\/learn\/(?:puzzles|file)\/[^/]+)\/(.+)$/.exec(link) ?? [];
  return [route, state];
}

export const isHome = (route: string): boolean => route === "" || route === "#";

/** `is_site_route` in `www/src/state/screen.rs` must agree. */
export const isSiteRoute = (route: string): boolean => isHome(route) || `${route}/`.startsWith(`${LEARN}/`);
