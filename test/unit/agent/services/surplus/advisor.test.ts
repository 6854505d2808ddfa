/** The rule of the surplus signal, its notes and its own meters, at the durations of a real street. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { ControllerClaim } from "../../../../../agent/api/surplus.ts";
import { toHex } from "../../../../../agent/core/bytes.ts";
import { memberIdFromBytes } from "../../../../../agent/core/membership/address.ts";
import { deviceGrants, streetGrants } from "../../../../../agent/core/surplus/grants.ts";
import { encodeNote, type Note, type NoteContent } from "../../../../../agent/core/surplus/note.ts";
import type { NoGrantReason } from "../../../../../agent/core/surplus/reasons.ts";
import { surplusTiming } from "../../../../../agent/core/surplus/timing.ts";
import type { MeteredMeter } from "../../../../../agent/services/metering/meterReader.ts";
import { watchMeter } from "../../../../../agent/services/metering/meterWatch.ts";
import { type Advice, Advisor } from "../../../../../agent/services/surplus/advisor.ts";
import { MeterPower } from "../../../../../agent/services/surplus/meterPower.ts";
import { counterMeter } from "../../../../support/fakes/counterMeter.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("the advisor of the surplus signal");

const TIMING = surplusTiming({ intervalMs: 900_000, timeLapse: 1 });
const SELF = memberIdFromBytes(new Uint8Array(20));
const ROOF = memberIdFromBytes(new Uint8Array(20).fill(1));
const HEATER = { device: "heater", minW: 2_000, maxW: 2_000, powerW: 0 };
const HEATING = { ...HEATER, powerW: 2_000 };

/** One gateway beside a roof. The ledger settles `settledW` for both after every interval. */
class Home {
  readonly advisor: Advisor;
  readonly sent: Note[] = [];
  settledW = { own: 400, roof: -4_000 };
  blocker: NoGrantReason | null = null;
  isLedgerStuck = false;
  atMs = TIMING.intervalMs;
  readonly #consent: { claims: boolean; sharesPower: boolean };

  constructor({ sharesPower = false, hasBattery = false, flatW = Number.POSITIVE_INFINITY } = {}) {
    this.advisor = new Advisor(SELF, TIMING, hasBattery, () => flatW);
    this.#consent = { claims: true, sharesPower };
  }

  /** Runs in steps of 10 s at this import, with the claims renewed, and returns the last advice. */
  run(seconds: number, gridW: number | null, ...claims: readonly ControllerClaim[]): Advice {
    const { advisor } = this;
    for (let left = seconds; ; left -= 10) {
      this.atMs += 10_000;
      const now = {
        wallMs: this.atMs,
        monotonicMs: this.atMs,
        consent: this.#consent,
        blocker: this.blocker,
      };
      const powers = new Map([
        [SELF, this.settledW.own],
        [ROOF, this.settledW.roof],
      ]);
      const ended = Math.floor(this.atMs / TIMING.intervalMs) - 1;
      if (!this.isLedgerStuck && advisor.settled.interval !== ended) advisor.settled.add(ended, powers);
      for (const claim of claims) advisor.claims.place(claim, this.atMs);
      advisor.measure(gridW, now);
      const advice = advisor.advise(now);
      const due = advisor.dueNote(now);
      due?.onSent();
      if (due) this.sent.push(due.note);
      if (left <= 10) return advice;
    }
  }

  hear(content: NoteContent): void {
    this.advisor.notes.add({ member: ROOF, atMs: this.atMs, ...content }, 11_000, this.atMs);
  }
}

const claimOf = (minW: number, maxW: number, lot: number, isRunning = false, restW = 0) => ({
  minW,
  maxW,
  lot,
  isRunning,
  restW,
});

