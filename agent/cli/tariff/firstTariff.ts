/** Plans the first prices of a street that is being created, from the price options of a setup command. */

import { usageError } from "../../app/failures/appError.ts";
import { newTariffStreet, type TariffPlan } from "../../app/prices/planTariff.ts";
import { signPolicy } from "../../app/prices/signPolicy.ts";
import type { TariffStreet } from "../../config/policy/tariffRequest.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { Policy, SignedPolicy } from "../../core/membership/policy.ts";
import { SUPPLIER_PAYERS, type SupplierPayer } from "../../core/membership/tariff.ts";
import type { Identity } from "../../ports/signer.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import {
  hasPriceOptions,
  PAYER_TEXTS,
  type PriceFlags,
  plannedTariff,
  requestOf,
} from "../shared/prices/priceOptions.ts";
import { planLines } from "../shared/prices/tariffLines.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";

/** What is known about a street before its genesis is signed. */
export type NewStreet = Pick<GenesisBody, "microgridId" | "intervalMs" | "mode" | "firstInterval"> &
  Pick<TariffStreet, "isSite">;

/** The first policy of a street, with the lines that describe it. */
export type FirstTariff = TariffPlan & { readonly shown: readonly string[] };

/** The warning of a setup command that was given no prices. */
export const NO_PRICES =
  "warning: no prices were given, so energy is metered but not charged; once the gateway runs, set them with `edso tariff set`";

/**
 * Returns the first policy, or null if no price option was given. In a terminal it asks who pays the supplier,
 * unless the options or the kind of street decide that.
 *
 * @throws AppError `TARIFF_REFUSED`, `CLI_USAGE`
 */
export async function firstTariff(
  flags: PriceFlags,
  created: NewStreet,
  dependencies: Pick<BaseDependencies, "env" | "terminal">,
): Promise<FirstTariff | null> {
  if (!hasPriceOptions(flags)) return null;
  const street = newTariffStreet(created, created.isSite);
  const request = requestOf(flags);
  const usual = plannedTariff(request, street, dependencies);
  const isOpen = street.mode === "grid-tied" && !street.isSite && flags.supplierPaidBy === undefined;
  const plan =
    isOpen && dependencies.terminal.isAttended === true
      ? plannedTariff(
          { ...request, supplierPaidBy: await askPayer(dependencies.terminal) },
          street,
          dependencies,
        )
      : usual;
  return { ...plan, shown: planLines(plan, street) };
}

/** Signs the policies of a genesis with the Regulator's key. */
export function signedBy(regulator: Identity, policies: readonly Policy[]): Promise<readonly SignedPolicy[]> {
  return Promise.all(policies.map((policy) => signPolicy(regulator, policy)));
}

async function askPayer(terminal: Terminal): Promise<SupplierPayer> {
  const choices = SUPPLIER_PAYERS.map((payer) => `  ${payer.padEnd(10)} ${PAYER_TEXTS[payer]}\n`);
  terminal.error(wrapped(choices.join(""), terminal.columns));
  const { text } = await terminal.ask("Who pays the supplier, the homes or the street? [homes] ", "shown");
  const answer = text.trim().toLowerCase().replace(/^the /, "");
  const payer = SUPPLIER_PAYERS.find((one) => one.startsWith(answer));
  if (payer !== undefined) return payer;
  throw usageError(
    `invalid answer ${JSON.stringify(text)}`,
    "answer homes or street, or use --supplier-paid-by; nothing was written",
  );
}
