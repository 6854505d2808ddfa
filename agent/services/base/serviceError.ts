/**
 * Failures that stop a service and with it the agent. The process exits rather than continuing in a bad
 * state.
 */
import { AgentError } from "../../core/errors.ts";

/** Codes of {@link ServiceError}. */
export type ServiceErrorCode =
  | "LEDGER_DAMAGED"
  | "LEDGER_BEHIND_OUTBOX"
  | "LEDGER_GIVEN_UP"
  | "EPOCH_LEFT"
  | "EPOCH_OTHER_GENESIS"
  | "LEDGER_CONTRADICTS_OUTBOX"
  | "AGREEMENT_CERTIFIED_INVALID"
  | "GENESIS_REFUSED"
  | "MEMBER_NOT_ENROLLED"
  | "KEY_NOT_ENROLLED"
  | "METER_NOT_CONFIGURED"
  | "METER_OTHER"
  | "REWIND_NOT_AHEAD"
  | "REWIND_NO_STATE"
  | "REWIND_OTHER_VOTERS"
  | "VOTE_REFUSED"
  | "VOTE_NOT_DURABLE"
  | "KEY_CLONED"
  | "FRAMES_WAITING"
  | "PRICES_NOT_DURABLE"
  | "TRANSACTIONS_WAITING"
  | "TRANSACTION_NOT_DURABLE";

/** A failure of a service. */
export class ServiceError extends AgentError<ServiceErrorCode> {}
