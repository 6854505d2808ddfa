/** The ledger of one home, computed by the product's rules of settlement. Nothing is signed. */
import { MAX_INTERVALS_PER_BLOCK } from "../../../agent/core/ledger/blocks/block.ts";
import {
  byMemberAndTime,
  type LateEntry,
  settleLate,
} from "../../../agent/core/ledger/settlement/lateSection.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import { settleInterval } from "../../../agent/core/ledger/settlement/settleInterval.ts";
import {
  canNeverBeSettled,
  validateForSettlement,
} from "../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { genesisState, type LedgerContext, ledgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import type { MeterRole } from "../../../agent/core/membership/meterRoles.ts";
import type { RosterMember } from "../../../agent/core/membership/roster.ts";
import { pendingCatchUps } from "../../../agent/core/metering/pendingCatchUps.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { catchUpTerms } from "../../../agent/services/metering/ownCounters.ts";
import type { OwnReadings } from "../../../agent/services/metering/ownReadings.ts";
import { chooseLate } from "../../../agent/services/pools/chooseLate.ts";
import { settleableReadings } from "../../../agent/services/pools/pendingReadings.ts";
import { FIRST_INTERVAL, testEnrolment, testGenesis } from "../../support/ledger/chainBuilder.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";

const NO_SIGNATURE = new Uint8Array(64);
/** The price of both directions, so that a bill depends only on the energy and not on its times. */
export const CENTS_PER_KWH = 30;
const PRICES = {
  supplierSells: "0.30",
  supplierBuys: "0.30",
  supplierPaidBy: "street",
  timeZone: "UTC",
} as const;

export class HomeLedger {
  readonly next: LedgerContext;
  readonly member: RosterMember;
  readonly base: LedgerState;
  state: LedgerState;
  /** What each block has settled. */
  readonly bodies: { readonly late: readonly LateEntry[]; readonly intervals: SettledInterval[] }[] = [];
  /** The number of intervals for which the gateway has rejected what its meters showed. */
  rejected = 0;
  #pending: SignedReading[] = [];
  #sequence = 0;

  readonly readings: OwnReadings = {
    pending: () => this.#pending,
    sign: async (draft) => {
      const reading = { ...draft, member: this.member.id, sequence: ++this.#sequence, boot: 1 };
      if (draft.content.kind === "missing" && draft.content.reason !== "meter-timeout") this.rejected += 1;
      this.#pending.push({ reading, signature: NO_SIGNATURE });
      return this.#pending.at(-1)!;
    },
  };

  constructor(roles: readonly MeterRole[]) {
    this.next = ledgerContext(testGenesis([testEnrolment("home", roles)], { mode: "grid-tied" }), () => true);
    this.member = this.next.roster.members[0]!;
    const policy = euroPolicy(PRICES, { earliest: FIRST_INTERVAL });
    this.base = { ...genesisState(this.next), policies: [{ policy, signature: NO_SIGNATURE }] };
    this.state = this.base;
  }

  /** Settles the late readings and the next interval, and signs the catch-up readings that are then due. */
  closeInterval(): void {
    const { next: context, member } = this;
    const { nextInterval, money } = this.state;
    const { late, after } = chooseLate(context, this.state, this.#pending.toSorted(byMemberAndTime));
    if (late.length > 0 || (this.bodies.at(-1)?.intervals.length ?? Infinity) >= MAX_INTERVALS_PER_BLOCK)
      this.#beginBlock(late);
    const timely = this.#pending.filter(
      (signed) =>
        signed.reading.interval === nextInterval &&
        validateForSettlement(context, after, signed).kind === "accept",
    );
    const { state, settled } = settleInterval(context, after, timely, money);
    this.state = state;
    this.bodies.at(-1)!.intervals.push(settled);
    this.#pending = this.#pending.filter(
      (signed) => !timely.includes(signed) && !canNeverBeSettled(context, this.state, signed),
    );
    const { coverage } = this.state.members.get(member.id)!;
    const waiting = settleableReadings(context, this.state, { isVoided: () => false }, this.#pending);
    const terms = catchUpTerms(context.genesis, this.state, member);
    for (const catchUp of pendingCatchUps(member, coverage, waiting, terms))
      void this.readings.sign({ ...catchUp, time: "synchronised" });
  }

  /** Returns the Wh that are settled, on time or late. */
  settled(): { readonly generated: number; readonly consumed: number } {
    const { totals } = this.state.members.get(this.member.id)!;
    return {
      generated: Number(totals.generated + totals.corrected.generated),
      consumed: Number(totals.consumed + totals.corrected.consumed),
    };
  }

  #beginBlock(readings: readonly SignedReading[]): void {
    let { state } = this;
    const late = readings.map((signed) => {
      const step = settleLate(this.next, state, signed);
      state = step.state;
      return step.entry;
    });
    this.bodies.push({ late, intervals: [] });
  }
}
