/**
 * A gateway whose operating system is updated with the real apt and dpkg. Its network is a link to a folder of packages.
 * Time passes only when the script sleeps, and a restart empties /run.
 */
import { writeFile } from "node:fs/promises";
import * as assert from "uvu/assert";
import { STATUS_FILE } from "./smallPackage.ts";
import { NODE_IN_COPY } from "./systemCopy.ts";
import { UpdateWorld } from "./updateWorld.ts";

export const SYSTEM_UPDATE = "/usr/lib/edso/libexec/system-update";
/** The gateway has a network if its router is on, and if no file in this folder contains the word `faulty`. */
export const NETWORK_FILES = "/etc/network-files";
/** Ends the script and everything that it has started, once. */
export const POWER_CUT = "[ -e /root/was-cut ] || { touch /root/was-cut; kill -KILL 0; }";
const SHIFTED_CLOCK = `const now = Date.now;
const shiftMs = 1000 * require("node:fs").readFileSync("/root/seconds", "utf8");
Date.now = () => now() + shiftMs;`;
const STAND_INS = {
  "/usr/bin/sleep": `echo $(($(cat /root/seconds) + $1)) >/root/seconds.new; mv /root/seconds.new /root/seconds
[ ! -e /root/on-sleep ] || . /root/on-sleep`,
  "/usr/bin/systemctl": `case "$*" in
reboot) touch /run/restarted ;;
*is-active*) ! grep -rqs agent-fails ${NETWORK_FILES} ;;
esac`,
  // The copy is in memory, and the real program would flush all disks of this machine.
  "/usr/local/bin/sync": "",
  "/usr/local/bin/ip": "[ ! -e /srv/online ] || echo default",
  "/usr/bin/connect": `rm -f /srv/online
[ -e /root/router-off ] || grep -rqs faulty ${NETWORK_FILES} || ln -s packages /srv/online`,
  "/usr/lib/edso/bin/node": `[ "$2$3" != --turn ] || exec cat /root/turn
exec ${NODE_IN_COPY} --require /root/clock.cjs "$@"`,
};
/** apt knows only the test's repository, and none of the copied system's packages counts as unused. */
const PREPARE = `rm -rf /etc/apt/sources.list.d/* /var/lib/apt/lists/* /var/lib/apt/extended_states /etc/apt/apt.conf.d/*
echo 'deb [trusted=yes] copy:/srv/online ./' >/etc/apt/sources.list
mkdir -p /srv/packages ${NETWORK_FILES}
echo 0 | tee /root/seconds /root/turn`;
/** Arguments: the name, the version, a further line of `control`, and commands that add to the package's tree. */
const PUBLISH = `rm -rf /root/tree /srv/packages/"$1"_*
mkdir -p /root/tree/DEBIAN /root/tree/usr/bin
cd /root/tree
echo "$2" >"usr/bin/$1-$2"
printf 'Package: %s\\nVersion: %s\\nArchitecture: all\\nMaintainer: a <a@b.example>\\nDescription: a\\n%s\\n' \\
  "$1" "$2" "$3" >DEBIAN/control
script() { printf '#!/bin/sh\\n%s\\n' "$2" >"DEBIAN/$1"; chmod 755 "DEBIAN/$1"; }
conffile() { mkdir -p ".\${1%/*}"; echo "$2" >".$1"; echo "$1" >>DEBIAN/conffiles; }
eval "$4"
dpkg-deb -Znone --build /root/tree /srv/packages
cd /srv/packages
for deb in *.deb; do
  dpkg-deb --field "$deb" | grep .
  printf 'Filename: ./%s\\nSize: %s\\nSHA256: %s\\n\\n' "$deb" "$(stat -c %s "$deb")" "$(sha256sum <"$deb" | cut -c 1-64)"
done >Packages
rm -f /var/lib/apt/lists/*Packages*`;

/** How a run of the script ended. */
export type Ending = "restart" | "done" | "failure" | "power cut";

/** A package besides its name and version. `tree` may call `script NAME TEXT` and `conffile PATH TEXT`. */
export type Contents = { readonly field?: string; readonly tree?: string };

export class SystemWorld {
  readonly world: UpdateWorld;
  /** The output of the last run. */
  output = "";

  private constructor(world: UpdateWorld) {
    this.world = world;
  }

  /** Starts a gateway, or returns what this machine lacks for one. */
  static async start(): Promise<SystemWorld | string> {
    const world = await UpdateWorld.start();
    if (typeof world === "string") return world;

    const gateway = new SystemWorld(world);
    await world.install();
    await gateway.sh(PREPARE);
    await world.put("/root/clock.cjs", SHIFTED_CLOCK);
    for (const [path, text] of Object.entries(STAND_INS))
      await writeFile(world.system.path(path), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    await gateway.boot();
    return gateway;
  }

  /** Offers a package instead of its earlier version, which the archive then no longer has. */
  async publish(name: string, version: string, { field = "", tree = "" }: Contents = {}): Promise<void> {
    await this.sh(PUBLISH, name, version, field, tree);
  }

  /** Publishes a package, and installs it directly. */
  async install(name: string, version: string, contents: Contents = {}): Promise<void> {
    await this.publish(name, version, contents);
    await this.sh(`dpkg --force-confnew --install /srv/packages/${name}_*.deb`);
  }

  async boot(): Promise<void> {
    await this.sh(`find /run -mindepth 1 ! -path ${STATUS_FILE} -delete; mkdir /run/edso-update; connect`);
  }

  /** Runs the script once, as its timer does. */
  async run(): Promise<Ending> {
    const { exit, out, error } = await this.world.system.run("sh", "-c", `umask 077; exec ${SYSTEM_UPDATE}`);
    this.output = `${out}${error}`;
    if (exit === null) return "power cut";
    if (exit !== 0) return "failure";
    return this.world.system.has("/run/restarted") ? "restart" : "done";
  }

  /** Runs the script, and again after each restart or power cut. Returns how each run ended. */
  async night(): Promise<readonly Ending[]> {
    const endings = [await this.run()];
    while (/restart|power cut/.test(endings.at(-1) ?? "") && endings.length < 6) {
      await this.boot();
      endings.push(await this.run());
    }
    return endings;
  }

  /** Lets days pass, for the neighbours' absences and for the versions that were undone. */
  async passDays(days: number): Promise<void> {
    await this.sh(
      `sleep ${days * 86_400}; touch -c -d '${days} days ago' /var/lib/edso-update/system/skipped`,
    );
  }

  async versionOf(name: string): Promise<string | null> {
    const { out } = await this.world.system.run("dpkg-query", "--status", name);
    return /ok installed.*^Version: (\S+)/ms.exec(out)?.[1] ?? null;
  }

  /** Runs a script that must succeed, and returns its output. */
  async sh(script: string, ...args: readonly string[]): Promise<string> {
    const { exit, out, error } = await this.world.system.run("sh", "-ec", script, "sh", ...args);
    assert.is(exit, 0, error);
    return out;
  }
}
