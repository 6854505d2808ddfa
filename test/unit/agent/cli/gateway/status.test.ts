/** `edso status`: the text for people, and the agent's unchanged JSON for scripts. */
import { utimes } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { agentClient } from "../../../../../agent/adapters/http/client.ts";
import type { LocalApi } from "../../../../../agent/api/endpoints.ts";
import type { StatusView } from "../../../../../agent/api/status.ts";
import { statusText } from "../../../../../agent/cli/gateway/status.ts";
import type { Code } from "../../../../../agent/codes/codes.ts";
import { writeStartNote } from "../../../../../agent/files/startNote.ts";
import { ledgerHistory } from "../../../../../agent/services/ledger/ledgerHistory.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";
import { edso, NOW_MS, writeConfig } from "../../../../support/commands/cliWorld.ts";
import { healthWith, statusAt } from "../../../../support/fakes/fakeAgentView.ts";
import { NO_CHANGES } from "../../../../support/fakes/memoryChanges.ts";
import { memoryStore } from "../../../../support/fakes/memoryStore.ts";

const test = suite("edso status");
process.env.TZ = "Europe/Berlin";

test("opens with the verdict, and fits 80 by 24 with many faults and 200 flats", async () => {
  const flats = Array.from({ length: 200 }, (_, at) => `flat-${at}`);
  const health = healthWith(
    ...flats.map((flat) => ["error", "METER_UNREADABLE", flat] as const),
    ["error", "CLOCK_JUMPED"],
    ["warning", "NOT_ADMITTED"],
    ["warning", "PRICES_NOT_SET"],
  );
  const points = flats.map((point) => ({ ...statusAt(7).meters[1]!, point }));
  const run = (status: StatusView) =>
    edso(["status", "--socket", "x"], { agentClient: answering(status, []), columns: 80 });
  const { out, exit } = await run({ ...statusAt(7), health, points });
  const lines = out.trimEnd().split("\n");
  assert.equal([exit, lines[0]], [0, "✖ dep1 needs attention: 201 errors and 2 warnings."]);
  assert.ok(lines.length <= 23 && lines.every((line) => line.length <= 80), out);
  assert.match(out, /cannot be read \(since 00:31\).*CLOCK_JUMPED.*more; `edso status --verbose`/s);
  assert.match((await run(statusAt(7))).out, /^✔ dep1 is working\.\n/);
});

test("a restored gateway does not need attention, and the street has the name that was typed", async () => {
  const run = async (...codes: readonly Code[]) => {
    const faults = codes.map((code) => ["error", code] as const);
    const status = { ...statusAt(7), streetName: "Mühlweg", health: healthWith(...faults) };
    return (await edso(["status", "--socket", "x"], { agentClient: answering(status, []) })).out;
  };
  const restored = await run("AMNESIA");
  assert.match(restored, /^✖ dep1 is catching up with its street, and needs no action\.\n/);
  assert.match(restored, `Mühlweg (${statusAt(7).microgrid.id})`);
  assert.match(await run("AMNESIA", "LEDGER_STANDS"), "needs attention: 1 error.");
});

test("a clock that the agent warns of is not called synchronised", async () => {
  for (const code of ["CLOCK_APART", "CLOCK_BEFORE_LEDGER"] as const) {
    const status = { ...statusAt(7), clock: "synchronised" as const, health: healthWith(["warning", code]) };
    const { out } = await edso(["status", "--socket", "x"], { agentClient: answering(status, []) });
    assert.match(out, /^ {2}clock +(differs from|earlier than) the /m);
  }
});

test("prints the agent's status as it is with --json", async () => {
  const asked: string[] = [];
  const run = await edso(["status", "--socket", "/run/x.sock", "--json"], {
    agentClient: answering(statusAt(7), asked),
  });
  assert.equal([run.exit, run.error], [0, ""]);
  assert.equal(run.json(), statusAt(7));
  assert.equal(asked, ["/run/x.sock"]);
});

test("finds the socket in the configuration", async () => {
  await withTemporaryDirectory(async (directory) => {
    await writeConfig(directory);
    const asked: string[] = [];
    await edso(["status", "--data", directory], { agentClient: answering(statusAt(7), asked) });
    assert.equal(asked, [`${directory}/agent.sock`]);
  });
});

test("says what a starting agent does, unless the note is left from an earlier process", async () => {
  await withTemporaryDirectory(async (directory) => {
    const socket = join(directory, "agent.sock");
    const ask = () => edso(["status", "--socket", socket], { agentClient });
    await writeStartNote(socket, "checking the newest blocks");
    await utimes(`${socket}.starting`, NOW_MS / 1_000, NOW_MS / 1_000);
    const starting = await ask();
    assert.is(starting.exit, 69);
    assert.match(
      starting.error,
      /the agent is starting: checking the newest blocks\n.*wait.*\n.*API_UNREACHABLE/,
    );
    await utimes(`${socket}.starting`, 0, 0);
    assert.match((await ask()).error, "start the agent with");
  });
});

