/** Compares each fuel's share with its target. It is a table, so it needs no text alternative. */

import type { VNode } from "preact";
import type { FuelShare } from "../../../reports/reportsApi.ts";
import { Section } from "../components.tsx";
import { WHOLE_PERMILLE } from "../coverage.tsx";
import { ENERGY, share } from "../measures.ts";
import { t } from "../messages.ts";
import { csvRowsOf, measureColumn, type TableColumn, textColumn, WideTable } from "../table.tsx";

/** Renders the table. `dates` names the period in the name of the CSV file. */
export function MixBars({
  mix,
  dates,
}: {
  readonly mix: readonly FuelShare[];
  readonly dates: string;
}): VNode {
  const most = Math.max(1, ...mix.flatMap(({ permille, targetPermille }) => [permille, targetPermille ?? 0]));
  const columns: readonly TableColumn<FuelShare>[] = [
    textColumn(
      t.energy.fuel,
      ({ fuel }) => t.fuels[fuel],
      (row) => [t.fuels[row.fuel], <Bar {...row} most={most} />],
    ),
    measureColumn(t.energy.amount, ENERGY, ({ wh }) => wh),
    shareColumn(t.energy.share, ({ permille }) => permille),
    shareColumn(t.energy.target, ({ targetPermille }) => targetPermille),
  ];
  const title = t.energy.mixTitle;
  return (
    <Section id={`mix-${dates}`} title={title} download={async () => csvRowsOf(columns, mix)}>
      <p class="quiet">{t.energy.mixNote}</p>
      <div id="mix">
        <WideTable title={title} columns={columns} rows={mix} />
      </div>
      {mix.some(({ targetPermille }) => targetPermille !== null) && (
        <p class="quiet">
          <span class="key target">{t.energy.target}</span>
        </p>
      )}
    </Section>
  );
}

function Bar({ fuel, permille, targetPermille, most }: FuelShare & { readonly most: number }): VNode {
  const place = (value: number) => `${(100 * value) / most}%`;
  const target = targetPermille !== null && place(targetPermille);
  return (
    <svg class="share" aria-hidden="true">
      <rect class="track" y={3} width="100%" height={8} rx={2} />
      <rect class={fuel} y={3} width={place(permille)} height={8} rx={2} />
      {target && <line x1={target} x2={target} y2={14} />}
    </svg>
  );
}

function shareColumn(heading: string, permille: (row: FuelShare) => number | null): TableColumn<FuelShare> {
  return {
    heading,
    cell: (row) => share(permille(row), WHOLE_PERMILLE),
    csv: { heading: `${heading} (‰)`, cell: (row) => permille(row) ?? "" },
  };
}
