/**
 * Reads the names that this gateway should have on its network, and the one that it really has.
 *
 * @source deploy/card/files/install.sh; systemd/bin/keep-name
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { OwnNames } from "../../ports/machine.ts";

const LABEL = "var/lib/edso-card/name";
const RECORD = "run/edso-name/names";
/** Matches a host name or an IP address. */
const VALUE = "([\\w.:-]{1,63})";

/**
 * Returns the names. Only root can write their files.
 *
 * @param hostName the name that the running system has
 */
export function readOwnNames(hostName: string, root = "/"): OwnNames {
  const record = textOf(join(root, RECORD));
  const recorded = (key: string) => new RegExp(`^${key}=${VALUE}$`, "m").exec(record)?.[1] ?? null;
  const host = hostName.toLowerCase().replace(/\..*/, "");

  // Without a record, nobody has asked Avahi, which starts with the host name.
  const wanted = recorded("wanted");
  return {
    host,
    label: new RegExp(`^${VALUE}$`, "m").exec(textOf(join(root, LABEL)))?.[1] ?? null,
    wanted: wanted ?? host,
    used: wanted === null ? host : recorded("used"),
    holder: recorded("holder"),
  };
}

/** Returns the name under `.local` that leads to this gateway now, or else the one that it will announce. */
export function localName(hostName: string): string {
  const { used, wanted } = readOwnNames(hostName);
  return used ?? wanted;
}

function textOf(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
