/** Draws valid and invalid transactions about records, from the GridAdmin and from members. */

import { ZERO_HASH } from "../../../../agent/core/hash.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import type { RecordsAct } from "../../../../agent/core/records/act.ts";
import { LATEST_SECONDS } from "../../../../agent/core/records/timeRange.ts";
import type { Draw } from "../draw.ts";

/**
 * Draws a transaction, which the ledger may refuse.
 * @param nowSeconds the time according to the signer's ledger
 */
export function drawnRecordsAct(draw: Draw, members: readonly MemberId[], nowSeconds: number): RecordsAct {
  const instant = () => draw.one([0, Math.max(0, nowSeconds - draw.integer(1, 99)), LATEST_SECONDS - 1]);
  const from = instant();
  const span = { from, to: draw.one([from + 1, LATEST_SECONDS]) };
  const key = `0${draw.integer(2, 3)}${ZERO_HASH}`;
  const decision = {
    request: key.slice(0, 16),
    reader: key,
    owner: draw.one(members),
    span,
    atSeconds: from,
    outcome: "grant",
  } as const;
  const terms = { keepers: draw.one([null, members.slice(1)]), copies: 3, inquiryDays: draw.integer(0, 2) };
  return draw.one<RecordsAct>([
    { kind: "terms", terms },
    { kind: "record", entry: { span, digest: ZERO_HASH, bytes: 1 } },
    { kind: "grant", grant: { reader: { key, wrapTo: ZERO_HASH }, span, untilSeconds: instant() } },
    { kind: "revoke", reader: key },
    { kind: "erase", span },
    { kind: "decisions", decisions: [decision] },
  ]);
}
