/** Runs the command line on fake dependencies, and records its output, its exit status and what it was given. */

import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { SignerError } from "../../../agent/adapters/signer/signerError.ts";
import { outputJsonSchemas } from "../../../agent/api/printed/outputs.ts";
import type { MeterTarget } from "../../../agent/app/dependencies.ts";
import { run } from "../../../agent/cli/program.ts";
import type { CliDependencies, MeterDependencies } from "../../../agent/cli/shared/dependencies.ts";
import type { StopSignal } from "../../../agent/cli/shared/terminal/terminal.ts";
import { readDefinitionFile } from "../../../agent/config/settings/definitionFile.ts";
import { AgentError } from "../../../agent/core/errors.ts";
import { hashBytes, hashOf } from "../../../agent/core/hash.ts";
import { readerOf } from "../../../agent/core/membership/sealedDirectory.ts";
import type { MeterDefinitionInfo } from "../../../agent/ports/commissioning.ts";
import type { MeterReadOut } from "../../../agent/ports/meter.ts";
import type { Identity } from "../../../agent/ports/signer.ts";
import { DEFINITION_GRAMMAR, definitionSummary } from "../../../drivers/commissioning/definitionSummary.ts";
import { defineMeter } from "../../../drivers/definition/definition.ts";
import { CHEAP_SCRYPT } from "../fakes/cheapScrypt.ts";
import { publicKeyOf, signMessage, verifyOnce } from "../ledger/fixtureSignatures.ts";
import { heldToSchemas } from "./heldToSchemas.ts";

/** The time at which commands run, unless a test gives them another clock. */
export const NOW_MS = Date.parse("2026-12-30T10:05:00Z");

/** A valid configuration. The file's directory is the data directory. */
export const SOUND_CONFIG = `name: dep1
dataDirectory: .
lines:
  - port: /dev/ttyUSB0
    meters:
      - { role: generation, definition: sdm120, unitId: 1, serial: "dep1-1" }
      - { role: consumption, definition: sdm630, unitId: 2, serial: "dep1-2" }
`;

/** A healthy computer with an empty journal. */
export const SOUND_MACHINE: CliDependencies["machine"] = {
  journal: async function* () {},
  followJournal: async function* () {},
  power: async () => ({ isLow: false, dips: 0 }),
  model: async () => null,
  supervision: async () => null,
  webUi: async () => null,
  names: async () => ({ host: "dep1", label: null, wanted: "dep1", used: "dep1", holder: null }),
  updateTrial: async () => null,
  disk: async () => ({ freeBytes: 2 ** 32, isWritable: true }),
  listening: async () => [{ port: 4001, isLoopback: false }],
  dial: async () => "answers",
};

/** One run of the program. */
export type CliRun = {
  readonly exit: number;
  readonly out: string;
  readonly error: string;
  /** The first line of stdout as JSON. */
  readonly json: () => Record<string, unknown>;
  /** The error that was printed as JSON. */
  readonly errorJson: () => Record<string, unknown>;
};

/** The dependencies that a test may replace. */
export type CliOverrides = Partial<MeterDependencies> & {
  /** Receives the listener of each command that waits for signals. */
  readonly onListen?: (signal: (name: StopSignal) => void) => void;
  readonly exitNow?: (code: number) => void;
  readonly isTerminal?: boolean;
  readonly columns?: number;
  readonly statusLine?: CliDependencies["terminal"]["statusLine"];
  /** The answers to the questions, in order. They count as typed, unless they are a single string. */
  readonly answers?: string | readonly string[];
  /** Receives each question. */
  readonly onQuestion?: (question: string, echo: "shown" | "hidden") => unknown;
};

