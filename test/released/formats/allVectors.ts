/** All vectors, and their comparison with the entries of vectors.json. */

import { isDeepStrictEqual } from "node:util";
import type { Samples } from "./samples/values.ts";
import { type Entry, unhex, type Vector } from "./vector.ts";
import { COPY_VECTORS } from "./vectors/copies.ts";
import { FILE_VECTORS } from "./vectors/files.ts";
import { GOSSIP_VECTORS } from "./vectors/gossip.ts";
import { JOINING_VECTORS } from "./vectors/joining.ts";
import { LEDGER_VECTORS } from "./vectors/ledger.ts";
import { NAME_VECTORS } from "./vectors/names.ts";
import { RECOVERY_VECTORS } from "./vectors/recovery.ts";
import { REQUEST_VECTORS } from "./vectors/requests.ts";
import { SIGNED_VECTORS } from "./vectors/signed.ts";
import { TRANSACTION_VECTORS } from "./vectors/transactions.ts";

export const VECTORS: Samples<Vector> = {
  ...TRANSACTION_VECTORS,
  ...LEDGER_VECTORS,
  ...GOSSIP_VECTORS,
  ...REQUEST_VECTORS,
  ...JOINING_VECTORS,
  ...RECOVERY_VECTORS,
  ...FILE_VECTORS,
  ...SIGNED_VECTORS,
  ...NAME_VECTORS,
  ...COPY_VECTORS,
};

/** Returns a line for each frozen fact that today's code computes differently. Facts that are not frozen pass. */
export function encodingDifferences(frozen: Samples<Entry>): readonly string[] {
  return differences(frozen, (vector, entry) => {
    const today = vector.entry();
    return Object.keys(entry)
      .filter((fact) => !isDeepStrictEqual(today[fact], entry[fact]))
      .map((fact) => `${fact} changed: ${firstDifference(entry[fact], today[fact])}`);
  });
}

/** Returns a line for each entry whose frozen bytes today's code does not decode to the sample. */
export function decodingDifferences(frozen: Samples<Entry>): readonly string[] {
  return differences(frozen, (vector, entry) =>
    vector.decode === null || isDeepStrictEqual(vector.decode(unhex(entry.bytes)), vector.sample)
      ? []
      : ["the frozen bytes decode to another value"],
  );
}

function differences(
  frozen: Samples<Entry>,
  compare: (vector: Vector, entry: Entry) => readonly string[],
): readonly string[] {
  return Object.entries(frozen).flatMap(([name, entry]) => {
    const vector = VECTORS[name];
    if (vector === undefined) return [`${name}: the sample is gone`];
    try {
      return compare(vector, entry).map((line) => `${name}: ${line}`);
    } catch (error) {
      return [`${name}: ${String(error)}`];
    }
  });
}

function firstDifference(frozen: unknown, today: unknown): string {
  const before = JSON.stringify(frozen);
  const after = JSON.stringify(today ?? null);
  let at = 0;
  while (at < before.length && before[at] === after[at]) at += 1;
  const near = (written: string) => written.slice(Math.max(0, at - 16), at + 32);
  return `near character ${at}, ${near(before)} is now ${near(after)}`;
}
