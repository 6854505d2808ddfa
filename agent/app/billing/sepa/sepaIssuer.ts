/** Describes the issuer of the bills as a SEPA file names it. */

import type { SepaBatch, SepaOrder } from "../../../api/printed/sepa.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { sepaAreaOf } from "../../../input/bankIdentifiers.ts";
import { BillingError } from "../billingError.ts";
import { accountHolderOf } from "../document/paymentTerms.ts";
import { MAX, sepaText } from "./sepaText.ts";

/** @throws BillingError `SEPA_NOT_SET_UP` */
export function issuerOf(kind: SepaBatch["kind"], settings: BillSettings): SepaBatch["issuer"] {
  const { currency, iban = "", bic = null, creditorId } = settings;
  const [area, name] = [sepaAreaOf(iban), sepaText(accountHolderOf(settings), MAX.name)];
  const why = [
    currency !== "EUR" && `SEPA payments are in euros, but the bills are in ${currency ?? "no currency"}`,
    iban === "" && "bill.yaml has no `iban`",
    area === null && "the `iban` in bill.yaml is not in a SEPA country",
    !name.isWhole &&
      "the issuer's name does not fit a SEPA file; spell it in Latin letters as `accountHolder` in bill.yaml",
    kind === "debit" && creditorId === undefined && "bill.yaml has no `creditorId`, which direct debits need",
    kind === "debit" && area !== "eea" && "edso creates direct debits only within the European Economic Area",
    area === "sepa" &&
      bic === null &&
      "bill.yaml has no `bic`, which is needed outside the European Economic Area",
  ].find(Boolean);
  if (why) throw new BillingError("SEPA_NOT_SET_UP", { why });
  return { name: name.text, iban, bic };
}

/** Adds the issuer's address if an order involves a bank outside the European Economic Area, or warns that it is missing. */
export function withAddress(
  issuer: SepaBatch["issuer"],
  orders: readonly SepaOrder[],
  { address }: BillSettings,
): { readonly issuer: SepaBatch["issuer"]; readonly warnings: readonly string[] } {
  const isNeeded = orders.some(({ party }) => [issuer, party].some(({ iban }) => sepaAreaOf(iban) !== "eea"));
  if (!isNeeded) return { issuer, warnings: [] };
  if (address === undefined)
    return {
      issuer,
      warnings: [
        "a payout outside the European Economic Area needs your address; unless your bank adds it, set `address` in bill.yaml",
      ],
    };
  const spelt = (part: "street" | "postcode" | "town") => sepaText(address[part], MAX[part]);
  const [street, postcode, town] = [spelt("street"), spelt("postcode"), spelt("town")];
  return {
    issuer: {
      ...issuer,
      address: { ...address, street: street.text, postcode: postcode.text, town: town.text },
    },
    warnings: [street, postcode, town].flatMap(({ text, isWhole }) =>
      isWhole ? [] : `the bank receives a part of your address as "${text}"`,
    ),
  };
}
