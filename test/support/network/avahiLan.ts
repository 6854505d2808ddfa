/** Hosts with the real avahi-daemon and D-Bus. Each has its own name and /run, on a network that leads nowhere else. */
import { type ChildProcess, execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { eventually } from "../base/until.ts";

export type AvahiHost = {
  readonly address: string;
  /** Runs a program on the host, and returns its output. */
  run(...command: readonly string[]): Promise<string>;
  /** Calls a method of the host's Avahi, and returns the strings of the reply. */
  ask(...call: readonly string[]): Promise<readonly string[]>;
  /** Waits until Avahi has finished probing, and returns its name. */
  name(): Promise<string>;
  stopAvahi(): Promise<void>;
};

const BUS = `<busconfig><listen>unix:path=/run/dbus/system_bus_socket</listen><policy context="default">
<allow own="*"/><allow send_destination="*"/><allow receive_sender="*"/></policy></busconfig>`;
const SWITCH =
  "ip link add lan type bridge mcast_snooping 0 && ip link set lan up && echo && exec sleep infinity";
/** Avahi looks up its account even if it stays root, so each host gets accounts of its own. */
const HOST = `hostname "$1" && mount -t tmpfs none /run && mkdir /run/dbus && mount --bind "$0/passwd" /etc/passwd &&
  mount --bind "$0/group" /etc/group && exec dbus-daemon --nofork --print-address --config-file "$0/bus.conf"`;
export const AVAHI = ["org.freedesktop.Avahi", "/", "org.freedesktop.Avahi.Server"];

/** Returns what this machine lacks, or null. */
export function avahiLanLack(): string | null {
  if (spawnSync("avahi-daemon", ["--version"]).status !== 0) return "install avahi-daemon";
  return spawnSync("unshare", ["--net", "--uts", "--mount", "true"]).status === 0 ? null : "run as root";
}

/** Calls `use` with a function that starts a host, and stops all hosts afterwards. */
export function withAvahiLan(use: (start: (name: string) => Promise<AvahiHost>) => Promise<void>) {
  return withTemporaryDirectory(async (folder) => {
    const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
    write("passwd", `avahi:x:0:0::/:/bin/false\n${readFileSync("/etc/passwd")}`);
    write("group", `avahi:x:0:\n${readFileSync("/etc/group")}`);
    write("bus.conf", BUS);
    write("avahi.conf", "[server]\nuse-ipv6=no\n[wide-area]\nenable-wide-area=no\n");

    const children: ChildProcess[] = [];
    const launch = (program: string, ...args: readonly string[]) => {
      children.push(spawn(program, args, { stdio: ["ignore", "pipe", "ignore"] }));
      return children.at(-1);
    };
    const ready = async (child: ChildProcess) => {
      await once(child.stdout, "data");
      return `${child.pid}`;
    };

    try {
      const lan = await ready(launch("unshare", "--net", "sh", "-c", SWITCH));
      let hosts = 0;
      await use(async (name) => {
        hosts += 1;
        const address = `192.168.7.${hosts}`;
        const pid = await ready(
          launch("unshare", "--net", "--uts", "--mount", "sh", "-c", HOST, folder, name),
        );
        const inside = ["--target", pid, "--net", "--uts", "--mount"];
        const cable = `ip link add p${hosts} master lan up type veth peer name eth0 netns ${pid}`;
        await nsenter("--target", lan, "--net", "sh", "-c", cable);
        await nsenter(...inside, "sh", "-c", `ip address add ${address}/24 dev eth0 && ip link set eth0 up`);
        await eventually("the cable is up", async () =>
          /state UP/.test(await nsenter(...inside, "ip", "link")),
        );

        const flags = ["--no-drop-root", "--no-chroot", "--no-rlimits", "--file", join(folder, "avahi.conf")];
        const host = hostOf(address, inside, launch("nsenter", ...inside, "avahi-daemon", ...flags));
        await host.name();
        return host;
      });
    } finally {
      for (const child of children.reverse()) await stop(child);
    }
  });
}

function hostOf(address: string, inside: readonly string[], avahi: ChildProcess): AvahiHost {
  const run = (...command: readonly string[]) => nsenter(...inside, ...command);
  const call = (...words: readonly string[]) =>
    run("busctl", "--json=short", "call", "--", ...AVAHI, ...words);
  const ask = async (...words: readonly string[]) => JSON.parse(await call(...words)).data.map(String);
  const name = async () => {
    await eventually("Avahi is running", async () => (await ask("GetState"))[0] === "2");
    return (await ask("GetHostName"))[0];
  };
  return { address, run, ask, name, stopAvahi: () => stop(avahi) };
}

async function nsenter(...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)("nsenter", [...args])).stdout;
}

async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  child.kill();
  await once(child, "close");
}
