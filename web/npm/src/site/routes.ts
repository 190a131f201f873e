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

export const isSiteRoute = (route: string): boolean => isHome(route) || `${route}/`.startsWith(`${LEARN}/`);

/** Whether a route is meant to be a link to the workbench's state, even a damaged or newer one. */
export const isLink = (route: string): boolean => /^#v\d+(\/|$)/.test(route);

/** Whether the URL is the default of `kubectl proxy --www`. A request could confirm it, but the app makes none unasked. */
export const isBehindProxy = (): boolean =>
  /^(localhost$|\[::1\]$|127\.)/.test(location.hostname) && location.pathname.startsWith("/static/");
