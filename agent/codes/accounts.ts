/** The codes of a site's tenancies, payments and bills. */

// biome-ignore format: a row a code
export const ACCOUNTS = {
  ACCOUNTS_FULL: { what: "the site would have more than 4,096 accounts with a balance, or 1,024 open tenancies", next: "clear former tenants' accounts with `edso site book`; tell moves when they are near" },
  BILL_NUMBER: { what: "the bill's number is not the next, or it corrects one that was never issued", next: "run `edso bill` again after the next block" },
  BOOK_RANGE: { what: "no coin is booked, or from an account to itself, or more than an account holds", next: "book another amount, between two accounts" },
  CASHIER_NOT_PAYMENT: { what: "the cashier's key books nothing but what tenants pay in", next: "have the GridAdmin book it" },
  CASHIER_OVER_DAILY: { what: "it is more than the cashier may take in one day", next: "book it tomorrow, or have the GridAdmin book it" },
  TENANCY_NO_FLAT: { what: "the site has no such flat; plant, common rooms and main meter are always the house's", next: "`edso site accounts` lists the flats" },
};
