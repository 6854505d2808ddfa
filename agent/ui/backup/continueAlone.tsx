/** Asks a restored gateway's user whether it is still the only gateway that votes. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecoveryView } from "../../web/recovery/recoveryViews.ts";
import { act } from "../gateway.ts";
import { Checkbox, Field, useFields } from "../shared/fields.tsx";
import { Form, FormFault, Notice, Submit } from "../shared/form.tsx";
import { recoveryFault, texts } from "./messages.ts";

export function ContinueAlone({ view }: { readonly view: RecoveryView }): VNode | null {
  const [isSure, setSure] = useState(false);
  const { values, bind } = useFields({ "last-bill": "" });
  if (!view.seemsAlone) return null;
  const onSite = texts.aloneOnSite;
  const t = view.isSite ? onSite : texts.alone;
  const lastBill = values["last-bill"].trim();
  const submit = async () => {
    if (view.isSite && lastBill === "") return { field: "last-bill", text: onSite.missingBill };

    const fault = recoveryFault(await act("recovery/alone", lastBill === "" ? {} : { lastBill }));
    return fault?.refusal?.code === "ENTRY_INVALID" ? { field: "last-bill", text: onSite.wrongBill } : fault;
  };
  return (
    <Notice title={t.title} text={t.text}>
      <Form onSubmit={submit}>
        <Checkbox label={t.isAlone} isChecked={isSure} onChange={setSure} />
        {isSure && <p class="warning">{t.warning}</p>}
        {isSure && view.isSite && (
          <Field {...bind("last-bill")} label={onSite.lastBill} hint={onSite.lastBillHint} maxlength={32} />
        )}
        <FormFault />
        {isSure && <Submit kind="plain">{t.submit}</Submit>}
      </Form>
    </Notice>
  );
}
