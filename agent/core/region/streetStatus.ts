/**
 * What the sender of an upload states about its street, so that the region can prepare transactions for it. The
 * keys and policies carry their own signatures. The rest is not proven, because a Merkle path into the state would
 * reveal hashes from which a household's balance can be guessed.
 *
 * @source docs/reference/protocol/uploads.md, "Status"
 */
import {
  bytes,
  type Cbor,
  cborHash,
  count,
  extensibleTuple,
  hash,
  list,
  nullable,
  text,
  tuple,
  withOptionalFields,
} from "../codec.ts";
import { gridOf } from "../grid/gridState.ts";
import type { Party } from "../grid/instruction.ts";
import type { Hash } from "../hash.ts";
import type { SettledTransaction } from "../ledger/settlement/settledTransaction.ts";
import {
  CONSENTS_FORM,
  DELEGATES_FORM,
  delegatesOf,
  type RegionDelegates,
  type RegulatorConsent,
} from "../ledger/state/regionState.ts";
import type { LedgerState } from "../ledger/state/state.ts";
import { successionsOf } from "../ledger/state/successions.ts";
import {
  DELEGATE,
  GRID_ADMIN,
  isMemberSigner,
  type Transaction,
  transactionId,
} from "../ledger/state/transaction.ts";
import { isDelegable } from "../ledger/transactions/applyDelegated.ts";
import { lastSequence } from "../ledger/transactions/validateTransaction.ts";
import { cborSignedPolicy, type SignedPolicy, signedPolicy } from "../membership/policy.ts";
import {
  type Authority,
  cborSuccessionStatement,
  type SuccessionStatement,
  successionChainDecoder,
} from "../membership/successionStatement.ts";
import { fieldsOf, orAbsent, orNull, plain } from "../records/form.ts";
import { PUBLIC_KEY_BYTES } from "../signature.ts";

/** The most policies in an upload. A sender with more to report uploads fewer blocks. */
export const MAX_UPLOADED_POLICIES = 64;
/** The most outcomes in an upload. A sender with more to report uploads fewer blocks. */
export const MAX_OUTCOMES = 256;

const CODE = text(64, /^[A-Z0-9_]+$/);

/** What became of a transaction that a region can deploy. */
export type TransactionOutcome = {
  readonly transaction: Hash;
  /** The height of its block, or null if the sender refused it before it reached a block. */
  readonly height: number | null;
  /** The error code, or null if the transaction took effect. */
  readonly refusal: string | null;
};

/** The keys that a street delegates to, and the sequence number of their newest transaction. */
export type Delegation = {
  /** Null after a revocation. */
  readonly delegates: RegionDelegates | null;
  readonly sequence: number;
};

export const DELEGATION_FORM = fieldsOf<Delegation>({
  delegates: orNull(DELEGATES_FORM),
  sequence: plain(count()),
});

/** The state of a street after the sender's newest block. */
export type StreetStatus = {
  readonly height: number;
  /** The height of the oldest block that the sender can upload. */
  readonly oldest: number;
  /** The sequence number of the GridAdmin's newest transaction. */
  readonly adminSequence: number;
  /** The number of each party's newest grid instruction. */
  readonly instructions: Readonly<Record<Party, number>>;
  readonly supplierKey: Uint8Array | null;
  /** The statements that lead from the keys of the genesis to the current ones. */
  readonly successions: Readonly<Record<Authority, readonly SuccessionStatement[]>>;
  /** The deployed policies that the region lacks. */
  readonly policies: readonly SignedPolicy[];
  readonly outcomes: readonly TransactionOutcome[];
  /** Absent if the street has never delegated. */
  readonly delegation?: Delegation;
  /** They prove the keys of delegates, and are only sent with policies. */
  readonly consents?: readonly RegulatorConsent[];
};

/** The transactions of one uploaded block. */
export type BlockTransactions = {
  readonly height: number;
  readonly transactions: readonly SettledTransaction[];
};

