/** The English messages that a screen words differently from a command, which names options, files and settings. */

import { enBillingLabels } from "../../../input/enBillingLabels.ts";

// biome-ignore format: one message per line
const MESSAGES = {
  "reversed: {0}": "the payment of {0} is reversed",
  "recorded: {0}": "a payment of {0} is recorded",
  "withdrawn: the rows of {0}": "the rows of {0} are withdrawn",
  "not recorded again: {0} of account {1} on {2}": "the payment of {0} for account {1} on {2} is already recorded, and counts for this row",
  "{0}: from {1} to {2}": "{0:label}: from {1} to {2}",
  "the setting {0} {1}": "“{0:label}” {1}",
  "{0} has no {1}": "the billing details lack the issuer or the currency",
  "{0} has no {1} {2}": "“{1:label}” is not set {2}",
  "the tariff {0} has no {1} {2}": "“{1:label}” is not set in the tariff {0} {2}",
  "the money at stake is 0, because no buyerPrice is set": "the money at stake is 0, because the price that buyers pay is not set under Details",
  "run `edso books review`, or select \"Check the accounts\" under Balances": "select “Check the accounts” under Balances",
  "bill {0} has other prices or tax rates than bill {1} for the same time; give the change its first day in {2}": "bill {0} has other prices or tax rates than bill {1} for the same time; enter the first day of the change under Details",
  "bill {0} has other prices or tax rates than bill {1}; if they also apply to issued bills, enter the first day of the change under Details, or in {2}": "bill {0} has other prices or tax rates than bill {1}; if they also apply to issued bills, enter the first day of the change under Details",
  "bill {0} keeps its issuer, bank details and texts; replace it to change them (--replace)": "bill {0} keeps its issuer, bank details and texts; replace it to change them",
  "bill {0} keeps its prices and tax rates; to correct them, enter the first day of the change under Details, or in {1}": "bill {0} keeps its prices and tax rates; to correct them, enter the first day of the change under Details",
  "bill {0} closed in {1}, and {2} has no exchange rate to {3}": "bill {0} closed in {1}, and the billing details have no exchange rate to {3}",
  "bill {0} of account {1} covers --from {2} --to {3}": "bill {0} of account {1} begins on {2} and ends before {3}",
  "the bills from {0} to {1} would be in {2}, but prices of that time are in {3}; check `changes` in {4}": "the bills from {0} to {1} would be in {2}, but prices of that time are in {3}; check the change of currency under Details",
  "a self-billed invoice must state the seller's tax number; enter it for {0} with `edso sepa details ACCOUNT --tax-number`": "a self-billed invoice must state the seller's tax number; enter it for {0}",
  "sales of the taxable {0} have a rate of 0; check `taxPercent` in {1}": "sales of the taxable {0} have a rate of 0; check the tax rates under Details",
  "the flat rate for farmers is not set, so the sales of {0} carry no VAT; enter it under Details, or set `flat-rate` in `taxPercent` of {1}": "the flat rate for farmers is not set, so the sales of {0} carry no VAT; enter it under Details",
  "a VAT invoice must state the issuer's tax number; enter it under Details, or set `taxNumber` in {0}": "a VAT invoice must state the issuer's tax number; enter it under Details",
  "a VAT invoice must state the issuer's address; enter it under Details, or set `address` in {0}": "a VAT invoice must state the issuer's address; enter it under Details",
  "some charges carry no VAT, and a VAT invoice must state why; enter it under Details, or set `taxExemption` in {0}": "some charges carry no VAT, and a VAT invoice must state why; enter it under Details",
  "`taxExemption` in {0} appears on no bill, because all charges carry VAT": "the reason for charges without VAT appears on no bill, because all charges carry VAT",
  "{0} has a tax rate for sales, but none of these sellers is taxable, so their sales carry no VAT; see `edso sepa details --help`": "the billing details have a tax rate for sales, but none of these sellers is taxable, so their sales carry no VAT; check the tax status of their accounts",
  "a QR-IBAN does not accept edso's payment references; set `iban` in {0} to the account's ordinary IBAN": "a QR-IBAN does not accept edso's payment references; enter the account's ordinary IBAN under Details",
  "a QR-bill must state the issuer's address; set `address` in {0}": "a QR-bill must state the issuer's address; enter it under Details",
  "a payout outside the European Economic Area needs your address; unless your bank adds it, set `address` in bill.yaml": "a payout outside the European Economic Area needs your address; unless your bank adds it, enter it under Details",
  "import {0} has some of these days; if it is from an earlier release, import its file again with --force": "import {0} has some of these days; if it is from an earlier release, import its file again, and have the stored values replaced",
};

export const en = {
  /** The texts by their templates, in which `{0}` stands for the first value. */
  messages: new Map(Object.entries(MESSAGES)),
  labels: new Map<string, string>(Object.values(enBillingLabels).flatMap(Object.entries)),
};
