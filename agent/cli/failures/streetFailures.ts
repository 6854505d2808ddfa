/** What is told of a failure of what the street has in common: genesis, members, ledger, policies, recovery. */
import { CHECK_DISK, type FailureText, QUARANTINE } from "./gatewayFailures.ts";

const AS_SUCCESSOR = "a successor adds --charter, with what `edso charter --json` prints on a gateway";

/** By code, or by area where all codes of it are alike. */
export const STREET_FAILURES: Readonly<Record<string, FailureText>> = {
  LEDGER_ABSENT: {
    exit: 66,
    what: "there is no ledger",
    next: "start the agent once, or name another --data",
  },
  LEDGER_NO_BLOCK: { exit: 66, what: "there is no such block", next: "`edso status` shows the height" },
  LEDGER_DAMAGED: { exit: 65, what: "the ledger is damaged", next: QUARANTINE },
  LEDGER_BEHIND_OUTBOX: {
    exit: 65,
    what: "the ledger has lost blocks that this gateway knows of",
    next: QUARANTINE,
  },
  LEDGER_BEGINS_LATER: {
    exit: 75,
    what: "the running agent dropped old blocks while they were read",
    next: "try again, or stop the agent first",
  },
  LEDGER_CONTRADICTS_OUTBOX: {
    exit: 65,
    what: "the neighbours have another block than this gateway saw committed",
    next: "keep the data directory as it is, and ask the GridAdmin: two blocks of one height were certified",
  },
  GENESIS_REFUSED: {
    exit: 65,
    what: "the genesis is refused",
    next: "get the file from the GridAdmin again",
  },
  ENROLMENT_REFUSED: {
    exit: 65,
    what: "an enrolment is refused",
    next: "let that gateway run `edso init` anew and send its file again",
  },
  MEMBER_NOT_ENROLLED: {
    exit: 78,
    what: "this gateway is not a member of the genesis",
    next: "compare name and keys with the enrolment that the GridAdmin took",
  },
  KEY_NOT_ENROLLED: {
    exit: 78,
    what: "a key file is not the one this gateway enrolled with",
    next: "put the file back from your copy of the keys; without one, enrol this gateway anew",
  },
  TRANSACTIONS_WAITING: {
    exit: 75,
    what: "as many transactions of this gateway as may wait for a block already do",
    next: "wait for the next blocks, then try again",
  },
  TRANSACTION_NOT_DURABLE: { exit: 74, what: "the transaction could not be stored", next: CHECK_DISK },
  POLICY_FILE: { exit: 65, what: "the policy file cannot be used", next: "mend each line that is named" },
  POLICY_FILE_MISSING: { exit: 66, what: "there is no such policy file", next: "check the path" },
  POLICY_FILE_UNREADABLE: {
    exit: 66,
    what: "the policy file cannot be read",
    next: "check its permissions",
  },
  POLICY_FILE_TOO_LARGE: {
    exit: 65,
    what: "the policy file is longer than 256 KiB",
    next: "check that it is the right file",
  },
  POLICY_REFUSED: {
    exit: 65,
    what: "the policy is refused",
    next: 'mend what is named; docs/market.md, "Policy", says what a policy must hold',
  },
  BID_REFUSED: {
    exit: 65,
    what: "the bid was not taken",
    next: 'see `edso bid list`, and docs/market.md, "Bids"',
  },
  TRANSACTION_REFUSED: {
    exit: 65,
    what: "this is no transaction",
    next: "give the file that `edso admin` wrote",
  },
  ADMIN_KEYS_OTHER: {
    exit: 77,
    what: "these are not the keys of this street's GridAdmin",
    next: `name the keys that signed the genesis; ${AS_SUCCESSOR}`,
  },
  REGULATOR_KEYS_OTHER: {
    exit: 77,
    what: "these are not the keys of this street's Regulator",
    next: `name the keys that the genesis has for it; ${AS_SUCCESSOR}`,
  },
  CHARTER_REFUSED: {
    exit: 65,
    what: "this is no charter of this street",
    next: "make one on any of its gateways: edso charter --json > charter.json",
  },
  DEED_REFUSED: {
    exit: 65,
    what: "this deed cannot be brought to the street",
    next: "have it signed anew, by `edso regulator successor` or `take-over` with the --sequence that is due",
  },
  MEMBER_UNKNOWN: {
    exit: 66,
    what: "no household of that name ever took part",
    next: "name one of those that are listed, or its member id",
  },
  LEDGER_NO_INTERVAL: {
    exit: 66,
    what: "no block settled this interval",
    next: "`edso trades` shows the newest ones; an interval is settled shortly after its end",
  },
  LINE_UNKNOWN: {
    exit: 66,
    what: "the block has no such line",
    next: "take the reference from `edso statement`",
  },
  LEDGER_GIVEN_UP: {
    exit: 65,
    what: "the ledger holds blocks that the recovery of the street has given up",
    next: "keep a copy of the ledger directory, move it away, start the agent; tell the GridAdmin what was settled in them",
  },
  EPOCH_LEFT: {
    exit: 78,
    what: "the genesis is of an epoch that this gateway has left",
    next: "use the newest genesis of the GridAdmin",
  },
  EPOCH_OTHER_GENESIS: {
    exit: 78,
    what: "this gateway has entered the epoch under another genesis",
    next: "use that one again; if the GridAdmin has signed two, only a further epoch unites the street",
  },
  RECOVERY: {
    exit: 65,
    what: "the next epoch is not signed",
    next: "mend what is named and try again; nothing was written",
  },
  RECOVERY_TOO_FEW: {
    exit: 65,
    what: "too few gateways have reported to prove what was decided",
    next: "get the missing reports, or name a voter that is lost for good with --lost; --force signs all the same, and says so",
  },
  RECOVERY_REPORT_REFUSED: {
    exit: 65,
    what: "a report is refused",
    next: "let that gateway run `edso recover renounce` again, or leave its report out",
  },
  RECOVERY_BLOCKS_SHORT: {
    exit: 65,
    what: "a gateway reports more blocks than are given",
    next: "give that gateway's blocks with --blocks: `edso ledger export --format cbor > FILE`",
  },
  RECOVERY_BLOCKS_DAMAGED: {
    exit: 65,
    what: "the blocks are not a sound chain",
    next: "export them again, or from another gateway",
  },
  RECOVERY_NOT_ADMIN: {
    exit: 77,
    what: "these are not the keys of the GridAdmin",
    next: "name the directory that the genesis was signed with",
  },
  FRAMES: { exit: 74, what: "the raw frames cannot be read", next: "check the health of the disk" },
  FRAMES_NOT_KEPT: {
    exit: 66,
    what: "the raw frames of this reading are not kept",
    next: "they are kept for about a month, on the gateway that read the meters; a power cut or a spoilt file may have cost them",
  },
  FRAMES_DIFFER: {
    exit: 65,
    what: "the raw frames are not those that the signed reading was decoded from",
    next: "somebody has changed the files under frames/: the reading in the block stands, these frames prove nothing",
  },
  LEDGER_NO_READING: {
    exit: 66,
    what: "the ledger holds no measured reading of this gateway for the interval",
    next: "`edso ledger show` lists what a block settled; a spanning or missing reading rests on no frames of its own",
  },
};
