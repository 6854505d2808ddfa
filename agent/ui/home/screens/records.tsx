/** The sections of My data about the encrypted load profile: access requests, grants and the access log. */

import type { ComponentChildren } from "preact";
import type { AccessView, InquiryView, ReaderView, RecordsOrder } from "../../../api/records.ts";
import { askHousehold } from "../../gateway.ts";
import { dateText, isolateName } from "../../shared/format.ts";
import { button, quiet } from "../../shared/formControls.tsx";
import { section } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import type { LastEvent } from "../live.ts";
import { age, t } from "../messages.ts";
import { submit } from "../submit.ts";
import { redraw } from "../view.ts";

const ASK_EVERY_MS = 5_000;
const GRANT_DAYS = 30;
/** Longer lists are available through `edso access`. */
const MAX_ROWS = 20;

const REGULATOR: ReaderView = { fingerprint: "", member: null, isRegulator: true };
/** A gateway decides a request within this time of the reader's clock. */
const REQUEST_SECONDS = 300;

const date = dateText({ dateStyle: "medium", timeZone: "UTC" });

/** Null until the gateway has responded. */
let access: AccessView | null = null;
let dueMs = 0;

export function recordSections({ nowMs, home }: LastEvent): ComponentChildren {
  if (performance.now() >= dueMs) void refresh();
  if (access === null) return null;
  const { terms, records, waiting, grants } = access;
  const messages = laterTexts.records;
  const untilSeconds = Math.floor(nowMs / 1_000) + GRANT_DAYS * 86_400;
  const order = (kind: "confirm" | "refuse" | "revoke", { fingerprint: reader }: ReaderView) =>
    button(messages[kind], () => void give({ kind, reader, untilSeconds }));
  const standing = grants.filter(({ state }) => state === "stands");
  return [
    waiting.length > 0 &&
      section(
        messages.waiting,
        quiet(messages.compare(GRANT_DAYS)),
        rows(waiting, ({ reason, reader }) => [
          quiet(says(reason)),
          <p>
            {order("confirm", reader)} {order("refuse", reader)}
          </p>,
        ]),
      ),
    section(
      messages.title,
      quiet(messages.kept(records, terms.copies)),
      access.stores.map((url) => quiet(messages.store(url))),
      terms.inquiryDays > 0 &&
        quiet(messages.inquiry(terms.inquiryDays, terms.inquiryFrom ? date(terms.inquiryFrom * 1_000) : "")),
      rows(standing, (grant) => [
        quiet(messages.until(date(grant.untilSeconds * 1_000))),
        <p>{order("revoke", grant.reader)}</p>,
      ]),
      quiet(grants.length > 0 ? messages.staysRead : messages.nobody),
    ),
    past(access, nowMs, home?.name),
  ];
}

function past(
  { inquiries, ledgerInquiries = [], audit }: AccessView,
  nowMs: number,
  own: string | undefined,
): ComponentChildren {
  const messages = laterTexts.records;
  const ago = (atSeconds: number) => age(nowMs / 1_000 - atSeconds);
  // Each gateway that received a request logs it separately, so duplicates are merged.
  const decided = [...new Map(audit.map((one) => [one.request + one.outcome, one])).values()];
  // A neighbour can allow the Regulator's request, but only this gateway can release the data. Its decision
  // reaches the ledger later than its own list of reads, but that list is lost with the SD card.
  const isRead = ({ request, outcome, atSeconds }: AccessView["audit"][number]) =>
    outcome === "inquiry"
      ? audit.some((one) => one.request === request && one.outcome === outcome && one.gateway === own) ||
        inquiries.some((read) => Math.abs(read.atSeconds - atSeconds) <= REQUEST_SECONDS)
      : !outcome.includes("_");
  return [
    ledgerInquiries.length > 0 &&
      section(
        messages.inquiries,
        quiet(messages.inquiriesText),
        rows(
          ledgerInquiries.map((one) => ({ ...one, reader: REGULATOR })),
          (one) => quiet(inquiryText(one)),
        ),
      ),
    inquiries.length > 0 &&
      section(
        t.notices.RECORDS_READ_BY_REGULATOR,
        rows(inquiries, ({ atSeconds, reason }) => quiet(`${ago(atSeconds)}. ${says(reason)}`)),
      ),
    decided.length > 0 &&
      section(
        messages.audit,
        rows(decided, (one) =>
          quiet(`${isRead(one) ? messages.read : messages.refused}, ${ago(one.atSeconds)}`),
        ),
      ),
  ];
}

function inquiryText({ state, dueSeconds, answer }: InquiryView): string {
  const atSeconds = answer?.atSeconds ?? dueSeconds;
  return laterTexts.records.inquiryStates[atSeconds > dueSeconds ? "late" : state](date(atSeconds * 1_000));
}

function says(reason: string): string {
  return reason && laterTexts.records.says(isolateName(reason));
}

function rows<Row extends Pick<AccessView["audit"][number], "reader" | "span">>(
  all: readonly Row[],
  more: (row: Row) => ComponentChildren,
): ComponentChildren {
  const items = all.slice(0, MAX_ROWS).map((one) => {
    const { reader, span: range } = one;
    const name = reader.isRegulator
      ? laterTexts.records.regulator
      : (reader.member ?? reader.fingerprint.replace(/.{4}\B/g, "$& "));
    const days =
      range.from === 0
        ? laterTexts.records.allDays
        : [...new Set([range.from, range.to - 1].map((at) => date(at * 1_000)))].join(" – ");
    return (
      <li>
        <div>
          <b>{name}</b>
          {quiet(days)}
          {more(one)}
        </div>
      </li>
    );
  });
  return <ul class="rows">{items}</ul>;
}

async function refresh(): Promise<void> {
  dueMs = performance.now() + ASK_EVERY_MS;
  const answer = await askHousehold<AccessView>("/api/v1/access");
  if (answer.kind === "done") access = answer.value;
  redraw();
}

function give(order: RecordsOrder): Promise<void> {
  return submit("/api/v1/records/orders", order, refresh);
}
