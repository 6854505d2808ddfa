/** The codes of a street whose households decide. */

const SEE_PROPOSALS = "`edso vote` lists the proposals and what is decided";

// biome-ignore format: a row a code
export const VOTES = {
  BYLAWS_TOO_OFTEN: { exit: 65, what: "the bylaws were changed 64 times within 35 days", next: "propose it again in some days" },
  CRITICAL_TOO_MANY: { exit: 65, what: "no more than a third of the households can be served first", next: "make room first: `edso vote propose ordinary NAME`" },
  KEY_STOPPED: { exit: 77, what: "this key was reported stolen, so what it signs does not count", next: "ask the neighbours to undo the stop, or to carry a new key: docs/votes.md, \"A stolen key\"" },
  PROPOSALS_TOO_MANY: { exit: 65, what: "the proposer has as many proposals open as it may", next: "propose it when one of them has ended" },
  PROPOSAL_NOT_HOUSEHOLD: { exit: 77, what: "only a household of the street proposes this", next: "ask a household to propose it" },
  PROPOSAL_NO_CHANGE: { exit: 65, what: "the proposal would change nothing", next: SEE_PROPOSALS },
  PROPOSAL_NO_POLICY: { exit: 65, what: "bylaws need the bounds of a policy, and the street has none", next: "ask the Regulator for one: docs/policy.md" },
  PROPOSAL_OPEN_ALREADY: { exit: 65, what: "the same is proposed already", next: "vote on that proposal" },
  PROPOSAL_OUT_OF_BOUNDS: { exit: 65, what: "the proposal is outside the Regulator's bounds", next: "propose a figure within them; `edso policy show` has floor and cap" },
  PROPOSAL_UNKNOWN: { exit: 65, what: "there is no such proposal", next: SEE_PROPOSALS },
  PUT_TO_VOTE: { what: "the households decide who takes part, so this became a proposal", next: "ask them to vote, on their page or with `edso vote`" },
  SHARE_NONE: { exit: 65, what: "in this street the GridAdmin decides, not the households", next: "the GridAdmin can hand it over with `edso admin share`" },
  SHARE_NOT_GRID_ADMIN: { what: "only the GridAdmin hands a street to its households", next: "have the GridAdmin sign it" },
  SHARE_RANGE: { exit: 65, what: "a street cannot decide by this share or within this time", next: "name 1/2 to 1/1, and four intervals to 30 days, under rules 4 or newer" },
  SHARE_TAKEN: { what: "the households decide already, and that is for good", next: "a household can propose another share: `edso vote propose share`" },
  STOPS_TOO_MANY: { what: "as many keys are stopped on the GridAdmin's word alone as may be", next: "ask the households to vote on those, or to carry `edso vote propose stop NAME`" },
  STOP_AGAIN: { what: "the GridAdmin stops a key only once", next: "if it counts again, the households can stop it: `edso vote propose stop NAME`" },
  VOTE_AFTER_END: { exit: 65, what: "the proposal has ended", next: SEE_PROPOSALS },
  VOTE_DUE: { what: "The street waits for this household's vote.", next: "vote on the page, or see `edso vote`" },
  VOTE_NOT_HOUSEHOLD: { exit: 77, what: "only a household of the street has a vote: none that has left or is yet to join", next: "`edso charter` lists the households" },
  VOTE_TWICE: { exit: 65, what: "this household has voted on the proposal already", next: "a vote stands; to undo a decision, propose that" },
} as const;
