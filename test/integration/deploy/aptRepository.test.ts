/** apt accepts the repository that a release writes. `npm run rig -- apt` installs the real package from one. */
import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DeployError } from "../../../deploy/deployError.ts";
import { KEYRING } from "../../../deploy/release/aptRepository.ts";
import { runTool } from "../../../deploy/runTool.ts";
import { createArchiveKey, publish } from "../../support/deploy/aptServer.ts";

const CONTROL = "Package: edso\nVersion: 1.0.0\nArchitecture: arm64\nMaintainer: edso\nDescription: a test\n";

const work = mkdtempSync(join(tmpdir(), "edso-apt-"));
const key = join(work, "archive.asc");
const folder = join(work, "repository");
mkdirSync(join(work, "tree/DEBIAN"), { recursive: true, mode: 0o755 });
mkdirSync(folder);
writeFileSync(join(work, "tree/DEBIAN/control"), CONTROL);
await runTool("dpkg-deb", ["--build", join(work, "tree"), folder]);
await createArchiveKey(key);
await publish(folder, key);

const test = suite("APT repository");
test.after(() => rmSync(work, { recursive: true, force: true }));

/** Lets an apt with settings of its own download the package from a copy of the repository that `change` has edited. */
async function download(change: (copy: string) => void): Promise<string> {
  const root = mkdtempSync(join(work, "apt-"));
  const copy = join(root, "served");
  cpSync(folder, copy, { recursive: true });
  change(copy);
  for (const path of ["etc/apt", "var/lib/apt/lists/partial", "var/cache/apt"])
    mkdirSync(join(root, path), { recursive: true });
  writeFileSync(
    join(root, "etc/apt/sources.list"),
    `deb [signed-by=${join(folder, KEYRING)}] copy:${copy} ./\n`,
  );
  writeFileSync(
    join(root, "apt.conf"),
    `Dir "${root}"; APT::Architecture "arm64"; APT::Sandbox::User "root";\n`,
  );
  const options = { cwd: root, env: { ...process.env, APT_CONFIG: join(root, "apt.conf"), LC_ALL: "C" } };
  try {
    await runTool("apt-get", ["update"], options);
    await runTool("apt-get", ["download", "edso"], options);
    return await runTool("dpkg-deb", ["--field", "edso_1.0.0_arm64.deb"], options);
  } catch (error) {
    return (error as DeployError).explanation.why;
  }
}

function codeOf(publishing: Promise<void>): Promise<string> {
  return publishing.then(
    () => "none",
    (error: unknown) => (error instanceof DeployError ? error.code : String(error)),
  );
}

test("apt downloads the package, and refuses an index that was changed after it was signed", async () => {
  assert.is(await download(() => {}), CONTROL);
  const relabel = (copy: string) => {
    const path = join(copy, "InRelease");
    writeFileSync(path, readFileSync(path, "utf8").replace("Label: edso", "Label: ours"));
  };
  assert.match(await download(relabel), "is not signed");
});

test("a public key, a key that others can read, and a folder without packages are refused", async () => {
  const publicKey = join(work, "public.gpg");
  writeFileSync(publicKey, readFileSync(join(folder, KEYRING)), { mode: 0o600 });
  assert.is(await codeOf(publish(folder, publicKey)), "RELEASE_KEY");
  assert.is(await codeOf(publish(join(work, "tree"), key)), "DEPLOY_FILE");
  chmodSync(key, 0o644);
  assert.is(await codeOf(publish(folder, key)), "RELEASE_KEY");
});

test.run();
