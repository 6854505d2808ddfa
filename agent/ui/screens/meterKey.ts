/** Renders the fields for the keys of a meter that encrypts its telegrams. */
import type { FoundMeter } from "../../web/pageState.ts";
import { t } from "../messages.ts";
import { type Child, h } from "../shared/dom.ts";
import { button, faultText, field, quiet } from "../shared/formControls.ts";
import { faultOf } from "../stepParts.ts";
import { change, currentUi, perform, type, type Ui } from "../ui.ts";

/** Allows for a key that is written in groups. */
const MAX_KEY_CHARACTERS = 100;

/** Returns the fields, or the confirmation that the keys work. `id` is the prefix of the meter's element ids. */
export function keyPart(ui: Ui, meter: FoundMeter, id: string): Child {
  const { key } = meter;
  if (key === undefined) return null;
  if (key === "accepted") return h("p", { class: "right", role: "status" }, t.meters.key.accepted);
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
  const show = h("input", {
    type: "checkbox",
    checked: ui.isShown,
    onchange: () => change({ isShown: !ui.isShown }),
  });
  // These fields are inside the household's form, which the Enter key would otherwise submit.
  const onkeydown = (event: Event) => {
    if ((event as KeyboardEvent).key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    send();
  };
  return h(
    "div",
    { onkeydown },
    h("p", {}, t.meters.key.needed),
    keyField(names[0], t.meters.key.encryption, t.meters.key.encryptionHint),
    keyField(names[1], t.meters.key.authentication, t.meters.key.authenticationHint),
    h("label", { class: "tick" }, show, t.meters.key.show),
    key === "checking"
      ? quiet(t.meters.key.checking)
      : key !== "missing" && faultText(t.meters.key.faults[key]),
    faultOf(ui, id),
    h("p", { class: "buttons" }, button(t.meters.key.check, send)),
  );
}

async function sendKeys({ id }: FoundMeter, names: readonly string[], subject: string): Promise<void> {
  const { sealPassphrase } = await import("../sealPassphrase.ts");
  const { state, typed } = currentUi();
  const keys = sealPassphrase(names.map((name) => typed[name] ?? "").join("\n"), state?.wordKey ?? "");
  if (await perform("scan/key", { id, keys }, subject)) change({ isShown: false });
}
