/** Settles a late reading with the production code, and returns the block's correction and the money after it. */
import { type Cbor, encode } from "../../../agent/core/codec.ts";
import type { Correction } from "../../../agent/core/ledger/settlement/correction.ts";
import { settleLate } from "../../../agent/core/ledger/settlement/lateSection.ts";
import { NEW_MEMBER } from "../../../agent/core/ledger/state/memberState.ts";
import { emptyState, type LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { cborMoney } from "../../../agent/core/market/accounts.ts";
import { intervalIndex } from "../../../agent/core/units.ts";
import type { DrawnLate } from "./drawLate.ts";
import { encodedEntry, memoriesOf, NO_SIGNATURE, paperContext } from "./paperStreet.ts";

/** Returns the canonical encoding of the correction, and of the money and boundary registers after it. */
export function settleLateFirst(drawn: DrawnLate): Uint8Array {
  const { entry, state } = settledOf(drawn);
  const [, correction] = encodedEntry({ late: [entry] }) as readonly [Cbor, Cbor];
  const rest = state.members.get(drawn.member)?.coverage.gaps.find(({ from }) => from > drawn.interval);
  return encode([correction, cborMoney(state.money), ...memoriesOf(drawn, [rest?.before])]);
}

/** Returns the correction of a late reading. */
export function correctedByFirst(drawn: DrawnLate): Correction {
  return settledOf(drawn).entry.correction;
}

function settledOf(drawn: DrawnLate): ReturnType<typeof settleLate> {
  const { member, interval, content } = drawn;
  const reading = { member, interval, sequence: 1, boot: 1, time: "synchronised", content } as const;
  return settleLate(paperContext(drawn), stateBefore(drawn), { reading, signature: NO_SIGNATURE });
}

function stateBefore({ member, gap, policies, series, money }: DrawnLate): LedgerState {
  const coverage = { edge: null, gaps: [gap], swaps: [] };
  return {
    ...emptyState([member], intervalIndex(gap.to + 1)),
    members: new Map([[member, { ...NEW_MEMBER, coverage }]]),
    policies: policies.map((policy) => ({ policy, signature: NO_SIGNATURE })),
    ...(series && { series }),
    money,
  };
}
