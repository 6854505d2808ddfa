/** The error codes, and the exit status of a command that fails with each of them. */
import { explain } from "../../agent/app/failures/failures.ts";
import { CODES, type CodeText } from "../../agent/codes/codes.ts";
import { AgentError } from "../../agent/core/errors.ts";
import type { Phrase, Surface } from "./surface.ts";

/**
 * Returns `code STORE_LOCKED` for each code, and `exit by STORE_LOCKED` if a command can fail with it. The table is
 * complete: test/unit/agent/codes checks that it lists exactly the codes that the sources raise.
 */
export function codePhrases(): Surface {
  const phrases = Object.entries<CodeText>(CODES).flatMap(([code, { exit }]): readonly Phrase[] => [
    [`code ${code}`, ""],
    ...(exit === undefined ? [] : [exitPhrase(code, new AgentError(code))]),
  ]);
  return Object.fromEntries([...phrases, exitPhrase("a fault of edso", new Error("unforeseen"))]);
}

function exitPhrase(name: string, failure: Error): Phrase {
  return [`exit by ${name}`, String(explain(failure).exit)];
}
