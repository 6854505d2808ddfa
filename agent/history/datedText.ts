/** Describes a signed change for the person who made it, with plaintext names and local times. */

import { transactionText } from "../core/ledger/reports/transactionText.ts";
import type { LedgerState } from "../core/ledger/state/state.ts";
import type { TransactionContent } from "../core/ledger/state/transaction.ts";
import { currencyOf, newestTariff } from "../core/market/policy.ts";
import { offsetMinutesAt } from "../core/market/tariffSteps.ts";
import type { MemberId } from "../core/membership/address.ts";
import { resolveAliases } from "../core/membership/aliases.ts";
import type { GenesisBody } from "../core/membership/genesis.ts";
import { MINUTE_MS } from "../core/units.ts";

/** Times are in the time zone of the street's prices, and state their offset from UTC. */
export function datedText(
  genesis: GenesisBody,
  state: Pick<LedgerState, "policies">,
  content: TransactionContent,
  nameOf: (id: MemberId) => string,
): string {
  const policies = content.kind === "policy" ? [content.signed] : state.policies;
  const tariff = newestTariff(policies.map(({ policy }) => policy));
  const timeText = (at: number) =>
    localText(at * genesis.intervalMs, tariff === null ? 0 : offsetMinutesAt(tariff, at)) ?? `interval ${at}`;
  const text = transactionText(content, nameOf, currencyOf(state), timeText);
  return content.kind === "policy"
    ? `${text}, with prices from ${timeText(content.signed.policy.from)}`
    : resolveAliases(genesis, text);
}

/** Returns null for a time that is beyond the range of dates. */
function localText(atMs: number, offsetMinutes: number): string | null {
  const local = new Date(atMs + offsetMinutes * MINUTE_MS);
  if (Number.isNaN(local.getTime())) return null;
  const offset = new Date(Math.abs(offsetMinutes) * MINUTE_MS).toISOString().slice(11, 16);
  const zone = offsetMinutes === 0 ? "UTC" : `UTC${offsetMinutes < 0 ? "-" : "+"}${offset}`;
  return `${local.toISOString().slice(0, -":00.000Z".length).replace("T", " ")} ${zone}`;
}
