/** `npm run rig -- week` measures what each kind of fault costs six homes, compared with perfect meters. */

import { figureTable } from "../../../agent/cli/shared/terminal/text.ts";
import { coinsText } from "../../../agent/core/market/coins.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { oneOf, optionsOrExit, parseFlags, valueFlag, whole } from "../rig.ts";
import { FAULTS, HOMES, week } from "./week.ts";

const runs = [
  ...FAULTS.map((fault) => [fault, [fault], NEWEST_PROTOCOL_VERSION] as const),
  ["all", FAULTS, NEWEST_PROTOCOL_VERSION] as const,
  ["all, edition 2", FAULTS, 2] as const,
  ["three hours", ["three hours"], NEWEST_PROTOCOL_VERSION] as const,
  ["three hours, edition 2", ["three hours"], 2] as const,
];
const { days, only } = optionsOrExit({
  name: "week",
  usage: "npm run rig -- week [--days 7] [--only ROW]",
  read: (args) => {
    const { values } = parseFlags({
      args: [...args],
      options: { days: valueFlag(7), only: { type: "string" } },
    });
    return {
      days: whole("days", values.days, 1, 7),
      only:
        values.only &&
        oneOf(
          "only",
          values.only,
          runs.map(([what]) => what),
        ),
    };
  },
});
const names = Object.keys(HOMES);
const perfect = await week([], NEWEST_PROTOCOL_VERSION, days);
const rows = [
  ["perfect meters", ...names.map((name) => coinsText(`${perfect.standing(name).coins}`)), "", "0"],
];
for (const [what, faults, edition] of runs.filter(([row]) => !only || row === only)) {
  const street = await week(faults, edition, days);
  const off = (key: "coins" | "generated" | "consumed") =>
    names.map((name) => street.standing(name)[key] - perfect.standing(name)[key]);
  const offWh = [...off("generated"), ...off("consumed")].reduce((sum, amount) => sum + Math.abs(amount), 0);
  const late = names.flatMap((name) => street.traded(name)).filter((word) => !word.includes("/"));
  rows.push([what, ...off("coins").map((coins) => coinsText(`${coins}`)), `${offWh}`, `${late.length}`]);
}
const total = (key: "generated" | "consumed") =>
  names.reduce((sum, name) => sum + perfect.standing(name)[key], 0);
const table = figureTable(["coins, and the difference", ...names, "Wh off", "late"], rows);
process.stdout.write(
  `${table.join("\n")}\n${total("generated")} Wh generated, ${total("consumed")} Wh consumed\n`,
);
