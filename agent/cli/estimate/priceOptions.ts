/** The options that give `edso estimate` its prices: a policy file, or three prices. */
import { type Command, Option } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import type { Scheme } from "../../app/operator/schemes/schemes.ts";
import { type PolicyFile, policyFileSchema } from "../../config/policy/policySchema.ts";
import { floorDivided } from "../../core/integers.ts";
import { coinsText, microCoinsOf, shortCoins } from "../../core/market/coins.ts";
import { PRICE_NAMES, type PriceName } from "../../core/membership/tariff.ts";
import { HOUR_MS } from "../../core/units.ts";
import { isCurrency, isUsualPrice, readPrice } from "../../input/writtenAmount.ts";
import { checkedPolicy } from "../market/policyCheck.ts";

const PRICE_FLAGS = {
  trade: "--trade",
  supplierSells: "--supplier-sells",
  supplierBuys: "--supplier-buys",
} as const;
/** Shorter intervals occur only in demonstrations, and a year of them would take hours to settle. */
const LEAST_INTERVAL_MS = 300_000;

export type PriceFlags = Partial<Record<PriceName | "policy" | "fee" | "networkCharge" | "currency", string>>;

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
    .addOption(
      price("--trade <price>", "price per kWh between neighbours, or halfway between the supplier's prices"),
    )
    .addOption(
      price("--supplier-sells <price>", "price per kWh that a home pays the supplier, such as 0.32 or 32ct"),
    )
    .addOption(price("--supplier-buys <price>", "price per kWh that a home receives for feeding in"))
    .addOption(price("--fee <price>", "the street's fee per shared kWh (default: 0)"))
    .option(
      "--network-charge <price>",
      "network charges and taxes that the buyer pays per shared kWh (default: 0)",
    )
    .option(
      "--currency <code>",
      "currency of the prices, such as EUR (default: the policy's, or the scheme's)",
    );
}

/**
 * Reads the policy file, or builds a policy from the price options. A scheme sets the interval, and the currency
 * if nothing else does.
 *
 * @throws AppError `CLI_USAGE`, `POLICY_REFUSED`; ConfigError `POLICY_FILE_…`
 */
export function pricesOf(flags: PriceFlags, scheme: Scheme | null): Prices {
  const { file: policy, ambiguous } =
    flags.policy === undefined ? { file: null, ambiguous: [] } : checkedPolicy(flags.policy);
  const currency = currencyOf(flags.currency, policy?.currency ?? null) ?? scheme?.currency ?? null;
  const given = policy ?? policyFromFlags(flags, currency);
  const file = scheme === null ? given : { ...given, intervalSeconds: scheme.intervalMs / 1_000 };
  const intervalMs = file.intervalSeconds * 1_000;
  if (intervalMs < LEAST_INTERVAL_MS || HOUR_MS % intervalMs !== 0)
    throw usageError(
      `the policy has intervals of ${file.intervalSeconds} s`,
      "for an estimate, set intervalSeconds to 300, 900, 1800 or 3600",
    );
  const networkCharge = chargeOption("--network-charge", flags.networkCharge, currency);
  return {
    file,
    policyPath: flags.policy ?? null,
    currency,
    networkCharge,
    warnings: [...ambiguous, ...priceWarnings(file, networkCharge, currency)],
  };
}

function policyFromFlags(flags: PriceFlags, currency: string | null): PolicyFile {
  const missing = PRICE_NAMES.filter((name) => flags[name] === undefined).map((name) => PRICE_FLAGS[name]);
  if (missing.length > 0)
    throw usageError(
      missing.length === PRICE_NAMES.length ? "no prices were given" : `missing ${missing.join(" and ")}`,
      "give --policy FILE, or three prices per kWh, such as --trade 0.18 --supplier-sells 0.30 --supplier-buys 0.08",
    );
  const price = (name: PriceName) => priceOption(PRICE_FLAGS[name], flags[name] ?? "", currency);
  const sells = price("supplierSells");
  const buys = price("supplierBuys");
  const trade = coinsText(flags.trade === "halfway" ? floorDivided(sells + buys, 2n) : price("trade"));
  return policyFileSchema.parse({
    microgrid: "estimate",
    version: 1,
    timeZone: "UTC",
    from: "2000-01-01",
    to: "2000-01-02",
    tariff: [{ from: "00:00", trade, supplierSells: coinsText(sells), supplierBuys: coinsText(buys) }],
    floor: trade,
    cap: trade,
    creditLimit: 0,
    fee: coinsText(chargeOption("--fee", flags.fee, currency)),
    carbonRate: 0,
  });
}

function priceOption(option: string, text: string, currency: string | null): bigint {
  const read = readPrice(text, currency ?? "");
  if (read.kind === "read") return read.micro;
  if (read.fault === "other-currency" && currency === null)
    throw usageError(
      `${option} names a currency, but --currency is missing`,
      "add --currency with a code such as EUR",
    );
  throw usageError(
    `${option}: ${read.says}`,
    text.includes("=")
      ? "for prices by time of day, use --policy"
      : "give a price per kWh, such as 0.32 or 32ct",
  );
}

function chargeOption(option: string, text: string | undefined, currency: string | null): bigint {
  const charge = priceOption(option, text ?? "0", currency);
  if (charge < 0n) throw usageError(`${option} is negative`, "give a price per kWh of 0 or more");
  return charge;
}

function currencyOf(flag: string | undefined, ofPolicy: string | null): string | null {
  if (flag === undefined) return ofPolicy;
  const code = flag.toUpperCase();
  if (!isCurrency(code))
    throw usageError(
      `invalid --currency ${JSON.stringify(flag)}`,
      "use an ISO 4217 code, such as EUR, GBP or USD",
    );
  if (ofPolicy !== null && ofPolicy !== code)
    throw usageError(`the policy's prices are in ${ofPolicy}, not in ${code}`, "leave out --currency");
  return code;
}

/**
 * Warns of prices that are probably in cents, per MWh, or given to the wrong option.
 * Without a currency, it assumes one of the size of the euro.
 */
function priceWarnings(file: PolicyFile, networkCharge: bigint, currency: string | null): readonly string[] {
  const entries = [...file.tariff, ...(file.weekendTariff ?? [])];
  const all = entries.flatMap(({ trade, supplierSells, supplierBuys }) => [
    trade,
    supplierSells,
    supplierBuys,
  ]);
  const high = [...all.map(microCoinsOf), microCoinsOf(file.fee), networkCharge].find(
    (price) => !isUsualPrice(price, currency ?? "EUR"),
  );
  return [
    high !== undefined &&
      `A price of ${shortCoins(high)} per kWh is unusually high. If it is in cents, divide it by 100, and if it is per MWh, by 1000.`,
    entries.some(
      ({ supplierSells, supplierBuys }) => microCoinsOf(supplierSells) < microCoinsOf(supplierBuys),
    ) && "The supplier pays more for energy than it charges. Check that its two prices are not swapped.",
  ].filter((warning) => warning !== false);
}
