/** Error codes of the exchange between streets. */

// biome-ignore format: a row a code
export const EXCHANGE = {
  EXCHANGE_DIFFERS: { exit: 65, what: "a statement of the exchange between streets differs from its recomputation", next: "send this output to the GridAdmin; after a late upload or a recovery, the next statement corrects the month" },
  EXCHANGE_FILE_EXPIRED: { exit: 66, status: 410, what: "the quarter hours behind this statement are no longer kept", next: "use the statement itself, which is kept permanently" },
  EXCHANGE_FILE_INVALID: { exit: 65, what: "a file cannot be used to recompute the exchange between streets", next: "download the file again, and check that it belongs to this street and area" },
  EXCHANGE_MONTH_CLOSED: { exit: 73, what: "the terms of a closed month cannot change", next: "state the terms from a later month, or with a closing day that has not passed" },
  EXCHANGE_NO_STATEMENT: { exit: 66, what: "there is no such statement of the exchange between streets", next: "list the area's statements with `edso region exchange months`" },
  EXCHANGE_TERMS_INVALID: { exit: 65, what: "the terms of the exchange between streets were refused", next: "correct the value that the message names" },
} as const;
