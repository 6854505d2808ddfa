/**
 * Builds and verifies certificates. A certificate contains the votes of a quorum. All its votes have the same
 * height, round and block, and each voter counts once.
 *
 * @source EEA QBFT v1 (prepared certificate, commit certificate); docs/reference/protocol/formats.md, "Certificates"
 */
import type { Hash } from "../hash.ts";
import type { Verify } from "../signature.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import type { VoterId } from "./candidates.ts";
import { ConsensusError } from "./consensusError.ts";
import { type Item, namesAny } from "./item.ts";
import {
  type Commit,
  type CommitCertificate,
  type CommitSigner,
  type Prepare,
  type PreparedCertificate,
  type PrepareSigner,
  type RoundChange,
  type RoundChangeCertificate,
  type RoundChangeSigner,
  signBytesOf,
  type Unsigned,
  type Vote,
} from "./message.ts";
import { quorum } from "./quorum.ts";

/** A voter and the public key that verifies its votes. */
export type VoterKey = { readonly id: VoterId; readonly publicKey: Uint8Array };

/** Everything needed to verify the signatures of one height. */
export type VerifyContext = {
  /** The voters of the height, in roster order. */
  readonly voters: readonly VoterKey[];
  readonly chainId: Hash;
  readonly epoch: number;
  readonly verify: Verify;
};

/** The codes with which a certificate is rejected. */
export type CertificateRefusal =
  "UNKNOWN_VOTER" | "TOO_FEW_VOTERS" | "BAD_SIGNATURE" | "ROUND_ZERO" | "BAD_PREPARED_CLAIM";

/**
 * Builds a prepared certificate from the first q PREPAREs in roster order.
 *
 * @param prepares votes for one block in one round; duplicates are ignored
 * @param voters the voters of the height, in roster order
 * @throws ConsensusError `CONSENSUS_MIXED_VOTES`, `CONSENSUS_TOO_FEW_VOTES`
 */
export function buildPreparedCertificate(
  prepares: readonly Prepare[],
  voters: readonly VoterId[],
): PreparedCertificate {
  const first = checkedSame(prepares, (vote) => `${vote.height}/${vote.round}/${vote.blockHash}`);
  const signers = firstQuorum(prepares, voters).map(
    ({ voter, signature }): PrepareSigner => ({ voter, signature }),
  );
  return { height: first.height, round: first.round, blockHash: first.blockHash, signers };
}

/**
 * Builds a commit certificate from the first q COMMITs in roster order.
 *
 * @param commits votes for one block in one round; duplicates are ignored
 * @param voters the voters of the height, in roster order
 * @throws ConsensusError `CONSENSUS_MIXED_VOTES`, `CONSENSUS_TOO_FEW_VOTES`
 */
export function buildCommitCertificate(
  commits: readonly Commit[],
  voters: readonly VoterId[],
): CommitCertificate {
  const first = checkedSame(commits, (vote) => `${vote.height}/${vote.round}/${vote.blockHash}`);
  const signers = firstQuorum(commits, voters).map(
    ({ voter, held, signature }): CommitSigner => ({ voter, held, signature }),
  );
  return { height: first.height, round: first.round, blockHash: first.blockHash, signers };
}

/**
 * Chooses the commit certificate of the parent that a block embeds.
 *
 * All COMMITs of a round are considered, including those that arrived after the decision. The window of q
 * voters starts one position later at each height, so that every live voter appears in some certificate.
 * Voters that claim to hold an item that this gateway lacks come last, because the block would have to
 * include that item.
 *
 * Among the rounds with a quorum, it prefers the one with the fewest such voters, then the one with the most
 * COMMITs, then the lowest.
 *
 * @param commits votes for one block at one height, from any rounds
 * @param voters the voters of that height, in roster order
 * @param lacked the items that this gateway does not have
 * @returns null if no round has a quorum
 */
