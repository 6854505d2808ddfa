/** Creates the metering service of a running gateway from its ledger and its outbox. */

import { decode } from "../../core/codec.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { NEW_MEMBER } from "../../core/ledger/state/memberState.ts";
import {
  MAX_TRANSACTION_BYTES,
  type SwapStatement,
  signedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { knownPlainName, resolveAliases } from "../../core/membership/aliases.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { gapsBeforeResets } from "../../core/metering/lateSwap.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { BaselineOf } from "./baselines.ts";
import type { LostReadings } from "./lostReadings.ts";
import { MeteringService } from "./metering.ts";
import type { MeteringModules, MeteringOptions } from "./meteringModules.ts";
import { counterFacts, stateWithRegisters } from "./ownCounters.ts";
import { outboxOf } from "./ownReadings.ts";
import { signableIntervals } from "./signableIntervals.ts";

/** The dependencies of {@link createMetering}. */
export type OwnMeteringModules = MeteringModules & {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "next">;
  readonly outbox: Pick<Outbox, "pending">;
  /** Holds the swaps that an earlier run signed and that are not yet in a block. */
  readonly transactionOutbox?: Pick<Outbox, "pending">;
  readonly baselineOf?: BaselineOf | undefined;
  readonly heard: Pick<LostReadings, "lastInterval">;
};

/** Creates the metering service for an enrolled member, without starting it. */
export function createMetering(modules: OwnMeteringModules, enrolled: RosterMember): MeteringService {
  const { context, ledger, outbox, heard } = modules;
  const meters = enrolled.meters.map((meter, meterIndex) => ({
    ...meter,
    generationBehind: modules.meters[meterIndex]?.generationBehind,
  }));

  const state = () => stateWithRegisters(context, ledger.state, enrolled);
  const options: MeteringOptions = {
    connectionRatingW: enrolled.connectionRatingW,
    genesis: context.genesis,
    counters: counterFacts(context.genesis, state, enrolled, modules.readings.pending, meters),
    // Evaluated at each boundary, because a ledger that is being refetched gradually learns what was signed
    // before.
    signableIntervals: (nextInterval = ledger.state.nextInterval) => {
      const settledSequence = ledger.state.members.get(enrolled.id)?.sequence ?? 0;
      return signableIntervals(
        outboxOf(outbox, enrolled.id),
        { nextInterval, settledSequence },
        heard.lastInterval,
      );
    },
    // Use the ledger's serial number, which reflects swaps. Before admission, use the enrolment's.
    enrolledSerial: (meterIndex) => {
      const stated = ledger.next.roster.byId.get(enrolled.id)?.meters[meterIndex]?.serial;
      return stated === undefined
        ? (enrolled.meters[meterIndex]?.serial ?? null)
        : knownPlainName(context.genesis, stated);
    },
  };

  const baseline = modules.baselineOf?.(enrolled);
  const metering = new MeteringService(options, { ...modules, baseline });
  // Without these, a restart would report the old meter's register for the new one, and the catch-up reading would
  // count it twice.
  const beforeResets = gapsBeforeResets(
    (ledger.state.members.get(enrolled.id) ?? NEW_MEMBER).coverage,
    ledger.state.nextInterval,
  );
  for (const { swap, newSerial } of waitingSwaps(modules, enrolled)) {
    if (beforeResets.some(({ to }) => to === swap.interval)) metering.announce(swap.meter, newSerial);
    else metering.noteSwap(swap, newSerial);
  }
  return metering;
}

/** Returns a member's swaps that an earlier run signed and that are not yet in a block, oldest first. */
export function waitingSwaps(
  { context, transactionOutbox }: Pick<OwnMeteringModules, "context" | "transactionOutbox">,
  { id }: RosterMember,
): readonly Pick<SwapStatement, "swap" | "newSerial">[] {
  return (transactionOutbox?.pending() ?? []).flatMap(({ bytes }) => {
    const read = decode(bytes, signedTransaction, MAX_TRANSACTION_BYTES);
    if (read.kind !== "accept") return [];
    const { signer, content } = read.value.transaction;
    if (signer !== id || content.kind !== "meter-swap") return [];
    return { swap: content.swap, newSerial: resolveAliases(context.genesis, content.newSerial) };
  });
}
