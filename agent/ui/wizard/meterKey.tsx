/** Renders the fields for the keys of a meter that encrypts its telegrams. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import type { FoundMeter } from "../../web/pageState.ts";
import { Secret } from "../gateway.ts";
import { t } from "../messages.ts";
import { useAction } from "../shared/action.ts";
import { Checkbox, Field, useFields } from "../shared/fields.tsx";
import { Button, FaultText, FormFault } from "../shared/form.tsx";
import { ScanRequests } from "./meterSearch.tsx";

/** Allows for a key that is written in groups. */
const MAX_KEY_CHARACTERS = 100;

/** `id` is the prefix of the meter's element ids. */
export function MeterKeys({ meter, id }: { readonly meter: FoundMeter; readonly id: string }): VNode {
  const { values, bind } = useFields({ key: "", "second-key": "" });
  const [isShown, setShown] = useState(false);
  const action = useAction();
  const request = useContext(ScanRequests);
  const texts = t.meters.key;
  const { key = "missing" } = meter;
  const type = isShown ? "text" : "password";
  const field = (name: keyof typeof values) =>
    ({ ...bind(name), id: `${id}-${name}`, type, maxlength: MAX_KEY_CHARACTERS }) as const;
  const send = async () => {
    const keys = new Secret(`${values.key}\n${values["second-key"]}`);
    const fault = await request("scan/key", { id: meter.id, keys });
    if (fault === null) setShown(false);
    return fault;
  };
  // These fields are inside the household's form, which the Enter key would otherwise submit.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    void action.run(send);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: The events come from the fields inside.
    <div onKeyDown={onKeyDown} onInput={action.clearFault}>
      <p>{texts.needed}</p>
      <Field {...field("key")} label={texts.encryption} hint={texts.encryptionHint} />
      <Field {...field("second-key")} label={texts.authentication} hint={texts.authenticationHint} />
      <Checkbox label={texts.show} isChecked={isShown} onChange={setShown} />
      {key === "checking" ? (
        <p class="quiet">{texts.checking}</p>
      ) : (
        key !== "missing" && key !== "accepted" && <FaultText>{texts.faults[key]}</FaultText>
      )}
      <FormFault action={action} />
      <p class="buttons">
        <Button onClick={() => action.run(send)}>{texts.check}</Button>
      </p>
    </div>
  );
}
