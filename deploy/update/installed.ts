/** Queries dpkg about the installed package. */
import type { Installed } from "./decision.ts";
import { tool } from "./tool.ts";
import { UpdateError } from "./updateError.ts";

const PACKAGE = "edso";

/**
 * Returns the installed package.
 *
 * @throws UpdateError `UPDATE_NOT_KEPT` if it is not installed
 */
export async function installedPackage(): Promise<Installed> {
  const shown = showing("db:Status-Status", "Version", "Architecture");
  const { out, why } = await tool("dpkg-query", [...shown, PACKAGE]);
  const [state, version, architecture] = out.trim().split(" ");
  if (state === "installed" && version !== undefined && architecture !== undefined)
    return { package: PACKAGE, version, architecture };
  throw new UpdateError("UPDATE_NOT_KEPT", {
    what: "edso is not installed as a Debian package",
    why: why || `dpkg reports its state as ${state}`,
    next: "install a release's .deb with: sudo apt install ./edso_VERSION_ARCHITECTURE.deb",
  });
}

/**
 * Saves the installed package as a .deb at `path`. The file is written atomically.
 *
 * @throws UpdateError `UPDATE_NOT_KEPT`
 */
export async function saveInstalled(installed: Installed, path: string): Promise<void> {
  const { isDone, why } = await tool("/usr/lib/edso/libexec/save-package", [installed.package, path]);
  if (isDone) return;

  throw new UpdateError("UPDATE_NOT_KEPT", {
    what: "the installed version cannot be saved for a rollback",
    why,
    next: "fix the problem that is reported, or install the new version's .deb with apt; nothing was changed",
  });
}

/** Returns the options that make dpkg-query or dpkg-deb print these package fields, separated by spaces. */
export function showing(...fields: readonly string[]): readonly string[] {
  return ["--show", `--showformat=${fields.map((field) => `\${${field}}`).join(" ")}`];
}

/**
 * Compares versions as dpkg does. The result is positive if `version` is newer than `installed`, and negative
 * if it is older.
 */
export async function orderOf(version: string, installed: string): Promise<number> {
  if ((await tool("dpkg", ["--compare-versions", version, "gt", installed])).isDone) return 1;
  return (await tool("dpkg", ["--compare-versions", version, "lt", installed])).isDone ? -1 : 0;
}