test("the street's surplus goes to own surplus first, then to running devices, then by lot", () => {
  const cases = [
    [2_499, [claimOf(2_000, 2_000, 1)], [0]],
    [2_500, [claimOf(2_000, 2_000, 1)], [2_000]],
    [1_500, [claimOf(2_000, 2_000, 1, true)], [2_000]],
    [1_499, [claimOf(2_000, 2_000, 1, true)], [0]],
    [3_000, [claimOf(2_000, 2_000, 2), claimOf(2_000, 2_000, 1)], [0, 2_000]],
    [3_000, [claimOf(2_000, 2_000, 2, true), claimOf(2_000, 2_000, 1)], [2_000, 0]],
    [3_000, [claimOf(4_140, 11_040, 1), claimOf(2_000, 2_000, 2)], [0, 2_000]],
    [-5_000, [claimOf(1_380, 3_680, 2, false, -2_000), claimOf(2_000, 2_000, 1, true)], [2_000, 0]],
    [
      10_000,
      [claimOf(1_400, 2_000, 1), claimOf(1_400, 11_000, 2), claimOf(1_400, 11_000, 3)],
      [2_000, 4_000, 4_000],
    ],
  ] as const;
  for (const [spareW, claims, grants] of cases)
    assert.equal(streetGrants(spareW, claims), grants, `${spareW}`);
  const flats = [claimOf(2_000, 2_000, 3, true), claimOf(2_000, 2_000, 2, true), claimOf(2_000, 2_000, 1)];
  assert.equal(
    [3_499, 3_500, 6_000].map((grantW) => deviceGrants(grantW, flats)),
    [
      [0, 2_000, 0],
      [2_000, 2_000, 0],
      [2_000, 2_000, 2_000],
    ],
  );
});

test("a note has the bytes that the specification gives", () => {
  const claim = { minW: 2_000, maxW: 2_000, isRunning: true };
  const bytes = encodeNote({
    member: ROOF,
    atMs: 2 ** 32,
    restW: -500,
    claim,
    signature: new Uint8Array(64),
  });
  assert.is(
    toHex(bytes),
    `8554${"01".repeat(20)}1b00000001000000003901f3831907d01907d0f55840${"00".repeat(64)}`,
  );
});

test("a neighbour's note counts within its history and its rating, and for eleven minutes", () => {
  const home = new Home();
  home.run(10, 400);
  home.hear({ restW: -50_000, claim: { minW: 12_000, maxW: 12_000, isRunning: true } });
  const { streetSpareW, neighbours } = home.run(10, 400);
  assert.equal([streetSpareW, neighbours], [3_600, { heard: 1, claiming: 0 }]);
  home.hear({ restW: -1_000, claim: null });
  assert.equal([home.run(650, 400).streetSpareW, home.run(10, 400).streetSpareW], [600, 3_600]);
  home.settledW.roof = -1_000;
  home.run(900, 400);
  home.advisor.settled.add(8 * 96, new Map([[ROOF, -1_000]]));
  assert.is(
    home.advisor.settled.clamp(ROOF, -4_000),
    -1_000,
    "an export of more than a week ago is forgotten",
  );
});

test("a gateway speaks only while somebody claims, on a change at most once a minute, and otherwise every five", () => {
  const home = new Home({ sharesPower: true });
  home.run(600, 400);
  assert.equal(home.sent, []);
  home.hear({ restW: null, claim: { minW: 2_000, maxW: 2_000, isRunning: false } });
  const fromMs = home.atMs + 10_000;
  home.run(320, 400);
  home.run(60, 6_400);
  assert.equal(
    home.sent.map(({ atMs, restW }) => [(atMs - fromMs) / 1_000, restW]),
    [
      [0, 500],
      [300, 500],
      [360, 4_000],
    ],
  );
});

test("at night a claim stays private, until a neighbour reports an export", () => {
  const home = new Home();
  home.settledW.roof = 300;
  home.run(120, 400, HEATER);
  assert.equal(home.sent, []);
  home.hear({ restW: -3_000, claim: null });
  home.run(10, 400, HEATER);
  assert.is(home.sent.length, 1);
});

test("a home that only claims reveals nothing of its live power, and its running device is not counted twice", () => {
  const home = new Home();
  home.run(400, 2_400, HEATING);
  home.run(480, 9_000, HEATING);
  assert.equal([...new Set(home.sent.map(({ restW }) => restW))], [null]);
  const steady = new Home();
  steady.run(10, 2_400, HEATING);
  steady.settledW.own = 2_400;
  steady.run(950, 2_400, HEATING);
  assert.is(steady.sent.at(-1)?.restW, 500);
});

