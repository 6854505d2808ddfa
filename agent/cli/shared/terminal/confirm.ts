/** Asks the user to confirm a step. */

import type { Terminal } from "./terminal.ts";

/** `yes` answers in advance. With `json`, a script runs the command, so nobody is asked. */
export type ConfirmFlags = { readonly yes?: boolean | undefined; readonly json?: boolean | undefined };

export async function isConfirmed(
  terminal: Terminal,
  question: string,
  { yes, json }: ConfirmFlags = {},
): Promise<boolean> {
  if (yes === true || json === true) return yes === true;
  return isYes((await terminal.ask(`${question} [y/N] `, "shown")).text);
}

export function isYes(answer: string): boolean {
  return /^(y|yes|j|ja)$/i.test(answer.trim());
}
