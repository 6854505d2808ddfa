/** Asks for the number of the last bill when the gateway has refused to issue bills without it. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import type { LastBillAnswer } from "../../web/accounts/accountsViews.ts";
import { Field, useFields } from "../shared/fields.tsx";
import { Actions, job, type OpenReview, planned } from "./actions.ts";
import { ChangeForm } from "./forms.tsx";
import { t } from "./messages.ts";

/** The gateway's answer for a typed number, and the review that was open afterwards. */
type Answer = LastBillAnswer & { readonly lastBill: string; readonly review: OpenReview | null };

export function LastBillForm(): VNode | null {
  const actions = useContext(Actions);
  const { values, bind } = useFields({ lastBill: "" });
  const [answer, setAnswer] = useState<Answer | null>(null);

  // The form stays until the review ends, so that a number that was too low can be corrected.
  const refusal = actions.refusal.value;
  const isAsked = refusal?.code === "BILL_LAST_UNKNOWN" || refusal?.detail.field === "lastBill";
  if (!isAsked && answer?.review !== actions.open.value) return null;

  const lastBill = values.lastBill.trim();
  const shown = answer?.lastBill === lastBill ? answer : null;
  const submit = () =>
    actions.run(async () => {
      const { result } = await job<LastBillAnswer>("last-bill", { lastBill, next: shown?.next });

      // The bills under review now have other numbers.
      const open = actions.open.value;
      if (result.isSaved && open !== null) actions.open.value = await planned(open.change, open.file);
      if (result.isSaved) actions.done.value = [t.bills.lastBillSaved];
      setAnswer(result.isSaved && open === null ? null : { ...result, lastBill, review: actions.open.value });
    });

  const submitText = shown === null ? t.bills.checkLastBill : !shown.isSaved && t.save;
  return (
    <ChangeForm submitText={lastBill !== "" && submitText} onSubmit={submit}>
      <div class="fields">
        <Field {...bind("lastBill")} label={t.bills.lastBill} maxlength={32} />
      </div>
      <p role="status">{shown && t.bills.nextNumber(shown.next, shown.unused)}</p>
    </ChangeForm>
  );
}
