/** The English texts of the billing details, and of the day of a street's move. */

import { enBillingLabels } from "../../../input/enBillingLabels.ts";

export const enSettings = {
  payee: {
    text: (name: string, iban: string) => `Payments go to ${name}, ${iban}.`,
    changed: (name: string, iban: string) => `This has changed. Last time, they went to ${name}, ${iban}.`,
  },
  unconfirmed: {
    text: "The administrator has not made this gateway the treasurer’s. Until then, no household’s gateway asks for a payment.",
    link: "Confirm it with the admin key",
  },
  otherTreasurer: {
    text: (name: string) =>
      `The street’s accounts are kept on the gateway of ${name}. Your own bills are under Money.`,
    none: "The street has no treasurer yet. Its accounts open on the gateway that takes them over.",
    ownBills: "Your bills",
    takeOver: "Take over the accounts with the admin key",
  },
  settings: {
    bills: "Billing details",
    dateBack:
      "The new values apply to all bills that are not issued yet. To apply them to issued bills too, enter their first day and save again.",
    billsText: "Changes apply to the bills that you issue from now on.",
    nameOnly: "Your name",
    texts: "Due date and texts",
    rates: "Tax and membership fee",
    bank: "Direct debits and account holder",
    changes: "Dated changes",
    from: (day: string) => `From ${day}`,
    currencyText: "If the currency changes, enter the former one here, so that open balances are converted.",
    otherLabels: {
      price: "Fixed price per kWh",
      basis: "Basis of the bills",
      intervals: "the price of each interval",
      registers: "the meter readings",
      local: "energy from the street or site",
      supplier: "grid import",
      late: "late energy",
      standing: "standing charges",
      difference: "shares of the supplier’s invoice",
      sold: "sales of businesses",
      "fed-in": "grid export",
      "flat-rate": "sales of flat-rate farmers",
      "member-fee": "membership fees",
    },
    labels: enBillingLabels.fields,
    hints: {
      issuer: "Your name in the first line, then your address",
      notes: "Optional. It follows the amount to pay.",
      footer: "Optional, for example your office hours",
      taxPercent: "The rate in force today",
      soldTaxPercent: "Only if it differs from the rate above",
      flatRateTaxPercent: "13 in Austria",
      firstDay: "edso bills nothing before it.",
      firstBill: "For example R-0142. Later bills keep its prefix.",
      yearlyNumbers:
        "For example YYYY-001, where YYYY stands for the year of issue. Leave it empty to count on.",
      memberFee: "Per month, including tax",
      changeFrom:
        "Optional. Without it, the change applies to all bills that are not issued yet. A day alone dates back your last change.",
      taxNumber: "Needed on bills with VAT",
      taxExemption: "For example, the exemption for small businesses",
      country: "A code such as DE",
      exchangeRate: "Units of the former currency for one of the new",
      currency: "A code such as EUR",
      iban: "Bills in euros then have a QR code for paying.",
      bic: "Optional",
      accountHolder: "Only if it differs from the issuer",
      creditorId: "Only for direct debits",
    } as Readonly<Partial<Record<string, string>>>,
  },
  streetMove: {
    open: "Day of the move",
    title: (account: string) => `Day of the move of ${account}`,
    text: "Enter the day if the membership changed earlier or later than the households did. The bills then charge each household for its own days.",
    former: "Previous household",
    day: "First day of the new household",
  },
};
