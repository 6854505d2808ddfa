/** Writes and imports a bank statement with balances. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Accounts } from "./steps.ts";

const IBAN = "DE89370400440532013000";

/** A row of a bank statement. Its amount is positive for money that came in. */
type Row = { readonly cents: number; readonly text: string; readonly order?: string };

/** Imports a CAMT statement of the day. */
export async function importStatement(
  { data, command, today }: Accounts,
  openingCents: number,
  rows: readonly Row[],
): Promise<void> {
  const amount = (cents: number) =>
    `<Amt Ccy="EUR">${Math.abs(cents / 100).toFixed(2)}</Amt><CdtDbtInd>${cents < 0 ? "DBIT" : "CRDT"}</CdtDbtInd>`;
  const date = `<Dt>${today}</Dt>`;
  const balance = (code: string, cents: number) =>
    `<Bal><Tp><CdOrPrtry><Cd>${code}</Cd></CdOrPrtry></Tp>${amount(cents)}<Dt>${date}</Dt></Bal>`;
  const entries = rows.map(({ cents, text, order = "NOTPROVIDED" }) => {
    const details = `<Refs><EndToEndId>${order}</EndToEndId></Refs><RmtInf><Ustrd>${text}</Ustrd></RmtInf>`;
    return `<Ntry>${amount(cents)}<Sts>BOOK</Sts><BookgDt>${date}</BookgDt><NtryDtls><TxDtls>${details}</TxDtls></NtryDtls></Ntry>`;
  });
  const closingCents = rows.reduce((sum, { cents }) => sum + cents, openingCents);
  await writeFile(
    join(data, "../bank.xml"),
    `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.02"><BkToCstmrStmt><Stmt>
<Acct><Id><IBAN>${IBAN}</IBAN></Id><Ccy>EUR</Ccy></Acct>
${balance("OPBD", openingCents)}${balance("CLBD", closingCents)}
${entries.join("\n")}
</Stmt></BkToCstmrStmt></Document>
`,
  );
  await command("pay DATA/../bank.xml --yes");
}
