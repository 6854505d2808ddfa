/** A setting of the owner, as a row with an explanation and a switch. */

import type { ComponentChildren } from "preact";
import { quiet } from "../shared/formControls.tsx";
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
export function switchRow({ id, name, text, isOn, toggle }: SwitchOptions): ComponentChildren {
  const onClick = () => (rights.right === "change" ? toggle?.() : location.assign("#/sign-in"));
  const state = { "aria-checked": isOn, "aria-describedby": `${id}-text`, disabled: toggle === null };
  return (
    <li>
      <div>
        <label for={id}>
          <b>{name}</b>
        </label>
        <div id={`${id}-text`}>{quiet(text)}</div>
      </div>
      <button id={id} class="switch" role="switch" {...state} onClick={onClick} />
    </li>
  );
}
