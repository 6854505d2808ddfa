/** The form of an operation that changes something: a preview to show, and a commit. */

import type { TransactionView } from "../api/governance.ts";
import type { Identity } from "../ports/signer.ts";
import type { Upgrade } from "./admin/upgrade.ts";

/** Returns the keys once the user has confirmed the change, and the protocol upgrade that it includes. */
export type ConfirmedSigner = (upgrade?: Upgrade | null) => Promise<Identity>;

/**
 * A change that is planned but not made. Before the web UI commits a change, it plans it again and compares
 * the previews. A preview must therefore hold everything that is booked, and nothing that depends on chance
 * or on the time of day.
 */
export type Plan<Preview> = {
  readonly preview: Preview;
  /**
   * Makes the change and returns its transactions, without waiting for their block.
   *
   * @param signer is called before anything is stored, and only if there is something to sign
   */
  commit(signer: ConfirmedSigner): Promise<readonly TransactionView[]>;
};

/** A plan that changes only this gateway's files. */
export type LocalPlan<Preview> = { readonly preview: Preview; commit(): Promise<void> };

/** A plan that can describe each step that it puts on the ledger. */
export type LedgerPlan<Preview> = Plan<Preview> & { stepTexts(): readonly string[] };
