/** The English texts of the list of changes. */

type Table = Readonly<Partial<Record<string, string>>>;

export const enChanges = {
  unavailable: "The changes cannot be loaded",
  lead: "This gateway has stored these changes. They survive a restart or a power cut.",
  none: "This gateway has no changes to show.",
  forInstallers: "The setup code shows only prices and membership. For the rest, sign in on the dashboard.",
  sections: {
    refused: "Refused",
    doubled: "Possibly booked twice",
    waiting: "Waiting",
    applied: "Applied",
    closed: "Earlier refusals",
  },
  kinds: {
    policy: "Prices",
    payment: "Payments",
    accounts: "Account entries",
    roster: "Membership",
    council: "Member voting",
    ballot: "DSO ballot",
    bid: "Bids",
    "meter-swap": "Meter swap",
    rules: "Protocol upgrade",
    succession: "Keys",
    cut: "Disconnections",
  } as Table,
  other: "Other changes",
  lines: {
    received: "Received from",
    paid: "Paid to",
    reversed: "Reversal for",
    moved: "Transfer",
    admit: "Admission of",
    revoke: "End of the membership of",
    guest: "Admission as a guest of",
    gateway: "New gateway for",
    meters: "More meters for",
    closing: "Closing readings for",
    treasurer: "The accounts are kept by",
    "spare-named": "Spare key named for the",
    "spare-used": "Spare key replaces the",
    tenancy: "Tenancy",
    bill: "Bill",
    yes: "Yes to proposal",
    no: "No to proposal",
  },
  formerHome: "a former member",
  keys: { GridAdmin: "admin key", Regulator: "Regulator’s key" } as Table,
  details: "Technical details",
  totals: { received: "Total received", paid: "Total paid out" },
  show: (count: number) => `Show all ${count} entries`,
  accepted: (time: string) => `Submitted on ${time}`,
  expected: (first: string, last: string) =>
    first === last
      ? `Confirmation is expected on ${first}.`
      : `Confirmation is expected from ${first} to ${last}.`,
  reasons: {
    PUT_TO_VOTE:
      "The change became a proposal. The dashboard shows under Votes whether the homes have approved it.",
    POLICY_PAST: "The prices were not confirmed in time for their start.",
    POLICY_VERSION: "These prices were planned before another change of prices was applied or refused.",
    CHANGE_DISPLACED: "Another change took its place, usually one that was signed on another gateway.",
    CHANGE_OVERTAKEN:
      "The gateway did not send this, because another change displaced or repeated it or an earlier one.",
    CHANGE_DOUBLED:
      "Another gateway booked the same amount for this account at the same time, and both took effect. If it was meant once, reverse one of them, on one gateway only. Dismissing this only ends the warning.",
    CHANGE_KEY_REPLACED: "The key that signed this is no longer valid.",
    CHANGE_WITHDRAWN: "An administrator withdrew this before it was sent.",
    CHANGE_REWOUND: "A rewind of the ledger undid this.",
    CHANGE_OUTCOME_UNKNOWN:
      "This gateway skipped a part of the ledger that may contain this, so it may have been applied. Look for it with “edso ledger export” on another gateway, and repeat it only if it is missing.",
    EPOCH_RENOUNCED: "This gateway is waiting for the recovery of the street.",
    CHANGE_STUCK:
      "An earlier change must come first, and this gateway does not have it. Submit that change, or sign any other single change.",
  } as Table,
  next: {
    sign: "If you still want this, sign it again.",
    repeat: "If you still want this, enter it again where you first entered it.",
    done: "A later change has taken its place.",
    none: "Another change appears to repeat or replace this or a part of it. Enter only what is still missing.",
  },
  review: (count: number): string => (count === 1 ? "Sign again" : "Sign all again"),
  dismiss: (count: number): string => (count === 1 ? "Dismiss" : "Dismiss all"),
  dismissed: "The warning is dismissed.",
  reviewTitle: "Check before you sign again",
  once: "Make sure that nobody has entered this again in the meantime.",
  replaces: "From their start, these prices replace any others.",
  signed: "You have signed again, and the gateway has stored the change.",
};
