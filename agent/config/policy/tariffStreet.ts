/** Reads what planning needs from a gateway's answer to `GET /api/v1/tariff`. */

import { fromHex } from "../../core/bytes.ts";
import { decode } from "../../core/codec.ts";
import { MAX_KEPT_STATE_BYTES } from "../../core/ledger/state/state.ts";
import { signedPolicy } from "../../core/membership/policy.ts";
import { earliestStart } from "./planTariff.ts";
import type { TariffStreet } from "./tariffRequest.ts";

/** The fields of the gateway's answer that describe the street. */
export type TariffFacts = Pick<TariffStreet, "mode" | "isSite" | "intervalMs"> & {
  readonly street: string;
  readonly nextInterval: number;
  readonly policies: readonly string[];
};

/**
 * Returns the street for `planTariff`.
 *
 * @throws RangeError if a policy cannot be decoded, which means that the gateway runs a newer release
 */
export function tariffStreetOf(facts: TariffFacts, nowMs: number): TariffStreet {
  const { mode, isSite, intervalMs } = facts;
  const deployed = facts.policies.map((hex) => {
    const read = decode(fromHex(hex), signedPolicy, MAX_KEPT_STATE_BYTES);
    if (read.kind !== "accept") throw new RangeError(`this release cannot read a policy: ${read.code}`);
    return read.value.policy;
  });
  const earliest = earliestStart(facts.nextInterval, nowMs, intervalMs);
  return { microgridId: facts.street, mode, isSite, intervalMs, earliest, deployed };
}
