/**
 * `npm run rig -- systemd` maintains a gateway from Chromium, with the real package and its units under the systemd of a
 * Debian container. Its street has intervals of 20 seconds, and its meters are simulated.
 */
import { createPublicKey, generateKeyPairSync } from "node:crypto";
import { existsSync, mkdirSync, renameSync } from "node:fs";
import { join } from "node:path";
import { buildDeb, bundlePrograms } from "../../../deploy/deb/buildDeb.ts";
import { bundleDeb } from "../../../deploy/release/bundleDeb.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { Chromium } from "../../support/browser/chromium.ts";
import { Notes } from "../emulated/notes.ts";
import { addPublicHost } from "../publicHost.ts";
import { oneOf, parseFlags, runRig, type Totals } from "../rig.ts";
import { FILES, Gateway, LATER_VERSION } from "./gateway.ts";
import { BUILD, placeSystem, runInOwnNetwork } from "./preparation.ts";
import { SCENARIOS } from "./scenarios.ts";

type Options = {
  readonly names: readonly string[];
  readonly keep: string | undefined;
  readonly isInside: boolean;
};

process.exitCode = await runRig({
  name: "systemd",
  usage: `npm run rig -- systemd [SCENARIO …] [--keep DIR]
  SCENARIO    ${Object.keys(SCENARIOS).join(", ")}; the default is all of them
  --keep DIR  keeps the packages there, and uses those of an earlier run`,
  read,
  run: (options) => {
    if (options.isInside) return runInside(options.keep ?? "", options.names);
    return options.keep === undefined
      ? withTemporaryDirectory((work) => prepareAndEnter(work, options.names))
      : prepareAndEnter(options.keep, options.names);
  },
});

function read(args: readonly string[]): Options {
  const options = { keep: { type: "string" }, inside: { type: "boolean", default: false } } as const;
  const { values, positionals } = parseFlags({ args: [...args], options, allowPositionals: true });
  const all = Object.keys(SCENARIOS);
  const names = positionals.length === 0 ? all : positionals.map((name) => oneOf("scenario", name, all));
  return { names, keep: values.keep, isInside: values.inside };
}

/** Building needs the package registries. Everything else runs in a network namespace that has only loopback. */
async function prepareAndEnter(work: string, names: readonly string[]): Promise<number> {
  mkdirSync(work, { recursive: true });
  await placeSystem(join(work, FILES.system));
  if (!existsSync(join(work, FILES.update))) {
    const { privateKey } = generateKeyPairSync("ed25519");
    const deb = { ...BUILD, out: work, compression: "gzip", trust: [createPublicKey(privateKey)] } as const;
    await bundlePrograms();
    renameSync((await buildDeb(deb)).path, join(work, FILES.deb));
    const later = await buildDeb({ ...deb, version: LATER_VERSION });
    renameSync(await bundleDeb(later.path, privateKey), join(work, FILES.update));
  }
  return runInOwnNetwork(["--keep", work, ...names]);
}

async function runInside(work: string, names: readonly string[]): Promise<Totals> {
  addPublicHost();
  const notes = new Notes((line) => console.log(line));
  const browser = await Chromium.start();
  const gateway = new Gateway(work, browser);
  try {
    notes.begin("setup");
    if ((await notes.test("the package's units run a gateway", () => gateway.setUp())) === null)
      return notes.totals;
    for (const name of names) {
      notes.begin(name);
      await SCENARIOS[name]?.(gateway, notes);
    }
    return notes.totals;
  } finally {
    if (notes.totals.failed > 0)
      console.log(
        await gateway.sh("journalctl --unit 'edso*' --lines 30 --no-pager --output cat").catch(String),
      );
    await Promise.all([browser.close(), gateway.destroy()]);
  }
}
