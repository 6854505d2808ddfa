/**
 * Submits households' valid and invalid proposals and votes, and the GridAdmin's stops of keys, until the faults end.
 */

import type { Bylaws } from "../../../../agent/core/council/bylaws.ts";
import type { OpenProposal, Resolution } from "../../../../agent/core/council/council.ts";
import { type CouncilAct, type Motion, motionHash } from "../../../../agent/core/council/motion.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import { microCoins, pricePerKwh } from "../../../../agent/core/units.ts";
import { simTransaction } from "../censorship.ts";
import { type Draw, drawFor } from "../draw.ts";
import type { Gateway } from "../gateway.ts";
import { NEWEST } from "../rules/rulesPlan.ts";
import { submitAsAdmin } from "../submitAsAdmin.ts";
import type { World } from "../world.ts";
import { drawnConstitution, type VotesPlan } from "./votesPlan.ts";

const WRONG_SHARE = 0.1;

/** Schedules the submissions. Call it before the run begins. */
export function startVotes(world: World, plan: VotesPlan): void {
  const { seed, intervalMs, faultsEndMs } = world.scenario;
  const draw = drawFor(seed, "votes wishes");
  const turn = (gateway: Gateway) => {
    if (world.nowMs >= faultsEndMs) return;
    world.after(draw.within(0.7, 1.3) * intervalMs, () => turn(gateway));
    if (gateway.isAdmitted && gateway.release === NEWEST) act(world, plan, gateway, draw);
  };
  for (const gateway of world.gateways) world.after(draw.within(0, 1) * intervalMs, () => turn(gateway));
}

function act({ street }: World, plan: VotesPlan, gateway: Gateway, draw: Draw): void {
  const { state, next } = gateway.life.ledger;
  const own = (act: CouncilAct) =>
    gateway.submit((sequence) => simTransaction(gateway, sequence, { kind: "council", act }));
  const admin = (act: CouncilAct) => submitAsAdmin(street, gateway, () => ({ kind: "council", act }));
  if (draw.chance(state.council === null ? 0.2 : 0.02))
    draw.one([admin, admin, own])({ kind: "constitute", constitution: plan.constitution });
  if (state.council === null) return;
  const { open, recent } = state.council;
  const { id } = gateway.options.member;
  const due = open
    .filter(({ yes, no }) => ![...yes, ...no].includes(id) && draw.chance(plan.turnout))
    .slice(0, 2);
  const vote = ({ number, motion }: OpenProposal | Resolution) =>
    ({ kind: "vote", number, motion: motionHash(motion), isYes: draw.chance(plan.yesShare) }) as const;
  for (const proposal of due) own(vote(proposal));
  if (open.length > 0 && draw.chance(WRONG_SHARE))
    draw.one([own, admin])(vote(draw.one([...open, ...recent.slice(-1)])));
  const stoppable = plan.stoppable.map((place) => street.members[place]!.id);
  if (stoppable.length > 0 && draw.chance(0.08))
    admin({ kind: "propose", motion: { kind: "stop", member: draw.one(stoppable) } });
  const members = [...next.roster.byId.keys()];
  if (draw.chance(1 / members.length))
    (draw.chance(WRONG_SHARE) ? admin : own)({
      kind: "propose",
      motion: drawnMotion(draw, members, stoppable),
    });
}

function drawnMotion(draw: Draw, members: readonly MemberId[], stoppable: readonly MemberId[]): Motion {
  const amount = () => pricePerKwh(BigInt(draw.integer(0, 450_000)));
  const changes = draw.one<Partial<Bylaws>>([
    { pricing: draw.one(["auction", "schedule", null] as const) },
    { price: amount() },
    { fee: amount() },
    { fee: amount(), price: null },
    { credit: microCoins(amount()) },
    { split: draw.one(["equal", null] as const) },
  ]);
  if (draw.chance(0.55)) return { kind: "bylaws", changes };
  return draw.one<Motion>([
    ...(["critical", "critical", "ordinary"] as const).map((kind) => ({ kind, member: draw.one(members) })),
    ...stoppable.map((member) => ({ kind: draw.one(["stop", "resume", "resume"] as const), member })),
    { kind: "share", constitution: drawnConstitution(draw) },
  ]);
}
