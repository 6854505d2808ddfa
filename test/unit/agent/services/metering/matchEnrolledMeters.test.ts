/** Matching configured meters to the enrolled ones, before and after a swap. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { genesisState } from "../../../../../agent/core/ledger/state/context.ts";
import { encodeState } from "../../../../../agent/core/ledger/state/state.ts";
import type { MeterRole } from "../../../../../agent/core/membership/enrolment.ts";
import { withMeter } from "../../../../../agent/core/membership/rosterDelta.ts";
import { height } from "../../../../../agent/core/units.ts";
import type { StoredHead } from "../../../../../agent/ports/ledgerStore.ts";
import { matchEnrolledMeters } from "../../../../../agent/services/metering/matchEnrolledMeters.ts";
import { failsWith } from "../../../../support/base/failure.ts";
import { memberNamed, testContext } from "../../../../support/ledger/chainBuilder.ts";

const context = testContext(2);
const self = memberNamed(context, "dep1");

type Line = {
  readonly config: { readonly meters: readonly { readonly role: MeterRole; readonly serial: string }[] };
  readonly line: string;
};

const configured = (...serials: readonly [generation: string, consumption: string]): readonly Line[] => [
  { config: { meters: [{ role: "consumption", serial: serials[1] }] }, line: "B" },
  { config: { meters: [{ role: "generation", serial: serials[0] }] }, line: "A" },
];
const headWith = (state: Uint8Array): StoredHead => ({
  height: height(1),
  blockHash: "0".repeat(64) as never,
  state,
});
const swapped = (() => {
  const state = genesisState(context);
  const roster = withMeter(state.roster, { member: self.id, meter: 1, serial: "777" });
  return headWith(encodeState({ ...state, roster }));
})();
const placesOf = async (head: () => Promise<StoredHead | null>, lines: readonly Line[]) =>
  (await matchEnrolledMeters(self, { head }, lines)).map((one) => `${one?.line} ${one?.meter.serial}`);

const test = suite("enrolled meters");

test("are matched by role and enrolled serial number, whatever the order of the lines", async () => {
  assert.equal(await placesOf(async () => null, configured("dep1-1", "dep1-2")), ["A dep1-1", "B dep1-2"]);
});

test("that no configured meter matches are reported", async () => {
  const failure = await failsWith(
    () => placesOf(async () => null, configured("dep1-1", "777")),
    "METER_NOT_CONFIGURED",
  );
  assert.equal([failure.detail.serial, failure.detail.role], ["dep1-2", "consumption"]);
});

test("that a swap has changed match the old or the new serial number, and no other", async () => {
  const head = async () => swapped;
  assert.equal(await placesOf(head, configured("dep1-1", "777")), ["A dep1-1", "B 777"]);
  assert.equal(await placesOf(head, configured("dep1-1", "dep1-2")), ["A dep1-1", "B dep1-2"]);
  await failsWith(() => placesOf(head, configured("dep1-1", "778")), "METER_NOT_CONFIGURED");
  await failsWith(() => placesOf(head, configured("777", "777")), "METER_NOT_CONFIGURED");
});

test("are matched by role alone while the ledger cannot be read and is about to be fetched again", async () => {
  const broken = [async () => headWith(Uint8Array.of(1)), () => Promise.reject(new Error("damaged"))];
  for (const head of broken) assert.equal(await placesOf(head, configured("x", "777")), ["A x", "B 777"]);
});

test("match the role and serial number of a requested list, and only an added meter may be missing", async () => {
  const store = { head: async () => null };
  const [roof, load] = self.meters;
  const asGrid = [{ config: { meters: [roof!, { role: "grid", serial: "777" } as const] }, line: "A" }];
  const requested = [roof, { ...load!, role: "grid", serial: "777" } as const];
  await failsWith(() => matchEnrolledMeters(self, store, asGrid), "METER_NOT_CONFIGURED");
  const placed = await matchEnrolledMeters(self, store, asGrid, {}, [self.meters, requested]);
  assert.equal(
    placed.map((one) => one?.meter.serial),
    ["dep1-1", "777"],
  );
  assert.is((await matchEnrolledMeters(self, store, asGrid, {}, [[roof]]))[1], null);
});

test.run();
