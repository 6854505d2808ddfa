/** Checks that bills can be paid and booked, and that no amount is collected twice. */

import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import type { SepaPlanView } from "../../../agent/api/printed/sepa.ts";
import { commitTo } from "../../../agent/app/accounts/commitChange.ts";
import { openAccountsStore } from "../../../agent/config/stored/accountsStore.ts";
import { HOUR_MS, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { failsWith } from "../../support/base/failure.ts";

const test = suite("payable bills");
/** The clocks go forward on the second of these three days. */
const DAYS = "--from 2025-03-29 --to 2025-04-01";
const ZONE = "timeZone: Europe/Berlin\n";

test("a bill counts whole days and later payments, and is collected once", () =>
  withBilledHouse(async ({ ok, run, code, until, directory }) => {
    const out = join(directory, "out");
    const bill = async (more = "") =>
      (JSON.parse(await ok(`bill 1 ${DAYS} --yes --json --out ${out}${more}`)) as BillsView).bills[0]!;
    const debits = async (): Promise<SepaPlanView> => JSON.parse(await ok(`sepa debits --json --out ${out}`));
    await until("2025-04-01 01:00");
    await ok("site book 0.50 --from cash --to 1 --on 2025-04-01 --text Cash");
    const { figures } = (await bill()).bill;
    assert.is(figures.lines.find(({ kind }) => kind === "standing")?.microCoins, "600000");
    const page = await readFile(join(out, "0001-bill-1.html"), "utf8");
    for (const text of ["3\u00a0days", "Paid since 1 Apr 2025", "Payment: Cash", "Flat 1, "])
      assert.match(page, text);
    assert.match(await readFile(join(out, "all.csv"), "utf8"), ",2025-03-29,2025-03-31,");
    const { energyWh } = JSON.parse(
      await ok(`statement --member 0001 --by month ${DAYS} --time-zone Europe/Berlin --json`),
    );
    assert.is(energyWh.consumed, figures.meteredWh + figures.gapWh);

    assert.equal(
      (await debits()).skipped.map(({ reason }) => reason),
      ["no-mandate"],
    );
    assert.is(await code("sepa details 1 --iban AT611904300234573202"), "CLI_USAGE");
    await ok("sepa details 1 --iban AT611904300234573201 --mandate-id M-1 --mandate-date 2025-03-01");
    const staleCommit = commitTo(await openAccountsStore(directory, () => 0));
    const { batch } = await debits();
    assert.equal(
      batch?.orders.map(({ cents }) => cents),
      [figures.dueCents - 50],
    );
    await failsWith(() => staleCommit({ kind: "sepa", number: 1, accounts: [] }), "SEPA_BUSY");
    await ok("site tenant 1 --name Other");
    assert.is((await bill(" --correct")).bill.corrects, 1);
    const rows = (await readFile(join(out, "bookkeeping.csv"), "utf8"))
      .trim()
      .split("\r\n")
      .map((row) => row.split(","));
    const gross = (type: string) =>
      rows.reduce((sum, row) => sum + (row[4] === type ? Math.round(100 * Number(row[11])) : 0), 0);
    assert.equal([gross("reversal"), gross("bill")], [-figures.totalCents, figures.totalCents]);
    assert.equal(
      (await debits()).skipped.map(({ reason }) => reason),
      ["waiting"],
    );
    assert.is(await code("sepa cancel 7 --yes"), "SEPA_FILE_UNKNOWN");
    await ok("sepa cancel 1 --yes");
    assert.match((await debits()).batch?.orders[0]?.endToEndId ?? "", /^RF\d{14}-D2-1$/);
    await writeFile(join(directory, "accounts/sepa/1.json"), "{}");
    assert.is(await code("sepa debits"), "SEPA_RECORD_DAMAGED");

    await writeFile(join(directory, "bill.yaml"), `${ZONE}taxPercent: { usual: 19 }\nnotes: New bank\n`);
    assert.is((await bill()).standing, "issued");
    assert.match((await run(`bill 2 ${DAYS} --draft`)).error, "issuer and currency are missing");
    await rm(join(directory, "accounts/sepa"), { recursive: true });
    assert.is(await code("sepa debits"), "SEPA_NOT_SET_UP");
    assert.match((await run("sepa debits")).error, "the bills are in no currency");
  }));

test("bank details come from a list, a lost file is written again, and a returned debit needs --retry", () =>
  withBilledHouse(
    async ({ ok, run, until, file, directory }) => {
      const out = join(directory, "out");
      const debits = async (more = ""): Promise<SepaPlanView> =>
        JSON.parse(await ok(`sepa debits --json --out ${out}${more}`));
      const reasons = async (more = "") => (await debits(more)).skipped.map(({ reason }) => reason);
      const listed = (rows: string) => file(`Konto;Inhaber;IBAN;Mandat;Mandatsdatum;Etage\n${rows}`);
      const first = "1;Müller & <Söhne>;at61 1904 3002 3457 3201;M/1;13.03.2025;2\n";
      await until("2025-03-29 06:00");
      const wrong = await run(
        `sepa details --file ${await listed(`${first}2;;NL91ABNA0417164301;;;\n9;;;;;\n1;;;;;\n`)}`,
      );
      assert.match(wrong.error, /wrong check digits.*not the account of a recipient.*listed twice/s);
      assert.not.match(await ok("sepa details"), "AT61");
      const taken = await run(`sepa details --file ${await listed(first)}`);
      assert.match(taken.error + taken.out, /Etage.*M\/1 of 2025-03-13/s, taken.error + taken.out);
      await ok(`bill 1 --from 2025-03-29 --to 2025-03-29T06:00 --yes --out ${out}`);

      const { batch, file: path } = await debits();
      const xml = await readFile(path!, "utf8");
      assert.match(xml, "<Nm>Mueller + .Soehne.</Nm>");
      await rm(path!);
      assert.match(await ok("sepa files"), /^1 +direct debits +\S+ +1 +0 /m);
      await ok(`sepa files 1 --out ${out}`);
      assert.is(await readFile(path!, "utf8"), xml);

      const cents = batch!.orders[0]!.cents;
      const today = batch!.createdOn;
      const pay = async (amount: number) =>
        ok(`site pay ${await file(`date,account,amount\n${today},0001,${(amount / 100).toFixed(2)}\n`)}`);
      assert.equal(await reasons(" --retry"), ["waiting"]);
      await pay(cents);
      assert.equal([(await debits(" --retry")).batch, await reasons()], [null, []]);
      await pay(-cents);
      assert.equal(await reasons(), ["returned"]);
      const [again] = (await debits(" --retry")).batch?.orders ?? [];
      assert.equal([again?.cents, again?.endToEndId.slice(-5)], [cents, "-D1-2"]);
      assert.equal(await reasons(" --retry"), ["waiting"]);
    },
    { intervalMs: HOUR_MS },
  ));

test.run();
