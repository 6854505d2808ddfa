/**
 * `edso admin recover`: validates the recovery reports of a street that has lost its quorum, and signs its
 * next epoch.
 */

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { Command, Option } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { unsettledWarnings } from "../../app/recovery/advice.ts";
import type { RecoveryRecords } from "../../app/recovery/signedRecoveries.ts";
import { planNextEpoch, signNextEpoch, successionOf } from "../../app/recovery/signRecovery.ts";
import { readGenesisLayers } from "../../config/stored/genesisFile.ts";
import { quorum } from "../../core/consensus/quorum.ts";
import type { RecoveryPlan } from "../../core/ledger/chain/recover.ts";
import type { SignedReport } from "../../core/ledger/chain/recoveryReport.ts";
import { MAX_REPORT_BYTES, readReport } from "../../core/ledger/chain/recoveryReport.ts";
import {
  type ReportedChain,
  type ValidatedReport,
  validateReport,
} from "../../core/ledger/chain/validateReport.ts";
import {
  chainContext,
  genesisState,
  type LedgerContext,
  rosterWithPendingChange,
} from "../../core/ledger/state/context.ts";
import { enrolmentOnLedger } from "../../core/membership/aliases.ts";
import { MAX_ENCLOSURE_BYTES, unpack } from "../../core/membership/enclosure.ts";
import { baseOf, recoveryHash } from "../../core/membership/epoch.ts";
import { memberNames } from "../../core/membership/memberNames.ts";
import { learnSealed } from "../../core/membership/sealedDirectory.ts";
import type { Verdict } from "../../core/verdict.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { wrongKindAdvice } from "../../input/fileKind.ts";
import type { Identity } from "../../ports/signer.ts";
import { exportedChain } from "../ledger/exportedChain.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import { readEnrolmentFile } from "../shared/options/signedInputFiles.ts";
import { collect } from "../shared/options/values.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import type { Display } from "../shared/terminal/progress.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { type AdminKeyFlags, loadAdminKey, withGivenAdminKey } from "./adminKey.ts";
import { askWords } from "./spareKey.ts";

type RecoverFlags = AdminKeyFlags & {
  readonly genesis: string;
  readonly blocks?: string;
  readonly out: string;
  readonly lost?: readonly string[];
  readonly successor?: string;
  readonly words?: boolean;
  readonly force?: boolean;
  readonly replace?: readonly string[];
  readonly json?: boolean;
};

type ReportFile = {
  readonly path: string;
  readonly enclosure: Uint8Array | null;
  readonly read: Verdict<SignedReport>;
};

/** The result of a signed recovery, for printing. */
type RecoveryResult = {
  readonly plan: RecoveryPlan;
  /** The context of the new epoch. */
  readonly context: LedgerContext;
  readonly file: string;
  readonly nameOf: ReturnType<typeof memberNames>;
};

export function recoverCommand(dependencies: CliDependencies): Command {
  return withGivenAdminKey(new Command("recover"))
    .description("start a new epoch after a permanent loss of quorum")
    .argument(
      "[reports...]",
      "report of each gateway that renounced the current epoch; optional with --successor",
    )
    .requiredOption("--genesis <file>", "genesis of the current epoch")
    .option("--blocks <file>", "blocks of the longest chain, from `edso ledger export --format cbor --short`")
    .requiredOption("--out <file>", "file to write the next epoch's genesis to")
    .option("--lost <name>", "permanently lost voter to remove; repeat for each", collect)
    .option(
      "--successor <enrolment>",
      "witness or new gateway that takes over the vote and metering points of the lost gateway",
    )
    .addOption(
      new Option("--words", "sign with the spare key's words, which it asks for").conflicts([
        "adminKey",
        "adminKeys",
        "passphraseFile",
      ]),
    )
    .option("--force", "sign even if blocks may be lost; the genesis records this")
    .option("--replace <id>", "with --force, sign although this recovery was signed before", collect)
    .option("--json", "print the result as JSON")
    .action((paths: readonly string[], flags: RecoverFlags) => recover(paths, flags, dependencies));
}

