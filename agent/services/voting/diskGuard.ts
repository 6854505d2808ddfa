/**
 * Monitors the disk that stores votes, readings and the ledger. A gateway does not cast a vote that its disk
 * might fail to store.
 *
 * When free space is low, the load profile is deleted first. If that is not enough, or the disk is read-only,
 * the gateway stops voting but keeps metering, and resumes automatically once there is space.
 *
 * After a failed write the contents of the disk are unknown. The same process therefore reopens and verifies
 * everything once the disk looks healthy again.
 *
 * @source docs/reference/protocol/recovery.md, "Full, read-only and failing disks"
 */

import { backOff } from "../../base/backOff.ts";
import { onTick } from "../../base/ticks.ts";
import { DISK_ERROR_ADVICE } from "../../codes/advice.ts";
import { CODES } from "../../codes/codes.ts";
import { isAgentError } from "../../core/errors.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { DiskSpace, DiskStatus } from "../../ports/diskSpace.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Profile } from "../metering/profile.ts";
import type { Blocker, VotingBlockers } from "./votingBlockers.ts";

/** The dependencies of the disk guard. */
export type DiskGuardModules = {
  readonly disk: DiskSpace;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly blockers: Pick<VotingBlockers, "block" | "lift">;
  /** The least valuable data on the disk, which is deleted first. Null if there is none. */
  readonly spare: Pick<Profile, "drop" | "keepAgain"> | null;
  /**
   * Until this returns true, a ledger that was moved aside may be the only copy, so it is not deleted to free
   * space.
   */
  readonly isLedgerComplete: () => boolean;
  /**
   * The number of runs in this process that ended because a write failed. Each doubles the wait before the
   * next run.
   */
  readonly failedRuns: number;
  /** Requests a new run, which reopens and verifies all storage. */
  readonly onRenew: () => void;
};

const MIB = 1_048_576;
/**
 * No vote is cast with less free space than this, because the ledger's files may need some of it at any
 * moment.
 */
export const MIN_FREE_BYTES = 64 * MIB;
/**
 * Voting resumes at this much free space. It is above the minimum, so that voting does not switch on and off
 * repeatedly.
 */
export const RESUME_FREE_BYTES = 80 * MIB;
const CHECK_MS = 10_000;
/** The minimum time from a failed write to a new run. Each new run misses up to one interval of metering. */
const RENEW_MS = 60_000;
const MAX_DOUBLINGS = 6;

const FAILED_WRITES: readonly string[] = ["STORE_WRITE", "STORE_READ", "JOURNAL_WRITE", "VOTE_NOT_DURABLE"];

type Trouble = Blocker & { readonly code: "DISK_SPACE_LOW" | "DISK_READ_ONLY" | "DISK_UNREADABLE" };

/**
 * Returns true for an error from a failed disk operation, after which the contents of the disk are unknown
 * until they are read again.
 */
export function isDiskFailure(error: unknown): boolean {
  return isAgentError(error) && FAILED_WRITES.includes(error.code);
}

/** Monitors one disk. */
export class DiskGuard {
  readonly #modules: DiskGuardModules;
  #cancel: Cancel = () => {};
  #isStopped = false;
  #trouble: Trouble | null = null;
  #failedAtMs: number | null = null;
  #isSpareDropped = false;

  constructor(modules: DiskGuardModules) {
    this.#modules = modules;
  }

