/** Changes the prices of a running street. `edso tariff` and the web UI's price form both call this operation. */

import type { LocalApi } from "../../api/endpoints.ts";
import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import type { TransactionContent } from "../../core/ledger/state/transaction.ts";
import type { Identity } from "../../ports/signer.ts";
import type { SubmittingAgent } from "../admin/submitChanges.ts";
import { submitWithUpgrade } from "../admin/upgrade.ts";
import type { TariffPlan } from "./planTariff.ts";
import { signPolicy } from "./signPolicy.ts";
import type { StreetPrices } from "./streetPrices.ts";
import { bylawWarnings } from "./tariffWarnings.ts";

/** New prices that are planned but not signed. */
export type PriceChange = {
  readonly street: TariffStreet;
  readonly preview: TariffPlan;
  /** Returns the transaction's content, for a caller that can also write it to a file or use two keys. */
  sign(regulator: Identity): Promise<TransactionContent>;
  /** Signs as the Regulator and as the GridAdmin, and submits the transaction with the upgrade that is due. */
  commit(admin: Identity): Promise<void>;
};

/**
 * Plans a change of prices.
 *
 * @param planFor calls `planTariff`, and throws a refusal with the caller's error code
 */
export async function planPriceChange(
  agent: SubmittingAgent & Pick<LocalApi, "votes" | "charter">,
  { context, street, sequence, upgrade }: StreetPrices,
  planFor: (street: TariffStreet) => TariffPlan,
): Promise<PriceChange> {
  const plan = planFor(street);
  const sign: PriceChange["sign"] = async (regulator) => ({
    kind: "policy",
    signed: await signPolicy(regulator, plan.policy),
  });
  return {
    street,
    preview: { ...plan, warnings: [...plan.warnings, ...(await bylawWarnings(agent))] },
    sign,
    commit: async (admin) => {
      await submitWithUpgrade({ agent, context, admin, sequence }, [await sign(admin)], upgrade);
    },
  };
}
