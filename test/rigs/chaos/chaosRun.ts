/** The parts that all scenarios share: a watched street, the measurements during the run, and the final checks. */

import { open } from "node:fs/promises";
import { join } from "node:path";
import { pause } from "../../../agent/cli/shared/terminal/terminal.ts";
import type { Roster } from "../../../agent/core/membership/roster.ts";
import { streetAt } from "../../support/storage/streetAt.ts";
import { UNTIMED_LIMIT_MS } from "../rig.ts";
import type { ChaosStreet } from "./chaosStreet.ts";
import { areAllVoting, growthCheck, haveOneHead, inTimeCheck } from "./checks.ts";
import { CommitWatch, type ToldCommit, untilStatuses } from "./commitWatch.ts";
import { type Evidence, readEvidence } from "./evidence.ts";
import { chainFaults, longestChain, readingFaults, takenBack, unsettledReadings } from "./evidenceChecks.ts";
import type { GatewayProcess, UnaskedEnd } from "./gatewayProcess.ts";
import { IN_TIME_INTERVALS, type IntervalFigures, intervalFigures } from "./intervalFigures.ts";
import { complaints, damagedLedgers } from "./logSummary.ts";
import type { ChaosOptions } from "./options.ts";
import { type ProcessFigures, processFigures } from "./processFigures.ts";
import { edso } from "./program.ts";
import { type ChaosReport, type Check, faultCheck, type GatewayFigures } from "./report.ts";

/** The time allowed for each gateway to answer after its first start. */
const START_LIMIT_MS = 20_000;
/** After an unexpected exit, a gateway is restarted after `pauseMs`, at most `most` times. */
const RESCUE = { pauseMs: 1_000, most: 5 } as const;

/** Owns one street from its first start to its last check. */
export class ChaosRun {
  readonly options: ChaosOptions;
  readonly signal: AbortSignal;
  readonly street: ChaosStreet;
  readonly watch: CommitWatch;
  readonly #note: (text: string) => void;
  readonly #unaskedEnds: UnaskedEnd[] = [];
  readonly #startedMs = performance.now();
  #begin: readonly (ProcessFigures | null)[] = [];
  #counts = { kills: 0, killsOfAll: 0 };
  #toldHeight: number;
  #isEnding = false;