/** Runs `edso` with the arguments, and returns what it did. */
export async function edso(args: readonly string[], overrides: CliOverrides = {}): Promise<CliRun> {
  let out = "";
  let error = "";
  const {
    onListen,
    exitNow,
    isTerminal = false,
    answers = "",
    onQuestion,
    columns,
    statusLine,
    ...dependencies
  } = overrides;
  const typed = typeof answers === "string" ? null : [...answers];
  const terminal: CliDependencies["terminal"] = {
    isTerminal,
    isAttended: isTerminal && typed !== null,
    columns,
    statusLine,
    hasColour: false,
    out: (text) => {
      out += text;
    },
    error: (text) => {
      error += text;
    },
    write: async (chunk) => {
      out += typeof chunk === "string" ? chunk : Buffer.from(chunk).toString("latin1");
    },
    ask: async (question, echo) => {
      await onQuestion?.(question, echo);
      const text = typed === null ? String(answers) : (typed.shift() ?? "");
      return { text, isTyped: typed !== null };
    },
    onSignal: (listener) => {
      onListen?.(listener);
      return () => {};
    },
    exitNow: exitNow ?? (() => {}),
  };
  const all = { ...fakeDependencies(), terminal, ...dependencies };
  const loaders = { loadVerify: async () => all.verify, loadMeterCatalog: async () => all };
  const exit = await run(["node", "edso", ...args], { ...all, ...loaders });
  for (const printed of [out, error]) heldToSchemas(printed);
  const json = () => JSON.parse(out.split("\n")[0] ?? "");
  return { exit, out, error, json, errorJson: () => JSON.parse(error) };
}

/** Returns fake buses on which every meter gives the read-out. */
export function linesThatRead(
  readOut: (target: MeterTarget) => Promise<MeterReadOut>,
): CliDependencies["openLine"] {
  const none = { ok: 0, timeout: 0, crc: 0, wrongUnit: 0, exception: 0, late: 0, echo: 0 };
  return async () => ({ readOut, counters: () => none, close: async () => {} });
}

/** Returns an identity that depends only on the name of the key directory. */
export function identityOf(directory: string): Identity {
  const secret = hashBytes(hashOf(new TextEncoder().encode(directory)));
  return {
    publicKey: publicKeyOf(secret),
    peerId: `peer-${hashOf(secret).slice(0, 16)}`,
    ...readerOf(secret),
    recordsKey: hashBytes(hashOf(secret)),
    sign: async (message) => signMessage(secret, message),
  };
}

/** Creates the directory, writes the configuration into it, and returns the file's path. */
export async function writeConfig(directory: string, yaml: string = SOUND_CONFIG): Promise<string> {
  await mkdir(directory, { recursive: true });
  const path = join(directory, "edso.yaml");
  await writeFile(path, yaml);
  return path;
}

function fakeDependencies(): Omit<
  MeterDependencies,
  "note" | "terminal" | "loadVerify" | "loadMeterCatalog"
