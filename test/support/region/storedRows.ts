/** Compares a region's rows with a street's own blocks. It shares no code with the part that writes them. */
import type { Hash } from "../../../agent/core/hash.ts";
import { blockHash } from "../../../agent/core/ledger/blocks/block.ts";
import type { BlockTotals } from "../../../agent/core/region/blockTotals.ts";
import type { Queries } from "../../../agent/region/database/database.ts";
import { streetIdOf } from "../../../agent/region/region.ts";

/** A row without its null columns. */
export type StoredRow = Readonly<Record<string, number | string>>;

const HIDDEN_COLUMNS: Readonly<Record<string, readonly string[]>> = {
  generation: ["generated", "consumed"],
  trade: ["traded", "price", "trades", "uncovered", "unsold"],
  orders: ["curtailed", "orders"],
  compliance: ["complied", "exceeded"],
  rewards: ["rewards"],
  promise: ["promised"],
};

/** Returns a street's rows in the order of time. */
export async function storedRows(
  queries: Queries,
  { chainId }: { readonly chainId: Hash },
): Promise<StoredRow[]> {
  const rows = await queries.query<{ at: Date; block_hash: Uint8Array; street_id: number }>(
    "select * from street_interval where street_id = $1 order by at",
    [streetIdOf(chainId)],
  );
  return rows.map(({ street_id: _, at, block_hash, ...columns }) =>
    withoutNulls({ ...columns, at: at.getTime(), hash: Buffer.from(block_hash).toString("hex") }),
  );
}

/** Returns the rows that blocks must have. */
export function expectedRows(blocks: readonly BlockTotals[], intervalMs = 900_000): StoredRow[] {
  return blocks.flatMap(({ header, proof }) =>
    Array.from({ length: header.to - header.from + 1 }, (_, place) => {
      const key = { at: (header.from + place) * intervalMs, height: header.height, hash: blockHash(header) };
      const interval = proof?.intervals[place];
      if (interval === undefined) return key;
      const { fuels, baseLoad, fedIn, policyVersion, ...same } = interval.totals;
      const { answer } = interval;
      const { terms } = interval;
      const always = terms && {
        is_public: 1,
        measured: same.measured,
        missing: same.missing,
        policy_version: policyVersion,
      };
      if (terms?.hidden.includes("flows") || [1, 2, 3, 4].includes(same.measured))
        return withoutNulls({ ...key, ...always });
      const hidden = (terms?.hidden ?? []).flatMap((group) => HIDDEN_COLUMNS[group] ?? []);
      return withoutNulls({
        ...key,
        ...always,
        ...same,
        base_load: baseLoad,
        fed_in: fedIn,
        policy_version: policyVersion,
        ...Object.fromEntries(fuels.map(([fuel, wh]) => [`fuel_${fuel.replace("-", "_")}`, wh])),
        asked: answer?.asked,
        promised: answer?.promised,
        delivered: answer?.given,
        request_price: answer?.price,
        rewards: answer?.paid,
        supplier_sells: terms?.tariff?.supplierSells,
        supplier_buys: terms?.tariff?.supplierBuys,
        ...Object.fromEntries(hidden.map((column) => [column, null])),
      });
    }),
  );
}

function withoutNulls(row: Readonly<Record<string, unknown>>): StoredRow {
  return Object.fromEntries(
    Object.entries(row).flatMap(([name, value]) =>
      value === null || value === undefined
        ? []
        : [[name, typeof value === "string" ? value : Number(value)]],
    ),
  );
}
