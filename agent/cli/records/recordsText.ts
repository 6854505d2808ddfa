/** Formats records, grants and access decisions as text. All times are in UTC. */
import type { AccessView, InquiryView, ReaderView, RecordsView } from "../../api/records.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { termsText } from "../../core/records/act.ts";
import { cidOf } from "../../core/records/entry.ts";
import type { KeyEnvelope } from "../../core/records/keyEnvelope.ts";
import { textTable } from "../shared/terminal/text.ts";
import { dayRangeText, instantText } from "./days.ts";

const ALLOWED: Readonly<Record<string, string>> = {
  owner: "allowed as the owner",
  grant: "allowed by a grant",
  inquiry: "allowed by the street's terms",
};
const GRANT_STATES = { stands: "active", revoked: "revoked", over: "expired" } as const;

export function recordEntryView({ body: { entry } }: KeyEnvelope) {
  return { span: entry.span, cid: `${cidOf(entry.digest)}`, bytes: entry.bytes };
}

export function allowedText({
  rule,
  records,
}: {
  readonly rule: string;
  readonly records: readonly ReturnType<typeof recordEntryView>[];
}): string {
  const rows = records.map(({ span, cid }) => [dayRangeText(span), cid]);
  return linesText([`access ${ALLOWED[rule]}`, ...tableOr("no records found", ["day (UTC)", "CID"], rows)]);
}

export function recordsText({
  terms,
  records,
  forOthers,
  usedBytes,
  roomBytes,
  stores,
}: RecordsView): string {
  const rows = records.map(({ span, cid, bytes, isOnLedger, isAtHome, holders }) => [
    dayRangeText(span),
    cid,
    `${Math.ceil(bytes / 1_024)}`,
    isOnLedger ? [...(isAtHome ? ["here"] : []), ...holders].join(", ") : "here; waiting for a block",
  ]);
  const mib = (size: number) => Math.ceil(size / 1_048_576);
  return linesText([
    termsLine(terms),
    `storage  ${mib(usedBytes)} of ${mib(roomBytes)} MiB used; records held for neighbours: ${forOthers}`,
    ...stores.map(
      (store) =>
        `store    ${store.url}; records: ${store.records}${store.fault === null ? "" : `; ${store.fault}`}`,
    ),
    ...tableOr(
      "no records yet: one is created after each day, or by `edso records seal`",
      ["day (UTC)", "CID", "KiB", "held by"],
      rows,
    ),
  ]);
}

export function erasuresText({ erasures }: Pick<RecordsView, "erasures">): string {
  const lines = erasures.flatMap(({ span, receipts, awaited }) => [
    `erased ${dayRangeText(span)}`,
    `  signed by  ${
      receipts
        .map(({ gateway }) => gateway)
        .sort()
        .join(", ") || "nobody yet"
    }`,
    ...(awaited.length === 0 ? [] : [`  pending    ${awaited.join(", ")}`]),
  ]);
  return linesText(lines.length === 0 ? ["no erasures on the ledger"] : lines);
}

export function accessText({ address, terms, grants, waiting }: AccessView): string {
  const given = grants.map(({ reader, span, untilSeconds, state, isSettled }) => [
    readerText(reader),
    dayRangeText(span),
    instantText(untilSeconds),
    isSettled ? GRANT_STATES[state] : `${GRANT_STATES[state]} from the next block`,
  ]);
  return linesText([
    `address  ${address}`,
    termsLine(terms),
    ...tableOr("no grants", ["reader", "days (UTC)", "expires", "status"], given),
    ...tableOr(
      "no pending requests",
      ["requested", "reader", "days (UTC)", "reason"],
      waiting.map(requestRow),
    ),
    ...(waiting.length === 0
      ? []
      : [
          "next: ask the reader for their fingerprint and compare it with the one above, then run `edso access confirm` or `edso access refuse`",
        ]),
  ]);
}

export function auditText({ audit, inquiries, unlisted }: AccessView): string {
  const rows = audit.map(({ atSeconds, reader, span, outcome, gateway, height }) => [
    instantText(atSeconds),
    readerText(reader),
    dayRangeText(span),
    ALLOWED[outcome] ?? outcome,
    gateway,
    `${height}`,
  ]);
  return linesText([
    ...tableOr(
      "no access decisions on the ledger",
      ["time (UTC)", "reader", "days", "outcome", "gateway", "block"],
      rows,
    ).slice(1),
    ...(unlisted === 0 ? [] : [`and ${unlisted} more in earlier blocks`]),
    ...tableOr(
      "the Regulator has not read any records without a grant",
      ["time (UTC)", "reader", "days", "reason"],
      inquiries.map(requestRow),
    ),
  ]);
}

export function pointersText({
  height,
  records,
}: {
  readonly height: number;
  readonly records: readonly (ReturnType<typeof recordEntryView> & { readonly owner: string })[];
}): string {
  const rows = records.map(({ owner, span, cid }) => [owner, dayRangeText(span), cid]);
  return linesText([
    `as of block ${height}`,
    ...tableOr("no records found", ["owner", "day (UTC)", "CID"], rows),
    ...(rows.length === 0 ? [] : ["next: `edso records fetch CID --light DIR --genesis FILE --keys DIR`"]),
  ]);
}

export function inquiriesText(inquiries: readonly InquiryView[], isHousehold: boolean): string {
  const none = isHousehold ? "no inquiries about this household" : "no inquiries on the ledger";
  const rows = inquiries.map((one) => [
    instantText(one.atSeconds),
    one.owner,
    dayRangeText(one.span),
    inquiryStateText(one),
  ]);
  return linesText(tableOr(none, ["asked (UTC)", "household", "days", "state"], rows).slice(1));
}

function inquiryStateText({ state, dueSeconds, answer }: InquiryView): string {
  if (answer === null)
    return `${state} ${state === "waiting" ? "until" : "since"} ${instantText(dueSeconds)}`;
  const late = answer.atSeconds > dueSeconds ? " late" : "";
  return `answered${late} ${instantText(answer.atSeconds)}; records: ${answer.records}`;
}

function termsLine(terms: RecordsView["terms"]): string {
  const begins =
    terms.inquiryDays > 0 && terms.inquiryFrom > 0
      ? `, but none before ${instantText(terms.inquiryFrom)}`
      : "";
  return `terms    ${termsText(terms)}${begins}`;
}

function requestRow({ atSeconds, reader, span, reason }: AccessView["waiting"][number]): readonly string[] {
  return [instantText(atSeconds), readerText(reader), dayRangeText(span), JSON.stringify(reason)];
}

function readerText({ fingerprint, member, isRegulator }: ReaderView): string {
  return member ?? (isRegulator ? `${fingerprint} (Regulator)` : fingerprint);
}

function tableOr(
  none: string,
  headings: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  return ["", ...(rows.length === 0 ? [none] : textTable(headings, rows))];
}

function linesText(lines: readonly string[]): string {
  return `${lines.map(escapeControls).join("\n")}\n`;
}