> {
  const never = (what: string) => () => Promise.reject(new Error(`${what} was not expected`));
  return {
    version: "1.2.3",
    env: {},
    scryptCost: CHEAP_SCRYPT,
    nowMs: () => NOW_MS,
    verify: verifyOnce,
    machine: SOUND_MACHINE,
    verifyKeys: async () => {},
    startAgent: never("startAgent"),
    openInvitations: async () => ({
      invite: never("invite"),
      join: never("join"),
      joinForPage: never("joinForPage"),
    }),
    rememberClockSet: never("rememberClockSet"),
    openRewind: never("openRewind"),
    startRelay: never("startRelay"),
    openPort: never("openPort"),
    runOutboundJob: () => Promise.reject(new Error("no outbound job in this test")),
    askRegion: never("askRegion"),
    startPage: never("startPage"),
    serveCommunity: never("serveCommunity"),
    offerPage: async () => ({ url: null, stop: async () => {} }),
    renounceEpoch: never("renounceEpoch"),
    createKeys: async (directory) => {
      await mkdir(directory, { recursive: true }).catch((cause) => {
        throw new SignerError("KEY_FILE_IO", { path: directory }, cause);
      });
      const { sign, ...identity } = identityOf(directory);
      return identity;
    },
    createVoteJournal: async () => {},
    loadIdentity: async (directory) => identityOf(directory),
    readerTools: never("readerTools"),
    openLedger: never("openLedger"),
    openStore: never("openStore"),
    openLine: never("openLine"),
    scanLine: never("scanLine"),
    networkSearch: never("networkSearch"),
    identifyDevice: never("identifyDevice"),
    testLine: never("testLine"),
    borrowLine: async () => null,
    verifierPage: never("verifierPage"),
    meterDefinitions: () => [
      definition("sdm120", "SDM120", 2400),
      definition("sdm630", "SDM630", 9600),
      { ...definition("odd1", "ODD1", 9600), status: "experimental", factory: null },
    ],
    readDefinition: (path) => definitionSummary(defineMeter(readDefinitionFile(path, DEFINITION_GRAMMAR))),
    definitionJsonSchema: () => DEFINITION_GRAMMAR.jsonSchema,
    outputJsonSchemas: async () => outputJsonSchemas(),
    agentClient: (socketPath) => {
      const unreachable = () => Promise.reject(new AgentError("API_UNREACHABLE", { socketPath }));
      return {
        status: unreachable,
        intervals: unreachable,
        block: unreachable,
        blocks: unreachable,
        frames: unreachable,
        headers: unreachable,
        pointers: unreachable,
        stateAfter: unreachable,
        changeAbove: unreachable,
        volumes: unreachable,
        volume: unreachable,
        dso: unreachable,
        evidence: unreachable,
        policies: unreachable,
        tariff: unreachable,
        accounts: unreachable,
        charter: unreachable,
        castBallot: unreachable,
        grid: unreachable,
        placeOffer: unreachable,
        placeCondition: unreachable,
        bids: unreachable,
        placeBid: unreachable,
        queuePrices: unreachable,
        surplus: unreachable,
        surplusConsent: unreachable,
        uploadConsent: unreachable,
        surplusClaim: unreachable,
        surplusWithdraw: unreachable,
        probeHardware: unreachable,
        joining: unreachable,
        buildUpload: unreachable,
        takeAnswer: unreachable,
        treasurer: unreachable,
        recordAccounts: unreachable,
        copyHolders: unreachable,
        copyBlock: unreachable,
        continueAlone: unreachable,
        recovery: unreachable,
        recoveryReports: unreachable,
        submitRecovery: unreachable,
        confirmRecovery: unreachable,
        votes: unreachable,
        propose: unreachable,
        vote: unreachable,
        swapMeter: unreachable,
        profile: unreachable,
        records: unreachable,
        access: unreachable,
        orderRecords: unreachable,
        askDesk: unreachable,
        submit: unreachable,
        changes: unreachable,
        submitChanges: unreachable,
        markChangesSeen: unreachable,
        withdrawChanges: unreachable,
        commits: () => {
          throw new Error("commits were not expected");
        },
      };
    },
    createDemoSite: never("makeDemoSite"),
    playDemo: never("playDemo"),
    startSimulatedLine: never("startSimulatedLine"),
    openFounding: never("openFounding"),
    sealAdminKeys: never("sealAdminKeys"),
    openAdminKey: never("openAdminKey"),
    unsealAdminKeys: never("unsealAdminKeys"),
  };
}

/** Returns the definitions of two Modbus meters and of a utility meter. */
export function definitionsWithSml(): readonly MeterDefinitionInfo[] {
  return [
    definition("sdm120", "SDM120", 2400),
    definition("sdm630", "SDM630", 9600),
    definition("sml", "SML", 9600),
  ];
}

function definition(id: string, model: string, baudRate: 2400 | 9600): MeterDefinitionInfo {
  const factory = { baudRate, parity: "none", stopBits: 1, unitId: 1 } as const;
  return { id, maker: "Eastron", model, status: "confirmed", cautions: [], factory, tcp: null };
}
