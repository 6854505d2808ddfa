/** The Bills screen: the preview of a period's bills, issuing and correcting them, and their files. */

import type { VNode } from "preact";
import { useContext, useLayoutEffect, useState } from "preact/hooks";
import type { LateEnergy } from "../../../api/printed/bills.ts";
import type { Days } from "../../../app/accounts/accounting.ts";
import type { BillsPreview } from "../../../app/accounts/accountingViews.ts";
import type { ChangeRequest } from "../../../web/accounts/accountsRequests.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { Field, type Option, Select } from "../../shared/fields.tsx";
import { Button, LinkButton } from "../../shared/form.tsx";
import { kwh } from "../../shared/format.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions, type OpenReview, planned, type ScreenActions } from "../actions.ts";
import {
  type AccountsProps,
  accountColumn,
  Head,
  NextStep,
  Noted,
  numberColumn,
  type ScreenProps,
} from "../components.tsx";
import { ChangeForm, Confirmation, useChangeFields } from "../forms.tsx";
import { progress } from "../jobs.ts";
import { accountText, billNumber, dayAfter, dueText, homeText, money, periodText, t } from "../messages.ts";
import { Warnings } from "../warnings.tsx";
import { billableParts, billablePeriods, firstPeriod } from "./billPeriods.ts";
import { allocationText, checkText, standingText } from "./billTexts.ts";
import { CancelledBills, Differences, offersCorrection } from "./differences.tsx";
import { Doubts } from "./doubts.tsx";
import { Mail } from "./mail.tsx";
import { PayeeNote } from "./payee.tsx";

type Bill = BillsPreview["bills"][number];

const OTHER = "other";
const MAIL_ITEM = /^mail_([\d-]+)_([\d-]+)$/;
const DOWNLOADS = ["pdf", "zip", "bookkeeping"] as const;

export function Bills({ accounts, item }: ScreenProps): VNode {
  const [, from, to] = MAIL_ITEM.exec(item) ?? [];
  return from && to ? <Mail accounts={accounts} days={{ from, to }} /> : <PeriodBills accounts={accounts} />;
}

function PeriodBills({ accounts }: AccountsProps): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("bills");
  // The first run's period stays chosen once its bills are issued, so that the screen offers all their files.
  const [{ first, firstBilledDay }] = useState(() => ({ ...accounts, first: firstPeriod(accounts) }));
  const offered = [...(first ? [first] : []), ...billablePeriods({ ...accounts, firstBilledDay })];
  const periods = new Map(offered.map((one) => [`${one.from}_${one.to}`, one]));
  const [proposed] = billableParts(accounts.settled, accounts);
  const { values, bind } = useChangeFields({
    period: [...periods.keys()][0] ?? OTHER,
    from: proposed?.from ?? "",
    last: proposed ? dayAfter(proposed.to, -1) : "",
  });
  const chosen = periods.get(values.period);
  const review = (corrects: boolean) => {
    const days = chosen ?? { from: values.from, to: values.last && dayAfter(values.last) };
    actions.review({ kind: "bills", days, corrects });
  };
  // The form then shows the corrected period, so that the buttons after a refusal repeat that run.
  const correct = (days: Days) => {
    bind("period").onChange(OTHER);
    bind("from").onChange(days.from);
    bind("last").onChange(dayAfter(days.to, -1));
    actions.review({ kind: "bills", days, corrects: true });
  };
  useCurrentPreview(accounts, chosen);
  const options = [...periods].map(([key, one]): Option => [key, periodText(one)]);
  const isFirstRun = first !== undefined && chosen === first && firstPeriod(accounts) !== undefined;
  return (
    <>
      <Head title={t.tabs.bills} />
      {accounts.unbillable && (
        <p class="quiet">{t.bills.unbillable(accounts.unbillable.map(periodText).join(", "))}</p>
      )}
      {!proposed && <p class="notice">{t.bills.noDay}</p>}
      <ChangeForm submitText={!chosen && !open && t.bills.preview} onSubmit={() => review(false)}>
        <div class="fields">
          <Select
            {...bind("period")}
            label={t.bills.period}
            options={[...options, [OTHER, t.bills.otherPeriod]]}
          />
          {!chosen && <Field {...bind("from")} label={t.bills.firstDay} type="date" />}
          {!chosen && <Field {...bind("last")} label={t.bills.lastDay} type="date" />}
        </div>
      </ChangeForm>
      {isFirstRun && (
        <p class="notice">
          {t.bills.firstRun} {accounts.kind === "street" && t.bills.restoreFirst}
        </p>
      )}
      {actions.refusal.value?.code === "BILL_FILE_LOST" && <CorrectButton onClick={() => review(true)} />}
      <div>
        {open && <Differences open={open} onCorrect={correct} />}
        {open && <Doubts open={open} onDone={() => replan(actions, open, open.change)} />}
        {open && <Preview accounts={accounts} open={open} />}
      </div>
    </>
  );
}

