/** The part of the Balances screen that reviews the accounts and exports their journal. */

import type { VNode } from "preact";
import { useContext, useState } from "preact/hooks";
import type { Finding } from "../../../api/printed/booksReview.ts";
import { Button, LinkButton } from "../../shared/form.tsx";
import { Actions, job } from "../actions.ts";
import { accountText, t } from "../messages.ts";

export function Audit(): VNode {
  const actions = useContext(Actions);
  const [findings, setFindings] = useState<readonly Finding[] | null>(null);
  const review = async () => setFindings((await job<Finding[]>("findings", {})).result);
  return (
    <section>
      <p class="buttons">
        <Button onClick={() => actions.run(review)}>{t.audit.review}</Button>
        <Button onClick={() => actions.download({ kind: "journal" })}>{t.audit.journal}</Button>
        <LinkButton href="#/accounts/balances/year-end" text={t.yearEnd.title} />
      </p>
      {findings && <p role="status">{t.audit.found(findings.length)}</p>}
      {findings?.map((finding) => (
        <p class="notice">
          <b>{accountText(finding.account)}</b> {finding.what} <Correction {...finding} />
        </p>
      ))}
    </section>
  );
}

function Correction({ kind, changes, commands }: Finding): VNode | VNode[] {
  if (kind === "unassigned-rows" || kind === "bank-difference")
    return <a href="#/accounts/payments/rows">{t.payments.ways.rows}</a>;
  if (kind === "outdated-bill")
    return commands.length === 0 ? [] : <a href="#/accounts/bills">{t.tabs.bills}</a>;
  return [...changes.map((entry) => `bill.yaml, changes: ${entry}`), ...commands].map((step) => (
    <>
      <br />
      <code>{step}</code>
    </>
  ));
}
