/** Debian's broker on loopback, with TLS and a password, and its own clients. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { ended, said } from "../devices/ttyPair.ts";

export const MOSQUITTO = "/usr/sbin/mosquitto";
export const LOGIN = { user: "edso", password: "a pass word" };

/** One message, as a subscriber got it. */
export type Heard = { readonly topic: string; readonly payload: string; readonly retain: 0 | 1 };

/**
 * Owns the broker and its subscribers. The broker keeps nothing when it stops. Its certificate is `ca.pem` in its
 * folder, where it also listens without TLS on `plain.sock`.
 */
export class Mosquitto {
  readonly #directory: string;
  readonly #client: readonly string[];
  readonly #children: ChildProcess[] = [];

  constructor(directory: string, port: number, accessList?: string) {
    this.#directory = directory;
    this.#client = [
      "-h",
      "127.0.0.1",
      "-p",
      `${port}`,
      "--cafile",
      "ca.pem",
      "-u",
      LOGIN.user,
      "-P",
      LOGIN.password,
    ];
    const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem";
    this.#run(
      "openssl",
      `req -x509 ${key} -out ca.pem -subj /CN=broker -addext subjectAltName=IP:127.0.0.1`.split(" "),
    );
    this.#run("mosquitto_passwd", ["-b", "-c", "users", LOGIN.user, LOGIN.password]);
    const settings = [
      `user ${userInfo().username}`,
      "password_file users",
      `listener ${port} 127.0.0.1`,
      "certfile ca.pem",
      "keyfile key.pem",
      "listener 0 plain.sock",
      ...(accessList === undefined ? [] : ["acl_file rights"]),
    ];
    writeFileSync(join(directory, "rights"), `user ${LOGIN.user}\n${accessList}\n`, { mode: 0o600 });
    writeFileSync(join(directory, "mosquitto.conf"), `${settings.join("\n")}\n`);
  }

  start(): Promise<void> {
    return said(this.#spawn(MOSQUITTO, ["-c", "mosquitto.conf"]), "running");
  }

  /** Subscribes to every topic, and returns the list to which received messages are appended. */
  subscribe(): Heard[] {
    const heard: Heard[] = [];
    const { stdout } = this.#spawn("mosquitto_sub", [...this.#client, "-t", "#", "-F", "%j"]);
    createInterface({ input: stdout }).on("line", (line) => heard.push(JSON.parse(line)));
    return heard;
  }

  publish(topic: string, payload: string): void {
    this.#run("mosquitto_pub", [...this.#client, "-q", "1", "-t", topic, "-m", payload]);
  }

  /** Deletes a retained message. */
  forget(topic: string): void {
    this.#run("mosquitto_pub", [...this.#client, "-q", "1", "-t", topic, "-r", "-n"]);
  }

  async stop(): Promise<void> {
    for (const child of this.#children.splice(0).reverse()) await ended(child);
  }

  #spawn(program: string, args: readonly string[]) {
    const child = spawn(program, args, { cwd: this.#directory });
    this.#children.push(child);
    return child;
  }

  #run(program: string, args: readonly string[]): void {
    execFileSync(program, args, { cwd: this.#directory, stdio: "pipe" });
  }
}
