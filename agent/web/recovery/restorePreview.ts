/** Describes an opened backup, and adapts its serial ports to this gateway. */

import { existsSync, realpathSync } from "node:fs";
import { resolve } from "node:path";
import { configTextOf, serviceFiles } from "../../app/backup/contents.ts";
import type { OpenedBackup } from "../../app/backup/openedBackup.ts";
import { damaged } from "../../app/backup/sealing.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { isNetworkAddress } from "../../config/settings/lineAddress.ts";
import { parseConfig } from "../../config/settings/load.ts";
import type { Config } from "../../config/settings/schema.ts";
import { GENESIS_FILE_NAME, withChanges } from "../../config/settings/selfContainedConfig.ts";
import { openGenesisFile } from "../../core/membership/genesisFile.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import type { PageModules } from "../pageModules.ts";
import type { RestorePreview } from "./recoveryViews.ts";

/** @throws AppError `BACKUP_DAMAGED`; ConfigError */
export async function previewOf(
  backup: OpenedBackup,
  modules: PageModules,
): Promise<Omit<RestorePreview, "id">> {
  const { name, version, madeAtMs = null, files } = backup.contents;
  const config = parsed(configTextOf(backup.contents), modules);
  const file = files.find(([path]) => path === GENESIS_FILE_NAME)?.[1];
  const genesis = file && openGenesisFile(file, modules.recovery.verify);
  if (genesis && genesis.kind !== "accept")
    throw damaged(backup.path, `its genesis is invalid (${genesis.code})`);
  return {
    name,
    version,
    madeAtMs,
    isFull: backup.isFull,
    street: genesis?.value.genesis.body.microgridId ?? null,
    lines: config.lines.map(({ port, meters }) => ({
      port,
      isMissing: !isNetworkAddress(port) && !existsSync(port),
      serials: meters.flatMap(({ serial }) => serial ?? []),
    })),
    freePorts: await freePortsOf(config, modules),
    lacksServiceFiles: serviceFiles(config).length > 0,
  };
}

/**
 * Returns the backup's `edso.yaml` with the given port for each bus. All other text is preserved.
 *
 * @throws AccountsError `PAGE_BAD_REQUEST` unless each port is unchanged, or is a free one that no other bus takes
 */
export async function configWithPorts(
  backup: OpenedBackup,
  ports: readonly string[],
  modules: PageModules,
): Promise<string> {
  const text = configTextOf(backup.contents);
  const config = parsed(text, modules);
  const free = new Set(await freePortsOf(config, modules));
  const changes = ports.flatMap((value, at) =>
    value === config.lines[at]?.port ? [] : [{ path: ["lines", at, "port"], value }],
  );
  if (ports.length !== config.lines.length || !changes.every(({ value }) => free.delete(value)))
    throw new AccountsError("PAGE_BAD_REQUEST");
  return withChanges(text, changes);
}

function parsed(text: string, { dataDirectory, definitions }: PageModules): Config {
  return parseConfig(text, resolve(dataDirectory, CONFIG_FILE_NAME), definitions);
}

async function freePortsOf({ lines }: Config, { bench }: PageModules): Promise<readonly string[]> {
  const deviceOf = (port: string) => (existsSync(port) ? realpathSync(port) : port);
  const used = new Set(lines.map(({ port }) => deviceOf(port)));
  return (await bench.ports()).filter((port) => !used.has(deviceOf(port)));
}
