/** The entry point of `npm run sign`, which builds a newer package and signs it for the installer's gateways. */
import "../launch/requireNode.js";
import { existsSync } from "node:fs";
import manifest from "../../package.json" with { type: "json" };
import { ROOT } from "../build/outputFiles.ts";
import { DeployError } from "../deployError.ts";
import { bundleDeb } from "../release/bundleDeb.ts";
import { refuseInRepository } from "../release/releaseKey.ts";
import { keyId } from "../update/bundle.ts";
import { keyWarning, requireNewest, requireOwnRelease } from "./acceptance.ts";
import { buildInFolder, printKeyAdvice, runInFolder, validVersion } from "./installerCommand.ts";
import { noPackage, readRecord } from "./installerFolder.ts";
import { completeKeys, keyFiles, openKey, publicKeys } from "./keys.ts";
import { ownSource, passphraseOf } from "./passphrase.ts";
import { withReportsUrl } from "./reportsUrl.ts";
import { publishingAdvice, withUpdateUrl } from "./updateUrl.ts";

const USAGE =
  "npm run sign -- [--folder DIR] [--key-file FILE] [--version VERSION] [--url URL|none] [--reports URL|none]";

await runInFolder(USAGE, ["key-file", "version", "url", "reports"], async (folder, flags) => {
  const version = validVersion(flags.version ?? manifest.version, USAGE);
  requireOwnRelease(version, manifest.version, USAGE);
  const record = withReportsUrl(withUpdateUrl(readRecord(folder), flags.url, USAGE), flags.reports, USAGE);
  const isChosen = flags["key-file"] !== undefined;
  if (record.builds.length === 0 && !isChosen) throw noPackage(folder);
  const path = flags["key-file"] ?? updateKeyIn(folder);
  refuseInRepository(path, ROOT);
  requireNewest({ version, keyIds: publicKeys(folder).map(keyId) }, record.builds);
  const source = ownSource();
  const key = await openKey(path, await passphraseOf(path, source));
  const warning = keyWarning({ id: keyId(key), isChosen }, version, record.builds);
  if (warning !== null) console.error(warning);
  await completeKeys(folder, source);
  const bundle = await bundleDeb(await buildInFolder(folder, version, record), key);
  console.log(`Signed ${bundle}
Install this file on one gateway at a time, in Settings > Updates.`);
  for (const line of publishingAdvice(record)) console.log(line);
  if (record.builds.some((build) => build.version === version))
    console.log(`Gateways that already run ${version} will not install it. For them, use --version.`);
  console.log(`New cards now get version ${version}.`);
  printKeyAdvice(folder);
});

function updateKeyIn(folder: string): string {
  const [{ pem }] = keyFiles(folder);
  if (existsSync(pem)) return pem;
  throw new DeployError("INSTALLER_KEY_MISSING", {
    what: `${pem} is missing`,
    why: "gateways install only updates that the update key or the reserve key has signed",
    next: "restore it, or name it with --key-file; if it is lost, delete update-key.pub and give the reserve key with --key-file, which creates a new update key",
  });
}
