/** Plans the first prices of a street that is being created, from the price options of a setup command. */

import { usageError } from "../../app/failures/appError.ts";
import { newTariffStreet, type TariffPlan } from "../../app/prices/planTariff.ts";
import { signPolicy } from "../../app/prices/signPolicy.ts";
import type { TariffRequest, TariffStreet } from "../../config/policy/tariffRequest.ts";
import type { GenesisBody } from "../../core/membership/genesis.ts";
import type { Policy, SignedPolicy } from "../../core/membership/policy.ts";
import { SHARING_CHOICES, type SharingChoice } from "../../core/membership/sharing.ts";
import { SUPPLIER_PAYERS } from "../../core/membership/tariff.ts";
import type { Identity } from "../../ports/signer.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { hasPriceOptions, type PriceFlags, plannedTariff, requestOf } from "../shared/prices/priceOptions.ts";
import { planLines } from "../shared/prices/tariffLines.ts";
import type { Terminal } from "../shared/terminal/terminal.ts";
import { wrapped } from "../shared/terminal/text.ts";

/** What is known about a street before its genesis is signed. */
export type NewStreet = Pick<GenesisBody, "microgridId" | "intervalMs" | "mode" | "firstInterval"> &
  Pick<TariffStreet, "isSite">;

/** The first policy of a street, with its request and the lines that describe it. */
export type FirstTariff = TariffPlan & { readonly request: TariffRequest; readonly shown: readonly string[] };

/** The warning of a setup command that was given no prices. */
export const NO_PRICES =
  "warning: no prices were given, so energy is billed later, at the first prices; once the gateway runs, set them with `edso tariff set`";

const SHARING_TEXTS: Readonly<Record<SharingChoice, string>> = {
  joint: "the homes share one grid connection and one supplier contract",
  registered: "each home has its own contract, and the grid operator allocates shared energy",
  unregistered: "each home has its own contract, and its supplier still bills all energy",
};

/**
 * Returns the first policy, or null if no price option was given. In a terminal it asks how shared energy
 * leaves the supplier's bill, unless the options or the kind of street decide that.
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
  const typed = requestOf(flags);
  const isOpen = street.mode === "grid-tied" && !street.isSite && !flags.supplierPaidBy && !flags.sharing;
  const asks = isOpen && dependencies.terminal.isAttended === true;
  // Wrong prices are refused before the question, on whose answer the network charge depends.
  if (asks) plannedTariff({ ...typed, networkCharge: undefined }, street, dependencies);
  const request = asks ? { ...typed, ...(await askSharing(dependencies.terminal)) } : typed;
  const plan = plannedTariff(request, street, dependencies);
  return { ...plan, request, shown: planLines(plan, street) };
}

/** Signs the policies of a genesis with the Regulator's key. */
export function signedBy(regulator: Identity, policies: readonly Policy[]): Promise<readonly SignedPolicy[]> {
  return Promise.all(policies.map((policy) => signPolicy(regulator, policy)));
}

/** The question has no default, because the answer decides what can be billed. It also accepts the values of `--supplier-paid-by`. */
async function askSharing(terminal: Terminal): Promise<TariffRequest> {
  const choices = SHARING_CHOICES.map((choice) => `  ${choice.padEnd(13)} ${SHARING_TEXTS[choice]}\n`);
  terminal.error(wrapped(choices.join(""), terminal.columns));
  const { text } = await terminal.ask("Are the homes joint, registered or unregistered? ", "shown");

  const answer = text.trim().toLowerCase().replace(/^the /, "");
  const isMeant = (choice: string) => answer !== "" && choice.startsWith(answer);
  const sharing = SHARING_CHOICES.find(isMeant);
  if (sharing !== undefined) return { sharing };
  const supplierPaidBy = SUPPLIER_PAYERS.find(isMeant);
  if (supplierPaidBy !== undefined) return { supplierPaidBy };
  throw usageError(
    `invalid answer ${JSON.stringify(text)}`,
    "answer joint, registered or unregistered, or use --sharing; nothing was written",
  );
}
