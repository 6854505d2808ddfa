/** The options of `edso region prices` for the terms that the Regulator's report uses: fuel, CO₂ and target mix. */
import { type Command, Option } from "commander";
import { usageError } from "../../../app/failures/appError.ts";
import { collect } from "../../../cli/shared/options/values.ts";
import { byFuel } from "../../../config/policy/compileTariff.ts";
import type { TariffRequest, TariffStreet } from "../../../config/policy/tariffRequest.ts";
import { FUELS, type Fuel } from "../../../core/membership/enrolment.ts";
import type { Policy } from "../../../core/membership/policy.ts";
import { FOSSIL_FUELS } from "../../../core/membership/validatePolicy.ts";

/** Options that {@link withMixOptions} adds. */
export type MixFlags = {
  readonly supplierFuel?: Fuel | undefined;
  readonly emissionFactor?: readonly string[] | undefined;
  readonly targetMix?: readonly string[] | undefined;
};

export const MIX_FLAGS = ["supplierFuel", "emissionFactor", "targetMix"] as const;

/** No fuel emits this much, so a larger number is in another unit. */
const MAX_GRAMS_PER_KWH = 5_000;
const WHOLE_PERMILLE = 1_000;

export function withMixOptions(command: Command): Command {
  const supplierFuel = new Option(
    "--supplier-fuel <fuel>",
    "source of the supplier's energy (at first: grid-mix)",
  );
  return command
    .addOption(supplierFuel.choices(FUELS))
    .option(
      "--emission-factor <fuel=grams>",
      `grams of CO₂ per kWh of ${FOSSIL_FUELS.join(" or ")}, such as grid-mix=380; repeat for the other fuel`,
      collect,
    )
    .option(
      "--target-mix <shares>",
      "target share of each fuel in percent, such as solar=40,wind=10, or none; replaces the whole target",
      collect,
    );
}

/**
 * Returns the part of a request that the options describe.
 *
 * @throws AppError `CLI_USAGE`
 */
export function mixRequestOf({ supplierFuel, emissionFactor, targetMix }: MixFlags): TariffRequest {
  return {
    supplierFuel,
    carbonGrams: emissionFactor && factorsOf(emissionFactor),
    // A target by time of day would take precedence over the new one.
    ...(targetMix && { mixTarget: targetOf(targetMix), mix: [] }),
  };
}

/** Warns where these terms change more than the report, or leave the report incomplete. */
export function mixWarnings(
  request: TariffRequest,
  policy: Policy,
  { mode }: TariffStreet,
): readonly string[] {
  const { carbon, supplierFuel } = policy;
  const setsCarbon = request.supplierFuel !== undefined || request.carbonGrams !== undefined;
  const isUnrated =
    mode === "grid-tied" &&
    FOSSIL_FUELS.includes(supplierFuel) &&
    !carbon.grams.some(([fuel]) => fuel === supplierFuel);
  return [
    setsCarbon && carbon.rate > 0n && "The street charges for CO₂, so these terms change what its homes pay.",
    request.mixTarget !== undefined &&
      policy.reachMix === true &&
      "The street's market steers towards its target mix, so the new target changes its trades.",
    (setsCarbon || request.mixTarget !== undefined) &&
      isUnrated &&
      `The supplier's energy has no emission factor. Add --emission-factor ${supplierFuel}=GRAMS.`,
  ].flatMap((says) => (says === false ? [] : [`warning: ${says}`]));
}

function factorsOf(values: readonly string[]): Policy["carbon"]["grams"] {
  return amountsOf("--emission-factor", values, FOSSIL_FUELS, {
    read: (text) => (/^\d{1,4}$/.test(text) && Number(text) <= MAX_GRAMS_PER_KWH ? Number(text) : null),
    fix: `give whole grams per kWh up to ${MAX_GRAMS_PER_KWH}, such as grid-mix=380; only ${FOSSIL_FUELS.join(" and ")} have a factor`,
  });
}

function targetOf(values: readonly string[]): Policy["mixTarget"] {
  if (values.join() === "none") return [];
  const target = amountsOf("--target-mix", values, FUELS, {
    read: (text) => (/^\d{1,3}(\.\d)? ?%?$/.test(text) ? Math.round(Number.parseFloat(text) * 10) : null),
    fix: `give percentages with at most one decimal, such as solar=40,wind=12.5; the fuels are ${FUELS.join(", ")}`,
  });
  const total = target.reduce((sum, [, permille]) => sum + permille, 0);
  if (total <= WHOLE_PERMILLE) return target;
  throw usageError(`the shares of --target-mix add up to ${total / 10} %`, "give at most 100 % in all");
}

/** Reads lists of `fuel=amount`, and returns the amounts in the order that a policy needs. */
function amountsOf(
  option: string,
  values: readonly string[],
  fuels: readonly Fuel[],
  { read, fix }: { readonly read: (text: string) => number | null; readonly fix: string },
): readonly (readonly [Fuel, number])[] {
  const amounts: Partial<Record<Fuel, number>> = {};
  for (const entry of values.flatMap((value) => value.split(","))) {
    const [name, text = "", ...rest] = entry.split("=").map((part) => part.trim());
    const fuel = fuels.find((one) => one === name);
    const amount = read(text);
    if (fuel === undefined || amount === null || rest.length > 0)
      throw usageError(`${option} ${JSON.stringify(entry)} is not valid`, fix);
    if (amounts[fuel] !== undefined) throw usageError(`${option} names ${fuel} twice`, "name each fuel once");
    amounts[fuel] = amount;
  }
  return byFuel(amounts);
}
