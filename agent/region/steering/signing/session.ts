/** What every signing step works with. It runs on the signer's computer, and does not trust the service. */
import { toHex } from "../../../core/bytes.ts";
import type { Verify } from "../../../core/signature.ts";
import type { Signer } from "../../../ports/signer.ts";
import { parseStreetId, type RegionSettings, streetIdOf, streetIdText } from "../../region.ts";
import { RegionError } from "../../regionError.ts";
import { fromBase64, type ReadyStreet, type Selection, type SteeringService } from "../signingApi.ts";
import { identityOf, type StreetIdentity } from "../streetIdentity.ts";

/** Twice the largest region that the service is designed for. */
const MAX_STREETS = 200_000;

export type Session = {
  readonly service: SteeringService;
  readonly settings: Pick<RegionSettings, "timeZone" | "currency">;
  readonly selection: Selection;
  readonly verify: Verify;
  /** The signer's own time, so that the service cannot move a start. */
  readonly nowMs: number;
  /** The keys of the Regulator or the supplier. */
  readonly signers: readonly Signer[];
  /** Without a street's GridAdmin among these, what is signed for it waits for a separate step. */
  readonly admins: readonly Signer[];
  /** Other keys whose signatures count as the Regulator's. */
  readonly regulatorKeys: readonly Uint8Array[];
};

type Page<Street> = { readonly streets: readonly Street[]; readonly next: string | null };

/**
 * Reads all pages of a list of streets.
 *
 * @throws RegionError `REGION_ANSWER_INVALID` if the list repeats a street, or does not end
 */
export async function* everyStreet<Street extends { readonly street: string }>(
  read: (after: string | null) => Promise<Page<Street>>,
): AsyncGenerator<Street> {
  let after: string | null = null;
  let last: string = "";
  let count: number = 0;
  do {
    const page: Page<Street> = await read(after);
    for (const one of page.streets) {
      if (one.street <= last)
        throw new RegionError("REGION_ANSWER_INVALID", { why: "it lists a street twice" });
      last = one.street;
      yield one;
    }
    count += Math.max(1, page.streets.length);
    if (count > MAX_STREETS) throw new RegionError("REGION_ANSWER_INVALID", { why: "its list does not end" });
    after = page.next;
  } while (after !== null);
}

/** Checks a street's id against its genesis, and that the user chose it. Only the service knows its name and its area. */
export function verifiedIdentity(
  {
    street,
    name,
    genesis,
    isDelegated = false,
  }: Pick<ReadyStreet, "street" | "name" | "genesis" | "isDelegated">,
  { areas, streets }: Selection,
): StreetIdentity | null {
  const identity = identityOf(fromBase64(genesis), isDelegated);
  if (identity === null || streetIdText(streetIdOf(identity.chainId)) !== street) return null;
  const isNamed = streets.includes(street) || (streets.includes(name) && parseStreetId(name) === null);
  return isNamed || areas.length > 0 || streets.length === 0 ? identity : null;
}

/** Returns the name to show before signing. It includes the verified microgrid id if the region calls it otherwise. */
export function shownName({ name }: { readonly name: string }, { microgridId }: StreetIdentity): string {
  return name === microgridId ? name : `${name} (${microgridId})`;
}

export function signerWith(signers: readonly Signer[], keyHex: string): Signer | null {
  return signers.find(({ publicKey }) => toHex(publicKey) === keyHex) ?? null;
}

/** Splits a list into parts of at most `size` items. */
export function batchesOf<Item>(items: readonly Item[], size: number): readonly (readonly Item[])[] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) =>
    items.slice(at * size, (at + 1) * size),
  );
}

/** Describes streets in groups that have the same lines. */
export function groupedLines(
  streets: readonly { readonly name: string; readonly lines: readonly string[] }[],
): readonly string[] {
  const groups = new Map<string, string[]>();
  for (const { name, lines } of streets) {
    const text = lines.join("\n");
    groups.set(text, groups.get(text) ?? []);
    groups.get(text)?.push(name);
  }
  return [...groups].flatMap(([text, names]) => [
    `${streetCount(names.length)}: ${names.sort().join(", ")}`,
    ...text.split("\n").map((line) => `  ${line}`),
  ]);
}

export function streetCount(count: number): string {
  return `${count} ${count === 1 ? "street" : "streets"}`;
}
