/**
 * Writes a gateway's status.txt as an installed gateway does. A systemd user manager watches the shipped path
 * unit and starts the packaged program. Both run in a mount namespace that has the package's paths.
 */
import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { promisify } from "node:util";

const REPOSITORY = resolve(import.meta.dirname, "../../..");
const PROGRAM = join(REPOSITORY, "dist/healthRigStatus.js");
/** The rig `pi-os` tests the shipped service with its sandbox. */
const SERVICE = `[Unit]
DefaultDependencies=no
StartLimitIntervalSec=0
[Service]
Type=oneshot
ExecStart=${process.execPath} ${PROGRAM}
`;
/** The manager gets a control group of its own, which is removed when it ends. */
const MANAGER = `set -e
root=$1 data=$2 group=/sys/fs/cgroup/edso-health-$$
for folder in /run /boot /var/lib; do mount -t tmpfs none $folder; done
mkdir -p /run/edso /run/systemd/system /run/user /boot/firmware /var/lib/edso
mount --bind "$root/run/edso" /run/edso
mount --bind "$root/boot" /boot/firmware
mount --bind "$root/passwd" /etc/passwd
mount --bind "$data" /var/lib/edso
mount -t cgroup2 none /sys/fs/cgroup
mkdir $group
export XDG_RUNTIME_DIR=/run/user SYSTEMD_UNIT_PATH=$root/units:
sh -c 'echo $$ >$0/cgroup.procs && exec /lib/systemd/systemd --user --unit=edso-status.path' $group &
trap 'kill $!' TERM
until wait; do :; done
find $group -depth -type d -delete`;

let built: Promise<unknown> | null = null;

/** Prepares the folder `root`, and returns the command that keeps its status.txt current until SIGTERM. */
export async function statusFileCommand(root: string, dataDirectory: string): Promise<readonly string[]> {
  const build = ["build.js", "deploy/bootPartition/main.ts", PROGRAM];
  built ??= promisify(execFile)(process.execPath, build, { cwd: REPOSITORY });
  await built;
  for (const folder of ["run/edso", "boot", "units"]) mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, "passwd"), "root:x:0:0::/:/bin/sh\nedso:x:0:0::/:/bin/false\n");
  copyFileSync(join(REPOSITORY, "systemd/edso-status.path"), join(root, "units/edso-status.path"));
  writeFileSync(join(root, "units/edso-status.service"), SERVICE);
  return ["unshare", "--mount", "bash", "--norc", "-c", MANAGER, "bash", root, dataDirectory];
}

/** Returns the text of status.txt. */
export function statusFileIn(root: string): string {
  return readFileSync(join(root, "boot/status.txt"), "latin1");
}
