/** Follows a guide as its reader would: in bash, with the built program, in a network of its own. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { buildProgram, PROGRAM } from "../processes/demoProcess.ts";
import { isRunning } from "../processes/isRunning.ts";
import {
  applyChangesDuring,
  nextBlock,
  type RunningGateway,
  stepUntil,
  untilConnected,
} from "../processes/nextBlock.ts";
import { OwnNetwork } from "../processes/ownNetwork.ts";
import { type SteppedClock, withSteppedClock } from "../processes/steppedClock.ts";
import { FOUR_GATEWAYS } from "../processes/steppedDemo.ts";
import { type GuideStep, guideSteps, guideText, missingLines } from "./guideSteps.ts";

/** A wait fails with its output shortly before the test runner would end the file for making no progress. */
const WAIT_LIMIT_MS = 280_000;
const POLL_MS = 250;
/** Nothing that a guide waits for takes this many blocks. */
const MAX_BLOCKS = 20;
/** The commands run as the test's user, so `sudo` only drops its own arguments. */
const SHIMS = {
  edso: `exec "${process.execPath}" "${PROGRAM}" "$@"`,
  sudo: 'if [ "$1" = -u ]; then shift 2; fi; exec "$@"',
};

/**
 * Shows the directory `$0` as the service's data directory, with an `/etc/edso` of its own, and then runs a command.
 * The read-only overlays add the two mount points. They would hide a container's `/etc/hosts`, so it is copied.
 */
const AS_SERVICE = `mkdir -p -m 700 "$0" ".etc/$0" .root/etc/edso .root/var/lib/edso
[ -e .root/etc/hosts ] || cat /etc/hosts > .root/etc/hosts
for path in /etc /var/lib; do mount -n -t overlay overlay -o "lowerdir=$PWD/.root$path:$path" $path; done
mount -n --bind "$0" /var/lib/edso
mount -n --bind ".etc/$0" /etc/edso
exec "$@"`;

/** A shell command that was started. `output` has stdout and stderr so far. */
export type Started = { readonly child: ChildProcess; readonly exit: Promise<number>; output: string };

/** What a test supplies in place of the reader. */
export type Reader = {
  /** Replaces values that differ at each run, such as a serial port or a setup code. */
  readonly adapt?: (text: string) => string | Promise<string>;
  /** Returns what the reader types when the commands of a block ask. */
  readonly answers?: (text: string) => string;
  /** Waits for whatever the guide tells the reader to wait for before a block. */
  readonly before?: (text: string) => unknown;
};

export class GuideShell {
  readonly directory: string;
  /** The subdirectory that later commands see as `/var/lib/edso`, each in a private mount namespace. */
  gateway: string | null = null;
  readonly env: Record<string, string | undefined>;
  /** Everything that the blocks of guides have printed, for later blocks to refer to. */
  printed = "";
  readonly #network: OwnNetwork;
  readonly #clock: SteppedClock | null;
  readonly #running = new Set<Started>();
  /** The gateways that take part in a step, by the command that runs them. */
  readonly #gateways = new Map<Started, readonly RunningGateway[]>();

  constructor(directory: string, network: OwnNetwork, clock: SteppedClock | null) {
    this.directory = directory;
    this.#clock = clock;
    this.#network = network;
    // No time server can be reached from the test's network.
    this.env = { ...process.env, PATH: `${directory}/.bin:${process.env.PATH}`, EDSO_CLOCK_TRUST: "assume" };
  }

