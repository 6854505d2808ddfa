/** The parts of the wizard about load profiles: the founder's choice, and a joining home's acceptance. */

import type { ComponentChildren } from "preact";
import type { FoundingState } from "../../ports/founding.ts";
import type { TermsRequest } from "../../web/requestSchemas.ts";
import { t } from "../messages.ts";
import { button, choice, field, notice, quiet } from "../shared/formControls.tsx";
import { faultOf } from "../stepParts.tsx";
import { perform, type Ui, updateDraft } from "../ui.ts";

type Offered = Extract<FoundingState, { kind: "waiting" }>["offered"];

const ACTION = "street/accept";
const INQUIRY_DAYS = [30, 90, 365];
const PUBLIC_KEY = /^0[23][0-9a-f]{64}$/;
/** The wizard creates every street with the usual number of copies. */
const COPIES = 3;

/** Renders the founder's choice, with what it means for a household. */
export function recordsChoice({ draft }: Ui): ComponentChildren {
  const days = Number(draft.records);
  const options = [
    ["", t.records.none],
    ["0", t.records.copies],
    ...INQUIRY_DAYS.map((count) => [`${count}`, t.records.inquiry(count)] as const),
  ] as const;
  return [
    choice("records", t.records.question, options, draft.records, (records) => updateDraft({ records })),
    <div>
      {draft.records === "" ? quiet(t.records.noneText) : meaning(COPIES, days).map(quiet)}
      {days > 0 &&
        field({
          id: "regulator",
          label: t.records.key,
          value: draft.regulatorKey,
          hint: t.records.keyHint,
          maxlength: 80,
          onInput: (regulatorKey) => updateDraft({ regulatorKey }),
        })}
    </div>,
  ];
}

/** Returns the founder's choice as the gateway expects it, or null if the Regulator's key is missing or mistyped. */
export function chosenRecords({ draft }: Ui): TermsRequest["records"] | null {
  if (draft.records === "") return undefined;
  const [days, regulatorKey] = [Number(draft.records), draft.regulatorKey.trim().toLowerCase()];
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

/**
 * Renders the terms that a street has offered to this home, with a button to accept them.
 *
 * @param next what to do after accepting
 */
export function offeredTerms(ui: Ui, offered: Offered, next: string): ComponentChildren {
  if (offered === undefined) return <div />;
  const { copies, inquiryDays, regulatorKey, isAccepted } = offered;
  const accept = () => void perform(ACTION, { inquiryDays, regulatorKey });
  return notice(
    t.records.title,
    meaning(copies, inquiryDays).map((text) => <p>{text}</p>),
    inquiryDays > 0 && <p>{t.records.holder(grouped(regulatorKey))}</p>,
    faultOf(ui, ACTION),
    isAccepted ? (
      <p role="status">
        <b>{next}</b>
      </p>
    ) : (
      <p class="buttons">{button(t.records.accept, accept, "main")}</p>
    ),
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
