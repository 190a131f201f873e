import * as messages from "../../dist/locales/messages.js";
import { create } from "../dom.js";
import { Prompt } from "../lesson/prompt.js";
import { Wording } from "../lesson/strings.js";
import { button, icon } from "./controls.js";

/** Takes a command line and returns JSON. */
type Handler = (line: string) => string;

/**
 * The prompt in the workbench's dock, which `www/src/components/prompt.rs` creates. Its log stays open without the focus, so
 * that a click elsewhere moves nothing.
 */
export class DockPrompt extends Prompt {
  readonly #badge = create("span", { class: "prompt-badge" });
  readonly #equivalent = create("div", { class: "prompt-entry" });
  readonly #close = button({ class: "square prompt-close" }, () => this.close(), icon("cross"));
  readonly #placeholder = this.input.placeholder;

  /** `prepare` loads the YAML parser. Inputs wait for it, and keep their order. */
  constructor(element: HTMLElement, run: Handler, complete: Handler, prepare: () => Promise<boolean>) {
    let isPrepared = false;
    let queue = Promise.resolve();
    const runAndPrint = (input: string) => {
      const reply = element.isConnected && JSON.parse(run(input));
      if (reply) this.print(reply.entries, reply.editor, reply.hasChanged);
    };
    const enqueue = (input: string) => {
      if (isPrepared) return runAndPrint(input);
      queue = queue.then(async () => {
        isPrepared = await prepare();
        runAndPrint(input);
      });
    };
    super(element, enqueue, (line) => JSON.parse(complete(line)));
    this.input.after(this.#badge);
    this.log.append(this.#equivalent);
    this.log.before(this.#close);
  }

  /** `equivalents` are the commands for what the user did by other means. */
  update(lang: string, namespace: string, equivalents: string[]): void {
    this.label(new Wording(lang), namespace);
    this.suggestions = equivalents;
    this.#badge.textContent = messages.player_prompt_simulated(lang);
    this.#close.ariaLabel = messages.player_prompt_close(lang);
    this.input.title = equivalents.join("; ");
    this.input.placeholder = this.input.title || this.#placeholder;
    this.#equivalent.hidden = equivalents.length === 0;
    this.#equivalent.replaceChildren(
      create("p", { class: "prompt-note" }, messages.player_prompt_equivalent(lang)),
      create("code", {}, equivalents.join("\n")),
    );
    this.scroll();
  }

  /** Leaves the prompt, so that the workbench's shortcuts apply again. */
  protected override close(): void {
    this.element.querySelector<HTMLElement>(":focus")?.blur();
    super.close();
  }
}
