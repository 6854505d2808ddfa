/** The options, keys and confirmation that the signing commands of a region share. */

import type { Command } from "commander";
import type * as z from "zod";
import { openSigner } from "../../../adapters/signer/fileSigner.ts";
import { loadKeys } from "../../../adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../../../adapters/signer/nodeVerifier.ts";
import { openAdminKey } from "../../../app/admin/sealedAdminKey.ts";
import { MAX_SEALED_BYTES } from "../../../app/backup/sealedFile.ts";
import { AppError, usageError } from "../../../app/failures/appError.ts";
import { publicKeyOption } from "../../../cli/shared/options/authority.ts";
import { givenPassphrase, PASSPHRASE_OPTION } from "../../../cli/shared/options/passphrase.ts";
import { collect } from "../../../cli/shared/options/values.ts";
import { isConfirmed } from "../../../cli/shared/terminal/confirm.ts";
import { readInputFile } from "../../../files/inputFile.ts";
import type { Signer } from "../../../ports/signer.ts";
import { type ApiClient, type ApiFlags, apiClient, withApiOptions } from "../../cli/apiClient.ts";
import type { RegionDependencies } from "../../cli/dependencies.ts";
import type { SessionView } from "../../logins/sessionApi.ts";
import { RegionError } from "../../regionError.ts";
import type { DeploymentDetail } from "../api.ts";
import type { Session } from "../signing/session.ts";
import { ANSWERS, type SteeringService } from "../signingApi.ts";
import { leftOutLines, printLines } from "./deploymentLines.ts";

/** Who signs besides the GridAdmin. */
export type Party = "Regulator" | "supplier" | null;

/** The options that {@link withSigningOptions} adds. */
export type SigningFlags = ApiFlags & {
  readonly area?: readonly string[];
  readonly street?: readonly string[];
  readonly keys?: readonly string[];
  readonly adminKey?: readonly string[];
  readonly adminKeys?: readonly string[];
  readonly passphraseFile?: string;
  readonly regulatorKey?: readonly string[];
  readonly yes?: boolean;
};

export function withSigningOptions(command: Command, party: Party): Command {
  command
    .option("--area <name>", "choose all streets of this area; can be repeated", collect)
    .option("--street <name>", "choose the street with this name or id; can be repeated", collect);
  return withKeyOptions(command, party, true);
}

/** Adds the options for the keys, the service and the confirmation. */
export function withKeyOptions(command: Command, party: Party, signs: boolean): Command {
  const repeat = signs ? "; can be repeated" : "";
  if (party !== null) {
    const usual = party === "Regulator" ? " (default: the GridAdmin's key, if it has both roles)" : "";
    command.option("--keys <dir>", `directory with the ${party}'s keys${repeat}${usual}`, collect);
  }
  return withApiOptions(
    command
      .option("--admin-key <file>", `a GridAdmin's encrypted key file${repeat}`, collect)
      .option("--admin-keys <dir>", `directory with a GridAdmin's keys${repeat}`, collect)
      .option(...PASSPHRASE_OPTION)
      .option("--yes", `${signs ? "sign" : "publish"} without asking`),
  );
}

/** Adds the option for a Regulator whose key is not the one that the command can verify by itself. */
export function withRegulatorKey(command: Command, which: string): Command {
  return command.option("--regulator-key <key>", `public key of ${which}; can be repeated`, collect);
}

/**
 * Connects to the service and loads the keys.
 *
 * @throws AppError `CLI_USAGE`, and the errors of the key files and of the service
 */
