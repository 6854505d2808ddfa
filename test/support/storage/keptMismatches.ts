/** Stores mismatch reports in a data directory, as its agent would after it has received them. */
import { mismatchReportsFile } from "../../../agent/config/stored/mismatchReportsFile.ts";
import type { MemberId } from "../../../agent/core/membership/address.ts";
import type { MismatchPeriod } from "../../../agent/core/metering/mismatchPeriods.ts";
import { SIGNATURE_BYTES } from "../../../agent/core/signature.ts";

type Periods = readonly (readonly [MemberId, ...Partial<MismatchPeriod>[]])[];

const USUAL = {
  point: null,
  meter: 0,
  role: "grid",
  cause: "scale",
  factorPpm: 100_000,
  from: 0,
  to: null,
} as const;

/** A period is that of a grid meter that counts a tenth, unless its fields say otherwise. */
export function keepMismatches(dataDirectory: string, current: Periods, former: Periods = []): Promise<void> {
  const completed = (all: Periods) =>
    all.map(([member, ...periods]) => ({ member, periods: periods.map((one) => ({ ...USUAL, ...one })) }));
  const signature = new Uint8Array(SIGNATURE_BYTES);
  return mismatchReportsFile(dataDirectory).keep({
    reports: completed(current).map((one) => ({ ...one, counter: 1, signature })),
    former: completed(former),
  });
}
