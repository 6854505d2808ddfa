/**
 * The texts of a bill about tax and about earlier bills. "Self-billing", "Reverse charge" and their German forms are
 * prescribed words.
 *
 * @source Directive 2006/112/EC, Article 226
 */

const EN = {
  purchases: "Your purchases",
  sales: "Your sales (Self-billing)",
  total: "Total",
  lateSale: "Delivery that was reported late",
  issuerTaxNumber: "Our tax number",
  recipientTaxNumber: "Your tax number",
  vat: "VAT",
  salesVat: "VAT on your sales",
  rate: "Rate",
  netAmount: "Net amount",
  net: (amount: string) => `${amount} net`,
  withVat: "Prices and amounts include VAT.",
  noVat: (reason: string) => `Reason for charges without VAT: ${reason}`,
  selfBilled: (issuer: string) =>
    `You are the seller. The buyer, ${issuer}, issues this document in your name.`,
  statuses: {
    private: "Your sales carry no VAT, because you do not sell as a taxable person.",
    exempt: "Your sales are exempt from VAT under the special scheme for small enterprises.",
    taxable: "",
    "flat-rate": "Your sales carry VAT under the flat-rate scheme for farmers.",
    "reverse-charge":
      "Reverse charge: the buyer owes the VAT on your sales, so these amounts do not include it.",
  },
  tariff: (name: string) => `Tariff ${name}`,
  forBill: (number: string) => `For the period of bill ${number}`,
  follows: (number: string) => `Closing balance of bill ${number}`,
  converted: (amount: string, rate: string) => `${amount}, converted at ${rate}`,
};

const DE: typeof EN = {
  purchases: "Ihre Käufe",
  sales: "Ihre Verkäufe (Gutschrift)",
  total: "Summe",
  lateSale: "Nachträglich gemeldete Lieferung",
  issuerTaxNumber: "Unsere Steuernr.",
  recipientTaxNumber: "Ihre Steuernr.",
  vat: "Umsatzsteuer",
  salesVat: "Umsatzsteuer auf Ihre Verkäufe",
  rate: "Steuersatz",
  netAmount: "Nettobetrag",
  net: (amount) => `${amount} netto`,
  withVat: "Preise und Beträge enthalten die Umsatzsteuer.",
  noVat: (reason) => `Grund für Posten ohne Umsatzsteuer: ${reason}`,
  selfBilled: (issuer) =>
    `Sie sind der Verkäufer. Der Käufer, ${issuer}, stellt diese Gutschrift in Ihrem Namen aus.`,
  statuses: {
    private: "Auf Ihre Verkäufe fällt keine Umsatzsteuer an, weil Sie nicht als Unternehmer verkaufen.",
    exempt: "Für Ihre Verkäufe gilt die Steuerbefreiung für Kleinunternehmer.",
    taxable: "",
    "flat-rate":
      "Für Ihre Verkäufe gilt der Durchschnittssteuersatz für land- und forstwirtschaftliche Betriebe.",
    "reverse-charge":
      "Steuerschuldnerschaft des Leistungsempfängers (Reverse Charge): Die Umsatzsteuer auf Ihre Verkäufe schuldet der Käufer. Diese Beträge enthalten sie nicht.",
  },
  tariff: (name) => `Tarif ${name}`,
  forBill: (number) => `Für den Zeitraum der Rechnung ${number}`,
  follows: (number) => `Endsaldo der Rechnung ${number}`,
  converted: (amount, rate) => `${amount}, umgerechnet mit ${rate}`,
};

export const TAX_MESSAGES = { en: EN, de: DE };
