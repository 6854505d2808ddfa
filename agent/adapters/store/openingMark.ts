/**
 * Detects a ledger that crashes the process. A mark next to the directory counts the processes that have
 * ended with the ledger open since the machine booted.
 *
 * The count alone proves nothing, because the memory limit, the watchdog or an operator may have killed those
 * processes. It only decides when the ledger is read in a child process, and the result of that read decides
 * whether it is damaged.
 */
import { readFile, rm, writeFile } from "node:fs/promises";
import type { StartProgress } from "../../ports/startProgress.ts";
import { QUARANTINE_FIX, StoreError } from "./storeError.ts";
import { makeTrialCopy, removeTrialCopy } from "./tableCopies.ts";
import { type TrialResult, trialRead } from "./trialRead.ts";

/**
 * The number of processes that ended with the ledger open (`all`), and how many of the most recent ones ended
 * before they began to work (`early`).
 */
export type Ended = { readonly all: number; readonly early: number };

/**
 * A random id that is generated at each boot.
 *
 * @source Linux, Documentation/admin-guide/sysctl/kernel.rst, "random": drawn at each start of the machine
 */
const BOOT_ID_FILE = "/proc/sys/kernel/random/boot_id";
/** After this many processes have ended with the database open, a child process reads it. */
const MAX_ENDED = 3;
/** Suffix that is appended to the directory's name to form the mark's name. */
const MARK = ".opening";
/** Only a child that hangs needs longer than this. */
const LIMIT_BESIDE_AGENT_MS = 3_600_000;

/**
 * Records that a ledger is about to be opened. If the most recent processes all ended before they began to
 * work, a child process reads the ledger first.
 *
 * @throws StoreError `STORE_DAMAGED` if LevelDB cannot read the ledger, `STORE_WRITE`, and whatever
 *   `progress.note` throws
 */
export async function startCrashWatch(directory: string, progress?: StartProgress): Promise<CrashWatch> {
  const unwritable = (cause: unknown): never => {
    const fix =
      "check the free space and the directory's owner; if `dmesg` shows that the SD card has become read-only, replace the card";
    throw new StoreError("STORE_WRITE", { directory, fix }, cause);
  };

  const bootId = await bootIdOfMachine();
  const ended = await markOpening(directory, bootId).catch(unwritable);
  if (ended.early < MAX_ENDED) return new CrashWatch(directory, bootId, ended.all);

  // If the ledger is what ended those processes, it now ends only the child, and this process can report it.
  const trial = await trialRead(directory, {
    signal: progress?.stopping,
    onEntries: (count) => progress?.stopping.aborted || progress?.note("trial-read", count),
  });
  await clearOpening(directory).catch(unwritable);
  progress?.note("opening");
  if (trial.kind === "damaged") throw damagedBy(directory, trial.reason);

  await markOpening(directory, bootId).catch(unwritable);
  return new CrashWatch(directory, bootId, 0);
}

/**
 * Maintains the mark of one open ledger. Damage in an old table crashes the process only when the audit or a
 * command reads it, long after the start. After several such crashes, a child process reads the ledger while
 * the agent keeps running.
 */
export class CrashWatch {
  readonly #directory: string;
  readonly #bootId: string;
  readonly #closing = new AbortController();
  #ended: number;
  #isCleared = false;
  #working: Promise<void> | null = null;
  #damage: StoreError | null = null;
  #onDamage: (error: StoreError) => void = () => {};

  constructor(directory: string, bootId: string, ended: number) {
    this.#directory = directory;
    this.#bootId = bootId;
    this.#ended = ended;
  }

  /** Throws StoreError `STORE_DAMAGED` if the child process has found damage. */
  refuseIfDamaged(): void {
    if (this.#damage !== null) throw this.#damage;
  }

  /**
   * Like {@link noteWorking}, but also reports damage to `onDamage` immediately. An agent that commits no
   * block may not read one either, and would otherwise never notice.
   */
  noteStarted(onDamage: (error: StoreError) => void): Promise<void> {
    this.#onDamage = onDamage;
    return this.noteWorking();
  }

  /**
   * Records that this process, which holds the ledger's lock, has begun to work. It does not wait for a child
   * process.
   */
  async noteWorking(): Promise<void> {
    if (this.#working !== null || this.#closing.signal.aborted) return;
    const needsTrial = this.#ended >= MAX_ENDED;
    // Until the child has finished, a crash still counts as early, so that repeated crashes lead to a trial
    // read before the start.
    this.#working = (needsTrial ? this.#trial() : Promise.resolve()).then(() => this.#settle());
    if (!needsTrial) await this.#working;
  }

  /** Ends the child process. Call it before the lock is released. */
  async stop(): Promise<void> {
    this.#closing.abort();
    await this.#working;
  }

  /**
   * Removes the mark after the ledger is closed. A second call does nothing, because the mark may belong to
   * another opening by then.
   */
  async clear(): Promise<void> {
    if (!this.#isCleared) await clearOpening(this.#directory);
    this.#isCleared = true;
  }

  async #trial(): Promise<void> {
    const copy = makeTrialCopy(this.#directory);
    const limits = { limitMs: LIMIT_BESIDE_AGENT_MS, signal: this.#closing.signal };
    const trial: TrialResult = copy === null ? { kind: "unknown" } : await trialRead(copy, limits);
    if (trial.kind === "damaged") this.#damage = damagedBy(this.#directory, trial.reason);
    else this.#ended = 0;
  }

  async #settle(): Promise<void> {
    removeTrialCopy(this.#directory);
    if (this.#damage !== null) return this.#onDamage(this.#damage);
    // If the write fails, the older mark remains and causes a trial read a little sooner.
    await writeMark(this.#directory, this.#bootId, { early: 0, all: this.#ended + 1 }).catch(() => {});
  }
}

/**
 * Adds this process to the counts in the mark of the ledger in `directory`, and returns the previous counts.
 * File system errors are passed on.
 */
export async function markOpening(directory: string, bootId: string): Promise<Ended> {
  const [markedBoot, ...counts] = (await readFile(markOf(directory), "utf8").catch(() => "")).split(" ");
  const [early = 0, all = early] =
    markedBoot === bootId ? counts.map((count) => (/^\d{1,6}$/.test(count) ? Number(count) : 0)) : [];
  await writeMark(directory, bootId, { early: early + 1, all: all + 1 });
  return { early, all };
}

/** Removes the mark of a ledger that was closed or moved aside. */
export async function clearOpening(directory: string): Promise<void> {
  await rm(markOf(directory), { force: true });
}

/** Checks whether a name in the data directory is a ledger's mark rather than a ledger. */
export function isMark(name: string): boolean {
  return name.endsWith(MARK);
}

/**
 * Writes the mark without syncing, because it must survive a crash but not a power cut.
 */
function writeMark(directory: string, bootId: string, { early, all }: Ended): Promise<void> {
  return writeFile(markOf(directory), `${bootId} ${early} ${all}`);
}

function damagedBy(directory: string, reason: string): StoreError {
  return new StoreError("STORE_DAMAGED", { directory, reason, fix: QUARANTINE_FIX });
}

/** Returns the boot id, or a constant if the system does not provide one. */
async function bootIdOfMachine(): Promise<string> {
  return (await readFile(BOOT_ID_FILE, "utf8").catch(() => "unknown")).trim();
}

function markOf(directory: string): string {
  return `${directory}${MARK}`;
}
