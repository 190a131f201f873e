// The puzzle player. It is a script of its own, because lessons do not need it.
export { default as styles } from "../puzzle/styles.js";
export { readLevel, resumePuzzle } from "../puzzle-host.js";
