/** Builds the views that show an owner its records and who reads them. */

import type { AccessView, ReaderView, RecordsView } from "../../api/records.ts";
import type { Code } from "../../codes/codes.ts";
import { fromHex, toHex } from "../../core/bytes.ts";
import { type MemberId, memberIdOf } from "../../core/membership/address.ts";
import { cidOf } from "../../core/records/entry.ts";
import { inquiryState, keptInquiries, type ListedInquiry } from "../../core/records/inquiry.ts";
import { receiptSignBytes } from "../../core/records/keyEnvelope.ts";
import { fingerprint } from "../../core/records/reader.ts";
import { isGrantActive } from "../../core/records/register.ts";
import { type AccessRequest, REQUEST_SECONDS } from "../../core/records/request.ts";
import { DAY_SECONDS, overlaps } from "../../core/records/timeRange.ts";
import { pendingOwnPage } from "./ownerCommands.ts";
import type { RecordsParts } from "./parts.ts";
import {
  accessFacts,
  ledgerSeconds,
  nowSeconds,
  ownPage,
  type RecordsModules,
  settledRegister,
} from "./recordsContext.ts";

/** How long a read by the Regulator is shown as a notice. It stays in the audit log afterwards. */
const NOTICE_SECONDS = 14 * DAY_SECONDS;

/** Builds the view of the household's records, their holders, its external stores and its erasures. */
export function recordsView(
  modules: RecordsModules,
  { holdings: { recordStore }, repair, receipts, copies }: RecordsParts,
): RecordsView {
  const { self, roomBytes, street } = modules;
  const nameOf = (id: MemberId) => memberName(modules, id) ?? id;
  const { recordedTo, erased } = ownPage(modules);
  const own = recordStore.all(self);
  return {
    schema: "edso.records/1",
    terms: termsView(modules),
    records: own.map(({ entry: { span, digest, bytes }, hasBlock }) => ({
      span,
      cid: `${cidOf(digest)}`,
      bytes,
      isOnLedger: span.to <= recordedTo,
      isAtHome: hasBlock,
      holders: repair.holdersOf(digest).map(nameOf).sort(),
    })),
    forOthers: recordStore.all().length - own.length,
    usedBytes: recordStore.usedBytes(),
    roomBytes,
    stores: copies.map(({ store, stored, fault }) => ({ url: store.url, records: stored.length, fault })),
    erasures: erased.map((span) => {
      const { signed, awaited } = receipts.of(span);
      const stores = copies.filter(({ stored }) => stored.some((entry) => overlaps(entry.span, span)));
      return {
        span,
        signedBytes: toHex(receiptSignBytes(self, span, street.chainId)),
        receipts: signed.map(({ gateway, key, signature }) => ({ gateway: nameOf(gateway), key, signature })),
        awaited: [...awaited.map(({ name }) => name), ...stores.map(({ store }) => store.url)],
      };
    }),
  };
}

/** Builds the view of the grants, the waiting requests, the Regulator's reads and the audit log. */
export function accessView(
  modules: RecordsModules,
  { requestInbox, audit, holdings, copies }: RecordsParts,
): AccessView {
  const { regulatorKey, nowSeconds: now } = accessFacts(modules);
  const who = (key: string) => readerView(modules, key, regulatorKey);
  const requestView = ({ reader, span, reason, atSeconds }: AccessRequest) => ({
    reader: who(reader.key),
    span,
    reason,
    atSeconds,
  });
  const settled = ownPage(modules);
  const { waiting, inquiries } = requestInbox.requests;
  return {
    schema: "edso.access/1",
    address: modules.enrolled.address,
    terms: termsView(modules),
    records: holdings.recordStore.all(modules.self).length,
    stores: copies.map(({ store }) => store.url),
    grants: pendingOwnPage(modules).grants.map((given) => ({
      ...given.grant,
      reader: who(given.grant.reader.key),
      state: given.isRevoked ? "revoked" : isGrantActive(given, now) ? "stands" : "over",
      isSettled: settled.grants.includes(given),
    })),
    waiting: waiting.map(requestView),
    inquiries: inquiries.map(requestView).toReversed(),
    ledgerInquiries: ownInquiries(modules)
      .map((one) => ({ ...one, state: inquiryState(one, ledgerSeconds(modules)) }))
      .toReversed(),
    audit: audit.entries.map(
      ({ decision: { request, reader, span, atSeconds, outcome }, gateway, height }) => ({
        request,
        reader: who(reader),
        span,
        atSeconds,
        outcome,
        gateway: memberName(modules, gateway) ?? gateway,
        height,
      }),
    ),
    unlisted: Math.max(0, settled.decisions - audit.entries.length),
  };
}

/** Returns the notices about records that need the owner's attention. */
export function recordNotices(
  modules: RecordsModules,
  { requestInbox, copies }: RecordsParts,
): readonly RecordNotice[] {
  const now = nowSeconds(modules);
  const { waiting, inquiries } = requestInbox.requests;
  const { inquiryDays, inquiryFrom } = termsView(modules);
  const found: RecordNotice[] = [];
  if (inquiries.some(({ atSeconds }) => now < atSeconds + NOTICE_SECONDS))
    found.push({ code: "RECORDS_READ_BY_REGULATOR" });
  const isUnread = ({ atSeconds, answer }: ListedInquiry) =>
    now < (answer?.atSeconds ?? now) + NOTICE_SECONDS &&
    !inquiries.some((read) => read.atSeconds >= atSeconds - REQUEST_SECONDS);
  if (ownInquiries(modules).some(isUnread)) found.push({ code: "RECORDS_INQUIRY_MADE" });
  if (inquiryDays > 0 && now < inquiryFrom) found.push({ code: "RECORDS_INQUIRY_COMING" });
  if (waiting.length > 0) found.push({ code: "RECORDS_ASKED_FOR" });
  for (const { store, fault } of copies)
    if (fault !== null)
      found.push({ code: "RECORDS_STORE", says: `Records could not be copied to ${store.url}: ${fault}.` });
  return found;
}

/** A notice about records. `says` replaces the code's standard text. */
export type RecordNotice = { readonly code: Code; readonly says?: string };

function ownInquiries(modules: RecordsModules): readonly ListedInquiry[] {
  return keptInquiries(modules.ledger.state, ledgerSeconds(modules)).filter(
    ({ owner }) => owner === modules.self,
  );
}

function readerView(modules: RecordsModules, key: string, regulatorKey: string | null): ReaderView {
  return {
    fingerprint: fingerprint(key),
    member: memberName(modules, memberIdOf(fromHex(key))),
    isRegulator: key === regulatorKey,
  };
}

function termsView(modules: RecordsModules): RecordsView["terms"] {
  const { terms, inquiryFrom } = settledRegister(modules);
  return {
    ...terms,
    keepers: terms.keepers?.map((id) => memberName(modules, id) ?? id) ?? null,
    inquiryFrom,
  };
}

function memberName({ ledger }: RecordsModules, id: MemberId): string | null {
  return ledger.next.roster.byId.get(id)?.name ?? null;
}
