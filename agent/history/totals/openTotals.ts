/**
 * Finds the usable totals files, and loads the chain and the household's keys against which they are checked.
 */
import type { LedgerHistory } from "../../api/history.ts";
import {
  keysOf,
  openStreetHistory,
  type StreetHistory,
  withRosterHistoryEntry,
} from "../../core/ledger/reports/streetHistory.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { height } from "../../core/units.ts";
import { FinalBlocks, type FinalSource } from "../finalBlocks.ts";
import { type ChainSource, HeldChain } from "./heldChain.ts";
import { TotalsError } from "./totalsError.ts";
import { seriesOf, type TotalsFile, type TotalsFiles } from "./totalsFiles.ts";

/** A gateway's ledger and its totals. */
export type TotalsSource = Pick<ChainSource, "context" | "head" | "block" | "blocks"> &
  Pick<FinalSource, "differences" | "isKeeper" | "pace"> & {
    readonly history: Pick<LedgerHistory, "changeAbove" | "volumes" | "volume" | "stateAfter">;
    readonly files: TotalsFiles;
    /** The member id or the name of the gateway's household. */
    readonly self: string;
    /** A caller that opens the totals repeatedly passes one, so that it can continue its replay. */
    readonly finalBlocks?: FinalBlocks;
  };

export type OpenedTotals = {
  readonly context: LedgerContext;
  readonly chain: HeldChain;
  readonly streetHistory: StreetHistory;
  /** The household's name in the roster. */
  readonly name: string;
  readonly keys: ReadonlySet<MemberId>;
  /** The files that readers would use unless they are damaged, oldest first. */
  readonly household: readonly TotalsFile[];
  readonly accounts: readonly TotalsFile[];
  readonly records: readonly TotalsFile[];
};

export async function openTotals(source: TotalsSource): Promise<OpenedTotals> {
  const { context, head, history, files, self } = source;
  const archives = head.base === 0 ? [] : await history.volumes();
  const { finalBlocks = new FinalBlocks(context) } = source;
  const finalSource: FinalSource = {
    ...source,
    base: async () => head.base,
    stateAfter: (at) => history.stateAfter(at),
    unreadable: (at) => new TotalsError("TOTALS_SOURCE", { height: at }),
  };
  const chain = new HeldChain({
    ...source,
    archives,
    archive: (first) => history.volume(first),
    complete: (block) => finalBlocks.complete(block, finalSource),
  });
  let streetHistory = openStreetHistory(context.genesis, genesisState(context), context.epochs);
  let change = await history.changeAbove(height(0));
  for (; change !== null && change.height <= head.height; change = await history.changeAbove(change.height))
    streetHistory = withRosterHistoryEntry(streetHistory, change.entry);
  const name = streetHistory.households.get(self as MemberId)?.name ?? self;
  const keys = keysOf(streetHistory, name);
  const household = await householdFiles(files, chain, seriesOf("household", context, keys));
  return {
    context,
    chain,
    streetHistory,
    name,
    keys,
    household,
    accounts: await accountFiles(files, chain, context),
    records: await householdFiles(files, chain, seriesOf("records", context)),
  };
}

/**
 * Returns the usable files of the household's totals or of the records. Totals of blocks that the gateway no
 * longer holds are left out, so that the totals never include more than a statement would.
 *
 * @param from the first interval of interest
 */
export async function householdFiles(
  files: TotalsFiles,
  chain: HeldChain,
  series: string,
  from = 0,
): Promise<readonly TotalsFile[]> {
  const isHeld = chain.holds();
  return chain.filesOfChain((await files.list(series)).filter((file) => file.to > from && isHeld(file)));
}

/**
 * Returns the usable accounts files. They cover the neighbours too, so they are used only while their blocks
 * are kept.
 */
export async function accountFiles(
  files: TotalsFiles,
  chain: HeldChain,
  context: LedgerContext,
): Promise<readonly TotalsFile[]> {
  const listed = await files.list(seriesOf("accounts", context));
  return chain.filesOfChain(listed.filter(({ last }) => last >= chain.whole.first));
}
