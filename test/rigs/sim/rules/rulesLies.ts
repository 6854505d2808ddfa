/**
 * Byzantine messages at the limits of the rules: a false release, impossible registers, and evidence from the future.
 */
import { signBytesOf } from "../../../../agent/core/consensus/message.ts";
import { hashOf } from "../../../../agent/core/hash.ts";
import {
  type Evidence,
  evidenceOfReadings,
  evidenceOfVotes,
} from "../../../../agent/core/ledger/state/evidence.ts";
import { energyOf, meterPeriodsOf, type Registers } from "../../../../agent/core/metering/energy.ts";
import { type Reading, readingSignBytes } from "../../../../agent/core/metering/reading.ts";
import { height, intervalIndex, round, wh } from "../../../../agent/core/units.ts";
import type { Draw } from "../draw.ts";
import type { Gateway } from "../gateway.ts";
import type { LiarModules } from "../outgoing.ts";

/** Values at and above the largest register that a meter may show, up to the largest that a message can encode. */
const EXTREMES = [2n ** 40n, 2n ** 40n + 1n, 2n ** 61n, 2n ** 62n];

/** Returns the readings to send in place of the honest one, or none if the member uses none of these behaviours. */
export function edgeReadings(liar: LiarModules, gateway: Gateway, honest: Reading): readonly Reading[] {
  const { draw, tells } = liar;
  const told = tells("false-knows") ? { ...honest, knows: draw.one([1, 2, 3, 3, 4, 255]) } : honest;
  if (tells("extreme-registers")) return extremes(draw, gateway, told);
  return told === honest ? [] : [told];
}

/** Returns evidence of the gateway's own contradiction, dated now or in the future. */
export function evidenceAhead(draw: Draw, { context, options: { member }, life }: Gateway): Evidence {
  const { chainId, epoch } = context.roster;
  const { state } = life.ledger;
  const ahead = draw.one([1, 2, 3, 4, 1_000_000]);
  const vote = (block: number) => {
    const place = { height: height(state.height + ahead), round: round(0) };
    const unsigned = {
      kind: "prepare",
      ...place,
      blockHash: hashOf(Uint8Array.of(block)),
      voter: member.id,
    } as const;
    return { ...unsigned, signature: member.sign(signBytesOf(unsigned, chainId, epoch)) };
  };
  const stated = (sequence: number) => {
    const interval = intervalIndex(state.nextInterval + ahead);
    const content = { kind: "missing", reason: "meter-error" } as const;
    const reading: Reading = {
      member: member.id,
      interval,
      sequence,
      boot: 1,
      time: "synchronised",
      content,
    };
    return { reading, signature: member.sign(readingSignBytes(reading, chainId, epoch)) };
  };
  return draw.chance(0.5) ? evidenceOfVotes(vote(1), vote(2)) : evidenceOfReadings(stated(1), stated(2));
}

/**
 * Returns arithmetically correct readings: a catch-up reading for the first interval of a gap, or else a reading that
 * leaves a gap.
 */
function extremes(draw: Draw, { life: { ledger } }: Gateway, reading: Reading): readonly Reading[] {
  const { content } = reading;
  const member = ledger.next.roster.byId.get(reading.member);
  if (content.kind !== "measured" || member === undefined) return [reading];
  const raised = (registers: Registers) =>
    registers.map((value) => wh(draw.one([value, value, ...EXTREMES.filter((extreme) => extreme > value)])));
  const gap = ledger.state.members.get(member.id)?.coverage.gaps.at(-1);
  if (gap?.before && draw.chance(0.5)) {
    const meters = gap.before.registers.map((start, meter) => ({
      meter,
      start,
      end: raised(start),
      resolutionMilliWh: 0,
    }));
    return [{ ...reading, interval: gap.from, content: { kind: "spanning", from: gap.from, meters } }];
  }
  const jumped = {
    ...content,
    meters: content.meters.map((meter) => ({ ...meter, end: raised(meter.end) })),
  };
  const { generated, consumed } = energyOf(meterPeriodsOf(member, jumped), content.carryIn);
  return [{ ...reading, content: { ...jumped, generated, consumed, position: wh(generated - consumed) } }];
}
