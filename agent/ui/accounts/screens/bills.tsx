/** The Bills screen: the preview of a period's bills, issuing and correcting them, and their files. */

import type { ComponentChildren } from "preact";
import type { Days } from "../../../app/billing/accounting.ts";
import type { BillsPreview } from "../../../app/billing/accountingViews.ts";
import type { ChangeRequest, DownloadRequest } from "../../../web/accounts/accountsRequests.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { button, choice, form, quiet } from "../../shared/formControls.tsx";
import { download, planned, review } from "../actions.ts";
import {
  confirmation,
  fields,
  head,
  input,
  link,
  note,
  submit,
  table,
  type,
  written,
} from "../components.tsx";
import { accountText, dayAfter, kwh, money, monthText, t } from "../messages.ts";
import { change, type OpenReview, reviewOf, state } from "../state.ts";
import { wholeMonths } from "./billPeriods.ts";

type Bill = BillsPreview["bills"][number];

const OTHER = "other";

export function bills(accounts: AccountsState): ComponentChildren {
  const open = reviewOf("bills");
  return [
    head(t.tabs.bills),
    periodForm(accounts),
    state.refusal?.code === "BILL_FILE_LOST" && (
      <p class="buttons">{button(t.bills.correct, () => void review(requestOf(accounts, true)))}</p>
    ),
    <div>
      {open !== null && (open.preview.bills.length === 0 ? quiet(t.bills.none) : preview(accounts, open))}
    </div>,
  ];
}

/** Opens the preview when the screen is first shown, and updates it once the bills' block has arrived. */
export async function reviewBills(accounts: AccountsState): Promise<void> {
  const open = reviewOf("bills");
  if (state.refusal !== null || state.busy !== null) return;
  if (open === null) return periodOf(accounts) === OTHER ? undefined : review(requestOf(accounts));
  if (accounts.waiting > 0 || !open.preview.bills.some(({ standing }) => standing === "waiting")) return;
  const updated = await planned(open.change).catch(() => open);
  if (state.review === open) change({ review: updated });
}

function periodOf(accounts: AccountsState): string {
  const { period = wholeMonths(accounts)[0]?.from ?? OTHER } = state.typed;
  return period;
}

function requestOf(accounts: AccountsState, corrects = false): ChangeRequest {
  const { from = accounts.settled.from, last = dayAfter(accounts.settled.to, -1) } = state.typed;
  const typed: Days = { from, to: last === "" ? "" : dayAfter(last) };
  const days = wholeMonths(accounts).find((month) => month.from === periodOf(accounts)) ?? typed;
  return { kind: "bills", days, corrects };
}

function periodForm(accounts: AccountsState): ComponentChildren {
  const options = wholeMonths(accounts).map(({ from }) => [from, monthText(from)] as const);
  const [period, { settled }] = [periodOf(accounts), accounts];
  const onChoose = (chosen: string) => {
    type("period", chosen);
    if (chosen !== OTHER) void review(requestOf(accounts));
  };
  return form(
    () => void review(requestOf(accounts)),
    fields(
      choice("period", t.bills.period, [...options, [OTHER, t.bills.otherPeriod]], period, onChoose),
      period === OTHER && [
        input({ id: "from", label: t.bills.firstDay, type: "date" }, settled.from),
        input({ id: "last", label: t.bills.lastDay, type: "date" }, dayAfter(settled.to, -1)),
      ],
    ),
    period === OTHER && reviewOf("bills") === null && submit(t.bills.preview),
  );
}

function preview(accounts: AccountsState, open: OpenReview<"bills">): ComponentChildren {
  const { bills, check, unread, unnamed, lacksEarlierBills } = open.preview;
  const count = (wanted: Bill["standing"]) => bills.filter(({ standing }) => standing === wanted).length;
  const { columns } = t.bills;
  const rows = bills.map((bill) => [
    written(accountText(bill.account)),
    [
      bill.standing === "new" ? t.bills.draft : t.bills.numbered(String(bill.number)),
      note(standingText(bill), bill.standing === "outdated" ? "bad" : undefined),
    ],
    kwh(bill.wh),
    money(bill.totalCents),
    bill.account === "house" ? "–" : money(bill.openCents),
    pdfButton(open, bill),
  ]);
  return [
    unread.length > 0 && <p class="notice">{t.bills.unread(unread.join(", "))}</p>,
    unnamed.length > 0 && <p class="notice">{t.bills.unnamed(unnamed.join(", "))}</p>,
    lacksEarlierBills && <p class="notice bad">{t.bills.lacksEarlier}</p>,
    count("outdated") > 0 && correction(open, count("outdated")),
    count("new") > 0 && issuing(accounts, open, count("new")),
    count("waiting") > 0
      ? quiet(t.bills.filesWait)
      : count("issued") + count("outdated") > 0 && downloads(open.change.days),
    table(
      [columns.account, columns.bill, [columns.energy], [columns.total], [columns.open], [columns.file]],
      rows,
      [t.total, "", "", money(check.billedCents), "", ""],
    ),
    quiet(checkText(check)),
    check.unbilledWh !== 0 && quiet(t.bills.unbilled(kwh(check.unbilledWh, 3))),
  ];
}

function checkText({ billedCents, ledgerCents, billRoundingCents }: BillsPreview["check"]): string {
  const missing = ledgerCents + billRoundingCents - billedCents;
  const texts = [
    t.bills.check(money(ledgerCents)),
    missing === 0 && billRoundingCents === 0 && t.bills.equal,
    billRoundingCents !== 0 && t.bills.rounding(money(billRoundingCents)),
    missing !== 0 && t.bills.missing(money(missing)),
  ];
  return texts.filter(Boolean).join(" ");
}

function standingText({ standing, corrects }: Bill): string {
  const parts = [
    standing !== "new" && t.bills.standings[standing],
    corrects !== null && t.bills.corrects(corrects),
  ];
  return parts.filter(Boolean).join(", ");
}

function pdfButton({ change: { days, corrects } }: OpenReview<"bills">, bill: Bill): ComponentChildren {
  if (bill.standing === "waiting") return "";
  const { account, number } = bill;
  const asked: DownloadRequest =
    bill.standing === "new" ? { kind: "drafts", days, corrects, account } : { kind: "bill", number };
  const onClick = () => void download(asked, t.downloaded);
  return (
    <button class="link" onClick={onClick} aria-label={`PDF, ${accountText(account)}`}>
      PDF
    </button>
  );
}

function correction({ change }: OpenReview<"bills">, count: number): ComponentChildren {
  return (
    <div class="notice bad">
      <p>{t.bills.outdated(count)}</p>
      <p class="buttons">{button(t.bills.correct, () => void review({ ...change, corrects: true }))}</p>
    </div>
  );
}

function issuing(accounts: AccountsState, open: OpenReview<"bills">, count: number): ComponentChildren {
  if (!accounts.canIssue)
    return (
      <div class="notice ask">
        <p>{t.next.details}</p>
        {link("settings", t.next.toDetails)}
      </div>
    );
  const { typed } = state;
  const after = async () => ({
    typed,
    done: [t.bills.issued(count)],
    review: await planned({ ...open.change, corrects: false }).catch(() => null),
  });
  return confirmation(accounts, open, t.bills.issue(count), after);
}

function downloads(days: Days): ComponentChildren {
  const kinds = ["pdf", "zip", "bookkeeping"] as const;
  return (
    <p class="buttons">
      {kinds.map((kind) =>
        button(t.bills.downloads[kind], () => void download({ kind, days }, t.downloaded)),
      )}
    </p>
  );
}