/** The facts from which a sender builds its status. */
export type StatusInput = {
  /** The state after the sender's newest block. */
  readonly state: LedgerState;
  readonly oldest: number;
  readonly blocks: readonly BlockTransactions[];
  /** The versions of the policies that the region already has. */
  readonly heldPolicies: readonly number[];
  /** The transactions from the region that the sender could not submit. */
  readonly refused: readonly TransactionOutcome[];
};

/** Returns true for the transactions that a region may deliver: a policy or a grid instruction. */
export function isDeployable({ signer, content }: Transaction): boolean {
  return !isMemberSigner(signer) && isDelegable(content);
}

/** Builds the status that accompanies some blocks. It names no transaction that concerns a household. */
export function streetStatusOf({ state, oldest, blocks, heldPolicies, refused }: StatusInput): StreetStatus {
  const settled = blocks.flatMap(({ height, transactions }) =>
    transactions.flatMap(({ signed: { transaction }, refusal }) =>
      isDeployable(transaction) ? [{ transaction, height, refusal }] : [],
    ),
  );
  const deployed = settled.flatMap(({ transaction: { content }, refusal }) =>
    content.kind === "policy" && refusal === null ? [content.signed] : [],
  );
  const policies = new Map([...deployed, ...state.policies].map((one) => [one.policy.version, one]));
  const { words, supplierKey } = gridOf(state);
  const lines = successionsOf(state);
  const lacking = [...policies.values()].filter(({ policy }) => !heldPolicies.includes(policy.version));
  const consents = state.region?.consents ?? [];
  const delegation = { delegates: delegatesOf(state), sequence: lastSequence(state, DELEGATE) };
  return {
    ...(consents.length > 0 && { delegation, ...(lacking.length > 0 && { consents }) }),
    height: state.height,
    oldest,
    adminSequence: lastSequence(state, GRID_ADMIN),
    instructions: words,
    supplierKey,
    successions: { "grid-admin": lines["grid-admin"].line, regulator: lines.regulator.line },
    policies: lacking,
    outcomes: [
      ...refused,
      ...settled.map((one) => ({ ...one, transaction: transactionId(one.transaction) })),
    ],
  };
}

/** Converts a status to its CBOR value in an upload. */
export function cborStreetStatus(status: StreetStatus): Cbor {
  const { instructions, successions, delegation, consents } = status;
  const fields = [
    [status.height, status.oldest, status.adminSequence, instructions.regulator, instructions.supplier],
    status.supplierKey,
    successions["grid-admin"].map(cborSuccessionStatement),
    successions.regulator.map(cborSuccessionStatement),
    status.policies.map(cborSignedPolicy),
    status.outcomes.map(({ transaction, height, refusal }) => [cborHash(transaction), height, refusal]),
  ];
  return withOptionalFields(
    fields,
    orAbsent(DELEGATION_FORM).write(delegation),
    orAbsent(CONSENTS_FORM).write(consents),
  );
}

/** Decoder of {@link cborStreetStatus}. */
export function streetStatusDecoder(value: unknown): StreetStatus {
  const [numbers, supplierKey, gridAdminLine, regulatorLine, policies, outcomes, delegation, consents] =
    extensibleTuple(
      6,
      tuple(count(), count(), count(), count(), count()),
      nullable(bytes(PUBLIC_KEY_BYTES)),
      successionChainDecoder,
      successionChainDecoder,
      list(signedPolicy, MAX_UPLOADED_POLICIES),
      list(tuple(hash, nullable(count()), nullable(CODE)), MAX_OUTCOMES),
      nullable(DELEGATION_FORM.read),
      nullable(CONSENTS_FORM.read),
    )(value);
  const [height, oldest, adminSequence, regulator, supplier] = numbers;
  return {
    height,
    oldest,
    adminSequence,
    instructions: { regulator, supplier },
    supplierKey,
    successions: { "grid-admin": gridAdminLine, regulator: regulatorLine },
    policies,
    outcomes: outcomes.map(([transaction, at, refusal]) => ({ transaction, height: at, refusal })),
    ...(delegation && { delegation }),
    ...(consents && { consents }),
  };
}
