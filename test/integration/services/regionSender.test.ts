/**
 * The senders of real agents on a fake clock. The service is a stand-in that verifies each upload with the rules of
 * the core, so that these tests need no database. e2e/guides/regionStreet.test.ts runs the real one.
 */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { STATUS_METRICS } from "../../../agent/adapters/metrics/statusMetrics.ts";
import { transactionId } from "../../../agent/core/ledger/state/transaction.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { unlessWithheld } from "../../../agent/core/region/blockTotals.ts";
import { encodeUploadAnswer } from "../../../agent/core/region/uploadAnswer.ts";
import { height } from "../../../agent/core/units.ts";
import { delayMs, offsetMs, retryMs } from "../../../agent/services/region/schedule.ts";
import { byAdmin } from "../../support/ledger/governedChain.ts";
import { signPolicy, testPolicy } from "../../support/ledger/testPolicy.ts";
import { StandInRegion } from "../../support/region/standInRegion.ts";
import { giveLedger, longChain, startAfter } from "../../support/streets/longChain.ts";
import {
  enrolmentOf,
  INTERVAL_MS,
  MemoryStreet,
  type StreetOptions,
} from "../../support/streets/memoryStreet.ts";

const test = suite("the sender");
const MINUTE_MS = 60_000;
const ENERGIES = { dep1: [500, 200], dep2: [0, 400] } as const;

/** Returns a street that has not started, and a region that the named gateways upload to. By default all do. */
function connected(options: StreetOptions, senders?: readonly string[]) {
  const region = new StandInRegion(() => street);
  const street: MemoryStreet = new MemoryStreet({
    ...options,
    moreModules: (name) => ({ region: region.accessOf(name, senders?.includes(name) ?? true) }),
  });
  const status = (name = "dep1") => street.gateway(name).agent.status();
  const fault = async (name = "dep1") =>
    (await status(name)).health?.faults.find(({ part }) => part === "region");
  const lag = async () => (await status()).ledger.height - region.height;
  return { street, region, status, fault, lag };
}

test("leaves the uploads to the DSO, and the next candidate checks every second block and takes over", async () => {
  const { street, region, status, lag } = connected({ gateways: 5, intervalMs: 15 * MINUTE_MS });
  await street.start();
  await street.pass(4, ENERGIES);
  const dso = (await status()).office?.dsoName ?? "";
  region.requests.length = 0;
  await street.pass(6, ENERGIES);
  const sendersOf = (hasBlocks: boolean) =>
    region.requests.filter(({ upload }) => upload.blocks.length > 0 === hasBlocks).map(({ from }) => from);
  const [candidate] = sendersOf(false);
  assert.equal([sendersOf(true), sendersOf(false)], [Array(6).fill(dso), Array(3).fill(candidate)]);
  assert.is(region.blocks.at(-1)?.proof?.intervals[0]?.totals.measured, 5);

  // The DSO misses the block that the next check follows, so that check must already upload it.
  const passToCheck = async () => {
    for (region.requests.length = 0; !region.requests.some(({ from }) => from === candidate);)
      await street.pass(1, ENERGIES);
  };
  await passToCheck();
  await street.pass(1, ENERGIES);
  region.cutOff.add(dso);
  await passToCheck();
  assert.ok(sendersOf(true).includes(candidate ?? ""));
  assert.ok((await lag()) <= 1);
  const roles = await Promise.all(street.gateways.map(async ({ name }) => (await status(name)).region?.role));
  assert.equal(roles.toSorted(), ["dso", "standby", "standby", "standby", "substitute"]);
  await street.stop();
});

test("uploads each block from the only gateway that has the setting, and withholds the totals of two homes", async () => {
  const { street, region, status, lag } = connected({ gateways: 2, termMax: 2 }, ["dep2"]);
  await street.start();
  for (let interval = 0; interval < 8; interval++) {
    await street.pass(1, ENERGIES);
    assert.ok((await lag()) <= 1);
  }
  assert.is((await status("dep1")).region, undefined);
  assert.equal(new Set(region.blocks.map(({ header }) => header.dso)).size, 2);
  assert.equal(
    new Set(region.blocks.map(({ proof }) => unlessWithheld(proof?.intervals[0]))),
    new Set([null]),
  );
  await street.stop();
});

