/** The entry point of `npm run package`, which creates the installer's keys and builds the package for all cards. */
import "../launch/requireNode.js";
import { CODES } from "../../agent/codes/codes.ts";
import manifest from "../../package.json" with { type: "json" };
import { DeployError } from "../deployError.ts";
import { olderWarning } from "./acceptance.ts";
import { buildInFolder, printKeyAdvice, runInFolder, validVersion } from "./installerCommand.ts";
import { readRecord } from "./installerFolder.ts";
import { absentKeys, completeKeys } from "./keys.ts";
import { ownSource } from "./passphrase.ts";
import { withReportsUrl } from "./reportsUrl.ts";
import { withUpdateUrl } from "./updateUrl.ts";

const USAGE = "npm run package -- [--folder DIR] [--url URL|none] [--reports URL|none]";

await runInFolder(USAGE, ["url", "reports"], async (folder, { url, reports }) => {
  const version = validVersion(manifest.version, USAGE);
  const earlier = readRecord(folder);
  const record = withReportsUrl(withUpdateUrl(earlier, url, USAGE), reports, USAGE);
  const [absent] = absentKeys(folder);
  // Only a signed update can give a new key to the gateways that exist.
  if (absent !== undefined && record.builds.length > 0) {
    throw new DeployError("INSTALLER_KEY_MISSING", {
      what: `${absent.pub} is missing`,
      why: `the gateways from this folder would not trust a new ${absent.name}`,
      next: CODES.INSTALLER_KEY_MISSING.next,
    });
  }
  await completeKeys(folder, ownSource());
  await buildInFolder(folder, version, record);
  const warning = olderWarning(version, record.builds);
  if (warning !== null) console.error(warning);
  const isChanged = record.updateUrl !== earlier.updateUrl || record.reportsUrl !== earlier.reportsUrl;
  if (earlier.builds.length > 0 && isChanged)
    console.log(
      "Existing gateways keep their addresses until they install a newer version from\n`npm run sign`.\n",
    );
  if (record.updateUrl !== null)
    console.log(
      "Run `npm run sign`, and publish its file at the update URL. Until then, the\ngateways report a failed download every day.\n",
    );
  printKeyAdvice(folder);
});
