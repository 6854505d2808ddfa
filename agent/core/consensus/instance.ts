/**
 * The pure state machine that agrees on one block. Begin here to read this folder.
 *
 * Every gateway can recompute a block, so no vote is needed to find out whether it is correct. But the gateways
 * may have received different readings, and fewer than a third of the voters may crash or lie. They must still
 * store the same block at each height, and never take one back.
 *
 * The method is QBFT. A height runs in rounds, and each round has one proposer, the DSO:
 *
 * 1. The DSO proposes a block, and each voter that finds it valid sends PREPARE (`proposal.ts`).
 * 2. A voter with a quorum of PREPAREs sends COMMIT. A quorum of COMMITs from one round decides the block
 *    (`decision.ts`).
 * 3. If the block is invalid or late, the voters send ROUND_CHANGE with the last block that they prepared
 *    (`roundChange.ts`), and the next candidate takes office (`candidates.ts`).
 * 4. The new DSO must propose the latest of those blocks again (`justification.ts`). Any two quorums share an
 *    honest voter, so no later round can replace a block that may have been decided.
 *
 * The inputs are messages, timeouts and the results of earlier requests. The outputs are data that describes
 * actions, which the service performs in order. The machine orders opaque hashes and knows nothing about the
 * contents of a block.
 *
 * The safety rules of an honest voter are marked where they are enforced: S1 and S2 in `step.ts` (`sendVote`),
 * S3 in `proposal.ts` (`refusalOfProposal`), and S4 in `decision.ts` (`tryCommit`). The code that starts
 * instances must enforce S5: vote at a height only after the previous height is durably committed.
 *
 * @source EEA QBFT v1; docs/reference/protocol/consensus.md, "Deciding a block"
 */
import type { Hash } from "../hash.ts";
import { round } from "../units.ts";
import { dsoOf } from "./candidates.ts";
import { isPreparedClaim } from "./certificate.ts";
import { onCommit, tryCommit, tryDecide } from "./decision.ts";
import {
  type InstanceConfig,
  type InstanceInput,
  type InstanceOutput,
  type InstanceState,
  type MessageRefusal,
  NEW_ROUND,
} from "./instanceState.ts";
import { NO_ITEMS } from "./item.ts";
import { validatePreparedClaim } from "./justification.ts";
import { type Message, senderOf } from "./message.ts";
import { onBuilt, onProposal, onValidated, refusalOfProposal, requestValidation } from "./proposal.ts";
import { enterRound, onBegin, onLacking, onRoundChange, onTimeout, tryTakeOffice } from "./roundChange.ts";
import { emit, rememberBody, type Step, update } from "./step.ts";
import { emptyKeeper, type KeptVote, keepVote } from "./voteKeeper.ts";

/**
 * Returns the initial state of a height: round 0, not yet begun. By rule S5, the previous height must already
 * be durably committed.
 */
export function startInstance(config: InstanceConfig): InstanceState {
  return {
    config,
    hasBegun: false,
    named: NO_ITEMS,
    round: round(0),
    ...NEW_ROUND,
    prepared: null,
    keeper: emptyKeeper(config.height, config.voters),
    roundOfVoter: new Map(),
    bodies: new Map(),
    bodiesWanted: new Set(),
    certificate: null,
    isDecided: false,
  };
}

/**
 * Turns a voter's state into an observer's. An observer sends no more votes, but still follows and decides.
 */
export function withoutVote(state: InstanceState): InstanceState {
  return { ...state, config: { ...state.config, isVoter: false }, isTimerSet: false, building: null };
}

/**
 * Applies one input without modifying `state`.
 *
 * @param input must be verified as described at {@link InstanceInput}
 * @returns the new state, and the actions to perform in order
 */
export function apply(
  state: InstanceState,
  input: InstanceInput,
): { readonly state: InstanceState; readonly outputs: readonly InstanceOutput[] } {
  const step: Step = { state, outputs: [] };
  perform(step, input);
  return { state: step.state, outputs: step.outputs };
}

