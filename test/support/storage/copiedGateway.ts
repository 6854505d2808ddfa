/** A gateway's data directory with a backup code, and a copier that writes its copy into a folder beside it. */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { recordFiles } from "../../../agent/adapters/records/recordFiles.ts";
import { keepBackupCode } from "../../../agent/app/backup/backupCodeFile.ts";
import { BackupCopier } from "../../../agent/app/backup/backupCopier.ts";
import { gatherCopy } from "../../../agent/app/backup/copyContents.ts";
import { loadConfig } from "../../../agent/config/settings/load.ts";
import { verifySignature } from "../../../agent/core/signature.ts";
import { CHAIN_ID, keyNamed } from "../accounts/inventedStreet.ts";
import { edso } from "../commands/cliWorld.ts";
import { REAL_DISK } from "./realDisk.ts";

export const CODE = "AAAA-1234-5678-9ABC-DEFG";
export const NEXT_CODE = "BBBB-1234-5678-9ABC-DEFG";

export async function newGatewayIn(data: string, name = "oak"): Promise<void> {
  const meter = "--line /dev/ttyUSB0 --meter consumption:sdm630:1:A1";
  await edso([...`init --name ${name} --street street ${meter} --data`.split(" "), data], REAL_DISK);
  await keepBackupCode(data, CODE);
}

export async function writeIn(data: string, path: string, content: string | Uint8Array): Promise<void> {
  await mkdir(dirname(join(data, path)), { recursive: true });
  await writeFile(join(data, path), content);
}

/** `world` can be changed between copies. */
export async function copierOf(data: string, folderPath: string, name = "oak") {
  const configFile = join(data, "edso.yaml");
  const config = loadConfig(configFile, {});
  const world = { nowMs: 1_800_000_000_000, epoch: 0, height: 5 };
  const copier = new BackupCopier({
    dataDirectory: data,
    chainId: CHAIN_ID,
    signer: keyNamed(name),
    verify: verifySignature,
    nowMs: () => world.nowMs,
    position: () => world,
  });
  const folder = recordFiles(folderPath);
  const gather = () => gatherCopy({ configFile, config, version: "1.0.0" });
  return { world, copier, folder, gather, copy: () => copier.copyInto(folder, gather) };
}
