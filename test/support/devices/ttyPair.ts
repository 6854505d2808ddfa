/** Connects two terminal devices back to back with socat, so that what is written to one can be read from the other. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "../base/freePorts.ts";
import { isRunning } from "../processes/isRunning.ts";

/** Both ends. */
export type TtyPair = {
  readonly directory: string;
  readonly near: string;
  readonly far: string;
  close(): Promise<void>;
};

/** Creates the pair, and waits until both ends exist. Throws if socat does not create them. */
export async function openTtyPair(): Promise<TtyPair> {
  const directory = await mkdtemp(join(tmpdir(), "edso-ttys-"));
  const near = join(directory, "ttyA");
  const far = join(directory, "ttyB");
  const socat = spawn("socat", ["-d", "-d", `pty,raw,echo=0,link=${near}`, `pty,raw,echo=0,link=${far}`]);
  await said(socat, "starting data transfer loop");
  const close = async (): Promise<void> => {
    await ended(socat);
    await rm(directory, { recursive: true, force: true });
  };
  return { directory, near, far, close };
}

/** A device that is forwarded over TCP byte by byte, as a serial server does. */
export type PassedThrough = { readonly port: number; close(): Promise<void> };

/** Forwards the device over TCP, and waits until the port listens. */
export async function passThroughTcp(device: string): Promise<PassedThrough> {
  const [port = 0] = await freePorts(1);
  const socat = spawn(
    "socat",
    ["-d", "-d", `TCP-LISTEN:${port},bind=127.0.0.1,reuseaddr,fork`, `${device},raw,echo=0`],
    {
      stdio: ["ignore", "ignore", "pipe"],
    },
  );
  await said(socat, "listening on");
  return { port, close: () => ended(socat) };
}

/** Waits until the child prints the text on stderr, and throws if it ends first. */
export function said(child: ChildProcess, text: string): Promise<void> {
  return new Promise((resolve, reject) => {
    let told = "";
    child.once("exit", (code) => reject(new Error(`${child.spawnfile} ended with ${code}: ${told}`)));
    child.stderr?.on("data", (bytes: Buffer) => {
      told += bytes.toString();
      if (told.includes(text)) resolve();
    });
  });
}

/** Ends the child process, and waits until it has exited. */
export function ended(child: ChildProcess): Promise<void> {
  if (!isRunning(child)) return Promise.resolve();
  return new Promise((resolve) => {
    child.once("exit", () => resolve());
    child.kill("SIGTERM");
  });
}