test("says who is DSO, since when, and who signed the mandate", () => {
  const text = statusText(statusAt(7), false);
  assert.match(text, "DSO          dep1 (meter1aaa), term 2 since height 3");
  assert.match(text, "recall of the previous DSO, height 3, round 1, signed by dep2, dep3");
  const office = statusAt(7).office;
  if (office === null) return assert.unreachable();
  const since = { height: 9, round: null, signedBy: [] };
  const titled = (kind: "genesis" | "term-end") =>
    statusText({ ...statusAt(7), office: { ...office, mandate: { ...since, kind } } }, false);
  assert.match(titled("genesis"), "from the genesis, height 9");
  assert.match(titled("term-end"), "the previous term ended, height 9");
  assert.match(statusText({ ...statusAt(0), office: null }, false), "none yet");
});

test("shows ledger, agreement, voters, outbox and refusals", () => {
  const text = statusText(statusAt(7), false);
  assert.match(text, /ledger +height 7, head 0+7, interval 107 settled/);
  assert.match(text, "consensus    height 8, round 0 since 2026-01-01 01:00:00");
  assert.match(text, "2 of 3 gateways online (2 needed)");
  assert.match(text, "1 reading waiting for a block");
  assert.match(text, "rejected     BAD_SIGNATURE 3");
  assert.match(text, "gossip       readings accept 7");
});

test("names the meter that answers in place of the enrolled one", () => {
  const { meters } = statusAt(7);
  const other = { state: "missing", reason: "meter-other", answeredBy: "20239784" } as const;
  const text = statusText({ ...statusAt(7), meters: meters.map((meter) => ({ ...meter, ...other })) }, false);
  assert.match(text, "missing: meter-other, found serial number 20239784");
});

test("shows orders that are not settled, and actuators, only where there are any", () => {
  assert.not.match(statusText(statusAt(7), false), "actuator");
  const order = { interval: 109, kind: "consumption", maxWh: 20 } as const;
  const device = { definition: "relay-coil", unitId: 3, limits: "consumption", ratedW: 3000 } as const;
  const curtailment = {
    orders: [
      { ...order, acknowledged: true, reason: null },
      { ...order, acknowledged: false, reason: null },
      { ...order, acknowledged: false, reason: "no actuator" },
    ],
    actuators: [
      { ...device, isLimited: true, reason: null },
      { ...device, isLimited: false, reason: null },
      { ...device, isLimited: true, reason: "DRIVER_TIMEOUT" },
    ],
  };
  const lines = statusText({ ...statusAt(7), curtailment }, false).split("\n");
  assert.equal(
    lines.filter((line) => /^ {2}(actuator|curtailment) /.test(line)),
    [
      "  actuator     relay-coil, unit 3, consumption of 3000 W: limited",
      "  actuator     relay-coil, unit 3, consumption of 3000 W: not limited",
      "  actuator     relay-coil, unit 3, consumption of 3000 W: DRIVER_TIMEOUT",
      "  curtailment  consumption of at most 20 Wh in interval 109: acknowledged",
      "  curtailment  consumption of at most 20 Wh in interval 109: not acknowledged yet",
      "  curtailment  consumption of at most 20 Wh in interval 109: no actuator",
    ],
  );
});

test("says since when there is no quorum and who is missing, but only while that is so", () => {
  assert.not.match(statusText(statusAt(7), false), "no quorum");
  const since = "2026-01-01T00:00:00.000Z";
  const settlement = { state: "no-quorum", since, unsettledIntervals: 4 } as const;
  const text = statusText({ ...statusAt(7), settlement }, false);
  assert.match(
    text,
    "settlement   no quorum since 2026-01-01 01:00:00: 2 gateways are online, but fewer than 2 have agreed",
  );
  const few = { ...statusAt(7), settlement, voters: { total: 2, quorum: 2, connected: 1 } };
  assert.match(statusText(few, false), "1 of the 2 needed gateways online");
  assert.match(text, "4 intervals unsettled, metering continues");
});

test("names the homes that the street waits for after a standstill, and the end of the wait", () => {
  const waitsFor = { homes: ["oak-3", "oak-4"], until: "2026-01-01T00:10:00.000Z" };
  const settlement = { state: "settling", since: null, unsettledIntervals: 4, waitsFor } as const;
  assert.match(
    statusText({ ...statusAt(7), settlement }, false),
    "settlement   waiting until 2026-01-01 01:10:00 for oak-3, oak-4",
  );
});

