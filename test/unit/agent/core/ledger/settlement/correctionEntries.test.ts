/** Which entry late energy gets, and what that entry does to accounts and totals. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MAX_COINS, MAX_PRICE } from "../../../../../../agent/core/codec.ts";
import {
  adjustmentOf,
  correctedTotals,
  lateCorrection,
  postCorrection,
} from "../../../../../../agent/core/ledger/settlement/correct.ts";
import {
  type Correction,
  correctionDecoder,
  correctionPostings,
  correctionProtocolVersion,
  sidesFor,
  tradedEnergy,
} from "../../../../../../agent/core/ledger/settlement/correction.ts";
import type { Advance } from "../../../../../../agent/core/ledger/state/mainState.ts";
import { NEW_MEMBER } from "../../../../../../agent/core/ledger/state/memberState.ts";
import type { LedgerState } from "../../../../../../agent/core/ledger/state/stateParts.ts";
import { NO_MONEY } from "../../../../../../agent/core/market/accounts.ts";
import { type MemberId, memberIdBytes } from "../../../../../../agent/core/membership/address.ts";
import { FIRST_RELEASE } from "../../../../../../agent/core/membership/contracts.ts";
import type { GenesisBody } from "../../../../../../agent/core/membership/genesis.ts";
import { MAIN_METERING_POINT } from "../../../../../../agent/core/membership/meteringPoints.ts";
import type { CountedEnergy } from "../../../../../../agent/core/metering/countEnergy.ts";
import { pieceOf } from "../../../../../../agent/core/metering/piece.ts";
import type { Reading } from "../../../../../../agent/core/metering/reading.ts";
import { intervalIndex } from "../../../../../../agent/core/units.ts";
import { measured } from "../../../../../support/ledger/chainBuilder.ts";
import {
  basisWith,
  contextWith,
  correctionWith,
  holding,
  household,
  NOW,
  readingOf,
  sitePoint,
  stateWith,
  underVersion,
} from "../../../../../support/ledger/paperSettlement.ts";
import { A, B, inMicroCoins, inWh, isDecoded, perKwh } from "../../../../../support/market/plainFigures.ts";

const test = suite("the entries of late energy");
const at = intervalIndex;
const STREET = contextWith([household(A), sitePoint(B), sitePoint(MAIN_METERING_POINT, "main")]);
const pair = (generated: number, consumed: number) => ({
  generated: inWh(generated),
  consumed: inWh(consumed),
});
const mainSince = (since: number, advances: readonly Advance[] = []) => ({
  main: { since: at(since), carry: inWh(0), advances },
});
/** Returns what becomes of a member's late reading of interval 960. */
const late = (
  id: MemberId,
  content: Reading["content"],
  changes: Partial<LedgerState> = {},
  genesis: Partial<GenesisBody> = {},
) => {
  const { reading } = readingOf(id, content, { interval: at(960) });
  const member = STREET.roster.byId.get(id)!;
  return lateCorrection({ ...STREET.genesis, ...genesis }, stateWith(STREET, changes), {
    reading,
    member,
    piece: pieceOf(reading, member, null)!,
  });
};
const shown = ({ correction }: { readonly correction: Correction }) => [
  correction.against,
  ...[correction.generated, correction.consumed, correction.amount].map(Number),
];

test("a late reading is netted, and the rest is set against the supplier or an island's imbalance", () => {
  // The supplier charges 0.300 plus 0.020 for carbon, and pays 0.080.
  for (const rules of [underVersion(2), underVersion(4)]) {
    assert.equal(shown(late(A, measured([400, 1_400]), rules)), ["supplier", 400, 1_400, -320_000]);
    assert.equal(shown(late(A, measured([1_400, 400]), rules)), ["supplier", 1_400, 400, 80_000]);
    assert.is(late(A, measured([0, 1]), rules, { mode: "islanded" }).correction.against, "imbalance");
  }
});

test("before version 3 a late reading above the rating is quarantined and moves no coin", () => {
  assert.equal(shown(late(A, measured([0, 10_001]), underVersion(2))), ["quarantined", 0, 10_001, 0]);
  assert.equal(late(A, measured([0, 10_001]), underVersion(3)).correction.basis?.overRating, 1n);
});

test("behind a main meter late energy is set against the house, and only a point gets the house's price", () => {
  const drawn = (id: MemberId, since: number) =>
    shown(late(id, measured([0, 1_000]), { ...underVersion(4), ...mainSince(since) }));
  assert.equal(
    [drawn(B, 960), drawn(A, 960), drawn(B, 961)],
    [
      ["house", 0, 1_000, -200_000],
      ["house", 0, 1_000, -320_000],
      ["supplier", 0, 1_000, -320_000],
    ],
  );
});

test("a late main meter is settled for what the sub-meters have not settled, and its reset changes nothing", () => {
  const state = {
    ...underVersion(4),
    ...mainSince(900, [{ from: at(960), to: at(960), open: 1, ...pair(100, 400) }]),
  };
  const read = late(MAIN_METERING_POINT, measured([600, 1_400]), state);
  assert.equal([shown(read), read.main?.advances], [["supplier", 500, 1_000, 40_000 - 320_000], []]);
  assert.equal(shown(late(MAIN_METERING_POINT, { kind: "missing", reason: "register-reset" }, state)), [
    "supplier",
    0,
    0,
    0,
  ]);
  assert.equal(shown(late(MAIN_METERING_POINT, measured([0, 1_000]))), ["supplier", 0, 1_000, -320_000]);
});

