/** The English texts of the Votes screen. */

import type { Motion } from "../../../core/council/motion.ts";
import type { RosterChange } from "../../../core/membership/rosterDelta.ts";

type NamedMotion = Exclude<(Motion | RosterChange)["kind"], "roster" | "bylaws" | "share">;

// biome-ignore format: one text per line
export const enVotes = {
  lead: (needed: number, homes: number) => `Each home has one vote. A proposal needs ${needed} of ${homes} votes to pass.`,
  open: "Open proposals",
  rules: "Current rules",
  decided: "Past proposals",
  yes: "Vote yes",
  no: "Vote no",
  yours: { yes: "You voted yes.", no: "You voted no." },
  by: (name: string, until: string) => `Proposed by ${name}. Voting closes ${until}.`,
  administrator: "the administrator",
  from: (when: string) => `Effective from ${when}`,
  count: (yes: number, no: number, needed: number) => `${yes} in favour, ${no} against, ${needed} needed.`,
  share: (majority: string, period: number) => `Required majority: ${majority} of the homes, within ${period} intervals`,
  compare: "Ask that home to confirm that this is its gateway’s address:",
  waits: "Submitted and waiting for the street to confirm it.",
  propose: "Submit a proposal",
  proposeText: "Your proposal counts as your vote in favour. No reason is stored with it.",
  what: "Subject",
  number: "Enter a number, such as 0.25.",
  bylaws: { pricing: "Pricing", split: "Allocation of scarce energy", price: "Price per kWh", fee: "Fee per kWh", credit: "Credit limit" },
  values: { auction: "by auction", schedule: "by tariff", equal: "in equal shares", "pro-rata": "in proportion to demand", policy: "as set by the Regulator" },
  kinds: { admit: "Add a home", revoke: "Remove a home", rekey: "Replace a key", reinstate: "Reinstate a gateway", critical: "Priority supply", ordinary: "End priority supply", stop: "Disable a stolen key", resume: "Re-enable a key", suspend: "Suspend a gateway", points: "Change the metering points" } satisfies Record<NamedMotion, string>,
  outcomes: { carried: "Passed.", rejected: "Rejected.", lapsed: "Expired.", void: "No longer applicable." },
  refusals: {
    VOTE_TWICE: "You have already voted on this proposal.",
    VOTE_AFTER_END: "Voting on this proposal has closed.",
    PROPOSAL_OUT_OF_BOUNDS: "This value is outside the limits set by the Regulator.",
    PROPOSAL_NO_POLICY: "The Regulator must set prices first.",
    PROPOSAL_NO_CHANGE: "This proposal would not change anything.",
    PROPOSAL_OPEN_ALREADY: "The same proposal is already open.",
    PROPOSALS_TOO_MANY: "You have too many open proposals. Wait until one of them closes.",
    TRANSACTIONS_WAITING: "Your previous votes are still being processed. Try again later.",
    CRITICAL_TOO_MANY: "At most a third of the homes can have priority supply.",
  } as Readonly<Record<string, string>>,
};

export type VoteTexts = typeof enVotes;