test("counts the households of each block's own roster, and shows its history when it is unknown", async () => {
  const { street, region, lag } = connected({ gateways: 6, newcomers: ["dep6"], rules: 5 }, ["dep6"]);
  // The energy of a single home would withhold every block of this protocol version.
  const ENERGIES = {};
  await street.start();
  const submit = async (sequence: number, change: object) => {
    const signed = byAdmin(street.context, sequence, { kind: "roster", change } as never);
    assert.is((await street.gateway("dep1").agent.governance.take(signed)).kind, "accept");
    await street.pass(4, ENERGIES);
  };
  region.cutOff.add("dep6");
  await street.pass(2, ENERGIES);
  await submit(1, { kind: "revoke", member: enrolledMember(enrolmentOf("dep5").body) });
  await submit(2, { kind: "admit", enrolment: enrolmentOf("dep6"), isVoter: false });
  await street.pass(4, ENERGIES);
  region.cutOff.clear();
  await street.pass(24, ENERGIES);
  assert.ok((await lag()) <= 1);
  assert.equal(region.refusals, ["UPLOAD_UNKNOWN_SENDER"]);
  assert.match(
    region.blocks.map(({ proof }) => proof?.intervals[0]?.totals.measured ?? "-").join(""),
    /^5+-+5+$/,
  );
  await street.stop();
});

test("submits a delivered policy, and reports what took effect and what it refused", async () => {
  const { street, region, status } = connected({ gateways: 1 });
  const policy = (version: number, key?: string) =>
    ({
      kind: "policy",
      signed: signPolicy(testPolicy(street.genesis.body.firstInterval + 50, { version }), key),
    }) as const;
  const futile = byAdmin(street.context, 1, policy(1, "heir"));
  const good = byAdmin(street.context, 2, policy(1));
  const revoke = { kind: "revoke", member: enrolledMember(enrolmentOf("dep1").body) } as const;
  const forged = byAdmin(street.context, 3, policy(2), "heir");
  const other = byAdmin(street.context, 3, { kind: "roster", change: revoke });
  await street.start();
  for (const transactions of [[futile, good], [forged], [other]]) {
    region.transactions = transactions;
    await street.pass(4, {});
  }
  const outcomes = [futile, good, forged, other].map(({ transaction }) => {
    const outcome = region.outcomes.get(transactionId(transaction));
    return (
      outcome && [outcome.height !== null, outcome.refusal?.replace(/.*_SIGNATURE/, "signature") ?? null]
    );
  });
  assert.equal(outcomes, [
    [true, "signature"],
    [true, null],
    [false, "signature"],
    [false, "SENDER_NOT_DEPLOYABLE"],
  ]);
  assert.equal([region.policies, (await status()).voters.total], [[1], 1]);
  await street.stop();
});

