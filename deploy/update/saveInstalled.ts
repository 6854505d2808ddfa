/**
 * Builds a .deb from the files of the installed package, so that a rollback restores exactly what was
 * running, however it was installed. The files are archived in place, so a nearly full SD card does not need
 * space for a second copy.
 */
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { copyFile, mkdir, open, rm, stat, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { renameDurably } from "../../agent/files/durableFile.ts";
import { AR_BEGIN, arHeader } from "../deb/arArchive.ts";
import type { Installed } from "./decision.ts";
import { tool } from "./tool.ts";
import { UpdateError } from "./updateError.ts";

/** Matches the fields that dpkg adds to a package's own control data. */
const NOTED = /^(Status|Conffiles|Config-Version):.*\n( .*\n)*/gm;
/** dpkg lists these files even on a system whose `path-exclude` option kept them from being installed. */
const DOCUMENTATION = /^\/usr\/share\/(doc|man|lintian)\//;
const PACK = ["--create", "--use-compress-program=gzip -1", "--no-recursion", "--verbatim-files-from"];

/**
 * Saves the installed package as a .deb at `path`. The file is written atomically.
 *
 * @throws UpdateError `UPDATE_NOT_KEPT`
 */
export async function saveInstalled(installed: Installed, path: string): Promise<void> {
  const work = `${path}.control`;
  const unfinished = `${path}.new`;
  try {
    await rm(work, { recursive: true, force: true });
    await mkdir(work, { recursive: true });
    const names = await writeControl(installed, work);
    const listed = (await outputOf("dpkg-query", "--listfiles", installed.package)).trim().split("\n");
    const files = listed.filter((file) => !DOCUMENTATION.test(file) || existsSync(file));
    await writeArchive(unfinished, [
      { name: "control.tar.gz", folder: work, paths: ["./", ...names.map((name) => `./${name}`)] },
      { name: "data.tar.gz", folder: "/", paths: files.map((file) => (file === "/." ? "./" : `.${file}`)) },
    ]);
    await outputOf("dpkg-deb", "--contents", unfinished);
    await renameDurably(unfinished, path);
  } catch (error) {
    const why = (error as Error).message;
    const next =
      "fix the problem that is reported, or install the new version's .deb with apt; nothing was changed";
    throw new UpdateError(
      "UPDATE_NOT_KEPT",
      { what: "the installed version cannot be saved for a rollback", why, next },
      error,
    );
  } finally {
    await rm(work, { recursive: true, force: true });
    await rm(unfinished, { force: true });
  }
}

/** Writes the installed package's control files to `folder`, and returns their names. */
async function writeControl({ package: name }: Installed, folder: string): Promise<readonly string[]> {
  const control = await outputOf("dpkg-query", "--status", name);
  await writeFile(join(folder, "control"), control.replace(NOTED, ""));
  const paths = (await outputOf("dpkg-query", "--control-path", name)).trim().split("\n").filter(Boolean);
  const members = paths.map((path) => ({ path, name: basename(path).slice(name.length + 1) }));
  for (const member of members) await copyFile(member.path, join(folder, member.name));
  return ["control", ...members.map((member) => member.name)];
}

type Member = { readonly name: string; readonly folder: string; readonly paths: readonly string[] };

/** @source deb(5) */
async function writeArchive(path: string, members: readonly Member[]): Promise<void> {
  await rm(path, { force: true });
  await writeFile(path, `${AR_BEGIN}${arHeader("debian-binary", 4, 0)}2.0\n`, { mode: 0o600 });
  for (const { name, folder, paths } of members) {
    const at = (await stat(path)).size;
    const placeholder = arHeader(name, 0, 0);
    await writeFile(path, placeholder, { flag: "a" });
    await pack(path, folder, paths);
    const end = (await stat(path)).size;
    const size = end - at - placeholder.length;
    const file = await open(path, "r+");
    try {
      await file.write(arHeader(name, size, 0), at);
      if (size % 2 === 1) await file.write("\n", end);
      await file.sync();
    } finally {
      await file.close();
    }
  }
}

/** Appends a compressed tar archive of `paths` to the file at `path`. */
async function pack(path: string, folder: string, paths: readonly string[]): Promise<void> {
  const file = await open(path, "a");
  try {
    await new Promise<void>((resolve, reject) => {
      const args = [...PACK, `--directory=${folder}`, "--files-from=-"];
      const tar = spawn("tar", args, { stdio: ["pipe", file.fd, "pipe"] });
      let why = "";
      tar.stderr?.setEncoding("utf8").on("data", (text: string) => {
        why = `${why}${text}`.slice(0, 600);
      });
      tar.on("error", reject);
      tar.on("close", (code) =>
        code === 0 ? resolve() : reject(new Error(why.trim() || `tar exited with status ${code}`)),
      );
      tar.stdin?.on("error", () => {});
      tar.stdin?.end(`${paths.join("\n")}\n`);
    });
  } finally {
    await file.close();
  }
}

async function outputOf(program: string, ...args: readonly string[]): Promise<string> {
  const { isDone, out, why } = await tool(program, args);
  if (isDone) return out;
  throw new Error(`${program}: ${why}`);
}
