/** Runs a planned street, with the true time, the households, and one block after each interval. */
import { graceMs } from "../../../../agent/core/consensus/timing.ts";
import type { Block } from "../../../../agent/core/ledger/blocks/block.ts";
import { protocolVersionInForce } from "../../../../agent/core/ledger/state/protocolVersion.ts";
import { height } from "../../../../agent/core/units.ts";
import { cutOffMs } from "../../../../agent/services/consensus/buildProposal.ts";
import { BATTERY, GENERATOR } from "../homes/physicalHome.ts";
import type { ObservedHome, ObservedStreet, Violation } from "../oracle/observations.ts";
import { ARRANGEMENTS } from "../plan/arrangements.ts";
import { HOUR_MS, hourOf, INTERVAL_MS, instantOf, intervalOf, timeText } from "../plan/calendar.ts";
import type { StreetPlan } from "../plan/streetPlan.ts";
import { Bookkeeper } from "./bookkeeper.ts";
import { Household } from "./household.ts";
import { CONNECTION_W, isAccepted, streetContext } from "./streetGenesis.ts";
import { StreetLedger } from "./streetLedger.ts";
import { WorldClock } from "./worldClock.ts";

/** The protocol version of a street that upgrades during its run. */
export const UPGRADED_FROM = 4;
const UPGRADE_NOTICE_BLOCKS = 4;

export class Street {
  readonly plan: StreetPlan;
  /** The true time. The street begins half an interval before its first interval. */
  readonly clock: WorldClock;
  /** The planned homes whose meters the product accepts. */
  readonly households: readonly Household[];
  readonly ledger: StreetLedger;
  /** Exceptions of the product, and requests that it refused although they were valid. */
  readonly failures: Violation[] = [];
  /** Takes the gateways' log lines. */
  readonly log: ((line: string) => void) | undefined;
  readonly #bookkeeper: Bookkeeper;
  #checkedFrom = 0;

  constructor(plan: StreetPlan, protocolVersion: number, log?: (line: string) => void) {
    this.plan = plan;
    this.clock = new WorldClock(instantOf(plan.startHour) - INTERVAL_MS / 2);
    this.log = log && ((line) => log(`${timeText(this.clock.nowMs())} ${line}`));
    this.households = plan.homes.flatMap((home, index) =>
      isAccepted(ARRANGEMENTS[home.arrangement].meters, protocolVersion)
        ? [new Household(this, home, index)]
        : [],
    );
    const enrolments = this.households.map(({ enrolment }) => enrolment);
    this.ledger = new StreetLedger(
      streetContext(plan, enrolments, plan.upgradeAtHour === undefined ? protocolVersion : UPGRADED_FROM),
    );
    this.#bookkeeper = new Bookkeeper(intervalOf(plan.startHour));
  }

  readonly fail = (who: string, error: unknown): void => {
    const what =
      error instanceof Error ? (error.stack ?? error.message).split("\n", 3).join(" ") : String(error);
    this.failures.push({
      check: "product-error",
      detail: `${who}, ${timeText(this.clock.nowMs())}: ${what}`,
    });
  };

