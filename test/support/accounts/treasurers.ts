/** Data directories on the gateways of a billed street, with the commands of a treasurer. */
import { randomBytes } from "node:crypto";
import { cp, mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import type { CliOverrides } from "../commands/cliWorld.ts";
import { keys } from "../commands/office.ts";
import { type BilledPlan, type BilledStreet, withBilledStreet } from "./billedStreet.ts";

export const MANDATE =
  "sepa details 0002 --iban AT611904300234573201 --holder Holder --mandate-id M-1 --mandate-date 2025-01-01";
export const SETTINGS =
  "issuer: Test Street Association\niban: DE89370400440532013000\ncreditorId: DE98ZZZ09999999999\n";

export type Desk = Awaited<ReturnType<typeof deskAt>>;

/** Runs a test on a street whose history has 30 and 31 March. Commands take the date from its clock. */
export function withTreasurers(
  plan: Partial<BilledPlan>,
  use: (deskOf: (name: string) => Promise<Desk>, street: BilledStreet) => Promise<void>,
): Promise<void> {
  return withTemporaryDirectory((root) =>
    withBilledStreet({ from: "2026-03-30", until: "2026-04-01", ...plan }, (street) =>
      use((name) => deskAt(street, root, name), street),
    ),
  );
}

async function deskAt(street: BilledStreet, root: string, name: string) {
  const data = join(root, name);
  const newPath = () => join(root, randomBytes(6).toString("hex"));
  const edso = await street.serve(data, name);
  await writeFile(join(data, "bill.yaml"), SETTINGS);
  await mkdir(join(data, "ledger"));
  /** Runs a command, and then lets the gateways exchange what it has caused. */
  const run = async (line: string, overrides?: CliOverrides) => {
    const [words, signer] = line.split(" as ");
    const key = signer === undefined ? [] : ["--admin-keys", keys(signer), "--yes"];
    const done = await edso([...(words ?? "").split(" "), ...key], overrides);
    await street.street.clock.advance(500);
    return { ...done, code: /\b[A-Z]+_[A-Z_]+\b/.exec(done.exit === 0 ? "" : done.error)?.[0] ?? null };
  };
  const ok = async (line: string, overrides?: CliOverrides) => {
    const done = await run(line, overrides);
    assert.is(done.exit, 0, `${line}: ${done.error}`);
    return done;
  };
  const billLine = (day: 30 | 31) =>
    `bill --all --from 2026-03-${day} --to ${day === 30 ? "2026-03-31" : "2026-04-01"} --yes --json --out ${newPath()}`;
  const debitsLine = () => `sepa debits --json --out ${newPath()}`;
  return {
    data,
    nowMs: (): number => street.street.clock.nowMs(),
    edso,
    run,
    ok,
    newPath,
    billLine,
    debitsLine,
    /** Bills a day of March, and returns the numbers of its bills. */
    bill: async (day: 30 | 31, overrides?: CliOverrides) =>
      ((await ok(billLine(day), overrides)).json() as BillsView).bills.map(({ bill }) => bill.number),
    /** Does the same for accounts that may lack bills, which issue none until the last one is named. */
    billAfter: async (lastBill: number, day: 30 | 31) => {
      assert.is((await run(billLine(day))).code, "BILL_LAST_UNKNOWN");
      const { bills } = (await ok(`${billLine(day)} --last-bill ${lastBill}`)).json() as BillsView;
      return bills.map(({ bill }) => bill.number);
    },
    /** Creates the direct debits, and returns the file's number, or null if nothing is due. */
    debits: async () => ((await ok(debitsLine())).json().batch as { number: number } | null)?.number ?? null,
    /** Copies the accounts, and returns a function that puts this copy back. */
    saveAccounts: async () => {
      const saved = newPath();
      await mkdir(join(data, "accounts"), { recursive: true });
      await cp(join(data, "accounts"), saved, { recursive: true });
      return async () => {
        await rm(join(data, "accounts"), { recursive: true });
        await cp(saved, join(data, "accounts"), { recursive: true });
      };
    },
  };
}
