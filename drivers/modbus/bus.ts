/**
 * Runs all requests on one Modbus bus. It provides a bounded queue, pauses between requests, timeouts,
 * retries, back-off for defective meters and counters for each unit id. It reopens a port that has
 * disappeared, and can lend the port to another process.
 */
import type { DeviceCounters } from "../../agent/ports/meter.ts";
import { DriverError, isWorthRetrying } from "../driverError.ts";
import type { BusOptions, BusRequest, BusTask } from "./busOptions.ts";
import { Connection, type LineAnswer, type ReadAnswer } from "./connection.ts";
import { type Counters, counterOfError, countersOf, countFor, timed } from "./counters.ts";
import { JobQueue } from "./jobQueue.ts";
import { readLineAddress } from "./lineAddress.ts";
import type { PortListener } from "./linePort.ts";
import {
  functionCodeOf,
  isSingleWriteCode,
  isWrite,
  type LineRead,
  type LineRequest,
  type LineWrite,
  matchesWrite,
  readBackOf,
  shapeOfRequest,
} from "./lineRequest.ts";
import { OtherMasterWatch } from "./otherMaster.ts";
import { OutstandingRequests } from "./outstandingRequests.ts";
import { PortKeeper } from "./portKeeper.ts";
import { RequestPacer } from "./requestPacer.ts";
import { writeSafely } from "./safeWrite.ts";
import { afterFailure, HEALTHY, isDefective, type UnitHealth } from "./unitHealth.ts";

export { type BusTuning, DEFAULT_BUS_TUNING } from "./busOptions.ts";

/** Maximum number of probes before one read. Needing more would mean that responses arrive out of order. */
const MAX_PROBES = 8;

/** The Modbus client for one bus. */
export class Bus {
  readonly #options: BusOptions;
  readonly #counters: Counters = new Map();
  readonly #health = new Map<number, UnitHealth>();
  readonly #open = new OutstandingRequests();
  readonly #otherMaster = new OtherMasterWatch();
  readonly #port: PortKeeper<Connection>;
  readonly #pace: RequestPacer;
  readonly #queue: JobQueue<BusTask, readonly LineAnswer[]>;
  #rejectCurrent: ((error: unknown) => void) | null = null;
  #serving: Promise<void> | null = null;
  #isClosed = false;

