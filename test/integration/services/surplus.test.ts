/** The surplus signal in a street of real agents: consent, grants, bad notes, and failures around it. */

import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ApiServer } from "../../../agent/adapters/http/server.ts";
import { STATUS_METRICS } from "../../../agent/adapters/metrics/statusMetrics.ts";
import { surplusConsentFile } from "../../../agent/config/stored/surplusConsentFile.ts";
import { encode } from "../../../agent/core/codec.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { contextOfNext } from "../../../agent/core/ledger/state/context.ts";
import { memberIdOf } from "../../../agent/core/membership/address.ts";
import type { Fuel } from "../../../agent/core/membership/enrolment.ts";
import { intervalStartMs } from "../../../agent/core/metering/interval.ts";
import { encodeNote, type Note, noteSignBytes } from "../../../agent/core/surplus/note.ts";
import { microCoins } from "../../../agent/core/units.ts";
import { blockerOf } from "../../../agent/services/surplus/blockers.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { agentClient } from "../../support/commands/agentClient.ts";
import { edso } from "../../support/commands/cliWorld.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { publicKeyOf, signMessage } from "../../support/ledger/fixtureSignatures.ts";
import { GridStreet } from "../../support/ledger/gridStreet.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";
import { secretKeyOf } from "../../support/streets/memoryStreet.ts";
import {
  type HomePowers,
  SurplusStreet,
  type SurplusStreetOptions,
} from "../../support/streets/surplusStreet.ts";

const test = suite("the surplus signal");

/** The street has 3,000 W to spare, which is enough for one heater. */
const SUNNY: HomePowers = { dep1: [4_200, 200], dep2: [0, 400], dep3: [0, 400], dep4: [0, 200] };
const CLOUDY: HomePowers = { ...SUNNY, dep1: [200, 200] };
const HEATER = { device: "heater", minW: 2_000, maxW: 2_000, powerW: 0 };
const FIXED = { dep1: { sharesPower: true }, dep2: { claims: true }, dep3: { claims: true } };

function blockerOfHome(street: GridStreet) {
  const { context, state } = street.chain;
  return blockerOf({
    self: street.idOf("home"),
    ledger: { next: contextOfNext(context, state), state },
    clock: {
      nowMs: () => intervalStartMs(state.nextInterval, context.genesis.intervalMs),
      trust: () => "synchronised",
    },
    peerPresence: { peers: () => [{ state: "connected" } as never] },
    transport: { peers: () => [] },
  });
}

/** Runs a street until it has settled sunny intervals. No gateway may fail. */
async function inStreet(
  options: SurplusStreetOptions,
  use: (homes: SurplusStreet) => Promise<void>,
): Promise<void> {
  const homes = new SurplusStreet(options);
  await homes.street.start();
  try {
    await homes.run(16, SUNNY);
    await use(homes);
    for (const { faults, log } of homes.street.gateways) {
      assert.equal(faults, []);
      assert.not.ok(log.events.some(({ event }) => event === "surplus.failed"));
    }
  } finally {
    await homes.street.stop();
  }
}

function noteOf(
  { street }: SurplusStreet,
  name: string,
  content: Partial<Note>,
  signer = name,
  chainId = street.context.roster.chainId,
) {
  const member = memberIdOf(publicKeyOf(secretKeyOf(name)));
  const note = { member, atMs: street.clock.nowMs(), restW: 0, claim: null, ...content };
  return encodeNote({ ...note, signature: signMessage(secretKeyOf(signer), noteSignBytes(note, chainId)) });
}

test("a device gets a neighbour's surplus, and loses it within seconds of a cloud", () =>
  inStreet({ fixed: FIXED }, async (homes) => {
    const sent = homes.notes.length;
    await homes.run(6, SUNNY);
    assert.is(homes.notes.length, sent, "nobody sends while nobody claims");
    homes.surplus("dep2").claim(HEATER);
    const { streetSpareW, unclaimedW, ownSpareW, grantW, importW, reason } = homes.surplus("dep2").advice();
    assert.equal(
      [streetSpareW, unclaimedW, ownSpareW, grantW, importW, reason],
      [3_000, 1_000, -400, 2_000, 2_500, null],
    );
    await homes.run(4, SUNNY);
    await homes.run(3, CLOUDY);
    assert.is(homes.surplus("dep2").advice().reason, "no-surplus");
    assert.equal([...new Set(homes.notes.map(({ from }) => from))].sort(), ["dep1", "dep2"]);
    assert.is(homes.surplus("dep4").advice().reason, "off");
  }));

