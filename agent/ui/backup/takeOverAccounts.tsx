/** The screen on which this gateway fetches the street's accounts and becomes the treasurer's. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { RecoveryView, TakeOverReview, TreasuryView } from "../../web/recovery/recoveryViews.ts";
import { type KeyFields, useAdminKey } from "../adminKey/useAdminKey.tsx";
import { refreshOwner } from "../frame/session.ts";
import { act } from "../gateway.ts";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { SummaryList, type SummaryRow } from "../prices/priceSummary.tsx";
import { Checkbox, RadioOption } from "../shared/fields.tsx";
import { Form, FormEnd, LinkRow, Notice } from "../shared/form.tsx";
import { inOwnWords, recoveryFault, texts } from "./messages.ts";

type Props = PageData<RecoveryView>;
type Choice = keyof typeof t.choices;

const ROUTE = "recovery/accounts/take-over";
const t = texts.accounts;

export function TakeOverAccounts(page: Props): VNode {
  const { treasury } = page.value;
  const standing = treasury?.standing;
  const isConfirmation = standing === "current" && !treasury?.isConfirmed;
  return (
    <>
      <Title text={t.title} />
      <p class="lead">{t.lead}</p>
      <p class="warning" role="status">
        {treasury === null ? t.none : standingText(treasury)}
      </p>
      {(treasury === null || standing === "outdated" || standing === "other" || isConfirmation) && (
        <TakeOverForm {...page} isConfirmation={isConfirmation} />
      )}
      {standing === "current" && treasury?.isUnreconciled && <Reconcile {...page} />}
      {standing === "current" && (
        <LinkRow kind={isConfirmation ? "link" : "main"} href="#/accounts" text={t.open} />
      )}
    </>
  );
}

function standingText({ standing, name, isConfirmed }: TreasuryView): string {
  if (standing === "current" && !isConfirmed) return t.unconfirmed;
  return standing === "other" ? t.other(name ?? t.gone) : t[standing];
}

function TakeOverForm({ send, isConfirmation }: Props & { readonly isConfirmation: boolean }): VNode {
  const adminKey = useAdminKey();
  const [accounts, setAccounts] = useState<Choice>("current");
  const [review, setReview] = useState<TakeOverReview | null>(null);
  const [isChecked, setChecked] = useState(false);
  const submit = async (key: KeyFields) => {
    if (review?.isFromUnconfirmed && !isChecked) return { text: t.isTrustedMissing };
    const acceptedIbans = review?.unknownIbans;
    setChecked(false);
    if (review !== null) {
      const { fault } = await send(ROUTE, { accounts, digest: review.digest, acceptedIbans, ...key });
      setReview(null);
      await refreshOwner();
      return inOwnWords(fault);
    }
    const answer = await act<TakeOverReview | null>(ROUTE, { accounts, ...key });
    if (answer.kind === "done") setReview(answer.value);
    return recoveryFault(answer);
  };
  const choose = (choice: Choice) => {
    setAccounts(choice);
    setReview(null);
  };
  return (
    <Form onSubmit={() => adminKey.sign(submit)}>
      {adminKey.fields}
      {review && <Review {...review} />}
      {review?.isFromUnconfirmed && (
        <Checkbox label={consentText(review)} isChecked={isChecked} onChange={setChecked} />
      )}
      <FormEnd submitText={review === null ? t.review : isConfirmation ? t.confirm : t.takeOver} />
      {!isConfirmation && <Choices chosen={accounts} onChoose={choose} />}
    </Form>
  );
}

function consentText({ unknownIbans }: TakeOverReview): string {
  return unknownIbans.length > 0 ? t.isChecked(unknownIbans.join(", ")) : t.isTrusted;
}

function Choices({ chosen, onChoose }: { readonly chosen: Choice; onChoose(choice: Choice): void }): VNode {
  return (
    <details>
      <summary>{t.which}</summary>
      {(Object.keys(t.choices) as Choice[]).map((value) => {
        const [title = "", text = ""] = t.choices[value];
        const choice = { name: "accounts", value, title, text };
        return <RadioOption {...choice} isChosen={value === chosen} onChoose={() => onChoose(value)} />;
      })}
    </details>
  );
}

function Review(review: TakeOverReview): VNode {
  const { installsCopy, has, last, mayLackChanges, unprotected, discards, isFromUnconfirmed } = review;
  const { adjustments, accountIbans } = review.destinations;
  return (
    <Notice title={t.review} text={t.has(installsCopy, has.lastBill, has.lastSepaFile)}>
      {last.lastBill > has.lastBill && <p class="warning">{t.lostBills(has.lastBill + 1, last.lastBill)}</p>}
      {last.lastSepaFile > has.lastSepaFile && (
        <p class="warning">{t.lostFiles(has.lastSepaFile + 1, last.lastSepaFile)}</p>
      )}
      {mayLackChanges && <p class="warning">{t.mayLackChanges}</p>}
      {discards && <p class="warning">{t.discards(discards.lastBill, discards.lastSepaFile)}</p>}
      {isFromUnconfirmed && <p class="warning">{t.fromUnconfirmed(adjustments, accountIbans)}</p>}
      {review.keepsSettings && <p class="warning">{t.keepsSettings}</p>}
      <Destinations {...review} />
      {unprotected.length > 0 && <p class="warning">{t.unprotected(unprotected.join(", "))}</p>}
    </Notice>
  );
}

function Destinations({ home, destinations, replaced }: TakeOverReview): VNode {
  const keys = ["payee", "iban", "mailServer"] as const;
  const rows = keys.map((key): SummaryRow => [t.destinations[key], [destinations[key] || t.notSet]]);
  const former = keys.flatMap((key) =>
    replaced?.[key] && replaced[key] !== destinations[key] ? `${t.destinations[key]}: ${replaced[key]}` : [],
  );
  return (
    <>
      <SummaryList rows={[[texts.restore.home, [home]], ...rows]} />
      {former.length > 0 && <p class="warning">{t.changed(former.join(", "))}</p>}
      {destinations.lostBills > 0 && <p class="warning">{t.unreadBills(destinations.lostBills)}</p>}
      {destinations.billedIbans.length > 0 && (
        <p class="warning">{t.billedIbans(destinations.billedIbans.join(", "))}</p>
      )}
    </>
  );
}

/** Only the owner's session can import statements, and so only it can confirm that. */
function Reconcile({ owner, send }: Props): VNode {
  return (
    <Notice title={t.unreconciled} text={t.unreconciledText}>
      {owner.right === "change" && (
        <Form onSubmit={async () => inOwnWords((await send("recovery/accounts/reconciled", {})).fault)}>
          <FormEnd kind="plain" submitText={t.reconciled} />
        </Form>
      )}
    </Notice>
  );
}
