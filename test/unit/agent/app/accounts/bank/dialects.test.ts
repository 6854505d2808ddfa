/** The ways in which banks depart from the usual forms of CAMT and MT940. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  camtOf,
  csvOf,
  entryOf,
  outcomes,
  paid,
  referenceOf,
  refusalOf,
  statementOf,
  transactionOf,
} from "../../../../../support/accounts/bankFiles.ts";

const ONE = referenceOf("0001");
const FIVE = referenceOf("0005");
const BOTH = ["payment 0001 61.50", "payment 0005 41.25"];
const ZEROS = "0".repeat(16);
const amount = (text: string) => `<Amt Ccy="EUR">${text}</Amt>`;
const balance = (code: string, text: string) =>
  `<Bal><Tp><Cd>${code}</Cd></Tp>${amount(text)}<CdtDbtInd>CRDT</CdtDbtInd></Bal>`;
const MT940 = `:25:DE89370400440532013000\n:60F:C261215EUR100,00\n:61:261215CR61,50N654NONREF\n:86:${ONE}\n:62F:C261215EUR161,50\n:86:End of day
:25:DE89370400440532013000\n:60F:C261215EUR161,50\n:61:261215CR41,25N654NONREF\n:86:${FIVE}\n:62F:C261215EUR202,75\n`;

test("amounts may be padded with zeros in every format", () => {
  const entries =
    entryOf(`${ZEROS}61.50`, transactionOf(ONE)) + entryOf(`41.25${ZEROS}`, transactionOf(FIVE));
  const camt = camtOf(balance("PRCD", `${ZEROS}.00`) + balance("CLBD", `${ZEROS}102.75`) + entries);
  assert.ok(statementOf(camt).isBalanceChecked);
  for (const file of [
    camt,
    MT940.replace(/EUR|CR/g, `$&${ZEROS}`),
    csvOf(`15;;${ONE};${ZEROS}61,50`, `15;;${FIVE};41,25`),
  ])
    assert.equal(outcomes(file), BOTH);
});

test("MT940 may lack field 20, and may break field 61", () => {
  for (const file of [MT940, MT940.replace("CR61", "CR\n61"), MT940.replace("41,25N", "41,\n25N")])
    assert.equal(outcomes(file), BOTH);
  assert.match(refusalOf(MT940.replace("202,75", "202,76")), "does not add up");
});

test("a balance that cannot be read refuses the file", () => {
  const file = camtOf(balance("OPBD", "0") + balance("CLBD", "61,50") + entryOf("61.50", transactionOf(ONE)));
  assert.match(refusalOf(file), "BANK_FILE_INVALID: file has a balance without a valid amount");
});

test("the charges in a batch are the bank's, and change no payment and no return", () => {
  const charge = `<Chrgs><Rcrd>${amount("1.20")}</Rcrd></Chrgs>`;
  const batch = (total: string, first: string, each = "") =>
    entryOf(
      total,
      transactionOf(ONE, amount("61.50") + first + each) + transactionOf(FIVE, amount("41.25") + each),
    );
  const balances = balance("OPBD", "0") + balance("CLBD", "101.55");
  for (const entry of [batch("101.55", charge), batch("101.55", "").replace("<NtryDtls>", `${charge}$&`)])
    assert.equal(outcomes(camtOf(balances + entry)), [...BOTH, "skipped no-account"]);
  assert.match(refusalOf(camtOf(batch("101.50", charge))), "do not add up");
  const earlier = [paid("0001", 10, 61.5), paid("0005", 10, 41.25)];
  assert.equal(outcomes(camtOf(batch("-103.95", charge, "<RtrInf/>")), { earlier }), [
    "bounced 0001 -61.50",
    "bounced 0005 -41.25",
    "skipped no-account",
  ]);
});

test("a reversal is a question unless it undoes a payment or a payout", () => {
  const reversal = (text: string, flag = "true") =>
    entryOf("61.50", transactionOf(text)).replace("<Sts>", `<RvslInd>${flag}</RvslInd>$&`);
  const asked = "question money-returned 0001";
  for (const flag of ["true", "Y"])
    assert.equal(outcomes(camtOf(reversal(ONE, "false") + reversal(ONE, flag))), [BOTH[0], asked]);
  assert.equal(outcomes(camtOf(reversal("No reference"))), ["question money-returned"]);
  const earlier = [{ ...paid("0001", 10, -61.5), kind: "refund" }];
  assert.equal(outcomes(camtOf(reversal(ONE) + reversal(ONE)), { earlier }), ["bounced 0001 61.50", asked]);
  const sameDay = reversal(ONE) + entryOf("-61.50", transactionOf(`${ONE} PAYOUT`));
  assert.equal(outcomes(camtOf(sameDay)), ["bounced 0001 61.50", "refund 0001 -61.50"]);
});

test.run();