test("of two claims that the surplus cannot both serve, the running one keeps it until its controller dies", () =>
  inStreet({ fixed: FIXED }, async (homes) => {
    const heating = { ...SUNNY, dep2: [0, 2_400] } as const;
    const wait = () => homes.surplus("dep3").claim(HEATER);
    const both = () => [wait(), homes.surplus("dep2").claim({ ...HEATER, powerW: 2_000, validSeconds: 3 })];
    await homes.run(16, heating, both);
    assert.equal(
      ["dep2", "dep3"].map((name) => homes.surplus(name).advice().reason),
      [null, "queued"],
    );
    await homes.run(12, SUNNY, wait);
    assert.equal(
      ["dep2", "dep3"].map((name) => homes.surplus(name).advice().reason),
      ["no-claim", null],
    );
  }));

test("bad notes are refused and counted, only provably bad ones blame the sender, and blocks stay on time", () =>
  inStreet({ fixed: FIXED }, async (homes) => {
    const { clock } = homes.street;
    const claim = { minW: 2_000, maxW: 1_000, isRunning: false };
    const cases: readonly (readonly [string, Uint8Array])[] = [
      ["reject NOT_CBOR", Uint8Array.of(0x85)],
      ["reject BAD_SHAPE", encode([new Uint8Array(20), clock.nowMs(), 0, null])],
      ["reject MESSAGE_TOO_LONG", new Uint8Array(161)],
      ["reject NOTE_FORGED", noteOf(homes, "dep4", {}, "dep3")],
      ["reject NOTE_FORGED", noteOf(homes, "dep4", {}, "dep4", ZERO_HASH)],
      ["reject NOTE_ABSURD", noteOf(homes, "dep4", { restW: -(10 ** 12) })],
      ["reject NOTE_ABSURD", noteOf(homes, "dep4", { restW: 123 })],
      ["reject NOTE_ABSURD", noteOf(homes, "dep4", { claim })],
      ["reject NOTE_ABSURD", noteOf(homes, "dep4", { claim: { ...claim, minW: 0 } })],
      ["ignore NOTE_UNKNOWN_MEMBER", noteOf(homes, "stranger", {})],
      ["ignore NOTE_OFF_CLOCK", noteOf(homes, "dep4", { atMs: clock.nowMs() - 61_000 })],
      ["ignore NOTE_OFF_CLOCK", noteOf(homes, "dep4", { atMs: clock.nowMs() + 61_000 })],
      ["accept", noteOf(homes, "dep4", { restW: -50_000 })],
      ["ignore NOTE_TOO_OFTEN", noteOf(homes, "dep4", { atMs: clock.nowMs() + 500 })],
      ["ignore NOTE_TOO_OFTEN", noteOf(homes, "dep4", { atMs: clock.nowMs() - 5_000 })],
    ];
    for (const [expected, bytes] of cases) {
      const verdict = await homes.deliver("dep2", bytes);
      assert.is(verdict?.kind === "accept" ? "accept" : `${verdict?.kind} ${verdict?.code}`, expected);
    }
    assert.is(await homes.street.refused("dep2", "NOTE_ABSURD"), 4);
    assert.is(
      homes.surplus("dep2").advice().streetSpareW,
      3_200,
      "a home that never exported has nothing to spare",
    );
    const before = (await homes.street.gateway("dep2").agent.status()).ledger.height;
    await homes.run(10, SUNNY, () => Promise.all(cases.map(([, bytes]) => homes.deliver("dep2", bytes))));
    const { ledger, agreement } = await homes.street.gateway("dep2").agent.status();
    assert.equal([ledger.height, agreement.round], [before + 2, 0]);
    assert.equal(await homes.street.gateway("dep2").agent.governance.evidence(), []);
  }));

test("a gateway with the signal off validates notes so that they are forwarded, and keeps and sends none", () =>
  inStreet({}, async (homes) => {
    const claim = { minW: 2_000, maxW: 2_000, isRunning: false };
    assert.is((await homes.deliver("dep4", noteOf(homes, "dep2", { claim })))?.kind, "accept");
    assert.is((await homes.deliver("dep4", noteOf(homes, "dep3", { claim }, "dep2")))?.kind, "reject");
    await homes.run(6, SUNNY);
    assert.equal(homes.notes, []);
    assert.equal(homes.surplus("dep4").advice().neighbours, { heard: 0, claiming: 0 });
  }));

