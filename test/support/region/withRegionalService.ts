/** Runs a regional service over HTTPS on PostgreSQL. */

import { join } from "node:path";
import { createKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { edso } from "../processes/demoProcess.ts";
import { PostgresCluster } from "./postgresCluster.ts";
import { ServiceProcess } from "./serviceProcess.ts";

/** A running `edso region serve`. */
export type RegionalService = Pick<ServiceProcess, "settings" | "as">;

/** Creates a region in `directory`, and serves it while `use` runs. */
export async function withRegionalService<Result>(
  directory: string,
  use: (service: RegionalService) => Promise<Result>,
): Promise<Result> {
  const cluster = await new PostgresCluster().start();
  const service = new ServiceProcess(directory);
  try {
    await service.create(cluster.url, { name: "Valley", timeZone: "UTC", currency: "EUR" });
    await service.start();
    return await use({ settings: service.settings, as: (role) => service.as(role) });
  } finally {
    await service.stop();
    await cluster.remove();
  }
}

/** Creates one key for both of the region's roles in `directory`, publishes it, and returns its directory. */
export async function publishKeys(directory: string, service: RegionalService): Promise<string> {
  const keys = join(directory, "region-keys");
  await createKeys(keys);
  await command("region", "publish-keys", "--admin-keys", keys, "--yes", ...service.as("grid-admin"));
  return keys;
}

/** Runs a command that must succeed, and returns its output. */
export async function command(...words: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await edso(...words);
  if (code !== 0) throw new Error(`edso ${words.join(" ")} ended with ${code}:\n${stdout}${stderr}`);
  return stdout;
}
