/** Describes the issuer of the bills as a SEPA file names it. */

import type { SepaBatch, SepaOrder } from "../../../api/printed/sepa.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { sepaAreaOf } from "../../../input/bankIdentifiers.ts";
import { msg } from "../../../input/message.ts";
import { BillingError } from "../billingError.ts";
import { accountHolderOf } from "../document/paymentTerms.ts";
import { MAX, sepaText } from "./sepaText.ts";

/** What in the bill settings can prevent a SEPA file. `%` stands for the currency. */
const OBSTACLES = {
  currency: "SEPA payments are in euros, but the bills are in %",
  iban: "bill.yaml has no `iban`",
  country: "the `iban` in bill.yaml is not in a SEPA country",
  holder:
    "the issuer's name does not fit a SEPA file; spell it in Latin letters as `accountHolder` in bill.yaml",
  creditorId: "bill.yaml has no `creditorId`, which direct debits need",
  debitArea: "edso creates direct debits only within the European Economic Area",
  bic: "bill.yaml has no `bic`, which is needed outside the European Economic Area",
} as const;

export type SepaObstacle = keyof typeof OBSTACLES;

/** @throws BillingError `SEPA_NOT_SET_UP` */
export function issuerOf(kind: SepaBatch["kind"], settings: BillSettings): SepaBatch["issuer"] {
  const { currency, iban = "", bic = null, creditorId } = settings;
  const area = sepaAreaOf(iban);
  const name = sepaText(accountHolderOf(settings), MAX.name);
  const obstacles: Readonly<Record<SepaObstacle, boolean>> = {
    currency: currency !== "EUR",
    iban: iban === "",
    country: area === null,
    holder: !name.isWhole,
    creditorId: kind === "debit" && creditorId === undefined,
    debitArea: kind === "debit" && area !== "eea",
    bic: area === "sepa" && bic === null,
  };
  const obstacle = (Object.keys(obstacles) as SepaObstacle[]).find((one) => obstacles[one]);
  if (obstacle !== undefined)
    throw new BillingError("SEPA_NOT_SET_UP", {
      why: OBSTACLES[obstacle].replace("%", currency ?? "no currency"),
      obstacle,
    });
  return { name: name.text, iban, bic };
}

/** Adds the issuer's address if an order involves a bank outside the European Economic Area, or warns that it is missing. */
export function withAddress(
  issuer: SepaBatch["issuer"],
  orders: readonly SepaOrder[],
  { address }: BillSettings,
): { readonly issuer: SepaBatch["issuer"]; readonly warnings: readonly string[] } {
  const isNeeded = orders.some(({ party }) => [issuer, party].some(({ iban }) => sepaAreaOf(iban) !== "eea"));
  // The Austrian banks' schema (PSA, pain.001.001.09.at.005) allows no address for the holder of the account.
  if (!isNeeded || issuer.iban.startsWith("AT")) return { issuer, warnings: [] };
  if (address === undefined)
    return {
      issuer,
      warnings: [
        msg`a payout outside the European Economic Area needs your address; unless your bank adds it, set \`address\` in bill.yaml`,
      ],
    };
  const spelt = (part: "street" | "postcode" | "town") => sepaText(address[part], MAX[part]);
  const street = spelt("street");
  const postcode = spelt("postcode");
  const town = spelt("town");
  return {
    issuer: {
      ...issuer,
      address: { ...address, street: street.text, postcode: postcode.text, town: town.text },
    },
    warnings: [street, postcode, town].flatMap(({ text, isWhole }) =>
      isWhole ? [] : msg`the bank receives a part of your address as "${text}"`,
    ),
  };
}
