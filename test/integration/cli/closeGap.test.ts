/** The commands with which an open gap is seen and settled before a meter leaves. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import type { StatementLineView } from "../../../agent/api/printed/statement.ts";
import { planMeteringPoints } from "../../../agent/app/site/meteringPointsChange.ts";
import { beginBlock } from "../../../agent/core/ledger/state/context.ts";
import { memberIdOf } from "../../../agent/core/membership/address.ts";
import { onLedger } from "../../../agent/core/membership/aliases.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { wh } from "../../../agent/core/units.ts";
import { meterOf } from "../../../agent/demo/site/scenario.ts";
import { houseInterval, withBilledHouse } from "../../support/accounts/billedHouse.ts";
import { keys, withOffice } from "../../support/commands/office.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";

const test = suite("closing an open gap");
const NOW = ["--street-info", "charter"];
const OPEN = /energy is not yet settled from \S+Z to \S+Z/;

test("a home that switched its gateway off is shown to the signers, and pays from its closing registers", () =>
  withOffice(
    { gateways: 4, mode: "grid-tied", policiesFrom: (first) => [signPolicy(testPolicy(first))] },
    async ({ street, ask, read, file, admin, settle }) => {
      const close = (...words: readonly string[]) => admin("grid-admin", "close-gap", "dep4", ...words);
      assert.match((await close(...NOW)).error, "shows no open gap");
      assert.match((await admin("grid-admin", "revoke", "dep4", ...NOW)).out, "open gaps  none");
      street.cutPower("dep4");
      await street.pass(4, {});
      assert.match((await admin("grid-admin", "revoke", "dep4")).out, "open gaps  unknown");
      assert.match((await admin("grid-admin", "revoke", "dep4", ...NOW)).out, OPEN);
      assert.match((await ask("street-info")).out, OPEN);
      assert.match((await close()).error, "the genesis has no information about gaps");
      assert.match((await close(...NOW)).error, "add --meter");
      assert.match((await close("--meter", "12.5", ...NOW)).error, "SERIAL=KWH");

      await settle(admin("grid-admin", "majority", "2/3"));
      assert.match((await ask("vote", "propose", "revoke", "dep4")).error, OPEN);
      await street.pass(2, {});
      assert.match((await ask("vote", "list")).out, OPEN);

      // Both meters stood at 1,000 kWh.
      const readings = ["--meter", "dep4-2=1000.5", "--meter", "dep4-1=1000"];
      const signing = ["--admin-keys", keys("grid-admin"), "--genesis", file("genesis.cbor")];
      const unsigned = await ask("admin", "close-gap", "dep4", ...readings, ...signing);
      assert.match(unsigned.out, "charge     0.16 ", unsigned.error);
      await settle(close(...readings, ...NOW));
      const lines = (await read("statement", "--member", "dep4", "--json")).json()
        .lines as readonly StatementLineView[];
      const line = lines.find(({ kind }) => kind === "correction");
      assert.equal([line?.receivedWh, line?.amountMicroCoins], [500, "-160000"]);
      assert.match(
        (await read("explain", line!.reference)).out,
        /GridAdmin submitted closing meter readings.*500 Wh consumed/s,
      );
    },
  ));

test("a site warns before it retires a silent flat, whose bill then ends with its closing register", () =>
  withBilledHouse(async (house) => {
    const { ok, until, past, balance, directory } = house;
    const flat = meterOf(house, "flat-1");
    await until("2025-03-29 01:00");
    flat.silentUntil = houseInterval("2025-03-30");
    await until("2025-03-29 03:00");
    const { context, gateway } = past.modules;
    const ledger = {
      ...beginBlock(context, past.state),
      sequence: 1,
      gateway: memberIdOf(gateway.publicKey),
    };
    const warnedOf = (retire: string) =>
      planMeteringPoints(ledger, [], [retire]).unsettled.map(({ name }) => name);
    assert.equal(["flat-1", "flat-2", "main"].map(warnedOf), [["flat-1"], [], ["flat-1"]]);
    const { importWh } = flat.shownAt(past.state.nextInterval);
    const meters = [{ serial: onLedger(context.genesis, `${flat.serial}`), registers: [wh(importWh)] }];
    await past.submit({
      kind: "closing",
      member: flat.id,
      to: laterInterval(past.state.nextInterval, -1),
      meters,
    });
    await past.settle(1);
    const period = "--from 2025-03-29 --to 2025-03-29T03:15";
    const { bills }: BillsView = JSON.parse(
      await ok(`bill --all ${period} --yes --json --out ${join(directory, "out")}`),
    );
    const { lines, meters: billed, dueMicroCoins } = bills[0]!.bill.figures;
    // Signing the bill took one more interval, whose standing charge is 2,083 micro-coins.
    const lateWh = Number(importWh - flat.shownAt(houseInterval("2025-03-29 01:00")).importWh);
    assert.equal(
      [lines.find(({ kind }) => kind === "late")?.wh, billed.at(-1)?.endWh, dueMicroCoins],
      [lateWh, Number(importWh), `${-balance(1) - 2_083n}`],
    );
  }));

test.run();
