/** Prints a command's result, as JSON for a script or as text for a person. */
import type { TransactionView } from "../../../api/governance.ts";
import { escapeControls } from "../../../app/failures/escapeControls.ts";
import type { Terminal } from "./terminal.ts";
import { wrapped } from "./text.ts";

export function print<View>(
  flags: { readonly json?: boolean },
  { terminal }: { readonly terminal: Terminal },
  view: View,
  toText: (view: View) => string,
): void {
  terminal.out(flags.json === true ? `${JSON.stringify(view)}\n` : wrapped(toText(view), terminal.columns));
}

/** Reports a submitted transaction by its description, or by its kind if the agent gave none. */
export function waitingText({ kind, what, signer, sequence, id }: TransactionView): string {
  const whose = signer === "grid-admin" ? "the GridAdmin" : signer;
  const submitted =
    what === undefined
      ? `${kind} of ${whose} as transaction ${sequence}`
      : `transaction ${sequence} of ${whose}: ${escapeControls(what)}`;
  return `Submitted ${submitted}. It is waiting for a block.\nid  ${id}\n`;
}