test("the claim of a dead controller ends after two minutes, and the neighbours are told", () => {
  const home = new Home();
  home.run(10, 2_400, HEATING);
  assert.equal([home.run(110, 2_400).grantW, home.run(10, 2_400).reason], [2_000, "no-claim"]);
  assert.equal(
    home.sent.map(({ claim }) => claim?.minW ?? null),
    [2_000, null],
  );
});

test("a device that claims and never draws gives way for thirty minutes, even if it claims afresh", () => {
  const home = new Home();
  assert.equal([home.run(360, 400, HEATER).reason, home.run(20, 400, HEATER).reason], [null, "unused"]);
  home.advisor.claims.withdraw("heater");
  assert.is(home.run(1_780, 400, HEATER).reason, "unused");
  assert.is(home.sent.at(-1)?.claim, null);
  assert.is(home.run(10, 400, HEATER).reason, null);
});

test("a device that draws without a grant loses its claim, and counts as the home's load", () => {
  const home = new Home({ sharesPower: true });
  home.settledW.roof = -1_500;
  assert.is(home.run(310, 2_400, HEATING).reason, "no-surplus");
  assert.is(home.run(60, 2_400, HEATING).reason, "overdrawn");
  assert.equal([home.sent.at(-1)?.claim, home.sent.at(-1)?.restW], [null, 2_500]);
});

test("a stale meter, a stuck ledger and a feed-in request each end the grant and the claim", () => {
  const faults: Readonly<Record<string, (home: Home) => Advice>> = {
    "meter-stale": (home) => home.run(60, null, HEATING),
    "ledger-behind": (home) => Object.assign(home, { isLedgerStuck: true }).run(1_800, 2_400, HEATING),
    "feed-in": (home) => Object.assign(home, { blocker: "feed-in" }).run(60, 2_400, HEATING),
  };
  for (const [reason, cause] of Object.entries(faults)) {
    const home = new Home();
    assert.is(home.run(10, 2_400, HEATING).grantW, 2_000);
    const advice = cause(home);
    assert.equal(
      [advice.reason, advice.grantW, advice.importW, home.sent.at(-1)?.claim],
      [reason, 0, 0, null],
    );
  }
});

test("a battery that supplies a started device is found within a minute, and is not taken for own surplus", () => {
  for (const gridW of [30, 900]) {
    const home = new Home();
    assert.is(home.run(60, -20, HEATER).grantW, 2_000);
    const { reason, importW, ownSpareW } = home.run(50, gridW, HEATING);
    assert.equal([reason, importW, ownSpareW], ["battery", 0, 0], `${gridW}`);
    assert.is(home.run(3_600, 10, HEATER).reason, "battery");
    assert.is(home.run(300, 400, HEATER).grantW, 2_000, "an empty battery supplies nothing");
  }
  assert.is(new Home({ hasBattery: true }).run(10, 0, HEATER).reason, "battery");
});

test("a device that balances the home's own export is no battery, even if its power is reported late", () => {
  const home = new Home();
  home.run(60, -2_000, HEATER);
  home.run(10, 0, HEATER);
  assert.is(home.run(120, 0, HEATING).grantW, 2_000);
});

test("the flats of a site share one claim, and a flat's controller imports its whole grant", () => {
  const home = new Home();
  home.settledW.roof = -1_500;
  const { devices } = home.run(10, -3_000, { ...HEATER, point: "flat-1" }, { ...HEATER, device: "other" });
  assert.equal(home.sent[0]?.claim, { minW: 2_000, maxW: 4_000, isRunning: false });
  assert.equal(
    devices.map(({ grantW, importW }) => [grantW, importW]),
    [
      [2_000, 2_100],
      [2_000, 0],
    ],
  );
});

test("a flat that reports more than its meter shows creates neither a surplus nor a battery", () => {
  const home = new Home({ flatW: 150 });
  home.settledW.roof = 0;
  const waiting = { ...HEATER, device: "flat-1" };
  home.run(60, 50, waiting);
  const { ownSpareW, devices } = home.run(120, 50, waiting, { ...HEATER, device: "flat-2", powerW: 44_000 });
  assert.ok((ownSpareW ?? 0) <= 100, `${ownSpareW}`);
  assert.is(devices[0]?.reason, "no-surplus");
});