  get clock(): SteppedClock {
    if (this.#clock === null) throw new Error("only the shell of withSteppedShell has a stepped clock");
    return this.#clock;
  }

  /** Runs every step of a page or of some sections (see `guideText`), and throws at the first that fails or prints something else. */
  async follow(page: string, reader: Reader = {}): Promise<void> {
    for (const step of guideSteps(guideText(page))) {
      await this.#take(step, reader).catch((error) => {
        throw new Error(`${page}:${step.line}: ${error.message}`);
      });
      console.log(`${page.split("#")[0]}:${step.line}: done`);
    }
  }

  /**
   * Runs a script and returns its output. It must end with that exit status. If it waits for a change to reach a block,
   * the shell ends the interval.
   */
  async run(script: string, input = "", status = 0): Promise<string> {
    const started = this.#spawn(script, input);
    const exit = await (this.#clock === null
      ? started.exit
      : applyChangesDuring(started.exit, this.#clock, this.#steppedGateways()));
    if (exit !== status) throw new Error(`exit status ${exit} of\n${script}\n${started.output}`);
    return started.output;
  }

  /** Starts one command that keeps running until it is stopped, or until the test ends. */
  start(command: string, input = ""): Started {
    return this.#spawn(`exec ${command.trim()}`, input);
  }

  /** Starts the gateway of a subdirectory, whose street has quarter hours, and waits until it answers. */
  startGateway(data: string, options = ""): Promise<Started> {
    this.start(`edso start ${options} --data ${data}`);
    return this.includeGateway(data);
  }

  /** Includes the gateway that the last command has started in each step, and waits until it answers. */
  async includeGateway(data: string): Promise<Started> {
    const started = [...this.#running].at(-1)!;
    const gateway = {
      directory: resolve(this.directory, data),
      get output() {
        return started.output;
      },
      get isRunning() {
        return isRunning(started.child);
      },
    };
    this.#gateways.set(started, [gateway]);
    await untilConnected([gateway]);
    return started;
  }

  /** Starts a demo of four gateways with quarter hours in the subdirectory `street`, and passes its first boundary. */
  async startDemo(options: string): Promise<Started> {
    const started = this.start(`edso demo ${options} --interval-seconds 900 --data street`);
    this.#gateways.set(
      started,
      FOUR_GATEWAYS.map((name) => ({ directory: join(this.directory, "street", name) })),
    );
    await this.nextBlock();
    return started;
  }

  /** Ends the current interval on the gateways of `startGateway` and `startDemo`, and returns their height. */
  nextBlock(): Promise<number> {
    return nextBlock(this.clock, this.#steppedGateways());
  }

  /** Runs a script after each further block until it succeeds and its output matches, and returns that output. */
  async stepUntil(script: string, wanted: RegExp): Promise<string> {
    let output = "";
    const matches = async () => {
      const started = this.#spawn(script, "");
      const exit = await started.exit;
      output = started.output;
      return exit === 0 && wanted.test(output);
    };
    if (await stepUntil(matches, () => this.nextBlock(), MAX_BLOCKS)) return output;
    throw new Error(`${script} did not print ${wanted}:\n${output}`);
  }

  async stop({ child, exit }: Started): Promise<void> {
    child.kill("SIGTERM");
    await exit;
  }

  /** Repeats a script until it succeeds and its output matches, and returns that output. */
  async until(script: string, wanted: RegExp): Promise<string> {
    for (const endMs = Date.now() + WAIT_LIMIT_MS; ; await sleep(4 * POLL_MS)) {
      const started = this.#spawn(script, "");
      if ((await started.exit) === 0 && wanted.test(started.output)) return started.output;
      if (Date.now() > endMs) throw new Error(`${script} did not print ${wanted}:\n${started.output}`);
    }
  }

  async stopAll(): Promise<void> {
    for (const started of [...this.#running].reverse()) await this.stop(started);
  }

  #steppedGateways(): readonly RunningGateway[] {
    return [...this.#running].flatMap((started) => this.#gateways.get(started) ?? []);
  }

  async #take(step: GuideStep, { adapt = (text) => text, answers, before }: Reader): Promise<void> {
    await before?.(step.text);
    if (step.kind === "not-run") return;
    const text = await adapt(step.text);
    if (step.kind === "file") {
      const path = resolve(this.directory, await adapt(step.path));
      await mkdir(dirname(path), { recursive: true });
      return writeFile(path, text);
    }
    const input = answers?.(step.text) ?? "";
    const output =
      step.kind === "run"
        ? await this.run(text, input, step.exit)
        : await outputWith(step.expected, this.start(text, input));
    this.printed += output;
    const missing = missingLines(step.expected, output);
    if (missing.length > 0) throw new Error(`the guide promises\n${missing.join("\n")}\nbut got\n${output}`);
  }

  #spawn(script: string, input: string): Started {
    const mounts = this.gateway === null ? [] : ["unshare", "--mount", "sh", "-ec", AS_SERVICE, this.gateway];
    const [program, ...args] = this.#network.inside([
      ...mounts,
      "bash",
      // Bash reads the user's .bashrc if its input is a socket, as Node's pipes are.
      "--norc",
      "-e",
      "-o",
      "pipefail",
      "-c",
      script,
    ]);
    const child = spawn(program, args, { cwd: this.directory, env: this.env });
    const exit = once(child, "close").then(([code]) => {
      this.#running.delete(started);
      return code ?? -1;
    });
    const started: Started = { child, exit, output: "" };
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (chunk) => {
        started.output += chunk;
      });
    child.stdin.on("error", () => {}).end(input);
    this.#running.add(started);
    return started;
  }
}

/** Gives a shell in an empty directory, and stops whatever still runs in it afterwards. */
export async function withGuideShell(use: (shell: GuideShell) => Promise<void>): Promise<void> {
  await buildProgram();
  await withShell(null, use);
}

/** Does the same on a stepped clock, for a guide whose gateways run with quarter hours. */
export async function withSteppedShell(use: (shell: GuideShell) => Promise<void>): Promise<void> {
  await buildProgram();
  await withSteppedClock((clock) => withShell(clock, use));
}

async function withShell(
  clock: SteppedClock | null,
  use: (shell: GuideShell) => Promise<void>,
): Promise<void> {
  await withTemporaryDirectory(async (directory) => {
    await mkdir(join(directory, ".bin"));
    for (const [name, script] of Object.entries(SHIMS))
      await writeFile(join(directory, ".bin", name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const network = await OwnNetwork.open();
    const shell = new GuideShell(directory, network, clock);
    try {
      await use(shell);
    } finally {
      await shell.stopAll();
      await network.close();
    }
  });
}

/** Returns the output of a running command once it has the expected lines, has ended, or has taken too long. */
export async function outputWith(expected: readonly string[], started: Started): Promise<string> {
  const endMs = Date.now() + WAIT_LIMIT_MS;
  const isWaiting = () => isRunning(started.child) && Date.now() < endMs;
  while (isWaiting() && missingLines(expected, started.output).length > 0) await sleep(POLL_MS);
  return started.output;
}
