/** Renders the fields for the keys of a meter that encrypts its telegrams. */

import type { ComponentChildren } from "preact";
import type { FoundMeter } from "../../web/pageState.ts";
import { t } from "../messages.ts";
import { button, faultText, field, quiet } from "../shared/formControls.tsx";
import { faultOf } from "../stepParts.tsx";
import { change, currentUi, perform, type, type Ui } from "../ui.ts";

/** Allows for a key that is written in groups. */
const MAX_KEY_CHARACTERS = 100;

/** Returns the fields, or the confirmation that the keys work. `id` is the prefix of the meter's element ids. */
export function keyPart(ui: Ui, meter: FoundMeter, id: string): ComponentChildren {
  const { key } = meter;
  if (key === undefined) return null;
  if (key === "accepted")
    return (
      <p class="right" role="status">
        {t.meters.key.accepted}
      </p>
    );
  const names = [`${id}-key`, `${id}-second-key`] as const;
  const keyField = (name: string, label: string, hint: string) =>
    field({
      id: name,
      label,
      hint,
      value: ui.typed[name] ?? "",
      type: ui.isShown ? "text" : "password",
      maxlength: MAX_KEY_CHARACTERS,
      onInput: (text) => type(name, text),
    });
  const send = () => void sendKeys(meter, names, id);
  const show = (
    <input type="checkbox" checked={ui.isShown} onChange={() => change({ isShown: !ui.isShown })} />
  );
  // These fields are inside the household's form, which the Enter key would otherwise submit.
  const onKeyDown = (event: Event) => {
    if ((event as KeyboardEvent).key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    send();
  };
  return (
    <div onKeyDown={onKeyDown}>
      <p>{t.meters.key.needed}</p>
      {keyField(names[0], t.meters.key.encryption, t.meters.key.encryptionHint)}
      {keyField(names[1], t.meters.key.authentication, t.meters.key.authenticationHint)}
      <label class="tick">
        {show}
        {t.meters.key.show}
      </label>
      {key === "checking"
        ? quiet(t.meters.key.checking)
        : key !== "missing" && faultText(t.meters.key.faults[key])}
      {faultOf(ui, id)}
      <p class="buttons">{button(t.meters.key.check, send)}</p>
    </div>
  );
}

async function sendKeys({ id }: FoundMeter, names: readonly string[], subject: string): Promise<void> {
  const { sealPassphrase } = await import("../sealPassphrase.ts");
  const { state, typed } = currentUi();
  const keys = sealPassphrase(names.map((name) => typed[name] ?? "").join("\n"), state?.wordKey ?? "");
  if (await perform("scan/key", { id, keys }, subject)) change({ isShown: false });
}
