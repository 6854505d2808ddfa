/** A community's grid operator, whose files can be wrong at first, and the treasurer's list of members. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { ibanOf } from "./bank.ts";
import { addDays, FIRST_DAY } from "./calendar.ts";
import { undoNewest } from "./mistakes.ts";
import { MICRO_PER_CENT, type Party } from "./oracle.ts";
import { termsOn } from "./plan.ts";
import { decimal } from "./statements.ts";
import { command, type World } from "./world.ts";

/** What one party bought or sold on a day. */
type Row = { readonly party: Party; readonly day: string; readonly isSale: boolean; readonly wh: number };

/** The treasurer's home, which never changes hands, and one that may. */
const SOLAR_HOMES = [1, 3];

export class Operator {
  /** The rows that the treasurer has imported, by day. */
  readonly #sent = new Map<string, readonly Row[]>();
  #provisional: readonly string[] = [];
  #previousFile: string | null = null;

  /** Sends the days up to `to`, and final values for the days that were provisional in the last file. */
  async deliver(world: World, to: string): Promise<void> {
    const { draw, plan, oracle, today } = world;
    const days = [...this.#provisional];
    for (
      let day = addDays([...this.#sent.keys()].at(-1) ?? addDays(FIRST_DAY, -1), 1);
      day < to;
      day = addDays(day, 1)
    )
      days.push(day);
    // The oracle cannot follow a correction into another currency.
    const mayErr =
      today < addDays(plan.calmFrom, -31) &&
      termsOn(plan, days[0] ?? today).currency === "EUR" &&
      plan.has("late-energy");
    this.#provisional =
      mayErr && draw.chance(0.4) ? days.filter((day) => !this.#sent.has(day) && draw.chance(0.2)) : [];
    const lines = ["point,from,to,bought,sold,quality"];
    // The first file begins before the accounts, with energy that other software has billed.
    if (this.#sent.size === 0 && plan.has("start"))
      lines.push(
        `${pointOf(world.parties[0] as Party, false)},${addDays(FIRST_DAY, -9)},${FIRST_DAY},50,,measured`,
      );
    for (const day of days) {
      const rows = drawDay(world, day);
      for (const row of this.#sent.get(day) ?? []) oracle.share(row.party, day, -row.wh, row.isSale);
      for (const { party, wh, isSale } of rows) {
        oracle.share(party, day, wh, isSale);
        const quality = this.#provisional.includes(day) ? "provisional" : "measured";
        lines.push(
          `${[pointOf(party, isSale), day, addDays(day, 1), ...(isSale ? ["", wh / 1_000] : [wh / 1_000, ""]), quality]}`,
        );
      }
      this.#sent.set(day, rows);
    }
    const path = join(world.directory, `operator-${to}.csv`);
    await writeFile(path, `${lines.join("\n")}\n`);
    if (mayErr && plan.has("mistakes") && world.mistakeDraw.chance(0.2)) await importSwapped(world, lines);
    const repeated = this.#previousFile !== null && draw.chance(0.2) ? [this.#previousFile] : [];
    for (const file of [path, ...repeated]) await command(world, ["community", "import", file, "--yes"]);
    if (this.#provisional.length > 0) world.onEvent("provisional values", to);
    this.#previousFile = path;
  }
}

/** Imports a file whose columns are swapped, and withdraws it. */
async function importSwapped(world: World, [, ...rows]: readonly string[]): Promise<void> {
  const path = join(world.directory, "swapped.csv");
  await writeFile(path, `${["point,from,to,sold,bought,quality", ...rows].join("\n")}\n`);
  await command(world, ["community", "import", path, "--yes"]);
  await undoNewest(world);
  world.onEvent("mistake importSwapped", "");
}

/** Imports a list with some parties. It has the last day of a party once the treasurer knows it. */
export async function listMembers(world: World, parties: readonly Party[], address?: string): Promise<void> {
  const rows = parties.map((party) => {
    const { account, name, home, from, to, hasMandate, taxStatus, isReduced, opening } = party;
    return [
      ...[
        account,
        name,
        address ?? (from === world.today ? `${home + 1} Elm Street, 12345 Exampletown` : ""),
      ],
      [false, ...(SOLAR_HOMES.includes(home) ? [true] : [])]
        .map((isSale) => pointOf(party, isSale))
        .join(", "),
      ...[from, to !== null && to <= addDays(world.today, 1) ? addDays(to, -1) : "", ibanOf(party)],
      ...(hasMandate ? [`M-${account}`, addDays(FIRST_DAY, -1)] : ["", ""]),
      ...(taxStatus === "private" ? ["", "", ""] : [taxStatus, from, `DE12345${account}`]),
      ...[isReduced ? "Reduced" : "", opening.micro === 0 ? "" : decimal(opening.micro / MICRO_PER_CENT)],
    ].join(";");
  });
  const path = join(world.directory, "members.csv");
  const headings =
    "account;name;address;metering points;first day;last day;iban;mandate;signed;tax status;tax from;tax number;tariff;opening balance";
  await writeFile(path, [headings, ...rows].join("\n"));
  await command(world, ["community", "members", path, "--yes"]);
}

function pointOf({ home }: Party, isSale: boolean): string {
  return `CZ0000000000000${isSale ? 2 : 1}0${home}`;
}

/** The sellers together sell what the buyers buy. */
function drawDay({ draw, parties, plan }: World, day: string): readonly Row[] {
  // With tax on top of a price, only whole steps cost whole millionths.
  const step = plan.isNet ? 100 : 1;
  const upTo = (wh: number) => step * draw.whole(0, wh / step);
  const present = parties.filter(({ from, to }) => from <= day && (to === null || day < to));
  const purchases = present.map((party) => ({ party, day, isSale: false, wh: upTo(6_000) }));
  const sellers = present.filter(({ home }) => SOLAR_HOMES.includes(home));
  let left = purchases.reduce((sum, { wh }) => sum + wh, 0);
  const sales = sellers.map((party, at) => {
    const wh = at + 1 < sellers.length ? upTo(left) : left;
    left -= wh;
    return { party, day, isSale: true, wh };
  });
  return [...purchases, ...sales];
}
