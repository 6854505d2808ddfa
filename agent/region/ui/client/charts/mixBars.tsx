/** Compares each fuel's share with its target. It is a table, so it needs no text alternative. */

import type { ComponentChildren } from "preact";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { FuelShare } from "../../../reports/reportsApi.ts";
import { section } from "../components.tsx";
import { WHOLE_PERMILLE } from "../coverage.ts";
import { ENERGY, share } from "../measures.ts";
import { t } from "../messages.ts";
import { csvRowsOf, measureColumn, type TableColumn, table, textColumn } from "../table.tsx";

/** Renders the table. `dates` names the period in the name of the CSV file. */
export function mixBars(mix: readonly FuelShare[], dates: string): ComponentChildren {
  const most = Math.max(1, ...mix.flatMap(({ permille, targetPermille }) => [permille, targetPermille ?? 0]));
  const columns: readonly TableColumn<FuelShare>[] = [
    textColumn(
      t.energy.fuel,
      ({ fuel }) => t.fuels[fuel],
      (row) => [t.fuels[row.fuel], bar(row, most)],
    ),
    measureColumn(t.energy.amount, ENERGY, ({ wh }) => wh),
    shareColumn(t.energy.share, ({ permille }) => permille),
    shareColumn(t.energy.target, ({ targetPermille }) => targetPermille),
  ];
  const title = t.energy.mixTitle;
  const key = (
    <p class="quiet">
      <span class="key target">{t.energy.target}</span>
    </p>
  );
  const hasTarget = mix.some(({ targetPermille }) => targetPermille !== null);
  return section(
    `mix-${dates}`,
    title,
    async () => csvRowsOf(columns, mix),
    quiet(t.energy.mixNote),
    <div id="mix">{table(title, columns, mix)}</div>,
    hasTarget && key,
  );
}

function bar({ fuel, permille, targetPermille }: FuelShare, most: number): ComponentChildren {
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
