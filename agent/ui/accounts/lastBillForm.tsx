/** Asks for the number of the last bill when the gateway has refused to issue bills without it. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import { Field, useFields } from "../shared/fields.tsx";
import { Actions, job, planned } from "./actions.ts";
import { ChangeForm } from "./forms.tsx";
import { t } from "./messages.ts";

export function LastBillForm(): VNode | null {
  const actions = useContext(Actions);
  const { values, bind } = useFields({ lastBill: "" });
  const refusal = actions.refusal.value;
  if (refusal?.code !== "BILL_LAST_UNKNOWN" && refusal?.detail.field !== "lastBill") return null;

  const lastBill = values.lastBill.trim();
  const save = () =>
    actions.run(async () => {
      await job("last-bill", { lastBill });

      // The bills under review now have other numbers.
      const open = actions.open.value;
      if (open !== null) actions.open.value = await planned(open.change, open.file);
      actions.done.value = [t.bills.lastBillSaved];
    });

  return (
    <ChangeForm submitText={lastBill !== "" && t.save} onSubmit={save}>
      <div class="fields">
        <Field {...bind("lastBill")} label={t.bills.lastBill} maxlength={32} />
      </div>
    </ChangeForm>
  );
}
