/** The notices about issued bills that do not charge what their inputs give, each with the way to change that. */

import type { VNode } from "preact";
import type { Days } from "../../../app/accounts/accounting.ts";
import type { BillsPreview } from "../../../app/accounts/accountingViews.ts";
import { Button } from "../../shared/form.tsx";
import type { OpenReview } from "../actions.ts";
import { accountText, dayText, lastDayText, t } from "../messages.ts";
import { Notes } from "../warnings.tsx";

type Run = OpenReview<"bills">;

/** Says why bills need a correction, with one button for each period. */
export function Differences({
  open,
  onCorrect,
}: {
  readonly open: Run;
  onCorrect(days: Days): void;
}): VNode | null {
  const { texts, periods } = open.preview.differences;
  const outdated = countOutdated(open);
  if (texts.length + outdated === 0) return null;

  // Correcting the shown period includes the bills of any shorter period in it.
  const { days: shown } = open.change;
  const offered = outdated > 0 ? [...periods.filter((days) => !isWithin(shown, days)), shown] : periods;
  return (
    <div class={outdated > 0 ? "notice bad" : "notice"}>
      {outdated > 0 && <p>{t.bills.outdated(outdated)}</p>}
      <Notes texts={texts} />
      <p class="buttons">
        {offered.map((days) => (
          <Button onClick={() => onCorrect(days)}>
            {t.bills.correctPeriod(dayText(days.from), lastDayText(days.to))}
          </Button>
        ))}
      </p>
    </div>
  );
}

/** Returns true if {@link Differences} has a button for bills of the run's own period. */
export function offersCorrection(open: Run): boolean {
  const { periods } = open.preview.differences;
  return countOutdated(open) > 0 || periods.some((days) => isWithin(open.change.days, days));
}

export function CancelledBills({ bills }: Pick<BillsPreview, "bills">): VNode[] {
  return bills
    .filter(({ isCancelled }) => isCancelled)
    .map(({ account, number, standing }) => (
      <p class="notice">
        {t.bills.cancelled(accountText(account))}{" "}
        {standing !== "new" && <a href={`#/accounts/undo/bill-${number}`}>{t.bills.chargeAgain}</a>}
      </p>
    ));
}

function countOutdated({ preview }: Run): number {
  return preview.bills.filter(({ standing }) => standing === "outdated").length;
}

function isWithin(period: Days, { from, to }: Days): boolean {
  return from >= period.from && to <= period.to;
}
