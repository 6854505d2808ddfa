/**
 * The rules for the deployments that wait for one street. The street takes the GridAdmin's transactions only in the
 * order of their sequence numbers, and each policy or instruction only with its next number. A refused transaction
 * uses up the former, but not the latter.
 *
 * @source docs/reference/region/steering.md, "States"
 */
import { equalBytes } from "../../core/bytes.ts";
import { transactionId } from "../../core/ledger/state/transaction.ts";
import type { TransactionOutcome } from "../../core/region/streetStatus.ts";
import type { DeploymentKind, DeploymentState, Reason } from "./api.ts";
import { COUNTER_OF, type Counter, type Deployable, numberOf, transactionOf } from "./deployable.ts";

/** How many of a street's newest sequence numbers are tried to recognise a transaction that a restore has lost. */
const RECOGNISED_SEQUENCES = 64;
/** A gateway that gives one of these codes has the transaction already, or may accept it later. */
const TEMPORARY_CODES = [
  "TRANSACTION_REPLAYED",
  "TRANSACTION_AHEAD",
  "TRANSACTION_DUPLICATE",
  "TRANSACTION_CONTRADICTED",
];

/** The GridAdmin's signature, with what it is bound to. */
export type AdminSignature = {
  readonly sequence: number;
  readonly epoch: number;
  readonly key: Uint8Array;
  readonly signature: Uint8Array;
};

/** What a deployment has for one street. */
export type Entry = {
  readonly deployment: number;
  readonly kind: DeploymentKind;
  /** Orders the entries of a street by the time of their signing. */
  readonly place: number;
  readonly content: Deployable;
  readonly signerKey: Uint8Array;
  /** True if it was signed for the street's delegate. */
  readonly isDelegated: boolean;
  /** From this time on, the entry cannot reach a block before its lead time begins. */
  readonly expiresMs: number | null;
  readonly admin: AdminSignature | null;
  readonly state: DeploymentState;
  readonly isOpen: boolean;
  readonly code: string | null;
  readonly reason: Reason | null;
  readonly height: number | null;
};

/** What the region knows of a street's ledger. While it delegates, the keys and `adminSequence` are the delegate's. */
export type LedgerPosition = {
  readonly epoch: number;
  readonly isDelegated: boolean;
  readonly adminSequence: number;
  readonly numbers: Readonly<Record<Counter, number>>;
  readonly gridAdminKey: Uint8Array;
  readonly regulatorKey: Uint8Array;
  readonly supplierKey: Uint8Array | null;
  /** True if the region has the block after which these numbers apply, and so knows every outcome. */
  readonly isCurrent: boolean;
  readonly settledUntilMs: number;
};

/** A street's open entries, and its numbers once it has taken them. */
export type Queue = Pick<LedgerPosition, "numbers" | "supplierKey"> & {
  /** The entries that were given, with their new states. */
  readonly entries: readonly Entry[];
  /** The entries to offer, by sequence number. */
  readonly offered: readonly Entry[];
  /** The entries that the GridAdmin must sign, in this order, from `nextSequence` on. */
  readonly undeployed: readonly Entry[];
  /** The entries of both lists that the street is expected to take. */
  readonly expected: readonly Entry[];
  /** The entries whose sequence numbers are used up in blocks that the region still lacks. */
  readonly unconfirmed: readonly Entry[];
  readonly nextSequence: number;
};

/** Applies what a gateway reports. A block's verdict overrides any state, since the street may know more. */
function withOutcomes(
  entry: Entry,
  outcomes: readonly TransactionOutcome[],
  { adminSequence }: LedgerPosition,
): Entry {
  const outcome = outcomes.length === 0 ? undefined : outcomeOf(entry, outcomes, adminSequence);
  if (outcome === undefined) return entry;
  const { height, refusal: code } = outcome;
  if (height === null && (!entry.isOpen || code === null || TEMPORARY_CODES.includes(code))) return entry;
  const state = code === null ? "taken" : entry.state === "expired" ? "expired" : "refused";
  return { ...entry, state, code, height, reason: null, isOpen: false };
}

/**
 * Applies what a gateway reports to entries that are sorted by place, and returns those that have changed. A gateway
 * refuses a policy whose version the street has used. The later ones are cancelled, because they would undo its prices.
 */
export function decidedBy(
  outcomes: readonly TransactionOutcome[],
  entries: readonly Entry[],
  position: LedgerPosition,
): readonly Entry[] {
  const changed: Entry[] = [];
  for (const entry of entries) {
    const decided = withOutcomes(entry, outcomes, position);
    const followsLost = changed.some(({ code, height }) => code === "POLICY_VERSION" && height === null);
    if (decided !== entry) changed.push(decided);
    else if (followsLost && entry.isOpen && entry.kind === "prices")
      changed.push({ ...entry, state: "cancelled", reason: "earlier-failed", isOpen: false });
  }
  return changed;
}

