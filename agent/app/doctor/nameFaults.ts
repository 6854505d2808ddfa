/** Decides whether a gateway's `.local` address leads to it. `edso doctor` and status.txt both show the result. */
import { HEALTH } from "../../codes/health.ts";
import type { OwnNames } from "../../ports/machine.ts";

export type NameFault = {
  readonly code: "HOST_NAME_DIFFERS" | "LOCAL_NAME_LOST";
  readonly what: string;
  readonly why: string;
  readonly next: string;
};

/** Returns the faults of a gateway's names, with causes before their effects. */
export function nameFaults(names: OwnNames): readonly NameFault[] {
  return [hostNameFault(names), localNameFault(names)].filter((fault) => fault !== null);
}

function hostNameFault({ host, label }: OwnNames): NameFault | null {
  if (label === null || label === host) return null;
  return {
    code: "HOST_NAME_DIFFERS",
    what: `the address on the label, ${label}.local, does not lead to this gateway`,
    why: `its host name is ${host}`,
    next: HEALTH.HOST_NAME_DIFFERS.next.replace("NAME", label),
  };
}

function localNameFault({ label, wanted, used, holder }: OwnNames): NameFault | null {
  const lost = { code: "LOCAL_NAME_LOST", what: `${wanted}.local does not lead to this gateway` } as const;

  // A computer may be meant to run without Avahi, but the address on a label depends on it.
  if (used === null) {
    const next = "run `sudo systemctl restart avahi-daemon`; until then, use the gateway's IP address";
    return label === null
      ? null
      : { ...lost, why: "Avahi, which announces that name, does not respond", next };
  }

  if (used === wanted) return null;
  const other = holder === null ? "another device" : `the device at ${holder}`;
  const why = `${other} has that name, so this gateway is now ${used}.local`;
  return { ...lost, why, next: HEALTH.LOCAL_NAME_LOST.next };
}
