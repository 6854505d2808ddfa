/** The codes of records and of requests for them. */
const ASK_OWNER =
  "ask its owner for the address that `edso access list` prints, and for the street's genesis";
const OTHER_HOLDER = "nothing: another holder is asked; of a file, get another copy";

// biome-ignore format: a row a code
export const RECORDS = {
  ACCESS_EXPIRED: { what: "the request was not signed within five minutes of the gateway's time", next: "set this computer's clock, and ask again", exit: 77 },
  ACCESS_NOT_GRANTED: { what: "the owner has not granted these records to this key", next: "ask for the days that were granted, or speak to the owner: the request was refused, or did not reach them", exit: 77 },
  ACCESS_NOT_NOW: { what: "the gateway's clock is not set, or its ledger is too old to know who may read", next: "ask later, or another gateway with --via", exit: 75 },
  ACCESS_NO_REASON: { what: "the Regulator reads without a grant only for a stated reason", next: "give --reason; the owner is told it", exit: 77 },
  ACCESS_READER_UNKNOWN: { what: "records cannot be granted to this reader", next: "give the whole key that `edso access key` prints for the reader, or a member's name" },
  ACCESS_READ_ONLY: { what: "a reader has asked for more than to read", next: "nothing: it was refused" },
  ACCESS_REPLAYED: { what: "this very request was made before", next: "ask again: each command signs a new one", exit: 77 },
  ACCESS_REVOKED: { what: "the owner has revoked this key's grant, or the key was reported stolen", next: "speak to the owner", exit: 77 },
  ACCESS_TOO_MANY: { what: "the gateway has had too many requests", next: "ask again in an hour, for several days at once", exit: 75 },
  ACCESS_UNSIGNED: { what: "the request is not signed by the key that it names", next: "ask with `edso access request` and this street's genesis", exit: 77 },
  ACCESS_WAITS: { what: "the request waits for the owner", next: "tell the owner the fingerprint that `edso access key` prints, and ask again once they have confirmed", exit: 75 },
  ACCESS_WRONG_GRID_ADMIN: { what: "the request names another GridAdmin", next: ASK_OWNER, exit: 77 },
  ACCESS_WRONG_METER: { what: "the request names a meter that is not of this street", next: ASK_OWNER, exit: 77 },
  ACCESS_WRONG_MICROGRID: { what: "the request names another microgrid", next: ASK_OWNER, exit: 77 },
  API_BAD_RECORDS_ORDER: { what: "the request is no order about records", next: "mend the request as the answer says" },
  RECORDS_ASKED_FOR: { what: "Somebody asks for this home's records.", next: "confirm or refuse it under My data, or see `edso access list`" },
  RECORDS_CAR: { what: "the file is no whole CAR file of records", next: "give one that `edso records export` wrote; copy it again if it was cut short", exit: 65 },
  RECORDS_DISK: { what: "Records cannot be kept.", next: "`edso logs` says why, under records.failed; check free space and the permissions of records/", exit: 74 },
  RECORDS_INQUIRY_COMING: { what: "New terms will let the Regulator read this home's records.", next: "`edso access list` says from which day on; `records.make: false` makes no more of them" },
  RECORDS_NOT_PERMITTED: { what: "the GridAdmin has not permitted records", next: "ask the GridAdmin to sign `edso admin records`", exit: 77 },
  RECORDS_NO_GRANT: { what: "no such grant stands, and no such request waits", next: "`edso access list` shows both" },
  RECORDS_READ_BY_REGULATOR: { what: "The Regulator has read this home's records.", next: "My data and `edso access audit` say which days, and why" },
  RECORDS_SPAN: { what: "the time does not fit a record, a grant or an erasure", next: "check the days and the clock; `edso records list` shows what is recorded" },
  RECORDS_STORE: { what: "the own object store or IPFS node does not take records", next: "check that it runs, and `objectStore` or `ipfs` in the configuration; it is tried again by itself", exit: 69 },
  RECORDS_TOO_MANY: { what: "the household has as many grants, erased spans or records of a day as it may", next: "revoke a grant, erase the days between two erased spans, or wait for the day's end" },
  RECORDS_UNCONFIRMED: { what: "nothing was erased", next: "type erase when asked, or give --yes", exit: 64 },
  RECORDS_UNREACHABLE: { what: "no gateway of the street answers a reader", next: "ask the owner for a door's address (--via) or the relay's (--relay), and whether the street keeps records", exit: 69 },
  RECORD_CUT_SHORT: { what: "a record is shorter than its owner signed", next: OTHER_HOLDER, exit: 65 },
  RECORD_FORGED: { what: "a record is not signed by its owner", next: "name the owner whose records the file has; else get another copy, or ask another gateway with --via", exit: 65 },
  RECORD_NOT_ON_LEDGER: { what: "a record is erased, too old, or not on this gateway's ledger yet", next: "nothing: what is only early is offered again", exit: 65 },
  RECORD_NO_ROOM: { what: "the gateway has no room for a record", next: "raise `records.maxMebibytes`, or make room on the disk", exit: 73 },
  RECORD_TOO_LARGE: { what: "a record is longer than its owner signed", next: OTHER_HOLDER, exit: 65 },
  RECORD_UNAVAILABLE: { what: "some records are not to be had now", next: "ask again when the owner's gateway or another holder runs; of a file, get another copy", exit: 69 },
  RECORD_UNREADABLE: { what: "a record does not open with these keys", next: "use the keys that it was exported with", exit: 65 },
  RECORD_WRONG_CID: { what: "a record is not the one that its CID names: it was altered, or is another", next: OTHER_HOLDER, exit: 65 },
} as const;
