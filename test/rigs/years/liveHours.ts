/**
 * Runs the hours in which every gateway runs its agent. One gets a new SD card, one joins, one leaves, one gets a new
 * key, and the protocol version changes.
 */

import { protocolVersionInForce } from "../../../agent/core/ledger/state/protocolVersion.ts";
import type { TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import type { RosterChange } from "../../../agent/core/membership/rosterDelta.ts";
import { height } from "../../../agent/core/units.ts";
import { cutOffMs } from "../../../agent/services/consensus/buildProposal.ts";
import { memberNamed } from "../../support/ledger/chainBuilder.ts";
import { signedWish, snapshotDisk } from "../../support/ledger/paperLedger.ts";
import { enrolmentOf } from "../../support/streets/memoryStreet.ts";
import { type AgingStreet, HOUR_MS, KEEPER } from "./agingStreet.ts";

/** Each change of the roster takes two blocks, and no protocol version may begin during one. */
export const LIVE_HOURS = 9;
/** The gateway whose SD card is replaced. */
const REPLACED = "dep2";
/** Agents run for this long around the middle, the end and the cut-off of an hour. The idle time between is skipped. */
const AWAKE_MS = 10_000;
/** This many members stay permanently. */
const STAYING = 6;

/** Gives every member the ledger that it would have if it had been running all the time. */
export async function handOutLedger(aging: AgingStreet): Promise<void> {
  const { state, next } = await aging.head();
  const disk = await snapshotDisk(await aging.store());
  for (const { id, name } of next.roster.members) {
    const { storeDisk, outboxDisk, transactionDisk } = aging.street.gateway(name);
    Object.assign(storeDisk, disk, { blocks: disk.blocks.slice() });
    outboxDisk.pending.clear();
    outboxDisk.nextSequence = (state.members.get(id)?.sequence ?? 0) + 1;
    transactionDisk.nextSequence = (state.sequences.get(id) ?? 0) + 1;
  }
}

/**
 * Returns who joins and leaves in a year, and the GridAdmin's transactions for that and for the next protocol version.
 */
export async function yearsChanges(aging: AgingStreet) {
  const { next, state } = await aging.head();
  const members = new Set(next.roster.members.map(({ name }) => name));
  const names = aging.street.gateways.map(({ name }) => name).filter((name) => members.has(name));
  const [leaver = "", rekeyed = ""] = names.slice(STAYING);
  const [joiner = "", successor = ""] = aging.waiting.splice(0, 2);
  aging.households.handOver(rekeyed, successor);
  const roster = (change: RosterChange) => ({ kind: "roster", change }) as const;
  const edition = protocolVersionInForce(next.genesis, state).edition + 1;
  const contents = [
    roster({ kind: "admit", enrolment: enrolmentOf(joiner), isVoter: true }),
    roster({ kind: "rekey", member: memberNamed(next, rekeyed).id, enrolment: enrolmentOf(successor) }),
    roster({ kind: "revoke", member: memberNamed(next, leaver).id }),
    { kind: "rules", edition, from: height(state.height + LIVE_HOURS - 1) },
  ] as const;
  return { names, leaver, rekeyed, joiner, successor, contents };
}

/**
 * Runs the hours, starting just before an hour begins. Reports each gateway that is not at the head and voting
 * afterwards.
 */
export async function liveHours(aging: AgingStreet): Promise<readonly string[]> {
  const { names, leaver, rekeyed, joiner, successor, contents } = await yearsChanges(aging);
  const [admit, rekey, revoke, rules] = contents;
  const steady = names.filter((name) => name !== leaver && name !== rekeyed);
  const change = async (content: TransactionContent) => {
    await hour(aging, steady, content);
    await hour(aging, steady);
  };
  aging.replaceCard(REPLACED);
  for (const name of names) await aging.start(name);
  await aging.street.clock.advance(2 * AWAKE_MS);
  await change(admit);
  await aging.start(joiner);
  await change(rekey);
  await aging.stop([rekeyed]);
  await aging.start(successor);
  await change(revoke);
  await aging.stop([leaver]);
  await change(rules);
  await hour(aging, steady);
  const faults = await faultsOf(aging, [...steady, joiner, successor]);
  await aging.stop();
  return faults;
}

async function hour(
  aging: AgingStreet,
  living: readonly string[],
  content?: TransactionContent,
): Promise<void> {
  const { street, households } = aging;
  const head = await aging.head();
  const taken =
    content && (await street.gateway(KEEPER).agent.governance.take(signedWish(head, { content })));
  if (taken !== undefined && taken.kind !== "accept") throw new Error(`${content?.kind}: ${taken.code}`);
  const { nextInterval } = head.state;
  const awakeAt = (instantMs: number) => {
    street.clock.leapTo(instantMs - AWAKE_MS / 2);
    return street.clock.advance(AWAKE_MS);
  };
  await awakeAt((nextInterval + 0.5) * HOUR_MS);
  for (const name of living) {
    const [generated, consumed] = households.live(name, nextInterval);
    street.gateway(name).generation.add(generated);
    street.gateway(name).consumption.add(consumed);
  }
  await awakeAt((nextInterval + 1) * HOUR_MS);
  await awakeAt(cutOffMs(head.next, head.state));
  while ((await aging.head()).state.nextInterval === nextInterval) {
    if (street.clock.nowMs() > (nextInterval + 1.5) * HOUR_MS)
      throw new Error(`hour ${nextInterval} is not agreed`);
    await street.clock.advance(AWAKE_MS);
  }
}

async function faultsOf(aging: AgingStreet, names: readonly string[]): Promise<readonly string[]> {
  const { state, next } = await aging.head();
  const faults: string[] = [];
  if (next.roster.members.length !== names.length) faults.push(`${next.roster.members.length} members`);
  for (const name of names) {
    const { ledger, participation, hindrances } = await aging.street.gateway(name).agent.status();
    if (ledger.head !== state.head || participation !== "voter")
      faults.push(
        `${name} is ${participation} at ${ledger.height} of ${state.height}: ${hindrances.map(({ code }) => code)}`,
      );
  }
  return faults;
}
