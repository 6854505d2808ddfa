/** The options that set a currency and prices. `edso tariff set` and the setup commands share them. */

import { type Command, Option } from "commander";
import { AppError } from "../../../app/failures/appError.ts";
import { planTariff, type TariffPlan } from "../../../app/prices/planTariff.ts";
import type { TariffRequest, TariffStreet } from "../../../config/policy/tariffRequest.ts";
import { newestTariff } from "../../../core/market/policy.ts";
import { SHARING_CHOICES } from "../../../core/membership/sharing.ts";
import { SUPPLIER_PAYERS } from "../../../core/membership/tariff.ts";
import { machineTimeZone } from "../../../input/localTime.ts";
import type { BaseDependencies } from "../dependencies.ts";
import { collect } from "../options/values.ts";
import { optionOf, type PriceLists, requestedPrices } from "./timedPrices.ts";

/** Options that {@link withPriceOptions} adds. */
export type PriceFlags = PriceLists &
  Pick<
    TariffRequest,
    | "currency"
    | "timeZone"
    | "supplierPaidBy"
    | "sharing"
    | "networkCharge"
    | "fee"
    | "creditLimit"
    | "floor"
    | "cap"
    | "standingCharge"
  >;

/** The names of those options in {@link PriceFlags}. */
export const PRICE_FLAGS = [
  "currency",
  "supplierSells",
  "supplierBuys",
  "trade",
  "supplierPaidBy",
  "sharing",
  "networkCharge",
  "timeZone",
  "fee",
  "creditLimit",
  "floor",
  "cap",
  "standingCharge",
] as const satisfies readonly (keyof PriceFlags)[];

export type CancelFlag = Pick<TariffRequest, "cancelScheduled">;

export const CANCEL_OPTION = [
  "--cancel-scheduled",
  "cancel the policies that are scheduled for after the start",
] as const;

/** Adds the options that say when a change applies. */
export function withStartOptions(command: Command): Command {
  return command
    .option(
      "--from <time>",
      "local date or time of the change, such as 2027-01-01 or '2027-01-01 06:00' (default: as soon as possible)",
    )
    .option(...CANCEL_OPTION);
}

/** Adds the price options. A site has no choice of who pays the supplier, and a street no standing charge. */
export function withPriceOptions(command: Command, kind: "street" | "site" | "either"): Command {
  command
    .option("--currency <code>", "ISO 4217 code of the currency, such as EUR")
    .option(
      "--supplier-sells <price>",
      "price per kWh that homes pay the supplier, such as 0.32 or 32ct; repeat with times for time of use, such as 22:00-06:00=0.24 or weekend=0.24",
      collect,
    )
    .option("--supplier-buys <price>", "price per kWh that the supplier pays for exported energy", collect)
    .option(
      "--trade <price>",
      "price per kWh between neighbours, or halfway between the supplier's prices (at first: halfway)",
      collect,
    );
  if (kind !== "site")
    command.addOption(
      new Option(
        "--supplier-paid-by <who>",
        "each home under its own contract, or the street jointly (at first: homes)",
      ).choices(SUPPLIER_PAYERS),
    );
  command
    .option("--time-zone <name>", "IANA time zone of the prices (at first: this computer's)")
    .option("--fee <price>", "what a buyer pays per kWh on top of the trade price (at first: 0)")
    .option("--credit-limit <amount>", "how much a home may owe (at first: the price of about 2,500 kWh)")
    .option("--floor <price>", "lowest price per kWh that a vote, an auction or a dated price can set")
    .option("--cap <price>", "highest price per kWh that they can set");
  if (kind !== "street")
    command.option("--standing-charge <amount>", "what each flat of a site pays per day");
  return command;
}

/** Adds the options that say how shared energy leaves the supplier's bill. Each street answers for itself. */
export function withSharingOptions(command: Command): Command {
  const help =
    "how shared energy leaves the supplier's bill: behind one joint connection, in a registered community, or not yet; implies --supplier-paid-by";
  return command
    .addOption(new Option("--sharing <how>", help).choices(SHARING_CHOICES))
    .option(
      "--network-charge <price>",
      "network charges and taxes that a buyer in a community pays per shared kWh (at first: 0)",
    );
}

/** Returns true if any price option was given. */
export function hasPriceOptions(flags: PriceFlags): boolean {
  return PRICE_FLAGS.some((name) => flags[name] !== undefined);
}

/**
 * Returns the request that the price options describe.
 *
 * @throws AppError `TARIFF_REFUSED` if the times of a price cannot be read
 */
export function requestOf(flags: PriceFlags): TariffRequest {
  const { currency, timeZone, supplierPaidBy, fee, creditLimit, floor, cap, standingCharge } = flags;
  const terms = { currency, timeZone, supplierPaidBy, fee, creditLimit, floor, cap, standingCharge };
  return { ...terms, sharing: flags.sharing, networkCharge: flags.networkCharge, ...requestedPrices(flags) };
}

/**
 * Plans the policy for a request. A street without a time zone gets that of this computer.
 *
 * @throws AppError `TARIFF_REFUSED`, which names the option at fault
 */
export function plannedTariff(
  request: TariffRequest,
  street: TariffStreet,
  { env }: Pick<BaseDependencies, "env">,
): TariffPlan {
  if (street.mode === "islanded" && request.supplierPaidBy !== undefined)
    throw new AppError("TARIFF_REFUSED", {
      why: "an islanded street has no supplier",
      fix: "leave out --supplier-paid-by",
    });
  const chosen = request.timeZone ?? newestTariff(street.deployed)?.timeZone;
  const timeZone = chosen ?? machineTimeZone(env);
  const plan = planTariff({ ...request, timeZone }, street);
  if (plan.kind === "planned") {
    // Many gateways are set to UTC, in which the prices would not follow the local clock changes.
    if (chosen !== undefined || plan.policy.tariff.week.length === 1 || !/^(Etc\/)?UTC$/.test(timeZone))
      return plan;
    throw new AppError("TARIFF_REFUSED", {
      why: "the prices depend on the time of day, but this computer has no local time zone",
      fix: "add --time-zone, such as --time-zone Europe/Vienna or --time-zone UTC",
    });
  }
  const { field, fault, says } = plan;
  const option = field === "periods" || field === "weekendPeriods" ? null : optionOf(field);
  throw new AppError("TARIFF_REFUSED", {
    why: option === null || fault === "missing" ? says : `${option}: ${says}`,
    ...(fault === "needs-upgrade" && {
      fix: "run `edso admin upgrade` first, or use --supplier-paid-by homes",
    }),
    ...(fault === "too-large" && {
      fix: "use fewer periods, or sign a policy file that lists fewer members",
    }),
    ...(option !== null &&
      fault === "missing" && {
        fix: `add ${option}${field === "currency" ? ", such as --currency EUR" : ""}`,
      }),
  });
}
