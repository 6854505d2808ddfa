/** Lays out a built program as the Debian package does, and gives the command lines of its systemd units. */

import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { copyFile, cp, mkdir, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { promisify } from "node:util";
import { PLATFORMS } from "../../../deploy/deb/architectures.ts";
import { nativeModuleFiles } from "../../../deploy/deb/nativeModules.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { writeBack } from "./loopCard.ts";

export type Unit = "edso" | "edso-page";

/** Returns the command line of a unit, which begins with its environment as `NAME=value`. */
export type CommandOfUnit = (unit: Unit) => readonly string[];

/** Processes share the pages of a file in their PSS, so each installation has its own Node and native modules. */
export function withInstalled<Result>(
  program: string,
  use: (commandOf: CommandOfUnit) => Promise<Result>,
): Promise<Result> {
  return withTemporaryDirectory(async (home) => {
    const checkout = resolve(program, "../..");
    const edso = [join(home, "bin/node"), join(home, "edso.js")] as const;
    await mkdir(join(home, "bin"));
    await copyFile(process.execPath, edso[0]);
    for (const ending of ["", ".parts", ".bytecode"])
      if (existsSync(program + ending)) await copyFile(program + ending, edso[1] + ending);
    for (const file of await nativeModuleFiles(
      checkout,
      PLATFORMS[process.arch === "arm64" ? "arm64" : "amd64"],
    ))
      await cp(join(checkout, file), join(home, file));
    await writeFile(join(home, "package.json"), '{ "type": "module" }\n');
    await promisify(execFile)(edso[0], [edso[1], "--compile"], { env: {} });
    // How many pages a process maps depends on how they came into the page cache, so Node is read as after a boot.
    await promisify(execFile)("sync", [edso[0]]);
    await writeBack(edso[0]);
    return use((unit) => {
      const words = /^ExecStart=\S+ (.*)$/m.exec(unitText(program, unit))![1]!.split(" ");
      return [...environmentOf(program, unit), ...edso, ...words];
    });
  });
}

/** Returns every `NAME=value` that a unit in the program's checkout sets. */
export function environmentOf(program: string, unit: Unit): readonly string[] {
  const lines = [...unitText(program, unit).matchAll(/^Environment=(.*)$/gm)];
  return lines
    .flatMap(([, line]) => line!.match(/"[^"]*"|\S+/g) ?? [])
    .map((word) => word.replaceAll('"', ""));
}

function unitText(program: string, unit: Unit): string {
  return readFileSync(resolve(program, `../../systemd/${unit}.service`), "utf8");
}
