/** Error codes for the queue of signed changes. */

const REPEAT = "make the change again if it is still wanted";

// biome-ignore format: a row a code
export const CHANGES = {
  API_BAD_CHANGES: { what: "the request is not a valid list of transactions or changes", next: "correct the request; docs/reference/api.md describes it" },
  CHANGES_DAMAGED: { what: "the stored list of changes was damaged, so changes that were waiting may be lost", next: "look for your latest changes with `edso ledger export`, make the missing ones again, and then delete changes.cbor.damaged from the data directory" },
  CHANGES_TOO_MANY: { exit: 75, what: "this gateway cannot hold more changes that are waiting or refused", next: "list them with `edso changes`; dismiss the refused ones, wait for the next blocks, or submit fewer at once" },
  CHANGE_DISPLACED: { what: "another transaction took its sequence number, usually one that was signed on another gateway", next: REPEAT },
  CHANGE_DOUBLED: { what: "another gateway booked the same amount for the same account at the same time, so it may be in the ledger twice", next: "find it in the list of changes or with `edso changes`; if it was meant once, correct it on one gateway, with `edso admin payment` on a street or `edso site book` on a site, and then dismiss it" },
  CHANGE_EPOCH_ENDED: { what: "the street was recovered, and its new epoch does not contain the change", next: REPEAT },
  CHANGE_KEY_REPLACED: { what: "the key that signed it is no longer valid", next: REPEAT },
  CHANGE_NOT_REFUSED: { exit: 65, what: "this gateway has no refused change with that id", next: "list the changes with `edso changes`" },
  CHANGE_NOT_REPEATABLE: { exit: 65, what: "the change cannot be signed again from the list", next: "if it is still missing after the next block, make it with its own command or form; then dismiss it with `edso changes dismiss`" },
  CHANGE_OUTCOME_UNKNOWN: { what: "this gateway skipped blocks that may contain the change, so it may have been applied", next: "look for it with `edso ledger export` on another gateway, and make it again only if it is missing" },
  CHANGE_OVERTAKEN: { what: "another transaction displaced or repeated this change or an earlier one in the queue, so it was not sent", next: REPEAT },
  CHANGE_REFUSED: { what: "a signed change was refused after this gateway had accepted it", next: "open the list of changes in the web UI or run `edso changes`, and sign the change again or dismiss it" },
  CHANGE_REWOUND: { what: "a rewind of the ledger undid it", next: REPEAT },
  CHANGE_STUCK: { what: "a signed change cannot reach a block yet", next: "run `edso changes` to see what it is waiting for" },
  CHANGE_WITHDRAWN: { what: "it was withdrawn with `edso changes withdraw` before it was sent", next: REPEAT },
};
