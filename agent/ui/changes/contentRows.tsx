/** Shows what signed changes do, in the list and in a review. */

import type { ComponentChildren, VNode } from "preact";
import type { ChangeContent, ChangeList } from "../../web/changes/changeViews.ts";
import { t } from "../messages.ts";
import { paymentReason } from "../paymentReason.ts";
import { moneyText, priceRows, SummaryList, startText, termRows } from "../prices/priceSummary.tsx";
import { translated } from "../shared/translated.ts";
import { deChanges } from "../texts/deChanges.ts";
import { enChanges } from "../texts/enChanges.ts";

/** With `hasAllTerms`, prices are shown with the other terms of their policy. */
export type Street = ChangeList & { readonly isSite: boolean; readonly hasAllTerms?: boolean };

/** A longer list is collapsed, so that a month's payments do not hide the other changes. */
const MAX_OPEN_LINES = 5;

export const texts = translated({ en: enChanges, de: deChanges });

/** Renders one row for each change. `actions` returns the buttons of a row. */
export function ContentRows<Content extends ChangeContent>(props: {
  readonly contents: readonly Content[];
  readonly street: Street;
  actions?(content: Content): ComponentChildren;
}): VNode {
  const { contents, street, actions } = props;
  const rows = (
    <ul>
      {contents.map((one) => (
        <li>
          <Description {...one} street={street} />
          {actions?.(one)}
        </li>
      ))}
    </ul>
  );
  const count = contents.reduce((sum, { lines }) => sum + (lines?.length ?? 1), 0);
  if (count <= MAX_OPEN_LINES) return rows;
  const totals = (["received", "paid"] as const).flatMap((kind) => {
    const lines = contents.flatMap((one) => one.lines ?? []).filter((line) => line.kind === kind);
    const total = lines.reduce((sum, { micro = 0 }) => sum + BigInt(micro), 0n);
    return total === 0n ? [] : [[texts.totals[kind], [moneyText(`${total}`, street.currency)]] as const];
  });
  return (
    <>
      {totals.length > 0 && <SummaryList rows={totals} />}
      <details>
        <summary>{texts.show(count)}</summary>
        {rows}
      </details>
    </>
  );
}

function Description(props: ChangeContent & { readonly street: Street }): ComponentChildren {
  const { description, lines, prices, reason, street } = props;
  if (prices !== undefined) {
    const rows = (street.hasAllTerms ? termRows : priceRows)(prices, street);
    return [t.change.scheduled(startText(prices)), <SummaryList rows={rows} />];
  }
  if (lines === undefined) return description && translated(description);
  const nameOf = (subject: string) => (props.kind === "succession" ? texts.keys[subject] : subject);
  return lines.map(({ kind, subject, micro }) => (
    <div class="line">
      {`${texts.lines[kind]} ${subject === null ? texts.formerHome : nameOf(subject)}${reason ? ` (${paymentReason(reason)})` : ""}`}
      {micro !== undefined && <b>{moneyText(micro, street.currency)}</b>}
    </div>
  ));
}
