/** Shows what signed changes do, in the list and in a review. */

import type { ComponentChildren } from "preact";
import type { ChangeContent, ChangeList } from "../../web/changes/changeViews.ts";
import { t } from "../messages.ts";
import { moneyText, priceRows, startText, summaryList, termRows } from "../prices/priceSummary.tsx";
import { language } from "../shared/locale.ts";
import { deChanges } from "../texts/deChanges.ts";
import { enChanges } from "../texts/enChanges.ts";

/** With `hasAllTerms`, prices are shown with the other terms of their policy. */
export type Street = ChangeList & { readonly isSite: boolean; readonly hasAllTerms?: boolean };

/** A longer list is collapsed, so that a month's payments do not hide the other changes. */
const MAX_OPEN_LINES = 5;

export const texts = language === "de" ? deChanges : enChanges;

/** Renders one row for each change. `actions` returns the buttons of a row. */
export function contentRows<Content extends ChangeContent>(
  contents: readonly Content[],
  street: Street,
  actions: (content: Content) => ComponentChildren = () => null,
): ComponentChildren {
  const rows = (
    <ul>
      {contents.map((one) => (
        <li>
          {description(one, street)}
          {actions(one)}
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
  return [
    totals.length > 0 && summaryList(totals),
    <details>
      <summary>{texts.show(count)}</summary>
      {rows}
    </details>,
  ];
}

function description({ what, lines, prices, reason }: ChangeContent, street: Street): ComponentChildren {
  if (prices !== undefined) {
    const rows = (street.hasAllTerms ? termRows : priceRows)(prices, street);
    return [t.change.scheduled(startText(prices)), summaryList(rows)];
  }
  if (lines === undefined) return <span lang="en">{what}</span>;
  return lines.map(({ kind, subject, micro }) => (
    <div class="line">
      {`${texts.lines[kind]} ${subject}${reason ? ` (${reason})` : ""}`}
      {micro !== undefined && <b>{moneyText(micro, street.currency)}</b>}
    </div>
  ));
}
