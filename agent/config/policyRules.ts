/** What one setting of a policy file says of another, each fault at its key. */
import { MAX_PRICE } from "../core/codec.ts";
import { coinsInWords, microCoinsOf } from "../core/market/coins.ts";
import { isMemberId, judgeNaming } from "../core/membership/address.ts";
import { intervalFrom } from "./calendar.ts";
import { LocalTime } from "./localTime.ts";
import type { PolicyFile, TariffEntry } from "./policySchema.ts";
import type { FileGrammar } from "./yamlFile.ts";

/** A year of quarters of an hour, ten times over, and a month of seconds. */
const MAX_INTERVALS = 3_000_000;
const TARIFFS = ["tariff", "weekendTariff"] as const;

type Faults = ReturnType<FileGrammar<PolicyFile>["rules"]>;

/** A sum of coins as written, and its key. */
export type PlacedCoins = { readonly path: readonly PropertyKey[]; readonly coins: string };

export function policyFileFaults(file: PolicyFile): Faults {
  return [
    ...TARIFFS.flatMap((key) => tariffFaults(key, file[key] ?? [])),
    ...pricesOf(file).flatMap(priceFaults),
  ];
}

/** @returns what keeps it from being compiled; scripts know these as errors of usage */
export function compileFaults(file: PolicyFile): Faults {
  return [...spanFaults(file), ...memberFaults(file)];
}

/** @returns the intervals `[from, to)` that it holds for */
export function policySpan({ timeZone, intervalSeconds, from, to }: PolicyFile) {
  const time = new LocalTime(timeZone);
  const intervalOf = (local: string) => intervalFrom(time.instantOf(local), intervalSeconds * 1_000);
  return { from: intervalOf(from), to: intervalOf(to) };
}

/** @returns every price of a file */
export function pricesOf(file: PolicyFile): readonly PlacedCoins[] {
  const ofTariffs = TARIFFS.flatMap((key) =>
    (file[key] ?? []).flatMap(({ from: _, ...prices }, index) =>
      Object.entries(prices).map(([name, coins]) => ({ path: [key, index, name], coins })),
    ),
  );
  const others = ["floor", "cap", "fee", "carbonRate"] as const;
  return [...ofTariffs, ...others.map((key) => ({ path: [key], coins: file[key] }))];
}

function spanFaults(file: PolicyFile): Faults {
  const { from, to } = policySpan(file);
  if (to <= from) return fault(["to"], `leaves no interval after ${file.from}`, "end after the beginning");
  if (to - from <= MAX_INTERVALS) return [];
  return fault(["to"], `makes ${to - from} intervals, more than ${MAX_INTERVALS}`, "write several policies");
}

/** The day is covered from its beginning on, each time once. */
function tariffFaults(key: string, entries: readonly TariffEntry[]): Faults {
  return entries.flatMap(({ from }, index) => {
    const [path, previous] = [[key, index, "from"], entries[index - 1]?.from];
    if (previous === undefined)
      return from === "00:00" ? [] : fault(path, "does not begin the day", 'begin with from: "00:00"');
    return previous < from
      ? []
      : fault(path, "does not come after the entry before it", `write a time after ${previous}`);
  });
}

function priceFaults({ path, coins }: PlacedCoins): Faults {
  const price = microCoinsOf(coins);
  if (price <= MAX_PRICE && -price <= MAX_PRICE) return [];
  return fault(path, `is ${coins}: beyond ${coinsInWords(MAX_PRICE)}`, "write coins, not micro-coins");
}

function namingFault(typed: string, before: readonly string[], microgridId: string): string | null {
  const named = judgeNaming(typed, { microgridId });
  if (named.kind !== "accept" && named.detail !== undefined)
    return `is no address of this street: ${named.detail}`;
  if (named.kind !== "accept" || !isMemberId(named.value))
    return "is no address: a character is wrong or missing";
  return before.some((other) => other.startsWith(named.value)) ? "names a member a second time" : null;
}

function memberFaults(file: PolicyFile): Faults {
  return (["creditLimits", "connectionRatingsW"] as const).flatMap((key) =>
    Object.keys(file[key]).flatMap((typed, place, all) => {
      const why = namingFault(typed, all.slice(0, place), file.microgrid);
      return why === null ? [] : fault([key, typed], why, "copy it from `edso charter`");
    }),
  );
}

function fault(path: readonly PropertyKey[], message: string, fix: string): Faults {
  return [{ path, code: "CONFIG_RANGE", message, fix }];
}