/** Brings a street's open entries up to date. They must be sorted by place. */
export function queueOf(open: readonly Entry[], position: LedgerPosition, nowMs: number): Queue {
  const entries = new Map(open.map((entry) => [entry.place, updated(entry, position, nowMs)]));
  const change = (entry: Entry) => entries.set(entry.place, entry);
  for (const entry of builtOnLostPolicy(open, position))
    if (entries.get(entry.place)?.isOpen)
      change({ ...entry, state: "cancelled", reason: "earlier-failed", isOpen: false });
  const lacksAdmin = (entry: Entry) => entry.isOpen && entry.admin === null && !isPassed(entry, position);
  const offered: Entry[] = [];
  for (const entry of inSequence([...entries.values()], position)) {
    const isBehind = [...entries.values()].some((other) => lacksAdmin(other) && other.place < entry.place);
    const isNext = entry.admin?.sequence === position.adminSequence + offered.length + 1;
    if (isNext && !(isBehind && entry.state === "waiting")) offered.push(entry);
    else change(withoutAdmin(entry, "sequence-changed"));
  }
  // An expired transaction is offered only to use up its sequence number for those that follow it.
  for (const entry of offered.splice(offered.findLastIndex(({ state }) => state !== "expired") + 1))
    change({ ...entry, isOpen: false });
  let after: Pick<Queue, "numbers" | "supplierKey"> = position;
  const expected: Entry[] = [];
  for (const entry of [...offered, ...[...entries.values()].filter(lacksAdmin)]) {
    const reason = obstacleOf(entry, { ...position, ...after });
    if (reason === null && entry.state !== "expired") {
      expected.push(entry);
      after = afterTaking(entry, after);
    } else if (entry.admin === null) change({ ...entry, state: "cancelled", reason, isOpen: false });
  }
  return {
    entries: [...entries.values()],
    offered,
    expected,
    numbers: after.numbers,
    supplierKey: after.supplierKey,
    undeployed: expected.filter(({ admin }) => admin === null),
    unconfirmed: [...entries.values()].filter(
      (entry) => entry.isOpen && entry.admin && !offered.includes(entry),
    ),
    nextSequence: position.adminSequence + offered.length + 1,
  };
}

function outcomeOf(
  { admin, content, isOpen, isDelegated }: Entry,
  outcomes: readonly TransactionOutcome[],
  newest: number,
): TransactionOutcome | undefined {
  const about = (sequence: number) => {
    const id = transactionId(transactionOf(content, sequence, { isDelegated }));
    return outcomes.filter(({ transaction }) => transaction === id);
  };
  const own = admin === null ? [] : about(admin.sequence);
  if (own.length > 0 || !isOpen) return own.find(({ height }) => height !== null) ?? own[0];
  // A restored database may lack the signature with which the entry was deployed.
  return Array.from({ length: Math.min(newest, RECOGNISED_SEQUENCES) }, (_, back) => about(newest - back))
    .flat()
    .find(({ height, refusal }) => height !== null && refusal === null);
}

function updated(entry: Entry, position: LedgerPosition, nowMs: number): Entry {
  const { admin, state, expiresMs } = entry;
  const again = (changed: Entry) => (changed.isOpen ? updated(changed, position, nowMs) : changed);
  // The signature stays, so that the outcome still counts if a block took the transaction before the change.
  if (entry.isDelegated !== position.isDelegated)
    return state === "expired"
      ? { ...entry, isOpen: false }
      : {
          ...entry,
          state: "cancelled",
          reason: entry.isDelegated ? "not-delegated" : "signer-changed",
          isOpen: false,
        };
  if (admin !== null && admin.epoch !== position.epoch) return again(withoutAdmin(entry, "recovered"));
  if (admin !== null && admin.sequence <= position.adminSequence) {
    if (!position.isCurrent) return entry;
    return again(
      state === "expired" ? { ...entry, isOpen: false } : { ...entry, state: "overtaken", admin: null },
    );
  }
  if (admin !== null && !equalBytes(admin.key, position.gridAdminKey))
    return again(withoutAdmin(entry, "admin-key-changed"));
  if (admin === null && isPassed(entry, position))
    return position.isCurrent ? { ...entry, state: "overtaken", reason: null, isOpen: false } : entry;
  // Only the street's own blocks show that it did not take what it has fetched.
  if (expiresMs === null || (state === "fetched" ? position.settledUntilMs : nowMs) < expiresMs) return entry;
  return { ...entry, state: state === "overtaken" ? state : "expired", reason: null, isOpen: admin !== null };
}

/**
 * Returns the unfetched policies that follow one whose version the street has used for a policy of its own. Their
 * versions would be its next ones, but they would undo its change.
 */
function builtOnLostPolicy(open: readonly Entry[], position: LedgerPosition): readonly Entry[] {
  const policies = open.filter(({ kind }) => kind === "prices");
  if (!position.isCurrent || !policies.some((entry) => isPassed(entry, position))) return [];
  return policies.filter((entry) => !isPassed(entry, position) && entry.state !== "fetched");
}

function inSequence(entries: readonly Entry[], { adminSequence }: LedgerPosition): readonly Entry[] {
  const sequenceOf = ({ admin }: Entry) => admin?.sequence ?? 0;
  return entries
    .filter((entry) => entry.isOpen && sequenceOf(entry) > adminSequence)
    .sort((one, other) => sequenceOf(one) - sequenceOf(other));
}

function withoutAdmin(entry: Entry, reason: Reason): Entry {
  return entry.state === "expired"
    ? { ...entry, isOpen: false }
    : { ...entry, state: "signed", admin: null, reason };
}

function isPassed({ kind, content }: Entry, { numbers }: LedgerPosition): boolean {
  return numberOf(content) <= numbers[COUNTER_OF[kind]];
}

function obstacleOf({ kind, content, signerKey }: Entry, position: LedgerPosition): Reason | null {
  const key = kind === "deficit" ? position.supplierKey : position.regulatorKey;
  if (key === null || !equalBytes(key, signerKey)) return "signer-changed";
  return numberOf(content) === position.numbers[COUNTER_OF[kind]] + 1 ? null : "earlier-failed";
}

function afterTaking(
  { kind, content }: Entry,
  { numbers, supplierKey }: Pick<Queue, "numbers" | "supplierKey">,
): Pick<Queue, "numbers" | "supplierKey"> {
  return {
    numbers: { ...numbers, [COUNTER_OF[kind]]: numberOf(content) },
    supplierKey: "word" in content && content.word.kind === "supplier" ? content.word.key : supplierKey,
  };
}
