/**
 * `edso clock rewind`: rolls back the blocks that a site's only voter committed while its clock was ahead.
 */

import { statSync } from "node:fs";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import type { GatewayFlags } from "../../config/settings/configPath.ts";
import { readGenesisFile } from "../../config/stored/genesisFile.ts";
import type { SignedTransaction } from "../../core/ledger/state/transaction.ts";
import type { UnixMs } from "../../core/units.ts";
import type { LedgerEnd, RewindPlan } from "../../ports/rewind.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { placesOf } from "../shared/options/gatewayOption.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { wrapped } from "../shared/terminal/text.ts";

export type RewindFlags = GatewayFlags & { readonly time: string; readonly yes?: boolean };

/**
 * Shows what will be rolled back, asks for confirmation and rewinds the ledger. `nowMs` is the system time,
 * already checked against the user's watch.
 */
export async function rewindLedger(
  flags: RewindFlags,
  nowMs: UnixMs,
  dependencies: CliDependencies,
): Promise<void> {
  const { terminal, verify } = dependencies;
  const { dataDirectory, genesisFile } = placesOf(flags, dependencies);
  refuseOtherUser(dataDirectory);
  const context = await readGenesisFile(genesisFile, verify);
  const rewind = await dependencies.openRewind(dataDirectory, context, nowMs);
  try {
    terminal.out(wrapped(planText(rewind.plan), terminal.columns));
    if (!(await isConfirmed(terminal, "Rewind the ledger?", flags)))
      throw new AppError("REWIND_UNCONFIRMED", { why: "the answer was not yes" });
    // The rewound ledger may end weeks in the past, and the agent must not mistake that for another clock
    // jump.
    await dependencies.rememberClockSet(dataDirectory).catch((cause: NodeJS.ErrnoException) => {
      throw new AppError("CLI_FILE_UNWRITABLE", { path: dataDirectory, why: cause.message }, cause);
    });
    const copy = await rewind.apply();
    terminal.out(
      wrapped(
        `The ledger is back at block ${rewind.plan.to.height}. The removed data was moved to ${copy}\n` +
          "next: start the agent; energy since that block is settled from the meter registers\n",
        terminal.columns,
      ),
    );
  } finally {
    await rewind.close();
  }
}

function refuseOtherUser(dataDirectory: string): void {
  const uid = statSync(dataDirectory, { throwIfNoEntry: false })?.uid;
  if (uid !== undefined && uid !== process.getuid?.())
    throw usageError(
      `${dataDirectory} belongs to another user, whose agent could not open the new ledger`,
      "run the command as that user: sudo -u edso edso clock rewind …",
    );
}

function planText(plan: RewindPlan): string {
  const { from, to, isPruned, repeated, undone, unreadable, witnesses } = plan;
  const lineOf = (signed: SignedTransaction) => `  ${escapeControls(plan.describe(signed))}`;
  const listed = (title: string, all: readonly SignedTransaction[]) =>
    all.length === 0 ? [] : [title, ...all.map(lineOf)];
  const endText = ({ height, endMs }: LedgerEnd) =>
    `block ${height}, which ends at ${new Date(endMs).toISOString()}`;
  return [
    `The ledger is at ${endText(from)}.`,
    `It will be rolled back to ${endText(to)}. All later charges are removed.`,
    ...(isPruned
      ? [
          "The last block before the clock jump has been pruned. This is the newest state that the statement archives contain.",
        ]
      : []),
    ...listed("These transactions will be submitted again at the next start. Check their dates:", repeated),
    ...listed("These transactions will be undone. Enter any that you still need again:", undone),
    ...(unreadable > 0
      ? [
          `GridAdmin transactions in pruned blocks will also be undone (${unreadable}). Enter them again from your own records.`,
        ]
      : []),
    ...(witnesses.length > 0
      ? [
          `First stop and rewind these gateways without a vote, or they will bring the blocks back: ${witnesses.join(", ")}`,
        ]
      : []),
    "",
  ].join("\n");
}
