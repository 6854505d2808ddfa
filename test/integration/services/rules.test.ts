/** Real agents of different releases run in one street while its protocol version changes. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { statusText } from "../../../agent/cli/gateway/status.ts";
import { voteProtocolVersion } from "../../../agent/core/ledger/blocks/blockProtocolVersion.ts";
import {
  type TransactionContent,
  transactionProtocolVersion,
} from "../../../agent/core/ledger/state/transaction.ts";
import { height, intervalIndex, round } from "../../../agent/core/units.ts";
import { accept, ignore } from "../../../agent/core/verdict.ts";
import { readWire } from "../../../agent/core/wire/envelope.ts";
import { encodeSnapshotRequest } from "../../../agent/core/wire/snapshotRequest.ts";
import { readSyncAnswer } from "../../../agent/core/wire/syncAnswer.ts";
import { encodeSyncRequest } from "../../../agent/core/wire/syncRequest.ts";
import type { Received, Transport } from "../../../agent/ports/transport.ts";
import type { AgentModules } from "../../../agent/services/agentModules.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import { byAdmin, outcomeOf, rulesFrom } from "../../support/ledger/governedChain.ts";
import { INTERVAL_MS, MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("releases side by side");
const ENERGIES = { dep1: [500, 200], dep2: [0, 400], dep3: [0, 100], dep4: [300, 0] } as const;
const NAMES = Object.keys(ENERGIES);
type Release = Pick<AgentModules, "newestProtocolVersion" | "isUpdateProved">;

async function streetWith(releases: Record<string, Release>) {
  const street = new MemoryStreet({ gateways: 4, rules: 1, release: (name) => releases[name] ?? {} });
  await street.start();
  await street.pass(4, ENERGIES);
  const status = (name: string) => street.gateway(name).agent.status();
  const install = async (name: string, release: Release) => {
    street.cutPower(name);
    releases[name] = release;
    await street.restart(name);
  };
  const submit = (content: TransactionContent, at = "dep1") =>
    street.gateway(at).agent.governance.take(byAdmin(street.context, 1, content));
  return { street, status, install, submit, pass: (intervals: number) => street.pass(intervals, ENERGIES) };
}

/** Checks that all gateways have the same chain, still vote, and have rejected no message. */
async function endsAsOne(street: MemoryStreet): Promise<void> {
  await street.clock.advance(INTERVAL_MS / 2);
  const all = await Promise.all(street.gateways.map(({ agent }) => agent.status()));
  await street.stop();
  assert.is(new Set(all.map(({ ledger }) => ledger.head)).size, 1);
  assert.equal(
    all.map(({ participation }) => participation),
    NAMES.map(() => "voter"),
  );
  assert.equal(
    all.flatMap(({ gossip }) =>
      gossip.filter(({ verdict, messages }) => verdict === "reject" && messages > 0),
    ),
    [],
  );
  assert.equal(
    street.gateways.flatMap(({ faults, log }) => [
      ...faults,
      ...log.events.filter(({ event }) => event === "sync.peer-avoided"),
    ]),
    [],
  );
}

test("a gateway without the new version reports this, is still settled, and catches up once updated", async () => {
  const { street, status, install, submit, pass } = await streetWith({ dep4: { newestProtocolVersion: 1 } });
  assert.is(outcomeOf(await submit(rulesFrom(2, 8))), "accept");
  await pass(2);
  const warned = await status("dep4");
  assert.equal([warned.participation, warned.rules?.needsUpdate], ["voter", true]);
  await pass(10);
  const behind = await status("dep4");
  const ahead = await status("dep1");
  assert.equal(
    [behind.ledger.height, behind.observesCode, behind.settlement.state],
    [7, "RULES_UNKNOWN", "settling"],
  );
  assert.match(statusText(behind, false), "this gateway needs an update");
  assert.equal(
    [ahead.rules?.inForce, ahead.rules?.outdated, ahead.rules?.needsUpdate],
    [{ edition: 2, fromHeight: 8 }, ["dep4"], false],
  );
  for (let at = 8; at <= ahead.ledger.height; at += 1) {
    const intervals = await street.gateway("dep1").agent.intervals(height(at));
    assert.equal(
      intervals?.flatMap(({ members }) => members.filter(({ missing }) => missing)),
      [],
    );
  }
  await install("dep4", {});
  await pass(4);
  assert.equal((await status("dep1")).rules?.outdated, []);
  await endsAsOne(street);
});

test("the first upgrade is refused while too few voters support it, and the others are named", async () => {
  const { street, submit } = await streetWith({
    dep3: { newestProtocolVersion: 0 },
    dep4: { newestProtocolVersion: 0 },
  });
  const why =
    "3 of 4 voters must support a change of protocol version; no recent reading shows that support for dep3, dep4";
  assert.equal(await submit(rulesFrom(2, 1)), ignore("RULES_NOT_READY", why));
  await endsAsOne(street);
});

