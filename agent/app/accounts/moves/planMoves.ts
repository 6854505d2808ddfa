/**
 * Plans the ledger steps for tenants who move in or out.
 *
 * @source docs/guides/moves.md, "Record a move in a building"
 */

import { isDeepStrictEqual } from "node:util";
import type { RecordedMoves } from "../../../config/stored/accountsHistory.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import type { Tenancy } from "../../../core/site/tenancy.ts";
import { msg } from "../../../input/message.ts";
import type { Parsed } from "../../../input/valueParsers.ts";
import { BillingError } from "../billingError.ts";
import { planRecipients } from "../recipients.ts";
import { moveBookings } from "../site/balances.ts";
import type { Bookkeeper } from "../site/bookkeeper.ts";
import { type OpenAccounts, planSteps, type StepsPlan } from "../site/openAccounts.ts";
import { siteAccounting } from "../site/siteAccounting.ts";
import { eventsOf, pointName, type SiteAccounts, withSteps } from "../site/siteAccounts.ts";
import { sharesAfterMoves } from "./invoiceShares.ts";
import { holderIn, type MoveChange, type MoveHistory, readMoveHistory } from "./moveHistory.ts";
import { type MovesDescription, previewMoves } from "./movePreview.ts";
import type { Move } from "./typedMove.ts";

/** Plans moves, and to store their tenants' details. It refuses moves that give one account to two people. */
export async function planTenancies(
  site: OpenAccounts,
  moves: readonly Move[],
): Promise<Parsed<StepsPlan<MovesDescription>>> {
  const { siteAccounts, tenants } = site;
  const history = await readMoveHistory(site);
  const changes = moves.map(({ point, from, ...move }) => {
    const before = history.holderOf({ point, from });
    // A move that is repeated without its meter reading keeps it.
    const isRepeated = before?.account === move.account && move.register === null;
    return { point, from, after: isRepeated ? before : holderIn(move) };
  });
  const { steps, moved } = await planMoveChanges(site, history, changes);
  const preview = previewMoves(siteAccounts, steps, moves, tenants);
  if (!("value" in preview)) return preview;
  const named = [...preview.value.named].map(([account, tenant]) => [account, { tenant }] as const);
  const { commit: store } = await planRecipients(siteAccounting(site), named, { moved });
  return { value: planSteps(site, steps, preview.value, store) };
}

/** Returns the steps for the ledger, and what the history records unless nothing changes. */
export async function planMoveChanges(
  site: OpenAccounts,
  history: MoveHistory,
  changes: readonly MoveChange[],
): Promise<{ readonly steps: readonly AccountStep[]; readonly moved: RecordedMoves | undefined }> {
  const { keeper, siteAccounts } = site;
  const moves = changes
    .map((change) => ({ ...change, before: history.holderOf(change) }))
    .filter(({ before, after }) => !isDeepStrictEqual(before, after));
  const steps = await planMoves(keeper, siteAccounts, history.tenanciesFor(changes));
  const last = steps.findLast((step) => step.kind === "tenancy");
  const lastSent = last === undefined ? null : { point: last.point, from: last.from, after: holderIn(last) };
  return {
    steps: [...steps, ...(await sharesAfterMoves(site, steps))],
    moved: moves.length === 0 ? undefined : { height: siteAccounts.state.height, moves, lastSent },
  };
}

/**
 * Returns a tenancy step for each new move, followed by the postings that correct what the ledger charged to
 * the wrong account for moves that are reported late. Moves that were already reported are skipped.
 *
 * @throws BillingError `MOVE_REGISTER`, `BOOKS_GONE`
 */
export async function planMoves(
  keeper: Bookkeeper,
  read: SiteAccounts,
  moves: readonly Tenancy[],
): Promise<readonly AccountStep[]> {
  let siteAccounts = await keeper.splitAt(
    read,
    moves.map(({ from }) => from),
  );
  const steps: AccountStep[] = [];
  for (const { point, account, from, register } of moves.toSorted((one, other) => one.from - other.from)) {
    const reported = siteAccounts.tenancies.find((one) => one.point === point && one.from === from);
    if (reported?.account === account && register === reported.register) continue;
    const step = { kind: "tenancy", point, account, from, register } as const;
    validateRegister(siteAccounts, step);
    steps.push(step);
    siteAccounts = withSteps(siteAccounts, [step]);
  }
  return [...steps, ...moveBookings(siteAccounts)];
}

/**
 * Rejects a meter reading that cannot divide the outage. The ledger would silently ignore it and charge the
 * house, so the manager needs to know.
 */
function validateRegister(siteAccounts: SiteAccounts, { point, from, register }: Tenancy): void {
  const outage = eventsOf(siteAccounts, "late").find(
    (late) => late.point === point && late.from < from && from < late.to,
  );
  if (register === null || outage === undefined) return;
  const [start = 0n, other] = outage.start;
  const [end = 0n] = outage.end;
  if (other === undefined && start <= register && register <= end) return;
  const fault =
    other === undefined
      ? msg`went from ${start} to ${end} Wh during that outage, which does not include ${register} Wh`
      : msg`has more than one register`;
  throw new BillingError("MOVE_REGISTER", { why: `${pointName(siteAccounts, point)} ${fault}` });
}
