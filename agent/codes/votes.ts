/** Error codes for member voting. */

const SEE_PROPOSALS = "list the proposals and decisions with `edso vote`";

// biome-ignore format: a row a code
export const VOTES = {
  BYLAWS_TOO_OFTEN: { exit: 65, what: "the bylaws have already been changed 64 times within 35 days", next: "propose the change again in a few days" },
  CRITICAL_NEEDS_VOTE: { exit: 65, what: "the street has member voting, so only the households can decide who is critical", next: "ask a household to run `edso vote propose critical NAME` or `edso vote propose ordinary NAME`" },
  CRITICAL_NO_CHANGE: { exit: 65, what: "the household already has that status", next: "see who is critical with `edso street-info`" },
  CRITICAL_TOO_MANY: { exit: 65, what: "at most a third of the households can be critical", next: "first end another household's critical status with `edso admin ordinary NAME`, or with `edso vote propose ordinary NAME` if the street has member voting" },
  KEY_STOPPED: { exit: 77, what: "this key was reported stolen, so its signatures are not accepted", next: "ask the neighbours to vote to lift the stop or to approve a new key (see docs/reference/protocol/member-voting.md, \"A stolen key\")" },
  PROPOSALS_TOO_MANY: { exit: 65, what: "the proposer already has the maximum number of open proposals", next: "propose it again when one of them has closed" },
  PROPOSAL_NOT_HOUSEHOLD: { exit: 77, what: "only a household in the street can propose this", next: "ask a household to propose it" },
  PROPOSAL_NO_CHANGE: { exit: 65, what: "the proposal would not change anything", next: SEE_PROPOSALS },
  PROPOSAL_NO_POLICY: { exit: 65, what: "bylaws need the price limits of a policy, and the street has no policy", next: "ask the Regulator to sign a policy (see docs/reference/policy-file.md)" },
  PROPOSAL_OPEN_ALREADY: { exit: 65, what: "an identical proposal is already open", next: "vote on that proposal" },
  PROPOSAL_OUT_OF_BOUNDS: { exit: 65, what: "the proposal is outside the limits set by the Regulator", next: "propose a value within the limits; `edso policy show` shows the floor and cap" },
  PROPOSAL_UNKNOWN: { exit: 65, what: "there is no such proposal", next: SEE_PROPOSALS },
  PUT_TO_VOTE: { what: "the households vote on membership changes, so this change became a proposal", next: "ask the households to vote on their dashboards or with `edso vote`" },
  SHARE_NONE: { exit: 65, what: "member voting is not enabled in this street", next: "ask the GridAdmin to enable it with `edso admin majority`" },
  SHARE_NOT_GRID_ADMIN: { what: "only the GridAdmin can enable member voting", next: "ask the GridAdmin to sign it" },
  SHARE_RANGE: { exit: 65, what: "the required majority or the voting period is not allowed", next: "choose a majority from 1/2 to 1/1 and a period from four intervals to 30 days; member voting needs protocol version 4 or later" },
  SHARE_TAKEN: { what: "member voting is already enabled, and cannot be disabled", next: "a household can propose a different required majority with `edso vote propose majority`" },
  STOPS_TOO_MANY: { what: "the GridAdmin has already stopped as many keys as it can without a member vote", next: "ask the households to vote on those stops, or to pass `edso vote propose stop NAME`" },
  STOP_AGAIN: { what: "the GridAdmin can stop each key only once", next: "if the key is active again, the households can stop it with `edso vote propose stop NAME`" },
  VOTE_AFTER_END: { exit: 65, what: "voting on the proposal has closed", next: SEE_PROPOSALS },
  VOTE_DUE: { what: "A proposal is waiting for this household's vote.", next: "vote on the dashboard or with `edso vote`" },
  VOTE_NOT_HOUSEHOLD: { exit: 77, what: "only a current household of the street can vote, not one that has left or has not joined yet", next: "list the households with `edso street-info`" },
  VOTE_TWICE: { exit: 65, what: "this household has already voted on the proposal", next: "a member vote cannot be changed; to undo a decision, make a new proposal" },
} as const;
