/**
 * A real agent with three flats and their relays on Sunday, 11 January 1970. From noon on, two are let without credit.
 */

import type { TransactionContent } from "../../../agent/core/ledger/state/transaction.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import type { DisconnectionTerms } from "../../../agent/core/membership/disconnectionTerms.ts";
import {
  type ListedMeteringPoint,
  meteringPointIdOf,
} from "../../../agent/core/membership/meteringPoints.ts";
import type { AccountStep } from "../../../agent/core/site/accountSteps.ts";
import { intervalIndex, microCoins } from "../../../agent/core/units.ts";
import { MemoryRelay, STRICT_TERMS } from "../../rigs/site/disconnectionChecks.ts";
import { MemorySite, type Place, QUARTER_MS, signedByRegulator } from "../../rigs/site/memorySite.ts";
import { FIRST_INTERVAL } from "../ledger/chainBuilder.ts";
import { testPolicy } from "../ledger/testPolicy.ts";

export type PrepaidSite = Awaited<ReturnType<typeof prepaidSite>>;

export const FLAT = meteringPointIdOf("flat-1");

/**
 * Returns the site with the strictest disconnection terms and the given changes. With null, the policy has no terms.
 */
export async function prepaidSite(changes: Partial<DisconnectionTerms> | null = {}) {
  const places = ["flat-1", "flat-2", "vacant"].map(
    (name): Place => ({ name, kind: "flat", serial: name, importWh: 0, exportWh: 0, isSilent: false }),
  );
  const terms = changes && { cutOff: { ...STRICT_TERMS, ...changes } };
  const policy = testPolicy(FIRST_INTERVAL, { creditLimit: microCoins(0n), ...terms });
  const site = new MemorySite(places, { mode: "grid-tied", policies: [signedByRegulator(policy)] });
  const relays = places.map(({ name }) => new MemoryRelay(name));
  site.switches = relays;
  const sign = async (content: TransactionContent) => {
    const outcome = await site.submit(content);
    await site.clock.advance(0);
    return outcome;
  };
  /**
   * Lets intervals pass, and returns the state of flat-1 in each: `.` for on and `x` for off.
   * @param offWh What a flat draws while its relay is off.
   */
  const pass = async (intervals: number, offWh = 0) => {
    let seen = "";
    for (let count = 0; count < intervals; count += 1) {
      for (const [at, place] of places.entries()) place.importWh += relays[at]?.isOff ? offWh : 100;
      await site.clock.advance(QUARTER_MS);
      seen += relays[0]?.isOff ? "x" : ".";
    }
    return seen;
  };
  await site.start("gateway");
  await pass(2);
  await sign(pointsOfSite(site));
  await pass(3);
  await sign(steps(moveOf("flat-1", 1, FIRST_INTERVAL + 8), moveOf("flat-2", 2, FIRST_INTERVAL + 8)));
  await pass(4);
  return { site, relays, sign, pass, status: () => site.agent!.view.status() };
}

export const steps = (...all: readonly AccountStep[]) =>
  ({ kind: "accounts", byCashier: false, steps: all }) as const;

export function moveOf(flat: string, account: number, from: number): AccountStep {
  return {
    kind: "tenancy",
    point: meteringPointIdOf(flat),
    account: accountNumbered(account),
    from: intervalIndex(from),
    register: null,
  };
}

/** Returns a payment in micro-coins by the numbered account. A negative amount is a bounced payment. */
export function paidBy(number: number, amount: bigint): AccountStep {
  const account = accountNumbered(number);
  const sum = { kind: "book", at: FIRST_INTERVAL } as const;
  return amount > 0n
    ? { ...sum, reason: "payment", from: "cash", to: account, amount: microCoins(amount) }
    : { ...sum, reason: "bounced", from: account, to: "cash", amount: microCoins(-amount) };
}

function pointsOfSite({ places, gateways }: MemorySite): TransactionContent {
  const listed = places.map(
    ({ name, kind, serial }): ListedMeteringPoint => ({
      name,
      kind,
      meters: [{ serial, role: "consumption", fuel: null }],
      ratingW: 11_000,
    }),
  );
  return { kind: "roster", change: { kind: "points", gateway: gateways.gateway.id, listed, retired: [] } };
}
