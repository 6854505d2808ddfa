/** Converts a block's credit warnings and disconnections to their JSON view and to text. */

import type { SettledView } from "../../api/printed/ledger.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { DisconnectionEvent } from "../../core/site/disconnectionRecord.ts";

type DisconnectionEventView = NonNullable<SettledView["cuts"]>[number];

const STAGE_LABELS: Readonly<Record<string, string>> = { sound: "ok", cut: "disconnected" };

/** Returns the label that is printed for a credit stage. */
export function stageText(stage: string): string {
  return STAGE_LABELS[stage] ?? stage;
}

export function disconnectionEventView(
  event: DisconnectionEvent,
  nameOf: (id: MemberId) => string,
): DisconnectionEventView {
  if (event.kind === "stage") return { ...event, point: nameOf(event.point) };
  const { max, ...order } = event;
  return { ...order, point: nameOf(event.point), maxWh: Number(max) };
}

export function disconnectionEventLine({
  kind,
  point,
  account,
  stage,
  interval,
  maxWh,
  acknowledged,
  result,
}: DisconnectionEventView): string {
  if (kind === "stage") return `credit   ${point}, account ${account}: ${stageText(stage ?? "")}`;
  const order = `${point} limited to ${maxWh} Wh in interval ${interval} for lack of credit`;
  return kind === "order"
    ? `order    ${order}`
    : `switch   ${order}: ${result}, ${acknowledged ? "" : "not "}acknowledged`;
}
