/** Moves a community from a laptop to a gateway, whose ledger has the members' signed readings. */

import { appendFile, cp, mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import type { ReconciliationView } from "../../../agent/api/printed/reconciliation.ts";
import { AgentError } from "../../../agent/core/errors.ts";
import { withWebUi } from "../../rigs/administration/webUi.ts";
import { type BilledStreet, HOUR_MS, hourAt, withBilledStreet } from "../../support/accounts/billedStreet.ts";
import {
  type CommunityWorld,
  newBills,
  sharedDays,
  withCommunity,
} from "../../support/accounts/communityWorld.ts";
import { edaWorkbook } from "../../support/accounts/operatorFiles.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { edso, writeConfig } from "../../support/commands/cliWorld.ts";

const day = (number: number) => `2026-03-0${number}`;
const days = (from: number, to: number) => ["--all", "--from", day(from), "--to", day(to), "--yes", "--json"];
const PLAN = { from: day(1), until: day(6), tariff: { supplierPaidBy: "homes" } } as const;
/** The street has not answered how its sharing reaches the supplier's bill, which is a doubt. */
const KEEP_TRADES = ["books", "decide", ...days(1, 5).slice(0, -1), "--keep", "--always"];
/** The odd homes have solar panels. The numbers of the first two are those of the laptop's members. */
const HOMES = ["dep1", "dep2", "dep4", "dep5"];
const POINTS = [[1, 2], [3], [4], [5, 6]].map((own) =>
  own.map((one) => `AT001${`${one}`.padStart(28, "0")}`),
);
const MEMBERS = `account;name;metering points;first day;gateway
${HOMES.map((home, at) => `${at + 1};Home ${home};${POINTS[at]};${at < 2 ? "" : day(3)};${home}`).join("\n")}`;

/** Returns whose meter the operator reports for a home in an hour, and for which hour. Null is an estimate. */
type Fault = (home: string, hour: number) => readonly [home: string, hour: number] | null;

/** The operator's meters count 1 % more than the true flows, and it allocates by the proportional rule. */
function workbookOf({ flows }: BilledStreet, from: number, to: number, fault: Fault = (...same) => same) {
  const first = hourAt(day(from));
  const netOf = (home: string, quarter: number) => {
    const source = fault(home, first + Math.floor(quarter / 4));
    const [generated, consumed] = source === null ? [0, 450] : flows.get(source.join(" "))!;
    return Math.round((consumed - generated) * 250 * 1.01);
  };
  const quarters = Array.from({ length: 96 * (to - from) }, (_, at) => at);
  const total = (sign: number, at: number) =>
    HOMES.reduce((sum, home) => sum + Math.max(0, sign * netOf(home, at)), 0);
  const series = HOMES.flatMap((home, member) =>
    POINTS[member]!.map((point, isSale) => {
      const sign = isSale ? -1 : 1;
      const metered = quarters.map((at) => Math.max(0, sign * netOf(home, at)));
      const shared = metered.map(
        (own, at) => own && Math.round(own * Math.min(1, total(-sign, at) / total(sign, at))),
      );
      const quality = quarters.map((at) => (fault(home, first + Math.floor(at / 4)) === null ? 1 : 0));
      return { point, direction: isSale ? "generation" : "consumption", metered, shared, quality } as const;
    }),
  );
  return edaWorkbook({ startMs: first * HOUR_MS, series });
}

function findingsOf({ findings }: ReconciliationView): readonly string[] {
  return findings.map(
    (one) => `${one.date} ${one.kind === "reading" ? `${one.member} ${one.cause.kind}` : one.kind}`,
  );
}

/** Bills 2 March on a laptop, and moves the accounts to the gateway dep1. */
function withMovedCommunity(use: (moved: Awaited<ReturnType<typeof move>>) => Promise<void>) {
  return withCommunity((laptop) =>
    withTemporaryDirectory((directory) =>
      withBilledStreet(PLAN, async (billed) => use(await move(laptop, billed, directory))),
    ),
  );
}

async function move(laptop: CommunityWorld, billed: BilledStreet, directory: string) {
  const street = await billed.serve(directory);
  const data = join(directory, "community");
  const run = (...words: readonly string[]) => edso([...words, "--data", data], { agentClient });
  await laptop.load(edaWorkbook(sharedDays(day(2), day(3))));
  assert.is(newBills(await laptop.bill(day(2), day(3))).length, 2);
  await laptop.must("community", "hand-over");
  await cp(laptop.data, data, { recursive: true });
  assert.match((await run("community", "take-over")).out, "gateway's web UI");
  const listed = await run("community", "members", await laptop.file("members.csv", MEMBERS), "--yes");
  assert.is(listed.exit, 0, listed.error);
  await writeFile(join(directory, "bill.yaml"), "issuer: Elm Street\n");
  const load = async (bytes: Uint8Array, option: string) =>
    (await run("community", "import", await laptop.file("march.xlsx", bytes), option, "--json")).json();
  return { laptop, billed, directory, data, street, run, load, out: ["--out", join(laptop.data, "../out")] };
}

test("accounts that were handed over take no change, and only a complete copy opens", () =>
  withCommunity(async ({ data, run, must, load, bill, members, file }) => {
    await load(edaWorkbook(sharedDays(day(2), day(4))));
    newBills(await bill(day(2), day(3)));
    await must("community", "hand-over");
    const refusals = [
      await bill(day(3), day(4)),
      await load(edaWorkbook(sharedDays(day(4), day(5)))),
      await members("name;metering point\nCleo Example;AT9"),
      await run("community", "payment", "1", "--paid-in", "5", "--yes"),
      await run(
        "pay",
        await file("bank.csv", `date,name,reference,amount\n${day(5)},Ben Example,0002,1.00`),
        "--yes",
      ),
      await run("books", "adjust", "1", "--charge", "5", "--text", "Key", "--yes"),
      await run("sepa", "details", "1", "--iban", "AT611904300234573201", "--holder", "Anna Example"),
    ];
    for (const { out, error } of refusals) assert.match(out + error, "COMMUNITY_HANDED_OVER");
    await must("books", "journal");

    const takeOver = (copy: string) => edso(["community", "take-over", "--data", copy]);
    const stored = (await readdir(join(data, "accounts/operator"))).find((name) => !name.includes("."));
    for (const lost of ["bill.yaml", "accounts/bills/issued-1.json", `accounts/operator/${stored}`]) {
      await cp(data, `${data}-copy`, { recursive: true });
      await rm(join(`${data}-copy`, lost));
      assert.match((await takeOver(`${data}-copy`)).error, "COMMUNITY_COPY_DIFFERS", lost);
    }
    assert.is((await takeOver(data)).error, "");
    assert.equal(
      newBills(await bill(day(3), day(4))).map(({ number }) => number),
      [3, 4],
    );
    assert.match((await takeOver(data)).error, /warning: these accounts were not closed/);
  }));

test("a gateway finds a swapped meter, a shifted hour and a day of estimates, but no fault in 1 %", () =>
  withMovedCommunity(async ({ billed, load }) => {
    const check = async (fault?: Fault) =>
      (await load(workbookOf(billed, 3, 6, fault), "--preview")).check as ReconciliationView;
    const sound = await check();
    assert.equal(
      [findingsOf(sound), sound.members.map(({ comparedHours }) => comparedHours)],
      [[], [72, 72, 72, 72]],
    );
    const isOn = (number: number, hour: number) =>
      hour >= hourAt(day(number)) && hour < hourAt(day(number + 1));
    const other: Record<string, string> = { dep2: "dep4", dep4: "dep2" };
    const faulty = await check((home, hour) => {
      if (isOn(3, hour)) return [other[home] ?? home, hour];
      if (isOn(4, hour) && home === "dep5") return [home, hour - 1];
      return isOn(5, hour) && home === "dep2" ? null : [home, hour];
    });
    assert.equal(findingsOf(faulty), [
      `${day(3)} 0002 Home dep2 swapped`,
      `${day(3)} 0003 Home dep4 swapped`,
      `${day(4)} 0004 Home dep5 shifted`,
      `${day(5)} 0002 Home dep2 estimated`,
    ]);
  }));

test("the gateway's web UI keeps the community, and asks for the password before money moves", () =>
  withMovedCommunity(async ({ billed, directory, run }) => {
    const api = agentClient(join(directory, "agent.sock"));
    await withWebUi(billed.street, { api, directory }, async ({ manager }) => {
      const { job, upload, signed } = manager;
      const make = async (change: object, password?: string) => {
        const { digest, ...review } = await job("review", change);
        const { sealedKey: _, secret, ...asked } = signed(change, digest, password);
        return {
          ...review,
          code: (await job("commit", { ...asked, ...(review.needsPassword && { secret }) })).code,
        };
      };
      assert.is((await job("state", {})).kind, "community");
      const { id } = await upload(Uint8Array.from(workbookOf(billed, 3, 4)));
      const imported = await make({ kind: "operator-file", upload: id, isForced: false });
      assert.equal([imported.code, imported.preview.check.members[0].comparedHours], [undefined, 24]);
      const billing = await make({ kind: "bills", days: { from: day(3), to: day(4) }, corrects: false });
      assert.equal([billing.code, billing.preview.bills[0].number], [undefined, 3]);
      const payment = { kind: "payment", account: "0002", amount: "1", direction: "in", date: day(5) };
      assert.is((await make(payment, "a wrong password")).code, "PAGE_PASSWORD_WRONG");
      assert.is((await make(payment)).code, undefined);
      await run("community", "hand-over");
      assert.is((await job("state", {})).kind, "street");
    });
  }));

test("no day is billed from both the ledger and the operator's file", () =>
  withMovedCommunity(async ({ billed, directory, street, run, load, out }) => {
    await street(KEEP_TRADES);
    const refused = await street(["bill", ...days(1, 3), ...out]);
    assert.match(
      refused.error,
      /COMMUNITY_BILLED_TWICE.*community's bill 1 covers the time from 2026-03-02 to 2026-03-03/s,
    );
    const dep2 = async (...words: string[]) =>
      newBills(await street(["bill", ...words, ...out])).filter(({ account }) => account === "0002");
    const [third, fourth] = await dep2(...days(4, 5), "--draft");
    assert.equal([third?.figures.fromMs, third?.figures.openingCents], [hourAt(day(3)) * HOUR_MS, 0]);
    assert.is(fourth?.figures.dueCents, third!.figures.totalCents + fourth!.figures.totalCents);
    await dep2(...days(3, 4));
    await load(workbookOf(billed, 3, 6), "--yes");
    // A gateway may have its configuration elsewhere.
    await rename(join(directory, "edso.yaml"), join(directory, "moved.yaml"));
    await mkdir(join(directory, "keys"));
    assert.match(
      (await run("bill", ...days(3, 5), ...out)).error,
      /COMMUNITY_BILLED_TWICE.*street's bill 1 covers/s,
    );
    const later = newBills(await run("bill", ...days(4, 5), ...out)).map(
      ({ figures }) => figures.fromMs / HOUR_MS,
    );
    assert.equal(
      [...new Set(later)],
      [hourAt(day(4))],
      "the community's next run leaves the street's day out",
    );
    await rename(join(directory, "moved.yaml"), join(directory, "edso.yaml"));
  }));

test("a community that bills a time before the street's first bills asks for their correction", () =>
  withCommunity((laptop) =>
    withTemporaryDirectory((directory) =>
      withBilledStreet(PLAN, async (billed) => {
        const street = await billed.serve(directory);
        const data = join(directory, "community");
        const bill = [
          "bill",
          "2",
          "--from",
          day(3),
          "--to",
          day(4),
          "--yes",
          "--json",
          "--out",
          `${data}-out`,
        ];
        await writeFile(join(directory, "bill.yaml"), "issuer: Elm Street\n");
        await street(KEEP_TRADES);
        assert.ok(newBills(await street(bill))[0]!.figures.openingCents > 0);
        await laptop.load(edaWorkbook(sharedDays(day(1), day(3))));
        await cp(laptop.data, data, { recursive: true });
        const { error } = await edso(["bill", ...days(1, 3), "--out", `${data}-out`, "--data", data]);
        assert.match(error, /street's\s+bill\s+1\s+includes.*--correct/s);
        assert.is(newBills(await street([...bill, "--correct"]))[0]?.figures.openingCents, 0);
      }),
    ),
  ));

test("a gateway's backup restores its community, which then asks for its last bill", () =>
  withMovedCommunity(async ({ laptop, billed, directory, data, street, run, load, out }) => {
    await load(workbookOf(billed, 3, 4), "--yes");
    await writeConfig(directory);
    await mkdir(join(directory, "keys"));
    await writeFile(join(directory, "keys/identity.key"), "ab".repeat(32));
    await writeFile(join(data, "shares.csv"), "name,share\n");
    const passphrase = [
      "--passphrase-file",
      await laptop.file("passphrase", "a long passphrase for the backup"),
    ];
    const backup = join(directory, "backup");
    const restored = join(directory, "restored-gateway");
    const saved = await street(["backup", "--out", backup, ...passphrase]);
    assert.match(saved.out, /^ +community\/$/m, saved.error);
    assert.match(
      (await edso(["restore", backup, "--data", restored, ...passphrase])).out,
      "community's accounts",
    );
    const filesOf = async (place: string) => (await readdir(place, { recursive: true })).sort();
    const stored = (await filesOf(data)).filter((path) => path !== "accounts/.open-records");
    assert.equal(await filesOf(join(restored, "community")), [...stored, "restored"].sort());
    const journal = await edso(["books", "journal", "--data", join(restored, "community")]);
    assert.equal([journal.exit, journal.out], [0, (await run("books", "journal")).out]);

    const bill = (...words: string[]) =>
      edso(["bill", ...days(3, 4), ...out, ...words, "--data", join(restored, "community")]);
    assert.match((await bill()).error, "BILL_LAST_UNKNOWN");
    assert.is(newBills(await bill("--last-bill", "6"))[0]?.number, 7);

    const openLedger = () => Promise.reject(new AgentError("LEDGER_MISSING"));
    const reset = await edso(["reset", "--yes", "--data", restored], { openLedger });
    assert.equal([reset.exit, /warning: this gateway has accounts/.test(reset.error)], [0, true]);
    assert.equal(await filesOf(restored), []);
  }));

test("skipped numbers change neither a community's first day nor its exports, and the SEPA warning stays", () =>
  withCommunity(async ({ data, must, load, bill }) => {
    const creditor = "iban: AT611904300234573201\ncreditorId: DE98ZZZ09999999999\n";
    await appendFile(join(data, "bill.yaml"), `${creditor}firstDay: ${day(2)}\n`);
    await load(edaWorkbook(sharedDays(day(1), day(4))));
    await writeFile(join(data, "restored"), "0");

    // The first run still bills the earlier days from the first day of the accounts.
    const bills = newBills(await bill(day(3), day(4), "--last-bill", "4"));
    assert.equal(
      bills.map(({ number }) => number),
      [5, 6, 7, 8],
    );
    assert.equal(newBills(await bill(day(1), day(4))), []);
    await must("books", "journal");
    await must("books", "review");

    await must("sepa", "details", "1", "--iban", "DE89370400440532013000", "--holder", "Anna Example");
    const payout = await must("sepa", "payouts", "--out", join(data, "../bank"));
    assert.match(payout.out + payout.error, /accounts\s+were\s+restored/);
  }));

test("a restored community continues the numbers from its chosen first one", () =>
  withCommunity(async ({ data, load, bill }) => {
    const settings = await readFile(join(data, "bill.yaml"), "utf8");
    const billAfter = async (last: string, first: string, from: number) => {
      await writeFile(join(data, "bill.yaml"), `${settings}firstBill: ${first}\n`);
      await writeFile(join(data, "restored"), "0");
      return bill(day(from), day(from + 1), "--last-bill", last);
    };
    await load(edaWorkbook(sharedDays(day(2), day(4))));

    assert.match((await billAfter("R-0143", "R-0142", 2)).error, /no\s+bill\s+yet/);
    assert.is(newBills(await billAfter("R-0143", "R-0144", 2))[0]?.number, 144);
    const [next] = newBills(await billAfter("R-0150", "R-0144", 3));
    assert.equal([next?.number, next?.style.firstBill], [151, "R-0144"]);
  }));

test.run();
