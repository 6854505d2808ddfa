/** What all commands of `edso vote` share. */
import { Command } from "commander";
import { CODES, codeText } from "../../codes/codes.ts";
import { isAgentError } from "../../core/errors.ts";
import { ToldFailure } from "../failures/failures.ts";
import { type AskFlags, asking } from "../options/gatewayOption.ts";

/** Options of a command that signs this household's word. */
export type WordFlags = AskFlags & { readonly wait?: boolean };

export function wordCommand(name: string, description: string): Command {
  return asking(new Command(name), description).option("--wait", "until a block has it");
}

/** @returns the answer @throws ToldFailure with the street's own code, so that a script tells a late vote from a second one */
export async function byOwnCode<Answer>(asked: Promise<Answer>): Promise<Answer> {
  try {
    return await asked;
  } catch (error) {
    if (!isAgentError(error) || error.code !== "API_REFUSED" || error.detail.status !== 409) throw error;
    const code = String(error.detail.apiCode);
    const known = codeText(code);
    if (known === null) throw error;
    throw new ToldFailure({
      exit: CODES.TRANSACTION_NO_EFFECT.exit,
      ...known,
      code,
      why: String(error.detail.reason),
    });
  }
}