test("says how far behind it is, and who blocks come from, only while it is behind", () => {
  assert.not.match(statusText(statusAt(7), false), "behind");
  const since = "2026-01-01T00:00:00.000Z";
  const behind = (source: string | null) =>
    statusText({ ...statusAt(7), sync: { behindBy: 12, source, since } }, false);
  assert.match(
    behind("dep2"),
    "sync         behind by 12 since 2026-01-01 01:00:00; fetching blocks from dep2",
  );
  assert.match(behind(null), "no gateway has sent a block yet");
});

test("warns when no malicious gateway can be tolerated, of a lost quorum, and of an unset clock", () => {
  assert.match(statusText(statusAt(7), false), "bft: false");
  assert.not.match(statusText({ ...statusAt(7), bft: true }, false), "bft");
  const ofSize = (total: number) =>
    statusText({ ...statusAt(7), voters: { total, quorum: 2, connected: total } }, false);
  assert.match(ofSize(2), "a street of two stops");
  assert.not.match(ofSize(3), "a street of two");
  const voters = { total: 4, quorum: 3, connected: 2 };
  assert.match(statusText({ ...statusAt(7), voters }, false), "2 of 4 gateways online (3 needed): no quorum");
  assert.match(statusText({ ...statusAt(7), clock: "unsynchronised" }, false), "clock        unsynchronised");
});

test("asks the agent whatever else is wrong with its configuration", () =>
  withTemporaryDirectory(async (directory) => {
    const asked: string[] = [];
    const status = () =>
      edso(["status", "--data", directory], { agentClient: answering(statusAt(7), asked) });
    await writeConfig(directory, "name: Not A Name\ndataDirectory: data\nlistn: []\nlines: [{port: 7}]\n");
    const run = await status();
    assert.equal([run.exit, asked], [0, [join(directory, "data", "agent.sock")]], run.error);
    await writeConfig(directory, "api: {socket: 7}\ndataDirectory: data\n");
    const refused = await status();
    assert.is(refused.exit, 78);
    assert.match(refused.error, "edso.yaml:1:15 api.socket");
  }));

test("says why a gateway has no vote", () => {
  const guest = { participation: "observer", observesBecause: "a guest of the street" } as const;
  const text = statusText({ ...statusAt(7), ...guest }, false);
  assert.match(text, "  role         not voting: a guest of the street\n");
});

test("says when the ledger begins with a certified state", () => {
  assert.not.match(statusText(statusAt(7), false), "a quorum certified");
  const based = { ...statusAt(7), ledger: { ...statusAt(7).ledger, base: 5 } };
  assert.match(statusText(based, false), "starts at block 5, from a state that a quorum certified");
});

test("shows each meter with its age, and never a number for what is unknown", () => {
  const text = statusText(statusAt(7), false);
  assert.match(text, /generation +sdm120 +1 +generates 1200 W +2 s +measured/);
  assert.match(text, /consumption +sdm630 +2 +n\/a +n\/a +missing: timeout/);
});

test("has escape codes only where they are wanted", () => {
  assert.not.match(statusText(statusAt(7), false), "\u001b");
  assert.match(statusText(statusAt(7), true), "\u001b[1mdep1\u001b[0m");
});

test.run();

function answering(status: StatusView, asked: string[]): (socketPath: string) => LocalApi {
  const never = () => Promise.reject(new Error("not asked here"));
  return (socketPath) => {
    asked.push(socketPath);
    return {
      status: async () => status,
      intervals: never,
      block: never,
      blocks: never,
      frames: never,
      ...ledgerHistory(memoryStore()),
      dso: never,
      evidence: never,
      policies: never,
      tariff: never,
      accounts: never,
      charter: never,
      castBallot: never,
      grid: never,
      placeOffer: never,
      placeCondition: never,
      bids: never,
      placeBid: never,
      queuePrices: never,
      surplus: never,
      surplusConsent: never,
      uploadConsent: never,
      surplusClaim: never,
      surplusWithdraw: never,
      probeHardware: never,
      joining: never,
      buildUpload: never,
      takeAnswer: never,
      treasurer: never,
      recordAccounts: never,
      copyHolders: never,
      copyBlock: never,
      continueAlone: never,
      recovery: never,
      recoveryReports: never,
      submitRecovery: never,
      confirmRecovery: never,
      votes: never,
      propose: never,
      vote: never,
      swapMeter: never,
      records: never,
      access: never,
      orderRecords: never,
      askDesk: never,
      profile: never,
      headers: () => Promise.reject(new Error("not expected")),
      pointers: () => Promise.reject(new Error("not expected")),
      ...NO_CHANGES,
      submit: never,
      commits: () => {
        throw new Error("not asked here");
      },
    };
  };
}
