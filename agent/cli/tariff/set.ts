/** `edso tariff set`: sets or changes the currency and the prices of a running street in one step. */
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import {
  hasPriceOptions,
  type PriceFlags,
  requestOf,
  withPriceOptions,
  withSharingOptions,
} from "../shared/prices/priceOptions.ts";
import { changeTariff, type TariffSigningFlags, withTariffSigning } from "./changeTariff.ts";

export function setCommand(dependencies: CliDependencies): Command {
  return withTariffSigning(withSharingOptions(withPriceOptions(new Command("set"), "either")))
    .description("set the currency and prices; whatever you leave out stays as it is")
    .action((flags: PriceFlags & TariffSigningFlags) => {
      if (!hasPriceOptions(flags) && flags.cancelScheduled !== true)
        throw usageError(
          "no price or other term was given",
          "add what should change, such as --currency EUR --supplier-sells 0.32 --supplier-buys 0.08",
        );
      const request = requestOf(flags);
      return changeTariff(flags, dependencies, () => request);
    });
}
