/** Names the kinds of statement line for people. */

/** The label for each kind of line. The counterparty's name follows it. */
const KINDS: Readonly<Record<string, string>> = {
  bought: "bought from",
  sold: "sold to",
  "supplier-bought": "bought from",
  "supplier-fed-in": "exported to",
  "call-reward": "feed-in reward from",
  imbalance: "imported from",
  correction: "reported late",
  "passed-on": "balance transfer with",
  standing: "standing charge with",
  booked: "transfer with",
  issued: "units issued",
  "beyond-rating": "above the connection's rating",
};

/** Returns the label for a kind of line. */
export function lineKindText(kind: string): string {
  return KINDS[kind] ?? kind;
}
