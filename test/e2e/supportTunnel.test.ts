/**
 * The support tunnel with the real OpenSSH and a private DHT. The installer's laptop and the gateways are behind closed
 * routers and strict firewalls. The test starts and stops the commands of the units, as systemd would.
 */
import { execFile, execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { listGateway } from "../../agent/app/support/supportIds.ts";
import { newSupportKey, supportIdOf } from "../../agent/app/support/supportKeys.ts";
import { tunnelView } from "../../deploy/access/tunnel.ts";
import { Lab } from "../rigs/homes/lab.ts";
import { BOOTSTRAP_NODE, startDht } from "../rigs/homes/labDht.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { until } from "../support/base/until.ts";
import { buildProgram, edso, PROGRAM } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";

const WHAT = "the support tunnel";
const REPOSITORY = join(import.meta.dirname, "../..");
const HOMES = { gateway: 1, namesake: 2, laptop: 3, mobileGateway: 4, mobileLaptop: 5 };
const KINDS = ["nat", "nat", "nat", "symmetric", "symmetric"] as const;

function write(path: string, text: string | Buffer): void {
  fs.mkdirSync(dirname(path), { recursive: true });
  fs.writeFileSync(path, text, { mode: 0o600 });
}

function start(lab: Lab, home: number, words: readonly string[]) {
  const [command = "", ...args] = [...lab.inside(home), ...words];
  const child = spawn(command, args, { stdio: ["ignore", "pipe", "pipe"] });
  const started = { child, output: "", ended: once(child, "close") };
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (chunk) => {
      started.output += chunk;
    });
  return started;
}

/** Lays out a gateway whose sshd accepts passwords, and starts the socket of edso-tunnel-ssh@.service. */
async function newGateway(lab: Lab, home: number, root: string, installerKey: string, sshKey: string) {
  const key = newSupportKey();
  const files = {
    "etc/edso/support-key.pem": key,
    "usr/lib/edso/support-key.pub": `${supportIdOf(installerKey)}\n`,
    "etc/passwd": `root:x:0:0::${root}:/bin/sh\nsshd:x:100:65534::/run/sshd:/usr/sbin/nologin\n`,
    "etc/shadow": "root:*:20000::::::\n",
    "etc/ssh/sshd_config": "PermitRootLogin yes\nPasswordAuthentication yes\nSubsystem sftp internal-sftp\n",
    ".ssh/authorized_keys": sshKey,
  };
  for (const [path, text] of Object.entries(files)) write(join(root, path), text);
  execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", `${root}/etc/ssh/ssh_host_ed25519_key`]);

  const mounts = `for path in ssh passwd shadow; do mount --bind "$0/etc/$path" "/etc/$path"; done
    mount -t tmpfs none /run; mkdir -m 755 /run/sshd
    exec systemd-socket-activate --inetd --accept -l "$0/ssh.sock" sh "$1" "$0"`;
  const session = join(REPOSITORY, "deploy/deb/files/libexec/support-session");
  start(lab, home, ["unshare", "--mount", "sh", "-ec", mounts, root, session]);
  await until("the socket listens", () => fs.existsSync(join(root, "ssh.sock")));

  const unit = fs.readFileSync(join(REPOSITORY, "systemd/edso-tunnel.service"), "utf8");
  const words = /^ExecStart=\/usr\/bin\/edso (.*)$/m
    .exec(unit)![1]!
    .replace("/usr/lib", `${root}/usr/lib`)
    .replace("%d", `${root}/etc/edso`)
    .replace("/run/edso-tunnel-ssh.sock", `${root}/ssh.sock`)
    .replace("$TUNNEL_OPTIONS", `--dht ${BOOTSTRAP_NODE}`)
    .split(" ");
  return {
    id: supportIdOf(key)!,
    sessions: () => tunnelView(root).sessions,
    async open() {
      const tunnel = start(lab, home, [process.execPath, PROGRAM, ...words]);
      await until("the gateway is announced", () => tunnel.output.includes("support.announced"));
      return () => (tunnel.child.kill() ? tunnel.ended : assert.unreachable(tunnel.output));
    },
  };
}

