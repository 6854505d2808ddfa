/**
 * Checks that the settings of a policy file are consistent with each other. Each fault is reported at its
 * key.
 */

import { MAX_PRICE } from "../../core/codec.ts";
import { coinsWithUnit, microCoinsOf, shortCoins } from "../../core/market/coins.ts";
import { isMemberId, validateMemberReference } from "../../core/membership/address.ts";
import { isCommunity } from "../../core/membership/sharing.ts";
import { MAX_WEEKLY_PRICES, PRICE_NAMES } from "../../core/membership/tariff.ts";
import { intervalFrom } from "../../input/calendar.ts";
import { isNamedTimeZone, LocalTime, timeZoneFix } from "../../input/localTime.ts";
import { isUsualPrice } from "../../input/writtenAmount.ts";
import type { FileGrammar } from "../settings/yamlFile.ts";
import { payerOfFile, weekOfFile } from "./compileTariff.ts";
import type { PolicyFile } from "./policySchema.ts";

/**
 * Maximum length of a policy in intervals. It allows more than ten years of 15-minute intervals, or a month
 * of one-second intervals.
 */
const MAX_INTERVALS = 3_000_000;
const TARIFFS = ["tariff", "weekendTariff"] as const;
const NEED_CURRENCY = ["supplierPaidBy", "sharing", "mixByTime", "datedPrices"] as const;
const WHOLE_PERMILLE = 1_000;

type Faults = ReturnType<FileGrammar<PolicyFile>["rules"]>;

/** An amount of money as written in the file, with the path of its key. */
export type PlacedCoins = { readonly path: readonly PropertyKey[]; readonly coins: string };

export function policyFileFaults(file: PolicyFile): Faults {
  return [
    ...TARIFFS.flatMap((key) => tariffFaults(key, file[key] ?? [])),
    ...tariffFaults("mixByTime", file.mixByTime ?? []),
    ...pricesOf(file).flatMap((price) => priceFaults(price, file.currency)),
    ...currencyFaults(file),
    ...sharingFaults(file),
  ];
}

/**
 * Returns the faults that prevent a policy from being compiled. Scripts expect these to be reported as usage
 * errors.
 */
export function compileFaults(file: PolicyFile): Faults {
  return [...periodFaults(file), ...memberFaults(file), ...publisherFaults(file)];
}

/** Returns the intervals `[from, to)` in which the policy applies. */
export function policyPeriod({ timeZone, intervalSeconds, from, to }: PolicyFile) {
  const time = new LocalTime(timeZone);
  const intervalOf = (local: string) => intervalFrom(time.instantOf(local), intervalSeconds * 1_000);
  return { from: intervalOf(from), to: intervalOf(to) };
}

/** Returns every price in a policy file. */
export function pricesOf(file: PolicyFile): readonly PlacedCoins[] {
  const ofTariffs = TARIFFS.flatMap((key) =>
    (file[key] ?? []).flatMap(({ from: _, ...prices }, index) =>
      Object.entries(prices).map(([name, coins]) => ({ path: [key, index, name], coins })),
    ),
  );
  const others = (["floor", "cap", "fee", "networkCharge", "carbonRate"] as const).flatMap((key) => {
    const coins = file[key];
    return coins === undefined ? [] : [{ path: [key], coins }];
  });
  const markups = PRICE_NAMES.flatMap((name) => {
    const coins = file.datedPrices?.[name]?.markup;
    return coins === undefined ? [] : [{ path: ["datedPrices", name, "markup"], coins }];
  });
  return [...ofTariffs, ...markups, ...others];
}

function periodFaults(file: PolicyFile): Faults {
  const { from, to } = policyPeriod(file);
  if (to <= from)
    return fault(["to"], `leaves no interval after the start, ${file.from}`, "set it to a time after from");
  // The limit bounds the work of listing price steps, which a policy with a currency does not have.
  if (to - from <= MAX_INTERVALS || file.currency !== undefined) return [];
  return fault(
    ["to"],
    `makes the policy ${to - from} intervals long, but the maximum is ${MAX_INTERVALS}`,
    "split it into several policies",
  );
}

/** Checks that a tariff starts at midnight and that its times are strictly increasing. */
function tariffFaults(key: string, entries: readonly { readonly from: string }[]): Faults {
  return entries.flatMap(({ from }, index) => {
    const path = [key, index, "from"];
    const previous = entries[index - 1]?.from;
    if (previous === undefined)
      return from === "00:00"
        ? []
        : fault(path, "is not the start of the day", 'start the first entry with from: "00:00"');
    return previous < from
      ? []
      : fault(path, "is not later than the previous entry", `use a time after ${previous}`);
  });
}

