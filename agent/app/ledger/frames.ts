/**
 * Finds the raw frames behind one of this gateway's readings, and compares them with the hash in the signed
 * reading.
 */

import type { FramesView, FrameView } from "../../api/printed/ledger.ts";
import { readOwnEnrolment } from "../../config/stored/ownEnrolment.ts";
import { hexText } from "../../core/bytes.ts";
import type { Hash } from "../../core/hash.ts";
import type { Block } from "../../core/ledger/blocks/block.ts";
import { type MemberId, memberIdOf } from "../../core/membership/address.ts";
import type { Roster } from "../../core/membership/roster.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { framesHashOf } from "../../core/metering/intervalContent.ts";
import type { Measured } from "../../core/metering/reading.ts";
import type { Height, IntervalIndex } from "../../core/units.ts";
import { firstBlockReaching } from "../../history/storedBlocks.ts";
import type { KeptFrame } from "../../ports/frameStore.ts";
import { AppError } from "../failures/appError.ts";
import { isFinal } from "./lateReadings.ts";
import { headerAt, readBlocks } from "./reader/blocks.ts";
import { prunedDetail } from "./reader/failures.ts";
import { snapshotAt } from "./reader/states.ts";
import type { LedgerSource, OpenLedger } from "./source.ts";

type Signed = { readonly height: Height; readonly content: Measured };

/**
 * Returns this gateway's member id. It looks for the name in the genesis roster, and otherwise reads the
 * enrolment in the data directory, which covers a gateway that was admitted later.
 *
 * @throws AppError `LEDGER_NO_READING` if the gateway is not enrolled
 */
export async function ownMember(roster: Roster, name: string, dataDirectory: string): Promise<MemberId> {
  const member = roster.members.find((candidate) => candidate.name === name);
  if (member !== undefined) return member.id;
  const own = await readOwnEnrolment(dataDirectory);
  if (own === null) throw new AppError("LEDGER_NO_READING", { name, why: `${name} is not enrolled` });
  return memberIdOf(own.body.publicKey);
}

/**
 * Returns the frames of this gateway's reading for an interval. The caller must check whether they match the
 * signed hash.
 *
 * @throws AppError `LEDGER_NO_READING`, `LEDGER_DAMAGED`, `FRAMES_NOT_KEPT`
 */
export async function ownFrames(
  ledger: OpenLedger,
  self: MemberId,
  interval: IntervalIndex,
): Promise<FramesView> {
  const { height: at, content } = await signedReadingOf(ledger, self, interval);
  const signedFramesHash = content.framesHash;
  const found = await keptFrames(ledger.source, signedFramesHash);
  if (found === null) throw new AppError("FRAMES_NOT_KEPT", { interval, height: at, signedFramesHash });
  return { schema: "edso.ledger-frames/1", interval, height: at, signedFramesHash, ...found };
}

/**
 * Returns the frames stored under a reading's hash and whether they still match it, or null if none are
 * stored.
 */
export async function keptFrames(
  source: LedgerSource,
  signedFramesHash: Hash,
): Promise<Pick<FramesView, "framesHash" | "equal" | "frames"> | null> {
  const found = await source.frames(signedFramesHash);
  if (found === null) return null;
  const framesHash = framesHashOf(found.frames.map(({ response }) => response));
  return { framesHash, equal: framesHash === signedFramesHash, frames: found.frames.map(frameView) };
}

/**
 * Finds this gateway's measured reading for an interval. The search runs forward from the block that settled
 * the interval, because a late reading is in a later block and no reading is in an earlier one.
 */
async function signedReadingOf(
  { source, context }: OpenLedger,
  self: MemberId,
  interval: IntervalIndex,
): Promise<Signed> {
  const { height: newest = 0, base = 0 } = (await source.head()) ?? {};
  const first = await firstBlockReaching(interval, { low: Math.max(1, base), high: newest }, (at) =>
    headerAt(source, at),
  );
  for await (const { block, stored } of readBlocks(source, first, newest)) {
    const content = measuredIn(block, self, interval);
    if (content !== null) return { height: stored.height, content };
    const state = await snapshotAt({ source, context }, stored.height);
    if (state !== null && isFinal(state, [self], { from: interval, to: laterInterval(interval, 1) })) break;
  }
  throw new AppError("LEDGER_NO_READING", {
    interval,
    newestHeight: newest,
    ...(first === base && prunedDetail(base)),
  });
}

function measuredIn({ body }: Block, self: MemberId, interval: IntervalIndex): Measured | null {
  const settled = body.intervals.flatMap(({ readings }) => readings);
  for (const { reading } of [...settled, ...body.late.map(({ signed }) => signed)]) {
    const { member, content } = reading;
    if (member === self && reading.interval === interval && content.kind === "measured") return content;
  }
  return null;
}

/** Converts a frame to its view. Every RTU frame starts with the unit id and the function code. */
function frameView({ boundary, meter, receivedAtMs, request, response }: KeptFrame): FrameView {
  return {
    boundary,
    meter,
    receivedAt: new Date(receivedAtMs).toISOString(),
    unit: response[0] ?? null,
    function: response[1] ?? null,
    request: hexText(request),
    response: hexText(response),
  };
}
