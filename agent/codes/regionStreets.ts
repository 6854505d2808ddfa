/** Error codes of a region's streets, and of the uploads that its service does not store. */

// biome-ignore format: a row a code
export const REGION_STREETS = {
  REGION_CLOCK_BEHIND: { exit: 69, what: "the regional service's clock has gone back by more than a day", next: "set the server's clock; the streets send everything again by themselves" },
  REGION_STREET_AMBIGUOUS: { exit: 64, what: "several streets of the region have this name", next: "use the street's id, which `edso region street list` shows" },
  REGION_STREET_EXISTS: { exit: 73, what: "the region has this street already, with another name or area", next: "change it with `edso region street change`" },
  REGION_STREET_NOT_FORKED: { exit: 73, what: "the street is not marked as forked", next: "run `edso region street show` to see its condition" },
  REGION_STREET_UNKNOWN: { exit: 66, what: "the region has no such street", next: "run `edso region street list` to see the streets" },
  UPLOAD_BLOCKS_MISSING: { exit: 75, status: 409, what: "the regional service lacks the blocks before those of an upload", next: "send the blocks from the height that the service wants; if no gateway has them, the GridAdmin runs `edso region street allow-gap`" },
  UPLOAD_FORKED: { exit: 73, what: "an upload has another certified block than the regional service has stored", next: "the GridAdmin runs `edso region street fork` to get the evidence and to choose a branch" },
  UPLOAD_RETIRED_KEY: { exit: 65, what: "the recovery in an upload is signed by a GridAdmin key that has been succeeded", next: "find out who has the old key; if the recovery is genuine, the GridAdmin adds its genesis file with `edso region street add`" },
  UPLOAD_TOO_FREQUENT: { exit: 75, what: "the regional service limits the uploads of this gateway, street or address", next: "no action is needed, because the gateway tries again later" },
  UPLOAD_UNKNOWN_STREET: { exit: 66, what: "the regional service does not know the street of an upload", next: "ask the GridAdmin to add the street with `edso region street add`" },
} as const;
