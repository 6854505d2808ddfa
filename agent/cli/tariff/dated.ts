/** `edso tariff dated`: lets prices follow a market, and names the gateway that publishes the market's prices. */

import { Command, Option } from "commander";
import type { StatusView } from "../../api/status.ts";
import type { Signing } from "../../app/admin/signingStreet.ts";
import { AppError } from "../../app/failures/appError.ts";
import { type DatedFlags, requestedTerms } from "../../app/prices/datedTerms.ts";
import { policyBefore } from "../../app/prices/tariffWarnings.ts";
import type { TariffRequest, TariffStreet } from "../../config/policy/tariffRequest.ts";
import { OPEN_ZONES } from "../../core/market/biddingZones.ts";
import { sortedByStart } from "../../core/market/policy.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { nearest } from "../../input/nearest.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { changeTariff, type TariffSigningFlags, withTariffSigning } from "./changeTariff.ts";

type Flags = TariffSigningFlags &
  DatedFlags &
  Pick<TariffRequest, "floor" | "cap"> & { readonly publisher?: string; readonly off?: boolean };

const TERMS = ["zone", "publisher", "supplierSells", "supplierBuys", "trade"];

export function datedCommand(dependencies: CliDependencies): Command {
  const command = new Command("dated")
    .description("let prices follow a market; whatever you leave out stays as it is")
    .option(
      "--zone <zone>",
      `bidding zone whose day-ahead prices are fetched daily: ${[...OPEN_ZONES.keys()].join(", ")}; or none, to import files (at first: none)`,
    )
    .option("--publisher <name>", "gateway that signs the market prices (at first: this one)")
    .option(
      "--supplier-sells <formula>",
      "price that homes pay the supplier, such as 'market * 1.2 + 0.15'; or weekly, to keep the weekly tariff (at first: weekly)",
    )
    .option("--supplier-buys <formula>", "price that the supplier pays for exported energy, in the same form")
    .option("--trade <formula>", "price between neighbours, in the same form or halfway (at first: halfway)")
    .option("--floor <price>", "lowest dated price per kWh (at first: minus twice the highest weekly price)")
    .option("--cap <price>", "highest dated price per kWh (at first: four times the highest weekly price)")
    .addOption(new Option("--off", "end dated prices, and return to the weekly tariff").conflicts(TERMS));
  return withTariffSigning(command).action(async (flags: Flags) => {
    const status = await agentOf(flags, dependencies).status();
    const outcome =
      flags.off === true
        ? "the weekly tariff applies from the start of this policy"
        : "once this is in a block, the publisher fetches the zone's prices or accepts `edso tariff import`";
    await changeTariff(
      flags,
      dependencies,
      (street, signing) => requestOf(flags, street, signing, status),
      outcome,
    );
  });
}

function requestOf(flags: Flags, street: TariffStreet, signing: Signing, status: StatusView): TariffRequest {
  const { floor, cap } = flags;
  const inOrder = sortedByStart(street.deployed.map((policy) => ({ policy })));
  if (flags.off === true) {
    if (inOrder.some(({ to, tariff }) => tariff?.dated && to > street.earliest))
      return { floor, cap, dated: null };
    throw new AppError("TARIFF_REFUSED", {
      why: "the street has no dated prices",
      fix: "nothing needs to change",
    });
  }
  const tariff = (flags.from === undefined ? policyBefore(street, street.earliest) : inOrder.at(-1))?.tariff;
  if (tariff === undefined || tariff.week.length === 0)
    throw new AppError("TARIFF_REFUSED", {
      why: "dated prices need a currency and a weekly tariff, which applies when a market price is missing",
      fix: "run `edso tariff set` first",
    });
  const publisher = publisherOf(
    flags.publisher ?? tariff.dated?.publisher ?? status.address,
    signing,
    status,
  );
  const hasSupplier = street.mode === "grid-tied";
  return { floor, cap, dated: requestedTerms(flags, tariff, { publisher, hasSupplier }) };
}

function publisherOf(wanted: string, { charter }: Signing, status: StatusView): MemberId {
  // The metering points of a site are members too, but they cannot sign prices.
  const gateways = charter.members.filter(
    ({ name, address }) =>
      status.address.startsWith(`${address}.`) || status.neighbours.some((one) => one.name === name),
  );
  const found = gateways.find(({ name, address }) => wanted === name || wanted.split(".")[0] === address);
  if (found !== undefined) return found.address as MemberId;
  const names = gateways.map(({ name }) => name);
  throw new AppError("TARIFF_REFUSED", {
    why: `the publisher "${wanted}" is not a gateway of this street`,
    fix: `add --publisher with a gateway's name, such as ${nearest(wanted, names) ?? names[0]}`,
  });
}