test("stale data means no grant, and the status and the metrics say why", () =>
  inStreet({ fixed: FIXED }, async (homes) => {
    const { hub } = homes.street;
    const { consumption, agent } = homes.street.gateway("dep2");
    const reasonAfter = async (seconds: number) => {
      await homes.run(seconds, SUNNY, () => agent.surplus.claim(HEATER));
      const status = await agent.status();
      const reason = status.surplus?.reason;
      assert.equal(STATUS_METRICS.edso_surplus_no_grant?.samples(status), reason ? [[1, reason]] : []);
      assert.is(status.surplus?.grantW, reason ? 0 : 2_000);
      return reason;
    };
    consumption.fail("DRIVER_TIMEOUT");
    assert.is(await reasonAfter(12), "meter-stale");
    consumption.fail(null);
    assert.is(await reasonAfter(12), null);
    hub.partition(["dep1", "dep2"], ["dep3", "dep4"]);
    assert.is(await reasonAfter(21), "ledger-behind");
    hub.partition(["dep3", "dep4"]);
    assert.is(await reasonAfter(1), "no-neighbour");
  }));

test("an islanded street gets no grant and carries no notes", () =>
  inStreet({ fixed: FIXED, mode: "islanded" }, async (homes) => {
    await homes.run(3, SUNNY, () => homes.surplus("dep2").claim(HEATER));
    assert.equal([homes.surplus("dep2").advice().reason, homes.notes], ["islanded", []]);
  }));

test("a consumption order is the reason for its home and interval, and nobody on the island sends a note", () =>
  inStreet({ fixed: FIXED, mode: "islanded" }, async (homes) => {
    const short: HomePowers = { dep1: [1_000, 0], dep2: [0, 3_000] };
    const reasons = () => ["dep2", "dep1"].map((name) => homes.surplus(name).advice().reason);
    await homes.run(20, short, () => homes.surplus("dep2").claim(HEATER));
    assert.equal(reasons(), ["curtailed", "islanded"]);
    assert.equal([homes.surplus("dep2").advice().streetSpareW, homes.notes], [null, []]);
    await homes.run(25, SUNNY);
    assert.equal(reasons(), ["islanded", "islanded"]);
  }));

test("a feed-in request on the ledger withholds grants in exactly its intervals", () => {
  const street = new GridStreet({ roof: "solar", home: "solar" });
  street.call(3, 5, 1_000).pass();
  assert.equal(street.refusals, [null]);
  const blockers = [1, 2, 3, 4, 5].map(() => {
    const blocker = blockerOfHome(street);
    street.pass();
    return blocker;
  });
  assert.equal(blockers, [null, null, "feed-in", "feed-in", null]);
});

test("a home beyond its credit limit gets no grant, and leaves the surplus to its neighbours", () => {
  const amendGenesis: SurplusStreetOptions["amendGenesis"] = ({ firstInterval }) => ({
    regulatorKey: publicKeyOf(secretKeyOf("regulator")),
    policies: [
      signPolicy(
        testPolicy(firstInterval, {
          creditLimits: [[memberIdOf(publicKeyOf(secretKeyOf("dep2"))), microCoins(1n)]],
        }),
      ),
    ],
  });
  return inStreet({ fixed: FIXED, amendGenesis }, async (homes) => {
    const names = ["dep2", "dep3"];
    await homes.run(6, SUNNY, () => names.map((name) => homes.surplus(name).claim(HEATER)));
    const advice = names.map((name) => homes.surplus(name).advice());
    assert.equal(
      advice.map(({ reason, grantW }) => [reason, grantW]),
      [
        ["no-credit", 0],
        [null, 2_000],
      ],
    );
  });
});

for (const [sharing, expected] of [
  ["unregistered", ["unregistered", 0]],
  ["registered", [null, 2_000]],
] as const)
  test(`a heater in a street that is ${sharing} is granted ${expected[1]} W`, () => {
    const amendGenesis: SurplusStreetOptions["amendGenesis"] = ({
      firstInterval: earliest,
      microgridId,
    }) => ({
      regulatorKey: publicKeyOf(secretKeyOf("regulator")),
      policies: [signPolicy(euroPolicy({ sharing }, { microgridId, earliest }))],
    });
    return inStreet({ fixed: FIXED, amendGenesis }, async (homes) => {
      await homes.run(6, SUNNY, () => homes.surplus("dep3").claim(HEATER));
      const { reason, grantW } = homes.surplus("dep3").advice();
      assert.equal([reason, grantW], expected);
    });
  });

test("a source restriction withholds grants unless every neighbour's generator matches it", () => {
  const street = new GridStreet({ roof: "solar", mill: "wind", home: "diesel" });
  const blockerWith = (...restriction: [readonly Fuel[], string?]) => {
    street.condition("home", ...restriction).pass();
    assert.equal(street.refusals, [null]);
    return blockerOfHome(street);
  };
  assert.equal(
    [blockerWith(["solar"]), blockerWith(["solar", "wind"]), blockerWith([], "roof"), blockerWith([])],
    ["restricted", null, "restricted", null],
  );
});

