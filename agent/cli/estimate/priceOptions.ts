/** The options that give `edso estimate` its prices: a policy file, or three prices. */
import { type Command, Option } from "commander";
import { type PolicyFile, policyFileSchema } from "../../config/policy/policySchema.ts";
import { MAX_PRICE } from "../../core/codec.ts";
import { coinsText, microCoinsOf, shortCoins } from "../../core/market/coins.ts";
import { HOUR_MS } from "../../estimate/meterData/series.ts";
import { usageError } from "../failures/cliError.ts";
import { checkedPolicy } from "../market/policyCheck.ts";
import { coinsOption } from "../options/values.ts";

const PRICE_FLAGS = {
  trade: "--trade",
  supplierSells: "--supplier-sells",
  supplierBuys: "--supplier-buys",
} as const;
/** Shorter intervals occur only in demonstrations, and a year of them would take hours to settle. */
const LEAST_INTERVAL_MS = 300_000;
/** In these currencies, no supplier charges {@link MOST_USUAL_PRICE} for a kWh. */
const DOLLAR_SIZED = ["EUR", "USD", "GBP", "CHF", "AUD", "CAD", "NZD"];
const MOST_USUAL_PRICE = 3_000_000n;

export type PriceFlags = Partial<
  Record<keyof typeof PRICE_FLAGS | "policy" | "fee" | "networkCharge" | "currency", string>
>;

/** The prices of an estimate. Without a policy file, the dates and the time zone of `file` have no meaning. */
export type Prices = {
  readonly file: PolicyFile;
  readonly policyPath: string | null;
  readonly currency: string | null;
  readonly networkCharge: bigint;
  readonly warnings: readonly string[];
};

export function withPriceOptions(command: Command): Command {
  const price = (flags: string, description: string) => new Option(flags, description).conflicts("policy");
  return command
    .optionsGroup("Prices:")
    .option("--policy <file>", "policy file with the tariff; its dates are ignored")
    .addOption(price("--trade <price>", "price per kWh between neighbours"))
    .addOption(price("--supplier-sells <price>", "price per kWh that a home pays the supplier"))
    .addOption(price("--supplier-buys <price>", "price per kWh that a home receives for feeding in"))
    .addOption(price("--fee <price>", "the street's fee per shared kWh (default: 0)"))
    .option(
      "--network-charge <price>",
      "network charges and taxes that the buyer pays per shared kWh (default: 0)",
    )
    .option("--currency <code>", "currency of the prices, such as EUR (default: the policy's)");
}

/**
 * Reads the policy file, or builds a policy from the price options.
 *
 * @throws CliError `CLI_USAGE`, `POLICY_REFUSED`; ConfigError `POLICY_FILE_…`
 */
export function pricesOf(flags: PriceFlags): Prices {
  const checked = flags.policy === undefined ? null : checkedPolicy(flags.policy);
  const file = checked?.file ?? policyFromFlags(flags);
  const intervalMs = file.intervalSeconds * 1_000;
  if (intervalMs < LEAST_INTERVAL_MS || HOUR_MS % intervalMs !== 0)
    throw usageError(
      `the policy has intervals of ${file.intervalSeconds} s`,
      "for an estimate, set intervalSeconds to 300, 900, 1800 or 3600",
    );
  const networkCharge = coinsOption("--network-charge", flags.networkCharge ?? "0", {
    least: 0n,
    most: MAX_PRICE,
  });
  const currency = currencyOf(flags.currency, checked?.compiled[0]?.tariff?.currency ?? null);
  return {
    file,
    policyPath: flags.policy ?? null,
    currency,
    networkCharge,
    warnings: priceWarnings(file, networkCharge, currency),
  };
}

function policyFromFlags(flags: PriceFlags): PolicyFile {
  const entries = Object.entries(PRICE_FLAGS).map(
    ([name, flag]) => [name, flag, flags[name as keyof typeof PRICE_FLAGS]] as const,
  );
  const missing = entries.filter(([, , text]) => text === undefined).map(([, flag]) => flag);
  if (missing.length > 0)
    throw usageError(
      missing.length === entries.length ? "no prices were given" : `missing ${missing.join(" and ")}`,
      "give --policy FILE, or three prices per kWh, such as --trade 0.18 --supplier-sells 0.30 --supplier-buys 0.08",
    );
  const prices = Object.fromEntries(
    entries.map(([name, flag, text = ""]) => [
      name,
      coinsText(coinsOption(flag, text, { least: -MAX_PRICE, most: MAX_PRICE })),
    ]),
  );
  return policyFileSchema.parse({
    microgrid: "estimate",
    version: 1,
    timeZone: "UTC",
    from: "2000-01-01",
    to: "2000-01-02",
    tariff: [{ from: "00:00", ...prices }],
    floor: prices.trade,
    cap: prices.trade,
    creditLimit: 0,
    fee: coinsText(coinsOption("--fee", flags.fee ?? "0", { least: 0n, most: MAX_PRICE })),
    carbonRate: 0,
  });
}

function currencyOf(flag: string | undefined, ofPolicy: string | null): string | null {
  if (flag === undefined) return ofPolicy;
  const code = flag.toUpperCase();
  if (!Intl.supportedValuesOf("currency").includes(code))
    throw usageError(
      `invalid --currency ${JSON.stringify(flag)}`,
      "use an ISO 4217 code, such as EUR, GBP or USD",
    );
  if (ofPolicy !== null && ofPolicy !== code)
    throw usageError(`the policy's prices are in ${ofPolicy}, not in ${code}`, "leave out --currency");
  return code;
}

/** Warns of prices that are probably in cents, per MWh, or given to the wrong option. */
function priceWarnings(file: PolicyFile, networkCharge: bigint, currency: string | null): readonly string[] {
  const entries = [...file.tariff, ...(file.weekendTariff ?? [])];
  const all = entries.flatMap(({ trade, supplierSells, supplierBuys }) => [
    trade,
    supplierSells,
    supplierBuys,
  ]);
  const high = [...all.map(microCoinsOf), microCoinsOf(file.fee), networkCharge].find(
    (price) => price >= MOST_USUAL_PRICE,
  );
  return [
    high !== undefined &&
      (currency === null || DOLLAR_SIZED.includes(currency)) &&
      `A price of ${shortCoins(high)} per kWh is unusually high. If it is in cents, divide it by 100, and if it is per MWh, by 1000.`,
    entries.some(
      ({ supplierSells, supplierBuys }) => microCoinsOf(supplierSells) < microCoinsOf(supplierBuys),
    ) && "The supplier pays more for energy than it charges. Check that its two prices are not swapped.",
  ].filter((warning) => warning !== false);
}
