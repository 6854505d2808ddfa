/** Says how much of the energy in a run of bills was settled late. */

import type { Figures, LateEnergy } from "../../../api/printed/bills.ts";

/** One account's late energy in Wh, without what its home generated and used itself. */
export type AccountLateEnergy = LateEnergy[number];

/** Adds up the late energy of each account, and leaves out the accounts that had none. */
export function lateEnergyByAccount(parts: readonly AccountLateEnergy[]): LateEnergy {
  const sums = new Map<string, AccountLateEnergy>();
  for (const { account, consumedWh, generatedWh } of parts) {
    const before = sums.get(account);
    sums.set(account, {
      account,
      consumedWh: consumedWh + (before?.consumedWh ?? 0),
      generatedWh: generatedWh + (before?.generatedWh ?? 0),
    });
  }
  return [...sums.values()].filter(({ consumedWh, generatedWh }) => consumedWh !== 0 || generatedWh !== 0);
}

/** Returns the late energy in a bill's lines. A line's energy is negative if the account delivered it. */
export function lateEnergyInLines(account: string, { lines }: Figures): readonly AccountLateEnergy[] {
  return lines
    .filter(({ kind }) => kind === "late")
    .map(({ wh, isSale }) => {
      // The bills of earlier releases have one line with the net energy.
      const isGenerated = isSale === true || wh < 0;
      return { account, consumedWh: isGenerated ? 0 : wh, generatedWh: isGenerated ? -wh : 0 };
    });
}
