/** Leaves out what a guest must not learn of the neighbours' gateways: their releases, and why they do not vote. */
import type { NowView } from "../../api/household/now.ts";
import { codeText } from "../../codes/codes.ts";

type Cause = NowView["health"][number]["causes"][number];

export function nowForGuests(now: NowView): NowView {
  const neighbours = now.home?.neighbours?.map(({ name, isOnline }) => ({ name, isOnline }));
  const home = now.home && { ...now.home, ...(neighbours && { neighbours }) };
  const health = now.health.map((finding) => ({ ...finding, causes: finding.causes.map(generalCause) }));
  return { ...now, home, health };
}

function generalCause(cause: Cause): Cause {
  const { blocker: _blocker, ...others } = cause;
  const texts = ["NEIGHBOUR_NOT_VOTING", "LEDGER_STANDS"].includes(cause.code) ? codeText(cause.code) : null;
  return texts === null ? cause : { ...others, what: texts.what, next: texts.next };
}
