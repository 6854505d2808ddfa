/**
 * Writes the bank's statements in three formats.
 *
 * @source ISO 20022 camt.053.001.08; Die Deutsche Kreditwirtschaft, DFÜ-Abkommen, Anlage 3, MT940
 */
import { type Entry, OWN_IBAN, type Payment } from "./bank.ts";

export type Statement = {
  readonly from: string;
  readonly last: string;
  readonly currency: string;
  readonly openingCents: number;
  readonly entries: readonly Entry[];
};

export const FORMATS = [camt, mt940, csv];

/** The business transaction code and the booking text of each kind of entry. */
const BOOKINGS = {
  transfer: ["166", "GUTSCHRIFT"],
  debit: ["171", "LASTSCHRIFTEINZUG"],
  payout: ["116", "UEBERWEISUNG"],
  "returned-debit": ["109", "RUECKLASTSCHRIFT"],
  "returned-payout": ["159", "RUECKUEBERWEISUNG"],
  batch: ["192", "SAMMLER"],
  fee: ["805", "ENTGELT"],
} as const;

export function decimal(cents: number, point = "."): string {
  return (cents / 100).toFixed(2).replace(".", point);
}

function camt(statement: Statement): string {
  const amount = (cents: number, name = "Amt") =>
    `<${name} Ccy="${statement.currency}">${decimal(Math.abs(cents))}</${name}>`;
  const signed = (cents: number) => `${amount(cents)}<CdtDbtInd>${cents < 0 ? "DBIT" : "CRDT"}</CdtDbtInd>`;
  const balance = (code: string, cents: number) =>
    `<Bal><Tp><CdOrPrtry><Cd>${code}</Cd></CdOrPrtry></Tp>${signed(cents)}</Bal>`;
  const details = ({ kind, party, cents, feeCents, text, endToEndId }: Payment) => {
    const role = kind.endsWith("payout") ? "Cdtr" : "Dbtr";
    return [
      `<TxDtls><Refs><EndToEndId>${endToEndId}</EndToEndId></Refs>${signed(cents - feeCents)}`,
      feeCents > 0 ? `<AmtDtls><InstdAmt>${amount(cents)}</InstdAmt></AmtDtls>` : "",
      `<RltdPties><${role}><Pty><Nm>${party.name}</Nm></Pty></${role}></RltdPties><RmtInf><Ustrd>${text}</Ustrd></RmtInf>`,
      kind.startsWith("returned")
        ? `<RtrInf><Rsn><Cd>${role === "Dbtr" ? "MD06" : "AC04"}</Cd></Rsn></RtrInf>`
        : "",
      "</TxDtls>",
    ].join("");
  };
  const entries = statement.entries.map((entry) => {
    const { date, cents, payments, batchId } = entry;
    const batch = `<Btch><PmtInfId>${batchId}</PmtInfId><NbOfTxs>${payments.length}</NbOfTxs></Btch>`;
    // Some collective bookings list their orders, and others do not.
    const listed = batchId === undefined || cents % 2 === 0 ? payments : [];
    return `<Ntry>${signed(cents)}<Sts><Cd>BOOK</Cd></Sts><BookgDt><Dt>${date}</Dt></BookgDt>
<NtryDtls>${batchId === undefined ? "" : batch}${listed.map(details).join("")}</NtryDtls><AddtlNtryInf>${describe(entry).title}</AddtlNtryInf></Ntry>`;
  });
  return `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt><Stmt>
<Acct><Id><IBAN>${OWN_IBAN}</IBAN></Id></Acct>${balance("OPBD", statement.openingCents)}${balance("CLBD", closingOf(statement))}
${entries.join("\n")}</Stmt></BkToCstmrStmt></Document>`;
}

function mt940(statement: Statement): string {
  const short = (date: string) => date.slice(2).replaceAll("-", "");
  const mark = (cents: number) => (cents < 0 ? "D" : "C");
  const size = (cents: number) => decimal(Math.abs(cents), ",");
  const balance = (date: string, cents: number) =>
    `${mark(cents)}${short(date)}${statement.currency}${size(cents)}`;
  const entries = statement.entries.flatMap((entry) => {
    const { code, title, name, purpose } = describe(entry);
    const fields = (purpose.match(/.{1,27}/g) ?? []).map((part, place) => `?${20 + place}${part}`);
    return [
      `:61:${short(entry.date)}${mark(entry.cents)}${size(entry.cents)}NTRFNONREF`,
      `:86:${code}?00${title}`,
      ...fields,
      ...(name === "" ? [] : [`?32${name}`]),
    ];
  });
  const opening = [
    ":20:STARTUMS",
    `:25:${OWN_IBAN}`,
    ":28C:1/1",
    `:60F:${balance(statement.from, statement.openingCents)}`,
  ];
  return [...opening, ...entries, `:62F:${balance(statement.last, closingOf(statement))}`, "-", ""].join(
    "\r\n",
  );
}

function csv({ entries, currency }: Statement): string {
  const rows = entries.map((entry) => {
    // This bank does not state the amount of a returned debit without its fee.
    const { title, name, purpose } = describe(entry, false);
    return [
      entry.date.split("-").reverse().join("."),
      title,
      purpose,
      name,
      decimal(entry.cents, ","),
      currency,
    ].join(";");
  });
  return ["Buchungstag;Buchungstext;Verwendungszweck;Auftraggeber;Betrag;Währung", ...rows, ""].join("\n");
}

function describe({ payments: [payment], batchId }: Entry, statesOriginal = true) {
  const [code, title] = BOOKINGS[batchId === undefined ? (payment?.kind ?? "fee") : "batch"];
  if (batchId !== undefined) return { code, title, name: "", purpose: `KREF+${batchId}` };
  if (payment === undefined) return { code, title, name: "", purpose: "Kontofuehrung" };
  const original = payment.feeCents > 0 && statesOriginal ? `OAMT+${decimal(-payment.cents, ",")} ` : "";
  return {
    code,
    title,
    name: payment.party.name,
    purpose: `EREF+${payment.endToEndId} ${original}SVWZ+${payment.text}`,
  };
}

function closingOf({ openingCents, entries }: Statement): number {
  return entries.reduce((sum, { cents }) => sum + cents, openingCents);
}