function currencyFaults(file: PolicyFile): Faults {
  if (file.currency === undefined)
    return NEED_CURRENCY.filter((key) => file[key] !== undefined).flatMap((key) =>
      fault([key], "needs a currency", "add a line such as currency: EUR"),
    );
  const changes = weekOfFile(file).length;
  const hasFormula = PRICE_NAMES.some((name) => file.datedPrices?.[name] !== undefined);
  return [
    ...(changes > MAX_WEEKLY_PRICES
      ? fault(
          ["tariff"],
          `has ${changes} prices in a week, but the maximum is ${MAX_WEEKLY_PRICES}`,
          "use at most 24 entries a day",
        )
      : []),
    ...(isNamedTimeZone(file.timeZone)
      ? []
      : fault(["timeZone"], "is an offset", timeZoneFix(file.timeZone))),
    ...(file.datedPrices === undefined || hasFormula
      ? []
      : fault(
          ["datedPrices"],
          "has no formula",
          "add one, such as supplierSells: { factor: 1.2, markup: 0.15 }",
        )),
    ...(file.mixByTime ?? []).flatMap(({ target }, index) =>
      Object.values(target).reduce<number>((sum, share = 0) => sum + share, 0) > WHOLE_PERMILLE
        ? fault(["mixByTime", index, "target"], "adds up to more than 1000 thousandths", "lower the shares")
        : [],
    ),
  ];
}

function sharingFaults(file: PolicyFile): Faults {
  const { sharing, supplierPaidBy, networkCharge } = file;
  if (supplierPaidBy !== undefined && supplierPaidBy !== payerOfFile(file))
    return fault(["supplierPaidBy"], `contradicts sharing: ${sharing}`, "remove this line");
  if (networkCharge === undefined || isCommunity(sharing)) return [];
  return fault(
    ["networkCharge"],
    "needs sharing: registered or unregistered",
    "for a charge that the street collects, use fee",
  );
}

function priceFaults({ path, coins }: PlacedCoins, currency: string | undefined): Faults {
  const price = microCoinsOf(coins);
  const isBound = path[0] === "floor" || path[0] === "cap";
  if (currency !== undefined && !isBound && !isUsualPrice(price, currency))
    return fault(
      path,
      `is ${coins} ${currency}, which is far above any usual price`,
      path[0] === "carbonRate"
        ? `write the price per kg: ${shortCoins(price / 1_000n)} for ${coins} per tonne`
        : `write the price per kWh: ${shortCoins(price / 100n)} for ${coins} cents, or ${shortCoins(price / 1_000n)} for ${coins} per MWh`,
    );
  if (price <= MAX_PRICE && -price <= MAX_PRICE) return [];
  return fault(
    path,
    `is ${coins}, which exceeds the limit of ${coinsWithUnit(MAX_PRICE)}`,
    "write the price in ledger units, not in millionths of a unit",
  );
}

function namingFault(typed: string, before: readonly string[], microgridId: string): string | null {
  const named = validateMemberReference(typed, { microgridId });
  if (named.kind !== "accept" && named.detail !== undefined)
    return `is not an address in this street: ${named.detail}`;
  if (named.kind !== "accept" || !isMemberId(named.value))
    return "is not a valid address: a character is incorrect or missing";
  return before.some((other) => other.startsWith(named.value)) ? "lists the same member twice" : null;
}

function memberFaults(file: PolicyFile): Faults {
  return (["creditLimits", "connectionRatingsW"] as const).flatMap((key) =>
    Object.keys(file[key]).flatMap((typed, place, all) => {
      const why = namingFault(typed, all.slice(0, place), file.microgrid);
      return why === null ? [] : fault([key, typed], why, "copy the address from `edso street-info`");
    }),
  );
}

function publisherFaults({ datedPrices, microgrid }: PolicyFile): Faults {
  const why = datedPrices === undefined ? null : namingFault(datedPrices.publisher, [], microgrid);
  return why === null
    ? []
    : fault(["datedPrices", "publisher"], why, "copy the address from `edso street-info`");
}

function fault(path: readonly PropertyKey[], message: string, fix: string): Faults {
  return [{ path, code: "CONFIG_RANGE", message, fix }];
}
