/** The items that a block's certificates make mandatory: every honest item, and none that is unavailable. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { encodeCommitCertificate } from "../../../../../../agent/core/consensus/certificateCodec.ts";
import {
  type Item,
  type ItemList,
  itemListOf,
  NO_ITEMS,
} from "../../../../../../agent/core/consensus/item.ts";
import { mandateFor } from "../../../../../../agent/core/consensus/mandate.ts";
import { assembleBlock } from "../../../../../../agent/core/ledger/blocks/assemble.ts";
import { encodeBlock } from "../../../../../../agent/core/ledger/blocks/block.ts";
import { validateBlock } from "../../../../../../agent/core/ledger/blocks/validateBlock.ts";
import { seatingOf } from "../../../../../../agent/core/ledger/state/context.ts";
import type { SignedTransaction } from "../../../../../../agent/core/ledger/state/transaction.ts";
import type { MemberId } from "../../../../../../agent/core/membership/address.ts";
import { round } from "../../../../../../agent/core/units.ts";
import { ChainBuilder, signTransaction, testContext } from "../../../../../support/ledger/chainBuilder.ts";
import {
  quorumOf,
  signedCommits,
  signedRoundChanges,
} from "../../../../../support/ledger/testCertificates.ts";

const owed = suite("owed items");

const DID = { dep1: [500, 100], dep2: [0, 300], dep3: [0, 50], dep4: [0, 0] } as const;

/** Returns a street with one block on its chain, and its members by position. */
function world(members = 4) {
  const context = testContext(members);
  const chain = new ChainBuilder(context);
  chain.settle([DID]);
  const places = context.roster.members.map(({ name }) => name);
  const place = (name: string) => places.indexOf(name);
  const reading = (name: string): Item => ({ kind: "reading", position: 1, signer: place(name) });
  const transaction = (name: string, position = 1): Item => ({
    kind: "transaction",
    position,
    signer: place(name),
  });
  const ballot = (name: string, sequence: number, candidate: string | null = null): SignedTransaction => {
    const id = (of: string) => context.roster.members[place(of)]!.id;
    const content = { kind: "ballot", candidate: candidate === null ? null : id(candidate) } as const;
    return signTransaction(context, { signer: id(name), sequence, content });
  };
  const readings = chain.readings(chain.state.nextInterval, DID);
  return { context, chain, readings, reading, transaction, ballot };
}
type World = ReturnType<typeof world>;

/**
 * Validates the second block, given the items that its parent's votes hold, that its mandate names, and that it
 * contains.
 */
function verdictOf(
  { context, chain, readings }: World,
  votes: { readonly held?: readonly ItemList[]; readonly named?: readonly ItemList[] },
  holds: { readonly silent?: readonly string[]; readonly transactions?: readonly SignedTransaction[] },
): string {
  const { state } = chain;
  const signers = quorumOf(context);
  const listed = (lists: readonly ItemList[] | undefined, index: number) => lists?.[index] ?? NO_ITEMS;
  const parent = signedCommits(context, state.height, state.head, signers, (index) =>
    listed(votes.held, index),
  );
  const recall =
    votes.named === undefined
      ? null
      : signedRoundChanges(context, state, 1, signers, (index) => listed(votes.named, index));
  const isSilent = (id: string) =>
    holds.silent?.includes(context.roster.byId.get(id as MemberId)?.name ?? "");
  const made = assembleBlock(context, state, {
    parentCertificate: encodeCommitCertificate(parent, context.voters.voters),
    claim: mandateFor(seatingOf(context, state), round(recall === null ? 0 : 1), recall),
    late: [],
    intervals: [readings.filter(({ reading }) => isSilent(reading.member) !== true)],
    transactions: holds.transactions ?? [],
  });
  const judged = validateBlock(context, state, encodeBlock(made.block), null);
  return judged.kind === "accept" ? "accept" : `${judged.code} ${judged.detail}`;
}

const listed = (...items: readonly Item[]) => itemListOf(items);

owed("a block is refused without a reading that two of four voters hold", () => {
  const w = world();
  const held = [listed(w.reading("dep3")), listed(w.reading("dep3"))];
  assert.is(verdictOf(w, { held }, {}), "accept");
  assert.is(
    verdictOf(w, { held }, { silent: ["dep3"] }),
    `BLOCK_OMITS_HELD reading of dep3 for interval ${w.chain.state.nextInterval}`,
  );
});

owed("an item that only one voter claims to hold is not required, because that voter may be faulty", () => {
  const w = world();
  assert.is(verdictOf(w, { held: [listed(w.reading("dep3"))] }, { silent: ["dep3"] }), "accept");
  assert.is(verdictOf(w, { named: [listed(w.reading("dep3"))] }, { silent: ["dep3"] }), "accept");
});

owed("with six voters an item is required when three hold it, because two of them may be offline", () => {
  const w = world(6);
  const one = listed(w.transaction("dep5"));
  assert.is(verdictOf(w, { held: [one, one] }, {}), "accept");
  assert.is(verdictOf(w, { held: [one, one, one] }, {}), "BLOCK_OMITS_HELD transaction 1 of dep5");
  assert.is(verdictOf(w, { held: [one, one, one] }, { transactions: [w.ballot("dep5", 1)] }), "accept");
});

owed("a block after a recall must contain the items that f + 1 ROUND_CHANGEs name", () => {
  const w = world();
  const named = [listed(w.reading("dep4"), w.transaction("dep1")), listed(w.reading("dep4"))];
  assert.is(verdictOf(w, { named }, {}), "accept");
  assert.is(
    verdictOf(w, { named }, { silent: ["dep4"] }),
    `BLOCK_OMITS_NAMED reading of dep4 for interval ${w.chain.state.nextInterval}`,
  );
});

owed(
  "a conflicting item meets the requirement, so two transactions of a Byzantine signer cannot prevent a block",
  () => {
    const w = world();
    const held = [
      listed(w.transaction("dep2")),
      listed(w.transaction("dep2")),
      listed(w.transaction("dep2")),
    ];
    for (const candidate of [null, "dep1", "dep3"])
      assert.is(verdictOf(w, { held }, { transactions: [w.ballot("dep2", 1, candidate)] }), "accept");
    assert.is(verdictOf(w, { held }, {}), "BLOCK_OMITS_HELD transaction 1 of dep2");
  },
);

owed("a signer's transactions are required from its next sequence number on", () => {
  const w = world();
  const held = [1, 2].map(() => listed(w.transaction("dep2"), w.transaction("dep2", 2)));
  assert.is(
    verdictOf(w, { held }, { transactions: [w.ballot("dep2", 1)] }),
    "BLOCK_OMITS_HELD transaction 2 of dep2",
  );
  assert.is(verdictOf(w, { held }, { transactions: [w.ballot("dep2", 1), w.ballot("dep2", 2)] }), "accept");
});

owed("an item with an unknown signer or an invalid position is never required", () => {
  const w = world();
  const strange: readonly Item[] = [
    { kind: "reading", position: 1, signer: 4 },
    { kind: "reading", position: 2, signer: 0 },
    { kind: "transaction", position: 5, signer: 0 },
    { kind: "transaction", position: 1, signer: 5 },
  ];
  for (const item of strange) {
    const lists = [1, 2, 3].map(() => listed(item));
    assert.is(verdictOf(w, { held: lists, named: lists }, {}), "accept", JSON.stringify(item));
  }
});

owed.run();
