/** The checkers of each epoch, which track its roster, its votes and its consensus instances. */
import type { Hash } from "../../../agent/core/hash.ts";
import { type LedgerContext, newestEpoch } from "../../../agent/core/ledger/state/context.ts";
import { baseHeight, type Epoch, epochAt } from "../../../agent/core/membership/epoch.ts";
import { height as heightOf } from "../../../agent/core/units.ts";
import { InstanceWatch } from "./instanceWatch.ts";
import { RosterBook } from "./rosterBook.ts";
import { VoteWatch } from "./voteWatch.ts";

/** The checkers of one epoch. */
export type BooksOfEpoch = {
  readonly epoch: Epoch;
  /** The chain's context as a gateway in this epoch knows it. */
  readonly context: LedgerContext;
  readonly roster: RosterBook;
  readonly votes: VoteWatch;
  readonly instances: InstanceWatch;
};

/** The checkers of all epochs of one run. */
export class EpochBooks {
  readonly #all: BooksOfEpoch[];

  /** Takes the context of the genesis and the ids of the Byzantine members. */
  constructor(context: LedgerContext, liars: ReadonlySet<string>) {
    this.#all = [booksOf(context, new RosterBook(context.genesis, liars, context.voters.verify))];
  }

  get newest(): BooksOfEpoch {
    return this.#all.at(-1)!;
  }

  /** The violations in all epochs. */
  get faults(): readonly (readonly string[])[] {
    return this.#all.flatMap(({ votes, instances }) => [votes.faults, instances.faults]);
  }

  /** Returns the checkers of the epoch that contains this height of the surviving chain. */
  at(height: number): BooksOfEpoch {
    const { number } = epochAt(this.newest.context.epochs, heightOf(height));
    return this.#all[number]!;
  }

  /** Returns the checkers of the epoch with this chain id, or of the newest epoch if the id is unknown. */
  of(chainId: Hash): BooksOfEpoch {
    return this.#all.find(({ epoch }) => epoch.chainId === chainId) ?? this.newest;
  }

  /** Adds checkers for the newest epoch of `context`. */
  begin(context: LedgerContext): void {
    const epoch = newestEpoch(context);
    const lost = epoch.recovery?.lost ?? [];
    this.#all.push(booksOf(context, this.newest.roster.recovered(baseHeight(epoch), lost)));
  }
}

function booksOf(context: LedgerContext, roster: RosterBook): BooksOfEpoch {
  return {
    epoch: newestEpoch(context),
    context,
    roster,
    votes: new VoteWatch(roster),
    instances: new InstanceWatch(roster),
  };
}
