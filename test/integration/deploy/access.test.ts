/**
 * Root's program for the installer's access, on a temporary system with the real usermod, systemctl and ssh-keygen. It
 * runs behind a socket, with the capabilities of its unit.
 */
import { execFileSync, spawn } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { buildSync } from "esbuild";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { socketRemoteAccess } from "../../../agent/adapters/systemd/socketRemoteAccess.ts";
import { DAY_MS } from "../../../agent/core/units.ts";
import type { RemoteAccess } from "../../../agent/ports/remoteAccess.ts";
import { trustedKeys } from "../../../deploy/update/trustedKeys.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { until } from "../../support/base/until.ts";
import { writeImagerCard } from "../../support/deploy/imagerCard.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const WHAT = "the installer's access";
const REPOSITORY = join(import.meta.dirname, "../../..");
const HASH = "$5$madeup$0000000000000000000000000000000000000000000";
const TIMER = "etc/systemd/system/timers.target.wants/edso-update.timer";
const SUPPORT_TIMER = "etc/systemd/system/timers.target.wants/edso-support.timer";
const SSH_BLOCK = "etc/ssh/sshd_config.d/edso-support.conf";
const [PROGRAM] = buildSync({
  entryPoints: [join(REPOSITORY, "deploy/access/main.ts")],
  bundle: true,
  platform: "node",
  format: "esm",
  banner: { js: 'const require = process.getBuiltinModule("module").createRequire(import.meta.url);' },
  write: false,
}).outputFiles;

type Key = Readonly<Record<"line" | "fingerprint", string>>;
type System = {
  readonly root: string;
  readonly ask: RemoteAccess;
  readonly key: Key;
  write(path: string, text: string): void;
  read(path: string): string;
  /** Does what edso-access.service does at a start. */
  start(): void;
};

/** Returns the command of a unit, limited to that unit's capabilities. */
function commandOf(unit: string, root: string): string[] {
  const text = fs.readFileSync(join(REPOSITORY, "systemd", unit), "utf8");
  const capabilities = /^CapabilityBoundingSet=(.*)$/m.exec(text)![1]!.match(/(?<=CAP_)\w+/g) ?? [];
  const bounds = ["-all", ...capabilities.map((name) => `+${name.toLowerCase()}`)].join();
  const command = /^ExecStart=.*\/access\.js (\w+)$/m.exec(text)![1]!;
  return [
    `--bounding-set=${bounds}`,
    "env",
    `PATH=${root}/bin:${process.env.PATH}`,
    process.execPath,
    join(root, "access.mjs"),
    command,
    root,
  ];
}

function newSshKey(root: string, comment: string): Key {
  const path = join(root, comment);
  execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", comment, "-f", path]);
  const [, fingerprint = ""] = `${execFileSync("ssh-keygen", ["-l", "-f", path])}`.split(" ");
  return { line: fs.readFileSync(`${path}.pub`, "utf8").trim(), fingerprint };
}

const newUpdateKey = () =>
  `${generateKeyPairSync("ed25519").publicKey.export({ type: "spki", format: "pem" })}`;

