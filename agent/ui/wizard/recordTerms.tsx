/** The parts of the wizard about load profiles: the founder's choice, and a joining home's acceptance. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import type { TermsRequest } from "../../web/requestSchemas.ts";
import { t } from "../messages.ts";
import { useAction } from "../shared/action.ts";
import { Field, type Option, Select } from "../shared/fields.tsx";
import { Button, FormAction, FormFault, Notice } from "../shared/form.tsx";
import { bindDraft, draft } from "./draft.ts";
import { type Place, perform } from "./setupState.ts";

type Offered = NonNullable<Place<"waiting">["offered"]>;

const INQUIRY_DAYS = [30, 90, 365];
const PUBLIC_KEY = /^0[23][0-9a-f]{64}$/;
/** The wizard creates every street with the usual number of copies. */
const COPIES = 3;

/** The founder's choice, with what it means for a household. */
export function RecordsChoice(): VNode {
  const days = Number(draft.value.records);
  const inquiries = INQUIRY_DAYS.map((count): Option => [`${count}`, t.records.inquiry(count)]);
  const options: Option[] = [["", t.records.none], ["0", t.records.copies], ...inquiries];
  const notes = draft.value.records === "" ? [t.records.noneText] : meaning(COPIES, days);
  const regulator = bindDraft("regulatorKey", "regulator");
  const [wasChosen] = useState(draft.value.records !== "");
  return (
    <details open={wasChosen}>
      <summary>{t.records.summary}</summary>
      <Select {...bindDraft("records")} label={t.records.question} options={options} />
      {notes.map((text) => (
        <p class="quiet">{text}</p>
      ))}
      {days > 0 && <Field {...regulator} label={t.records.key} hint={t.records.keyHint} maxlength={80} />}
    </details>
  );
}

/** Returns the founder's choice as the gateway expects it, or null if the Regulator's key is missing or mistyped. */
export function chosenRecords(): TermsRequest["records"] | null {
  if (draft.value.records === "") return undefined;
  const days = Number(draft.value.records);
  const regulatorKey = draft.value.regulatorKey.trim().toLowerCase();
  if (days === 0) return {};
  return PUBLIC_KEY.test(regulatorKey) ? { inquiry: { days, regulatorKey } } : null;
}

/** Returns the lines about load profiles in the summary of a new street. */
export function recordsSummary({ records }: TermsRequest): readonly string[] {
  if (records === undefined) return [t.records.none];
  const { inquiry } = records;
  return inquiry
    ? [t.records.inquiry(inquiry.days), `${t.records.key}: ${grouped(inquiry.regulatorKey)}`]
    : [t.records.copies];
}

/** Shows the terms that a street has offered to this home. `next` says what to do after accepting them. */
export function OfferedTerms(props: Offered & { readonly next: string }): VNode {
  const { copies, inquiryDays, regulatorKey, isAccepted, next } = props;
  const action = useAction();
  const form = useContext(FormAction);
  const accept = () => perform("street/accept", { inquiryDays, regulatorKey }, form?.clearFault);
  return (
    <Notice title={t.records.title}>
      {meaning(copies, inquiryDays).map((text) => (
        <p>{text}</p>
      ))}
      {inquiryDays > 0 && <p>{t.records.holder(grouped(regulatorKey))}</p>}
      <FormFault action={action} />
      {isAccepted ? (
        <p role="status">
          <b>{next}</b>
        </p>
      ) : (
        <p class="buttons">
          <Button kind="main" onClick={() => action.run(accept)}>
            {t.records.accept}
          </Button>
        </p>
      )}
    </Notice>
  );
}

function meaning(copies: number, inquiryDays: number): readonly string[] {
  return [
    t.records.copiesText(copies),
    inquiryDays > 0 ? t.records.inquiryText(inquiryDays) : t.records.noInquiryText,
  ];
}

function grouped(key: string): string {
  return key.replace(/.{6}\B/g, "$& ");
}