/** Opens the preview of the chosen period, and updates a preview once its bills are issued. */
function useCurrentPreview(accounts: AccountsState, days: Days | undefined): void {
  const actions = useContext(Actions);
  const review = () => days && actions.review({ kind: "bills", days, corrects: false });
  useLayoutEffect(review, [days?.from, days?.to]);
  useLayoutEffect(() => {
    const open = actions.reviewOf("bills");
    if (actions.refusal.value !== null || progress.value !== null) return;
    if (open === null) return review();
    if (accounts.waiting > 0 || accounts.hasUncopiedBills) return;
    if (!open.preview.bills.some(({ standing }) => standing === "waiting")) return;
    void replan(actions, open, open.change);
  }, [accounts]);
}

/** Replaces a review, unless the user has opened another meanwhile or the gateway refuses. */
async function replan(actions: ScreenActions, open: OpenReview, change: ChangeRequest): Promise<void> {
  const updated = await planned(change).catch(() => open);
  if (actions.open.value === open) actions.open.value = updated;
}

function Preview({ accounts, open }: AccountsProps & { readonly open: OpenReview<"bills"> }): VNode | null {
  const actions = useContext(Actions);
  const { bills, doubts, check, allocation, unread, unnamed, unbilledBefore } = open.preview;
  if (bills.length === 0) return doubts.length > 0 ? null : <p class="quiet">{t.bills.none}</p>;
  const count = (wanted: Bill["standing"]) => bills.filter(({ standing }) => standing === wanted).length;
  const drafts = count("new");
  // While the period has a correction to make, that is the only one on offer. Its preview then offers this one.
  const mayReplace =
    !open.change.replaces && (open.change.corrects || count("issued") > 0) && !offersCorrection(open);
  const onDone = () => replan(actions, open, { ...open.change, corrects: false, replaces: false });
  return (
    <>
      {open.preview.payee && <PayeeNote {...open.preview.payee} />}
      {unread.length > 0 && <p class="notice">{t.bills.unread(unread.map(homeText).join(", "))}</p>}
      {unnamed.length > 0 && <p class="notice">{t.bills.unnamed(unnamed.join(", "))}</p>}
      {unbilledBefore && (
        <p class="notice bad">
          {t.bills.lacksEarlier(periodText(unbilledBefore))}{" "}
          {accounts.kind === "street" && t.bills.restoreFirst}
        </p>
      )}
      <Notes {...open} />
      {mayReplace && <ReplaceButton {...open} />}
      {drafts > 0 &&
        (accounts.canIssue ? (
          <Confirmation
            open={open}
            text={t.bills.issue(drafts)}
            done={t.bills.issued(drafts)}
            onDone={onDone}
          />
        ) : (
          <NextStep
            text={t.next.details(accounts.details.issuer === "", accounts.currency === null)}
            to="settings"
            action={t.next.toDetails}
          />
        ))}
      {count("waiting") > 0 && <p class="quiet">{t.bills.filesWait}</p>}
      {count("waiting") === 0 && count("issued") + count("outdated") > 0 && <Downloads {...open.change} />}
      <BillTable {...open} />
      <p class="quiet">{allocation ? allocationText(allocation) : checkText(open.preview)}</p>
      {open.preview.otherCents !== 0 && <p class="quiet">{t.items.other(money(open.preview.otherCents))}</p>}
      {check.unbilledWh !== 0 && doubts.length === 0 && (
        <p class="quiet">{t.bills.unbilled(kwh(check.unbilledWh))}</p>
      )}
    </>
  );
}

