/**
 * Runs one street and cuts its power repeatedly. After each cut, every gateway on the disk image is checked. From time
 * to time the street itself restarts from an image, as after a real power cut.
 */
import { copyFile, mkdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { pause } from "../../../agent/cli/shared/terminal/terminal.ts";
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";
import { Acknowledged, type Told } from "./acknowledged.ts";
import type { CheckOrder, CheckReport } from "./checker.ts";
import type { Checker, Checkers } from "./checkerProcess.ts";
import { Listener, type ListenerKeys, listenerKeys } from "./listener.ts";
import { PowercutStreet } from "./powercutStreet.ts";
import { type MadeCut, RecordedDevice } from "./recordedDevice.ts";
import { CUT_MODELS, type CutModel } from "./recordedDisk.ts";

/** The street restarts from an image after this many cuts. */
const CUTS_PER_LIFE = 20;
/**
 * The largest number of disk events before a cut. It is more than one interval has, so a cut can hit any moment of an
 * interval.
 */
const MOST_EVENTS = 70;
/** An idle disk is cut after this time, which is longer than an interval. */
const IDLE_MS = 2_500;
/** The time allowed after a start for every gateway to report a new block. */
const UP_LIMIT_MS = 90_000;
const POLL_MS = 50;

/** The statistics and faults of one street. */
export type StreetResult = {
  readonly cuts: number;
  readonly cutsByModel: Readonly<Record<CutModel, number>>;
  /** The number of cuts that happened while writes were unflushed. */
  readonly cutsInFlight: number;
  /** How often the street's real processes restarted from an image. */
  readonly restarts: number;
  /** The number of announcements that were looked for after a cut, summed over all cuts. */
  readonly looked: Readonly<Record<Told["kind"], number>>;
  readonly checkMs: number;
  readonly faults: readonly string[];
};

/** The parameters of one street. */
export type StreetSpec = {
  readonly seed: number;
  readonly cuts: number;
  readonly program: string;
  /** The working directory, which is in memory if there is enough space. */
  readonly directory: string;
  readonly checkers: Checkers;
  readonly signal: AbortSignal;
  readonly note: (text: string) => void;
};

/** Runs the street and returns its result. It stops early at the first cut with a fault. */
export async function cutStreet(spec: StreetSpec): Promise<StreetResult> {
  const run = new StreetRun(spec);
  try {
    await run.layOut();
    await run.cutAll();
    return run.result();
  } finally {
    await run.close();
  }
}

/** An image, and what had been announced before it was taken. */
type TakenCut = {
  readonly index: number;
  readonly model: CutModel;
  readonly cut: MadeCut;
  readonly told: readonly Told[];
  readonly imagePath: string;
};

class StreetRun {
  readonly #spec: StreetSpec;
  readonly #draw: () => number;
  readonly #told = new Acknowledged();
  readonly #faults: string[] = [];
  readonly #looked = { vote: 0, reading: 0, transaction: 0, block: 0 };
  readonly #byModel = Object.fromEntries(CUT_MODELS.map((model) => [model, 0])) as Record<CutModel, number>;
  #counts = { cuts: 0, cutsInFlight: 0, restarts: 0, checkMs: 0 };
  #device: RecordedDevice | null = null;
  #street: PowercutStreet | null = null;
  #listener: Listener | null = null;
  #keys: ListenerKeys | null = null;
  readonly #checking = new Set<Promise<void>>();
  #heightsAtStart: ReadonlyMap<string, number> = new Map();
  #startedMs = 0;

  constructor(spec: StreetSpec) {
    this.#spec = spec;
    this.#draw = seededRandom(spec.seed, 8);
  }

  async layOut(): Promise<void> {
    const { directory, seed, program } = this.#spec;
    await mkdir(directory, { recursive: true });
    this.#device = await RecordedDevice.start(directory, null, seed);
    const dataDir = join(this.#device.mountPoint, "street");
    this.#street = await PowercutStreet.layOut({
      dataDir,
      logs: join(directory, "logs"),
      seed: String(seed),
      command: () => [process.execPath, program],
    });
    this.#keys = await listenerKeys(this.#street.listener);
  }

  async cutAll(): Promise<void> {
    await this.#begin();
    for (let index = 1; index <= this.#spec.cuts && this.#faults.length === 0; index += 1) {
      this.#spec.signal.throwIfAborted();
      const goesOn = index % CUTS_PER_LIFE === 0 && index < this.#spec.cuts;
      if (goesOn) await this.#untilUp();
      await this.#cutOnce(index, goesOn);
      this.#faults.push(...this.#told.contradictions, ...(this.#street?.ends() ?? []));
    }
    await Promise.all(this.#checking);
    if (this.#faults.length === 0) await this.#untilUp();
  }

  result(): StreetResult {
    return { ...this.#counts, cutsByModel: this.#byModel, looked: this.#looked, faults: this.#faults };
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#checking);
    await this.#listener?.stop();
    await this.#street?.close();
    await this.#device?.stop();
    if (this.#faults.length === 0) await rm(this.#spec.directory, { recursive: true, force: true });
  }

  async #begin(): Promise<void> {
    if (this.#street === null || this.#keys === null) throw new Error("the street is not laid out");
    this.#heightsAtStart = new Map(
      this.#street.gateways.map(({ member }) => [member, this.#told.heightOf(member)]),
    );
    this.#startedMs = performance.now();
    this.#street.start();
    this.#listener = new Listener(this.#street, this.#keys, this.#told);
    await this.#listener.start();
  }

  /** Makes one cut while earlier cuts are still being checked. */
  async #cutOnce(index: number, goesOn: boolean): Promise<void> {
    const model = CUT_MODELS[Math.floor(this.#draw() * CUT_MODELS.length)] ?? "kept";
    const afterEvents = 1 + Math.floor(this.#draw() * MOST_EVENTS);
    const seed = Math.floor(this.#draw() * 2 ** 31);
    const imagePath = join(this.#spec.directory, `cut-${index}.img`);
    if (this.#device === null) throw new Error("there is no device");
    const cut = await this.#device.cut({ afterEvents, latestMs: IDLE_MS, model, seed, imagePath });
    const nextPath = join(this.#spec.directory, "next.img");
    if (goesOn) {
      await this.#stopStreet();
      await copyFile(imagePath, nextPath);
    }
    const told = this.#told.before(BigInt(cut.atNs));
    const checker = await this.#spec.checkers.free();
    const checking = this.#check({ index, model, cut, told, imagePath }, checker)
      .catch((error: unknown) => void this.#faults.push(`cut ${index} cannot be looked at: ${error}`))
      .finally(() => this.#checking.delete(checking));
    this.#checking.add(checking);
    if (!goesOn) return;
    await Promise.all(this.#checking);
    if (this.#faults.length === 0) await this.#goOn(BigInt(cut.atNs), nextPath);
  }

  async #check({ index, model, cut, told, imagePath }: TakenCut, checker: Checker): Promise<void> {
    const gateways = (this.#street?.gateways ?? []).map(({ place, member }) => {
      const own = toldBy(told, member);
      for (const { kind } of own) this.#looked[kind] += 1;
      return { name: place.household.name, member, told: own };
    });
    const mountPoint = imagePath.replace(/\.img$/, "");
    const order: CheckOrder = { imagePath, mountPoint, gateways };
    const report: CheckReport = await checker
      .check(order)
      .finally(() => this.#spec.checkers.release(checker));
    this.#counts.cuts += 1;
    this.#counts.cutsInFlight += cut.unflushedWrites > 0 ? 1 : 0;
    this.#counts.checkMs += report.tookMs;
    this.#byModel[model] += 1;
    const where = `cut ${index} of seed ${this.#spec.seed} (${model}, at ${cut.at})`;
    this.#faults.push(...report.faults.map((fault) => `${where}: ${fault}`));
    const { unflushedWrites, keptSectors, unflushedSectors } = cut;
    const heights = gateways.map(({ member }) => this.#told.heightOf(member)).join(" ");
    this.#spec.note(
      `${where}: ${unflushedWrites} unflushed writes, kept ${keptSectors} of ${unflushedSectors} sectors; heights ${heights}; ${Math.round(report.tookMs)} ms`,
    );
  }

  async #stopStreet(): Promise<void> {
    await this.#street?.kill();
    await this.#listener?.stop();
    this.#listener = null;
  }

  /** Restarts the street from the image, and forgets what it announced after the cut. */
  async #goOn(atNs: bigint, imagePath: string): Promise<void> {
    this.#told.forgetAfter(atNs);
    await this.#device?.stop();
    this.#device = await RecordedDevice.start(this.#spec.directory, imagePath, this.#spec.seed);
    await this.#begin();
    this.#counts.restarts += 1;
  }

  /** Waits until every gateway has reported a new block since the last start. A timeout is a fault. */
  async #untilUp(): Promise<void> {
    const isUp = () =>
      [...this.#heightsAtStart].every(([member, height]) => this.#told.heightOf(member) > height);
    while (!isUp()) {
      if (performance.now() - this.#startedMs > UP_LIMIT_MS) {
        this.#faults.push(
          `the street did not commit within ${UP_LIMIT_MS} ms of start ${this.#counts.restarts + 1}`,
        );
        return;
      }
      await pause(POLL_MS, this.#spec.signal);
    }
  }
}

/** Returns a member's announcements, without the votes at old heights, which a later block has made obsolete. */
function toldBy(told: readonly Told[], member: string): readonly Told[] {
  const own = told.filter((one) => one.member === member);
  const heights = own.map((one) => (one.kind === "vote" ? one.height : 0));
  const lowest = Math.max(0, ...heights) - 1;
  return own.filter((one) => one.kind !== "vote" || one.height >= lowest);
}
