/**
 * `npm run rig -- pi-5` runs the arm64 package's files in a guest that has a Raspberry Pi 5's processor, page size and
 * kind of serial port. The guest has no systemd, so the rig sets the units' memory limits itself.
 */
import { mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { runTool } from "../../../deploy/runTool.ts";
import { eventually } from "../../support/base/until.ts";
import { lastLines } from "../emulated/console.ts";
import { CONSOLE_SHELL, ConsoleGuest } from "../emulated/consoleGuest.ts";
import { heldIn } from "../emulated/ledgerReadings.ts";
import { householdMeter, leadToGuest, startMeters } from "../emulated/meterLine.ts";
import type { Notes } from "../emulated/notes.ts";
import { diskOf, packageRig, type Workbench } from "../emulated/packageRig.ts";
import { type DebianPart, KERNEL } from "../emulated/recipe.ts";
import { plainInit, writePlainInitrd } from "../piOs/plainInitrd.ts";
import { runRig } from "../rig.ts";

const PART: DebianPart = {
  ...KERNEL,
  name: "kernel-16k",
  packages: ["linux-image-arm64-16k", "busybox-static", "e2fsck-static", "libstdc++6", "libatomic1"],
};
const INIT = `#!/usr/bin/busybox sh
/usr/bin/busybox --install -s /usr/bin
export PATH=/usr/bin HOME=/tmp EDSO_CLOCK_TRUST=assume
mount -t proc proc /proc && mount -t sysfs sys /sys && mount -t cgroup2 none /sys/fs/cgroup
echo +memory >/sys/fs/cgroup/cgroup.subtree_control
ip link set lo up
${CONSOLE_SHELL}`;
const METERS = [
  householdMeter(1),
  { ...householdMeter(2), role: "generation", unitId: 2, curve: { kind: "steady", ratedW: 3_000 } },
] as const;
const DATA = "--data /var/lib/edso";
const PASSPHRASE = "echo seven quiet lanterns over water |";
const BLOCKS = 3;
/** A real street has 900. */
const INTERVAL_SECONDS = 10;
const POLLING = { limitMs: 600_000, everyMs: 3_000 };
/** The exit status of a process that the kernel has killed. */
const KILLED = "137";

process.exitCode = await runRig(packageRig({ name: "pi-5", architecture: "arm64", part: PART, check }));

async function check(workbench: Workbench, notes: Notes): Promise<void> {
  const machine = await buildMachine(workbench);
  const line = await leadToGuest(await startMeters(METERS));
  // The console is a virtio port, so the PL011 port is free for the meters, as it is for a HAT.
  const serial = ["-serial", `tcp:127.0.0.1:${line.port},nodelay=on`];
  const guest = new ConsoleGuest("qemu-system-aarch64", [...machine, ...serial]);
  try {
    const hasBooted = await notes.test("the package's Node.js runs with pages of 16384 bytes", () =>
      boots(guest, notes),
    );
    if (hasBooted === null) return;
    const hasBlocks = await notes.test(
      `the agent reads two meters on /dev/ttyAMA0, and commits ${BLOCKS} blocks`,
      () => commits(guest),
    );
    if (hasBlocks === null) return;
    await notes.test("the agent and a full backup stay within the units' limits", () =>
      staysWithinLimits(guest, notes),
    );
    await notes.test("the kernel ends a process that exceeds the agent's limit", () => enforcesLimit(guest));
  } finally {
    await guest.cut();
    await line.stop();
  }
}

async function buildMachine({ directory, system, deb }: Workbench): Promise<readonly string[]> {
  const [version = ""] = readdirSync(join(system, "usr/lib/modules"));
  const work = join(directory, "work");
  const initrd = join(directory, "initrd");
  await runTool("depmod", ["--basedir", join(system, "usr"), version]);
  await writePlainInitrd({ kernel: system, version, work }, plainInit("/dev/vda"), initrd);
  rmSync(join(system, "usr/lib/modules"), { recursive: true });
  await runTool("dpkg-deb", ["--extract", deb, system]);
  for (const folder of ["dev", "proc", "run", "sys", "tmp"])
    mkdirSync(join(system, folder), { recursive: true });
  for (const folder of ["bin", "lib", "sbin"]) {
    rmSync(join(system, folder), { recursive: true, force: true });
    symlinkSync(`usr/${folder}`, join(system, folder));
  }
  writeFileSync(join(system, "usr/sbin/init"), INIT, { mode: 0o755 });
  return [
    // qemu's Cortex-A76 is the processor of a Raspberry Pi 5.
    ...["-M", "virt", "-cpu", "cortex-a76", "-m", "1024", ...(await diskOf(system, 1_024))],
    ...["-kernel", join(system, `boot/vmlinuz-${version}`), "-initrd", initrd],
    ...["-append", "console=hvc0 loglevel=2 panic=-1 kpti=0 init_on_alloc=0"],
    ...["-chardev", "stdio,id=shell", "-device", "virtio-serial-pci", "-device", "virtconsole,chardev=shell"],
  ];
}

async function boots(guest: ConsoleGuest, notes: Notes): Promise<void> {
  const maps =
    'process.arch + " " + fs.readFileSync("/proc/self/smaps", "utf8").match(/KernelPageSize: +(\\d+)/)[1] * 1024';
  const found = await guest.run(`/usr/lib/edso/bin/node --print '${maps}'`);
  notes.figure("architecture and page size", found);
  assert.is(found, "arm64 16384");
  // The package's installation generates the bytecode in the same way.
  await guest.run("/usr/lib/edso/bin/node /usr/lib/edso/edso.js --compile");
}

async function commits(guest: ConsoleGuest): Promise<void> {
  const meters = METERS.map(
    ({ role, definition, unitId, serial }) =>
      `--meter ${role}:${definition}:${unitId}:${serial}${role === "generation" ? ":solar" : ""}`,
  );
  await guest.run(`date -s @${Math.round(Date.now() / 1000)}`);
  await guest.run(`edso init --name oak-1 ${DATA} --line /dev/ttyAMA0 ${meters.join(" ")}`);
  const terms = `--street oak-road --alone --mode grid-tied --interval-seconds ${INTERVAL_SECONDS}`;
  await guest.run(`${PASSPHRASE} edso street create ${terms} --admin-key /tmp/admin.sealed ${DATA}`);
  await guest.run(`${within("edso")}\nedso start --no-page ${DATA} >/tmp/agent.log 2>&1 &`);
  const hasBlocks = async () => {
    // The log is cheaper to read than the ledger, whose first block may lack a reading.
    const log = await guest.run("cat /tmp/agent.log");
    assert.ok(log.split("block.committed").length > BLOCKS, lastLines(log));
    const { blocks, readings } = heldIn(await guest.run(`edso ledger export ${DATA} 2>/dev/null`));
    return blocks.size >= BLOCKS && readings.size >= BLOCKS;
  };
  await eventually(`${BLOCKS} blocks and ${BLOCKS} readings`, hasBlocks, POLLING);
  await guest.run(`edso ledger verify ${DATA}`);
}

/** The web UI makes its backups with the same code as the command, so the command gets the web UI's limit. */
async function staysWithinLimits(guest: ConsoleGuest, notes: Notes): Promise<void> {
  await guest.run(`${within("edso-page")}\n${PASSPHRASE} edso backup --full --out /tmp/oak-1.backup ${DATA}`);
  for (const unit of ["edso", "edso-page"]) {
    const read = (name: string) => guest.run(`cat /sys/fs/cgroup/${unit}/memory.${name}`);
    const mib = async (name: string) => Math.round(Number(await read(name)) / 2 ** 20);
    notes.figure(`peak memory of ${unit}, MiB`, `${await mib("peak")} of ${await mib("max")}`);
    assert.match(await read("events"), /^oom 0$/m);
  }
}

async function enforcesLimit(guest: ConsoleGuest): Promise<void> {
  const fill = "/usr/lib/edso/bin/node --eval 'Buffer.alloc(512 * 2 ** 20, 1)'";
  assert.match(await guest.run(`${within("edso")}\n${fill} || echo $?`), KILLED);
  assert.not.match(await guest.run("cat /sys/fs/cgroup/edso/memory.events"), /^oom_kill 0$/m);
}

/** Returns the commands that put the shell under the memory limit of a unit in the package. */
function within(unit: string): string {
  return `group=/sys/fs/cgroup/${unit} && mkdir -p $group
sed -n 's/^MemoryMax=//p' /usr/lib/systemd/system/${unit}.service >$group/memory.max
echo 0 >$group/cgroup.procs`;
}
