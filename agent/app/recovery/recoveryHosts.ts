/** Lets an agent renounce its epoch and enter the next one within its own process, which needs no privileges. */

import { accessSync, constants } from "node:fs";
import { dirname } from "node:path";
import type { Config } from "../../config/settings/schema.ts";
import { recoveryNotesFile } from "../../config/stored/recoveryNotesFile.ts";
import { isAgentError } from "../../core/errors.ts";
import { encodeReport, type SignedReport } from "../../core/ledger/chain/recoveryReport.ts";
import { type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { MAX_GENESIS_FILE_BYTES } from "../../core/membership/genesisFile.ts";
import { replaceDurably } from "../../files/durableFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { RecoveryHost } from "../../ports/recovery.ts";
import { restartDelayMs } from "../settings/restartDelay.ts";

/** The operation of `edso recover renounce`. It opens the storage itself, so it fails while an agent has it open. */
type Renounce = (config: Config) => Promise<{ readonly signed: SignedReport }>;
type Run = { readonly context: LedgerContext; readonly clock: Clock; readonly onRestart: () => void };

/** Outlives the runs of one process, and renounces between two of them. */
export class RecoveryHosts {
  readonly #renounceEpoch: Renounce;
  /** The decision is never stored. After a crash, the next run decides again with what it knows then. */
  #coordinator: MemberId | null = null;
  #hasFailed = false;

  constructor(renounceEpoch: Renounce) {
    this.#renounceEpoch = renounceEpoch;
  }

  hostFor({ dataDirectory, genesisFile }: Config, { context, clock, onRestart }: Run): RecoveryHost {
    return {
      ...recoveryNotesFile(dataDirectory, newestEpoch(context).chainId),
      genesis: () => readInputFile(genesisFile, MAX_GENESIS_FILE_BYTES),
      install: (genesis) => replaceDurably(genesisFile, genesis),
      isAble: () => !this.#hasFailed && isWritable(dirname(genesisFile)),
      mayRestart: () => restartDelayMs(clock.nowMs(), context.genesis.intervalMs) === 0,
      restart: onRestart,
      renounce: (coordinator) => {
        this.#coordinator = coordinator;
        onRestart();
      },
    };
  }

  /**
   * Renounces the epoch if the last run has asked for that. Call it while no run is open.
   *
   * @throws StoreError `STORE_LOCKED`, after which it can be called again
   */
  async renounceIfAsked(config: Config, logger: Logger): Promise<void> {
    const coordinator = this.#coordinator;
    if (coordinator === null) return;

    try {
      const { signed } = await this.#renounceEpoch(config);
      const file = recoveryNotesFile(config.dataDirectory, signed.report.chainId);
      await file.keep({ ...file.notes(), report: { coordinator, encoded: encodeReport(signed) } });
      logger.info("recovery.renounced", { epoch: signed.report.epoch, height: signed.report.head.height });
    } catch (error) {
      if (isAgentError(error) && error.code === "STORE_LOCKED") throw error;
      // Metering must go on, and the next run must not end itself for the same attempt.
      this.#hasFailed = true;
      logger.error("recovery.failed", error);
    }
    this.#coordinator = null;
  }
}

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
