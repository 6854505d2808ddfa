/**
 * Moves a gateway from a folder to the service's directories. Two agents with the same household's keys would
 * sign contradictory messages, so the keys are removed from the old folder once the new copy is safely on
 * disk.
 */
import { existsSync, readFileSync } from "node:fs";
import { chmod, chown, lchown, mkdir, opendir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CODES } from "../../agent/codes/codes.ts";
import { loadConfig } from "../../agent/config/settings/load.ts";
import type { Config } from "../../agent/config/settings/schema.ts";
import { SITE_ADMIN_KEYS } from "../../agent/config/stored/siteFiles.ts";
import { UNCONFIGURED_ENTRIES } from "../../agent/config/stored/unconfiguredEntries.ts";
import { ConfigError } from "../../agent/input/configError.ts";
import { DeployError } from "../deployError.ts";
import { runTool } from "../runTool.ts";
import { copyState } from "./copyState.ts";
import { movedConfig } from "./movedConfig.ts";
import { REMOVED_KEYS, refuseUnusableKeys, removeKeys } from "./oldKeys.ts";
import { realPlace } from "./paths.ts";
import { refuseImmovable, refuseRunning, refuseTaken, refuseUncopiedKeys, refuseUnseen } from "./refusals.ts";
import { withLock } from "./withLock.ts";

/** The service's directories, relative to the root of its file system. */
const STATE = "/var/lib/edso";
const SETTINGS = "/etc/edso";
const CONFIG_FILE = "edso.yaml";
/** The JSON Schema for editors, which is stored next to the configuration. */
const SCHEMA_FILE = "edso.schema.json";
const USER = "edso";
const UNIT = "usr/lib/systemd/system/edso.service";
/** A running web UI still sees the previous data directory, so it must restart too. */
const RESTART = "sudo systemctl try-restart edso-page && sudo systemctl restart edso";
/** Only the service can read the configuration folder and file, and only root can change them. */
const SETTINGS_MODE = 0o750;
const CONFIG_MODE = 0o640;

type Owner = { readonly uid: number; readonly gid: number };

type TakenOver = {
  readonly name: string;
  /** The gateway's former data folder. */
  readonly oldData: string;
  /** The keys of a site's GridAdmin in that folder. They stay there, because a lost gateway is replaced with them. */
  readonly adminKeys: string | null;
  /** The command that starts the gateway. */
  readonly next: string;
};

/**
 * Moves the gateway.
 *
 * @param folder a folder that `edso init` created
 * @param root the root of the file system with the package, which is `/` for the running system
 * @throws DeployError `TAKE_OVER_…`
 */
export async function takeOver(folder: string, root: string): Promise<TakenOver> {
  const owner = ownerIn(root);
  const config = configIn(folder);
  refuseUnusableKeys({ oldData: config.dataDirectory, state: join(root, STATE) }, startCommand(root));
  return withLock(root, () => withLock(config.dataDirectory, () => move(folder, config, root, owner)));
}

async function move(folder: string, config: Config, root: string, owner: Owner): Promise<TakenOver> {
  const state = realPlace(join(root, STATE));
  const moved = movedConfig(readFileSync(join(folder, CONFIG_FILE), "utf8"), config, STATE);
  const oldData = config.dataDirectory;
  const staged = `${state}.taking-over`;
  const next = startCommand(root);
  refuseTaken({ oldData, state }, join(root, SETTINGS, CONFIG_FILE), moved.text, next);
  refuseUnseen([state, realPlace(join(root, SETTINGS))], root);
  refuseImmovable({ oldData, state }, staged);
  await refuseRunning(config, folder);
  await explained(async () => {
    await copyState(
      { dataDirectory: oldData, left: [CONFIG_FILE, SCHEMA_FILE, REMOVED_KEYS], others: moved.others },
      staged,
    );
    await giveTo(owner, staged);
    await writeSettings(folder, root, moved.text, owner);
    await runTool("sync", []);
    // A supervisor may have started the agent during the copy.
    await refuseRunning(config, folder);
    // The package starts the setup wizard, which has left its setup code here.
    for (const name of UNCONFIGURED_ENTRIES) await rm(join(state, name), { recursive: true, force: true });
    await rename(staged, state);
  }, staged);
  await runTool("sync", []);
  refuseUncopiedKeys({ oldData, state });
  await removeKeys(oldData, next);
  const adminKeys = join(oldData, SITE_ADMIN_KEYS);
  return { name: config.name, oldData, adminKeys: existsSync(adminKeys) ? adminKeys : null, next };
}