function perform(step: Step, input: InstanceInput): void {
  // A decided height needs no more timers or blocks, but a late message can still prove an equivocation.
  if (step.state.isDecided && input.kind !== "message") return;

  switch (input.kind) {
    case "message":
      onMessage(step, input.message);
      break;
    case "begin":
      onBegin(step, input.named ?? NO_ITEMS);
      // A proposal that was judged too early is validated again, because the grace period has now passed.
      requestValidation(step);
      break;
    case "built":
      onBuilt(step, input);
      break;
    case "judged":
      onValidated(step, input);
      break;
    case "lacking":
      onLacking(step, input.round, input.items);
      break;
    case "timeout":
      onTimeout(step, input.round);
      break;
    case "skip":
      if (step.state.round < input.round) enterRound(step, input.round, "jump", "after a restore");
      break;
    case "body":
      onBody(step, input.blockHash, input.body);
      break;
    default:
      input satisfies never;
  }
}

function onMessage(step: Step, message: Message): void {
  const refusal = refusalOf(step.state.config, message);
  if (refusal !== null) {
    refuse(step, refusal, message);
    return;
  }

  // A message is stored even after the decision, because storing it is what detects an equivocation.
  if (!keep(step, message) || step.state.isDecided) return;

  switch (message.kind) {
    case "proposal":
      onKeptProposal(step, message);
      break;
    case "prepare":
      tryCommit(step);
      break;
    case "commit":
      onCommit(step, message.round, message.blockHash);
      break;
    case "round-change":
      onRoundChange(step, message);
      break;
    default:
      message satisfies never;
  }
}

function onKeptProposal(step: Step, proposal: Extract<Message, { kind: "proposal" }>): void {
  const { blockHash, body } = proposal;
  const isNewBody = body !== null && !step.state.bodies.has(blockHash);
  if (isNewBody) rememberBody(step, blockHash, body);
  tryDecide(step);
  if (step.state.isDecided) return;
  onProposal(step, proposal);
  // Even a proposal of an earlier round can supply the body of a block that is being proposed again.
  if (isNewBody) continueWithBody(step);
}

function onBody(step: Step, blockHash: Hash, body: Uint8Array): void {
  if (!step.state.bodiesWanted.has(blockHash)) return;
  rememberBody(step, blockHash, body);
  tryDecide(step);
  if (!step.state.isDecided) continueWithBody(step);
}

/**
 * Retries the steps that may have been waiting for a body: validating a block, sending the COMMIT after a
 * restart, and proposing a prepared block again.
 */
function continueWithBody(step: Step): void {
  requestValidation(step);
  tryCommit(step);
  tryTakeOffice(step);
}

/**
 * Returns the reason to refuse a message before it is stored, or null. Its signatures are already verified.
 */
function refusalOf(config: InstanceConfig, message: Message): MessageRefusal | null {
  if (message.height !== config.height) return "WRONG_HEIGHT";
  if (!config.voters.includes(senderOf(message))) return "UNKNOWN_VOTER";
  if (message.kind === "proposal") return refusalOfProposal(config, message);
  if (message.kind === "round-change") {
    if (message.round === 0 || !isPreparedClaim(message, message.round)) return "BAD_ROUND_CHANGE";
    if (message.candidate !== dsoOf(config.candidates, message.round)) return "WRONG_CANDIDATE";
    const claim = validatePreparedClaim(message, message.height, message.prepared);
    return claim.kind === "accept" ? null : "BAD_ROUND_CHANGE";
  }
  return null;
}

/** Stores the signed part of a message. Returns false if the message needs no further processing. */
function keep(step: Step, message: Message): boolean {
  const { keeper, outcome } = keepVote(step.state.keeper, keptPartOf(message));
  update(step, { keeper });
  switch (outcome.kind) {
    case "kept":
      return true;
    case "duplicate":
      // The first copy of a proposal may have come without its body.
      return message.kind === "proposal";
    case "equivocation":
      emit(step, outcome);
      return false;
    case "refused":
      refuse(step, outcome.code, message);
      return false;
    default:
      return outcome satisfies never;
  }
}

function keptPartOf(message: Message): KeptVote {
  if (message.kind !== "proposal") return message;
  const { body: _body, justification: _justification, ...header } = message;
  return header;
}

function refuse(step: Step, code: MessageRefusal, message: Message): void {
  emit(step, { kind: "refused", code, from: senderOf(message) });
}
