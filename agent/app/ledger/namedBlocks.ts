/** Reads blocks and adds the members' names for display. */

import type { BlockView } from "../../api/printed/ledger.ts";
import { decisionFacts } from "../../core/ledger/reports/decisionFacts.ts";
import {
  openStreetHistory,
  type StreetHistory,
  withRosterHistoryEntry,
} from "../../core/ledger/reports/streetHistory.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { Currency } from "../../core/market/coins.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import { height } from "../../core/units.ts";
import type { StoredBlock } from "../../ports/ledgerStore.ts";
import { blockView } from "./blockView.ts";
import { readBlocks } from "./reader/blocks.ts";
import { rosterHistoryOf } from "./reader/history.ts";
import type { LedgerSource } from "./source.ts";

/** A stored block with the view that is displayed for it. */
export type NamedBlock = { readonly stored: StoredBlock; readonly view: BlockView };

/**
 * Reads blocks like {@link readBlocks} and replaces member ids with names. The names come from the genesis,
 * or from the membership history for members that joined later.
 */
export async function* namedBlocks(
  source: LedgerSource,
  context: LedgerContext,
  from: number,
  to: number,
  currency: Currency = null,
): AsyncGenerator<NamedBlock, void> {
  const { genesis, roster } = context;
  const later = await laterHouseholds(source, context, to);
  const nameOf = (id: MemberId) =>
    resolveAliases(genesis, (roster.byId.get(id) ?? later?.get(id))?.name ?? id);
  for await (const { stored, block } of readBlocks(source, from, to)) {
    const view = blockView(stored, block, nameOf, currency);
    const transactions = view.transactions.map((one) => ({
      ...one,
      what: resolveAliases(genesis, one.what),
    }));
    const decisions = block.body.decisions?.map((one) => decisionFacts(one, nameOf, genesis, currency));
    yield { stored, view: { ...view, transactions, ...(decisions && { decisions }) } };
  }
}

async function laterHouseholds(
  source: LedgerSource,
  context: LedgerContext,
  to: number,
): Promise<StreetHistory["households"]> {
  let book = openStreetHistory(context.genesis, genesisState(context), context.epochs);
  for await (const { entry } of rosterHistoryOf(source, height(0), height(to)))
    book = withRosterHistoryEntry(book, entry);
  return book.households;
}
