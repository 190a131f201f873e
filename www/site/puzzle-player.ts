// The puzzle player. It is a script of its own, because lessons do not need it.
export { default as styles } from "../../web/npm/src/puzzle/styles.js";
export { readLevel, resumePuzzle } from "../../web/npm/src/puzzle-host.js";
