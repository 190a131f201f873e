/** Filled paths, 14 units wide. */
export const ICONS = {
  more: "M2 5.7a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zm5 0a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6zm5 0a1.3 1.3 0 1 0 0 2.6 1.3 1.3 0 0 0 0-2.6z",
  cross: "M3.3 2.2 7 5.9l3.7-3.7 1.1 1.1L8.1 7l3.7 3.7-1.1 1.1L7 8.1l-3.7 3.7-1.1-1.1L5.9 7 2.2 3.3z",
  enlarge: "M7.5 2H12v4.5h-1.5v-3h-3zM2 7.5h1.5v3h3V12H2z",
  shrink: "M7.5 2H9v3h3v1.5H7.5zM2 7.5h4.5V12H5V9H2z",
  search: "M6 1a5 5 0 1 0 3 9l3 3 1-1-3-3a5 5 0 0 0-4-8zm0 1.5a3.5 3.5 0 1 1 0 7 3.5 3.5 0 0 1 0-7z",
};

/** A stroked path, 22 units wide. */
export const LOGO = "M9.5 3a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM14.4 14.4 20 20M9.5 6v3.5l2.7 1.7";
