/** Simulates the relays of a site, and checks their invariants from only the accounts and the clock. */

import { bookedPostings } from "../../../agent/core/ledger/reports/coinLines.ts";
import type { TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { balanceOf } from "../../../agent/core/market/accounts.ts";
import { HOUSE } from "../../../agent/core/market/siteAccount.ts";
import type { DisconnectionTerms } from "../../../agent/core/membership/disconnectionTerms.ts";
import { meteringPointIdOf } from "../../../agent/core/membership/meteringPoints.ts";
import { intervalAt } from "../../../agent/core/metering/interval.ts";
import { holderAt } from "../../../agent/core/site/tenancy.ts";
import type { MeteringPointSwitch } from "../../../agent/ports/actuator.ts";
import { DriverError } from "../../../drivers/driverError.ts";
import { type MemorySite, type Place, QUARTER_MS } from "./memorySite.ts";

/** The length of the shortest warning in blocks. */
const NOTICE_BLOCKS = 8;

/** Disconnections are allowed every day from 06:00 to 20:00 UTC, and must begin before 19:30. */
export const STRICT_TERMS: DisconnectionTerms = {
  by: "rule",
  lowDays: 7,
  noticeHours: 2,
  floorW: 100,
  weekdays: [0, 1, 2, 3, 4, 5, 6],
  hours: [360, 1_170, 1_200],
  dates: [],
  offsets: [[0, 0]],
};

type Notes = Readonly<Record<"faults" | "events", string[]>>;

/** A latching relay, which keeps its state while its gateway is off. */
export class MemoryRelay implements MeteringPointSwitch {
  readonly point: string;
  isOff = false;
  isSilent = false;

  constructor(point: string) {
    this.point = point;
  }

  supply = async () => this.#set(false);
  disconnect = async () => this.#set(true);

  #set(isOff: boolean): void {
    if (this.isSilent) throw new DriverError("DRIVER_TIMEOUT", { unitId: 40 });
    this.isOff = isOff;
  }
}

/** Checks the disconnections of a site under {@link STRICT_TERMS} without credit. */
export class DisconnectionChecks {
  /** The transaction that was signed since the last check. */
  waiting: TransactionContent | null = null;
  readonly #notes: Notes;
  readonly #site: MemorySite;
  readonly #relays: readonly MemoryRelay[];
  /** For each point, the last block after which its current tenant was not seen in debt. */
  readonly #clear = new Map<string, { readonly account: string; readonly at: number }>();

  constructor(site: MemorySite, notes: Notes) {
    this.#notes = notes;
    this.#site = site;
    this.#relays = site.places.map(({ name }) => new MemoryRelay(name));
    site.switches = this.#relays;
  }

  isOff({ name }: Place): boolean {
    return this.#relays.some(({ point, isOff }) => point === name && isOff);
  }

  /** Checks the relays. Call this in the middle of an interval. */
  async look(): Promise<void> {
    const { waiting } = this;
    this.waiting = null;
    await this.#site.clock.advance(0);
    const state = this.#site.agent?.ledger.state;
    if (state === undefined) return;
    const now = intervalAt(this.#site.clock.nowMs(), QUARTER_MS);
    for (const { point, isOff } of this.#relays) {
      const account = holderAt(state.accounts?.tenancies ?? [], meteringPointIdOf(point), now);
      const known = this.#clear.get(point);
      const balance = balanceOf(state.money, account);
      const at = known?.account === account && balance < 0n ? known.at : state.height - Number(balance < 0n);
      this.#clear.set(point, { account, at });
      const paid = (waiting && bookedPostings(waiting).find((one) => one.account === account)?.amount) ?? 0n;
      const isOrdered = state.cuts?.orders.some(
        (order) => order.point === meteringPointIdOf(point) && order.interval === now,
      );
      if (isOrdered && balance + paid >= 0n) this.#notes.events.push("cuts ended before the payment's block");
      if (!isOff) continue;
      this.#notes.events.push("intervals cut");
      const wrongs = {
        "though it is the house's": account === HOUSE,
        "though paid": balance + paid >= 0n,
        "before its warning has run": state.height - at <= NOTICE_BLOCKS,
        "at night": now % 96 < 24 || now % 96 >= 80,
        "without an order": !isOrdered,
      };
      for (const [wrong, isSo] of Object.entries(wrongs))
        if (isSo) this.#notes.faults.push(`${now}: ${point} is off, not on, ${wrong}`);
    }
  }
}
