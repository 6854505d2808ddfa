/**
 * In every protocol version, any signed input that the rules accept leads to a block and a state that can be decoded.
 */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { decode, encode, MAX_COINS, MAX_PRICE } from "../../../../../agent/core/codec.ts";
import { hashBytes, hashOf } from "../../../../../agent/core/hash.ts";
import { settleInterval } from "../../../../../agent/core/ledger/settlement/settleInterval.ts";
import { validateForSettlement } from "../../../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { beginBlock, contextOfNext, ledgerContext } from "../../../../../agent/core/ledger/state/context.ts";
import { NO_OFFENCE } from "../../../../../agent/core/ledger/state/evidence.ts";
import { NEW_MEMBER } from "../../../../../agent/core/ledger/state/memberState.ts";
import { encodeState, MAX_STATE_BYTES, readState } from "../../../../../agent/core/ledger/state/state.ts";
import type { SignedTransaction } from "../../../../../agent/core/ledger/state/transaction.ts";
import { lastSequence } from "../../../../../agent/core/ledger/transactions/validateTransaction.ts";
import { NO_MONEY } from "../../../../../agent/core/market/accounts.ts";
import { memberIdOf } from "../../../../../agent/core/membership/address.ts";
import { contractsOf, NEWEST_PROTOCOL_VERSION } from "../../../../../agent/core/membership/contracts.ts";
import { type GenesisBody, GRID_MODES } from "../../../../../agent/core/membership/genesis.ts";
import type { RosterMember } from "../../../../../agent/core/membership/roster.ts";
import { MAX_KEYS, NO_DELTA } from "../../../../../agent/core/membership/rosterDelta.ts";
import { NOTHING_CLOSED } from "../../../../../agent/core/metering/coverage.ts";
import { energyOf, meterPeriodsOf } from "../../../../../agent/core/metering/energy.ts";
import {
  encodeReading,
  MAX_READING_BYTES,
  type Measured,
  type Reading,
  signedReading,
} from "../../../../../agent/core/metering/reading.ts";
import { intervalIndex, microCoins, pricePerKwh, wh } from "../../../../../agent/core/units.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL,
  measured,
  memberNamed,
  testEnrolment,
  testGenesis,
} from "../../../../support/ledger/chainBuilder.ts";
import { appendValidated, outcomeOf } from "../../../../support/ledger/governedChain.ts";
import { testPolicy } from "../../../../support/ledger/testPolicy.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

const test = suite("what is signed is read back");
const BIG = 2n ** 62n;
const ZEROS = [0n, 0n, 0n];
const SIGNATURE = new Uint8Array(64);
const EDITIONS = Array.from({ length: NEWEST_PROTOCOL_VERSION }, (_, index) => index + 1);
type Shown = readonly bigint[];

/**
 * Returns a street of two households with a grid and a generation meter. Signatures are not checked, because a
 * malicious member has a valid key.
 */
function streetOf(
  edition: number,
  changes: Partial<GenesisBody> = {},
  connectionRatingW = 11_000,
): ChainBuilder {
  const members = ["dep1", "dep2"].map((name) =>
    testEnrolment(name, ["grid", "generation"], { connectionRatingW }),
  );
  return new ChainBuilder(
    ledgerContext(testGenesis(members, { contracts: contractsOf(edition), ...changes }), () => true),
  );
}

/** Import, export and generation at both ends. */
const metersOf = (start: Shown, end: Shown) => [
  {
    meter: 0,
    start: start.slice(0, 2).map(wh),
    end: end.slice(0, 2).map(wh),
    resolutionMilliWh: 0xffff_ffff,
  },
  { meter: 1, start: start.slice(2).map(wh), end: end.slice(2).map(wh), resolutionMilliWh: 1 },
];

function between(member: RosterMember, start: Shown, end: Shown, carry = 0n): Measured {
  const meters = metersOf(start, end);
  const { generated, consumed } = energyOf(meterPeriodsOf(member, { meters }), wh(carry));
  return measured([0, 0], {
    meters,
    carryIn: wh(carry),
    generated,
    consumed,
    position: wh(generated - consumed),
  });
}