export function chooseCommitCertificate(
  commits: readonly Commit[],
  voters: readonly VoterId[],
  lacked: readonly Item[],
): CommitCertificate | null {
  const choices = [...new Set(commits.map((commit) => commit.round))]
    .sort((left, right) => left - right)
    .map((round) =>
      windowOf(
        commits.filter((commit) => commit.round === round),
        voters,
        lacked,
      ),
    )
    .filter((choice) => choice.window.length === quorum(voters.length))
    .sort((left, right) => left.lacking - right.lacking || right.count - left.count);
  const [best] = choices;
  return best === undefined ? null : buildCommitCertificate(best.window, voters);
}

/**
 * Builds a certificate of q ROUND_CHANGEs. It always includes the one with the highest prepared round, so
 * that a block that may already be decided is not passed over.
 *
 * @param roundChanges votes for one round and candidate; duplicates are ignored
 * @param voters the voters of the height, in roster order
 * @param lacked the items that this gateway does not have; voters that name one come last, because the block
 *   would have to include it
 * @throws ConsensusError `CONSENSUS_MIXED_VOTES`, `CONSENSUS_TOO_FEW_VOTES`
 */
export function buildRoundChangeCertificate(
  roundChanges: readonly RoundChange[],
  voters: readonly VoterId[],
  lacked: readonly Item[] = [],
): RoundChangeCertificate {
  const first = checkedSame(roundChanges, (vote) => `${vote.height}/${vote.round}/${vote.candidate}`);

  const prepared = roundChanges
    .filter((vote) => vote.preparedRound !== null)
    .toSorted((left, right) => (right.preparedRound ?? 0) - (left.preparedRound ?? 0));
  const highest = prepared.slice(0, 1).map((vote) => vote.voter);

  // The sort is stable, so the roster's order decides among voters of the same kind.
  const naming = new Set(
    roundChanges.filter(({ named }) => namesAny(named, lacked)).map(({ voter }) => voter),
  );
  const others = voters
    .filter((voter) => !highest.includes(voter))
    .toSorted((left, right) => Number(naming.has(left)) - Number(naming.has(right)));
  const chosen = new Set(firstQuorum(roundChanges, [...highest, ...others]).map((vote) => vote.voter));

  // The encoding lists the signers in roster order, whatever the order in which they were chosen.
  const signers = inRosterOrder(roundChanges, voters)
    .filter((vote) => chosen.has(vote.voter))
    .map(
      ({ voter, preparedRound, preparedHash, named, signature }): RoundChangeSigner => ({
        voter,
        preparedRound,
        preparedHash,
        named,
        signature,
      }),
    );

  return { height: first.height, round: first.round, candidate: first.candidate, signers };
}

/** Verifies the signers and signatures of an untrusted prepared certificate. */
export function verifyPreparedCertificate(
  certificate: PreparedCertificate,
  context: VerifyContext,
): Verdict<PreparedCertificate, CertificateRefusal> {
  const { height, round, blockHash } = certificate;
  let message: Uint8Array | undefined;
  return verifySigners(certificate, context, ({ voter }) => {
    message ??= bytesToSign(context, { kind: "prepare", height, round, blockHash, voter });
    return message;
  });
}

/** Verifies the signers and signatures of an untrusted commit certificate. */
export function verifyCommitCertificate(
  certificate: CommitCertificate,
  context: VerifyContext,
): Verdict<CommitCertificate, CertificateRefusal> {
  const { height, round, blockHash } = certificate;
  // All voters with an empty held list sign the same bytes, and usually every list is empty.
  let usual: Uint8Array | undefined;
  return verifySigners(certificate, context, ({ voter, held }) => {
    const vote = { kind: "commit", height, round, blockHash, held, voter } as const;
    if (held.length > 0) return bytesToSign(context, vote);
    usual ??= bytesToSign(context, vote);
    return usual;
  });
}

/** Verifies the round, prepared claims, signers and signatures of an untrusted ROUND_CHANGE certificate. */
export function verifyRoundChangeCertificate(
  certificate: RoundChangeCertificate,
  context: VerifyContext,
): Verdict<RoundChangeCertificate, CertificateRefusal> {
  const { height, round, candidate } = certificate;
  if (round === 0) return reject("ROUND_ZERO");
  if (!certificate.signers.every((signer) => isPreparedClaim(signer, round)))
    return reject("BAD_PREPARED_CLAIM");
  return verifySigners(certificate, context, ({ signature: _signature, ...claim }) =>
    bytesToSign(context, { kind: "round-change", height, round, candidate, ...claim }),
  );
}

