/** The English texts about the recovery from a lost quorum. */

import type { RecoveryProgress } from "../../../api/recovery.ts";

type StageText = (coordinator: string) => string;

const STOPPED =
  "If the missing gateways will never come back, the street’s administrator can restart settlement with the remaining homes. Each remaining household then confirms that on this screen of its own gateway.";

// biome-ignore format: one text per line
export const enRecovery = {
  title: "Recover the street",
  unavailable: "The gateway is not responding. It restarts up to twice during a recovery.",
  notNeeded: "Your street does not need a recovery. This screen helps when settlement has stopped because gateways are permanently lost.",
  recovered: "Your street has been recovered.",
  afterwards: "The saved readings are settled as soon as enough gateways are online. The administrator moves out any other home that has left, and signs again any change that was still waiting.",
  health: "Open Health",
  stages: {
    none: () => `Settlement has stopped. ${STOPPED}`,
    withdrawn: () => `The administrator has withdrawn the request for a recovery. ${STOPPED}`,
    lapsed: () => `Settlement has stopped. ${STOPPED}`,
    paused: () => "The recovery is paused, because enough gateways to settle seem to be online, or because a gateway that would be declared lost is online. If settlement resumes, the request ends. Otherwise the administrator replaces it.",
    insufficient: () => "This request cannot succeed, because its own gateway cannot take part or too few others can. There is nothing to confirm now. The administrator replaces the request below, and the new one takes the gateways’ answers into account.",
    confirming: () => "The administrator has requested a recovery. It continues when enough households have confirmed it and their gateways are online.",
    renouncing: () => "Enough households have confirmed. Their gateways restart within a minute, and each reports the last settlement that it knows.",
    signable: (coordinator) => `The gateways have reported. The administrator now completes the recovery on the gateway of ${coordinator}.`,
    offered: () => "The administrator has recovered the street, and your gateway has not joined yet.",
    entering: () => "The recovery is signed. Your gateway restarts and continues with the remaining homes.",
    lost: () => "The administrator has recovered the street and declared your home lost. To take part again, ask the administrator for an invitation, reset this gateway and join anew.",
  } as Record<RecoveryProgress["stage"], StageText>,
  leftOut: "A gateway that has already reported confirms no more settlements until a recovery is completed. Its meters are still read. The administrator can request a recovery in which no home is declared lost.",
  lost: (names: string) => `To be declared lost: ${names}`,
  wasLost: (names: string) => `Declared lost: ${names}`,
  lostText: "A home that is declared lost leaves the street, and its gateway is never accepted again. If the home joins again under the same name, its first bill includes its energy since the last settlement. Otherwise its last bill waits until the treasurer has read its meters and entered the amount.",
  nobodyLost: "No home is declared lost",
  keeps: "All earlier settlements and balances are kept. The saved readings are settled afterwards, with their trades.",
  kept: (names: string) => `Still a member for now: ${names}. The recovery declares as few homes lost as it can. When the street settles again, enter the closing readings under Administration, and move the home out.`,
  choose: "To choose which home is declared lost, go back and tick only that home.",
  late: (names: string) => `Not confirmed, or offline: ${names}`,
  lateText: "The street waits only ten minutes for these homes. If one joins later, its energy during the standstill is settled late, and everyone’s amounts are provisional until then. If a home can still confirm, go back and wait for it.",
  refused: (names: string) => `Report not used: ${names}. It does not match this gateway’s ledger, and the other reports are enough.`,
  homes: {
    online: "Online",
    offline: "Offline",
    lost: "Will be declared lost",
    unanswered: "Has not answered. If that lasts, its gateway needs an update.",
    unable: "Cannot take part",
    ready: "Has not confirmed yet",
    confirmed: "Has confirmed",
    reported: "Has confirmed, and its gateway has reported the last settlement that it knows",
    renounced: "Confirms no settlements until a recovery",
    unsound: "Has lost part of its data, so its report does not count",
    noVote: "Has no vote, and confirms only to join in time",
  },
  unable: "Your gateway cannot take part",
  unableText: "Fix the other problems that Health shows. If there are none, tell the administrator: your gateway may have reported for a request on another gateway, or may need an installer.",
  confirmTitle: "Your confirmation",
  confirmText: "Confirm only if you agree with what is stated above. When enough households have confirmed, your gateway restarts and confirms no more settlements until the recovery is complete. You cannot take this back.",
  confirm: "Confirm the recovery",
  joinText: "Your gateway restarts and continues with the other homes. Your energy is not settled until then. If the others have already resumed, your energy up to now is settled late. You cannot take this back.",
  join: "Join the recovered street",
  forAdmin: "For the administrator",
  requestText: "First try to bring the missing gateways back, or to restore their backups. Tick only the homes whose gateways will never run again. You need the admin key or the spare key.",
  isGone: (name: string) => `${name} is permanently gone`,
  silentText: "If a household does not confirm, you can plan without it. It stays a member, but more of the homes that are gone may have to be declared lost.",
  isSilent: (name: string) => `Plan without ${name}`,
  review: "Review the request",
  replace: "Replace the request",
  steps: { request: "Request a recovery", withdraw: "Withdraw the request", complete: "Complete the recovery" },
  reviews: {
    request: "Every remaining household, including yours, is asked to confirm. No gateway changes anything until enough of them have. You then complete the recovery on this gateway.",
    withdraw: "The households’ confirmations no longer count, and the street stays as it is.",
    complete: "The reports prove that no settlement is lost. The gateways restart and continue together. This cannot be undone.",
  },
};

// biome-ignore format: one text per line
export const enRecoveryRefusals = {
  RECOVERY_TOO_FEW: "Too few gateways can take part to prove that no settlement is lost. Tick every home that is permanently gone, and have the other gateways switched on and updated. If too few remain, ask an installer.",
  RECOVERY_NOT_NEEDED: "The street is settling, so it needs no recovery.",
  RECOVERY_OUTDATED: "The recovery has moved on in the meantime. Go back, and look at its current state.",
  RECOVERY_ELSEWHERE: "The gateways have already reported to another gateway. Continue on the gateway on which the recovery was requested.",
  RECOVERY_SECOND: "A recovery has already been signed with a command, and a second one could split the street. Ask an installer to finish that recovery.",
  RECOVERY_NOT_ADMIN: "This is neither the street’s admin key nor its spare key.",
  RECOVERY_REFUSED: "This recovery is not possible in the browser, for example because a lost gateway reads the meters of other homes. Ask an installer.",
  RECOVERY_RESTARTING: "The gateway is restarting. Try again in a minute.",
  RECOVERY_UNABLE: "This gateway cannot take part. Fix the problems that Health shows, or ask an installer. The administrator can request the recovery on another gateway that has a vote.",
};
