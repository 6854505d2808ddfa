/** The wizard's first screen, which asks for the gateway's setup code. */

import type { ComponentChildren } from "preact";
import { t } from "../messages.ts";
import { field, form } from "../shared/formControls.tsx";
import { submit } from "../stepParts.tsx";
import { change, perform, type, type Ui } from "../ui.ts";

export function code(ui: Ui): ComponentChildren {
  const { code: typed = "" } = ui.typed;
  return form(
    () => void openWith(typed),
    <h1 tabindex={-1} key="code">
      {t.code.title}
    </h1>,
    <p class="lead">{t.code.lead}</p>,
    field({
      id: "code",
      label: t.code.label,
      value: typed,
      hint: t.code.hint,
      fault: ui.fault?.text ?? null,
      class: "code",
      autocomplete: "one-time-code",
      maxlength: 32,
      onInput: (text) => type("code", text),
    }),
    submit(ui, t.next, "session"),
  );
}

/** Starts a setup session with the given setup code. */
export async function openWith(typed: string): Promise<void> {
  if (typed.trim() === "") change({ fault: { action: "session", text: t.code.hint } });
  else if (await perform("session", { code: typed })) type("code", "");
}
