/** Runs the installer's commands as the guides give them, with a folder of the run in place of the home directory's. */
import { createPrivateKey } from "node:crypto";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { withVersion } from "../../../deploy/deb/buildDeb.ts";
import { bundleDeb } from "../../../deploy/release/bundleDeb.ts";
import { runTool } from "../../../deploy/runTool.ts";
import manifest from "../../../package.json" with { type: "json" };
import { writeImagerCard } from "../../support/deploy/imagerCard.ts";
import { guideBlock } from "../../support/guides/guideCommands.ts";
import type { Card } from "../emulated/card.ts";
import { HOST_ADDRESS } from "../emulated/network.ts";
import type { SshKey } from "../emulated/shell.ts";
import { HOST_NAME, PASSWORD } from "./guestSystem.ts";

const GUIDE = "docs/guides/install.md";
const ROOT = resolve(import.meta.dirname, "../../..");
const LATER = "later";
const PASSPHRASE = "seven quiet lanterns over water";
/** The versions of a sound update, and of a later one whose web UI crashes. */
export const VERSIONS = { sound: `${manifest.version}.1`, crashing: `${manifest.version}.2` } as const;
/** Nothing answers at this address. */
export const UPDATE_URL = `http://${HOST_ADDRESS}/edso.edso-update`;

/** The address and the setup code on a card's label. */
export type Label = { readonly url: string; readonly code: string };

/** Builds the package for the cards, and creates the keys. */
export async function buildPackage(directory: string): Promise<void> {
  await type(
    directory,
    guideBlock(GUIDE, "npm run package")
      .replace("npm ci", "")
      .replace(/https:\S+/, UPDATE_URL),
  );
}

/** Writes Imager's files to the card, prepares it with the guide's command, and returns the label that it prints. */
export async function prepare(directory: string, card: Card, key: SshKey): Promise<Label> {
  // This machine cannot mount the card, so the command works on a folder that is then copied to it.
  const drive = join(directory, "bootfs");
  const passwordHash = (await runTool("openssl", ["passwd", "-6", PASSWORD])).trim();
  writeImagerCard(drive, { hostName: HOST_NAME, passwordHash, sshKey: key.publicKey });
  const printed = await type(directory, guideBlock(GUIDE, "npm run card").replace(/\S+bootfs/, drive));
  await card.copyFolder(drive);
  const [, url, code] = /^Address +(\S+)\nSetup code +(\S+)$/m.exec(printed) ?? [];
  if (url === undefined || code === undefined) throw new Error(`the command printed no label:\n${printed}`);
  return { url, code };
}

/** Signs both {@link VERSIONS}. The crashing one is the installed package with another version and a planted fault. */
export async function signUpdates(directory: string): Promise<void> {
  // New cards get a signed version, so this works in a copy of the folder.
  const later = join(directory, LATER);
  const folder = folderIn(later);
  cpSync(folderIn(directory), folder, { recursive: true });
  const [installed = ""] = readdirSync(folder).filter((name) => name.endsWith(".deb"));
  await type(later, `npm run sign -- --version ${VERSIONS.sound}`);
  const tree = join(directory, "crashing");
  const edit = (name: string, change: (text: string) => string) =>
    writeFileSync(join(tree, name), change(readFileSync(join(tree, name), "utf8")));
  await runTool("dpkg-deb", ["--raw-extract", join(folder, installed), tree]);
  edit("DEBIAN/control", (text) => text.replace(/^Version: .*/m, `Version: ${VERSIONS.crashing}`));
  edit("usr/lib/edso/edso.js", (text) => withVersion(text, VERSIONS.crashing));
  edit("usr/bin/edso", (text) => text.replace("\n", '\n[ "$1" != page ] || exit 70\n'));
  const deb = updateFile(directory, VERSIONS.crashing).replace(/edso-update$/, "deb");
  await runTool("dpkg-deb", ["--root-owner-group", "-Zzstd", "-z1", "--build", tree, deb]);
  const pem = readFileSync(join(folder, "update-key.pem"));
  await bundleDeb(deb, createPrivateKey({ key: pem, passphrase: PASSPHRASE }));
}

export function updateFile(directory: string, version: string): string {
  return join(folderIn(join(directory, LATER)), `edso_${version}_arm64.edso-update`);
}

function folderIn(directory: string): string {
  return join(directory, "edso-installer");
}

function type(directory: string, command: string): Promise<string> {
  const env = { ...process.env, EDSO_RELEASE_PASSPHRASE: PASSPHRASE };
  return runTool("sh", ["-ec", `${command} --folder "$1"`, "sh", folderIn(directory)], { cwd: ROOT, env });
}
