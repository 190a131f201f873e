import layout from "./layout.css";
import program from "./program.css";

/** The puzzle player's style sheet. It goes after that of the lesson player, which it extends. */
export default layout + program;
