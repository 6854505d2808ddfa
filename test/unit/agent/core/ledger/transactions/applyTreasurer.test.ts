/** The rules of protocol version 6 about the gateway that writes the accounts. Every block is validated from its bytes. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { ZERO_HASH } from "../../../../../../agent/core/hash.ts";
import { GRID_ADMIN } from "../../../../../../agent/core/ledger/state/transaction.ts";
import { validateTransaction } from "../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { contractsOf } from "../../../../../../agent/core/membership/contracts.ts";
import { microCoins } from "../../../../../../agent/core/units.ts";
import { signTransaction } from "../../../../../support/ledger/chainBuilder.ts";
import { homeId, VotingStreet, type Word } from "../../../../../support/ledger/votingStreet.ts";

const test = suite("the treasurer's gateway on the ledger");
const revision = (by: string, number: number, gateway = by): Word => [
  by,
  {
    kind: "treasurer",
    gateway: homeId(gateway),
    revision: { number, digest: ZERO_HASH, lastBill: 0, lastSepaFile: 0, copy: null },
  },
];
const payment = (gateway?: string): Word => [
  GRID_ADMIN,
  {
    kind: "payment",
    account: homeId("dep3"),
    amount: microCoins(1n),
    reason: "paid",
    booksBack: null,
    ...(gateway && { gateway: homeId(gateway) }),
  },
];
const treasurerOf = ({ state }: VotingStreet) => [
  state.treasurer?.gateway,
  state.treasurer?.revisions.map(({ number }) => number),
];

test("the first gateway claims the accounts, and only it adds revisions, one by one", () => {
  const street = new VotingStreet(3, null);
  assert.equal(street.say(revision("dep1", 1, "dep2"), revision("dep1", 2)), [
    "TREASURER_OTHER",
    "TREASURER_REVISION",
  ]);
  assert.equal(street.say(revision("dep1", 1), revision("dep1", 1), revision("dep1", 2)), [
    null,
    "TREASURER_REVISION",
    null,
  ]);
  assert.equal(street.say(revision("dep2", 3)), ["TREASURER_OTHER"]);
  for (let number = 3; number <= 10; number += 1) street.say(revision("dep1", number));
  assert.equal(treasurerOf(street), [homeId("dep1"), [10, 9, 8, 7, 6, 5, 4, 3]]);
});

test("a handover needs a gateway on the roster and a newer revision, and ends the former treasurer's", () => {
  const street = new VotingStreet(3, null);
  street.say(revision("dep1", 1));
  assert.equal(street.say(revision(GRID_ADMIN, 1, "dep2"), revision(GRID_ADMIN, 2, "nobody")), [
    "TREASURER_REVISION",
    "ROSTER_UNKNOWN_MEMBER",
  ]);
  assert.equal(street.say(revision(GRID_ADMIN, 3, "dep2"), revision("dep1", 2)), [null, "TREASURER_OTHER"]);
  assert.equal(treasurerOf(street), [homeId("dep2"), [3, 1]]);
});

test("a payment that names a gateway claims the accounts, and has no effect under another treasurer", () => {
  const street = new VotingStreet(3, null);
  assert.equal(street.say(payment("dep2"), payment("dep1"), payment(), payment("dep2")), [
    null,
    "TREASURER_OTHER",
    null,
    null,
  ]);
  assert.equal(street.say(revision("dep2", 1)), [null]);
  assert.equal(treasurerOf(street), [homeId("dep2"), [1, 0]]);
});

test("protocol version 5 takes neither a handover nor a payment that names a gateway", () => {
  const { context, state } = new VotingStreet(3, null, { contracts: contractsOf(5) });
  const verdicts = [revision(GRID_ADMIN, 1, "dep1"), payment("dep1"), payment()].map(([, content]) => {
    const verdict = validateTransaction(
      context,
      state,
      signTransaction(context, { signer: GRID_ADMIN, sequence: 1, content }),
    );
    return verdict.kind === "accept" ? null : verdict.code;
  });
  assert.equal(verdicts, ["TRANSACTION_NEEDS_RULES", "TRANSACTION_NEEDS_RULES", null]);
});

test.run();
