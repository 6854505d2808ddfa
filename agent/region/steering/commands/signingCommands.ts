/** `edso region prices|name-supplier|deficit|request-feed-in|deploy`: sign for many streets in one step. */
import { Command } from "commander";
import { usageError } from "../../../app/failures/appError.ts";
import { publicKeyOption } from "../../../cli/shared/options/authority.ts";
import {
  hasPriceOptions,
  withPriceOptions,
  withStartOptions,
} from "../../../cli/shared/prices/priceOptions.ts";
import { print } from "../../../cli/shared/terminal/print.ts";
import type { RegionDependencies } from "../../cli/dependencies.ts";
import { MIX_FLAGS, withMixOptions } from "../signing/mixOptions.ts";
import { type Plan, submitPlan } from "../signing/plan.ts";
import { planDeploying, submitDeploying } from "../signing/planDeploying.ts";
import { planShares, planSupplierKey } from "../signing/planInstructions.ts";
import { type PriceOptions, planPrices } from "../signing/planPrices.ts";
import { type Session, streetCount } from "../signing/session.ts";
import { leftOutLines, statesText, textOf } from "./deploymentLines.ts";
import { type EnergyFlags, energyTermsOf, priceOption, withEnergyOptions } from "./energyOptions.ts";
import {
  confirmPlan,
  type Party,
  type SigningFlags,
  sessionOf,
  withRegulatorKey,
  withSigningOptions,
} from "./signingOptions.ts";

export function pricesCommand(dependencies: RegionDependencies): Command {
  const command = withStartOptions(withMixOptions(withPriceOptions(new Command(), "either")));
  return withRegulatorKey(
    withSigningOptions(command, "Regulator"),
    "a former Regulator whose policies to build on",
  ).action((flags: SigningFlags & PriceOptions) => {
    if (!hasPriceOptions(flags) && MIX_FLAGS.every((name) => flags[name] === undefined))
      throw usageError(
        "no price or other term was given",
        "add what should change, such as --supplier-sells 0.32",
      );
    return sign(flags, "Regulator", dependencies, (session) => planPrices(session, flags));
  });
}

export function nameSupplierCommand(dependencies: RegionDependencies): Command {
  return withSigningOptions(new Command(), "Regulator")
    .argument("<key>", "public key printed by `edso admin supplier-key`")
    .action((text: string, flags: SigningFlags) => {
      const key = publicKeyOption("the key", text, "supplier-key");
      return sign(flags, "Regulator", dependencies, (session) => planSupplierKey(session, key));
    });
}

export function deficitCommand(dependencies: RegionDependencies): Command {
  const command = withEnergyOptions(new Command(), "that the supplier lacks")
    .option("--sells <price>", "price per kWh at which it sells in the period, if lower than the policy's")
    .option("--buys <price>", "price per kWh at which it buys in the period, if higher than the policy's");
  return withSigningOptions(command, "supplier").action(
    (flags: SigningFlags & EnergyFlags & { readonly sells?: string; readonly buys?: string }) => {
      return sign(flags, "supplier", dependencies, (session) => {
        const { time, ...terms } = energyTermsOf(flags, session.settings, dependencies);
        const stated = (option: string, text?: string) =>
          text === undefined ? null : priceOption(option, text, session.settings.currency).toString();
        const prices = {
          sellsMicroPerKwh: stated("--sells", flags.sells),
          buysMicroPerKwh: stated("--buys", flags.buys),
        };
        return planShares(session, { kind: "deficit", ...terms, ...prices }, time);
      });
    },
  );
}

export function requestFeedInCommand(dependencies: RegionDependencies): Command {
  const command = withEnergyOptions(new Command(), "to ask for").requiredOption(
    "--price <price>",
    "price per kWh that the supplier pays for it, such as 0.35 or 35ct",
  );
  return withSigningOptions(command, "Regulator").action(
    (flags: SigningFlags & EnergyFlags & { readonly price: string }) => {
      return sign(flags, "Regulator", dependencies, (session) => {
        const { time, ...terms } = energyTermsOf(flags, session.settings, dependencies);
        if (terms.energyWh === 0) throw usageError("--energy is 0", "ask for at least 1Wh");
        const price = priceOption("--price", flags.price, session.settings.currency);
        if (price < 0n) throw usageError("--price is negative", "give the price that the households earn");
        return planShares(session, { kind: "feed-in", ...terms, priceMicroPerKwh: price.toString() }, time);
      });
    },
  );
}

export function deployCommand(dependencies: RegionDependencies): Command {
  return withRegulatorKey(
    withSigningOptions(new Command(), null),
    "a successor of the Regulator in the genesis",
  ).action(async (flags: SigningFlags) => {
    const session = await sessionOf(flags, null, dependencies);
    const plan = await planDeploying(session);
    await confirmPlan(flags, dependencies, plan);
    print(flags, dependencies, await submitDeploying(session, plan), ({ streets, leftOut }) =>
      textOf([
        ...leftOutLines({ leftOut: leftOut.slice(plan.leftOut.length) }),
        streets + leftOut.length === 0
          ? "Nothing waits for the GridAdmin's signature."
          : `Deployed to ${streetCount(streets)}. \`edso region deployments\` shows who has taken it.`,
      ]),
    );
  });
}

async function sign(
  flags: SigningFlags,
  party: Party,
  dependencies: RegionDependencies,
  planFor: (session: Session) => Promise<Plan>,
): Promise<void> {
  const session = await sessionOf(flags, party, dependencies);
  const plan = await planFor(session);
  const undeployed = plan.planned.filter(({ admin }) => admin === null).map(({ name }) => name);
  const isPartial = undeployed.length > 0 && (flags.adminKey ?? flags.adminKeys) !== undefined;
  const note = `note: the GridAdmin's key was not given, or must first sign an earlier deployment, for ${undeployed.join(", ")}`;
  await confirmPlan(flags, dependencies, isPartial ? { ...plan, shown: [...plan.shown, note] } : plan);
  print(flags, dependencies, await submitPlan(session, plan), ({ deployment, leftOut }) => {
    if (deployment === null) return "Nothing was signed.\n";
    const { id, streets } = deployment;
    return textOf([
      ...leftOutLines({ leftOut: leftOut.slice(plan.leftOut.length) }),
      `deployment ${id}: ${statesText(deployment)}`,
      streets.signed + streets.overtaken > 0
        ? "next: the GridAdmin runs `edso region deploy`"
        : `next: \`edso region deployments ${id}\` shows who has taken it`,
    ]);
  });
}