test("retries after an outage, honours Retry-After, warns after an hour, and refills a restored service", async () => {
  const { street, region, status, fault, lag } = connected({ gateways: 1, intervalMs: 15 * MINUTE_MS });
  await street.start();
  await street.pass(2, {});
  const refusal = { code: "REGION_NOT_CREATED", detail: "" };
  region.result = { kind: "answered", answer: { refusal, wanted: null, transactions: [] } };
  await street.pass(1, {});
  assert.match(`${(await fault())?.severity} ${(await fault())?.next}`, /^info .*the region's operator/);
  region.result = null;
  await street.pass(2, {});
  region.requests.length = 0;
  region.result = { kind: "failed", code: "SENDER_UNREACHABLE", says: "Down.", retryAfterMs: 40 * MINUTE_MS };
  await street.pass(2, {});
  assert.equal([region.requests.length, (await fault())?.severity], [1, "info"]);
  await street.pass(4, {});
  assert.equal([(await fault())?.code, (await fault())?.severity], ["SENDER_UNREACHABLE", "warning"]);
  assert.equal(STATUS_METRICS.edso_region_up?.samples(await status()), [[0]]);
  region.result = null;
  await street.pass(4, {});
  assert.equal([await fault(), (await lag()) <= 1], [undefined, true]);
  region.blocks.length = 1;
  await street.pass(1, {});
  assert.equal([region.refusals, (await lag()) <= 1], [["UPLOAD_BLOCKS_MISSING"], true]);
  await street.stop();
  assert.is(street.clock.pendingCount(), 0);
});

test("names a refusal at once, ends a contact with a service that stores nothing, and stops during a request", async () => {
  const { street, region, fault } = connected({ gateways: 1, intervalMs: MINUTE_MS });
  const answer = { refusal: { code: "UPLOAD_UNKNOWN_STREET", detail: "" }, wanted: null, transactions: [] };
  region.result = { kind: "answered", answer };
  await street.start();
  await street.pass(3, {});
  const { code, severity, says, next } = (await fault()) ?? {};
  assert.equal([code, severity], ["SENDER_REFUSED", "warning"]);
  assert.match(`${says} ${next}`, /does not know the street.*edso region street add/);
  region.result = { kind: "answered", answer: { ...answer, refusal: null, wanted: region.wanted } };
  region.requests.length = 0;
  await street.pass(5, {});
  assert.equal([(await fault())?.code, region.requests.length < 8], ["SENDER_BAD_ANSWER", true]);
  region.requests.length = 0;
  region.result = new Promise(() => {});
  await street.pass(17, {});
  assert.is(region.requests.length, 1);
  await street.stop();
  assert.is(street.clock.pendingCount(), 0);
});

test("waits an hour before it proposes a gap, and reports a ledger that it cannot read", async () => {
  let base = 0;
  let isBroken = true;
  const { street, region, fault } = connected({
    gateways: 1,
    intervalMs: 15 * MINUTE_MS,
    wrapStore: (_, store) =>
      Object.create(store, {
        base: { get: () => height(base) },
        blocks: {
          value: (...range: [never, number]) =>
            isBroken ? Promise.reject(new Error("unreadable")) : store.blocks(...range),
        },
      }),
  });
  await street.start();
  await street.pass(4, {});
  assert.equal([(await fault())?.code, street.gateway("dep1").faults], ["SENDER_LEDGER", []]);
  [base, isBroken] = [2, false];
  await street.pass(4, {});
  assert.equal([(await fault())?.code, region.refusals], ["SENDER_BLOCKS_MISSING", []]);
  await street.pass(12, {});
  const sizes = region.requests.map(({ upload }) => upload.blocks.length);
  assert.equal([Math.max(...sizes), (await fault())?.code], [1, "SENDER_REFUSED"]);
  assert.ok(region.refusals.length > 1, "it goes on proposing the gap");
  await street.stop();
});

test("splits a backlog at 250 blocks, and builds files while it is off", async () => {
  const { street, region } = connected({ gateways: 1 }, []);
  giveLedger(street, "dep1", longChain(street, 253));
  await startAfter(street, 253);
  const opened = await street.gateway("dep1").agent.uploadFiles();
  assert.ok(opened.kind === "accept");
  const files = opened.value;
  const building = files.build({ wanted: null });
  await street.clock.advance(1);
  const built = await building;
  assert.ok(built.kind === "accept");
  assert.equal(built.value.blocks, { first: 1, last: 250 });
  const answer = region.receive("file", Uint8Array.from(Buffer.from(built.value.cbor, "base64")));
  assert.equal(answer.wanted, built.value.following);
  assert.is((await files.take(encodeUploadAnswer(answer))).kind, "accept");
  const foreign = { ...answer, wanted: { ...region.wanted, chainId: region.blocks[0]!.hash } };
  const codes = await Promise.all(
    [encodeUploadAnswer(foreign), Uint8Array.of(1)].map(
      async (bytes) => ((await files.take(bytes)) as { code?: string }).code,
    ),
  );
  assert.equal(codes, ["SENDER_ANSWER_FILE", "SENDER_ANSWER_FILE"]);
  await street.stop();
});

test("keeps every upload within its interval, and every retry between 1 and 60 minutes", () => {
  const chainId = "f".repeat(64) as never;
  for (const intervalMs of [1_000, INTERVAL_MS, 900_000, 86_400_000])
    assert.ok(delayMs({ chainId, intervalMs, rank: 7, isSubstitute: true }, 0.999) < intervalMs);
  assert.is(offsetMs("8".padEnd(64, "0") as never, 900_000), 337_500);
  assert.equal(
    [retryMs(1, 0), retryMs(1, 0.5), retryMs(3, 0), retryMs(5_000, 1)],
    [60_000, 90_000, 240_000, 3_600_000],
  );
  assert.is(retryMs(1, 0, 1e15), 6 * 3_600_000);
});

test.run();
