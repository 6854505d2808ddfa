/** The sections of My data about the encrypted load profile: access requests, grants and the access log. */

import type { VNode } from "preact";
import type { AccessView, InquiryView, ReaderView, RecordsOrder } from "../../../api/records.ts";
import { askHousehold, post } from "../../gateway.ts";
import type { Action } from "../../shared/action.ts";
import { Button } from "../../shared/form.tsx";
import { dateText, isolateName } from "../../shared/format.ts";
import { usePolledQuery } from "../../shared/query.ts";
import { Item, Section } from "../components.tsx";
import { laterTexts } from "../laterTexts.ts";
import { homeName, type LastEvent } from "../live.ts";
import { age, t } from "../messages.ts";
import { faultOf } from "../owner.ts";

const ASK_EVERY_MS = 5_000;
const GRANT_DAYS = 30;
/** Longer lists are available through `edso access`. */
const MAX_ROWS = 20;

const REGULATOR: ReaderView = { fingerprint: "", member: null, isRegulator: true };

/** A gateway decides a request within this time of the reader's clock. */
const REQUEST_SECONDS = 300;

const date = dateText({ dateStyle: "medium", timeZone: "UTC" });

type Decision = AccessView["audit"][number];
type OrderProps = AccessView & { onOrder(kind: "confirm" | "refuse" | "revoke", reader: ReaderView): void };

export function Records({ status, action }: Readonly<{ status: LastEvent; action: Action }>): VNode | null {
  const { value: access, reload } = usePolledQuery(
    () => askHousehold<AccessView>("/api/v1/access"),
    ASK_EVERY_MS,
  );
  if (access === null) return null;
  const untilSeconds = Math.floor(status.nowMs / 1_000) + GRANT_DAYS * 86_400;
  const send: OrderProps["onOrder"] = (kind, { fingerprint: reader }) =>
    action.run(async () => {
      const order: RecordsOrder = { kind, reader, untilSeconds };
      const answer = await post("/api/v1/records/orders", order);
      await reload();
      return faultOf(answer);
    });
  return (
    <>
      {access.waiting.length > 0 && <Requests {...access} onOrder={send} />}
      <Grants {...access} onOrder={send} />
      <AccessLog {...access} status={status} />
    </>
  );
}

function Requests({ waiting, onOrder }: OrderProps): VNode {
  const texts = laterTexts.records;
  return (
    <Section title={texts.waiting}>
      <p class="quiet">{texts.compare(GRANT_DAYS)}</p>
      <Readers rows={waiting} textOf={({ reason }) => says(reason)}>
        {({ reader }) => (
          <p>
            <Button onClick={() => onOrder("confirm", reader)}>{texts.confirm}</Button>{" "}
            <Button onClick={() => onOrder("refuse", reader)}>{texts.refuse}</Button>
          </p>
        )}
      </Readers>
    </Section>
  );
}

function Grants({ terms, records, stores, grants, onOrder }: OrderProps): VNode {
  const texts = laterTexts.records;
  const standing = grants.filter(({ state }) => state === "stands");
  const inquiryFrom = terms.inquiryFrom ? date(terms.inquiryFrom * 1_000) : "";
  return (
    <Section title={texts.title}>
      <p class="quiet">{texts.kept(records, terms.copies)}</p>
      {stores.map((url) => (
        <p class="quiet">{texts.store(url)}</p>
      ))}
      {terms.inquiryDays > 0 && <p class="quiet">{texts.inquiry(terms.inquiryDays, inquiryFrom)}</p>}
      <Readers rows={standing} textOf={({ untilSeconds }) => texts.until(date(untilSeconds * 1_000))}>
        {({ reader }) => (
          <p>
            <Button onClick={() => onOrder("revoke", reader)}>{texts.revoke}</Button>
          </p>
        )}
      </Readers>
      <p class="quiet">{grants.length > 0 ? texts.staysRead : texts.nobody}</p>
    </Section>
  );
}

function AccessLog(props: AccessView & { readonly status: LastEvent }): VNode {
  const { inquiries, ledgerInquiries, audit, status } = props;
  const texts = laterTexts.records;
  const own = status.home?.name;
  const ago = (atSeconds: number) => age(status.nowMs / 1_000 - atSeconds);
  // Each gateway that received a request logs it separately, so duplicates are merged.
  const decided = [...new Map(audit.map((one) => [one.request + one.outcome, one])).values()];
  // A neighbour can allow the Regulator's request, but only this gateway can release the data. Its decision
  // reaches the ledger later than its own list of reads, but that list is lost with the SD card.
  const isRead = ({ request, outcome, atSeconds }: Decision) =>
    outcome === "inquiry"
      ? audit.some((one) => one.request === request && one.outcome === outcome && one.gateway === own) ||
        inquiries.some((read) => Math.abs(read.atSeconds - atSeconds) <= REQUEST_SECONDS)
      : !outcome.includes("_");
  const decisionText = (one: Decision) =>
    `${isRead(one) ? texts.read : texts.refused}, ${ago(one.atSeconds)}`;
  return (
    <>
      {ledgerInquiries.length > 0 && (
        <Section title={texts.inquiries}>
          <p class="quiet">{texts.inquiriesText}</p>
          <Readers
            rows={ledgerInquiries.map((one) => ({ ...one, reader: REGULATOR }))}
            textOf={(one) => inquiryText(one)}
          />
        </Section>
      )}
      {inquiries.length > 0 && (
        <Section title={t.notices.RECORDS_READ_BY_REGULATOR}>
          <Readers rows={inquiries} textOf={(one) => `${ago(one.atSeconds)}. ${says(one.reason)}`} />
        </Section>
      )}
      {decided.length > 0 && (
        <Section title={texts.audit}>
          <Readers rows={decided} textOf={decisionText} />
        </Section>
      )}
    </>
  );
}

function Readers<Row extends Pick<Decision, "reader" | "span">>(props: {
  readonly rows: readonly Row[];
  textOf(row: Row): string;
  children?(row: Row): VNode;
}): VNode {
  const texts = laterTexts.records;
  const items = props.rows.slice(0, MAX_ROWS).map((row) => {
    const { reader, span } = row;
    const name = reader.member ? homeName(reader.member) : reader.fingerprint.replace(/.{4}\B/g, "$& ");
    const days =
      span.from === 0
        ? texts.allDays
        : [...new Set([span.from, span.to - 1].map((at) => date(at * 1_000)))].join(" – ");
    return (
      <Item name={reader.isRegulator ? texts.regulator : name} text={days}>
        <p class="quiet">{props.textOf(row)}</p>
        {props.children?.(row)}
      </Item>
    );
  });
  return <ul class="rows">{items}</ul>;
}

function inquiryText({ state, dueSeconds, answer }: InquiryView): string {
  const atSeconds = answer?.atSeconds ?? dueSeconds;
  return laterTexts.records.inquiryStates[atSeconds > dueSeconds ? "late" : state](date(atSeconds * 1_000));
}

function says(reason: string): string {
  return reason && laterTexts.records.says(isolateName(reason));
}
