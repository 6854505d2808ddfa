/** Error codes for a site's tenancies, payments and bills. */

// biome-ignore format: a row a code
export const ACCOUNTS = {
  ACCOUNTS_FULL: { what: "the site would exceed its limit of 4,096 accounts with a balance or 1,024 open tenancies", next: "clear the balances of former tenants with `edso site book`, and do not enter moves far in advance" },
  ACCOUNT_NOT_YOURS: { what: "this does not belong to the account that is signed in", next: "sign in with that account's tenant code, or sign in as the manager" },
  ACCOUNT_UNKNOWN: { exit: 66, what: "the site has no such account", next: "list the accounts with `edso site accounts`, or open one with `edso site move`" },
  BILL_FILE_LOST: { exit: 66, what: "the file of an issued bill is missing or has been modified", next: "copy the .json file that was written with the bill to that path in the data directory, or replace the bill with `edso bill --correct`" },
  BILL_NOT_SETTLED: { exit: 65, what: "the end of this period is not settled in the ledger", next: "choose a different --to, or wait until the period is settled" },
  BILL_NUMBER: { what: "the bill number is out of sequence, or the bill corrects one that was never issued", next: "run `edso bill` again after the next block" },
  BILL_OVERLAPS: { exit: 65, what: "the period covers only part of a bill that was already issued", next: "choose a period that includes all of that bill or none of it" },
  BOOKS_BUSY: { exit: 75, what: "another GridAdmin transaction was submitted first", next: "run the same command again after the next block" },
  BOOKS_DIFFER: { exit: 65, what: "the daily summaries do not add up to the balances in the ledger", next: "move accounts/sheets out of the data directory so that edso rebuilds it; if the error persists, run `edso ledger verify`" },
  BOOKS_GONE: { exit: 66, what: "this gateway no longer has the account data for that time", next: "choose a later time or a midnight; post older amounts manually with `edso site book`" },
  BOOKS_NO_SITE: { exit: 65, what: "this ledger has no metering points", next: "run `edso site import`, start the gateway and wait for its first block; for a street, use `edso statement` and `edso dues` instead" },
  BOOKS_UNCONFIRMED: { exit: 77, what: "the action was not confirmed, so nothing was signed", next: "run the command again and answer y, or pass --yes" },
  BOOKS_UNREADABLE: { exit: 65, what: "a block or state in the site's ledger cannot be read", next: "try again; if the error persists, run `edso ledger verify`" },
  BOOK_RANGE: { what: "the amount is zero or too large for an account, or both accounts are the same", next: "post a different amount, between two different accounts" },
  CASHIER_NOT_PAYMENT: { what: "the cashier's key can only post payments from tenants", next: "ask the GridAdmin to post it" },
  CASHIER_OVER_DAILY: { what: "the amount exceeds the cashier's daily limit", next: "post it tomorrow, or ask the GridAdmin to post it" },
  MOVE_REGISTER: { exit: 65, what: "this meter reading cannot be used to split the outage between the two tenants", next: "check the reading, which is in kWh; without a reading, the house account pays for the energy used during the outage" },
  SEPA_BUSY: { exit: 75, what: "another SEPA file was created at the same time, so this one was not", next: "check the files with `edso sepa files`, and run the command again" },
  SEPA_FILE_UNKNOWN: { exit: 66, what: "there is no such SEPA file, or it has no order for that account", next: "list the files with `edso sepa files`" },
  SEPA_NOT_SET_UP: { exit: 78, what: "the bill settings do not allow this SEPA file", next: "set `iban` in bill.yaml, and `creditorId` for direct debits; the bills must be in euros" },
  SEPA_RECORD_DAMAGED: { exit: 65, what: "the record of an earlier SEPA file is missing or damaged, so an amount could be collected twice", next: "restore accounts/sepa from a full backup; or wait until the bank has executed all orders, import its statement, and move accounts/sepa aside" },
  TENANCY_NO_FLAT: { what: "the site has no such flat; the plant, common areas and main meter always belong to the house account", next: "list the flats with `edso site accounts`" },
};
