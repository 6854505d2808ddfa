/** Admissions that invitations lead to: which can have an effect, their signature, and which the ledger has yet to take. */
import { equalBytes } from "../../core/bytes.ts";
import type { OpenProposal } from "../../core/council/council.ts";
import { contextAt, type LedgerContext } from "../../core/ledger/state/context.ts";
import { rulesOf } from "../../core/ledger/state/rules.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { holderOf, reservedClaims, successionsOf } from "../../core/ledger/state/successions.ts";
import { GRID_ADMIN, type Transaction, transactionSignBytes } from "../../core/ledger/state/transaction.ts";
import { hasRoomToPropose } from "../../core/ledger/transactions/applyCouncilAct.ts";
import { ACTIVE_AFTER } from "../../core/ledger/transactions/applyRosterChange.ts";
import { isByGridAdmin, lastSequence } from "../../core/ledger/transactions/judgeTransaction.ts";
import { enrolmentOnLedger, refusalInWords } from "../../core/membership/aliases.ts";
import { claimsOf, type Enrolment, enrolledMember } from "../../core/membership/enrolment.ts";
import { chainIdOf, MAX_MEMBERS } from "../../core/membership/genesis.ts";
import { judgeRosterChange } from "../../core/membership/judgeRosterChange.ts";
import { type Pass, signPass } from "../../core/membership/pass.ts";
import { publicKeyOf, signMessage } from "../../core/signature.ts";
import { height } from "../../core/units.ts";
import { accept, reject, type Verdict } from "../../core/verdict.ts";
import type { Admission, KeptInvitation } from "./invitationFiles.ts";

/** The committed chain of a running gateway. */
export type StreetNow = { readonly next: LedgerContext; readonly state: LedgerState };

/** A home that asks, and the key that the two halves gave. */
export type Application = {
  readonly visitor: Pass;
  readonly enrolment: Enrolment;
  readonly adminSecret: Uint8Array;
};

/** @returns those that no block holds and one still can, in the order that they were signed in */
export function waitingAdmissions(
  { next, state }: StreetNow,
  kept: readonly KeptInvitation[],
): readonly Admission[] {
  // A recovery or a take-over voids what was signed before it.
  return kept
    .flatMap(({ admission }) => admission ?? [])
    .filter(
      (admission) =>
        sequenceOf(admission) > lastSequence(state, GRID_ADMIN) &&
        isByGridAdmin(next, state, admission.signed),
    )
    .sort((one, other) => sequenceOf(one) - sequenceOf(other));
}

/** @returns true when that home is a member, a block has said from when, or the households vote on it */
export function hasEffect(street: StreetNow, { enrolment }: Admission): boolean {
  const member = enrolledMember(enrolment.body);
  const admits = ({ motion }: OpenProposal) =>
    motion.kind === "roster" &&
    motion.change.kind === "admit" &&
    enrolledMember(motion.change.enrolment.body) === member;
  return ahead(street).roster.byId.has(member) || (street.state.council?.open.some(admits) ?? false);
}

/** @returns true when the ledger has room for another one now */
export function takesAdmission({ state: { council, pendingChange } }: StreetNow): boolean {
  return council === null ? pendingChange === null : hasRoomToPropose(council, null);
}

/** @param waiting admissions that come before this one @returns it signed, or why the ledger would give it no effect */
export function signAdmission(
  street: StreetNow,
  waiting: readonly Admission[],
  { visitor, enrolment, adminSecret }: Application,
): Verdict<Admission> {
  const { genesis, roster, voters } = ahead(street);
  const { line } = successionsOf(street.state)["grid-admin"];
  if (visitor.line.length < line.length)
    return reject("ADMIN_KEY_FORMER", "a successor has taken over, and has to invite again");
  if (!isKeyOf(adminSecret, holderOf(genesis, street.state, "grid-admin")))
    return reject("ADMIN_KEY_DAMAGED");
  if (roster.members.length + waiting.length >= MAX_MEMBERS) return reject("ROSTER_FULL");
  if (genesis.directory?.isOpen === false) return reject("DIRECTORY_CLOSED");
  const change = { kind: "admit", enrolment: enrolmentOnLedger(genesis, enrolment), isVoter: true } as const;
  const reserved = [
    ...reservedClaims(genesis, street.state),
    ...waiting.flatMap((other) => claimsOf(other.enrolment.body)),
  ];
  const { edition } = rulesOf(street.next.genesis, street.state);
  const judged = judgeRosterChange(roster, street.state.roster, change, voters.verify, reserved, edition);
  if (judged.kind !== "accept") return refusalInWords(genesis, judged);
  const sequence = Math.max(lastSequence(street.state, GRID_ADMIN), ...waiting.map(sequenceOf)) + 1;
  const transaction: Transaction = { signer: GRID_ADMIN, sequence, content: { kind: "roster", change } };
  const signature = signMessage(adminSecret, transactionSignBytes(transaction, roster.chainId, roster.epoch));
  const { name, peerId } = enrolment.body;
  const pass = signPass(
    { name, peerId, inviter: visitor.inviter, untilSeconds: null },
    chainIdOf(genesis),
    adminSecret,
    line,
  );
  return accept({ signed: { transaction, signature }, enrolment: change.enrolment, pass });
}

/** With the change that is on its way. */
function ahead({ next, state }: StreetNow): LedgerContext {
  return contextAt(next, state, height(state.height + ACTIVE_AFTER));
}

function sequenceOf({ signed }: Admission): number {
  return signed.transaction.sequence;
}

function isKeyOf(secret: Uint8Array, publicKey: Uint8Array): boolean {
  try {
    return equalBytes(publicKeyOf(secret), publicKey);
  } catch {
    // Not every 32 bytes are a key.
    return false;
  }
}
