/** The elements of the files for direct debits (pain.008) and payouts (pain.001). */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { sepaXml } from "../../../../../../agent/app/accounts/sepa/sepaXml.ts";
import { OWN_IBAN } from "../../../../../support/accounts/inventedBooks.ts";
import { batchOf, CREDITOR_ID, debitOf, TENANT_IBAN } from "../../../../../support/accounts/sepaBatches.ts";

const ID = "DEBITS-1-20270203-080910";
const NO_BIC = "<FinInstnId><Othr><Id>NOTPROVIDED</Id></Othr></FinInstnId>";
const account = (iban) => `<Id><IBAN>${iban}</IBAN></Id>`;
const scheme = (id) =>
  `<Id><PrvtId><Othr><Id>${id}</Id><SchmeNm><Prtry>SEPA</Prtry></SchmeNm></Othr></PrvtId></Id>`;
const compact = (xml) => xml.replace(/\n */g, "");
const xmlOf = (orders, more?) => compact(sepaXml(batchOf(1, orders, more)));
const contentsOf = (xml, tag) =>
  [...xml.matchAll(RegExp(`<${tag}>(.*?)</${tag}>`, "g"))].map(([, content]) => content);

test("a file of direct debits has the elements of the Core scheme in their order", () => {
  const expected = `<?xml version="1.0" encoding="UTF-8"?>
    <Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.008.001.08"><CstmrDrctDbtInitn>
    <GrpHdr>
      <MsgId>${ID}</MsgId><CreDtTm>2027-02-03T08:09:10Z</CreDtTm><NbOfTxs>1</NbOfTxs><CtrlSum>61.50</CtrlSum>
      <InitgPty><Nm>Oak Road Energy</Nm></InitgPty>
    </GrpHdr>
    <PmtInf>
      <PmtInfId>${ID}-1</PmtInfId><PmtMtd>DD</PmtMtd><BtchBookg>false</BtchBookg>
      <NbOfTxs>1</NbOfTxs><CtrlSum>61.50</CtrlSum>
      <PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl><LclInstrm><Cd>CORE</Cd></LclInstrm><SeqTp>RCUR</SeqTp></PmtTpInf>
      <ReqdColltnDt>2027-02-16</ReqdColltnDt>
      <Cdtr><Nm>Oak Road Energy</Nm></Cdtr><CdtrAcct>${account(OWN_IBAN)}</CdtrAcct><CdtrAgt>${NO_BIC}</CdtrAgt>
      <ChrgBr>SLEV</ChrgBr><CdtrSchmeId>${scheme(CREDITOR_ID)}</CdtrSchmeId>
      <DrctDbtTxInf>
        <PmtId><EndToEndId>RF0001-D1-1</EndToEndId></PmtId><InstdAmt Ccy="EUR">61.50</InstdAmt>
        <DrctDbtTx><MndtRltdInf><MndtId>M</MndtId><DtOfSgntr>2020-01-01</DtOfSgntr></MndtRltdInf></DrctDbtTx>
        <DbtrAgt>${NO_BIC}</DbtrAgt><Dbtr><Nm>Ada</Nm></Dbtr><DbtrAcct>${account(TENANT_IBAN)}</DbtrAcct>
        <RmtInf><Ustrd>Bill 1</Ustrd></RmtInf>
      </DrctDbtTxInf>
    </PmtInf>
    </CstmrDrctDbtInitn></Document>`;
  assert.is(xmlOf([debitOf("0001", 6_150)]), compact(expected));
});

test("a file of payouts names the issuer as the debtor, with its address and its BIC", () => {
  const address = { street: "Oak Road 1", postcode: "12345", town: "Town", country: "DE" };
  const issuer = { name: "Oak", iban: OWN_IBAN, bic: "COBADEFF", address };
  const xml = xmlOf([debitOf("0001", 5)], { kind: "payout", issuer });
  const expected = `<PmtInfId>${ID}-1</PmtInfId><PmtMtd>TRF</PmtMtd><BtchBookg>false</BtchBookg>
    <NbOfTxs>1</NbOfTxs><CtrlSum>0.05</CtrlSum><PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl></PmtTpInf>
    <ReqdExctnDt><Dt>2027-02-16</Dt></ReqdExctnDt>
    <Dbtr>
      <Nm>Oak</Nm>
      <PstlAdr><PstCd>12345</PstCd><TwnNm>Town</TwnNm><Ctry>DE</Ctry><AdrLine>Oak Road 1</AdrLine></PstlAdr>
    </Dbtr>
    <DbtrAcct>${account(OWN_IBAN)}</DbtrAcct><DbtrAgt><FinInstnId><BICFI>COBADEFF</BICFI></FinInstnId></DbtrAgt>
    <ChrgBr>SLEV</ChrgBr>
    <CdtTrfTxInf>
      <PmtId><EndToEndId>RF0001-D1-1</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">0.05</InstdAmt></Amt>
      <Cdtr><Nm>Ada</Nm></Cdtr><CdtrAcct>${account(TENANT_IBAN)}</CdtrAcct><RmtInf><Ustrd>Bill 1</Ustrd></RmtInf>
    </CdtTrfTxInf>`;
  assert.match(xml, 'pain.001.001.09"><CstmrCdtTrfInitn>');
  assert.equal(contentsOf(xml, "PmtInf"), [compact(expected)]);
});

test("a payout names the recipient's bank if its BIC is known", () => {
  const party = { name: "Ada", iban: TENANT_IBAN, bic: "BKAUATWW" };
  assert.equal(contentsOf(xmlOf([debitOf("0001", 5, { party })], { kind: "payout" }), "CdtrAgt"), [
    "<FinInstnId><BICFI>BKAUATWW</BICFI></FinInstnId>",
  ]);
});

test("the orders of each day form a group with its own totals, and cancelled orders are left out", () => {
  const xml = xmlOf([
    debitOf("0001", 100),
    debitOf("0002", 20, { date: "2027-02-17" }),
    debitOf("0003", 3),
    debitOf("0004", 4_000, { isCancelled: true }),
  ]);
  assert.equal(contentsOf(xml, "PmtInfId"), [`${ID}-1`, `${ID}-2`]);
  assert.equal(contentsOf(xml, "ReqdColltnDt"), ["2027-02-16", "2027-02-17"]);
  assert.equal(contentsOf(xml, "NbOfTxs"), ["3", "2", "1"]);
  assert.equal(contentsOf(xml, "CtrlSum"), ["1.23", "1.03", "0.20"]);
});

test("an amendment states only what has changed", () => {
  for (const [amendment, details] of [
    [{ mandateId: "L" }, "<OrgnlMndtId>L</OrgnlMndtId>"],
    [{ creditorName: "Old" }, "<OrgnlCdtrSchmeId><Nm>Old</Nm></OrgnlCdtrSchmeId>"],
    [{ creditorId: "OLD" }, `<OrgnlCdtrSchmeId>${scheme("OLD")}</OrgnlCdtrSchmeId>`],
    [{ hasNewAccount: true }, "<OrgnlDbtrAcct><Id><Othr><Id>SMNDA</Id></Othr></Id></OrgnlDbtrAcct>"],
  ])
    assert.match(
      xmlOf([debitOf("0001", 5, { amendment })]),
      `</DtOfSgntr><AmdmntInd>true</AmdmntInd><AmdmntInfDtls>${details}</AmdmntInfDtls></MndtRltdInf>`,
    );
});

test("a text cannot add elements to the file", () => {
  assert.equal(contentsOf(xmlOf([debitOf("0001", 5, { text: "<a>&" })]), "Ustrd"), ["&#60;a&#62;&#38;"]);
});

test.run();
