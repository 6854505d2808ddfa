/** Assembles the queue file and the price services for dated prices. */
import { join } from "node:path";
import { energyCharts } from "../adapters/prices/energyCharts.ts";
import { priceQueueFile } from "../adapters/prices/queueFile.ts";
import { smard } from "../adapters/prices/smard.ts";
import { priceServiceUrl, secondPriceServiceUrl } from "../config/settings/priceServiceSchema.ts";
import type { Config } from "../config/settings/schema.ts";
import type { AgentModules } from "../services/agentModules.ts";
import type { Closers } from "../services/base/closers.ts";

/** Returns the modules for dated prices. They send no request unless the policy asks this gateway to. */
export function priceModulesOf(
  config: Config,
  intervalMs: number,
  closers: Closers,
): Pick<AgentModules, "priceQueue" | "hourlyPrices" | "priceSource" | "secondPriceSource"> {
  const priceQueue = priceQueueFile(join(config.dataDirectory, "prices.queue"));
  const { hourlyPrices = false } = config;
  const url = priceServiceUrl(config, intervalMs);
  if (url === null) return { priceQueue, hourlyPrices };
  const stopping = new AbortController();
  closers.push(async () => stopping.abort());
  const stopped = stopping.signal;
  const secondUrl = secondPriceServiceUrl(config, intervalMs);
  return {
    priceQueue,
    hourlyPrices,
    priceSource: energyCharts({ url, stopped }),
    ...(secondUrl !== null && { secondPriceSource: smard({ url: secondUrl, stopped }) }),
  };
}