/** Lays out a card as cloud-init and the installation of 0.4.0 leave it. */
function withCard(use: (system: System) => Promise<void>): Promise<void> {
  return withTemporaryDirectory(async (root) => {
    const write = (path: string, text: string) => {
      fs.mkdirSync(dirname(join(root, path)), { recursive: true });
      fs.writeFileSync(join(root, path), text, { mode: 0o644 });
    };
    const key = newSshKey(root, "laptop");
    fs.mkdirSync(join(root, "boot/firmware"), { recursive: true });
    writeImagerCard(join(root, "boot/firmware"), { passwordHash: HASH, sshKey: key.line });
    const files = {
      "access.mjs": PROGRAM!.text,
      "var/lib/edso-card/begun": "",
      "etc/passwd": `root:x:0:0::/root:/bin/bash
sync:x:4:65534::/bin:/bin/sync
edso:x:990:990::/var/lib/edso:/usr/sbin/nologin
installer:x:1000:1000::/home/installer:/bin/bash\n`,
      "etc/shadow": `root:*:20000:0:99999:7:::\nsync:*:20000::::::\nedso:!*:20000::::::\ninstaller:${HASH}:20000:0:99999:7:::\n`,
      "var/lib/cloud/instances/card/user-data.txt": `passwd: "${HASH}"\n`,
      "var/lib/cloud/instances/card/sem/config_users_groups": "",
      "etc/group": "root:x:0:\nshadow:x:42:\n",
      "root/.ssh/authorized_keys": `no-port-forwarding,command="echo 'Please log in as installer';exit 142" ${key.line}\n`,
      "home/installer/.ssh/authorized_keys": `# ${key.line}\n${key.line}\n`,
      "home/installer/.config/com.raspberrypi.connect/auth.key": "a token",
      "home/installer/notes.txt": "kept",
      "usr/lib/edso/update-keys/0123.pub": newUpdateKey(),
      "etc/edso/update-keys/own.pub": newUpdateKey(),
      "usr/lib/systemd/system/edso-update.timer": "[Install]\nWantedBy=timers.target\n",
      "usr/lib/systemd/system/edso-support.timer": fs.readFileSync(
        join(REPOSITORY, "systemd/edso-support.timer"),
        "utf8",
      ),
      "usr/lib/systemd/system/ssh.service": "[Install]\nWantedBy=multi-user.target\n",
    };
    for (const [path, text] of Object.entries(files)) write(path, text);
    const prepare = `chmod 755 . && chown -R 1000:1000 home/installer && chmod 700 home/installer root &&
      ln -s instances/card var/lib/cloud/instance &&
      chown 0:42 etc/shadow && chmod 640 etc/shadow && systemctl --root=. enable edso-update.timer`;
    execFileSync("sh", ["-c", prepare], { cwd: root, stdio: "pipe" });

    // This systemctl records what a running systemd would be asked.
    write("run/systemd/system/calls", "");
    write(
      "bin/systemctl",
      `#!/bin/sh\n[ "$1" = --no-block ] || exec /usr/bin/systemctl "$@"\necho "$2 $3" >>${root}/run/systemd/system/calls\n`,
    );
    fs.chmodSync(join(root, "bin/systemctl"), 0o755);

    const path = join(root, "access.sock");
    const service = ["setpriv", ...commandOf("edso-access-request@.service", root)];
    const socket = spawn("systemd-socket-activate", ["--inetd", "--accept", "-l", path, ...service], {
      env: { ...process.env, SYSTEMD_LOG_LEVEL: "info", SYSTEMD_LOG_TARGET: "console" },
      stdio: ["ignore", "ignore", "pipe"],
    });
    const closed = once(socket, "close");
    let logged = "";
    socket.stderr.on("data", (chunk) => {
      logged += chunk;
    });

    try {
      await until("the socket listens", () => logged.includes("Listening on"));
      const read = (name: string) => fs.readFileSync(join(root, name), "utf8");
      const start = () => void execFileSync("setpriv", commandOf("edso-access.service", root));
      await use({ root, key, write, read, start, ask: socketRemoteAccess(path) });
    } catch (error) {
      throw Object.assign(error as Error, { message: `${(error as Error).message}\n${logged}` });
    } finally {
      socket.kill();
      await closed;
    }
  });
}

const done = (logins: readonly object[], updateKeys: readonly string[], kind = "always") => ({
  kind: "done",
  access: {
    logins,
    loginTimes: { kind },
    tunnel: { isAvailable: false, supportId: null, sessions: [] },
    canRemoveLogins: true,
    updateKeys,
  },
});

/** Returns the day on which the installer's account expires, whether sshd refuses everybody, and whether the timer is on. */
function blocksIn({ root, read }: System) {
  const has = (path: string) => fs.lstatSync(join(root, path), { throwIfNoEntry: false }) !== undefined;
  return {
    expiry: /^installer:.*:(\d*):$/m.exec(read("etc/shadow"))![1],
    deniesSsh: has(SSH_BLOCK) && /^DenyUsers \*$/m.test(read(SSH_BLOCK)),
    hasTimer: has(SUPPORT_TIMER),
  };
}
const CLOSED = { expiry: "2", deniesSsh: true, hasTimer: false };
const OPEN = { expiry: "", deniesSsh: false, hasTimer: true };

