import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_PRICE } from "../../../../../../../agent/core/codec.ts";
import { MAX_INSTRUCTION_PERIODS } from "../../../../../../../agent/core/grid/instruction.ts";
import { MAX_GRID_WH } from "../../../../../../../agent/core/grid/periods.ts";
import {
  encodeTransaction,
  MAX_TRANSACTION_BYTES,
} from "../../../../../../../agent/core/ledger/state/transaction.ts";
import { validateTransaction } from "../../../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { contractsOf } from "../../../../../../../agent/core/membership/contracts.ts";
import { pricePerKwh, wh } from "../../../../../../../agent/core/units.ts";
import { testEnrolment } from "../../../../../../support/ledger/chainBuilder.ts";
import { byAdmin, keyOf, outcomeOf } from "../../../../../../support/ledger/governedChain.ts";
import { GridStreet } from "../../../../../../support/ledger/gridStreet.ts";

const test = suite("grid instructions, offers and source restrictions");
/** Each connection carries 2,750 Wh. */
const HOMES = { sun: "solar", store: "battery" } as const;
const SUPPLIER = { kind: "supplier", key: keyOf("supplier") } as const;
const OFFER = { wh: 100, price: 0 };

const REFUSED: readonly (readonly [code: string, what: string, ask: (street: GridStreet) => GridStreet])[] = [
  ["CALL_TOO_LARGE", "a call beyond all connections", (street) => street.call(3, 4, 5_501)],
  ["WORD_PAST", "a call that cannot be planned for", (street) => street.call(2, 4, 1)],
  ["WORD_SPANS", "a call of no interval", (street) => street.call(4, 4, 1)],
  ["WORD_NUMBER", "a word out of turn", (street) => street.word(SUPPLIER, { number: 2 })],
  [
    "WORD_BAD_SIGNATURE",
    "the GridAdmin's own word",
    (street) => street.word(SUPPLIER, { key: "grid-admin" }),
  ],
  [
    "GRID_NOT_ENTITLED",
    "an instruction that a member submits",
    (street) => street.word(SUPPLIER, { broughtBy: "sun" }),
  ],
  ["GRID_NOT_ENTITLED", "the GridAdmin's condition", (street) => street.condition("grid-admin", ["solar"])],
  ["SUPPLIER_NOT_NAMED", "a deficit of nobody", (street) => street.supply(3, 4, 1)],
  ["SUPPLIER_KEY", "a member as supplier", (street) => street.word({ ...SUPPLIER, key: keyOf("sun") })],
  [
    "SUPPLIER_KEY",
    "bytes that are no key",
    (street) => street.word({ ...SUPPLIER, key: new Uint8Array(33) }),
  ],
  [
    "OFFER_NO_METER",
    "a battery without a meter",
    (street) => street.offer("sun", "discharge", OFFER, "battery"),
  ],
  ["OFFER_NO_METER", "a battery that is to run", (street) => street.offer("store", "run", OFFER)],
  [
    "OFFER_TOO_LARGE",
    "an offer beyond the connection",
    (street) => street.offer("sun", "run", { ...OFFER, wh: 2_751 }),
  ],
  ["OFFER_WINDOW", "an offer that is over", (street) => street.offer("sun", "run", { ...OFFER, to: 1 })],
  ["OFFER_NOT_STANDING", "taking back no offer", (street) => street.offer("sun", "run", { ...OFFER, wh: 0 })],
  ["CONDITION_AREA", "an area of nobody", (street) => street.condition("sun", [], "moon")],
  ["CONDITION_NOT_STANDING", "taking back no condition", (street) => street.condition("sun", [])],
];

function outcome(street: GridStreet): string | null | undefined {
  street.pass();
  return street.refusals.at(-1);
}

for (const [code, what, ask] of REFUSED)
  test(`${what} has no effect, and the street goes on`, () => {
    const street = ask(new GridStreet(HOMES));
    assert.is(outcome(street), code);
    assert.is(street.chain.state.grid, null);
    assert.is(outcome(street.call(3, 4, 5_500)), null);
  });

test("an island accepts no grid instruction, and protocol version 3 accepts none of these transactions", () => {
  assert.is(outcome(new GridStreet(HOMES, {}, { mode: "islanded" }).call(3, 4, 1)), "WORD_ISLAND");
  const { context, state } = new GridStreet(HOMES, {}, { contracts: contractsOf(3) }).chain;
  const request = { kind: "condition", condition: { fuels: [], area: null } } as const;
  const signed = byAdmin(context, 1, { kind: "grid", request });
  assert.is(outcomeOf(validateTransaction(context, state, signed)), "ignore TRANSACTION_NEEDS_RULES");
});

test("a household's source restriction applies under its new key, and its offers end", () => {
  const street = new GridStreet(HOMES).condition("sun", ["wind"]).offer("sun", "run", OFFER);
  const change = { kind: "rekey", member: street.idOf("sun"), enrolment: testEnrolment("anew") } as const;
  street.ask("grid-admin", { kind: "roster", change });
  for (let block = 0; block < 3; block++) street.pass();
  assert.equal(street.grid.conditions, [{ member: street.idOf("anew"), fuels: ["wind"], area: null }]);
  assert.equal(street.grid.offers, []);
});

test("a named supplier can request no more than it lacks in each interval", () => {
  const street = new GridStreet(HOMES);
  street.word(SUPPLIER).supply(10, 20, 500).pass();
  assert.is(outcome(street.call(10, 12, 501)), "CALL_NO_DEFICIT");
  assert.is(outcome(street.call(10, 19, 500)), "CALL_NO_DEFICIT");
  assert.is(outcome(street.call(7, 17, 500)), null);
});

test("a later feed-in request replaces an earlier one where they overlap, and one of 0 Wh withdraws it", () => {
  const street = new GridStreet(HOMES);
  street.call(10, 20, 500).pass();
  street.call(11, 13, 0).pass();
  street.call(16, 20, 700).pass();
  assert.equal(
    street.grid.calls.map((call) => `${call.from} ${call.to} ${call.wh}`),
    ["1010 1012 500", "1014 1018 500", "1018 1022 700"],
  );
});

test("the longest instructions fit a transaction, and the state never holds more than it can decode", () => {
  const street = new GridStreet(HOMES).word(SUPPLIER);
  const most = { deficit: wh(MAX_GRID_WH), sells: pricePerKwh(MAX_PRICE), buys: pricePerKwh(-MAX_PRICE) };
  const outcomes = [1, 2, 3, 4, 5].map((word) => {
    const spans = Array.from({ length: MAX_INSTRUCTION_PERIODS }, (_, at) => ({
      ...street.span(word * 2 ** 50 + at, word * 2 ** 50 + at + 1),
      ...most,
    }));
    return outcome(street.word({ kind: "supply", spans }));
  });
  assert.equal(outcomes, [null, null, null, null, "WORD_TOO_MANY"]);
  const [last] = street.chain.blocks.at(-1)!.block.body.transactions;
  assert.ok(encodeTransaction(last!.signed).length <= MAX_TRANSACTION_BYTES);
});

test.run();
