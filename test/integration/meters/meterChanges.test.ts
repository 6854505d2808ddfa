/** The operations on a home's meters, with bad input and an older configuration, on real gateways. */
import { readFile } from "node:fs/promises";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { openAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import {
  type Addition,
  addMeter,
  meterRequest,
  withdrawRequest,
} from "../../../agent/app/meters/addMeter.ts";
import { moreMetersChange, planApproval } from "../../../agent/app/meters/approveMeters.ts";
import { readHome } from "../../../agent/app/meters/homeMeters.ts";
import { reviewReplacement } from "../../../agent/app/meters/replaceGateway.ts";
import { type Replacement, replaceMeter } from "../../../agent/app/meters/replaceMeter.ts";
import type { ConnectedMeter } from "../../../agent/app/meters/saveMeters.ts";
import { metersView } from "../../../agent/web/meters/meterViews.ts";
import { failsWith } from "../../support/base/failure.ts";
import { SETTINGS } from "../../support/devices/simulatedLine.ts";
import { testEnrolment } from "../../support/ledger/chainBuilder.ts";
import { meterOf, RegisterChain } from "../../support/ledger/registerChain.ts";
import { buildProgram } from "../../support/processes/demoProcess.ts";
import {
  PASSPHRASE,
  type RewiredHome,
  type RewiredStreet,
  withRewiredStreet,
} from "../../support/processes/rewiredStreet.ts";
import { identityOf } from "../../support/storage/realDisk.ts";

const found = (home: RewiredHome, unitId: number, serial: number): ConnectedMeter => ({
  port: home.line.path,
  settings: SETTINGS,
  definition: "eastron-sdm120",
  invert: false,
  unitId,
  serial: `${serial}`,
  ...home.registers(unitId),
});
const revisionOf = async ({ access }: RewiredHome) => (await readHome(access)).stored.revision;

test("a home's meters change without a loss, and bad input changes nothing", async () => {
  await buildProgram();
  await withRewiredStreet(async (street) => {
    const [anna, bert] = await Promise.all([street.enrol("anna", 101), street.enrol("bert", 201)]);
    const keyFile = await street.found([anna, bert]);
    await Promise.all(["anna", "bert"].map((name) => street.commands.start(name)));
    await bert.settled();
    for (const name of ["anna", "nobody"])
      await failsWith(() => reviewReplacement(anna.access, name), "REPLACEMENT_NO_HOME");
    await bert.flow({ 1: 500 });
    const request = await requestAndWithdraw(street, bert);
    const plan = await planApproval(anna.access, request);
    await failsWith(
      () => planApproval(anna.access, request.with(-1, (request.at(-1) ?? 0) ^ 1)),
      "METER_REQUEST_FOREIGN",
    );
    await plan.commit(identityOf(await openAdminKey(await readFile(keyFile), PASSPHRASE)));
    await failsWith(() => planApproval(anna.access, request), "METER_REQUEST_OUTDATED");
    await connectWithdrawnMeter(street, bert);
    await replaceDeadGenerator(bert);
    await bert.flow({ 1: 0 });
    assert.is((await bert.settled()).consumed, bert.registers(1).importWh - 100_000);
    await street.commands.end("bert");
    await street.commands.until(
      "anna",
      async () => (await reviewReplacement(anna.access, "bert")).quorum === "lost",
    );
  });
});

test("a street before protocol version 6 cannot add a meter to a key", async () => {
  const { context, state } = new RegisterChain([testEnrolment("home", ["grid"])], 5).chain;
  const more = testEnrolment("home", [], {
    meters: [meterOf("home-1", "grid"), meterOf("roof", "generation")],
  });
  await failsWith(() => moreMetersChange({ next: context, state }, more), "METER_CHANGE_PROTOCOL");
});

test.run();

/** Returns the request for a generator, which the home has withdrawn again. */
async function requestAndWithdraw(street: RewiredStreet, home: RewiredHome): Promise<Uint8Array> {
  home.connect(2, 202, 0, 40_000);
  const file = street.commands.path(home.name, "edso.yaml");
  const text = await readFile(file, "utf8");
  const revision = await revisionOf(home);
  const roof = { ...found(home, 2, 202), role: "generation", fuel: "solar" } as const;
  const add = (meter: Partial<Addition["meter"]>, other: Partial<Addition> = {}) =>
    addMeter(home.access, { revision, meter: { ...roof, ...meter }, feedIn: "separate", ...other });
  await failsWith(() => meterRequest(home.access), "METER_CHANGE_NOT_NOW");
  await failsWith(() => add({}, { feedIn: null }), "METER_CHANGE_ARRANGEMENT");
  await failsWith(() => add({ fuel: "battery" }), "METER_CHANGE_ARRANGEMENT");
  await failsWith(() => add({ role: "grid", fuel: null }, { feedIn: null }), "METER_CHANGE_ARRANGEMENT");
  await failsWith(() => add({ settings: { ...SETTINGS, baudRate: 2_400 } }), "METER_CHANGE_BUS");
  for (const serial of ["101", "201"]) await failsWith(() => add({ serial }), "METER_CHANGE_SERIAL");
  await failsWith(() => add({ unitId: 1 }), "CONFIG_INVALID");
  await failsWith(() => add({}, { revision: "0" }), "SETTINGS_OUTDATED");
  assert.is(await readFile(file, "utf8"), text);
  await add({});
  const { bytes } = await street.commands.until(home.name, () => meterRequest(home.access).catch(() => null));
  await withdrawRequest(home.access, await revisionOf(home));
  const view = await street.commands.until(home.name, () => metersView(home.access, true).catch(() => null));
  assert.equal([view.request, view.meters.length], [null, 1]);

  // A setup session sees the meter without its measurements.
  const masked = await street.commands.until(home.name, () =>
    metersView(home.access, false).catch(() => null),
  );
  assert.is.not(view.meters[0]?.lastWh, null);
  assert.equal([masked.meters[0]?.powerW, masked.meters[0]?.lastWh], [null, null]);
  return bytes;
}

/** The ledger now lists a meter that the configuration lacks, as after the restore of an older backup. */
async function connectWithdrawnMeter(street: RewiredStreet, home: RewiredHome): Promise<void> {
  const stateOf = async () => (await metersView(home.access, true).catch(() => null))?.meters[1];
  await street.commands.stepDuring(
    street.commands.until(home.name, async () => (await stateOf())?.state === "silent"),
  );
  await home.settled();
  const unchanged = { revision: await revisionOf(home), oldSerial: "202", oldEndWh: null, newStartWh: null };
  await replaceMeter(home.access, { ...unchanged, meter: found(home, 2, 202) });
  await street.commands.stepDuring(
    street.commands.until(home.name, async () => (await stateOf())?.state === "measured"),
  );
}

async function replaceDeadGenerator(home: RewiredHome): Promise<void> {
  await home.settled();
  await home.flow({ 2: -1_000 });
  await home.flow({ 2: 0 });
  await home.settled();
  const oldWh = home.registers(2).exportWh - 40_000;
  home.line.setFault(2, { kind: "silent" });
  home.connect(3, 203, 0, 7_000);
  await home.settled();
  const revision = await revisionOf(home);
  const replace = (other: Partial<Replacement>) =>
    replaceMeter(home.access, {
      revision,
      oldSerial: "202",
      meter: found(home, 3, 203),
      oldEndWh: null,
      newStartWh: null,
      ...other,
    });
  await failsWith(() => replace({ newStartWh: [7_001] }), "METER_CHANGE_READING");
  await failsWith(() => replace({ oldSerial: "999" }), "METER_CHANGE_NOT_NOW");
  await failsWith(() => replace({ oldEndWh: [1] }), "METER_CHANGE_READING");
  await failsWith(() => replace({ oldEndWh: [900_000_000] }), "METER_SWAP_REFUSED");
  await replace({});
  await home.flow({ 3: -1_000 });
  await home.settled();
  await home.flow({ 3: 0 });
  assert.is((await home.settled()).generated, oldWh + home.registers(3).exportWh - 7_000);
}