  /**
   * Creates the bus without opening it.
   *
   * @throws DriverError `DRIVER_OPTION` if the path is not a valid address
   */
  constructor(options: BusOptions) {
    this.#options = options;
    this.#queue = new JobQueue(options.tuning.maxQueued);
    this.#pace = new RequestPacer(options);

    const address = readLineAddress(options.path);
    const listener: PortListener = {
      onForeignFrame: (frame) => this.#noteForeignFrame(frame),
      onEcho: () => this.#noteEcho(),
      onTraffic: (traffic) => {
        // A Modbus TCP server keeps the requests of its clients apart.
        if (address.kind !== "modbus-tcp") this.#otherMaster.note(traffic);
        options.onTraffic?.(traffic);
      },
    };

    this.#port = new PortKeeper({
      ...options,
      address,
      connect: (address, onLost) =>
        new Connection({ ...options, rs485: options.rs485 ?? null, listener, address, onLost }),
      onLost: (error) => this.#rejectAll(error),
    });
  }

  /** Returns true if another master has recently queried this unit, or any unit if none is given. */
  hasOtherMaster(unitId?: number): boolean {
    return this.#otherMaster.isHeard(unitId);
  }

  /**
   * Opens the port.
   *
   * @param keepsTrying what to do if the port is missing: false throws, and true reports it and opens the
   *   port when it appears
   * @throws DriverError `DRIVER_PORT_OPEN`
   */
  open(keepsTrying: boolean): Promise<void> {
    return this.#port.open(keepsTrying);
  }

  /**
   * Reads registers from one unit through {@link ask}. Returns one fresh response for each read, in order.
   *
   * @throws DriverError
   */
  async read({ reads, ...task }: BusRequest): Promise<readonly ReadAnswer[]> {
    const answers = await this.ask({ ...task, requests: reads });
    return reads.flatMap((read, index) => {
      const answer = answers[index];
      return answer === undefined ? [] : [{ ...answer, read }];
    });
  }

  /**
   * Sends reads and writes to one unit, and returns one fresh response for each, in order. No further request
   * is sent after one fails. Callers are served in order of arrival, except that those of a defective unit
   * come last.
   *
   * @throws DriverError
   */
  async ask(request: BusTask): Promise<readonly LineAnswer[]> {
    if (this.#isClosed) throw new DriverError("DRIVER_CLOSED", { path: this.#options.path });
    if (!this.#port.isOpen) throw this.#port.unavailableError();

    // Only a task that can wait is refused during the back-off. A sample at a boundary is still tried, so a meter that
    // has recovered loses no reading.
    const { unitId } = request;
    const restMs = this.#healthOf(unitId).restsUntilMs - performance.now();
    if (request.canWait === true && restMs > 0)
      throw new DriverError("DRIVER_RESTING", { unitId, forMs: Math.ceil(restMs) });

    return await new Promise((resolve, reject) => {
      this.#queue.push({ request, resolve, reject });

      // A single loop serves the queue, because a bus carries one transaction at a time (MODBUS over Serial Line V1.02,
      // section 2.4.1).
      this.#serving ??= this.#serve();
    });
  }

  /** Returns the request counters of a unit since the bus was opened. */
  counters(unitId: number): DeviceCounters {
    return countersOf(this.#counters, unitId);
  }

  /**
   * Releases the port so that another process can use it. The request in progress is completed; queued and
   * new requests fail with `DRIVER_PORT_LENT`.
   *
   * @returns a function that reclaims the port; calling it again has no effect
   * @throws DriverError `DRIVER_PORT_LENT` if the port is already lent
   */
  async lend(): Promise<() => Promise<void>> {
    await this.#port.lend(async () => {
      this.#queue.rejectAll(this.#port.unavailableError());
      await this.#serving;
    });
    return () => this.#port.takeBack();
  }

  /** Closes the bus permanently. Pending requests fail with `DRIVER_CLOSED`. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#rejectAll(new DriverError("DRIVER_CLOSED", { path: this.#options.path }));
    await this.#port.close();
  }

  async #serve(): Promise<void> {
    const isPatient = ({ unitId }: BusTask) => this.#isDefective(unitId);
    for (let job = this.#queue.take(isPatient); job !== undefined; job = this.#queue.take(isPatient)) {
      // A job has left the queue by now, but must still fail at once if the port is lost or closed.
      this.#rejectCurrent = job.reject;
      try {
        job.resolve(await this.#perform(job.request));
      } catch (error) {
        job.reject(error);
      }
    }

    this.#rejectCurrent = null;
    this.#serving = null;
  }

  async #perform(request: BusTask): Promise<readonly LineAnswer[]> {
    const { unitId } = request;
    const answers: LineAnswer[] = [];
    try {
      for (const each of request.requests)
        answers.push(
          isWrite(each) ? await this.#write(request, each) : await this.#readWithRetries(request, each),
        );

      // Only a whole task clears the failures, so a meter that answers just its first request still counts as failing.
      this.#health.delete(unitId);
      return answers;
    } catch (error) {
      if (error instanceof DriverError) {
        const { tuning } = this.#options;
        const health = afterFailure(this.#healthOf(unitId), error.code, performance.now(), tuning);
        this.#health.set(unitId, health);
      }
      throw error;
    }
  }

  #write(request: BusTask, write: LineWrite): Promise<LineAnswer> {
    return writeSafely({
      attempts: this.#attempts(request.unitId),
      send: (attempt) => this.#askUnambiguously(request, write, attempt),
      readBack: async () => {
        // A board's timer cannot be read, and setting it twice does no harm.
        if (write.kind === "coil" && write.value !== undefined) return null;
        const answer = await this.#readWithRetries(request, readBackOf(write));
        return matchesWrite(write, answer.words) ? answer : null;
      },
    });
  }

  #attempts(unitId: number): number {
    return this.#isDefective(unitId) ? 1 : this.#options.tuning.attempts;
  }

  async #readWithRetries(request: BusTask, read: LineRead): Promise<LineAnswer> {
    const attempts = request.onceWithinMs === undefined ? this.#attempts(request.unitId) : 1;
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#askUnambiguously(request, read, attempt);
      } catch (error) {
        const mayRetry = error instanceof DriverError && isWorthRetrying(error);
        if (!mayRetry || attempt >= attempts) throw error;
      }
    }
  }

  async #askUnambiguously(request: BusTask, asked: LineRequest, attempt: number): Promise<LineAnswer> {
    const { unitId, definition } = request;
    for (let probes = 0; await this.#needsProbe(unitId, asked); probes++) {
      const probe = this.#open.probeBefore(unitId, asked, definition.maxRegistersPerRead);
      if (probe === null || probes >= MAX_PROBES)
        throw new DriverError("DRIVER_TIMEOUT", {
          unitId,
          why: "a late response to an earlier request may still arrive",
        });
      // An exception response is enough, because it proves that the oldest outstanding read has finished.
      await this.#roundTrip(request, probe, attempt).catch(rethrowUnlessRefused);
    }

    return await this.#roundTrip(request, asked, attempt);
  }

  async #needsProbe(unitId: number, asked: LineRequest): Promise<boolean> {
    if (this.#open.isAmbiguous(unitId, shapeOfRequest(asked), performance.now())) return true;

    // The response to a single write equals its echo, so a read must first show whether this bus echoes.
    return isSingleWriteCode(functionCodeOf(asked)) && !(await this.#port.connection()).isEchoKnown;
  }

  async #roundTrip(request: BusTask, asked: LineRequest, attempt: number): Promise<LineAnswer> {
    const { unitId } = request;
    const shape = shapeOfRequest(asked);
    const connection = await this.#port.connection();

    await connection.silence(this.#pace.gapMs(request, attempt, connection.isJustConnected));
    this.#pace.noteAsked(unitId);

    // The request is recorded before it is sent, because after a timeout its response may still arrive. Modbus TCP
    // needs no record, because its responses carry a transaction id.
    const untilMs = performance.now() + this.#options.tuning.lateAnswerMs;
    if (!connection.isNumbered) this.#open.noteSent(unitId, shape, untilMs);

    try {
      const asking = connection.ask(unitId, asked, this.#pace.timeoutMs(request, asked));
      const answer = await timed(asking, this.#options.onRequest);
      this.#pace.noteEnded(null);
      this.#open.noteAnswered(unitId, shape);
      countFor(this.#counters, unitId, "ok");
      return answer;
    } catch (error) {
      if (error instanceof DriverError) await this.#noteFailure(unitId, error);
      throw error;
    }
  }

  async #noteFailure(unitId: number, error: DriverError): Promise<void> {
    const counter = counterOfError(error);
    if (counter !== null) countFor(this.#counters, unitId, counter);

    // An exception is a response, so it ends an outstanding request. A timeout or a damaged frame does not.
    if (error.code === "DRIVER_EXCEPTION") this.#open.noteException(unitId);
    if (this.#pace.noteEnded(error) === "dead") await this.#port.renew();
  }

  #healthOf(unitId: number): UnitHealth {
    return this.#health.get(unitId) ?? HEALTHY;
  }

  #isDefective(unitId: number): boolean {
    return isDefective(this.#healthOf(unitId), this.#options.tuning);
  }

  #rejectAll(error: DriverError): void {
    this.#rejectCurrent?.(error);
    this.#queue.rejectAll(error);
  }

  #noteEcho(): void {
    if (this.#pace.lastUnitId !== null) countFor(this.#counters, this.#pace.lastUnitId, "echo");
  }

  #noteForeignFrame(frame: Uint8Array): boolean {
    const [unitId = 0] = frame;
    const isLate = this.#open.noteLate(unitId, frame, performance.now()) || unitId === this.#pace.lastUnitId;
    if (isLate) countFor(this.#counters, unitId, "late");
    return isLate;
  }
}

function rethrowUnlessRefused(error: unknown): void {
  if (!(error instanceof DriverError && error.code === "DRIVER_EXCEPTION")) throw error;
}
