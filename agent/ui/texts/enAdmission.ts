/** The English texts about a home's admission, which the setup wizard and the dashboard share. */

const DISPLACED = "Another change was signed at the same time and took its place.";

// biome-ignore format: one text per line
export const enAdmission = {
  from: (time: string) => `Accepted, active from about ${time}`,
  accepted: { title: "Accepted, not active yet", text: "Leave the gateway on. Nothing else is needed." },
  voting: { title: "Accepted, waiting for the households’ vote", text: "Leave the gateway on. This home becomes active once the households have approved it." },
  failed: { title: "Joining failed", text: "Ask the holder of the admin key for a new invitation, unless they can sign the admission again. Leave the gateway on." },
  late: { title: "Joining is taking longer than expected", text: "Ask the holder of the admin key to check this home under Administration. If it is active there, check this home’s internet connection." },
  unreachable: { title: "The inviting gateway is not responding", text: "Check that it is switched on and that both homes are online." },
  again: "Enter a new invitation",
  reason: (code: string) => `The error code is ${code}.`,
  reasons: {
    CHANGE_DISPLACED: DISPLACED,
    CHANGE_OVERTAKEN: DISPLACED,
    CHANGE_EPOCH_ENDED: "The street was recovered, and the recovered ledger does not contain this.",
    CHANGE_KEY_REPLACED: "The admin key was replaced.",
    LEDGER_STANDS: "The street confirms nothing at present, because too few gateways are voting.",
    PEERS_TOO_FEW: "Too few gateways are online to confirm this.",
    EPOCH_RENOUNCED: "The inviting gateway is waiting for the recovery of the street.",
    ADMISSION_NOT_APPROVED: "The households did not approve the admission.",
    INVITATION_EXPIRED: "The invitation expired unused.",
  } as Readonly<Record<string, string>>,
};
