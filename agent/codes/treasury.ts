/** Error codes for a street's bills and payments. */

// biome-ignore format: a row a code
export const TREASURY = {
  BILLING_BLOCKS_MISSING: { what: "The treasurer's gateway or the deputy lacks older blocks that bills need.", next: "leave both gateways on; if this lasts for a day, update both, free 256 MiB of disk space on the one that lacks the blocks, and connect them directly or through a relay; until then, make full backups of the other one" },
  BILL_DIFFERS: { exit: 65, what: "the file is not a bill that matches this street's ledger", next: "ask the treasurer for the bill's .json file or for a corrected bill" },
  BILL_NOT_CHECKED: { exit: 66, what: "this gateway cannot repeat the bill's final settlement, so it has not checked the bill", next: "check the bill on a gateway that has the blocks and the newest release, such as the deputy's" },
  BILL_NO_ISSUER: { exit: 78, what: "a numbered bill must name its issuer and its currency", next: "set what is missing in bill.yaml in the data directory, or use --draft" },
  BILL_NUMBER_TAKEN: { exit: 75, what: "other bills were issued in the meantime, so these were not", next: "run the same command again" },
  BOOKS_BEHIND: { exit: 75, what: "this gateway may not know the newest payments", next: "wait until `edso status` shows that the street is settling, and run the same command again" },
  BOOKS_NO_STREET: { exit: 65, what: "this ledger belongs to a site, not to a street", next: "use `edso site accounts` and `edso site tenant` instead" },
  TREASURER_COPY_UNSAFE: { exit: 75, what: "no other gateway that is online holds the copy of the new treasurer's accounts, so nothing was deleted", next: "try again after the next block; `edso street treasurer` shows who holds the copy" },
  TREASURER_FORMER: { what: "This gateway still has the names, bank details and bills from its time as the treasurer's.", next: "delete them with `edso street treasurer delete-accounts`" },
  TREASURER_NOT_FORMER: { exit: 65, what: "this gateway has no accounts that another home has taken over, so nothing was deleted", next: "run `edso street treasurer take-over` on the new treasurer's gateway first" },
  TREASURER_NO_COPY: { exit: 69, what: "the current accounts cannot be fetched", next: "switch on the treasurer's gateway or a neighbour that holds the copy, or restore a current backup; if none exists, add --accept-loss" },
  TREASURER_OTHER: { exit: 77, what: "another gateway writes this street's accounts", next: "make the change on that gateway, or run `edso street treasurer take-over` on this one" },
  TREASURER_OUTDATED: { exit: 65, what: "the accounts on this gateway are older than the ledger's revision", next: "fetch the current accounts with `edso street treasurer take-over`" },
  TREASURER_PAYEE_UNKNOWN: { exit: 65, what: "the accounts of an unconfirmed treasurer ask for payment to an IBAN that this gateway does not know", next: "if each IBAN is the street's, name it with --accept-iban; if that treasurer claimed the accounts by mistake, add --keep-own" },
  TREASURER_REVISION: { exit: 75, what: "the accounts have a newer revision than this transaction expects", next: "if it was a handover, run `edso street treasurer take-over` again" },
  TREASURER_UNCONFIRMED: { what: "This gateway has no confirmation of the street's treasurer, so it asks for no payment.", next: "the GridAdmin runs `edso street treasurer take-over` on the gateway that should write the accounts, after updating it" },
  TREASURER_UNNAMED: { what: "the street has no treasurer yet, so the web UI does not open its accounts", next: "take them over with the admin key, under Backup or with `edso street treasurer take-over`" },
  TREASURER_UNPROVEN: { exit: 65, what: "this gateway may have a part of the accounts that exists nowhere else, so nothing was deleted", next: "ask the treasurer whether the accounts are complete and have a copy, and then add --accept-loss" },
  TREASURER_UNRECONCILED: { exit: 65, what: "a new SEPA file could repeat the orders of a lost one", next: "import the bank's statements once it has executed or deleted the lost files, and then run `edso street treasurer reconciled`" },
  TREASURER_UNRECORDED: { exit: 75, what: "the treasurer's gateway has changes that the copy still lacks", next: "stop working on that gateway, and run the same command again after the next block; add --accept-loss to give those changes up" },
  TREASURER_WAITING: { exit: 75, what: "a handover of the accounts is waiting for its block", next: "run the same command again after the next block" },
  TREASURER_WOULD_LOSE: { exit: 65, what: "this gateway has bills or SEPA files that the copy lacks", next: "add --keep-own if this gateway's accounts are the right ones, or --accept-loss to replace them" },
};