export async function sessionOf(
  flags: SigningFlags,
  party: Party,
  dependencies: RegionDependencies,
): Promise<Session> {
  const { area: areas = [], street: streets = [], keys = [], adminKey = [], adminKeys = [] } = flags;
  if (party !== null && areas.length + streets.length === 0)
    throw usageError("no street was chosen", "add --area NAME or --street NAME");
  if (party === "supplier" ? keys.length === 0 : keys.length + adminKey.length + adminKeys.length === 0)
    throw usageError(
      `the ${party ?? "GridAdmin"}'s keys were not given`,
      party === null ? "add --admin-key FILE or --admin-keys DIR" : "add --keys DIR",
    );
  refuseUnusedPassphrase(flags);
  const regulatorKeys = (flags.regulatorKey ?? []).map((key) =>
    publicKeyOption("--regulator-key", key, "regulator-key"),
  );
  const api = await apiClient(flags, dependencies);
  const { region: settings } = await api.get<SessionView>("/session");
  const { own, admins } = await keysOf(flags, dependencies);
  // One key may have both roles. Entering a passphrase takes time, so the clock is read afterwards.
  const all = [...own, ...admins];
  return {
    service: remoteSteering(api),
    settings,
    selection: { areas, streets },
    regulatorKeys,
    signers: all,
    admins: all,
    verify: nodeVerifier().verify,
    nowMs: dependencies.now(),
  };
}

/** Loads the keys of `--keys`, and those of the GridAdmin. */
export async function keysOf(
  flags: SigningFlags,
  dependencies: RegionDependencies,
): Promise<Readonly<Record<"own" | "admins", readonly Signer[]>>> {
  refuseUnusedPassphrase(flags);
  const inDirectory = async (directory: string) => openSigner((await loadKeys(directory)).ledger);
  const own = await Promise.all((flags.keys ?? []).map(inDirectory));
  const admins = await Promise.all((flags.adminKeys ?? []).map(inDirectory));
  return { own, admins: [...admins, ...(await sealedKeys(flags, dependencies))] };
}

/**
 * Shows a plan, and asks whether to sign it.
 *
 * @throws AppError `SIGNING_UNCONFIRMED`
 */
export async function confirmPlan(
  flags: SigningFlags,
  { terminal }: RegionDependencies,
  plan: Parameters<typeof leftOutLines>[0] & {
    readonly planned: readonly unknown[];
    readonly shown: readonly string[];
  },
  question = "Sign this?",
): Promise<void> {
  if (flags.json !== true) printLines(terminal, [...leftOutLines(plan), ...plan.shown]);
  if (plan.planned.length === 0 || (await isConfirmed(terminal, question, flags))) return;
  throw new AppError("SIGNING_UNCONFIRMED", {
    why: flags.json === true ? "--json asks no questions" : "the answer was not yes",
  });
}

function refuseUnusedPassphrase(flags: SigningFlags): void {
  if (flags.passphraseFile !== undefined && flags.adminKey === undefined)
    throw usageError(
      "--passphrase-file is only for an encrypted key file",
      "add --admin-key FILE, or leave it out",
    );
}

async function sealedKeys(flags: SigningFlags, { terminal }: RegionDependencies): Promise<readonly Signer[]> {
  const signers: Signer[] = [];
  for (const file of flags.adminKey ?? []) {
    const sealed = await readInputFile(file, MAX_SEALED_BYTES);
    signers.push(
      openSigner((await openAdminKey(sealed, await givenPassphrase(flags, terminal, file))).ledger),
    );
  }
  return signers;
}

function remoteSteering(api: ApiClient): SteeringService {
  const call = async <View>(path: string, body: object, schema: z.ZodType<View>) => {
    const read = schema.safeParse(await api.post(`/deployments${path}`, body));
    if (read.success) return read.data;
    throw new RegionError("REGION_ANSWER_INVALID", {
      why: `its ${read.error.issues[0]?.path.join(".")} is invalid`,
    });
  };
  return {
    candidates: (request) => call("/candidates", request, ANSWERS.candidates),
    open: (request) => call("", request, ANSWERS.open),
    submit: (id, request) => call(`/${id}/streets`, request, ANSWERS.stored),
    undeployed: (request) => call("/undeployed", request, ANSWERS.undeployed),
    deploy: (request) => call("/transactions", request, ANSWERS.stored),
    deployment: async (id) =>
      (await api.get<DeploymentDetail>(`/deployments/${id}`, { limit: 1 })).deployment,
  };
}