test("the logins work only while support is open, which ends after a day, and the updates stay", () =>
  withCard(async (system) => {
    const { root, ask, read, write } = system;
    const tick = () => execFileSync("setpriv", commandOf("edso-support.service", root));
    const shadow = read("etc/shadow");
    const before = await ask("list");
    if (before.kind !== "done") return assert.unreachable();
    const { logins, updateKeys } = before.access;

    assert.equal([await ask("closed"), blocksIn(system)], [done(logins, updateKeys, "closed"), CLOSED]);

    await ask("open");
    tick();
    assert.equal([blocksIn(system), read("etc/shadow")], [OPEN, shadow]);
    await ask("closed");
    assert.equal(blocksIn(system), CLOSED);

    // A day has passed, the clock has stepped back by two days, or the file is damaged.
    for (const opened of [Date.now() - DAY_MS, Date.now() + 2 * DAY_MS, "damaged"]) {
      await ask("open");
      write("etc/edso/support-opened", `${opened}\n`);
      tick();
      assert.equal([blocksIn(system), read("etc/edso/support-opened")], [CLOSED, "0\n"]);
    }

    assert.equal([await ask("always"), blocksIn(system)], [before, { ...OPEN, hasTimer: false }]);
  }));

test("logins that always work need support for the tunnel, which a day, the household and the removal end", () =>
  withCard(async (system) => {
    const { root, ask, read, write } = system;
    const tick = () => execFileSync("setpriv", commandOf("edso-support.service", root));
    const answerTo = async (request: Parameters<RemoteAccess>[0]) => {
      const answer = await ask(request);
      return answer.kind === "done" ? answer.access : assert.unreachable();
    };
    const always = [{ kind: "always" }, { ...OPEN, hasTimer: false }];
    write("usr/lib/edso/support-key.pub", `${"5a".repeat(32)}\n`);
    assert.equal((await answerTo("list")).tunnel, { isAvailable: true, supportId: null, sessions: [] });

    const { loginTimes, tunnel } = await answerTo("open");
    assert.equal([loginTimes.kind, typeof loginTimes.untilMs, blocksIn(system)], ["always", "number", OPEN]);
    const key = join(root, "etc/edso/support-key.pem");
    const der = execFileSync("openssl", ["pkey", "-in", key, "-pubout", "-outform", "DER"]);
    assert.equal(
      [tunnel.supportId, fs.statSync(key).mode & 0o777],
      [der.subarray(-32).toString("hex"), 0o600],
    );

    write("etc/edso/tunnel-opened", `${read("etc/edso/tunnel-opened").split(" ")[0]} an-earlier-boot 0\n`);
    tick();
    assert.equal(blocksIn(system), OPEN, "after a restart");

    write("etc/edso/tunnel-opened", `${Date.now() - DAY_MS}\n`);
    tick();
    assert.equal([(await answerTo("list")).loginTimes, blocksIn(system)], always, "after a day");

    assert.is((await answerTo("open")).tunnel.supportId, tunnel.supportId);
    assert.equal([(await answerTo("always")).loginTimes, blocksIn(system)], always);

    // The former installer knows the support ID, and can therefore find the gateway only while it has that key.
    await ask("open");
    const removed = await answerTo("remove-logins");
    assert.equal([removed.loginTimes, removed.tunnel.supportId], [{ kind: "always" }, null]);
    assert.is.not((await answerTo("open")).tunnel.supportId, tunnel.supportId);

    write("var/lib/edso-support/1000-7", "2000\n");
    write("var/lib/edso-support/3000-8", "an-earlier-boot\n");
    assert.equal((await answerTo("list")).tunnel.sessions, [
      { fromMs: 3_000, untilMs: null, isOpen: false },
      { fromMs: 1_000, untilMs: 2_000, isOpen: false },
    ]);
  }));

test("the tunnel starts when support opens, and stays stopped after it has closed on a disk that takes no writes", () =>
  withCard(async ({ root, ask, read, write }) => {
    const lastCall = () =>
      read("run/systemd/system/calls")
        .match(/^\w+(?= edso-tunnel)/gm)
        ?.at(-1);
    write("usr/lib/edso/support-key.pub", `${"5a".repeat(32)}\n`);
    await ask("closed");
    await ask("open");
    assert.is(lastCall(), "start");

    // The service has no capability with which to ignore the folder's mode.
    fs.chmodSync(join(root, "etc/edso"), 0o555);
    assert.equal([(await ask("closed")).kind, lastCall()], ["failed", "stop"]);
    assert.throws(() => execFileSync("setpriv", commandOf("edso-support.service", root), { stdio: "pipe" }));
    assert.equal([(await ask("list")).access.loginTimes, lastCall()], [{ kind: "closed" }, "stop"]);
  }));

