/** The treasurer of a billed street, who works with commands and exchanges files with a bank. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import type { AccountItemsView } from "../../../agent/api/printed/books.ts";
import type { SepaPlanView } from "../../../agent/api/printed/sepa.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { keys } from "../commands/office.ts";
import { headStateOf } from "../streets/agedStreet.ts";
import { camtOf, entryOf, transactionOf } from "./bankFiles.ts";
import {
  type BilledPlan,
  type BilledStreet,
  hourAt,
  memberIdOfKey,
  VIENNA,
  withBilledStreet,
} from "./billedStreet.ts";

export const SETTINGS = "issuer: Elm Street\niban: DE89370400440532013000\ncreditorId: DE98ZZZ09999999999\n";
const DETAILS = "--iban AT611904300234573201 --holder Holder --mandate-date 2025-01-01 --mandate-id";
export const euros = (cents: number) => (cents / 100).toFixed(2);

export function dated(day: string, entries: string): string {
  return camtOf(entries.replaceAll("2026-12-15", day));
}

/** Runs `use` with a street's treasurer. */
export function withTreasurer(
  use: (treasurer: Awaited<ReturnType<typeof treasurerOf>>) => Promise<void>,
  plan: BilledPlan = { from: "2026-01-20", until: "2026-01-20 02:00" },
) {
  return withTemporaryDirectory((directory) =>
    withBilledStreet(plan, async (billed) => use(await treasurerOf(billed, directory))),
  );
}

/** Accounts 2 and 4 buy, and account 3 sells. */
async function treasurerOf(billed: BilledStreet, directory: string) {
  const { street } = billed;
  const edso = await billed.serve(directory);
  const state = () => headStateOf(street.gateway("dep1").storeDisk);
  const configure = (text: string) => writeFile(join(directory, "bill.yaml"), text);
  const ok = async (line: string, ...more: string[]) => {
    const { exit, out, error } = await edso([...line.split(" "), ...more]);
    assert.is(exit, 0, out + error);
    return out;
  };
  const jumpTo = async (day: string) => {
    street.clock.leapTo(VIENNA.instantOf(day));
    while (state().nextInterval < hourAt(day)) await billed.nextBlock();
  };
  await configure(SETTINGS);
  for (const account of [2, 3, 4]) await ok(`sepa details ${account} ${DETAILS} M-${account}`);
  return {
    ok,
    configure,
    jumpTo,
    billed,
    directory,
    state,
    edso,
    /** Runs a command with the admin key, and waits for some blocks. */
    async sign(line: string, blocks = 1) {
      await ok(`${line} --yes --admin-keys`, keys("grid-admin"));
      await street.clock.advance(500);
      for (let block = 0; block < blocks; block += 1) await billed.nextBlock();
    },
    /** Lets homes use energy, or generate it if it is negative, until a day. It is settled late, on that day. */
    async use(day: string, kwh: Record<string, number>) {
      for (const [name, amount] of Object.entries(kwh))
        street.gateway(name)[amount > 0 ? "consumption" : "generation"].add(Math.abs(amount) * 1_000);
      await jumpTo(day);
      for (let block = 0; block < 4; block += 1) await billed.nextBlock();
    },
    async bills(words: string): Promise<(Bill & { standing: string })[]> {
      const { bills }: BillsView = JSON.parse(
        await ok(`bill ${words} --json --yes --out ${directory}/bills`),
      );
      return bills.map(({ bill, standing }) => ({ ...bill, standing }));
    },
    items: async (account: string): Promise<AccountItemsView> =>
      JSON.parse(await ok(`books items ${account} --json`)).accounts[0],
    owed: () =>
      ["dep2", "dep3", "dep4"].map(
        (name) => 0 - Math.round(Number(state().money.accounts.get(memberIdOfKey(name)) ?? 0n) / 1e4),
      ),
    async billMonth(month: number) {
      street.gateway("dep2").consumption.add(220_000 - month * 20_000);
      street.gateway("dep3").generation.add(380_000 + month * 20_000);
      street.gateway("dep4").consumption.add(100_000);
      await jumpTo(`2026-0${month}-27`);
      for (let block = 0; block < 4; block += 1) await billed.nextBlock();
      await jumpTo(`2026-0${month + 1}-02`);
      await ok(`bill 2 3 4 --from 2026-0${month} --to 2026-0${month + 1} --yes --out ${directory}/bills`);
      console.log(`month ${month} is billed`);
    },
    async order(words: string) {
      const { file, warnings }: SepaPlanView = JSON.parse(
        await ok(`sepa ${words} --json --out ${directory}/bank`),
      );
      return { warnings, ...readOrders(await readFile(file!, "utf8")) };
    },
    async pay(text: string): Promise<[Row, ...Row[]]> {
      await writeFile(join(directory, "statement"), text);
      const out = await ok(`pay ${directory}/statement --yes --json --admin-keys`, keys("grid-admin"));
      await street.clock.advance(500);
      await billed.nextBlock();
      return JSON.parse(out).import.rows;
    },
  };
}

type Row = Readonly<Record<"outcome" | "why", string>>;

/** Reads a SEPA file as a bank does, and writes an entry for each order. */
function readOrders(text: string) {
  const xml = text.replace(/\n */g, "");
  const first = (tag: string) => new RegExp(`<(?:${tag})>([^<]+)`).exec(xml)?.[1] ?? "";
  const orders = [...xml.matchAll(/<EndToEndId>(.*?)<.*?"EUR">(.*?)<.*?<Ustrd>(.*?)</g)].map(
    ([, id = "", amount, purpose = ""]) => ({ id, purpose, cents: Math.round(100 * Number(amount)) }),
  );
  const sign = first("PmtMtd") === "DD" ? 1 : -1;
  const entries = orders.map(({ id, purpose, cents }) =>
    entryOf(euros(sign * cents), transactionOf(purpose, `<Refs><EndToEndId>${id}</EndToEndId></Refs>`)),
  );
  return {
    xml,
    orders,
    entries,
    id: first("PmtInfId"),
    total: first("CtrlSum"),
    day: first("ReqdColltnDt|Dt"),
  };
}