/** Settles what the codec and the rules accept, as an honest DSO does, and returns the verdict on each input. */
function offer(
  chain: ChainBuilder,
  said: readonly Pick<Reading, "member" | "interval" | "content">[],
  transactions: readonly SignedTransaction[] = [],
) {
  const { context, state } = beginBlock(chain.context, chain.state);
  const verdicts = said.map((part) => {
    const reading = { ...part, sequence: Number.MAX_SAFE_INTEGER, boot: 1, time: "synchronised" } as const;
    const read = decode(encodeReading({ reading, signature: SIGNATURE }), signedReading, MAX_READING_BYTES);
    return read.kind === "accept" ? validateForSettlement(context, state, read.value) : read;
  });
  const taken = verdicts.flatMap((verdict) => (verdict.kind === "accept" ? [verdict.value] : []));
  const late = taken.filter(({ reading }) => reading.interval < state.nextInterval);
  const effects = appendValidated(
    chain,
    chain.assembleOf([taken.filter((signed) => !late.includes(signed))], 0, transactions, late),
  );
  return [...verdicts.map(outcomeOf), ...effects];
}

function swapOf(
  { context, state }: ChainBuilder,
  member: RosterMember,
  at: number,
  oldEnd: bigint,
  newStart: bigint,
): SignedTransaction {
  const oldSerial = contextOfNext(context, state).roster.byId.get(member.id)?.meters[1]?.serial ?? "";
  const swap = { interval: intervalIndex(at), meter: 1, oldEnd: [wh(oldEnd)], newStart: [wh(newStart)] };
  const content = {
    kind: "meter-swap",
    swap,
    oldSerial,
    newSerial: `${member.name}+${state.height}`,
  } as const;
  return {
    transaction: { signer: member.id, sequence: lastSequence(state, member.id) + 1, content },
    signature: SIGNATURE,
  };
}

/** Returns a malicious member that submits one input in each block. */
function liarIn(edition: number) {
  const chain = streetOf(edition);
  const liar = memberNamed(chain.context, "dep1");
  const says = (content: Reading["content"], interval = chain.state.nextInterval) =>
    offer(chain, [{ member: liar.id, interval, content }])[0];
  return { chain, liar, says };
}

for (const edition of EDITIONS) {
  const bounded = edition === 1 ? "accept" : "ignore READING_RANGE";
  const second = intervalIndex(FIRST_INTERVAL + 1);

  test(`version ${edition}: a carry below the range of a reading, and one just below the rating`, () => {
    const outcomes = [BIG, 2_750n, 2_749n].map((exported) => {
      const { liar, says } = liarIn(edition);
      return says(between(liar, ZEROS, [0n, exported, 0n], -1n));
    });
    assert.equal(outcomes, [bounded, bounded, "accept"]);
  });

  test(`version ${edition}: the highest register value, and one more`, () => {
    const outcomes = [2n ** 40n, 2n ** 40n + 1n].map((imported) => {
      const { liar, says } = liarIn(edition);
      return says(between(liar, ZEROS, [imported, 0n, 0n]));
    });
    assert.equal(outcomes, ["accept", bounded]);
  });

  test(`version ${edition}: a catch-up reading whose correction no block can hold`, () => {
    const { chain, liar, says } = liarIn(edition);
    says(between(liar, ZEROS, ZEROS));
    offer(chain, []);
    assert.is(
      says({ kind: "spanning", from: second, meters: metersOf(ZEROS, [BIG, 0n, BIG]) }, second),
      "ignore READING_RANGE",
    );
  });

  test(`version ${edition}: totals beyond 64 bits`, () => {
    const { chain, liar, says } = liarIn(edition);
    for (let turn = 0; turn < 5; turn += 1) {
      assert.is(says(between(liar, ZEROS, [BIG, 0n, 0n])), bounded);
      says({ kind: "missing", reason: "register-reset" });
    }
    assert.is(
      chain.state.members.get(liar.id)?.totals.quarantined.consumed,
      edition === 1 ? 2n ** 64n - 1n : 0n,
    );
  });

  test(`version ${edition}: a swap after which the new meter would be negative`, () => {
    const { chain, liar, says } = liarIn(edition);
    says(between(liar, ZEROS, ZEROS));
    assert.equal(offer(chain, [], [swapOf(chain, liar, second, 1_000n, 0n)]), [null]);
    assert.is(says({ kind: "spanning", from: second, meters: metersOf(ZEROS, ZEROS) }, second), bounded);
    assert.equal(offer(chain, [], [swapOf(chain, liar, 2_000, BIG, 0n)]), [
      edition === 1 ? null : "SWAP_RANGE",
    ]);
  });

  test(`version ${edition}: the maximum number of departures`, () => {
    const chain = streetOf(edition);
    const left = Array.from({ length: MAX_KEYS - 2 }, (_, index) =>
      memberIdOf(Uint8Array.of(2, ...hashBytes(hashOf(encode(index))))),
    ).sort();
    const gaps = [{ from: FIRST_INTERVAL, to: second, before: null, after: null, swaps: [] }];
    const each = <T>(value: T) => new Map(left.map((id) => [id, value]));
    const members = new Map([
      ...chain.state.members,
      ...each({ ...NEW_MEMBER, coverage: { ...NOTHING_CLOSED, gaps } }),
    ]);
    const money = { ...NO_MONEY, accounts: each(microCoins(MAX_COINS)) };
    const roster = { ...NO_DELTA, removed: left };
    chain.state = { ...chain.state, members, money, roster, sequences: each(9), offences: each(NO_OFFENCE) };
    const encoded = encodeState(settleInterval(chain.context, chain.state, [], money).state);
    const read = readState(encoded);
    assert.ok(read.kind === "accept" && encoded.length < MAX_STATE_BYTES / 2);
    assert.is(read.value.members.get(left[0]!)?.coverage.gaps.length, edition === 1 ? 1 : 0);
  });
}

