/** Verifies from its signatures whether a certificate contains a gateway's vote. */
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { verifyCommitCertificate } from "../../../agent/core/consensus/certificate.ts";
import { decodeCommitCertificate } from "../../../agent/core/consensus/certificateCodec.ts";
import type { Roster } from "../../../agent/core/membership/roster.ts";
import { type Height, height as heightOf } from "../../../agent/core/units.ts";
import type { ChaosRun } from "./chaosRun.ts";
import { statusOf } from "./commitWatch.ts";
import type { GatewayProcess } from "./gatewayProcess.ts";

/** Returns true if the gateway has a certificate above the given height that carries its own signature. */
export async function hasVoted(run: ChaosRun, gateway: GatewayProcess, above: number): Promise<boolean> {
  const status = await statusOf(gateway);
  if (status === null) return false;
  const member = status.address.split(".")[0] ?? "";
  const roster = await run.roster();
  for (let at = above + 1; at <= status.ledger.height; at += 1) {
    const stored = await agentClient(gateway.place.socketPath)
      .block(heightOf(at))
      .catch(() => null);
    if (stored !== null && signersOf(stored.certificate, heightOf(at), roster).includes(member)) return true;
  }
  return false;
}

/**
 * Returns the signers of an encoded certificate, or none if some voters at its height are not members of the genesis. A
 * certificate identifies its signers by their indices among the voters at its height. With a different list of voters,
 * an index would select another member, whose key would not verify.
 */
export function signersOf(
  certificate: Uint8Array,
  at: Height,
  { members, chainId, epoch }: Roster,
): readonly string[] {
  const voters = members.map(({ id, publicKey }) => ({ id, publicKey }));
  const decoded = decodeCommitCertificate(certificate, at, voters);
  if (decoded.kind !== "accept") return [];
  const { verify } = nodeVerifier();
  const verified = verifyCommitCertificate(decoded.value, { voters, chainId, epoch, verify });
  return verified.kind === "accept" ? decoded.value.signers.map(({ voter }) => voter) : [];
}