  /** Checks the disk once before it returns, and then every few seconds. */
  async start(): Promise<void> {
    await this.#check();
    if (this.#isStopped) return;
    this.#cancel = onTick(this.#modules.clock, CHECK_MS, () => void this.start());
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancel();
  }

  /** Stops voting for the rest of this run, after an error for which {@link isDiskFailure} is true. */
  noteFailure(error: unknown): void {
    if (this.#failedAtMs !== null) return;
    const { clock, logger, blockers } = this.#modules;
    this.#failedAtMs = clock.monotonicMs();
    const code = isAgentError(error) ? error.code : "STORE_WRITE";
    const text = error instanceof Error ? error.message : String(error);
    blockers.block("disk", {
      code,
      because: () => `the disk failed to store data: ${text}`,
      next: DISK_ERROR_ADVICE,
    });
    logger.error("disk.failed", error);
  }

  async #check(): Promise<void> {
    let check = await this.#see();
    if (this.#isStopped) return;
    if (this.#isSpareDropped) this.#keepSpare(check);
    else if (troubleOf(check, false)?.code === "DISK_SPACE_LOW" && (await this.#dropSpare()))
      check = await this.#see();
    if (this.#isStopped) return;
    const trouble = troubleOf(check, this.#trouble !== null);
    if (trouble !== null) await this.#blockVoting(trouble);
    else if (this.#trouble !== null) this.#end();
    if (trouble === null && this.#isRenewalDue()) this.#renew();
  }

  #see(): Promise<DiskStatus | Error | null> {
    return this.#modules.disk.status().catch((error: unknown) => (error instanceof Error ? error : null));
  }

  /** Deletes the load profile. Returns false if that freed nothing. */
  async #dropSpare(): Promise<boolean> {
    const { spare, logger } = this.#modules;
    if (spare === null) return false;
    this.#isSpareDropped = true;
    const freedBytes = await spare.drop().catch(() => 0);
    logger.warn("profile.dropped", { freedBytes });
    return freedBytes > 0;
  }

  #keepSpare(check: DiskStatus | Error | null): void {
    if (troubleOf(check, true) !== null) return;
    this.#isSpareDropped = false;
    this.#modules.spare?.keepAgain();
    this.#modules.logger.info("profile.kept-again");
  }

  async #blockVoting(trouble: Trouble): Promise<void> {
    const { blockers, logger, disk, isLedgerComplete } = this.#modules;
    const isNew = this.#trouble?.code !== trouble.code;
    this.#trouble = trouble;
    if (this.#failedAtMs === null) blockers.block("disk", trouble);
    if (isNew) logger.warn("disk.trouble", { code: trouble.code, because: trouble.because() });
    if (trouble.code !== "DISK_SPACE_LOW" || !isLedgerComplete()) return;
    const freedBytes = await disk.freeUpSpace().catch(() => 0);
    if (freedBytes > 0) logger.info("disk.room-made", { freedBytes });
  }

  #end(): void {
    const { blockers, logger } = this.#modules;
    logger.info("disk.well", { was: this.#trouble?.code ?? null });
    this.#trouble = null;
    if (this.#failedAtMs === null) blockers.lift("disk");
  }

  #isRenewalDue(): boolean {
    if (this.#failedAtMs === null) return false;
    const { clock, failedRuns } = this.#modules;
    const waitMs = backOff(Math.min(failedRuns, MAX_DOUBLINGS), RENEW_MS);
    return clock.monotonicMs() - this.#failedAtMs >= waitMs;
  }

  #renew(): void {
    this.stop();
    this.#modules.onRenew();
  }
}

function troubleOf(check: DiskStatus | Error | null, isInTrouble: boolean): Trouble | null {
  if (check === null || check instanceof Error) {
    const because = `the disk could not be checked: ${check?.message ?? "unknown error"}`;
    return { code: "DISK_UNREADABLE", because: () => because, next: DISK_ERROR_ADVICE };
  }
  if (!check.isWritable) {
    const because = CODES.DISK_READ_ONLY.what;
    return { code: "DISK_READ_ONLY", because: () => because, next: DISK_ERROR_ADVICE };
  }
  if (check.freeBytes >= (isInTrouble ? RESUME_FREE_BYTES : MIN_FREE_BYTES)) return null;
  const because = `only ${mib(check.freeBytes)} MiB are free on the disk, below the minimum of ${mib(MIN_FREE_BYTES)} MiB`;
  return { code: "DISK_SPACE_LOW", because: () => because, next: CODES.DISK_SPACE_LOW.next };
}

function mib(bytes: number): number {
  return Math.floor(bytes / MIB);
}
