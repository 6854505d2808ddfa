/** Reads the household's daily totals for one query. */
import { countedTotals, type HouseholdTotals } from "../../history/totals/householdTotals.ts";
import { householdFiles } from "../../history/totals/openTotals.ts";
import { seriesOf, type TotalsFile, type TotalsFiles } from "../../history/totals/totalsFiles.ts";
import type { OwnLedger } from "./ownLedger.ts";

export type OwnDay = { readonly from: number; readonly totals: HouseholdTotals };

/** Looks up daily totals, caching the list of usable files and the file that was read last. */
export class OwnTotals {
  readonly #files: TotalsFiles;
  readonly #ledger: OwnLedger;
  #usable: readonly TotalsFile[] | null = null;
  #last: { readonly file: TotalsFile; readonly day: OwnDay | null } | null = null;

  constructor(files: TotalsFiles, ledger: OwnLedger) {
    this.#files = files;
    this.#ledger = ledger;
  }

  /**
   * Returns the daily totals that cover an interval, or null if there are none.
   *
   * @param interval must not be earlier than the interval of the first call
   */
  async dayWith(interval: number): Promise<OwnDay | null> {
    const ledger = this.#ledger;
    this.#usable ??= await householdFiles(
      this.#files,
      ledger.heldChain(),
      seriesOf("household", ledger.context, ledger.keys),
      interval,
    );
    const file = this.#usable.find(({ from, to }) => from <= interval && interval < to);
    if (file === undefined) return null;
    if (this.#last?.file !== file) {
      const since = async () => (await ledger.finalSinceMs()) / ledger.context.genesis.intervalMs;
      const totals = await countedTotals(this.#files.read<HouseholdTotals>(file), file, since);
      this.#last = { file, day: totals && { from: file.from, totals } };
    }
    return this.#last.day;
  }
}