/**
 * Returns true if a ROUND_CHANGE into `round` claims either no prepared block or one from an earlier round.
 */
export function isPreparedClaim(
  claim: Pick<RoundChangeSigner, "preparedRound" | "preparedHash">,
  round: number,
): boolean {
  if (claim.preparedRound === null || claim.preparedHash === null)
    return claim.preparedRound === claim.preparedHash;
  return claim.preparedRound < round;
}

/**
 * Checks that all signers are voters of the height and that they form a quorum. It does not verify
 * signatures.
 */
export function validateSigners(
  signers: readonly { readonly voter: VoterId }[],
  voters: readonly VoterId[],
): Verdict<null, "UNKNOWN_VOTER" | "TOO_FEW_VOTERS"> {
  const known = new Set(voters);
  const distinct = new Set(signers.map((signer) => signer.voter));
  for (const voter of distinct) if (!known.has(voter)) return reject("UNKNOWN_VOTER", voter);
  const needed = quorum(voters.length);
  return distinct.size >= needed ? accept(null) : reject("TOO_FEW_VOTERS", `${distinct.size} of ${needed}`);
}

function verifySigners<
  Signer extends PrepareSigner,
  Certificate extends { readonly signers: readonly Signer[] },
>(
  certificate: Certificate & { readonly signers: readonly Signer[] },
  context: VerifyContext,
  messageOf: (signer: Signer) => Uint8Array,
): Verdict<Certificate, CertificateRefusal> {
  // Unknown, repeated or too few signers are found without the cost of checking a signature.
  const keys = new Map(context.voters.map((voter) => [voter.id, voter.publicKey]));
  const verdict = validateSigners(certificate.signers, [...keys.keys()]);
  if (verdict.kind !== "accept") return verdict;

  for (const signer of certificate.signers) {
    const key = keys.get(signer.voter);
    if (key === undefined || !context.verify(key, messageOf(signer), signer.signature))
      return reject("BAD_SIGNATURE", signer.voter);
  }

  return accept(certificate);
}

function bytesToSign({ chainId, epoch }: VerifyContext, vote: Unsigned<Vote>): Uint8Array {
  return signBytesOf(vote, chainId, epoch);
}

function windowOf(commits: readonly Commit[], voters: readonly VoterId[], lacked: readonly Item[]) {
  const start = (commits[0]?.height ?? 0) % voters.length;
  const owes = ({ held }: Commit) => (namesAny(held, lacked) ? 1 : 0);
  const rotated = [...voters.slice(start), ...voters.slice(0, start)];
  const inTurn = inRosterOrder(commits, rotated).toSorted((left, right) => owes(left) - owes(right));
  const window = inTurn.slice(0, quorum(voters.length));
  return { window, lacking: window.filter((commit) => owes(commit) === 1).length, count: inTurn.length };
}

function checkedSame<V extends Vote>(votes: readonly V[], positionOf: (vote: V) => string): V {
  const [first] = votes;
  if (first === undefined) throw new ConsensusError("CONSENSUS_TOO_FEW_VOTES", { votes: 0 });
  const other = votes.find((vote) => positionOf(vote) !== positionOf(first));
  if (other !== undefined)
    throw new ConsensusError("CONSENSUS_MIXED_VOTES", { first: positionOf(first), other: positionOf(other) });
  return first;
}

function firstQuorum<V extends { readonly voter: VoterId }>(
  votes: readonly V[],
  voters: readonly VoterId[],
): readonly V[] {
  const known = inRosterOrder(votes, voters);
  const needed = quorum(voters.length);
  if (known.length < needed)
    throw new ConsensusError("CONSENSUS_TOO_FEW_VOTES", { votes: known.length, needed });
  return known.slice(0, needed);
}

function inRosterOrder<V extends { readonly voter: VoterId }>(
  votes: readonly V[],
  voters: readonly VoterId[],
): readonly V[] {
  const voteOf = new Map(votes.toReversed().map((vote) => [vote.voter, vote]));
  return voters.flatMap((voter) => voteOf.get(voter) ?? []);
}
