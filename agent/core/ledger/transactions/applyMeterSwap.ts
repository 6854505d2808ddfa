/**
 * Applies a meter swap. The meter's entry in the enrolment gets the new serial number and keeps its role and
 * fuel. The catch-up reading over the swap continues from the old meter's last registers. A swap does not
 * change the voters, so it takes effect immediately.
 *
 * @source docs/reference/protocol/late-energy.md, "Meter swaps"
 */

import type { ListedMeteringPoint } from "../../membership/meteringPoints.ts";
import { meteringPointIdOf } from "../../membership/meteringPoints.ts";
import type { RosterMember } from "../../membership/roster.ts";
import { keepsKey, withMeter } from "../../membership/rosterDelta.ts";
import { placeClaims } from "../../membership/validateMeteringPoints.ts";
import { type SwapRefusal, withSwap } from "../../metering/coverage.ts";
import { registerCount } from "../../metering/energy.ts";
import { areInRange } from "../../metering/range.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import { contextAt, type LedgerContext } from "../state/context.ts";
import { scheduledChanges } from "../state/pendingChange.ts";
import { isInForce } from "../state/protocolVersion.ts";
import type { LedgerState } from "../state/state.ts";
import type { SwapStatement, TransactionSigner } from "../state/transaction.ts";

/** The reasons for which a swap has no effect. */
export type SwapEffectRefusal =
  SwapRefusal | "ROSTER_IN_FLIGHT" | "SWAP_NOT_METER" | "SWAP_REGISTERS" | "SWAP_RANGE" | "SWAP_SERIAL_TAKEN";

/**
 * Replaces one of the signer's meters.
 *
 * @param state the state at the block's height, after its intervals
 */
export function applyMeterSwap(
  context: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  stated: SwapStatement,
): Verdict<LedgerState, SwapEffectRefusal> {
  // An earlier swap in the same block may have changed the roster, so it is looked up again.
  const { members } = contextAt(context, state, state.height).roster;
  const member = members.find(({ id }) => id === signer);
  const before = member === undefined ? undefined : state.members.get(member.id);
  if (member === undefined || before === undefined) return reject("SWAP_NOT_METER", signer);
  const fault = meterFault(member, stated);
  if (fault !== null) return reject(fault, stated.oldSerial);
  // A pending list of metering points, or of the member's own meters, would restore the old serial number.
  const pending = state.pendingChange?.change;
  const getsMoreMeters = pending?.kind === "rekey" && pending.member === member.id && keepsKey(pending);
  if (getsMoreMeters || newcomers(state).some(({ name }) => meteringPointIdOf(name) === member.id))
    return reject("ROSTER_IN_FLIGHT");
  const { swap, newSerial } = stated;
  if (
    isInForce("boundedRegisters", context.genesis, state) &&
    !areInRange([...swap.oldEnd, ...swap.newStart])
  )
    return reject("SWAP_RANGE");
  const claimed = [...members, ...newcomers(state)].flatMap(placeClaims);
  if (claimed.includes(`meter ${newSerial}`)) return reject("SWAP_SERIAL_TAKEN", newSerial);
  const covered = withSwap(before.coverage, swap, state.nextInterval);
  if (covered.kind !== "accept") return covered;
  const roster = withMeter(state.roster, { member: member.id, meter: swap.meter, serial: newSerial });
  const after = { ...before, coverage: covered.value };
  return accept({
    ...state,
    roster,
    // The pending change is copied because it is the cache key of a roster derived before the swap.
    pendingChange: state.pendingChange === null ? null : { ...state.pendingChange },
    members: new Map(state.members).set(member.id, after),
  });
}

function meterFault(
  { meters }: RosterMember,
  { swap, oldSerial }: SwapStatement,
): "SWAP_NOT_METER" | "SWAP_REGISTERS" | null {
  const meter = meters[swap.meter];
  if (meter === undefined || meter.serial !== oldSerial) return "SWAP_NOT_METER";
  const count = registerCount(meter.role);
  return swap.oldEnd.length === count && swap.newStart.length === count ? null : "SWAP_REGISTERS";
}

/** Returns the members in the pending roster changes. Their meters are already reserved. */
function newcomers({ pendingChange }: LedgerState): readonly Pick<ListedMeteringPoint, "name" | "meters">[] {
  return scheduledChanges(pendingChange).flatMap<Pick<ListedMeteringPoint, "name" | "meters">>(
    ({ change }) => {
      if (change.kind === "points") return change.listed;
      return "enrolment" in change ? [change.enrolment.body] : [];
    },
  );
}
