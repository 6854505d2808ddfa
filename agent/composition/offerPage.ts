/** The page that `edso start` and the demo offer: a process of its own, started when somebody opens it. */
import { spawn } from "node:child_process";
import { hostname } from "node:os";
import { openLogger } from "../adapters/log/pinoLogger.ts";
import { announcePage } from "../adapters/mdns/announcePage.ts";
import { lanAddresses } from "../adapters/mdns/mdnsSocket.ts";
import type { OfferedPage, PageOffer } from "../cli/dependencies.ts";
import { EXIT_WITH_PARENT } from "../cli/terminal/parentWatch.ts";
import { hashOf } from "../core/hash.ts";
import { PageOnDemand } from "../page/pageOnDemand.ts";
import type { Logger } from "../ports/logger.ts";

/** In MiB. Left to itself, V8 sizes its heap by the computer's memory. @source systemd/edso-page.service */
const PAGE_HEAP = ["--max-old-space-size=160", "--max-semi-space-size=4"];
const LOOPBACK = "127.0.0.1";
const EVERY_ADDRESS = "0.0.0.0";

export async function offerPage({
  configFile,
  port: wanted,
  isLoopback,
  logLevel,
}: PageOffer): Promise<OfferedPage> {
  const logger = openLogger(
    logLevel === null
      ? { level: "warn", write: (line) => void process.stderr.write(line) }
      : { level: logLevel },
  );
  const launch = (port: number) =>
    spawn(
      process.execPath,
      [
        ...process.execArgv,
        ...PAGE_HEAP,
        process.argv[1] ?? "",
        "page",
        "--config",
        configFile,
        "--port",
        String(port),
      ],
      {
        stdio: ["ignore", logLevel === null ? "ignore" : "inherit", "inherit", "ipc"],
        env: { ...process.env, [EXIT_WITH_PARENT]: "1" },
      },
    );
  const page = new PageOnDemand(isLoopback ? LOOPBACK : EVERY_ADDRESS, { launch, logger });
  const port = await page.start(wanted);
  if (port === null) return { url: null, stop: () => page.stop() };
  const url = `http://${isLoopback ? LOOPBACK : (lanAddresses()[0] ?? LOOPBACK)}:${port}`;
  logger.info("page.offered", { url });
  const withdraw = announce(port, isLoopback ? LOOPBACK : null, logger);
  return { url, stop: async () => void (await Promise.all([page.stop(), withdraw()])) };
}

/** Tells the networks that a page listens on. @param address null for all @returns what takes it back */
export function announce(port: number, address: string | null, logger: Logger): () => Promise<void> {
  const isEverywhere = address === null || address === EVERY_ADDRESS || address === "::";
  const addresses = () => lanAddresses().filter((own) => isEverywhere || own === address);
  // Many computers are called raspberrypi.
  const mark = hashOf(Buffer.from(`${addresses()} ${port}`)).slice(0, 4);
  const label = `edso-${hostname().split(".")[0]?.slice(0, 40)}-${mark}`;
  return announcePage({
    label,
    port,
    addresses,
    onFault: (error) => logger.debug("mdns.fault", { why: String(error) }),
  });
}