function Notes({ preview }: OpenReview<"bills">): VNode {
  const { warnings, otherPeriods, lateEnergy, bills } = preview;
  return (
    <>
      {otherPeriods.length > 0 && <p class="notice">{t.items.otherPeriods(otherPeriods.length)}</p>}
      <Warnings texts={warnings} />
      <CancelledBills bills={bills} />
      {lateEnergy.length > 0 && <LateEnergyNote late={lateEnergy} />}
    </>
  );
}

function LateEnergyNote({ late }: { readonly late: LateEnergy }): VNode {
  const total = (field: "consumedWh" | "generatedWh") => kwh(late.reduce((sum, one) => sum + one[field], 0));
  const accounts = late.map(({ account }) => accountText(account)).join(", ");
  return <p class="notice">{t.bills.late(total("consumedWh"), total("generatedWh"), accounts)}</p>;
}

function BillTable({ preview, change: { days, corrects, replaces } }: OpenReview<"bills">): VNode {
  const actions = useContext(Actions);
  const headings = t.bills.columns;
  const name = (bill: Bill) => (
    <Noted note={standingText(bill)} isBad={bill.standing === "outdated"}>
      {bill.standing === "new" ? t.bills.draft : t.bills.numbered(billNumber(bill.number))}
    </Noted>
  );
  const file = ({ standing, account, number }: Bill) => {
    if (standing === "waiting") return null;
    const save = () =>
      actions.download(
        standing === "new" ? { kind: "drafts", days, corrects, replaces, account } : { kind: "bill", number },
      );
    return (
      <button type="button" class="link" onClick={save} aria-label={`PDF, ${accountText(account)}`}>
        PDF
      </button>
    );
  };
  const columns: readonly Column<Bill>[] = [
    accountColumn(headings.account, t.total),
    { heading: headings.bill, cell: name },
    numberColumn(headings.energy, ({ wh }) => kwh(wh, 1)),
    numberColumn(
      headings.total,
      ({ totalCents }) => money(totalCents),
      money(preview.bills.reduce((sum, { totalCents }) => sum + totalCents, 0)),
    ),
    numberColumn(headings.open, ({ account, openCents }) => (account === "house" ? "–" : dueText(openCents))),
    numberColumn(headings.file, file),
  ];
  return <Table isList columns={columns} rows={preview.bills} />;
}

function ReplaceButton({ change }: OpenReview<"bills">): VNode {
  const actions = useContext(Actions);
  return (
    <p>
      <button
        type="button"
        class="link"
        onClick={() => actions.review({ ...change, corrects: true, replaces: true })}
      >
        {t.bills.replace}
      </button>
    </p>
  );
}

function CorrectButton({ onClick }: { onClick(): void }): VNode {
  return (
    <p class="buttons">
      <Button onClick={onClick}>{t.bills.correct}</Button>
    </p>
  );
}

function Downloads({ days }: { readonly days: Days }): VNode {
  const actions = useContext(Actions);
  return (
    <p class="buttons">
      <LinkButton href={`#/accounts/bills/mail_${days.from}_${days.to}`} text={t.mail.bills.title} />
      {DOWNLOADS.map((kind) => (
        <Button onClick={() => actions.download({ kind, days })}>{t.bills.downloads[kind]}</Button>
      ))}
    </p>
  );
}