/** Returns meters that nothing else reads, a minute after an interval boundary. */
async function metersOf(...placed: readonly (readonly [MeteredMeter["role"], string?])[]) {
  const clock = new FakeClock();
  await clock.advance(60_000);
  const counters = placed.map(([role]) => counterMeter(clock, role === "generation" ? role : "consumption"));
  const all = placed.map(([role, point = ""], at) =>
    watchMeter(
      { role, point, port: "a", definition: "counter", unitId: at, meter: counters[at]! },
      clock,
      point !== "",
    ),
  );
  const meters = all.filter(({ point }) => point === "");
  const pointMeters = all.filter(({ point }) => point !== "");
  const power = new MeterPower(TIMING, { meters, pointMeters, clock });
  const after = async (seconds: number, ...drawing: readonly string[]) => {
    await clock.advance(seconds * 1_000);
    await power.refresh(() => false, drawing);
    return power.current()?.powerW ?? null;
  };
  return { counters, all, after, power };
}

test("meters that nothing else reads are read every twelve seconds, but not at a boundary", async () => {
  const { counters, after } = await metersOf(["consumption"], ["generation"]);
  counters[0]?.show(500);
  counters[1]?.show(-3_000);
  assert.is(await after(0), -2_500);
  counters[0]?.show(700);
  assert.equal([await after(11), await after(1)], [-2_500, -2_300]);
  counters[1]?.fail("DRIVER_TIMEOUT");
  assert.equal([await after(30), await after(1)], [-2_300, 700]);
  assert.equal([await after(797), await after(2)], [null, 700]);
});

test("a meter without a power register gives its power by its counter", async () => {
  const { counters, after } = await metersOf(["grid"]);
  assert.is(await after(0), null);
  counters[0]?.add(5);
  assert.is(await after(12), 1_500);
  counters[0]?.set(0n);
  assert.is(await after(12), null);
});

test("a site's power is that of its main meter, or else the sum of its points, whose own values stay hidden", async () => {
  const withMain = await metersOf(["grid", "main"], ["consumption", "flat-1"]);
  withMain.counters[0]?.show(-800);
  assert.is(await withMain.after(0), -800);
  const { counters, all, after } = await metersOf(["consumption", "flat-1"], ["generation", "plant"]);
  counters[0]?.show(100);
  counters[1]?.show(-2_000);
  await after(0);
  counters[0]?.show(900);
  assert.equal([await after(24), all[0]?.responses().sample?.activePower], [-1_100, 100]);
});

test("a device that is named after a flat can draw only what that flat's meter has recently shown", async () => {
  const { counters, after, power } = await metersOf(["grid", "main"], ["consumption", "flat-1"]);
  const names = ["flat-1", "flat-1_car", "flat-10", "main"];
  assert.equal(
    names.map((name) => power.pointOf(name)),
    ["flat-1", "flat-1", null, null],
  );
  counters[1]?.show(2_300);
  await after(0);
  assert.is(power.mostW("flat-1_car"), 0, "a flat without a drawing device is not read");
  await after(1, "flat-1_car");
  assert.equal(
    names.map((name) => power.mostW(name)),
    [2_300, 2_300, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY],
  );
  await after(61);
  assert.is(power.mostW("flat-1"), 0);
});

test("a grant lasts while the controller counts down, but not for more than three countdowns", () => {
  const home = new Home();
  const counting = { ...HEATER, startDelaySeconds: 600 };
  assert.equal([home.run(1_800, 400, counting).reason, home.run(300, 400, counting).reason], [null, null]);
  assert.is(home.run(90, 400, counting).reason, "unused");
});

test("a device that joins a suspended claim gets a grant at once", () => {
  const home = new Home();
  assert.is(home.run(400, 400, { ...HEATER, parts: [0] }).reason, "unused");
  assert.is(home.run(300, 400, { ...HEATER, parts: [0, 1] }).reason, null);
  assert.is(home.run(100, 400, { ...HEATER, parts: [0, 1] }).reason, "unused");
});

test.run();
