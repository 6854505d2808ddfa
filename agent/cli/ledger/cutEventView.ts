/** A block's warnings and cuts, for programs and for people. */

import type { SettledView } from "../../api/printed/ledger.ts";
import type { CutEvent } from "../../core/ledger/accounts/cutRecord.ts";
import type { MemberId } from "../../core/membership/address.ts";

type CutEventView = NonNullable<SettledView["cuts"]>[number];

export function cutEventView(event: CutEvent, nameOf: (id: MemberId) => string): CutEventView {
  if (event.kind === "stage") return { ...event, point: nameOf(event.point) };
  const { max, ...order } = event;
  return { ...order, point: nameOf(event.point), maxWh: Number(max) };
}

export function cutEventLine({
  kind,
  point,
  account,
  stage,
  interval,
  maxWh,
  acknowledged,
  result,
}: CutEventView): string {
  if (kind === "stage") return `credit   ${point}, account ${account}: ${stage}`;
  const order = `${point} at most ${maxWh} Wh in interval ${interval}, reason credit`;
  return kind === "order"
    ? `order    ${order}`
    : `cut      ${order}: ${result}, ${acknowledged ? "" : "not "}acknowledged`;
}