test("an output that throws is logged once, and the signal goes on", async () => {
  const homes = new SurplusStreet({ fixed: FIXED });
  await homes.street.start();
  try {
    let calls = 0;
    const unsubscribe = homes.surplus("dep2").onAdvice(() => assert.unreachable(`call ${++calls}`));
    await homes.run(4, SUNNY);
    unsubscribe();
    const failures = homes.street
      .gateway("dep2")
      .log.events.filter(({ event }) => event === "surplus.failed");
    assert.equal([failures.length, calls > 1], [1, true]);
  } finally {
    await homes.street.stop();
  }
});

test("behind a gateway of an older release, grants follow the ledger and the advice names that gateway", () =>
  inStreet({ fixed: FIXED, older: ["dep4"] }, async (homes) => {
    assert.equal(homes.surplus("dep2").advice().neighbours.notForwardedBy, []);
    for (const other of ["dep1", "dep3"]) homes.street.hub.cut("dep2", other);
    await homes.run(12, SUNNY, () => homes.surplus("dep2").claim(HEATER));
    const { neighbours, notesSent, streetSpareW } = homes.surplus("dep2").advice();
    assert.equal([neighbours.notForwardedBy, notesSent, streetSpareW], [["dep4"], 0, 3_000]);
  }));

test("a household turns the signal on and off by command, and its choice outlasts a restart", () =>
  inStreet({ fixed: { dep2: { sharesPower: false } } }, (homes) =>
    withTemporaryDirectory(async (directory) => {
      const socketPath = join(directory, "agent.sock");
      const modules = {
        view: homes.street.gateway("dep2").agent,
        lender: { lend: async () => null },
        logger: eventLog(),
      };
      const server = new ApiServer({ socketPath }, modules);
      const surplus = (...args: string[]) =>
        edso(["surplus", ...args, "--socket", socketPath], { agentClient });
      const client = agentClient(socketPath);
      const refusal = (call: Promise<unknown>) =>
        call.then(
          () => "accepted",
          (error) => error.detail.apiCode,
        );
      await server.start();
      try {
        assert.match((await surplus()).out, "The surplus signal is off");
        assert.is(await refusal(client.surplusClaim(HEATER)), "SURPLUS_CLAIMS_OFF");
        assert.is(await refusal(client.surplusConsent({})), "API_BAD_CONSENT");
        assert.is(await refusal(client.surplusConsent({ sharesPower: true })), "SURPLUS_CONSENT_FIXED");
        assert.match((await surplus("on", "--share-power")).error, "surplus.sharesPower");
        assert.is((await surplus("on", "--no-claims")).exit, 64);
        assert.match((await surplus("on")).out, "Every member can now see when a device");
        await homes.run(1, SUNNY);
        assert.is(await refusal(client.surplusClaim({ ...HEATER, maxW: 1_000 })), "API_BAD_CLAIM");
        assert.is(
          await refusal(client.surplusClaim({ ...HEATER, point: "flat-1" })),
          "SURPLUS_UNKNOWN_POINT",
        );
        assert.is((await client.surplusClaim(HEATER)).grantW, 2_000);
        assert.match(
          (await surplus()).out,
          /street +3000 W to spare\n.*heater +claims 2000 to 2000 W and draws 0 W; 2000 W granted/s,
        );
        assert.match(
          (await edso(["status", "--socket", socketPath], { agentClient })).out,
          "on, claims only; 2000 W granted",
        );
        for (let at = 1; at < 64; at += 1) modules.view.surplus.claim({ ...HEATER, device: `heater-${at}` });
        assert.is(
          await refusal(client.surplusClaim({ ...HEATER, device: "car" })),
          "SURPLUS_TOO_MANY_DEVICES",
        );
        const reasons: unknown[] = [];
        modules.view.surplus.onAdvice(({ reason }) => reasons.push(reason));
        assert.is((await surplus("off", "--json")).json().reason, "off");
        const sent = homes.notes.length;
        await homes.run(6, SUNNY);
        assert.equal([reasons, homes.notes.length], [["off"], sent]);
        await surplus("on");
      } finally {
        await server.stop();
      }
      homes.street.cutPower("dep2");
      await homes.street.clock.advance(20);
      await homes.street.restart("dep2");
      await homes.run(1, SUNNY);
      const { consent, streetSpareW } = homes.surplus("dep2").advice();
      assert.equal([consent, streetSpareW], [{ claims: true, sharesPower: false }, 3_000]);
    }),
  ));

test("the stored consent is off unless the file says true", () =>
  withTemporaryDirectory(async (directory) => {
    const file = surplusConsentFile(directory);
    assert.equal(file.read(), { claims: false, sharesPower: false });
    await file.keep({ claims: true, sharesPower: "yes" as unknown as boolean });
    assert.equal(file.read(), { claims: true, sharesPower: false });
  }));

test.run();
