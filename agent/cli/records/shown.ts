/** Records, grants and decisions as people read them. Times are UTC. */
import type { AccessView, ReaderView, RecordsView } from "../../api/records.ts";
import { termsText } from "../../core/records/act.ts";
import { cidOf } from "../../core/records/entry.ts";
import type { Slip } from "../../core/records/slip.ts";
import { inert } from "../failures/inert.ts";
import { textTable } from "../terminal/text.ts";
import { instantText, spanText } from "./days.ts";

const ALLOWED: Readonly<Record<string, string>> = {
  owner: "read as the owner",
  grant: "read by a grant",
  inquiry: "read by the street's terms",
};

export function slipView({ body: { entry } }: Slip) {
  return { span: entry.span, cid: `${cidOf(entry.digest)}`, bytes: entry.bytes };
}

export function allowedText({
  rule,
  records,
}: {
  readonly rule: string;
  readonly records: readonly ReturnType<typeof slipView>[];
}): string {
  const rows = records.map(({ span, cid }) => [spanText(span), cid]);
  return linesText([
    `may be ${ALLOWED[rule]}`,
    ...tableOr("no record was found", ["day (UTC)", "CID"], rows),
  ]);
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
    spanText(span),
    cid,
    `${Math.ceil(bytes / 1_024)}`,
    isOnLedger ? [...(isAtHome ? ["here"] : []), ...holders].join(", ") : "here; waits for a block",
  ]);
  const mib = (size: number) => Math.ceil(size / 1_048_576);
  return linesText([
    termsLine(terms),
    `room     ${mib(usedBytes)} of ${mib(roomBytes)} MiB; records of neighbours: ${forOthers}`,
    ...stores.map(
      (store) =>
        `store    ${store.url}; records: ${store.records}${store.fault === null ? "" : `; ${store.fault}`}`,
    ),
    ...tableOr(
      "no record: one is made after each day, or by `edso records seal`",
      ["day (UTC)", "CID", "KiB", "held"],
      rows,
    ),
  ]);
}

export function erasuresText({ erasures }: Pick<RecordsView, "erasures">): string {
  const told = erasures.flatMap(({ span, receipts, awaited }) => [
    `erased ${spanText(span)}`,
    `  signed by  ${
      receipts
        .map(({ gateway }) => gateway)
        .sort()
        .join(", ") || "nobody yet"
    }`,
    ...(awaited.length === 0 ? [] : [`  awaited    ${awaited.join(", ")}`]),
  ]);
  return linesText(told.length === 0 ? ["no erasure is on the ledger"] : told);
}

export function accessText({ address, terms, grants, waiting }: AccessView): string {
  const given = grants.map(({ reader, span, untilSeconds, state, isSettled }) => [
    readerText(reader),
    spanText(span),
    instantText(untilSeconds),
    isSettled ? state : `${state} with the next block`,
  ]);
  return linesText([
    `address  ${address}`,
    termsLine(terms),
    ...tableOr("nobody has a grant", ["reader", "days (UTC)", "until", "grant"], given),
    ...tableOr("no request waits", ["asked", "reader", "days (UTC)", "says"], waiting.map(letterRow)),
    ...(waiting.length === 0
      ? []
      : [
          "next: compare the reader with the fingerprint that they tell you, then `edso access confirm` or `refuse`",
        ]),
  ]);
}

export function auditText({ audit, inquiries, unlisted }: AccessView): string {
  const rows = audit.map(({ atSeconds, reader, span, outcome, gateway, height }) => [
    instantText(atSeconds),
    readerText(reader),
    spanText(span),
    ALLOWED[outcome] ?? outcome,
    gateway,
    `${height}`,
  ]);
  return linesText([
    ...tableOr(
      "the ledger has no decision",
      ["time (UTC)", "reader", "days", "outcome", "at", "block"],
      rows,
    ).slice(1),
    ...(unlisted === 0 ? [] : [`and ${unlisted} more in earlier blocks`]),
    ...tableOr(
      "the Regulator has read nothing without a grant",
      ["read", "reader", "days", "says"],
      inquiries.map(letterRow),
    ),
  ]);
}

function termsLine(terms: RecordsView["terms"]): string {
  const begins =
    terms.inquiryDays > 0 && terms.inquiryFrom > 0
      ? `, but none before ${instantText(terms.inquiryFrom)}`
      : "";
  return `terms    ${termsText(terms)}${begins}`;
}

function letterRow({ atSeconds, reader, span, reason }: AccessView["waiting"][number]): readonly string[] {
  return [instantText(atSeconds), readerText(reader), spanText(span), JSON.stringify(reason)];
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
  return `${lines.map(inert).join("\n")}\n`;
}
