/** Plans to take back a site's move, or its list of moves. */

import { isDeepStrictEqual } from "node:util";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { ChangedValues, RecordedMoves } from "../../../config/stored/accountsHistory.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import type { AccountStep } from "../../../core/site/accountSteps.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { areOnLedger, type MoveChange, readMoveHistory } from "../moves/moveHistory.ts";
import { backdatedPostings } from "../moves/movePreview.ts";
import { planMoveChanges } from "../moves/planMoves.ts";
import { newTenantCode, planRecipients, type RecipientChange } from "../recipients.ts";
import { planSteps, type StepsPlan } from "../site/openAccounts.ts";
import { ALL_TIME, localText, pointName, staysIn, withSteps } from "../site/siteAccounts.ts";
import { moveTexts, transferText } from "./entryTexts.ts";
import { notUndone } from "./historyError.ts";
import { valueChangeTexts } from "./valueTexts.ts";

/** @throws HistoryError `HISTORY_NOT_UNDONE` if one of the moves has changed again */
export async function planWithdrawnMoves(
  accounting: Extract<Accounting, { kind: "site" }>,
  recorded: RecordedMoves,
  values: readonly ChangedValues[],
  undoes: number,
): Promise<StepsPlan<readonly string[]>> {
  const { site, issued } = accounting;
  const { siteAccounts } = site;
  // Moves that have never reached the ledger have still stored their tenants' details.
  const moves = areOnLedger(siteAccounts, recorded) ? recorded.moves : [];
  const history = await readMoveHistory(site);
  const other = moves.find((move) => !isDeepStrictEqual(history.holderOf(move), move.after));
  if (other !== undefined)
    throw notUndone(
      msg`the ledger does not have the move in ${pointName(siteAccounts, other.point as MemberId)} on ${localText(siteAccounts, other.from)} in this form`,
      msg`undo the later change first`,
    );
  assertSamePeople(accounting, values);
  const changes = moves.map(({ point, from, before }) => ({ point, from, after: before }));
  const { steps, moved } = await planMoveChanges(site, history, changes);
  const staying = staysIn(withSteps(siteAccounts, steps), ALL_TIME);
  // The name keeps an account with bank details from being given to somebody else.
  const inUse = new Set<string>([
    ...[...staying, ...issued.entries].map(({ account }) => account),
    ...Object.keys(await readBankDetails(accounting.dataDirectory)),
  ]);
  const details = await planRecipients(accounting, formerDetails(accounting, values, inUse), {
    moved,
    undoes,
  });
  if (moves.length + details.preview.values.length === 0)
    throw notUndone(msg`the ledger has not recorded this`);
  const isBilled = moves.some(({ from }) => from < (issued.boundaries.at(-1) ?? 0));
  const preview = [
    ...moveTexts(accounting, moved),
    ...nameTexts(accounting, changes),
    ...backdatedTexts(steps, accounting.settings),
    ...details.preview.values.flatMap(valueChangeTexts),
    ...(isBilled ? [msg`bills for that time are issued, so correct them afterwards`] : []),
  ];
  return planSteps(site, steps, preview, details.commit);
}

/** A move that returns must not charge the person who has got its account number since. */
function assertSamePeople({ tenants }: Accounting, values: readonly ChangedValues[]): void {
  for (const { account, before, after } of values) {
    const { name = "" } = tenants[account as SiteAccount] ?? {};
    if (after.name === "" && name !== "" && name !== before?.name)
      throw notUndone(
        msg`account ${account} belongs to ${name}, not to ${before?.name}`,
        msg`undo the later change first`,
      );
  }
}

function nameTexts({ tenants }: Accounting, changes: readonly MoveChange[]): readonly string[] {
  return [...new Set(changes.map(({ after }) => after?.account as SiteAccount))].flatMap((account) => {
    const name = tenants[account]?.name;
    return name ? msg`account ${account} belongs to ${name}` : [];
  });
}

function backdatedTexts(steps: readonly AccountStep[], settings: BillSettings): readonly string[] {
  return backdatedPostings(steps).map((posting) => transferText(posting, settings));
}

/** Details that have changed again stay, and so do the first ones of an account that is still in use. */
function formerDetails(
  { tenants }: Accounting,
  values: readonly ChangedValues[],
  inUse: ReadonlySet<string>,
): readonly (readonly [string, RecipientChange])[] {
  return values.flatMap(({ account, before, after }) => {
    const now = tenants[account as SiteAccount];
    const former = (["name", "address"] as const)
      .filter((field) => field in after && after[field] === now?.[field])
      .filter((field) => before?.[field] !== "" || !inUse.has(account))
      .map((field) => [field, `${before?.[field] ?? ""}`]);
    const tenant = Object.fromEntries(former);
    // The next person with this account must not share its code with the former one.
    if (tenant.name === "") tenant.code = newTenantCode();
    return former.length === 0 ? [] : [[account, { tenant }] as const];
  });
}
