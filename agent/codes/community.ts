/** Error codes for the accounts of a registered community. */

// biome-ignore format: a row a code
export const COMMUNITY = {
  COMMUNITY_BILLED_TWICE: { exit: 65, what: "this time is already billed from the other source, which is the street's ledger or the grid operator's figures", next: "choose a period that has no bills from the other source" },
  COMMUNITY_BUSY: { exit: 75, what: "the community's accounts were changed in the meantime, so this change was not made", next: "run the same command again" },
  COMMUNITY_COPY_DIFFERS: { exit: 65, what: "these accounts are not the ones that were handed over, so they stay closed", next: "run `edso community hand-over` on the old computer again, and copy the whole directory to a new place" },
  COMMUNITY_EXISTS: { exit: 73, what: "this directory already holds accounts or a gateway", next: "choose a new directory with --data" },
  COMMUNITY_HANDED_OVER: { exit: 77, what: "these accounts were handed over, so they take no changes", next: "work where they have moved to; if this is that place, run `edso community take-over`" },
  COMMUNITY_INCOMPLETE: { exit: 65, what: "the grid operator's values and the list of members do not fit together", next: "import the missing values, or correct the list of members" },
  COMMUNITY_MISSING: { exit: 66, what: "this directory holds no community", next: "check --data, or create one with `edso community init`" },
  COMMUNITY_NO_PRICE: { exit: 78, what: "the community has no prices for this period", next: "set buyerPrice and sellerPrice in bill.yaml in the community's directory" },
  COMMUNITY_PERIOD: { exit: 65, what: "a community's bills cover whole days that have ended", next: "choose days for which you have imported the grid operator's values" },
};
