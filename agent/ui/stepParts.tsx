/** Components that the setup wizard's steps share. */

import { type ComponentChildren, render, type VNode } from "preact";
import { shownName } from "../core/membership/displayName.ts";
import { t } from "./messages.ts";
import { faultText } from "./shared/formControls.tsx";
import type { Ui } from "./ui.ts";

let shownTitle = "";

/** Draws a screen. A new screen opens at its top, with the focus on its heading. */
export function drawScreen(...children: readonly ComponentChildren[]): void {
  const main = document.querySelector("main") ?? document.body;
  render(children, main);
  const title = main.querySelector("h1");
  if (title === null || title.textContent === shownTitle) return;
  // On the first screen, the focus belongs to the input field.
  if (shownTitle !== "") title.focus();
  scrollTo(0, 0);
  shownTitle = title.textContent;
}

/**
 * Renders the step indicator and the heading. The heading receives the focus so that screen readers announce
 * it.
 */
export function heading(at: 1 | 2 | 3, title: string): ComponentChildren {
  const steps = t.steps.map((name, index) => (
    <li aria-current={index + 1 === at ? "step" : undefined} class={index + 1 < at ? "past" : undefined}>
      {name}
    </li>
  ));
  return [
    <ol class="steps" aria-label={t.step(at)}>
      {steps}
    </ol>,
    <h1 tabindex={-1} key={title}>
      {title}
    </h1>,
  ];
}

/** Renders the button that returns to the previous screen. The browser's Back button presses it too. */
export function backButton(onClick: () => void, text = t.back): VNode {
  return (
    <button type="button" class="plain" data-back onClick={onClick}>
      {text}
    </button>
  );
}

/** Returns the text that people see for a home. */
export function homeText({ state }: Ui, name: string): string {
  return shownName(name, state?.displayNames);
}

/** Renders the error message of the given action, if that action was the last to fail. */
export function faultOf(ui: Ui, action: string): ComponentChildren {
  return ui.fault?.action === action && faultText(ui.fault.text);
}

/** Renders a form's submit button, which the Enter key also triggers. */
export function submit(ui: Ui, text: string, action: string, kind: "main" | "plain" = "main"): VNode {
  const isBusy = ui.busy === action;
  return (
    <button type="submit" class={kind} aria-disabled={ui.busy !== null ? "true" : undefined}>
      {isBusy ? t.busy : text}
    </button>
  );
}