test("during a system update, the household can only list the logins and close support, which its undoing leaves closed", () =>
  withCard(async (system) => {
    const { root, ask, read, write } = system;
    write("var/lib/edso-update/result.json", "");
    await ask("closed");
    await ask("open");
    const opening = read("etc/edso/support-opened");

    const update = spawn("flock", [
      "--no-fork",
      join(root, "var/lib/edso-update"),
      "sh",
      "-c",
      "echo held; cat",
    ]);
    await once(update.stdout, "data");
    const kinds = [];
    for (const request of ["list", "open", "closed", "always", "remove-all"])
      kinds.push((await ask(request)).kind);
    update.stdin.end();
    await once(update, "exit");
    assert.equal([kinds, blocksIn(system)], [["done", "failed", "done", "failed", "failed"], CLOSED]);

    write("etc/edso/support-opened", opening);
    execFileSync("setpriv", commandOf("edso-support.service", root));
    assert.equal(blocksIn(system), CLOSED);
    await ask("open");
    assert.equal(blocksIn(system), OPEN);
  }));

test("support that the card has opened lasts a day, although the clock is set meanwhile", () =>
  withCard(async (system) => {
    const { root, ask, read, write, start } = system;
    const tick = () => execFileSync("setpriv", commandOf("edso-support.service", root));
    const opening = () => read("etc/edso/support-opened").trim().split(" ");
    await ask("closed");
    write("boot/firmware/ssh-key.pub", newSshKey(root, "successor").line);
    start();

    // The clock was a week behind at the start.
    const [time, boot, uptime] = opening();
    write("etc/edso/support-opened", `${Number(time) - 7 * DAY_MS} ${boot} ${uptime}\n`);
    tick();
    assert.equal(blocksIn(system), OPEN);

    write("etc/edso/support-opened", `${opening()[0]} an-earlier-boot ${uptime}\n`);
    tick();
    assert.equal(blocksIn(system), OPEN, "after a restart");

    write("etc/edso/support-opened", `${time} ${boot} ${Number(uptime) - DAY_MS}\n`);
    tick();
    assert.equal(blocksIn(system), CLOSED, "after a day of uptime");
  }));

test("a removed account stays removed when support opens, as it does for a key on the card", () =>
  withCard(async (system) => {
    const { root, ask, write, start } = system;
    await ask("closed");
    await ask("remove-logins");
    start();
    assert.equal(blocksIn(system), { ...CLOSED, expiry: "1" });

    write("boot/firmware/ssh-key.pub", newSshKey(root, "successor").line);
    start();
    execFileSync("setpriv", commandOf("edso-support.service", root));
    assert.equal(blocksIn(system), { ...OPEN, expiry: "1" });
  }));

test("the household sees and removes all access, and only the card gives it to a new installer", () =>
  withCard(async ({ root, key, ask, write, read, start }) => {
    const keys = [{ fingerprint: key.fingerprint, comment: "laptop" }];
    const logins = [
      { account: "root", hasPassword: false, keys, hasConnect: false },
      { account: "installer", hasPassword: true, keys, hasConnect: true },
    ];
    assert.equal(await ask("list"), done(logins, ["0123", "own"]));

    assert.equal(await ask("remove-logins"), done([], ["0123", "own"]));
    assert.match(read("etc/shadow"), /^root:!:\d+:0:99999:7:::$.*^installer:!:\d+:0:99999:7::1:$/ms);
    assert.equal(fs.readdirSync(join(root, "home/installer/.ssh")), []);
    const withHash = fs
      .readdirSync(root, { recursive: true, withFileTypes: true })
      .flatMap((entry) => (entry.isFile() ? join(entry.parentPath, entry.name) : []))
      .filter((path) => fs.readFileSync(path).includes(HASH));
    assert.equal([withHash, fs.readdirSync(join(root, "var/lib/cloud/instance"))], [[], ["sem"]]);
    assert.equal([read("home/installer/notes.txt"), fs.statSync(join(root, "etc/shadow")).gid], ["kept", 42]);
    assert.equal([trustedKeys(root).length, fs.readdirSync(dirname(join(root, TIMER))).length], [2, 1]);

    // A later package brings its keys back.
    assert.equal(await ask("remove-all"), done([], []));
    write("usr/lib/edso/update-keys/4567.pub", newUpdateKey());
    assert.throws(
      () => trustedKeys(root),
      (error: { code: string }) => error.code === "UPDATE_NO_KEYS",
    );
    assert.is(fs.lstatSync(join(root, TIMER), { throwIfNoEntry: false }), undefined);

    const next = newSshKey(root, "successor");
    write("boot/firmware/ssh-key.pub", `${next.line}\r\n`);
    start();
    write("etc/edso/update-keys/successor.pub", newUpdateKey());
    const successor = { ...logins[0], keys: [{ fingerprint: next.fingerprint, comment: "successor" }] };
    assert.equal(await ask("list"), done([successor], ["successor"]));
    assert.ok(fs.lstatSync(join(root, "etc/systemd/system/multi-user.target.wants/ssh.service")));

    await ask("remove-all");
    start();
    assert.equal(await ask("list"), done([], []), "the next start does not undo a removal");
  }));