function recoveryJson({ plan, context, file, nameOf }: RecoveryResult): string {
  const { recovery, count } = plan;
  const body = {
    schema: "edso.recovery/1",
    file,
    epoch: recovery.epoch,
    chainId: recoveryHash(recovery),
    proven: recovery.isProven,
    head: { height: recovery.head.height, hash: recovery.head.hash },
    prepared: recovery.prepared === null ? null : { height: baseOf(recovery).height, ...recovery.prepared },
    reporters: recovery.reporters.map(nameOf),
    needed: count.needed,
    lost: recovery.lost.map(nameOf),
    voters: votersOf(context),
  };
  return `${JSON.stringify(body)}\n`;
}

function recoveryText({ plan, context, file, nameOf }: RecoveryResult): string {
  const { recovery, count } = plan;
  const { epoch, head, prepared, isProven } = recovery;
  const base = baseOf(recovery).height;
  const adopted =
    prepared === null
      ? "no later block was prepared"
      : `and block ${base}, which a quorum prepared in round ${prepared.round} and may have decided`;
  const reporters = recovery.reporters.map(nameOf).join(", ") || "none";
  const lost = recovery.lost.map(nameOf).join(", ");
  const voters = votersOf(context);
  return [
    `epoch ${epoch} of street ${context.genesis.microgridId} continues after height ${base}`,
    `  adopted  ${head.height === 0 ? "the genesis" : `the certified chain up to block ${head.height}`}; ${adopted}`,
    `  reports  ${reporters}: ${count.sound} valid, ${count.needed} needed from ${count.voters} voters`,
    `  lost     ${lost === "" ? "none" : `${lost}: removed from the street; their keys are permanently rejected`}`,
    `  voters   ${voters.join(", ")}; the street settles when ${quorum(voters.length)} of them run`,
    isProven
      ? `  proven   the chain contains every decided block${lost === "" ? "" : ", provided that the lost voters never vote again"}`
      : "  UNPROVEN too few reports: later blocks may have been decided, and anything settled only in them is lost",
    "  kept     readings that are not in a block stay on their gateways and are settled in the new epoch",
    "  refused  changes that the GridAdmin signed and that are not in a block; `edso changes` will list them for signing again",
    `  wrote    ${file}`,
    "next: replace the genesis on every remaining gateway with this file, then start the agents",
    "",
  ].join("\n");
}

async function recover(
  paths: readonly string[],
  flags: RecoverFlags,
  dependencies: CliDependencies,
): Promise<void> {
  checkArguments(paths, flags);
  const { terminal } = dependencies;
  const file = await readGenesisLayers(flags.genesis, dependencies.verify);
  const { identity: admin, place } = await signerOf(flags, dependencies);
  const reports = await Promise.all(paths.map(readReportFile));
  for (const { enclosure } of [...reports, file.genesis]) learnSealed(file.genesis.body, enclosure, admin);
  const chain = await verifyBlocks(chainContext(file, dependencies.verify), flags.blocks, reports, terminal);
  successionOf(chain, admin, place);

  const { body } = file.genesis;
  const successor =
    flags.successor === undefined
      ? undefined
      : enrolmentOnLedger(
          body,
          await readEnrolmentFile(flags.successor, body.microgridId, dependencies.verify),
        );
  const planned = planNextEpoch({
    chain,
    reports: validateReports(reports, chain),
    lost: flags.lost ?? [],
    successor,
    isForced: flags.force === true,
  });
  const { plan, next } = await signNextEpoch(file, chain, planned, {
    admin,
    records: recordsOf(flags, place, dependencies),
    publish: (encoded) => writeNewFile(flags.out, encoded),
  });

  const { recovery } = plan;
  const context = chainContext(next, dependencies.verify);
  const result = { plan, context, file: flags.out, nameOf: namesOf(chain, recovery) };
  for (const text of unsettledWarnings(chain, recovery.lost)) terminal.error(`edso: warning: ${text}\n`);
  terminal.out(flags.json === true ? recoveryJson(result) : wrapped(recoveryText(result), terminal.columns));
}

