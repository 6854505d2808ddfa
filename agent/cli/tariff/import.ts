/** `edso tariff import`: reads market prices from a file, shows them, and queues them on the publisher's gateway. */

import { Command, Option } from "commander";
import type { LocalApi } from "../../api/endpoints.ts";
import type { QueueRequest } from "../../api/priceQueue.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { PRICE_UNITS, type PriceUnit } from "../../app/prices/priceFile/column.ts";
import { type PriceFileOptions, readPriceFile } from "../../app/prices/priceFile/readPriceFile.ts";
import { tariffStreetOf } from "../../app/prices/tariffStreet.ts";
import { greatest } from "../../core/integers.ts";
import { sortedByStart } from "../../core/market/policy.ts";
import { type PriceSpan, seriesOfSpans } from "../../core/market/priceSpans.ts";
import { isTimeZone, timeZoneFix } from "../../input/localTime.ts";
import { fixedZone, type Zone, zoneNamed } from "../../input/timestamps.ts";
import { DATE_ORDERS, type DateOrder } from "../../input/valueParsers.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { startText } from "../shared/prices/tariffLines.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { print } from "../shared/terminal/print.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type ImportStreet, planImport } from "./importPlan.ts";

type ImportFlags = AgentFlags & {
  readonly column?: string;
  readonly unit?: PriceUnit;
  readonly fileTimeZone?: string;
  readonly dates?: DateOrder;
  readonly all?: boolean;
  readonly yes?: boolean;
};

export function importCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command("import"), "publish the market prices in a CSV file as dated prices")
    .argument("<file>", "CSV or xlsx file with a time and a market price in each row")
    .option("--column <heading>", "heading or number of the column with the prices, if there are several")
    .addOption(
      new Option(
        "--unit <unit>",
        "currency per MWh or kWh, or cents per kWh (default: from the heading)",
      ).choices(PRICE_UNITS),
    )
    .option(
      "--file-time-zone <zone>",
      "time zone or UTC offset of the times (default: from the file, or the street's)",
    )
    .addOption(
      new Option("--dates <order>", "order of day and month, if it is ambiguous").choices(DATE_ORDERS),
    )
    .option("--all", "show every price, instead of each day's lowest and highest")
    .option("--yes", "sign without asking")
    .action((path: string, flags: ImportFlags) => importPrices(path, flags, dependencies));
}

/** Returns the request that queues the prices. */
export function queueRequestOf(spans: readonly PriceSpan[], intervalMs: number): QueueRequest {
  const series = seriesOfSpans(spans, intervalMs);
  return { series: series.map(({ from, step, prices }) => ({ from, step, prices: prices.map(String) })) };
}

async function importPrices(path: string, flags: ImportFlags, dependencies: BaseDependencies): Promise<void> {
  const { terminal } = dependencies;
  const fileZone = zoneOf(flags.fileTimeZone);
  const agent = agentOf(flags, dependencies);
  const street = await publishingStreet(agent);
  const file = await readPriceFile(path, { ...flags, ...street, fileZone });
  const { spans, shown } = planImport(file, street, flags.all === true);
  if (flags.json !== true)
    terminal.out(wrapped(shown.map((line) => `${escapeControls(line)}\n`).join(""), terminal.columns));
  if (!(await isConfirmed(terminal, "Sign this?", flags)))
    throw new AppError("SIGNING_UNCONFIRMED", {
      why: flags.json === true ? "--json asks no questions" : "the answer was not yes",
    });
  const queued = await agent.queuePrices(queueRequestOf(spans, street.intervalMs));
  const [from, to] = [queued.from, queued.to].map((at) => startText(at, street.timeZone, street.intervalMs));
  const lines = [
    `Queued the prices from ${from} to ${to}.`,
    "This gateway signs them up to four days ahead. `edso tariff show --upcoming` lists them after the next block.",
  ];
  print(flags, dependencies, { ...queued, shown }, () => `${lines.join("\n")}\n`);
}

/**
 * Returns the street, if a current or scheduled policy names this gateway as the publisher.
 *
 * @throws AppError `PRICES_NOT_PUBLISHER`
 */
async function publishingStreet(
  agent: LocalApi,
): Promise<ImportStreet & Pick<PriceFileOptions, "usualPrice" | "zones">> {
  const [view, status, { members }] = await Promise.all([agent.tariff(), agent.status(), agent.charter()]);
  const [self = ""] = status.address.split(".");
  const street = tariffStreetOf(view, Date.parse(status.now));
  const inOrder = sortedByStart(street.deployed.map((policy) => ({ policy })));
  const current = Math.max(
    0,
    inOrder.findLastIndex(({ from }) => from <= street.earliest),
  );
  const tariffs = inOrder.slice(current).flatMap(({ tariff }) => (tariff?.dated ? tariff : []));
  const own = tariffs.find(({ dated }) => dated?.publisher === self);
  if (own !== undefined) {
    const usualPrice = greatest(
      0n,
      ...own.week.flatMap(({ trade, supplierSells }) => [trade, supplierSells]),
    );
    const zones = tariffs.flatMap(({ dated }) => (dated?.publisher === self ? [dated.zone] : []));
    return {
      ...street,
      // While a policy names no zone, the street may follow any market.
      zones: zones.every((zone) => zone !== null) ? [...new Set(zones)] : [],
      hourlyPrices: view.hourlyPrices === true,
      publisher: self,
      currency: own.currency,
      timeZone: own.timeZone,
      usualPrice,
    };
  }
  const other = tariffs.at(-1)?.dated?.publisher;
  if (other === undefined)
    throw new AppError("PRICES_NOT_PUBLISHER", {
      why: "the street has no terms for dated prices",
      fix: "set them with `edso tariff dated`, and wait until that change is in a block",
    });
  const name = members.find(({ address }) => address === other)?.name ?? other;
  throw new AppError("PRICES_NOT_PUBLISHER", {
    why: `the publisher is ${name}`,
    fix: `run this command on the gateway of ${name}`,
  });
}

function zoneOf(name: string | undefined): Zone | undefined {
  if (name === undefined) return undefined;
  const zone = fixedZone(name) ?? (isTimeZone(name) ? zoneNamed(name) : null);
  if (zone !== null) return zone;
  throw usageError(
    `--file-time-zone "${name}" is not a time zone`,
    `${timeZoneFix(name)}, or an offset such as +01:00`,
  );
}