function startCommand(root: string): string {
  return existsSync(join(root, UNIT)) ? RESTART : "sudo -u edso edso start";
}

function ownerIn(root: string): Owner {
  if (process.geteuid?.() !== 0) {
    throw new DeployError("TAKE_OVER_NOT_ROOT", {
      what: "only root can move files to the system service",
      why: `their owner must be changed to the user ${USER}`,
      next: CODES.TAKE_OVER_NOT_ROOT.next,
    });
  }
  const users = existsSync(join(root, "etc/passwd")) ? readFileSync(join(root, "etc/passwd"), "utf8") : "";
  const [, , uid, gid] =
    users
      .split("\n")
      .find((line) => line.startsWith(`${USER}:`))
      ?.split(":") ?? [];
  if (uid !== undefined && gid !== undefined) return { uid: Number(uid), gid: Number(gid) };
  throw new DeployError("TAKE_OVER_NO_USER", {
    what: `the user ${USER} does not exist in ${root}`,
    why: "the Debian package creates this user, but it is not installed there",
    next: CODES.TAKE_OVER_NO_USER.next,
  });
}

function configIn(folder: string): Config {
  try {
    return loadConfig(join(folder, CONFIG_FILE), {});
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const [fault] = error.faults;
    const found =
      fault === undefined ? error.message : `${fault.line}:${fault.column}: ${fault.key} ${fault.message}`;
    const explanation = {
      what: `${folder} does not contain a gateway`,
      why: `${join(folder, CONFIG_FILE)}: ${found}`,
      next: "specify the folder that was passed to `edso init` as --data",
    };
    throw new DeployError("TAKE_OVER_NO_GATEWAY", explanation, error);
  }
}

/**
 * Runs `work`, and removes the staged copy if it fails, for example on a full disk or an unreadable file. The
 * gateway then remains only in the old folder.
 */
async function explained(work: () => Promise<void>, staged: string): Promise<void> {
  try {
    await work();
  } catch (error) {
    await rm(staged, { recursive: true, force: true });
    if (error instanceof DeployError) throw error;
    const why = error instanceof Error ? error.message : String(error);
    const next = "fix the problem, then try again; the old folder is unchanged";
    throw new DeployError("TAKE_OVER_FILE", { what: CODES.TAKE_OVER_FILE.what, why, next }, error);
  }
}

async function giveTo({ uid, gid }: Owner, folder: string): Promise<void> {
  await chmod(folder, 0o700);
  await lchown(folder, uid, gid);

  // A recursive `readdir` would follow links, and give the service files outside its folder.
  for await (const entry of await opendir(folder, { recursive: true }))
    await lchown(join(entry.parentPath, entry.name), uid, gid);
}

async function writeSettings(folder: string, root: string, text: string, { gid }: Owner): Promise<void> {
  const settings = join(root, SETTINGS);
  await mkdir(settings, { recursive: true });
  await chmod(settings, SETTINGS_MODE);
  await chown(settings, 0, gid);
  const schema = join(folder, SCHEMA_FILE);
  const files: [string, string][] = [[CONFIG_FILE, text]];
  if (existsSync(schema)) files.push([SCHEMA_FILE, readFileSync(schema, "utf8")]);
  for (const [name, contents] of files) {
    const unfinished = join(settings, `.${name}`);
    await writeFile(unfinished, contents, { mode: CONFIG_MODE });
    await chown(unfinished, 0, gid);
    await rename(unfinished, join(settings, name));
  }
}