function checkArguments(paths: readonly string[], flags: RecoverFlags): void {
  if (paths.length === 0 && (flags.successor === undefined || flags.blocks === undefined))
    throw usageError(
      "missing required argument 'reports'",
      "list the report files; if no voter is left, use --successor and --blocks",
    );
  if (flags.replace !== undefined && flags.force !== true)
    throw usageError(
      "--replace can split the street in two",
      "add --force if no gateway will ever run that recovery",
    );
  if (existsSync(flags.out)) throw new AppError("CLI_FILE_EXISTS", { path: flags.out });
}

/** A site's recovery always needs `--force`, so that flag alone replaces no earlier recovery. */
function recordsOf(flags: RecoverFlags, key: string | undefined, { env }: CliDependencies): RecoveryRecords {
  const state = env.XDG_STATE_HOME || env.LOCALAPPDATA || (env.HOME && join(env.HOME, ".local", "state"));
  const directories = [dirname(flags.genesis), key && dirname(key), state && join(state, "edso")];
  return { directories: directories.flatMap((one) => one || []), replaces: flags.replace ?? [] };
}

async function signerOf(
  flags: RecoverFlags,
  dependencies: CliDependencies,
): Promise<{ readonly identity: Identity; readonly place?: string }> {
  if (flags.words !== true) return loadAdminKey(flags, null, dependencies);
  return { identity: await dependencies.identityOf(await askWords(dependencies.terminal)) };
}

/** Verifies every exported block. Only the hashes of the heights that a report refers to are kept. */
async function verifyBlocks(
  context: LedgerContext,
  path: string | undefined,
  reports: readonly ReportFile[],
  terminal: Display,
): Promise<ReportedChain> {
  const named = reports.flatMap(({ read }) =>
    read.kind === "accept" ? [read.value.report.head.height] : [],
  );
  let state = genesisState(context);
  const hashes = new Map([[state.height, state.head]]);
  const steps = path === undefined ? [] : exportedChain(context, path, "RECOVERY_BLOCKS_DAMAGED", terminal);
  for await (const step of steps) {
    state = step.state;
    if (named.includes(state.height)) hashes.set(state.height, state.head);
  }
  return { context, state, hashAt: (height) => hashes.get(height) ?? null };
}

async function readReportFile(path: string): Promise<ReportFile> {
  const { signed: bytes, enclosure } = unpack(
    await readInputFile(path, MAX_REPORT_BYTES + MAX_ENCLOSURE_BYTES),
  );
  const read = readReport(bytes);
  if (read.kind === "accept") return { path, enclosure, read };
  const cause =
    wrongKindAdvice(bytes, "a recovery report")?.message ?? "was modified or truncated in transit";
  return { path, enclosure, read: { ...read, detail: `(it ${cause})` } };
}

/**
 * Validates all reports before failing, so that one run lists every rejected report. An invalid report is
 * never skipped silently.
 */
function validateReports(files: readonly ReportFile[], chain: ReportedChain): readonly ValidatedReport[] {
  const validated = files.map(({ path, read }) => ({
    path,
    verdict: read.kind === "accept" ? validateReport(chain, read.value) : read,
  }));
  const faults = validated.flatMap(({ path, verdict }) =>
    verdict.kind === "accept"
      ? []
      : [{ code: verdict.code, text: `${path}: ${verdict.code} ${verdict.detail ?? ""}`.trim() }],
  );
  const why = faults.map(({ text }) => text).join("; ");
  if (faults.some(({ code }) => code === "REPORT_AHEAD"))
    throw new AppError("RECOVERY_BLOCKS_SHORT", { height: chain.state.height, why });
  if (faults.length > 0) throw new AppError("RECOVERY_REPORT_REFUSED", { why });
  return validated.flatMap(({ verdict }) => (verdict.kind === "accept" ? [verdict.value] : []));
}

/** The new roster no longer has the name of a lost voter that joined after the founding. */
function namesOf(
  { context, state }: ReportedChain,
  { roster }: RecoveryPlan["recovery"],
): RecoveryResult["nameOf"] {
  const added = [...state.roster.added, ...rosterWithPendingChange(state).added, ...roster.added];
  return memberNames(context.genesis, { ...roster, added });
}

function votersOf({ roster }: LedgerContext): readonly string[] {
  return roster.members.filter(({ isVoter }) => isVoter).map(({ name }) => name);
}
