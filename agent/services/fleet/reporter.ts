/**
 * Sends the gateway's health to its installer every few minutes. A report that fails is dropped, because the next one
 * replaces it, so nothing is queued or stored.
 *
 * @source docs/guides/maintenance.md, "Watch all your gateways"
 */

import type { StatusView } from "../../api/status.ts";
import { onTick, type TickClock } from "../../base/ticks.ts";
import { type HealthReport, REPORT_EVERY_MS } from "../../core/healthReport.ts";
import type { Cancel } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { ReportChannel, ReportFailure } from "../../ports/reportChannel.ts";

/** The dependencies of {@link Reporter}. */
export type ReporterModules = {
  readonly sender: Pick<HealthReport, "gateway" | "street">;
  readonly status: () => Promise<StatusView>;
  /** Returns false while the household has ended the reports. */
  readonly isAllowed: () => boolean;
  readonly send: ReportChannel;
  readonly clock: TickClock;
  readonly logger: Pick<Logger, "warn" | "error">;
};

/** An agent that has just started needs this long to find its neighbours and its faults. */
const FIRST_REPORT_MS = 30_000;
/** A single lost report is not worth a line in the log. */
const LASTING_FAILURES = 2;

export class Reporter {
  readonly #modules: ReporterModules;
  #failure: ReportFailure | null = null;
  #failures = 0;
  #cancel: Cancel = () => {};
  #sending: Promise<void> = Promise.resolve();

  constructor(modules: ReporterModules) {
    this.#modules = modules;
  }

  start(): void {
    this.#reportIn(FIRST_REPORT_MS);
  }

  /** Resolves when a report in progress has been sent or abandoned. */
  stop(): Promise<void> {
    this.#cancel();
    return this.#sending;
  }

  /** Returns the code of a lasting failure, or null. */
  fault(): ReportFailure["code"] | null {
    return this.#failures >= LASTING_FAILURES ? (this.#failure?.code ?? null) : null;
  }

  #reportIn(delayMs: number): void {
    const { clock, logger } = this.#modules;
    this.#cancel = onTick(clock, delayMs, () => {
      this.#reportIn(REPORT_EVERY_MS);
      this.#sending = this.#report().catch((error: unknown) => logger.error("reports.not-sent", error));
    });
  }

  async #report(): Promise<void> {
    const { sender, status, isAllowed, send, logger } = this.#modules;
    this.#failure = isAllowed() ? await send({ ...sender, ...reportedPartOf(await status()) }) : null;

    this.#failures = this.#failure === null ? 0 : this.#failures + 1;
    if (this.#failures === LASTING_FAILURES) logger.warn("reports.failed", { ...this.#failure });
  }
}

/** A fault's subject and sentence name homes, and a note such as a sleeping inverter tells of the home's power. */
function reportedPartOf({ version, health, settlement, update }: StatusView) {
  const faults = (health?.faults ?? []).filter(({ severity }) => severity !== "info");
  return {
    version,
    faults: faults.map(({ code, severity, part }) => ({ code, severity, part })),
    unsettledIntervals: settlement.unsettledIntervals,
    update: update ? { state: update.state, to: update.to } : null,
  };
}
