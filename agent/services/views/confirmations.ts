/** Names the gateways that have confirmed the newest block. */
import type { VoterId } from "../../core/consensus/candidates.ts";
import { decodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { namesOf } from "./governanceView.ts";

/**
 * Returns the names in roster order. A certificate holds only the first quorum of votes, so it would leave out a
 * slower gateway that has confirmed the block too. After a restart or a synchronisation, it is all that is known.
 *
 * @param supporters the voters whose vote for the block has reached this gateway
 */
export function confirmations(
  ledger: Pick<LedgerService, "state" | "headCertificate" | "contextAt">,
  supporters: readonly VoterId[],
): readonly string[] {
  const { state, headCertificate } = ledger;
  if (headCertificate === null) return [];

  const context = ledger.contextAt(state.height);
  const { voters } = context.voters;
  const certificate = decodeCommitCertificate(headCertificate, state.height, voters);
  const signers = certificate.kind === "accept" ? certificate.value.signers.map(({ voter }) => voter) : [];

  const confirmed = new Set([...signers, ...supporters]);
  const nameOf = namesOf(context);
  return voters.filter(({ id }) => confirmed.has(id)).map(({ id }) => nameOf(id as MemberId));
}
