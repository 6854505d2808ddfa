/** The codes of records and of requests for them. */
const ASK_OWNER =
  "ask its owner for the address that `edso access list` prints, and for the street's genesis";
const OTHER_HOLDER = "nothing: another holder is asked; of a file, get another copy";

// biome-ignore format: a row a code
export const RECORDS = {
  ACCESS_EXPIRED: { what: "the request was not signed within five minutes of the gateway's time", next: "set this computer's clock, and ask again", exit: 77 },
  ACCESS_NOT_GRANTED: { what: "the owner has not granted these records to this key", next: "ask for the days that were granted, or speak to the owner: the request was refused, or did not reach them", exit: 77 },
  ACCESS_NO_REASON: { what: "the Regulator reads without a grant only for a stated reason", next: "give --reason; the owner is told it", exit: 77 },
  ACCESS_REPLAYED: { what: "this very request was made before", next: "ask again: each command signs a new one", exit: 77 },
  ACCESS_REVOKED: { what: "the owner has revoked this key's grant, or the key was reported stolen", next: "speak to the owner", exit: 77 },
  ACCESS_TOO_MANY: { what: "the gateway has had too many requests", next: "ask again in an hour, for several days at once", exit: 75 },
  ACCESS_UNSIGNED: { what: "the request is not signed by the key that it names", next: "ask with `edso access request` and this street's genesis", exit: 77 },
  ACCESS_WAITS: { what: "the request waits for the owner", next: "tell the owner the fingerprint that `edso access key` prints, and ask again once they have confirmed", exit: 75 },
  ACCESS_WRONG_GRID_ADMIN: { what: "the request names another GridAdmin", next: ASK_OWNER, exit: 77 },
  ACCESS_WRONG_METER: { what: "the request names a meter that is not of this street", next: ASK_OWNER, exit: 77 },
  ACCESS_WRONG_MICROGRID: { what: "the request names another microgrid", next: ASK_OWNER, exit: 77 },
  RECORDS_NOT_PERMITTED: { what: "the GridAdmin has not permitted records", next: "ask the GridAdmin to sign `edso admin records`", exit: 77 },
  RECORDS_NO_GRANT: { what: "no such grant stands, and no such request waits", next: "`edso access list` shows both" },
  RECORDS_SPAN: { what: "the time does not fit a record, a grant or an erasure", next: "check the days and the clock; `edso records list` shows what is recorded" },
  RECORDS_TOO_MANY: { what: "the household has as many grants, erased spans or records of a day as it may", next: "revoke a grant, erase the days between two erased spans, or wait for the day's end" },
  RECORD_CUT_SHORT: { what: "a record is shorter than its owner signed", next: OTHER_HOLDER, exit: 65 },
  RECORD_TOO_LARGE: { what: "a record is longer than its owner signed", next: OTHER_HOLDER, exit: 65 },
  RECORD_WRONG_CID: { what: "a record is not the one that its CID names: it was altered, or is another", next: OTHER_HOLDER, exit: 65 },
} as const;