  /** Resolves at an hour of the plan, or at once if that has passed. */
  until(hour: number): Promise<void> {
    return this.sleep(Math.max(0, instantOf(hour) - this.clock.nowMs()));
  }

  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => this.clock.after(durationMs, resolve));
  }

  /** Upgrades the running street, and has the oracle check only the intervals that begin after that. */
  async upgrade(atHour: number, edition: number): Promise<void> {
    const { ledger } = this;
    await this.until(atHour);
    await ledger.administer(() => ({
      kind: "rules",
      edition,
      from: height(ledger.state.height + UPGRADE_NOTICE_BLOCKS),
    }));
    while (protocolVersionInForce(ledger.context.genesis, ledger.state).edition < edition)
      await this.sleep(INTERVAL_MS);
    this.log?.(`the street follows protocol version ${edition}`);
    // Version 4 held back export that no generation meter showed, up to the rating, and later readings pay it out.
    const carried = { name: "upgrade", fromMs: this.clock.nowMs(), toMs: this.clock.nowMs() + 24 * HOUR_MS };
    for (const { home, truth } of this.households)
      if (home.equipment.battery === "exports" || home.hasSecondRoof)
        truth.disturbances.push({ ...carried, lostWh: (CONNECTION_W * INTERVAL_MS) / HOUR_MS });
    this.#checkedFrom = intervalOf(hourOf(this.clock.nowMs())) - intervalOf(this.plan.startHour) + 1;
  }

  /** Lets time pass from the middle of one interval to the middle of the next. */
  async pass(): Promise<void> {
    const { clock, households } = this;
    await clock.advance(INTERVAL_MS / 2);
    for (const { truth } of households) truth.atBoundary(clock.nowMs());
    // The block comes a second after the cut-off, so that it never coincides with a look at the devices.
    const blockAfterMs = graceMs(INTERVAL_MS) + 1_000;
    await clock.advance(blockAfterMs);
    while (!this.#isHalted() && clock.nowMs() >= cutOffMs(this.ledger.context, this.ledger.state))
      await this.#agree();
    await clock.advance(INTERVAL_MS / 2 - blockAfterMs);
    for (const { truth } of households) truth.atMiddle();
  }

  /** Returns what the oracle needs to check the first so many intervals. */
  observed(intervals: number): ObservedStreet {
    const { plan } = this;
    const homes = this.households.map((household) => this.#observedHome(household));
    const { tradePrices } = this.#bookkeeper;
    return {
      plan,
      firstInterval: intervalOf(plan.startHour),
      checkedFrom: this.#checkedFrom,
      intervals,
      homes,
      tradePrices,
    };
  }

  #isHalted(): boolean {
    const hour = hourOf(this.clock.nowMs());
    return this.plan.halts.some(({ atHour, hours }) => hour >= atHour && hour < atHour + hours);
  }

  async #agree(): Promise<void> {
    const connected = this.households.flatMap(({ run, isOnline }) => (run !== null && isOnline ? [run] : []));
    const committed = this.ledger.append(connected, this.clock.nowMs());
    this.#bookkeeper.read(committed.block);
    if (this.log !== undefined) this.#logLate(committed.block, this.log);
    await Promise.all(this.households.map((household) => household.deliver(committed)));
  }

  #logLate({ body }: Block, log: (line: string) => void): void {
    for (const { signed, correction } of body.late) {
      const { member, interval, content } = signed.reading;
      const name = this.households.find(({ keys }) => keys.includes(member))?.name;
      const from = content.kind === "spanning" ? content.from : interval;
      const span = `${timeText(from * INTERVAL_MS)} to ${timeText((interval + 1) * INTERVAL_MS)}`;
      log(`${name} is booked late for ${span}: ${correction.generated} Wh out, ${correction.consumed} Wh in`);
    }
  }

  #observedHome({ name, plan, truth, keys, home }: Household): ObservedHome {
    const { accounts } = this.ledger.state.money;
    return {
      label: `${name} (${[plan.arrangement, plan.tactic ?? []].flat().join(", ")})`,
      tactic: plan.tactic ?? null,
      truth: truth.intervals(instantOf(this.plan.startHour)),
      firstUncertainWh: truth.firstUncertainWh,
      bookings: this.#bookkeeper.bookingsOf(keys),
      balance: keys.reduce((sum, key) => sum + Number(accounts.get(key) ?? 0n), 0),
      generator: {
        ratedW: GENERATOR.ratedW,
        leastRunMs: GENERATOR.leastRunSeconds * 1_000,
        runs: home.generatorRuns,
        askedWh: this.#bookkeeper.askedOf(keys),
      },
      belowReserveWh: Math.max(
        0,
        (BATTERY.capacityWh * BATTERY.reservePercent) / 100 - home.lowestCommandedWh,
      ),
    };
  }
}