test("the street drops an upgrade when one of its quorum is rolled back meanwhile, and the number is free again", async () => {
  const { street, status, install, submit, pass } = await streetWith({ dep4: { newestProtocolVersion: 0 } });
  await install("dep3", { newestProtocolVersion: 0 });
  assert.is(outcomeOf(await submit(rulesFrom(2, 1))), "accept");
  await pass(10);
  const { rules, settlement } = await status("dep1");
  assert.equal([rules?.inForce.edition, rules?.coming, settlement.unsettledIntervals <= 1], [1, null, true]);
  assert.is(outcomeOf(await submit({ kind: "present" })), "accept");
  await endsAsOne(street);
});

test("a DSO that cannot read an upgrade does not delay it, and learns from the others that it needs an update", async () => {
  const { street, status, install, submit, pass } = await streetWith({});
  const dso = (await status("dep1")).office?.dsoName ?? "";
  const other = NAMES.find((name) => name !== dso) ?? "";
  await install(dso, { newestProtocolVersion: 0 });
  await pass(3);
  assert.is(outcomeOf(await submit(rulesFrom(2, 1), other)), "accept");
  await pass(6);
  assert.equal(
    [(await status(other)).rules?.inForce.edition, (await status(dso)).rules?.needsUpdate],
    [2, true],
  );
  await install(dso, {});
  await pass(3);
  await endsAsOne(street);
});

test("an update on trial stores nothing that the former release could not read", async () => {
  const { street, status, install, submit, pass } = await streetWith({ dep4: { newestProtocolVersion: 1 } });
  await submit(rulesFrom(2, 6));
  await pass(6);
  let isProved = false;
  await install("dep4", { isUpdateProved: async () => isProved });
  await pass(4);
  const needed = () => memoryStore(street.gateway("dep4").storeDisk).rules;
  const { observesCode, ledger, rules } = await status("dep4");
  assert.equal([observesCode, ledger.height, rules?.needsUpdate, needed()], ["RULES_ON_TRIAL", 5, false, 1]);
  isProved = true;
  await pass(4);
  assert.is(needed(), 2);
  await endsAsOne(street);
});

test("the first release is sent no block, state or gossip that it cannot read, and blames no peer", async () => {
  const transports = new Map<string, Transport>();
  const heard: Received[] = [];
  const wrapTransport = (name: string, transport: Transport) => transports.set(name, transport) && transport;
  const street = new MemoryStreet({ gateways: 4, rules: 1, wrapTransport });
  const { roster, voters } = street.context;
  const first = transports.get("dep4")!;
  await first.start((message) => accept(heard.push(message)));
  await street.start(["dep4"]);
  await street.pass(4, ENERGIES);
  const { agent } = street.gateway("dep1");
  const readable = (await agent.status()).ledger.height;
  assert.is(outcomeOf(await agent.governance.take(byAdmin(street.context, 1, rulesFrom(2, 1)))), "accept");
  const ask = async (request: Uint8Array) => {
    const answer = first
      .request("dep1", request, { timeoutMs: 100, maxAnswerBytes: 200_000 })
      .catch(() => null);
    await street.clock.advance(100);
    return answer;
  };
  const answerAt = async (head: number) => {
    const held = { votes: [], bodies: [], wanted: [], readings: [], late: [], transactions: new Map() };
    const summary = { head: height(head), round: round(0), nextInterval: intervalIndex(0), ...held };
    const read = readSyncAnswer((await ask(encodeSyncRequest(summary, roster)))!, roster.chainId, 200_000);
    assert.ok(read.kind === "accept" && !("needs" in read.value));
    return read.value;
  };
  assert.equal((await answerAt(readable)).transactions, []);
  await street.pass(4, ENERGIES);
  assert.is((await answerAt(0)).blocks.length, readable);
  const { blocks, lowest } = await answerAt(readable);
  assert.equal([blocks, lowest], [[], readable + 2]);
  assert.is(
    await ask(encodeSnapshotRequest({ kind: "trail", above: height(0), until: height(readable) }, roster)),
    null,
  );
  await street.stop();
  const needed = heard.map(({ channel, bytes }) => {
    if (channel === "newer") return channel;
    const read = readWire(channel, bytes, roster.chainId, () => voters.voters);
    assert.ok(read.kind === "accept");
    const said = read.value;
    return said.kind === "vote"
      ? voteProtocolVersion(said.message)
      : said.kind === "reading"
        ? 0
        : transactionProtocolVersion(said.signed);
  });
  assert.equal([...new Set(needed)], [0, "newer"]);
});

test.run();
