/** Shared code for the commands that change a site's gateway while its agent is stopped. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { AppError } from "../../app/failures/appError.ts";
import { headState } from "../../app/ledger/reader/states.ts";
import { sourceOfStore } from "../../app/ledger/source.ts";
import { SITE_ADMIN_KEYS } from "../../config/stored/siteFiles.ts";
import { isAgentError } from "../../core/errors.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { CliDependencies } from "../shared/dependencies.ts";

export const ADMIN_KEYS_OPTION = [
  "--admin-keys <dir>",
  `directory with the GridAdmin's keys (default: ${SITE_ADMIN_KEYS} in the data directory)`,
] as const;

/**
 * Calls `act` with the state after the newest block. The ledger stays locked meanwhile, so that no agent can
 * start on it.
 *
 * @throws AppError `SITE_AGENT_RUNS`, `LEDGER_DAMAGED`
 */
export async function withHeadState(
  dataDirectory: string,
  context: LedgerContext,
  dependencies: CliDependencies,
  act: (state: LedgerState) => Promise<void>,
): Promise<void> {
  if (!existsSync(join(dataDirectory, "ledger"))) return act(genesisState(context));
  const reader = await dependencies.openLedger(dataDirectory).catch(rethrowAsRunning);
  try {
    await act(await headState({ source: sourceOfStore(reader), context }));
  } finally {
    await reader.close();
  }
}

/** Rethrows an error from opening the ledger. A locked store is reported as a running agent. */
export function rethrowAsRunning(error: unknown): never {
  throw isAgentError(error) && error.code === "STORE_LOCKED" ? new AppError("SITE_AGENT_RUNS") : error;
}
