/**
 * The web UI that `edso start` and the demo offer. It runs in a separate process, which starts on the first
 * request.
 */
import { spawn } from "node:child_process";
import { hostname } from "node:os";
import { openLogger } from "../adapters/log/pinoLogger.ts";
import { announcePage } from "../adapters/mdns/announcePage.ts";
import { lanAddresses } from "../adapters/mdns/mdnsSocket.ts";
import type { OfferedPage, PageOffer } from "../cli/shared/dependencies.ts";
import { EXIT_WITH_PARENT } from "../cli/shared/terminal/parentWatch.ts";
import { hashOf } from "../core/hash.ts";
import type { Logger } from "../ports/logger.ts";
import { PageOnDemand } from "../web/pageOnDemand.ts";

/**
 * Heap limits in MiB. By default, V8 sizes its heap according to the machine's memory.
 *
 * @source systemd/edso-page.service
 */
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

/**
 * Announces the web UI by mDNS on the networks that it listens on. Returns a function that withdraws the
 * announcement.
 *
 * @param address the listening address, or null for all addresses
 */
export function announce(port: number, address: string | null, logger: Logger): () => Promise<void> {
  const isEverywhere = address === null || address === EVERY_ADDRESS || address === "::";
  const addresses = () => lanAddresses().filter((own) => isEverywhere || own === address);
  // The label needs a unique suffix, because many machines are called raspberrypi.
  const mark = hashOf(Buffer.from(`${addresses()} ${port}`)).slice(0, 4);
  const label = `edso-${hostname().split(".")[0]?.slice(0, 40)}-${mark}`;
  return announcePage({
    label,
    port,
    addresses,
    onFault: (error) => logger.debug("mdns.fault", { why: String(error) }),
  });
}