  /** `signal` aborts the run, and `note` receives progress lines. */
  constructor(options: ChaosOptions, street: ChaosStreet, signal: AbortSignal, note: (text: string) => void) {
    this.options = options;
    this.street = street;
    this.signal = signal;
    this.#note = note;
    street.onUnaskedEnd = (end) => this.#onUnaskedEnd(end);
    const known = street.history?.heights ?? new Map<string, number>();
    this.#toldHeight = Math.max(0, ...known.values());
    this.watch = new CommitWatch(street.gateways, (commit) => this.#noteNew(commit), known);
  }

  get intervalMs(): number {
    return this.options.intervalSeconds * 1000;
  }

  /** Prints a progress line with the elapsed time. */
  note(text: string): void {
    const seconds = ((performance.now() - this.#startedMs) / 1000).toFixed(1);
    this.#note(`${seconds.padStart(6)} s  ${text}`);
  }

  /** Starts the given gateways, by default all, and waits for a block. @throws Error when none is committed */
  async begin(gateways: readonly GatewayProcess[] = this.street.gateways): Promise<void> {
    this.note(`data in ${this.street.laidOut.dataDir}`);
    for (const gateway of gateways) gateway.start();
    this.watch.start();
    const limitMs = this.#limit(gateways.length * START_LIMIT_MS + 5 * this.intervalMs);
    const up = await untilStatuses(
      gateways,
      (statuses) =>
        this.#unaskedEnds.length > 0 || statuses.every((status) => (status?.ledger.height ?? 0) > 0),
      limitMs,
      this.signal,
    );
    this.signal.throwIfAborted();
    const [first] = this.#unaskedEnds;
    if (first !== undefined) throw new Error(`${first.name} ended before the street was up`);
    if (up.afterMs === null) throw new Error(`the street did not commit within ${limitMs} ms`);
    this.noteFigures();
    this.note("the street is up");
  }

  /** Records the initial resource use of each process for which it is not yet known. */
  noteFigures(): void {
    this.#begin = this.street.gateways.map(({ pid }, index) => this.#begin[index] ?? processFigures(pid));
  }

  /** Sends SIGKILL to a gateway, or to all gateways if it is null. */
  async kill(gateway: GatewayProcess | null): Promise<void> {
    this.note(`kill -9 ${gateway === null ? "all" : gateway.name}`);
    this.#counts.kills += gateway === null ? this.street.gateways.length : 1;
    this.#counts.killsOfAll += gateway === null ? 1 : 0;
    await (gateway === null ? this.street.killAll() : gateway.kill());
  }

  /** Waits for the given time, or until the run is aborted. */
  pause(durationMs: number): Promise<void> {
    return pause(Math.max(0, durationMs), this.signal);
  }

  /**
   * Checks the running street, stops it, checks its files, and returns the report. `times` and `more` are the
   * scenario's own measurements and checks.
   */
  async end(
    scenario: ChaosReport["scenario"],
    times: Readonly<Record<string, number | null>>,
    more: readonly Check[],
  ): Promise<ChaosReport> {
    const { gateways, laidOut } = this.street;
    const live = await this.#liveChecks();
    const processes = this.#processes();
    const untilMs = Date.now();
    this.#isEnding = true;
    this.watch.stop();
    // A gateway that stops replaces an outbox that has groups with a file that lacks the settled readings.
    const outboxes = await Promise.all(
      gateways.map(({ place }) => open(join(place.directory, "outbox.journal"))),
    );
    const unruly = await this.street.stopAll();
    const stopped = faultCheck("every gateway stops in order", unruly, "by SIGTERM, exit code 0");
    const evidence = await Promise.all(
      gateways.map(({ name, place }, at) => readEvidence(name, place.directory, outboxes[at])),
    ).finally(() => Promise.all(outboxes.map((file) => file.close())));
    const intervals = this.#intervals(evidence, untilMs);
    const places = gateways.map(({ name, place }) => ({ name, directory: place.directory }));
    const checks = [
      ...(scenario === "kills" && this.options.isTimed ? [inTimeCheck(intervals)] : []),
      ...more,
      ...live,
      ...(await this.#evidenceChecks(evidence)),
      this.#survivalCheck(),
      faultCheck("no kill damages a ledger", damagedLedgers(places), "none was set aside for its bytes"),
      growthCheck(processes),
      stopped,
      ...(await this.#verifyChecks()),
    ];
    const passed = checks.filter((check) => check.passed).length;
    const chain = longestChain(evidence);
    return {
      schema: "edso.chaos/1",
      scenario,
      gateways: gateways.length,
      seed: this.options.seed,
      intervalSeconds: this.options.intervalSeconds,
      runSeconds: Math.round((performance.now() - this.#startedMs) / 1000),
      dataDir: laidOut.dataDir,
      ...this.#counts,
      restarts: this.#restarts(),
      blocks: chain.length,
      readingsInBlocks: chain.reduce((sum, { readings }) => sum + readings.length, 0),
      readingsPossible: chain.reduce((sum, { from, to }) => sum + (to - from + 1) * gateways.length, 0),
      intervals,
      unsettled: unsettledReadings(evidence),
      timesMs: times,
      processes,
      complaints: complaints(places),
      checks,
      passed,
      failed: checks.length - passed,
    };
  }

  #limit(timedMs: number): number {
    return this.options.isTimed ? timedMs : Math.max(timedMs, UNTIMED_LIMIT_MS);
  }

  #restarts(): number {
    return this.street.gateways.reduce((sum, { starts }) => sum + starts - 1, 0);
  }

  async #liveChecks(): Promise<readonly Check[]> {
    const { gateways } = this.street;
    const limitMs = this.#limit(2 * IN_TIME_INTERVALS * this.intervalMs);
    if (!this.options.isTimed) await untilStatuses(gateways, areAllVoting, limitMs, this.signal);
    const { afterMs, statuses } = await untilStatuses(gateways, haveOneHead, limitMs, this.signal);
    const heads = statuses.map((status, index) => {
      const name = gateways[index]?.name;
      return status === null
        ? `${name} silent`
        : `${name} ${status.ledger.height} ${status.ledger.head.slice(0, 8)}`;
    });
    const silent = statuses.flatMap((status, index) =>
      status?.participation === "voter"
        ? []
        : [`${gateways[index]?.name}: ${status?.observesBecause ?? "does not answer"}`],
    );
    return [
      { name: "all heads are equal", passed: afterMs !== null, detail: heads.join(", ") },
      faultCheck("every gateway votes", silent, `all ${gateways.length}`),
    ];
  }

  async #evidenceChecks(evidence: readonly Evidence[]): Promise<readonly Check[]> {
    const roster = await this.roster();
    const memberOf = new Map(roster.members.map(({ id, name }) => [name, id]));
    const heights = evidence.map(({ chain }) => chain.length);
    const blocks = `${Math.min(...heights)} common heights, ${Math.max(...heights)} the highest`;
    const { told } = this.watch;
    const readings = evidence.reduce((sum, { outbox }) => sum + outbox.readings.length, 0);
    return [
      faultCheck("one chain", chainFaults(evidence), blocks),
      faultCheck("no block is taken back", takenBack(evidence, told), `${told.length} commits told`),
      faultCheck("no reading is lost or doubled", readingFaults(evidence, memberOf), `${readings} signed`),
    ];
  }

  /** Returns the roster of the genesis. */
  async roster(): Promise<Roster> {
    const [first] = this.street.gateways;
    return (await streetAt(first?.place.directory ?? "")).roster;
  }

  #intervals(evidence: readonly Evidence[], untilMs: number): IntervalFigures {
    const heardAtMs = new Map<number, number>();
    for (const { height, heardAtMs: at } of this.watch.told)
      if (!heardAtMs.has(height)) heardAtMs.set(height, at);
    const { laidOut, history } = this.street;
    const firstInterval = history?.nextInterval ?? laidOut.firstInterval;
    const chain = longestChain(evidence);
    return intervalFigures({ chain, heardAtMs, intervalMs: this.intervalMs, firstInterval, untilMs });
  }

  #noteNew({ gateway, height }: ToldCommit): void {
    if (height <= this.#toldHeight) return;
    this.#toldHeight = height;
    this.note(`block ${height}, first told by ${gateway}`);
  }

  #processes(): readonly GatewayFigures[] {
    return this.street.gateways.map(({ name, starts, pid, startedAtMs }, index) => ({
      name,
      starts,
      begin: this.#begin[index] ?? null,
      end: processFigures(pid),
      endAgeSeconds: Math.round((Date.now() - startedAtMs) / 1000),
    }));
  }

  #survivalCheck(): Check {
    const faults = this.#unaskedEnds.map(
      ({ name, exitCode, signal, livedMs, tail }) =>
        `${name} ended by itself after ${livedMs} ms (${signal ?? `exit code ${exitCode}`}): ${tail.at(-1) ?? "silent"}`,
    );
    return faultCheck("every restart is survived", faults, `${this.#restarts()} restarts`);
  }

  async #verifyChecks(): Promise<readonly Check[]> {
    const checks: Check[] = [];
    for (const { name, place } of this.street.gateways) {
      const { code, output } = await edso("ledger", "verify", "--data", place.directory);
      checks.push({
        name: `edso ledger verify, ${name}`,
        passed: code === 0,
        detail: output.split("\n")[0] ?? "",
      });
    }
    return checks;
  }

  /**
   * Restarts the gateway as a service manager would, so that one fault does not hide the next. The exit still counts as
   * a fault.
   */
  #onUnaskedEnd(end: UnaskedEnd): void {
    this.#unaskedEnds.push(end);
    this.note(
      `${end.name} ended by itself: ${end.signal ?? `exit code ${end.exitCode}`}\n${end.tail.join("\n")}`,
    );
    if (this.#unaskedEnds.length > RESCUE.most * this.street.gateways.length) return;
    const gateway = this.street.gateways.find(({ name }) => name === end.name);
    void this.pause(RESCUE.pauseMs).then(() => {
      if (!this.#isEnding && !this.signal.aborted) gateway?.start();
    });
  }
}
