/** Error codes for a street's bills and payments. */

// biome-ignore format: a row a code
export const TREASURY = {
  BILL_DIFFERS: { exit: 65, what: "the file is not a bill that matches this street's ledger", next: "ask the treasurer for the bill's .json file or for a corrected bill" },
  BILL_NO_ISSUER: { exit: 78, what: "a numbered bill must name its issuer and its currency", next: "set what is missing in bill.yaml in the data directory, or use --draft" },
  BILL_NUMBER_TAKEN: { exit: 75, what: "other bills were issued in the meantime, so these were not", next: "run the same command again" },
  BOOKS_BEHIND: { exit: 75, what: "this gateway may not know the newest payments", next: "wait until `edso status` shows that the street is settling, and run the same command again" },
  BOOKS_NO_STREET: { exit: 65, what: "this ledger belongs to a site, not to a street", next: "use `edso site accounts` and `edso site tenant` instead" },
};
