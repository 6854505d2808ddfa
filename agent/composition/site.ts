/** Assembles what only a site's agent has. */

import { rosterWithPendingChange } from "../core/ledger/state/context.ts";
import type { Logger } from "../ports/logger.ts";
import type { AgentModules } from "../services/agentModules.ts";
import type { MeteringPointMeter } from "../services/metering/meteringPoints.ts";
import type { StartedAgent } from "../services/startAgent.ts";
import { meteredMeter, type OpenedLine } from "./lines.ts";

export function pointMetersOf(lines: readonly OpenedLine[], logger: Logger): readonly MeteringPointMeter[] {
  return lines.flatMap(({ config: { meters, port }, line }) =>
    meters.flatMap((meter) =>
      meter.point === undefined
        ? []
        : {
            ...meteredMeter({ line, meter }, logger),
            point: meter.point,
            port,
            ownSupplier: meter.ownSupplier,
          },
    ),
  );
}

/** Keeps the daily summaries up to date once the ledger is a site's. Returns a function that stops it. */
export function startSummaries(
  configFile: string,
  { ledger, view }: StartedAgent,
  { clock, logger }: Pick<AgentModules, "clock" | "logger">,
): () => Promise<void> {
  let started: Promise<{ runIfDue(): void; stop(): Promise<void> }> | null = null;
  const start = async () => {
    const { SummarySchedule } = await import("../services/site/summarySchedule.ts");
    const { summaryProcess } = await import("./summaryProcess.ts");
    return new SummarySchedule({ ledger, clock, logger, run: summaryProcess(configFile) });
  };
  const check = () => {
    if (rosterWithPendingChange(ledger.state).points === undefined) return;
    started ??= start();
    void started.then((schedule) => schedule.runIfDue());
  };
  const unsubscribe = view.onCommit(check);
  check();
  return async () => {
    unsubscribe();
    await (await started)?.stop();
  };
}
