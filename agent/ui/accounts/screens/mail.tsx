/** The screen that sends a period's bills, or the reminders, by e-mail. */

import type { VNode } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import type { MailRow } from "../../../api/printed/mail.ts";
import type { Days } from "../../../app/accounts/accounting.ts";
import { Checkbox } from "../../shared/fields.tsx";
import { LinkButton } from "../../shared/form.tsx";
import { type Column, Table } from "../../shared/table.tsx";
import { Actions, type OpenReview } from "../actions.ts";
import { type AccountsProps, Head, NextStep, Noted, numberColumn } from "../components.tsx";
import { ChangeForm } from "../forms.tsx";
import { accountText, billNumber, dayText, dueText, lastDayText, t } from "../messages.ts";

/** @param days the period whose bills are sent, or null for reminders */
export function Mail({ accounts, days }: AccountsProps & { readonly days: Days | null }): VNode {
  const actions = useContext(Actions);
  const open = actions.reviewOf("mail");
  const texts = days === null ? t.mail.reminders : t.mail.bills;
  useLayoutEffect(() => actions.review({ kind: "mail", days, again: [] }), []);
  return (
    <>
      <Head title={texts.title}>
        <LinkButton href={days === null ? "#/accounts/balances" : "#/accounts/bills"} text={t.back} />
      </Head>
      <p class="quiet">
        {days === null ? t.mail.reminders.text : t.mail.bills.text(dayText(days.from), lastDayText(days.to))}
      </p>
      <div>
        {open?.preview.rows.length === 0 && <p class="notice">{texts.none}</p>}
        {open !== null && open.preview.rows.length > 0 && <Messages accounts={accounts} open={open} />}
      </div>
    </>
  );
}

function Messages({ accounts, open }: AccountsProps & { readonly open: OpenReview<"mail"> }): VNode {
  const actions = useContext(Actions);
  const { rows } = open.preview;
  const sent = rows.filter(({ willSend }) => willSend);
  const unaddressed = rows.filter(({ email }) => email === null).length;
  const columns: readonly Column<MailRow>[] = [
    { heading: t.bills.columns.account, cell: (row) => <Recipient {...row} /> },
    { heading: t.mail.state, cell: (row) => <State row={row} open={open} /> },
    numberColumn(t.bills.columns.open, ({ cents, bill }) => (
      <Noted note={bill !== null && t.bills.numbered(billNumber(bill))}>{dueText(cents)}</Noted>
    )),
  ];
  const isReady = accounts.mailServer !== null && !accounts.mailServer.needsPassword;
  return (
    <>
      {unaddressed > 0 && <p class="notice">{t.mail.unaddressed(unaddressed)}</p>}
      {!isReady && <NextStep text={t.mail.noServer} to="settings/mail" action={t.mail.server.title} />}
      {isReady && sent.length > 0 && (
        <ChangeForm
          submitText={t.mail.send(sent.length)}
          onSubmit={() => actions.sendMail(open, t.mail.sent(sent.length))}
        />
      )}
      <Table isList columns={columns} rows={rows} rowKey={({ key }) => key} />
      {sent[0] && (
        <details class="mail-text">
          <summary>{t.mail.sample(accountText(sent[0].account))}</summary>
          <b>{sent[0].subject}</b>
          <p>{sent[0].text}</p>
        </details>
      )}
    </>
  );
}

function Recipient({ account, email }: MailRow): VNode {
  return (
    <Noted note={email ?? t.mail.noAddress} isBad={email === null}>
      <a href={`#/accounts/people/${account}`}>
        <bdi>{accountText(account)}</bdi>
      </a>
    </Noted>
  );
}

function State({ row, open }: { readonly row: MailRow; readonly open: OpenReview<"mail"> }): VNode {
  const actions = useContext(Actions);
  const { key, last, email, isDue, willSend } = row;
  const choose = (isChosen: boolean) =>
    actions.review(() => {
      const others = (actions.reviewOf("mail") ?? open).change.again.filter((one) => one !== key);
      return { ...open.change, again: isChosen ? [...others, key] : others };
    });
  return (
    <>
      {last === null ? t.mail.unsent : t.mail.states[last.state](dayText(last.date))}
      {last !== null && last.to !== email && <small>{last.to}</small>}
      {last?.state === "unknown" && <small class="bad">{t.mail.askFirst}</small>}
      {last?.reply && (
        <details>
          <summary>{t.mail.reply}</summary>
          <q lang="en">{last.reply}</q>
        </details>
      )}
      {!isDue && email !== null && <Checkbox label={t.mail.again} isChecked={willSend} onChange={choose} />}
    </>
  );
}
