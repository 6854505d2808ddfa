/** A system with a small edso package installed, and the operations that tests perform on it. */
import { createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import * as assert from "uvu/assert";
import { statusAt } from "../../support/fakes/fakeAgentView.ts";
import {
  type AgentPart,
  buildSmallPackage,
  bundleUpdater,
  type SmallPackage,
  STATUS_FILE,
} from "./smallPackage.ts";
import { SystemCopy } from "./systemCopy.ts";

/** Debian's name for this machine's architecture. */
export const ARCHITECTURE = process.arch === "arm64" ? "arm64" : "amd64";
/** The version that each test begins with. */
export const OLD = "0.1.0";
/** The commands of the updater and the rollback, with only the rights that their units give them. */
export const UPDATER = asUnit("edso-update.service", "/usr/lib/edso/libexec/update");
export const WAY_BACK = asUnit("edso-return.service", "/usr/lib/edso/libexec/return");
export const BUNDLE = "/root/edso.edso-update";
const PACKAGE = "/root/edso.deb";
const SHOWN = ["Version", "db:Status-Status"].map((field) => `\${${field}}`).join(" ");

/** dpkg holds its lock while it configures this package, which ends when something is written to the pipe. */
const SLOW_PACKAGE = `set -e
mkdir -p /root/slow/DEBIAN
rm -f /root/pipe
mkfifo /root/pipe
printf 'Package: slow\\nVersion: 1\\nArchitecture: all\\nMaintainer: a <a@b.example>\\nDescription: slow\\n' >/root/slow/DEBIAN/control
printf '#!/bin/sh\\necho configuring\\ncat /root/pipe\\n' >/root/slow/DEBIAN/postinst
chmod 755 /root/slow/DEBIAN/postinst
dpkg-deb --build /root/slow /root/slow.deb >/dev/null
exec dpkg --install /root/slow.deb`;

/** What `edso update` printed, and its exit code. */
export type Updated = {
  readonly exit: number;
  readonly error: string;
  readonly state: string;
  readonly from: string;
  readonly to: string;
  readonly code: string | null;
  readonly why: string;
  readonly next: string;
};

/** The system, its keys and its packages. */
export class UpdateWorld {
  readonly system: SystemCopy;
  readonly keys = [privateKey(), privateKey()] as const;
  readonly #work: string;
  #old = "";

  private constructor(system: SystemCopy, work: string) {
    this.system = system;
    this.#work = work;
  }

  /** Starts a system, or returns what this machine lacks for one. */
  static async start(): Promise<UpdateWorld | string> {
    const system = await SystemCopy.start();
    if (typeof system === "string") return system;
    const world = new UpdateWorld(system, await mkdtemp(join(tmpdir(), "edso-update-test-")));
    await bundleUpdater();
    world.#old = await world.build(OLD, "sound");
    return world;
  }

  async stop(): Promise<void> {
    await this.system.stop();
    await rm(this.#work, { recursive: true, force: true });
  }

  /** Builds a package that trusts both keys, and returns its path. */
  build(version: string, agent: AgentPart, more: Partial<SmallPackage> = {}): Promise<string> {
    const trust = this.keys.map((key) => createPublicKey(key));
    return buildSmallPackage(this.#work, { version, agent, architecture: ARCHITECTURE, trust, ...more });
  }

  /** Installs a package directly with dpkg. The default is the old version. */
  async install(deb = this.#old): Promise<void> {
    await this.put(PACKAGE, await readFile(deb));
    const { exit, error } = await this.system.run("dpkg", "--install", PACKAGE);
    assert.is(exit, 0, error);
  }

  async put(path: string, bytes: Buffer | string): Promise<void> {
    await writeFile(this.system.path(path), bytes);
  }

  /** Makes the agent report one neighbour, which is a voter. */
  async setNeighbour(state: "connected" | "away"): Promise<void> {
    const neighbours = [{ name: "zoe", isVoter: true, state }];
    const status = { ...statusAt(7), participation: "observer", meters: [], neighbours };
    await this.put(STATUS_FILE, JSON.stringify(status));
  }

  async read(path: string): Promise<string> {
    return readFile(this.system.path(path), "utf8");
  }

  async update(bundle: Buffer | string, ...flags: readonly string[]): Promise<Updated> {
    await this.put(BUNDLE, bundle);
    const { exit, out, error } = await this.system.run(...UPDATER, ...flags, BUNDLE);
    assert.is.not(out, "", error);
    return { exit, error, ...JSON.parse(out) };
  }

  /** Lets the real dpkg hold its lock, and returns a function that lets it finish. */
  async holdDpkgLock(): Promise<() => Promise<void>> {
    const slow = this.system.spawn("sh", "-c", SLOW_PACKAGE);
    const ended = once(slow, "close");
    await Promise.race([ended, printed(slow.stdout, /configuring/)]);
    assert.is(slow.exitCode, null, "dpkg holds its lock");
    return async () => {
      await this.system.run("sh", "-c", ": >/root/pipe");
      await ended;
    };
  }

  /** Runs a command while dpkg holds its lock, which ends once the command says that it waits. Returns its status. */
  async runBesideDpkg(...command: readonly string[]): Promise<number | null> {
    const release = await this.holdDpkgLock();
    const child = this.system.spawn(...command);
    const ended = once(child, "close");
    child.stdout?.resume();
    await Promise.race([ended, printed(child.stderr, /waiting for another program/i)]);
    const hasWaited = child.exitCode === null;
    await release();
    const [exit] = await ended;
    assert.ok(hasWaited, `${command.at(-1)} waits for the lock`);
    return exit;
  }

  /** Returns the world-readable result of the last update. */
  async result(): Promise<Updated> {
    return JSON.parse(await this.read("/run/edso-update/result.json"));
  }

  async installed(): Promise<string> {
    return (await this.system.run("dpkg-query", "--show", `--showformat=${SHOWN}`, "edso")).out;
  }

  /** Checks that every file belongs to this version and is unchanged, and that no update is on trial. */
  async checkFiles(version: string): Promise<void> {
    assert.is(await this.installed(), `${version} installed`);
    assert.is((await this.system.run("dpkg", "--verify", "edso")).out, "");
    const names = (await this.system.run("ls", "/usr/lib/edso/filler")).out.trim().split("\n");
    assert.ok(
      names.every((name) => name.endsWith(`-${version}`)),
      names.join(),
    );
    const left = ["trial.json", "next.deb", "former.deb"].map((name) => `/var/lib/edso-update/${name}`);
    assert.equal(
      [...left, "/run/edso-update/on-trial"].filter((path) => this.system.has(path)),
      [],
    );
  }
}

function printed(stream: Readable | null, text: RegExp): Promise<void> {
  let all = "";
  return new Promise((resolve) => {
    stream?.on("data", (chunk) => {
      all += chunk;
      if (text.test(all)) resolve();
    });
  });
}

function asUnit(unit: string, program: string): readonly string[] {
  const text = readFileSync(new URL(`../../../systemd/${unit}`, import.meta.url), "utf8");
  const names = /^CapabilityBoundingSet=(.+)$/m.exec(text)?.[1]?.toLowerCase().split(" ") ?? [];
  const set = ["-all", ...names.map((name) => name.replace("cap_", "+"))].join(",");
  return ["setpriv", "--no-new-privs", "--inh-caps=-all", `--bounding-set=${set}`, "--", program];
}

/** Returns a signing key. */
export function privateKey(): KeyObject {
  return generateKeyPairSync("ed25519").privateKey;
}
