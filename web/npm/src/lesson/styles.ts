import controls from "./controls.css";
import layout from "./layout.css";
import prompt from "./prompt.css";
import scene from "./scene.css";
import text from "./text.css";

/** The player's style sheet. It needs the custom properties of `tokens.css`. */
export default [layout, controls, scene, text, prompt].join("");
