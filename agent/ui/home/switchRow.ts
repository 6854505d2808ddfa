/** A setting of the owner, as a row with an explanation and a switch. */
import { type Child, h } from "../shared/dom.ts";
import { quiet } from "../shared/formControls.ts";
import { rights } from "./view.ts";

export type SwitchOptions = {
  readonly id: string;
  readonly name: string;
  readonly text: string;
  readonly isOn: boolean;
  /** Null if the setting cannot be changed here. */
  readonly toggle: (() => void) | null;
};

/** Renders the row. The switch leads a visitor without the right to change it to the sign-in. */
export function switchRow({ id, name, text, isOn, toggle }: SwitchOptions): Child {
  const onclick = () => (rights.right === "change" ? toggle?.() : location.assign("#/sign-in"));
  const state = { "aria-checked": String(isOn), "aria-describedby": `${id}-text`, disabled: toggle === null };
  return h(
    "li",
    {},
    h("div", {}, h("label", { for: id }, h("b", {}, name)), h("div", { id: `${id}-text` }, quiet(text))),
    h("button", { id, class: "switch", role: "switch", ...state, onclick }),
  );
}
