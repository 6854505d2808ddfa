/** The entry point of `npm run image`, which builds the SD card image for a gateway. */
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { sourceEpoch } from "../deb/sourceEpoch.ts";
import { DeployError, runProgram, usageError } from "../deployError.ts";
import { publicKey } from "../release/releaseKey.ts";
import { buildImage, type ImageRequest } from "./buildImage.ts";

const USAGE =
  "npm run image -- --arch arm64 --out DIR [--trust PUBLIC …] [--url FOLDER | --test] [--cache DIR] [--mirror URL]";
const ROOT = resolve(import.meta.dirname, "../..");
const MIRROR = "http://deb.debian.org";

await runProgram(async () => {
  const request = await requestOf(process.argv.slice(2));
  console.log(await buildImage(request));
});

async function requestOf(args: readonly string[]): Promise<ImageRequest> {
  const { arch, out, trust = [], url, test, cache, mirror } = flagsOf(args);
  if (arch === undefined || out === undefined) throw usageError("--arch and --out are required", USAGE);
  if (url !== undefined && test) throw usageError("--url cannot be combined with --test", USAGE);
  const folder = url === undefined ? null : folderUrl(url);
  if (arch !== "arm64") {
    throw new DeployError("DEPLOY_ARCHITECTURE", {
      what: `there is no image for ${JSON.stringify(arch)}`,
      why: "images are only built for the SD card of a 64-bit Raspberry Pi",
      next: "use --arch arm64, or install the Debian package on other computers",
    });
  }
  if (process.getuid?.() !== 0) {
    throw new DeployError("DEPLOY_TOOL", {
      what: "only root can build an image",
      why: "the files in the image must be owned by the users of the target system",
      next: "run it with sudo, preferably in a container or a virtual machine",
    });
  }
  const epochSeconds = await sourceEpoch(process.env, ROOT);
  return {
    architecture: arch,
    out,
    trust: trust.map(publicKey),
    url: folder,
    cache,
    mirror,
    epochSeconds,
    isForTest: test,
  };
}

/** The URL ends up in a public file with a file name appended, so it may have no password, query or fragment. */
function folderUrl(text: string): URL {
  if (/^(https?|file):\/\/[^?#@]+$/.test(text) && URL.canParse(text)) return new URL(text);
  throw usageError(
    "--url must be the https, http or file URL of a folder, without a password or a query",
    USAGE,
  );
}

function flagsOf(args: readonly string[]) {
  const options = {
    arch: { type: "string" },
    out: { type: "string" },
    trust: { type: "string", multiple: true },
    url: { type: "string" },
    test: { type: "boolean", default: false },
    cache: { type: "string", default: join(homedir(), ".cache/edso/image") },
    mirror: { type: "string", default: MIRROR },
  } as const;
  try {
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    throw usageError(error, USAGE);
  }
}
