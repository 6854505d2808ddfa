/**
 * Writes a batch as an ISO 20022 message: pain.008.001.08 for direct debits, and pain.001.001.09 for payouts.
 *
 * @source EPC130-08 (SEPA Direct Debit Core) and EPC132-08 (SEPA Credit Transfer), customer-to-PSP guidelines
 */

import type { Amendment, SepaBatch, SepaOrder } from "../../../api/printed/sepa.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { centsIn } from "../document/billDocument.ts";

/** The lines of an XML element. */
type Xml = readonly string[];
type Party = SepaBatch["issuer"];

const MESSAGES = {
  debit: { schema: "pain.008.001.08", root: "CstmrDrctDbtInitn", method: "DD" },
  payout: { schema: "pain.001.001.09", root: "CstmrCdtTrfInitn", method: "TRF" },
} as const;

/** Returns the file of a batch, without its cancelled orders. The same batch always gives the same text. */
export function sepaXml(batch: SepaBatch): string {
  const { schema, root } = MESSAGES[batch.kind];
  const orders = batch.orders.filter(({ isCancelled }) => !isCancelled);
  const header = element(
    "GrpHdr",
    element("MsgId", batch.id),
    element("CreDtTm", `${new Date(batch.createdMs).toISOString().slice(0, 19)}Z`),
    totals(orders),
    element("InitgPty/Nm", batch.issuer.name),
  );
  const groups = groupsOf(orders, ({ date }) => date).map((group, index) =>
    paymentGroup(batch, group, index + 1),
  );
  const document = element(
    `Document xmlns="urn:iso:std:iso:20022:tech:xsd:${schema}"`,
    element(root, header, ...groups),
  );
  return ['<?xml version="1.0" encoding="UTF-8"?>', ...document, ""].join("\n");
}

/** Writes the orders that share a date. */
function paymentGroup(batch: SepaBatch, orders: readonly [SepaOrder, ...SepaOrder[]], place: number): Xml {
  const { kind, id, issuer, creditorId } = batch;
  const { date } = orders[0];
  const serviceLevel = element("SvcLvl/Cd", "SEPA");
  const start = [
    element("PmtInfId", `${id}-${place}`),
    element("PmtMtd", MESSAGES[kind].method),
    // This asks the bank to list each order on its statement.
    element("BtchBookg", "false"),
    totals(orders),
  ];
  const own = (role: string) => [
    ...holderAndAccount(role, issuer),
    agent(role, issuer),
    element("ChrgBr", "SLEV"),
  ];
  if (kind === "payout")
    return element(
      "PmtInf",
      ...start,
      element("PmtTpInf", serviceLevel),
      element("ReqdExctnDt/Dt", date),
      ...own("Dbtr"),
      ...orders.map(payout),
    );
  return element(
    "PmtInf",
    ...start,
    // The scheme allows RCUR also for the first collection under a mandate.
    element("PmtTpInf", serviceLevel, element("LclInstrm/Cd", "CORE"), element("SeqTp", "RCUR")),
    element("ReqdColltnDt", date),
    ...own("Cdtr"),
    element("CdtrSchmeId", schemeId(creditorId ?? "")),
    ...orders.map(debit),
  );
}

function debit({ endToEndId, cents, mandate, amendment, party, text }: SepaOrder): Xml {
  return element(
    "DrctDbtTxInf",
    element("PmtId/EndToEndId", endToEndId),
    element('InstdAmt Ccy="EUR"', euros(cents)),
    element(
      "DrctDbtTx/MndtRltdInf",
      element("MndtId", mandate?.id ?? ""),
      element("DtOfSgntr", mandate?.date ?? ""),
      ...(amendment === undefined ? [] : [element("AmdmntInd", "true"), amendmentDetails(amendment)]),
    ),
    agent("Dbtr", party),
    ...holderAndAccount("Dbtr", party),
    element("RmtInf/Ustrd", text),
  );
}

function amendmentDetails({ mandateId, creditorName, creditorId, hasNewAccount }: Amendment): Xml {
  const creditor = [
    ...(creditorName ? element("Nm", creditorName) : []),
    ...(creditorId ? schemeId(creditorId) : []),
  ];
  return element(
    "AmdmntInfDtls",
    mandateId ? element("OrgnlMndtId", mandateId) : [],
    creditor.length > 0 ? element("OrgnlCdtrSchmeId", creditor) : [],
    // The code means "same mandate, new debtor account".
    hasNewAccount ? element("OrgnlDbtrAcct/Id/Othr/Id", "SMNDA") : [],
  );
}

function schemeId(creditorId: string): Xml {
  return element("Id/PrvtId/Othr", element("Id", creditorId), element("SchmeNm/Prtry", "SEPA"));
}

function payout({ endToEndId, cents, party, text }: SepaOrder): Xml {
  return element(
    "CdtTrfTxInf",
    element("PmtId/EndToEndId", endToEndId),
    element('Amt/InstdAmt Ccy="EUR"', euros(cents)),
    party.bic === null ? [] : agent("Cdtr", party),
    ...holderAndAccount("Cdtr", party),
    element("RmtInf/Ustrd", text),
  );
}

function holderAndAccount(role: string, { name, iban, address }: Party): readonly Xml[] {
  const postal =
    address &&
    element(
      "PstlAdr",
      element("PstCd", address.postcode),
      element("TwnNm", address.town),
      element("Ctry", address.country),
      element("AdrLine", address.street),
    );
  return [element(role, element("Nm", name), postal ?? []), element(`${role}Acct/Id/IBAN`, iban)];
}

function agent(role: string, { bic }: Party): Xml {
  return element(
    `${role}Agt/FinInstnId`,
    bic === null ? element("Othr/Id", "NOTPROVIDED") : element("BICFI", bic),
  );
}

function totals(orders: readonly SepaOrder[]): Xml {
  return [...element("NbOfTxs", `${orders.length}`), ...element("CtrlSum", euros(centsIn(orders)))];
}

function euros(cents: number): string {
  return (cents / 100).toFixed(2);
}

/** Writes an element with a text or with other elements. Slashes in `path` separate nested elements. */
function element(path: string, ...content: readonly [string] | readonly Xml[]): Xml {
  const [tag = "", ...inner] = path.split("/");
  const [first] = content;
  const end = `</${tag.split(" ")[0]}>`;
  if (inner.length === 0 && typeof first === "string")
    return [`<${tag}>${first.replace(/[&<>]/g, (mark) => `&#${mark.charCodeAt(0)};`)}${end}`];
  const lines = inner.length > 0 ? element(inner.join("/"), ...content) : content.flat();
  return [`<${tag}>`, ...lines.map((line) => `  ${line}`), end];
}
