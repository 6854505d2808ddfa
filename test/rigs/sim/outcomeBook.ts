/**
 * Checks the outcome of each interval against the market properties and the checkers of orders, money and bids. It also
 * computes the expected totals of the state.
 */
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { MemberState } from "../../../agent/core/ledger/state/memberState.ts";
import type { BalanceInput } from "../../../agent/core/market/balance.ts";
import type { MemberPosition } from "../../../agent/core/market/position.ts";
import { tieOrder } from "../../../agent/core/market/tieOrder.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { GenesisBody } from "../../../agent/core/membership/genesis.ts";
import { chargesAll, energyViolations, outcomeViolations } from "../../support/market/marketProperties.ts";
import type { BidBook } from "./bidBook.ts";
import type { ComplianceBook } from "./complianceBook.ts";
import { expectedUnread } from "./expectedReading.ts";
import type { GridBook } from "./grid/gridBook.ts";
import type { MoneyBook } from "./money/moneyBook.ts";
import type { ExpectedRoster } from "./rosterBook.ts";

type Sums = { generated: bigint; consumed: bigint; sold: bigint; bought: bigint };

/** The checker's dependencies. */
export type OutcomeBookModules = {
  readonly genesis: GenesisBody;
  /** Returns the roster of the block that is being checked. */
  readonly present: () => ExpectedRoster;
  readonly edition: () => number;
  readonly money: MoneyBook;
  readonly bids: BidBook;
  readonly grid: GridBook;
  readonly orders: ComplianceBook;
  readonly say: (fault: string) => void;
};

/** Checks the outcomes of one run. */
export class OutcomeBook {
  readonly #modules: OutcomeBookModules;
  readonly #sums = new Map<MemberId, Sums>();

  constructor(modules: OutcomeBookModules) {
    this.#modules = modules;
  }

  /** Transfers a household's records to the key that it uses from the next block on. */
  succeed(from: MemberId, to: MemberId): void {
    const own = this.#sums.get(from);
    this.#sums.delete(from);
    if (own !== undefined) this.#sums.set(to, own);
  }

  /** Checks one interval of the block at `height`. */
  enter(settled: SettledInterval, height: number): void {
    const { interval, outcome } = settled;
    const { money, bids, grid, orders, say } = this.#modules;
    const input = this.#inputOf(settled);
    const policy = money.policyAt(interval);
    grid.enterInterval(settled, height);
    // Restrictions and dispatch plans change shares and orders. Energy must still be conserved, as in an auction.
    const isByLots =
      grid.isUsed || !money.isProRata(interval) || (chargesAll(input) && input.ineligible.size > 0);
    const violations = isByLots
      ? energyViolations(input, outcome, "auction")
      : outcomeViolations(input, outcome, policy?.pricing);
    for (const violation of violations) say(`interval ${interval}: ${violation}`);
    if (policy?.pricing === "auction" && !isByLots)
      for (const what of bids.enterInterval(settled, input, policy)) say(what);
    bids.closeInterval(interval);
    const listed = settled.settlement?.ineligible ?? [];
    if (listed.join() !== [...input.ineligible].sort().join())
      say(`interval ${interval}: names ${listed.length} ineligible, not ${input.ineligible.size}`);
    for (const what of money.enterInterval(settled)) say(`interval ${interval}: ${what}`);
    for (const what of orders.settle(this.#asSeenByOrders(settled), height, this.#isMember)) say(what);
    for (const { member, generated, consumed } of input.positions) this.#add(member, { generated, consumed });
    for (const { from, to, wh } of outcome.trades) {
      this.#add(from, { sold: wh });
      this.#add(to, { bought: wh });
    }
  }

  /** Lists the differences between a member's totals in the state and the expected sums. */
  differences(member: MemberId, { totals }: Pick<MemberState, "totals">): readonly string[] {
    const sums = this.#sums.get(member) ?? nothing();
    const differs = (Object.keys(sums) as (keyof Sums)[]).find((key) => sums[key] !== totals[key]);
    return differs === undefined
      ? []
      : [`state of ${member}: ${differs} ${totals[differs]}, not ${sums[differs]}`];
  }

  readonly #isMember = (member: string): boolean => this.#modules.present().members.has(member);

  /**
   * From protocol version 3 on, a generation order cannot be evaluated if neither the generator nor a grid meter was
   * read.
   */
  #asSeenByOrders(settled: SettledInterval): SettledInterval {
    const { genesis, present, edition } = this.#modules;
    if (edition() < 3 || genesis.mode === "islanded") return settled;
    const readings = settled.readings.filter(({ reading }) => {
      const roles =
        present()
          .members.get(reading.member)
          ?.meters.map(({ role }) => role) ?? [];
      return roles.includes("grid") || expectedUnread(reading.content, roles).length === 0;
    });
    return { ...settled, readings };
  }

  /** Rebuilds the market's input from the readings and the other checkers. */
  #inputOf({ interval, readings, outcome }: SettledInterval): BalanceInput {
    const { genesis, present, edition, money, orders, say } = this.#modules;
    const members = [...present().members.values()];
    const contents = new Map(readings.map(({ reading }) => [reading.member, reading.content]));
    const missing = new Set(outcome.missing.map(({ member }) => member));
    for (const { id } of members)
      if (contents.get(id)?.kind !== "measured" && !missing.has(id)) say(`${id} counted without a reading`);
    const positions = members.flatMap(({ id }): readonly MemberPosition[] => {
      const content = contents.get(id);
      if (content?.kind !== "measured" || missing.has(id)) return [];
      const { generated, consumed, position } = content;
      return [{ member: id, generated, consumed, position }];
    });
    const lacking = positions.filter(({ position }) => position < 0n).map(({ member }) => member);
    const ids = members.map(({ id }) => id);
    return {
      interval,
      positions,
      missing: outcome.missing,
      tieOrder: tieOrder(genesis.seed, ids),
      mode: genesis.mode,
      standingOrders: orders.binding(interval, this.#isMember),
      feedInLimit: money.feedInLimit(interval),
      ineligible: new Set(money.ineligible(interval, lacking)),
      physicalFlows: edition() >= 5,
    };
  }

  #add(member: MemberId, amounts: Partial<Sums>): void {
    const sums = this.#sums.get(member) ?? nothing();
    for (const key of Object.keys(amounts) as (keyof Sums)[]) sums[key] += amounts[key] ?? 0n;
    this.#sums.set(member, sums);
  }
}

function nothing(): Sums {
  return { generated: 0n, consumed: 0n, sold: 0n, bought: 0n };
}
