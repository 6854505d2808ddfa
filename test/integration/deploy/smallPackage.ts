/**
 * Builds small packages named edso that install quickly. They have the real updater and maintainer scripts, and a fake
 * agent.
 */
import { createHash, type KeyObject } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { PACKAGED_KEYS } from "../../../agent/adapters/systemd/updateKeyFiles.ts";
import { writeControl } from "../../../deploy/deb/control.ts";
import { PackageTree } from "../../../deploy/deb/packageTree.ts";
import { systemFiles } from "../../../deploy/deb/systemFiles.ts";
import { runTool } from "../../../deploy/runTool.ts";
import { bundleHead, keyId } from "../../../deploy/update/bundle.ts";
import { writeDeb } from "../../support/deploy/writeDeb.ts";
import { NODE_IN_COPY } from "./systemCopy.ts";

const ROOT = resolve(import.meta.dirname, "../../..");
const LIBEXEC = join(ROOT, "deploy/deb/files/libexec");
const PROGRAM = 0o755;
const EPOCH_SECONDS = 1_700_000_000;
/** The number of filler files. They keep dpkg busy for long enough that a power cut interrupts it. */
const FILLERS = 200;

/** If this file exists, the fake agent answers with it. */
export const STATUS_FILE = "/run/status.json";

/** How the fake agent of a version behaves. */
export type AgentPart =
  /** Answers and votes. */
  | "sound"
  /** Answers, but the other gateways settle blocks without it. */
  | "never-votes"
  /** Its program does not start. */
  | "broken"
  /** There is no gateway yet. */
  | "absent";

/** The description of a package to build. */
export type SmallPackage = {
  readonly version: string;
  readonly agent: AgentPart;
  readonly architecture: "amd64" | "arm64";
  readonly trust: readonly KeyObject[];
  /** The default is edso. */
  readonly name?: string;
  /** The update URL that the package carries. */
  readonly updateUrl?: string;
  /** Lines at the end of its postinst. */
  readonly afterInstall?: string;
};

/** Builds a package in `folder`, and returns the path of the .deb. */
export async function buildSmallPackage(folder: string, wanted: SmallPackage): Promise<string> {
  const { version, agent, architecture, trust, name = "edso", afterInstall = "" } = wanted;
  await mkdir(folder, { recursive: true });
  const tree = new PackageTree();
  await tree.put("usr/bin/edso", agentText(version, agent), PROGRAM);
  await tree.put("usr/lib/edso/bin/node", `#!/bin/sh\nexec ${NODE_IN_COPY} "$@"\n`, PROGRAM);
  await tree.put("usr/share/doc/edso/README.md", "# edso\n");
  await tree.put("usr/lib/edso/package.json", '{ "type": "module" }\n');
  await tree.put("usr/lib/edso/update.js", await readFile(join(ROOT, "dist/update.js")));
  if (wanted.updateUrl !== undefined) await tree.put("usr/lib/edso/update-url", `${wanted.updateUrl}\n`);
  for (const script of await readdir(LIBEXEC))
    await tree.put(`usr/lib/edso/libexec/${script}`, await readFile(join(LIBEXEC, script)), PROGRAM);
  for (let index = 0; index < FILLERS; index++)
    await tree.put(`usr/lib/edso/filler/${index}-${version}`, `${version}\n`.repeat(4_000));
  for (const key of trust)
    await tree.put(`${PACKAGED_KEYS}/${keyId(key)}.pub`, key.export({ type: "spki", format: "pem" }));
  for (const { from, to, mode } of systemFiles(ROOT))
    await tree.put(to, await readFile(join(ROOT, from)), mode);
  await writeControl(tree, { version, architecture, epochSeconds: EPOCH_SECONDS }, ROOT);
  const text = String(tree.controlFiles.get("control")?.bytes);
  await tree.putControl("control", text.replace(/^Package: .*$/m, `Package: ${name}`));
  const script = String(tree.controlFiles.get("postinst")?.bytes);
  await tree.putControl("postinst", `${script}\n${afterInstall}\n`, PROGRAM);
  return writeDeb(tree, join(folder, `${name}_${version}_${architecture}_${agent}.deb`));
}

/** Returns a signed update bundle for a .deb. `facts` replaces the true details of the package. */
export async function bundleOf(path: string, key: KeyObject, facts: object = {}): Promise<Buffer> {
  const deb = await readFile(path);
  const [name = "", version = "", architecture = ""] = path.split("/").at(-1)?.split("_") ?? [];
  const sha256 = createHash("sha256").update(deb).digest("hex");
  const said = { package: name, version, architecture, size: deb.length, sha256, ...facts };
  return Buffer.concat([bundleHead(said, key), deb]);
}

/** Bundles the updater once for all packages of a test. */
export async function bundleUpdater(): Promise<void> {
  await runTool(process.execPath, ["build.js", "deploy/update/main.ts", "dist/update.js"], { cwd: ROOT });
  if (!existsSync(join(ROOT, "dist/update.js"))) throw new Error("the updater was not bundled");
}

/** Returns the fake agent's source. Its ledger grows by one block a second. */
function agentText(version: string, agent: AgentPart): string {
  if (agent === "broken") return "#!/bin/sh\necho 'no such library' >&2\nexit 1\n";
  const status = {
    name: "dep1",
    participation: "voter",
    voters: { connected: 4, quorum: 3 },
    ledger: { height: "HEIGHT" },
    agreement: { ownVotes: agent === "sound" ? 1 : 0 },
    settlement: { unsettledIntervals: 0 },
    office: { dsoName: "dep1" },
    meters: [{ role: "generation", unitId: 1, state: "measured", reason: null }],
  };
  const json = JSON.stringify(status).replace('"HEIGHT"', "$(date +%s)").replaceAll('"', '\\"');
  const answer = agent === "absent" ? "exit 66" : `cat ${STATUS_FILE} 2>/dev/null || echo "${json}"`;
  return `#!/bin/sh\ncase "$1" in\n--version) echo ${version} ;;\nstatus) ${answer} ;;\nesac\n`;
}
