/**
 * `npm run rig -- bench-membership [changes] [voters]` measures the membership history of a large street: the bytes of an
 * entry, the number of pages, and how much longer it takes to verify than its signatures alone. The chain has real
 * signatures, and every second block changes the voters.
 */
import { limitsOf } from "../../agent/adapters/transport/limits.ts";
import { readRosterHistoryEntry } from "../../agent/core/ledger/chain/rosterHistoryEntry.ts";
import { genesisState, type LedgerContext } from "../../agent/core/ledger/state/context.ts";
import type { Verify } from "../../agent/core/signature.ts";
import { height } from "../../agent/core/units.ts";
import { ENTRY_HEAD_BYTES } from "../../agent/core/wire/rosterHistoryAnswer.ts";
import { readSnapshotRequest } from "../../agent/core/wire/snapshotRequest.ts";
import { answerRosterHistory } from "../../agent/services/exchange/rosterHistoryAnswerer.ts";
import { fetchRosterHistory } from "../../agent/services/exchange/rosterHistoryFetch.ts";
import { faultOfRosterHistory } from "../../agent/services/ledger/storedRosterHistory.ts";
import { optionsOrExit, positionalsOf, whole } from "../rigs/rig.ts";
import { ChainBuilder, memberNamed, testContext, testEnrolment, verify } from "../support/chainBuilder.ts";
import { diskOf, type PlannedChange, settleWith } from "../support/changedChain.ts";
import { liveClock } from "../support/liveClock.ts";
import { memoryStore } from "../support/memoryStore.ts";

const CHANGES = 256;
const VOTERS = 200;
/** The sizes are projected to this many changes, which is several years' worth. */
const LONG_HISTORY = 2_048;
const ROUNDS = 5;

const { changes, voters } = optionsOrExit({
  name: "bench-membership",
  usage: "npm run rig -- bench-membership [CHANGES] [VOTERS]",
  read: (args) => {
    const [changes = `${CHANGES}`, voters = `${VOTERS}`] = positionalsOf(args, 2);
    return { changes: whole("CHANGES", changes, 1), voters: whole("VOTERS", voters, 4) };
  },
});
const context = testContext(voters);
const chain = new ChainBuilder(context);
const kept = settleWith(chain, 2 * changes, plans());
const disk = diskOf(chain, kept);
const store = memoryStore(disk);
const { frameBytes: maxAnswerBytes } = limitsOf(voters);

/** Plans changes in which one member leaves, another replaces it, and so on. */
function plans(): readonly PlannedChange[] {
  const everybody = testContext(voters + Math.ceil(changes / 2));
  return Array.from({ length: changes }, (_, index) => {
    const at = 1 + 2 * index;
    const leaver = voters + (index >> 1);
    return index % 2 === 0
      ? { at, change: { kind: "revoke", member: memberNamed(everybody, `dep${leaver}`).id } }
      : { at, change: { kind: "admit", enrolment: testEnrolment(`dep${leaver + 1}`), isVoter: true } };
  });
}

/** Fetches and verifies the history as a gateway does that has nothing of this chain. Returns the number of pages. */
async function follow(verifying: LedgerContext): Promise<number> {
  let pages = 0;
  const ask = async (request: Uint8Array) => {
    const read = readSnapshotRequest(request, context.roster);
    if (read.kind !== "accept" || read.value.kind !== "trail")
      throw new Error("not a request for the membership history");
    pages += 1;
    return answerRosterHistory({ context, store, maxAnswerBytes }, read.value);
  };
  const modules = { context: verifying, state: genesisState(context), clock: liveClock, maxAnswerBytes, ask };
  const followed = await fetchRosterHistory(modules, height(2 * changes));
  if (followed.kind !== "accept" || followed.value.changes.length !== changes)
    throw new Error("not followed");
  return pages;
}

function watching(seen: Verify): LedgerContext {
  return { ...context, voters: { ...context.voters, verify: seen } };
}

async function msOf(work: () => unknown): Promise<number> {
  const from = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(from);
  return (user + system) / 1_000;
}

const median = (values: readonly number[]) => [...values].sort((a, b) => a - b)[values.length >> 1] ?? 0;
const told = (values: readonly number[]) =>
  `${Math.min(...values)} to ${Math.max(...values)}, on average ${Math.round(values.reduce((a, b) => a + b) / values.length)}`;

const signatures: Parameters<Verify>[] = [];
const pages = await follow(
  watching((...signed) => {
    signatures.push(signed);
    return verify(...signed);
  }),
);
const rounds: {
  readonly raw: number;
  readonly follow: number;
  readonly open: number;
  readonly sound: number;
}[] = [];
for (let round = 0; round < ROUNDS; round += 1) {
  const raw = await msOf(() => signatures.every((signed) => verify(...signed)));
  rounds.push({
    raw,
    follow: await msOf(() => follow(context)),
    open: await msOf(() => faultOfRosterHistory({ context, store }, chain.state)),
    sound: await msOf(() =>
      faultOfRosterHistory({ context, store, believedUpTo: chain.state.height }, chain.state),
    ),
  });
}
const entries = kept.changes.map(({ entry }) => entry.length);
const certificates = kept.changes.map(({ entry }) => {
  const read = readRosterHistoryEntry(entry);
  return read.kind === "accept" ? read.value.certificate.length : 0;
});
const totalBytes = entries.reduce((sum, bytes) => sum + bytes, 0);
const meanBytes = totalBytes / changes;
const ofPage = Math.floor(maxAnswerBytes / (meanBytes + ENTRY_HEAD_BYTES));
const times = (part: "follow" | "open" | "sound") =>
  `${median(rounds.map((one) => one[part] / one.raw)).toFixed(2)} × that`;
for (const [what, found] of [
  ["street", `${voters} voters, ${changes} changes, ${signatures.length} signatures`],
  ["bytes of an entry", told(entries)],
  ["of that its certificate", told(certificates)],
  ["pages", `${pages} of at most ${maxAnswerBytes} B, ${totalBytes} B altogether`],
  [
    `${LONG_HISTORY} such entries`,
    `${Math.round(meanBytes * LONG_HISTORY)} B, ${Math.ceil(LONG_HISTORY / ofPage)} pages`,
  ],
  ["signatures alone", `${Math.round(median(rounds.map(({ raw }) => raw)))} ms of CPU`],
  ["followed", times("follow")],
  ["opened, stopped uncleanly", times("open")],
  ["opened, stopped cleanly", times("sound")],
] as const)
  console.log(`${what.padEnd(28)}${found}`);
