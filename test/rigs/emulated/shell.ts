/** Runs commands in a guest over SSH, with a key that this run has created. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";

const run = promisify(execFile);
const CONNECT_LIMIT_S = 60;
const COMMAND_LIMIT_MS = 300_000;
/** Each attempt costs an emulated board half a second. */
const RETRY_MS = 5_000;
const SSH_PORT = 22;
/** It allows for a slow emulated guest. */
const ANSWER_LIMIT_MS = 3_000;
/**
 * Debian's sshd blocks a client whose logins fail more often than this.
 *
 * @source sshd_config(5), PerSourcePenalties: 5 s for each
 */
const LOGIN_RETRY_MS = 7_000;
const MAX_OUTPUT_BYTES = 64 * 1024 * 1024;
/** The exit code of ssh itself, as opposed to the remote command. @source ssh(1) */
const EXIT_NO_CONNECTION = 255;

/** A key pair for this run. */
export type SshKey = { readonly file: string; readonly publicKey: string };
/** How a command ended. */
export type Ended = { readonly code: number; readonly stdout: string; readonly stderr: string };

/** Returns the key pair in a directory, and creates it if there is none. */
export async function createSshKey(directory: string): Promise<SshKey> {
  const file = join(directory, "ssh-key");
  if (!existsSync(file)) await run("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", "rig", "-f", file]);
  return { file, publicKey: (await readFile(`${file}.pub`, "utf8")).trim() };
}

/** The SSH connection of one user to one guest. */
export class Shell {
  readonly #address: string;
  readonly #target: readonly string[];
  readonly #prelude: string;

  /** @param prelude shell code that runs before each command whose output is returned */
  constructor(address: string, user: string, key: SshKey, prelude = "") {
    this.#prelude = prelude;
    this.#address = address;
    const options = {
      IdentitiesOnly: "yes",
      StrictHostKeyChecking: "no",
      UserKnownHostsFile: "/dev/null",
      LogLevel: "ERROR",
      BatchMode: "yes",
      ConnectTimeout: String(CONNECT_LIMIT_S),
      ServerAliveInterval: "20",
      // Commands share one connection, because the handshake is the slowest part on an emulated board.
      ControlMaster: "auto",
      ControlPersist: "600",
      ControlPath: `${key.file}-${address}`,
    };
    const flags = Object.entries(options).flatMap(([name, value]) => ["-o", `${name}=${value}`]);
    this.#target = ["-F", "/dev/null", "-i", key.file, ...flags, `${user}@${address}`];
  }

  /** The command with which a person would log in. */
  get login(): readonly string[] {
    return ["ssh", "-t", ...this.#target];
  }

  /** Closes the connection, for use when the guest is off or about to be. */
  async hangUp(): Promise<void> {
    await run("ssh", ["-O", "exit", ...this.#target]).catch(() => {});
  }

  /** Runs a shell command in the guest for at most `limitMs`, and returns how it ended. It never throws. */
  async try(command: string, limitMs = COMMAND_LIMIT_MS): Promise<Ended> {
    const options = { timeout: limitMs, maxBuffer: MAX_OUTPUT_BYTES };
    return run("ssh", [...this.#target, this.#prelude + command], options).then(
      ({ stdout, stderr }) => ({ code: 0, stdout, stderr }),
      ({ code, stdout = "", stderr = "" }: Partial<Ended>) => ({
        code: typeof code === "number" ? code : EXIT_NO_CONNECTION,
        stdout,
        stderr,
      }),
    );
  }

  /** Runs a shell command in the guest and returns its output. @throws Error with its output when it fails */
  async run(command: string, limitMs = COMMAND_LIMIT_MS): Promise<string> {
    const { code, stdout, stderr } = await this.try(command, limitMs);
    if (code !== 0) throw new Error(`\`${command}\` ended with ${code}: ${(stderr || stdout).trim()}`);
    return stdout;
  }

  /** Runs a shell command in the guest with `content` as its standard input. @throws Error when it fails */
  async send(content: Uint8Array, command: string): Promise<void> {
    const ssh = spawn("ssh", [...this.#target, command], { stdio: ["pipe", "inherit", "inherit"] });
    ssh.stdin.on("error", () => {});
    ssh.stdin.end(content);
    const [code] = (await once(ssh, "close")) as [number | null];
    if (code !== 0) throw new Error(`\`${command}\` ended with ${code}`);
  }

  /** Waits up to `limitMs` until this key can log in. */
  async opens(limitMs: number): Promise<void> {
    const deadlineMs = performance.now() + limitMs;
    while (!(await takesConnections(this.#address, SSH_PORT)) && performance.now() < deadlineMs)
      await pause(RETRY_MS);
    for (;;) {
      const { code, stderr } = await this.try("true", CONNECT_LIMIT_S * 2_000);
      if (code === 0) return;
      if (performance.now() > deadlineMs) throw new Error(`no login over SSH: ${stderr.trim()}`);
      await pause(LOGIN_RETRY_MS);
    }
  }

  /**
   * Retries a command until it succeeds, and returns its output. `what` describes the awaited state.
   *
   * @throws Error with the last output, after `limitMs`
   */
  async until(what: string, command: string, limitMs: number): Promise<string> {
    const deadlineMs = performance.now() + limitMs;
    for (;;) {
      const { code, stdout, stderr } = await this.try(command);
      if (code === 0) return stdout;
      if (performance.now() > deadlineMs)
        throw new Error(`not within ${limitMs / 1000} s: ${what}\n${(stderr + stdout).trim()}`);
      await pause(RETRY_MS);
    }
  }
}

/** Returns true if a guest on the rig's own bridge accepts connections on a TCP port. */
function takesConnections(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port });
    const end = (answer: boolean) => {
      socket.destroy();
      resolve(answer);
    };
    socket.setTimeout(ANSWER_LIMIT_MS, () => end(false));
    socket.once("connect", () => end(true));
    socket.once("error", () => end(false));
  });
}
