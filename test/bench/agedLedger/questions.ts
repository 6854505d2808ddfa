/** The questions that a household asks of a running gateway, and what each costs the command and the agent together. */

import { setTimeout as sleep } from "node:timers/promises";
import { dateAt, firstOfDate, laterDate } from "../../../agent/input/calendar.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { cpuMsOf } from "../street/costs.ts";
import { onSmallMachine } from "../targets/smallMachine.ts";
import { median } from "../timing.ts";
import type { AgedGateway } from "./agedGateway.ts";
import { peakMemoryOf, SERVICE_ENV, TIME_ZONE, timedNode, withAgent } from "./processes.ts";
import { INTERVAL_MS } from "./writeLedger.ts";

const TIME = new LocalTime(TIME_ZONE);
const DAY_MS = 86_400_000;
/** A question that has taken this much CPU time is not repeated. */
const ENOUGH_MS = 15_000;
const TOTALS_MS = 30_000;

export class Questions {
  readonly #program: string;
  readonly #gateway: AgedGateway;
  readonly #agent: EdsoProcess;
  readonly #rounds: number;

  constructor(program: string, gateway: AgedGateway, agent: EdsoProcess, rounds: number) {
    [this.#program, this.#gateway, this.#agent, this.#rounds] = [program, gateway, agent, rounds];
  }

  /** The arguments of `edso` for each question. The old day lies in the first ten days, or is today. */
  get asked() {
    const { stopped, firstInterval } = this.#gateway;
    const firstMs = firstInterval * INTERVAL_MS;
    const nowMs = Date.now() - INTERVAL_MS;
    const old = dateAt(TIME, firstMs + Math.min(10 * DAY_MS, (nowMs - firstMs) / 2));
    const month = dateAt(TIME, nowMs - Math.min(40 * DAY_MS, (nowMs - firstMs) / 2), "month");
    const data = ["--data", stopped];
    const statement = ["statement", ...data, "--time-zone", "local"];
    return {
      status: ["status", ...data],
      help: ["--help"],
      today: [...statement, "--summary", "--from", dateAt(TIME, nowMs)],
      oldDay: [...statement, "--from", old, "--to", laterDate(old, 1)],
      dues: ["dues", ...data, "--month", month],
      year: [...statement, "--by", "month", "--from", dateAt(TIME, Math.max(firstMs, nowMs - 365 * DAY_MS))],
    };
  }

  /** Returns the arguments that explain a statement line of the old day. */
  async explainOld(): Promise<readonly string[]> {
    const { lines } = JSON.parse((await timedNode(this.#program, ...this.asked.oldDay, "--json")).output);
    return ["explain", lines.at(-1).reference, "--data", this.#gateway.stopped];
  }

  /** Returns the CPU time of `node -e 0`. */
  bareNodeMs(): Promise<number> {
    return this.#medianOf(async () => (await timedNode("-e", "0")).cpuMs, 3 * this.#rounds);
  }

  /** Returns the CPU time of the command alone. */
  commandMs(args: readonly string[]): Promise<number> {
    return this.#medianOf(async () => (await timedNode(this.#program, ...args)).cpuMs, 3 * this.#rounds);
  }

  /**
   * Returns the CPU time of the command and of the agent that answers it.
   * @param command The arguments, or a function that runs the command and returns its CPU time.
   */
  withAgentMs(command: readonly string[] | (() => Promise<number>)): Promise<number> {
    return this.#medianOf(async () => {
      const before = cpuMsOf(this.#agent.pid);
      const cpuMs =
        typeof command === "function" ? await command() : (await timedNode(this.#program, ...command)).cpuMs;
      return cpuMs + cpuMsOf(this.#agent.pid) - before;
    });
  }

  memoryMiB(args: readonly string[]): Promise<number> {
    return this.#medianOf(() => peakMemoryOf(this.#program, ...args));
  }

  /** Starts a web UI with nothing cached, and requests the 365 days of the History screen's year. */
  async history(): Promise<{ startMs: number; historyMs: number; periods: unknown }> {
    const data = ["--data", this.#gateway.stopped];
    const key = (await timedNode(this.#program, "owner", "key", "benchmark", ...data)).output.trim();
    const [port] = await freePorts(1);
    const where = ["--address", "127.0.0.1", "--port", `${port}`];
    const command = onSmallMachine([process.execPath, this.#program]);
    const page = new EdsoProcess(["page", ...data, ...where], { command, env: SERVICE_ENV });
    const ask = async (call: string) => {
      const headers = { authorization: `Bearer ${key}` };
      const answer = await fetch(`http://127.0.0.1:${port}/api/v1/household/${call}`, { headers });
      if (!answer.ok) throw new Error(await answer.text());
      return (await answer.json()) as { isComplete: boolean; periods: unknown };
    };
    try {
      await page.logged("page.listening");
      await ask("now");
      const startMs = cpuMsOf(page.pid);
      const agentMs = cpuMsOf(this.#agent.pid);
      const today = dateAt(TIME, Date.now());
      const edges = Array.from({ length: 366 }, (_, at) =>
        firstOfDate(TIME, laterDate(today, at - 364), INTERVAL_MS),
      );
      let sums = await ask(`sums?edges=${edges}`);
      while (!sums.isComplete) sums = await ask(`sums?edges=${edges}`);
      return {
        startMs,
        historyMs: cpuMsOf(page.pid) - startMs + cpuMsOf(this.#agent.pid) - agentMs,
        periods: sums.periods,
      };
    } finally {
      await page.stop();
    }
  }

  async #medianOf(measure: () => Promise<number>, rounds = this.#rounds): Promise<number> {
    const all: number[] = [];
    while (all.length < rounds && all.every((ms) => ms < ENOUGH_MS)) all.push(await measure());
    return median(all);
  }
}

/** Starts the agent of a stopped gateway, and lets `use` ask it. Times are the medians of `rounds`. */
export function withQuestions<Result>(
  program: string,
  gateway: AgedGateway,
  rounds: number,
  use: (questions: Questions) => Promise<Result>,
): Promise<Result> {
  return withAgent([program], gateway.stopped, async (agent) => {
    await agent.logged("agent.started");
    const questions = new Questions(program, gateway, agent, rounds);
    // The agent checks its totals after a start. A release without totals has nothing to wait for.
    await Promise.race([
      agent.logged("totals.updated").catch(() => {}),
      sleep(TOTALS_MS, null, { ref: false }),
    ]);
    // The first request loads the agent's API, which is no part of any question.
    await timedNode(program, ...questions.asked.today);
    return use(questions);
  });
}
