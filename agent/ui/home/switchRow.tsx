/** A setting of the owner, as a row with an explanation and a switch. */

import type { VNode } from "preact";
import { right } from "../frame/session.ts";

type Props = {
  readonly id: string;
  readonly name: string;
  readonly text: string;
  readonly isOn: boolean;
  /** True if the setting cannot be changed here. */
  readonly isFixed?: boolean;
  onToggle(): void;
};

/** The switch leads a visitor without the right to change it to the sign-in. */
export function SwitchRow({ id, name, text, isOn, isFixed, onToggle }: Props): VNode {
  return (
    <li>
      <div>
        <label for={id}>
          <b>{name}</b>
        </label>
        <div id={`${id}-text`}>
          <p class="quiet">{text}</p>
        </div>
      </div>
      <button
        type="button"
        id={id}
        class="switch"
        role="switch"
        aria-checked={isOn}
        aria-describedby={`${id}-text`}
        disabled={isFixed}
        onClick={() => (right.value === "change" ? onToggle() : location.assign("#/sign-in"))}
      />
    </li>
  );
}
