/** The words of the screen Votes, in English. */

// biome-ignore format: a text a line
export const enVotes = {
  lead: (needed: number, homes: number) => `Each home has one vote. ${needed} of ${homes} carry a proposal.`,
  open: "Open proposals",
  rules: "The street’s rules",
  decided: "Decided",
  yes: "Yes",
  no: "No",
  yours: "Your vote: ",
  by: (name: string, until: string) => `From ${name}, until ${until}.`,
  from: (when: string) => `From ${when}`,
  count: (yes: number, no: number, needed: number) => `${yes} yes, ${no} no, ${needed} needed.`,
  share: (share: string, period: number) => `${share} of the homes carry a proposal, within ${period} intervals`,
  compare: "Ask that home whether this is its address:",
  waits: "On its way to the neighbours.",
  propose: "Propose",
  proposeText: "It counts as your yes. No reason is stored.",
  what: "About",
  number: "Write a number, such as 0.25.",
  bylaws: { pricing: "Prices", split: "Scarce energy", price: "Price in coins a kWh", fee: "Fee in coins a kWh", credit: "Credit in coins" },
  values: { auction: "by auction", schedule: "by schedule", equal: "the same for each", "pro-rata": "by need", policy: "as the Regulator says" },
  kinds: { admit: "Take in", revoke: "Leaves the street", rekey: "New key", reinstate: "Helps keep the books", critical: "Served first", ordinary: "No longer served first", stop: "Stop a stolen key", resume: "Key counts again" },
  outcomes: { carried: "Carried.", rejected: "Rejected.", lapsed: "Time ran out.", void: "No longer possible." },
  refusals: {
    VOTE_TWICE: "You have voted already.",
    VOTE_AFTER_END: "This proposal has ended.",
    PROPOSAL_OUT_OF_BOUNDS: "That is outside the Regulator’s bounds.",
    PROPOSAL_NO_POLICY: "The Regulator has to set prices first.",
    PROPOSAL_NO_CHANGE: "That holds already.",
    PROPOSAL_OPEN_ALREADY: "That is proposed already.",
    PROPOSALS_TOO_MANY: "Wait until one of your proposals has ended.",
    TRANSACTIONS_WAITING: "Your last votes are still on their way. Try again later.",
    CRITICAL_TOO_MANY: "At most a third of the homes are served first.",
  } as Readonly<Record<string, string>>,
};

export type VoteTexts = typeof enVotes;