test("a start turns cloud-init off and erases the hash in place, and reports a key that it refuses", () =>
  withCard(async ({ root, write, read, start }) => {
    const userData = join(root, "boot/firmware/user-data");
    const { ino } = fs.statSync(userData);
    const before = read("root/.ssh/authorized_keys");
    write("boot/firmware/ssh-key.pub", read("laptop"));
    start();

    assert.is(read("etc/cloud/cloud-init.disabled"), "");
    assert.match(read("boot/firmware/user-data"), /^#cloud-config\r\n(# .*\r\n)+$/);
    assert.is(fs.statSync(userData).ino, ino);
    assert.match(
      read("boot/firmware/ssh-key.txt"),
      "No key from ssh-key.pub was added, because this is a private",
    );
    assert.is(read("root/.ssh/authorized_keys"), before);
  }));

test("a start takes a key under the names and in the encodings that Windows gives it", () =>
  withCard(async ({ root, read, start }) => {
    const encodings = {
      "ssh-key.pub.txt": "utf8",
      "SSH-KEY.pub.pub": "utf16le",
      "ssh-key.txt": "utf8",
    } as const;
    const keys = Object.entries(encodings).map(([name, encoding]) => {
      const { line } = newSshKey(root, name);
      fs.writeFileSync(join(root, "boot/firmware", name), `\uFEFF${line}\r\n`, encoding);
      return line;
    });
    start();
    start();

    assert.equal(read("root/.ssh/authorized_keys").trim().split("\n").slice(1), keys);
    assert.equal(
      fs.readdirSync(join(root, "boot/firmware")).filter((name) => /^ssh-key/i.test(name)),
      ["ssh-key.txt"],
    );
    assert.equal(
      read("boot/firmware/ssh-key.txt").match(/(?<=^The key from )\S+/gm),
      Object.keys(encodings),
      "the second start keeps the result",
    );
  }));

test("a key that an account cannot delete does not keep that account open", () =>
  withCard(async ({ root, ask, read }) => {
    // The folder belongs to root if the installer has made it with sudo.
    fs.chownSync(join(root, "home/installer/.ssh"), 0, 0);

    assert.equal(await ask("remove-all"), done([], []));
    assert.match(read("etc/shadow"), /^installer:!:\d+:0:99999:7::1:$/m);
    assert.equal(fs.readdirSync(join(root, "home/installer/.config")), []);
  }));

test("an account's link leads root to no other file, and other computers keep their logins", () =>
  withCard(async ({ root, ask, read }) => {
    const folder = join(root, "home/installer/.ssh");
    fs.rmSync(folder, { recursive: true });
    fs.symlinkSync(join(root, "root/.ssh"), folder);
    fs.rmSync(join(root, "var/lib/edso-card"), { recursive: true });
    const before = read("etc/shadow");
    assert.equal(await ask("add-key" as never), { kind: "failed" });
    await ask("closed");

    const answer = await ask("remove-all");
    if (answer.kind !== "done") return assert.unreachable();
    const { logins, updateKeys, canRemoveLogins } = answer.access;
    assert.equal([logins.length, updateKeys, canRemoveLogins, read("etc/shadow")], [2, [], false, before]);
    assert.equal(logins[1]?.keys[0], { fingerprint: null, comment: join(folder, "authorized_keys") });
    assert.match(read("boot/firmware/user-data"), HASH);
  }));

if (process.getuid?.() !== 0) leaveOut(WHAT, "changing accounts needs root");
else if (hasPrograms(WHAT, "usermod", "ssh-keygen", "setpriv", "systemd-socket-activate")) test.run();
