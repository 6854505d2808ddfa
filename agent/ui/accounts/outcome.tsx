/** The notices above every screen: the outcome of the last action, and the changes that wait or were lost. */

import type { VNode } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import type { AccountsState } from "../../web/accounts/accountsViews.ts";
import type { Children } from "../shared/form.tsx";
import { language } from "../shared/locale.ts";
import { Actions, lateRefusal } from "./actions.ts";
import { LastBillForm } from "./lastBillForm.tsx";
import { t } from "./messages.ts";
import { RefusalNotice } from "./refusalNotice.tsx";
import { gatewayStatus, latestAccounts, problem } from "./session.ts";
import { Notes } from "./warnings.tsx";

export function Outcome(): VNode {
  return (
    <ActionOutcome>
      <LastBillForm />
      {latestAccounts.value && <PendingChanges {...latestAccounts.value} />}
    </ActionOutcome>
  );
}

/** Shows what the last action has achieved, or why it was refused. */
export function ActionOutcome({ children }: Children): VNode {
  const actions = useContext(Actions);
  const refusal = actions.refusal.value;
  const [done, ...warnings] = actions.done.value;
  // The top of the page may be far from the action's button.
  useLayoutEffect(() => {
    if (refusal ?? done) document.getElementById("outcome")?.scrollIntoView({ block: "nearest" });
  }, [refusal, done]);
  return (
    <div id="outcome">
      {problem.value && <RefusalNotice {...problem.value} />}
      {lateRefusal.value && (
        <div>
          <p>{t.lateRefusal}</p>
          <RefusalNotice {...lateRefusal.value} />
        </div>
      )}
      <div>{refusal && <RefusalNotice {...refusal} />}</div>
      <div role="status">
        {done && (
          <div class="notice">
            <b>{done}</b>
            <Notes texts={warnings} />
          </div>
        )}
      </div>
      {children}
    </div>
  );
}

function PendingChanges({ waiting, lost, damage, isUnconfirmed, hasUncopiedBills }: AccountsState): VNode {
  const isRefused = gatewayStatus.value?.health?.faults.some(({ code }) => code === "CHANGE_REFUSED");
  const toList = <a href="#/changes">{t.changes}</a>;
  return (
    <>
      {isUnconfirmed && (
        <p class="notice">
          {t.unconfirmed.text} <a href="#/backup/accounts">{t.unconfirmed.link}</a>
        </p>
      )}
      {hasUncopiedBills && (
        <p class="notice">
          {t.uncopied.text} <a href="#/backup">{t.uncopied.link}</a>
        </p>
      )}
      {damage.map((refusal) => (
        <RefusalNotice {...refusal} />
      ))}
      {(lost.length > 0 || isRefused) && (
        <div class="notice bad">
          <b>{lost.length > 0 ? t.lost : t.refusedChange}</b>
          {language === "en" && <Notes texts={lost} />}
          <p>{toList}</p>
        </div>
      )}
      {waiting > 0 && (
        <p class="notice">
          {t.waiting} {toList}
        </p>
      )}
    </>
  );
}
