/** Connects a running agent to its installer's Prometheus. It is loaded only if the package has an address. */
import { hostname } from "node:os";
import { remoteWrite } from "../adapters/fleet/remoteWrite.ts";
import { allowsReports } from "../app/fleet/reportsChoice.ts";
import type { AgentModules } from "../services/agentModules.ts";
import type { Closers } from "../services/base/closers.ts";
import { Reporter } from "../services/fleet/reporter.ts";
import type { StartedAgent } from "../services/startAgent.ts";

type Reported = Pick<AgentModules, "clock" | "logger"> & { readonly agent: StartedAgent };

/** Starts the health reports, and stops them with the agent. */
export function startReports(
  { url, dataDirectory }: { readonly url: URL; readonly dataDirectory: string },
  { agent, clock, logger }: Reported,
  closers: Closers,
): void {
  const stopping = new AbortController();
  const reporter = new Reporter({
    sender: { gateway: hostname(), street: agent.ledger.next.genesis.microgridId },
    status: () => agent.view.status(),
    isAllowed: () => allowsReports(dataDirectory),
    send: remoteWrite({ url: url.href, stopped: stopping.signal }),
    clock,
    logger,
  });

  closers.push(() => {
    stopping.abort();
    return reporter.stop();
  });
  agent.integrations.add(reporter);
  reporter.start();
}