const figure = fc.constantFrom(
  0n,
  0n,
  0n,
  1n,
  2_750n,
  2n ** 39n,
  2n ** 40n,
  2n ** 50n,
  BIG / 2n,
  BIG - 1n,
  BIG,
);
const move = fc.record({
  kind: fc.constantFrom("measured", "measured", "late", "span", "span", "reset", "swap", "silent"),
  steps: fc.tuple(figure, figure, figure),
  isWholeGap: fc.boolean(),
});
type Move = typeof move extends fc.Arbitrary<infer Drawn> ? Drawn : never;

/** Builds an input that continues from the settled registers, so that the rules have no other reason to refuse it. */
function saidBy(
  { state }: ChainBuilder,
  member: RosterMember,
  { kind, steps, isWholeGap }: Move,
): Parameters<typeof offer>[1] {
  const { edge, gaps } = state.members.get(member.id)!.coverage;
  const gap = kind === "late" || kind === "span" ? gaps.at(-1) : undefined;
  const before = gap === undefined ? edge : gap.before;
  const start = (before?.registers.flat() ?? ZEROS).map((value) => (value < 0n || value > BIG ? 0n : value));
  const end = start.map((value, place) => (value + steps[place]! > BIG ? BIG : value + steps[place]!));
  const said = (content: Reading["content"], interval = gap?.from ?? state.nextInterval) => [
    { member: member.id, interval, content },
  ];
  if (kind === "swap" || kind === "silent") return [];
  if (kind === "reset") return said({ kind: "missing", reason: "register-reset" });
  if (kind === "span" && gap !== undefined)
    return said(
      { kind: "spanning", from: gap.from, meters: metersOf(start, end) },
      isWholeGap ? gap.to : gap.from,
    );
  return said(between(member, start, end, before?.carry));
}

const dearest = pricePerKwh(MAX_PRICE);
const DEAREST = {
  prices: [{ from: FIRST_INTERVAL, trade: dearest, supplierSells: dearest, supplierBuys: dearest }],
  cap: dearest,
  fee: dearest,
  feedInLimit: wh(0n),
  creditLimit: microCoins(MAX_COINS),
  carbon: { grams: [["grid-mix", 100_000]], rate: dearest },
} as const;

test("after any series of extreme readings, catch-up readings and swaps, in any street", async () => {
  const street = fc.record({
    edition: fc.constantFrom(...EDITIONS),
    mode: fc.constantFrom(...GRID_MODES),
    ratingW: fc.constantFrom(11_000, 1_000_000_000),
    pace: fc.constantFrom({}, { intervalMs: 86_400_000, timeLapse: 86_400 }),
    terms: fc.constantFrom({}, DEAREST, { pricing: "auction" } as const),
  });
  let corrections = 0;
  const blocks = fc.array(fc.tuple(move, move), { maxLength: 24, size: "max" });
  const readsBack = fc.property(street, blocks, ({ edition, mode, ratingW, pace, terms }, moves) => {
    const policies = [{ policy: { ...testPolicy(FIRST_INTERVAL), ...terms }, signature: SIGNATURE }];
    const chain = streetOf(edition, { mode, policies, ...pace }, ratingW);
    for (const both of moves) {
      const each = chain.context.roster.members.map((member, place) => ({ member, ...both[place]! }));
      const swaps = each
        .filter(({ kind }) => kind === "swap")
        .map(({ member, steps }) => swapOf(chain, member, chain.state.nextInterval, steps[0], steps[1]));
      offer(
        chain,
        each.flatMap((one) => saidBy(chain, one.member, one)),
        swaps,
      );
    }
    corrections += chain.blocks.flatMap(({ block }) => block.body.late).length;
  });
  await fc.assert(readsBack, {
    seed: propertySeed("readsBack"),
    numRuns: Number(process.env.READS_BACK_RUNS ?? 100),
  });
  assert.ok(corrections > 0);
});

test.run();
