/** Acts as the recipients and their bank: it reads the downloaded bills, and writes a CAMT.053 statement. */
import { execFileSync } from "node:child_process";
import { parse } from "csv-parse/sync";
import { MONTH } from "./gateways.ts";

/** `cents` is positive for money that the issuer receives. */
export type Transfer = {
  readonly account: string;
  readonly name: string;
  readonly reference: string;
  readonly cents: number;
};

export const OWN_IBAN = "DE89370400440532013000";

export function csvRows(bytes: Uint8Array): readonly Readonly<Record<string, string | undefined>>[] {
  return parse(Buffer.from(bytes), { columns: true, bom: true });
}

export function centsOfText(text = ""): number {
  return Math.round(Number(text.replace("−", "-").replace(/[^\d.-]/g, "")) * 100);
}

/** Returns a transfer for each open bill. The reference comes from the PDF, which must also state the amount. */
export function transfersIn(files: ReadonlyMap<string, () => Uint8Array>): readonly Transfer[] {
  const content = (name = "") => files.get(name)?.() ?? new Uint8Array();
  return csvRows(content("recipients.csv")).flatMap(({ account = "", name = "", open, file }) => {
    const cents = centsOfText(open);
    const text = execFileSync("pdftotext", ["-", "-"], { input: content(file), encoding: "utf8" });
    if (!text.includes(Math.abs(cents / 100).toFixed(2))) throw new Error(`${file} does not state ${open}`);
    return cents === 0
      ? []
      : { account, name, cents, reference: /RF\d\d(?: ?\d{4}){3}/.exec(text)?.[0] ?? "" };
  });
}

export function camt053(transfers: readonly Omit<Transfer, "account">[]): string {
  const amount = (cents: number) =>
    `<Amt Ccy="EUR">${Math.abs(cents / 100).toFixed(2)}</Amt><CdtDbtInd>${cents < 0 ? "DBIT" : "CRDT"}</CdtDbtInd>`;
  const date = `<Dt>${MONTH.today}</Dt>`;
  const balance = (code: string, cents: number) =>
    `<Bal><Tp><CdOrPrtry><Cd>${code}</Cd></CdOrPrtry></Tp>${amount(cents)}<Dt>${date}</Dt></Bal>`;
  const entries = transfers.map(({ name, reference, cents }) => {
    const party = cents < 0 ? "Cdtr" : "Dbtr";
    const details = `<RltdPties><${party}><Nm>${name}</Nm></${party}></RltdPties><RmtInf><Ustrd>${reference}</Ustrd></RmtInf>`;
    return `<Ntry>${amount(cents)}<Sts>BOOK</Sts><BookgDt>${date}</BookgDt><BkTxCd/><NtryDtls><TxDtls>${details}</TxDtls></NtryDtls></Ntry>`;
  });
  const closing = transfers.reduce((sum, { cents }) => sum + cents, 0);
  const created = `<CreDtTm>${MONTH.today}T09:00:00</CreDtTm>`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt>
<GrpHdr><MsgId>1</MsgId>${created}</GrpHdr>
<Stmt><Id>1</Id>${created}<Acct><Id><IBAN>${OWN_IBAN}</IBAN></Id><Ccy>EUR</Ccy></Acct>
${balance("OPBD", 0)}${balance("CLBD", closing)}
${entries.join("\n")}
</Stmt></BkToCstmrStmt></Document>
`;
}
