/** The options and error handling that the `edso vote` commands share. */

import { Command } from "commander";
import { ExplainedFailure } from "../../app/failures/failures.ts";
import { CODES, codeText } from "../../codes/codes.ts";
import { isAgentError } from "../../core/errors.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";

/** Options of a command that signs a member vote or a proposal for this household. */
export type MemberVoteFlags = AgentFlags & { readonly wait?: boolean };

export function memberVoteCommand(name: string, description: string): Command {
  return withAgentOptions(new Command(name), description).option("--wait", "wait until it is in a block");
}

/**
 * Awaits an API response, and rethrows a rejection under the ledger's own error code. A script can then
 * distinguish a late vote from a duplicate one.
 *
 * @throws ExplainedFailure
 */
export async function withLedgerErrorCode<Answer>(asked: Promise<Answer>): Promise<Answer> {
  try {
    return await asked;
  } catch (error) {
    if (!isAgentError(error) || error.code !== "API_REFUSED" || error.detail.status !== 409) throw error;
    const code = String(error.detail.apiCode);
    const known = codeText(code);
    if (known === null) throw error;
    throw new ExplainedFailure({
      exit: CODES.TRANSACTION_NO_EFFECT.exit,
      ...known,
      code,
      why: String(error.detail.reason),
    });
  }
}