async function journey(lab: Lab, work: string): Promise<void> {
  const run = (home: number, ...words: string[]) => {
    const [command = "", ...args] = [...lab.inside(home), ...words];
    return new Promise<string>((resolve) =>
      execFile(command, args, { cwd: work }, (_, stdout, stderr) => resolve(stdout + stderr)).stdin?.end(),
    );
  };
  for (const name of ["own", "other"])
    execFileSync("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", join(work, name)]);

  // ssh and its shell must leave the folder's name as it is.
  const folder = join(work, "Anna's 100% $HOME");
  const installerKey = newSupportKey();
  write(join(folder, "support-key.pem"), installerKey);
  const configure = async (file: string, ...options: string[]) => {
    const { stdout } = await edso("support", "config", ...options);
    const own =
      "User root\nBatchMode yes\nStrictHostKeyChecking no\nUserKnownHostsFile /dev/null\nLogLevel error";
    write(join(work, file), `${stdout}${own}\nIdentitiesOnly yes\nIdentityFile ${work}/%n.key\n`);
  };
  await configure("config", "--folder", folder, "--dht", BOOTSTRAP_NODE);
  for (const name of ["oak-1", "oak-2"]) fs.copyFileSync(join(work, "own"), join(work, `${name}.edso.key`));
  const ssh = (host: string, ...words: string[]) => run(HOMES.laptop, "ssh", "-F", "config", host, ...words);

  const sshKey = fs.readFileSync(join(work, "own.pub"), "utf8");
  const gateway = await newGateway(lab, HOMES.gateway, join(work, "gateway"), installerKey, sshKey);
  const namesake = await newGateway(lab, HOMES.namesake, join(work, "namesake"), installerKey, sshKey);
  for (const { id } of [namesake, gateway]) await listGateway(folder, { name: "oak-1", id }, "kept");

  assert.match(await ssh("oak-1.edso", "true"), "SUPPORT_CLOSED");
  assert.match(await ssh("oak-2.edso", "true"), "SUPPORT_GATEWAY_UNKNOWN");

  const close = await gateway.open();
  assert.is(await ssh("oak-1.edso", "pwd"), `${work}/gateway\n`);

  const bytes = randomBytes(3_000_000);
  write(join(work, "sent"), bytes);
  assert.is(await run(HOMES.laptop, "scp", "-F", "config", "sent", "oak-1.edso:copy"), "");
  assert.is(await run(HOMES.laptop, "rsync", "-e", "ssh -F config", "oak-1.edso:copy", "back"), "");
  assert.ok(fs.readFileSync(join(work, "back")).equals(bytes));

  // sshd names the methods that it would accept.
  await edso("support", "add", "oak-3", gateway.id, "--folder", folder);
  fs.copyFileSync(join(work, "other"), join(work, "oak-3.edso.key"));
  assert.match(await ssh("oak-3.edso", "true"), "Permission denied (publickey).");
  await listGateway(folder, { name: "oak-1", id: gateway.id }, "kept");

  // The other card has the installer's public key, and its reader may also know the list.
  const stranger = join(work, "stranger");
  fs.cpSync(folder, stranger, { recursive: true });
  fs.copyFileSync(join(work, "namesake/etc/edso/support-key.pem"), join(stranger, "support-key.pem"));
  await configure("stranger.config", "--folder", stranger, "--dht", BOOTSTRAP_NODE);
  assert.match(await run(HOMES.laptop, "ssh", "-F", "stranger.config", "oak-1.edso"), "SUPPORT_CLOSED");

  await configure("silent.config", "--folder", folder, "--dht", BOOTSTRAP_NODE.replace(/\d+$/, "9"));
  assert.match(await run(HOMES.laptop, "ssh", "-F", "silent.config", "oak-1.edso"), "SUPPORT_NO_DHT");

  await until("every session has ended", () => gateway.sessions().every(({ untilMs }) => untilMs !== null));
  const waiting = start(lab, HOMES.laptop, [
    "ssh",
    "-F",
    `${work}/config`,
    "oak-1.edso",
    "echo in; sleep 999",
  ]);
  await until("the engineer is logged in", () => waiting.output.includes("in\n"));
  assert.equal(
    gateway.sessions().map(({ isOpen }) => isOpen),
    [true, false, false, false, false],
  );

  assert.equal([await close(), (await waiting.ended)[0]], [[0, null], 255]);
  await until("the session has recorded its end", () => gateway.sessions()[0]?.untilMs !== null);
  assert.match(await ssh("oak-1.edso", "true"), "SUPPORT_CLOSED");

  await Promise.all([gateway.open(), namesake.open()]);
  assert.match(await ssh("oak-1.edso", "true"), "SUPPORT_NAME_SHARED");
  await edso("support", "add", "oak-1", namesake.id, "--folder", folder);
  assert.is(await ssh("oak-1.edso", "pwd"), `${work}/namesake\n`);

  // No punch gets through two routers that use a new port for each destination.
  const mobile = await newGateway(lab, HOMES.mobileGateway, join(work, "mobile"), installerKey, sshKey);
  await listGateway(folder, { name: "oak-2", id: mobile.id }, "kept");
  await mobile.open();
  assert.match(await run(HOMES.mobileLaptop, "ssh", "-F", "config", "oak-2.edso"), "SUPPORT_NO_PATH");
}

test("ssh, scp and rsync reach a gateway only while its tunnel is open, and only with the installer's keys", async () => {
  await buildProgram();
  const lab = await Lab.build(KINDS);
  await withTemporaryDirectory(async (work) => {
    try {
      await lab.raiseFirewalls();
      await startDht(lab);
      await journey(lab, work);
    } finally {
      await lab.remove();
    }
  });
});

const lack = Lab.lack(KINDS);
if (lack !== null) leaveOut(WHAT, lack);
else if (hasPrograms(WHAT, "/usr/sbin/sshd", "ssh", "scp", "rsync", "systemd-socket-activate")) test.run();
