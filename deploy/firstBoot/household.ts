/**
 * Reads and creates the household during first boot. Everything runs as the user edso, so that no other user
 * ever owns the keys.
 */
import { execFile } from "node:child_process";
import { statSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { loadConfig } from "../../agent/config/settings/load.ts";
import type { Config } from "../../agent/config/settings/schema.ts";
import { readOwnEnrolment } from "../../agent/config/stored/ownEnrolment.ts";
import { type EnrolledMeter, enrolledMember } from "../../agent/core/membership/enrolment.ts";
import { ConfigError } from "../../agent/input/configError.ts";
import { nearest } from "../../agent/input/nearest.ts";
import { asUser, type Owner } from "./asUser.ts";
import type { CardMeter, CardSettings } from "./cardSettings.ts";
import { findPort } from "./findPort.ts";
import type { Fault, Refusal } from "./refusal.ts";

/** The user that owns the household's files. */
export const USER = "edso";

/** The service's data directory, relative to the root of the file system. */
export const STATE = "var/lib/edso";
/** The first of these files that exists is used, as it is by every command. */
const CONFIG_FILES = ["etc/edso/edso.yaml", `${STATE}/edso.yaml`];
const GENESIS = `${STATE}/genesis.cbor`;
/** Generating keys takes a second on a small board, but much longer in an emulator. */
const TIMEOUT_MS = 180_000;

/** The state of a gateway's household on disk. */
export type Household =
  | { readonly kind: "none" }
  /** The configuration has errors that the user must fix. */
  | { readonly kind: "unreadable"; readonly path: string }
  | {
      readonly kind: "made";
      readonly name: string;
      /** The member address derived from the household's key, or null if the enrolment is missing. */
      readonly member: string | null;
      /** The meters in the signed enrolment. */
      readonly meters: readonly EnrolledMeter[];
      readonly isInStreet: boolean;
      readonly configPath: string;
      readonly config: Config;
    };

const USE_WIZARD = "the meters must be set up in the setup wizard";

/**
 * Runs `edso` as the given user. It resolves to the standard output, or rejects with an error that has
 * `stderr`.
 */
export type RunEdso = (owner: Owner, args: readonly string[]) => Promise<string>;

/** Reads the household of the system at `root`. */
export function readHousehold(root: string, owner: Owner): Promise<Household> {
  return asUser(owner, async () => {
    const configPath = CONFIG_FILES.find((path) => isThere(join(root, path)));
    if (configPath === undefined) return { kind: "none" };
    try {
      const config = loadConfig(join(root, configPath), {});
      const enrolled = await readOwnEnrolment(join(root, STATE));
      return {
        kind: "made",
        name: config.name,
        member: enrolled === null ? null : enrolledMember(enrolled.body),
        meters: enrolled?.body.meters ?? [],
        isInStreet: isThere(join(root, GENESIS)) || isThere(config.genesisFile),
        configPath,
        config,
      };
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
      return { kind: "unreadable", path: `/${configPath}` };
    }
  });
}

/** The settings that are needed to create a household. */
export type NewHousehold = Pick<CardSettings, "rs485" | "meters"> & { readonly name: string };

/**
 * Creates the keys, enrolment and configuration, resuming an attempt that a power cut interrupted. Returns
 * the reasons for failure, or an empty list on success.
 */
export async function createHousehold(
  root: string,
  owner: Owner,
  edso: RunEdso,
  { name, rs485, meters }: NewHousehold,
): Promise<readonly Refusal[]> {
  const port = await findPort(root, rs485);
  const line = meters[0]?.line ?? null;
  if (typeof port !== "string") return [{ ...port, line, what: USE_WIZARD }];
  const init = (wanted: readonly CardMeter[]) =>
    edso(owner, [
      ...["init", "--finish", "--json", "--name", name, "--street", "street"],
      ...["--data", join(root, STATE), "--line", port],
      ...(rs485.baud === null ? [] : ["--baud", rs485.baud.value]),
      ...(rs485.parity === null ? [] : ["--parity", rs485.parity.value]),
      ...wanted.flatMap((meter) => ["--meter", meterArgument(meter)]),
    ]).then(() => undefined, faultOf);
  const fault = await init(meters);
  if (fault === undefined) return [];
  // Starting the program takes seconds on a small board, so the meter definitions are only listed after a
  // failure.
  const kinds = await meterKinds(owner, edso);
  const named = meters.map((meter) => ({ meter, kind: kindOf(meter.definition, kinds) }));
  const unknown = named.flatMap(({ meter, kind }) =>
    typeof kind === "string"
      ? []
      : [{ ...kind, line: meter.line, what: `definition = "${meter.definition}"` }],
  );
  if (unknown.length > 0) return unknown;
  const full = named.map(({ meter, kind }) => ({ ...meter, definition: String(kind) }));
  const isSame = full.every(({ definition }, index) => definition === meters[index]?.definition);
  const second = isSame ? fault : await init(full);
  return second === undefined ? [] : [{ ...second, line, what: USE_WIZARD }];
}

/** Returns the ids of the meter definitions that the installed `edso` supports. */
export async function meterKinds(owner: Owner, edso: RunEdso): Promise<readonly string[]> {
  const { definitions } = JSON.parse(await edso(owner, ["meter", "list", "--json"]));
  return (definitions as readonly { readonly id: string }[]).map(({ id }) => id);
}

/**
 * Resolves a meter definition from edso.toml to its full id, or returns the reason why that failed.
 *
 * @param written the value in edso.toml; a model such as `sdm120` is enough if only one manufacturer has it
 * @param kinds the ids of all meter definitions
 */
export function kindOf(written: string, kinds: readonly string[]): string | Fault {
  const [found, ...more] = kinds.filter((kind) => kind === written || kind.endsWith(`-${written}`));
  if (found !== undefined && more.length === 0) return found;
  const meant =
    found ??
    nearest(written, kinds) ??
    kinds.find((kind) => kind.split("-").includes(written.split("-")[0] ?? ""));
  const next =
    meant === undefined
      ? "set up the meters in the setup wizard, which lists all supported models"
      : `write definition = "${meant}"`;
  return { code: "CARD_VALUE", why: "there is no such meter definition", next };
}

/** Returns a {@link RunEdso} that runs the `edso` executable at the path `program`. */
export function installedEdso(program: string): RunEdso {
  return async ({ uid, gid }, args) => {
    const rights = process.getuid?.() === 0 ? { uid, gid } : {};
    const options = { ...rights, cwd: "/", timeout: TIMEOUT_MS, env: { PATH: process.env.PATH } };
    return (await promisify(execFile)(program, [...args], options)).stdout;
  };
}

/**
 * Checks whether a file exists. `existsSync` is not suitable, because it checks with the real user id and not
 * the effective one.
 */
function isThere(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false }) !== undefined;
}

function meterArgument({ role, definition, unit, serial, fuel }: CardMeter): string {
  return [role, definition, unit, serial, ...(fuel === null ? [] : [fuel])].join(":");
}

/** Converts a failure of `edso` to a fault, using its JSON error output if there is any. */
function faultOf(error: unknown): Fault {
  const { stderr = "", message = "" } = error as { stderr?: string; message?: string };
  const json = /^\{.*\}$/m.exec(stderr)?.[0];
  try {
    const { why, next } = JSON.parse(json ?? "") as Record<string, string>;
    if (why !== undefined && next !== undefined) return { code: "CARD_NOT_APPLIED", why, next };
  } catch {
    // The program exited without printing a JSON error.
  }
  const why = (stderr || message).trim().split("\n").at(-1) ?? "";
  return {
    code: "CARD_NOT_APPLIED",
    why,
    next: "restart the gateway; if this happens again, use the setup wizard",
  };
}
