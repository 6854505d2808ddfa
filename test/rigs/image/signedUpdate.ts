/** Builds a working and a broken update of the package, signed with a key that this run has created. */
import { execFile } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { bundleDeb } from "../../../deploy/release/bundleDeb.ts";
import type { Home } from "./home.ts";

const run = promisify(execFile);
const BUILDER = join(import.meta.dirname, "../../../deploy/deb/main.ts");
const FOLDER = "update";
/** This is higher than the version in package.json, which the image has. */
export const NEWER_VERSION = "99.0.0";
/** The time limit for an update on an emulated board, including its trial period. */
export const UPDATE_LIMIT_MS = 1_800_000;
const SOUND = `edso_${NEWER_VERSION}_arm64`;

/** The paths of the update files. */
export type SignedUpdate = { readonly sound: string; readonly broken: string; readonly publicKey: string };

/**
 * Builds the updates in the run's directory, unless they exist. This fetches packages, so it must run before the rig
 * enters its private network.
 */
export async function buildUpdate(directory: string): Promise<void> {
  const paths = signedUpdate(directory);
  if (existsSync(paths.broken)) return;
  const folder = join(directory, FOLDER);
  await mkdir(folder, { recursive: true });
  const { privateKey, publicKey } = generateKeyPairSync("ed25519");
  await writeFile(paths.publicKey, publicKey.export({ type: "spki", format: "pem" }));
  await run(process.execPath, [
    "--import",
    "tsx",
    BUILDER,
    "--arch",
    "arm64",
    "--out",
    folder,
    "--version",
    NEWER_VERSION,
  ]);
  const sound = join(folder, `${SOUND}.deb`);
  const tree = join(folder, "broken");
  await bundleDeb(sound, privateKey);
  await run("dpkg-deb", ["--raw-extract", sound, tree]);
  await writeFile(join(tree, "usr/lib/edso/edso.js"), 'throw new Error("a broken release");\n');
  await run("dpkg-deb", ["-Zzstd", "--build", tree]);
  await rm(tree, { recursive: true });
  await bundleDeb(`${tree}.deb`, privateKey);
}

/** Returns the paths at which {@link buildUpdate} stores its files. */
export function signedUpdate(directory: string): SignedUpdate {
  const at = (name: string) => join(directory, FOLDER, name);
  return { sound: at(`${SOUND}.edso-update`), broken: at("broken.edso-update"), publicKey: at("rig.pub") };
}

/** Makes a home trust the updates of this run. */
export async function trustRig({ shell }: Home, directory: string): Promise<void> {
  const key = await readFile(signedUpdate(directory).publicKey);
  await shell.send(key, "sudo install -D -m 644 /dev/stdin /etc/edso/update-keys/rig.pub");
}
