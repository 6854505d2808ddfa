/** Checks corrections and adjustments: whether they are due, and their energy, counterparty and amount. */
import { isDeepStrictEqual } from "node:util";
import type { Correction } from "../../../agent/core/ledger/settlement/correction.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { GenesisBody } from "../../../agent/core/membership/genesis.ts";
import type { Reading } from "../../../agent/core/metering/reading.ts";
import { wh } from "../../../agent/core/units.ts";
import type { Counts } from "./counts.ts";
import type { Energy, Entered } from "./coverageBook.ts";
import { type ExpectedCounted, expectedCounted, type Home } from "./expectedCounted.ts";
import { exceeds } from "./expectedReading.ts";
import { highest, lowest } from "./integers.ts";
import type { MoneyBook } from "./money/moneyBook.ts";
import type { ExpectedRoster } from "./rosterBook.ts";

const MS_PER_HOUR = 3_600_000;

/** The checker's dependencies. The roster and protocol version are those of the block that is being checked. */
export type CorrectionBookModules = {
  readonly genesis: GenesisBody;
  readonly present: () => ExpectedRoster;
  readonly edition: () => number;
  readonly money: MoneyBook;
  readonly counts: Counts;
  readonly say: (fault: string) => void;
};

/** Checks the corrections of one run. */
export class CorrectionBook {
  readonly #modules: CorrectionBookModules;
  readonly #against: string;

  constructor(modules: CorrectionBookModules) {
    this.#modules = modules;
    this.#against = modules.genesis.mode === "islanded" ? "imbalance" : "supplier";
  }

  /** Checks the correction that a block contains for a late reading. */
  enterLate(reading: Reading, entered: Entered, correction: Correction): void {
    const due =
      this.#modules.edition() < 3
        ? this.#bookWhole(reading, entered.energy)
        : this.#book(reading, this.#count(reading, entered));
    this.#compare(reading, correction, due);
  }

  /** Checks a timely reading, and returns it with the figures that are traded. */
  enterTimely(reading: Reading, entered: Entered, { adjustments, outcome }: SettledInterval): Reading {
    const { member, content, interval } = reading;
    if (content.kind !== "measured") return reading;
    const isWhole = this.#modules.edition() < 3;
    const isQuarantined = isWhole && exceeds(reading, entered.energy, this.#homeOf(reading).rated);
    if (isQuarantined !== outcome.missing.some((one) => one.member === member))
      this.#modules.say(`reading of ${member} for ${interval} is ${isQuarantined ? "traded" : "not traded"}`);
    if (isWhole) return reading;
    const count = this.#count(reading, entered);
    const { generated, consumed, arrears, apart, overRating } = count;
    const isUsual = [arrears, apart.generated, apart.consumed, overRating].every((amount) => amount === 0n);
    const due = isUsual ? undefined : this.#book(reading, { ...count, generated: 0n, consumed: 0n, met: 0n });
    this.#compare(
      reading,
      adjustments?.find((one) => one.member === member),
      due,
    );
    const traded = { generated: wh(generated), consumed: wh(consumed), position: wh(generated - consumed) };
    return { ...reading, content: { ...content, ...traded } };
  }

  #count(reading: Reading, entered: Entered): ExpectedCounted {
    const { counts } = this.#modules;
    const home = this.#homeOf(reading);
    const count = expectedCounted(reading, entered, home);
    entered.remember(count.memory);
    counts["readings of two inverters"] += Number(new Set(home.roles).size < home.roles.length);
    counts["readings with an unread generator"] += Number(count.memory.since !== null);
    counts["readings with arrears"] += Number(count.arrears > 0n);
    counts["readings over the rating"] += Number(count.overRating > 0n);
    counts["readings with energy set apart"] += Number(
      count.apart.generated > 0n || count.apart.consumed !== 0n,
    );
    counts["netted spans"] += Number(count.netted > 0n);
    return count;
  }

  #book(reading: Reading, count: ExpectedCounted): object {
    const { member } = reading;
    const { rated } = this.#homeOf(reading);
    const { consumed, since, apart, overRating } = count;
    const against = this.#against;
    const generated = count.generated + count.arrears;
    const { amount, met } = this.#modules.money.payLate(member, against, { ...count, generated }, rated);
    const isDirect = this.#modules.money.isDirect(count.to) || undefined;
    this.#modules.counts["direct corrections"] += Number(isDirect === true);
    return {
      member,
      against,
      generated,
      consumed,
      amount,
      isDirect,
      basis: { since, met, apart, overRating },
    };
  }

  #bookWhole(reading: Reading, energy: Energy): object {
    const { member, content, interval: to } = reading;
    const { rated } = this.#homeOf(reading);
    if (exceeds(reading, energy, rated))
      return { member, against: "quarantined", ...energy, amount: 0n, basis: undefined };
    const from = content.kind === "spanning" ? content.from : to;
    const met = from === to ? lowest(energy.generated, energy.consumed) : 0n;
    const late = { ...energy, met, since: from, from, to };
    const { amount } = this.#modules.money.payLate(member, this.#against, late, rated);
    return { member, against: this.#against, ...energy, amount, basis: undefined };
  }

  #compare({ member, interval }: Reading, stated: Correction | undefined, due: object | undefined): void {
    const say = (what: string) => this.#modules.say(`CORRECTION: ${what}, ${member} for ${interval}`);
    if (stated === undefined || due === undefined) {
      if (stated !== due) say(due === undefined ? "one too many" : "none");
      return;
    }
    for (const [name, right] of Object.entries(due))
      if (!isDeepStrictEqual(stated[name as keyof Correction], right)) say(`wrong ${name}`);
  }

  #homeOf({ member, interval }: Reading): Home {
    const { genesis, present, money } = this.#modules;
    const { meters = [], connectionRatingW = 0 } = present().members.get(member) ?? {};
    const carried = (ratingW: number) =>
      BigInt(Math.ceil((ratingW * genesis.intervalMs * genesis.timeLapse) / MS_PER_HOUR));
    const rated = carried(money.ratingOf(member, interval, connectionRatingW));
    return {
      roles: meters.map(({ role }) => role),
      rated,
      believed: highest(4n * rated, carried(100_000)),
      nettedIntervals: ((money.policyAt(interval)?.nettingHours ?? 6) * MS_PER_HOUR) / genesis.intervalMs,
    };
  }
}