test("a timely reading gets an entry only for arrears, excluded energy, or energy above the rating", () => {
  const piece = { from: NOW, to: NOW, start: null, end: null };
  const adjusted = (changes: Partial<CountedEnergy>) =>
    adjustmentOf(STREET.genesis, stateWith(STREET), household(A), {
      ...pair(70, 90),
      arrears: inWh(0),
      ...basisWith(0, 0),
      met: inWh(70),
      piece,
      ...changes,
    });
  assert.is(adjusted({}), null);
  assert.equal(shown({ correction: adjusted({ arrears: inWh(1_000) })! }), ["supplier", 1_000, 0, 80_000]);
  for (const changes of [{ apart: pair(1, 0) }, { apart: pair(0, 1) }, { overRating: inWh(1) }])
    assert.equal(adjusted(changes)?.basis, { ...basisWith(0, 0), ...changes });
});

test("the traded energy is the stated energy less arrears and excluded energy", () => {
  assert.equal(
    tradedEnergy(pair(100, 50), correctionWith({ generated: inWh(30), basis: basisWith(5, 7) })),
    pair(65, 43),
  );
  assert.equal(tradedEnergy(pair(100, 50), undefined), pair(100, 50));
});

test("an entry moves its amount between the member and its counterparty, unless it is quarantined or 0", () => {
  const postings = (against: Correction["against"], amount: number) =>
    correctionPostings(correctionWith({ against, amount: inMicroCoins(amount) }));
  assert.equal(postings("imbalance", 1), [
    { account: A, amount: 1n },
    { account: "imbalance", amount: -1n },
  ]);
  assert.equal(postings("house", -5)[1], { account: MAIN_METERING_POINT, amount: 5n });
  assert.equal([postings("quarantined", 5), postings("supplier", 0)], [[], []]);
});

test("an entry moves no coin when its amount or an account would leave 64 bits", () => {
  const book = (amount: bigint, { money }: Pick<LedgerState, "money">) =>
    postCorrection(money, correctionWith({ amount: inMicroCoins(amount), policyVersion: 1 }));
  const full = holding([A, MAX_COINS]);
  const indebted = holding([A, -5], ["supplier", 5]);
  assert.equal(book(5n, indebted).money, NO_MONEY);
  assert.equal(book(1n, full), { ...full, correction: correctionWith() });
  assert.equal(book(MAX_COINS + 1n, indebted), { ...indebted, correction: correctionWith() });
});

test("totals keep corrected and quarantined energy apart", () => {
  const totals = (changes: Partial<Correction>) => {
    const { corrected, quarantined } = correctedTotals(
      NEW_MEMBER.totals,
      correctionWith({ ...pair(3, 4), ...changes }),
    );
    return [corrected, quarantined];
  };
  assert.equal(totals({}), [pair(3, 4), pair(0, 0)]);
  assert.equal(totals({ basis: basisWith(1, 2) }), [pair(3, 4), pair(1, 2)]);
  assert.equal(totals({ against: "quarantined" }), [pair(0, 0), pair(3, 4)]);
});

test("the house is a party to an entry that is set against it and has energy", () => {
  const sides = (changes: Partial<Correction>, keys = [A, MAIN_METERING_POINT]) =>
    sidesFor(correctionWith({ against: "house", ...changes }), new Set(keys));
  assert.equal(
    [sides(pair(1, 0)), sides(pair(0, 1)), sides(pair(0, 1), [MAIN_METERING_POINT])],
    [[A, MAIN_METERING_POINT], [A, MAIN_METERING_POINT], [MAIN_METERING_POINT]],
  );
  assert.equal([sides({}), sides({ ...pair(1, 1), against: "supplier" })], [[A], [A]]);
});

test("an entry needs version 3 for a basis or a negative price, and version 4 for the house", () => {
  const negative = { prices: { consumed: perKwh(1), generated: perKwh(-1) } };
  assert.equal(
    [{}, negative, { basis: basisWith(0, 0) }, { against: "house" } as const]
      .map(correctionWith)
      .map(correctionProtocolVersion),
    [FIRST_RELEASE, 3, 3, 4],
  );
});

test("a late price is read from minus the highest price up to 102 times it", () => {
  const isRead = (price: bigint) =>
    isDecoded(correctionDecoder, [memberIdBytes(A), "supplier", 0, 0, null, [price, 0], 0]);
  assert.equal([-MAX_PRICE - 1n, -MAX_PRICE, 102n * MAX_PRICE, 102n * MAX_PRICE + 1n].map(isRead), [
    false,
    true,
    true,
    false,
  ]);
});

test("before version 5 a point gets the lower of the trade price and the supplier's, even where the house paid more", () => {
  const covers = [
    {
      point: B,
      from: at(960),
      to: at(960),
      boughtWh: inWh(1),
      paid: inMicroCoins(900),
      soldWh: inWh(0),
      earned: inMicroCoins(0),
    },
  ];
  const drawn = (version: number) =>
    late(B, measured([0, 1_000]), { ...underVersion(version), main: { ...mainSince(900).main, covers } });
  assert.equal(
    [drawn(4).correction.amount, drawn(5).correction.amount, drawn(5).main],
    [-200_000n, -900_000n, undefined],
  );
});

test.run();
