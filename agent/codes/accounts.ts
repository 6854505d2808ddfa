/** The codes of a site's tenancies, payments and bills. */

// biome-ignore format: a row a code
export const ACCOUNTS = {
  ACCOUNTS_FULL: { what: "the site would have more than 4,096 accounts with a balance, or 1,024 open tenancies", next: "clear former tenants' accounts with `edso site book`; tell moves when they are near" },
  ACCOUNT_NOT_YOURS: { what: "this is no part of the account that is signed in", next: "sign in with that account's code, or as the manager" },
  ACCOUNT_UNKNOWN: { exit: 66, what: "the site has no such account", next: "`edso site accounts` lists them; `edso site move` opens one" },
  BILL_FILE_LOST: { exit: 66, what: "the file of an issued bill is missing or was changed", next: "copy the .json that was written with the bill to that path in the data directory, or replace the bill with `edso bill --correct`" },
  BILL_NOT_SETTLED: { exit: 65, what: "the ledger does not have the end of this period", next: "name another --to, or wait until it is settled" },
  BILL_NUMBER: { what: "the bill's number is not the next, or it corrects one that was never issued", next: "run `edso bill` again after the next block" },
  BILL_OVERLAPS: { exit: 65, what: "the period cuts through a bill that was issued", next: "name a period that holds all of that bill, or none of it" },
  BOOKS_BUSY: { exit: 75, what: "another transaction of the GridAdmin came first", next: "run the same command after the next block" },
  BOOKS_DIFFER: { exit: 65, what: "the daily sums do not lead to the ledger's balances", next: "move accounts/sheets out of the data directory, and they are made anew; if it stays, run `edso ledger verify`" },
  BOOKS_GONE: { exit: 66, what: "the books of this gateway do not have that time", next: "name a later time, or a midnight; `edso site book` settles older sums by hand" },
  BOOKS_NO_SITE: { exit: 65, what: "this ledger has no points", next: "run `edso site import`, start the gateway and wait for its first block; a street has `edso statement` and `edso dues`" },
  BOOKS_UNCONFIRMED: { exit: 77, what: "nothing was signed", next: "answer y, or give --yes" },
  BOOKS_UNREADABLE: { exit: 65, what: "a block or state of the site's ledger cannot be read", next: "try again; if it stays, run `edso ledger verify`" },
  BOOK_RANGE: { what: "no coin is booked, or from an account to itself, or more than an account holds", next: "book another amount, between two accounts" },
  CASHIER_NOT_PAYMENT: { what: "the cashier's key books nothing but what tenants pay in", next: "have the GridAdmin book it" },
  CASHIER_OVER_DAILY: { what: "it is more than the cashier may take in one day", next: "book it tomorrow, or have the GridAdmin book it" },
  MOVE_REGISTER: { exit: 65, what: "this register cannot divide the outage", next: "check the figure, in kWh; without one the house pays for the outage" },
  TENANCY_NO_FLAT: { what: "the site has no such flat; plant, common rooms and main meter are always the house's", next: "`edso site accounts` lists the flats" },
};
