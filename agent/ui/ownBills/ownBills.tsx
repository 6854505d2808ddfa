/** A household's own bills and credit notes, and how to pay what is open. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { OwnBill, OwnBillsView, OwnTransfer } from "../../app/accounts/delivery/ownBills.ts";
import { inGroupsOfFour } from "../../input/bankIdentifiers.ts";
import { right } from "../frame/session.ts";
import { type Answer, askHousehold } from "../gateway.ts";
import { laterTexts } from "../home/laterTexts.ts";
import { Button } from "../shared/form.tsx";
import { dateText, isolateName, money } from "../shared/format.ts";
import { usePolling } from "../shared/polling.ts";
import { useQuery } from "../shared/query.ts";
import { type Column, Table } from "../shared/table.tsx";

type Currency = Pick<OwnBill, "currency" | "digits">;

const BILLS_API = "/page/v1/bills";
const REFRESH_MS = 60_000;
/** The new states of the bills arrive some seconds after the block that changed the accounts. */
const BEHIND_REFRESH_MS = 3_000;
/** Bills that are not paid are always shown. */
const SHOWN_AT_FIRST = 3;

const days = dateText({ dateStyle: "medium", timeZone: "UTC" });
const instants = dateText({ dateStyle: "medium", timeStyle: "short" });

/**
 * Returns null unless the owner is signed in and has bills.
 *
 * @param height the newest block, which may have recorded a payment
 */
export function useOwnBills(height: number): OwnBillsView | null {
  const read = async (): Promise<Answer<OwnBillsView | null>> =>
    right.value === "change" ? askHousehold(BILLS_API) : { kind: "done", value: null };
  const { value, failure, reload } = useQuery(`${height}`, read);
  usePolling(reload, REFRESH_MS);
  useEffect(() => {
    const timer = value?.isBehind
      ? setTimeout(() => document.hidden || reload(), BEHIND_REFRESH_MS)
      : undefined;
    return () => clearTimeout(timer);
  }, [value]);

  const hasEnded = failure?.kind === "refused" && failure.refusal.code === "PAGE_NOT_SIGNED_IN";
  return right.value === "change" && !hasEnded ? value : null;
}

export function OwnBills({ view }: { readonly view: OwnBillsView }): VNode {
  return (
    <div class="columns bills">
      {view.transfer && <Transfer {...view} transfer={view.transfer} />}
      <BillList view={view} />
    </div>
  );
}

export function BillList({ view }: { readonly view: OwnBillsView }): VNode {
  const [showsAll, setShowsAll] = useState(false);
  const bills = view.bills.filter((bill, at) => showsAll || at < SHOWN_AT_FIRST || bill.openCents !== 0);
  return (
    <section class="own-bills">
      <h2>{laterTexts.ownBills.title}</h2>
      {view.isUnconfirmed && <p class="notice bad">{laterTexts.ownBills.unconfirmed}</p>}
      <Table columns={COLUMNS} rows={bills} rowKey={({ hash }) => hash} />
      {bills.length < view.bills.length && (
        <Button onClick={() => setShowsAll(true)}>{laterTexts.ownBills.all}</Button>
      )}
      {view.missing > 0 && <p class="quiet">{laterTexts.ownBills.missing(view.missing)}</p>}
      <p class="quiet">
        {laterTexts.ownBills.asOf(instants(view.receivedMs))}{" "}
        {view.sender !== null && laterTexts.ownBills.sender(isolateName(view.sender))}{" "}
        {view.isBehind && !view.isUnconfirmed && laterTexts.ownBills.behind}
      </p>
    </section>
  );
}

function Transfer({ transfer, ...currency }: Currency & { readonly transfer: OwnTransfer }): VNode {
  const { cents, holder, iban, bic, reference, code } = transfer;
  const facts = [
    [laterTexts.ownBills.payee, iban && holder],
    ["IBAN", iban && inGroupsOfFour(iban)],
    ["BIC", bic],
    [laterTexts.ownBills.reference, inGroupsOfFour(reference)],
  ].filter(([, value]) => value);
  return (
    <section class="own-transfer">
      <h2>{laterTexts.ownBills.toTransfer}</h2>
      <p class="figure">{amountText(cents, currency)}</p>
      {transfer.isPayeeChanged && <p class="notice bad">{laterTexts.ownBills.payeeChanged}</p>}
      <ul class="checks rows">
        {facts.map(([name, value]) => (
          <li>
            {name}
            <b>
              <bdi>{value}</bdi>
            </b>
          </li>
        ))}
      </ul>
      {code && (
        <svg
          width="200"
          height="200"
          viewBox={`0 0 ${code.size} ${code.size}`}
          role="img"
          aria-label={laterTexts.ownBills.code}
        >
          <path d={`M0 0h${code.size}v${code.size}H0z`} fill="#fff" />
          <path d={code.path} fill="#000" shape-rendering="crispEdges" />
        </svg>
      )}
      <p class="quiet">
        {iban === null && laterTexts.ownBills.noAccount} {code && laterTexts.ownBills.scan}{" "}
        {laterTexts.ownBills.delay}
      </p>
    </section>
  );
}

const COLUMNS: readonly Column<OwnBill>[] = [
  {
    cell: (bill) => (
      <>
        <b>{billTitle(bill)}</b>
        <small>{laterTexts.ownBills.period(dayText(bill.firstDay), dayText(bill.lastDay))}</small>
        {bill.dueDate !== null && <small>{laterTexts.ownBills.due(dayText(bill.dueDate))}</small>}
        {bill.state === "overdue" ? <strong>{stateText(bill)}</strong> : stateText(bill)}
      </>
    ),
  },
  {
    cell: (bill) => (
      <>
        <b>{amountText(Math.abs(bill.totalCents), bill)}</b>
        <br />
        <a class="aside" href={`${BILLS_API}/${bill.hash}`} download aria-label={`PDF, ${billTitle(bill)}`}>
          PDF
        </a>
      </>
    ),
  },
];

function billTitle({ printedNumber, totalCents }: OwnBill): string {
  return (totalCents < 0 ? laterTexts.ownBills.creditNote : laterTexts.ownBills.bill)(printedNumber);
}

function stateText({ state, date, totalCents, rest }: OwnBill): string {
  const texts =
    totalCents < 0
      ? { ...laterTexts.ownBills.states, ...laterTexts.ownBills.creditStates }
      : laterTexts.ownBills.states;
  const text = texts[state](date && dayText(date));
  return rest === null ? text : `${text}, ${laterTexts.ownBills.rest(amountText(rest.cents, rest))}`;
}

function amountText(cents: number, { currency, digits }: Currency): string {
  return money(cents / 10 ** digits, digits, currency);
}

function dayText(day: string): string {
  return days(Date.parse(day));
}
