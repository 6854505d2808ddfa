/** Tells a household who can read its data and for how long, before it joins or creates a street. */

import type { VNode } from "preact";
import { BILLING_KEEP_DAYS, KEEP_DAYS } from "../../core/membership/keepDays.ts";
import type { TermsRequest } from "../../web/requestSchemas.ts";
import { Select } from "../shared/fields.tsx";
import { translated } from "../shared/translated.ts";
import { deWhoReads } from "../texts/deWhoReads.ts";
import { enWhoReads } from "../texts/enWhoReads.ts";
import { bindDraft, draft } from "./draft.ts";

const texts = translated({ en: enWhoReads, de: deWhoReads });

/** @param terms the settings of the street that is being created. A home that joins does not know them yet. */
export function WhoReads({ terms }: { readonly terms?: TermsRequest }): VNode {
  const { least, usual } = KEEP_DAYS;
  const days = terms === undefined ? texts.usualDays(least, usual) : texts.days(terms.keepDays ?? least);
  const rows = [
    [texts.gatewaysTitle, texts.gateways(days)],
    [texts.screensTitle, texts.screens],
    [texts.treasurerTitle, texts.treasurer(BILLING_KEEP_DAYS)],
  ];
  return (
    <section>
      <h2>{texts.title}</h2>
      <ul class="rows">
        {rows.map(([who, what]) => (
          <li>
            <div>
              {who}
              <small>{what}</small>
            </div>
          </li>
        ))}
      </ul>
    </section>
  );
}

/** The founder's choice of how long ordinary homes keep the readings. The shortest time is proposed. */
export function RetentionChoice(): VNode {
  const { least, usual } = KEEP_DAYS;
  const options = [
    ["", texts.recommended(least)],
    [`${usual}`, texts.option(usual)],
  ] as const;
  return (
    <>
      <Select {...bindDraft("keepDays")} label={texts.question} options={options} />
      <p class="quiet">{texts.questionText(BILLING_KEEP_DAYS)}</p>
    </>
  );
}

/** Returns the days that the founder has chosen. */
export function chosenKeepDays(): number {
  return Number(draft.value.keepDays || KEEP_DAYS.least);
}
