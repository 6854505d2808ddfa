/**
 * `edso site import`: reads a list of meters, queries each meter, shows the result, and signs the enrolment
 * after confirmation.
 */

import { realpath, stat } from "node:fs/promises";
import { join } from "node:path";
import { Command } from "commander";
import { type PlaceForPoints, placeForPoints, withdrawPoints } from "../../app/admin/stoppedQueue.ts";
import { signTransaction } from "../../app/admin/submitChanges.ts";
import { KEYS_DIRECTORY } from "../../app/backup/contents.ts";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { configOf } from "../../app/meters/checkedConfig.ts";
import { faultOfDefinition } from "../../app/meters/definitionChoice.ts";
import { kindWarnings } from "../../app/site/kindWarnings.ts";
import {
  type ListedMeter,
  type PolledMeter,
  readMeteringPointList,
} from "../../app/site/meteringPointList.ts";
import {
  type MeteringPointsPlan,
  planMeteringPoints,
  type SiteLedger,
} from "../../app/site/meteringPointsChange.ts";
import { checkStreetConversion } from "../../app/site/streetConversion.ts";
import { configPath, type GatewayFlags } from "../../config/settings/configPath.ts";
import { parseConfig } from "../../config/settings/load.ts";
import {
  meteringPointMeters,
  withMeteringPointMeters,
} from "../../config/settings/meteringPointsInConfig.ts";
import type { Config } from "../../config/settings/schema.ts";
import { changeAccounts } from "../../config/stored/accountsStore.ts";
import { changeBillTexts } from "../../config/stored/billTextsFile.ts";
import { readOwnStreet, saveDirectory } from "../../config/stored/directoryFiles.ts";
import { readIssuedBills } from "../../config/stored/issuedBillsFiles.ts";
import { POINTS_FILE_NAME } from "../../config/stored/siteFiles.ts";
import { equalBytes } from "../../core/bytes.ts";
import { openGapsText } from "../../core/ledger/reports/openGaps.ts";
import { beginBlock, newestEpoch, rosterWithPendingChange } from "../../core/ledger/state/context.ts";
import { holderOf } from "../../core/ledger/state/successions.ts";
import { encodeTransaction, GRID_ADMIN, type Transaction } from "../../core/ledger/state/transaction.ts";
import { memberIdOf } from "../../core/membership/address.ts";
import { METER_SERIAL } from "../../core/membership/enrolment.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { labelOf } from "../../core/membership/label.ts";
import { meteringPointsOf, rosterOf } from "../../core/membership/roster.ts";
import { removeDurably, replaceDurably } from "../../files/durableFile.ts";
import { readBounded } from "../../input/boundedFile.ts";
import type { Identity } from "../../ports/signer.ts";
import { type AdminKeyFlags, loadSiteAdminKey, withAdminKey } from "../admin/adminKey.ts";
import type { MeterDependencies } from "../shared/dependencies.ts";
import { type EncodingFlag, encodingOption } from "../shared/options/encodingOption.ts";
import { withGateway } from "../shared/options/gatewayFlags.ts";
import { collect } from "../shared/options/values.ts";
import { isConfirmed } from "../shared/terminal/confirm.ts";
import { printColumns } from "../shared/terminal/printColumns.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { busTimingText, pollMeters, pollTable, throwIfFaulty } from "./pollMeters.ts";
import { withHeadState } from "./stoppedGateway.ts";

/**
 * The delay until new metering points are counted: three intervals until the ledger has them, and one until
 * their first boundary.
 *
 * @source docs/guides/building.md
 */
const INTERVALS_UNTIL_COUNTED = 4;

type Flags = GatewayFlags &
  AdminKeyFlags &
  EncodingFlag & {
    readonly retire?: readonly string[];
    readonly compare: boolean;
    readonly dryRun?: boolean;
    readonly yes?: boolean;
  };

type Import = SiteLedger &
  PlaceForPoints & {
    readonly flags: Flags;
    readonly config: Config;
    readonly admin: Identity;
    readonly listed: readonly ListedMeter[];
    readonly retire: readonly string[];
  };

export function siteImportCommand(dependencies: MeterDependencies): Command {
  return withAdminKey(withGateway(new Command("import")))
    .description("enrol the meters in a list; the agent must be stopped")
    .argument(
      "[list]",
      "CSV file with the columns name, meter, line, unit, serial; metering points that are not listed stay enrolled",
    )
    .option("--retire <point>", "metering point to retire; may be repeated", collect)
    .addOption(encodingOption())
    .option("--no-compare", "do not query the meters, for example before they are wired")
    .option("--dry-run", "show the changes without signing them")
    .option("--yes", "sign without asking for confirmation")
    .action((path: string | undefined, flags: Flags) => importList(path, flags, dependencies));
}

async function importList(
  path: string | undefined,
  flags: Flags,
  dependencies: MeterDependencies,
): Promise<void> {
  if (path === undefined && flags.retire === undefined)
    throw usageError("no meter list was given", "pass a CSV file, or use --retire");
  const config = configOf(flags, dependencies);
  const { dataDirectory, lines } = config;
  const known = { lines, definitions: dependencies.meterDefinitions() };
  const list = path === undefined ? null : await readMeteringPointList(path, known, flags.encoding);
  if (list !== null) printColumns(dependencies.terminal, list);
  const listed = list?.meters ?? [];
  const { identity: admin, place: keys } = await loadSiteAdminKey(flags, dataDirectory, dependencies);
  const gateway = memberIdOf(
    (await dependencies.loadIdentity(join(dataDirectory, KEYS_DIRECTORY))).publicKey,
  );
  const street = await readOwnStreet(config, dependencies.verify, admin);
  await withHeadState(dataDirectory, street, dependencies, async (head) => {
    if (head.height < baseHeight(newestEpoch(street)))
      throw new AppError("SITE_REFUSED", {
        why: "this gateway does not have the site's blocks yet",
        fix: "run `edso site restore` first",
      });
    if (!equalBytes(admin.publicKey, holderOf(street.genesis, head, GRID_ADMIN)))
      throw new AppError("ADMIN_KEYS_OTHER", { why: `the keys in ${keys} are not the GridAdmin's` });
    const retire = (flags.retire ?? []).map(labelOf);
    const next = beginBlock(street, head);
    const place = await placeForPoints(dataDirectory, next.context, head);
    await enrol({ ...next, ...place, gateway, flags, config, admin, listed, retire }, dependencies);
  });
  if (list && !flags.dryRun)
    await changeAccounts(dataDirectory, dependencies.nowMs, { kind: "flats" }, (change) =>
      changeBillTexts(change, { points: list.writtenNames }),
    );
}

async function enrol(asked: Import, dependencies: MeterDependencies): Promise<void> {
  const { flags, config, context, retire } = asked;
  const { terminal } = dependencies;
  refuseUnknown(asked);
  const issued = await readIssuedBills(config.dataDirectory, chainIdOf(context.genesis));
  const conversion = asked.listed.length > 0 ? checkStreetConversion(asked, issued.length) : null;
  const polled = await identifyMeters(asked, dependencies);
  const plan = planMeteringPoints(asked, polled, retire);
  const path = await realpath(configPath(flags, dependencies.env));
  const text = withMeteringPointMeters(readBounded(path, "CONFIG"), polled, retire);
  const after = parseConfig(text, path, { definitionFault: (file) => faultOfDefinition(file, dependencies) });
  if (polled.length > 0)
    terminal.out(
      pollTable(polled, config, {
        kind: kindText,
        kW: ({ ratingW }) => `${ratingW / 1_000}`,
        ledger: ({ name }) => plan.statuses.get(name) ?? "",
      }),
    );
  refuseLoss(plan, after, asked);
  const summary = busTimingText(polled, after, context.genesis.intervalMs) + summaryOf(plan, asked);
  const warnings = [...kindWarnings(polled), ...(conversion === null ? [] : [conversion])];
  terminal.out(wrapped([summary, ...warnings.map((line) => `${line}\n`)].join(""), terminal.columns));
  if (flags.dryRun) return;
  if (!(await isConfirmed(terminal, "Enrol as shown?", flags))) throw new AppError("SITE_UNCONFIRMED");
  // The signed transaction is written last, so an import that is interrupted before then can simply be run
  // again.
  if (context.genesis.directory?.isOpen) await saveDirectory(config.dataDirectory, context.genesis.directory);
  await replaceLike(path, text, path);
  await writeSignedChange(plan.transaction, asked);
  const done =
    plan.transaction === null
      ? "the ledger already has these metering points"
      : `signed; ${polled.length > 0 ? "metering begins" : "it takes effect"} within ${Math.ceil((INTERVALS_UNTIL_COUNTED * context.genesis.intervalMs) / 60_000)} min after you start the agent`;
  terminal.out(
    `${done}\nnext: edso start ${flags.data === undefined ? `--config ${path}` : `--data ${flags.data}`}\n`,
  );
}

function refuseUnknown({ retire, listed, config, context }: Import): void {
  const known = [
    ...meteringPointMeters(config).map(({ meter }) => meter.point),
    ...meteringPointsOf(context.roster).map(({ name }) => name),
  ];
  const wrong = retire.find((name) => !known.includes(name) || listed.some((one) => one.name === name));
  if (wrong !== undefined)
    throw usageError(
      `--retire ${wrong} is not a metering point of this site, or is also in the list`,
      "`edso site check` lists the metering points",
    );
}

/** Queries the listed meters. Where the list has no serial number, the one that the meter reports is used. */
async function identifyMeters(
  { flags, listed, config }: Import,
  dependencies: MeterDependencies,
): Promise<readonly PolledMeter<ListedMeter>[]> {
  if (flags.compare && listed.length > 0)
    dependencies.terminal.error(`reading ${listed.length} meters, about one second each\n`);
  const answers = flags.compare
    ? await pollMeters(listed, config, dependencies)
    : listed.map((one) => ({ ...one, readOut: null, fault: null }));
  const polled = answers.map((one) => {
    const serial = one.meter.serial || (one.readOut?.meterSerial?.trim() ?? "");
    const fault =
      one.fault ?? (METER_SERIAL.test(serial) ? null : "its serial number is missing from the list");
    return { ...one, meter: { ...one.meter, serial }, fault };
  });
  if (polled.some(({ fault }) => fault !== null)) dependencies.terminal.out(pollTable(polled, config));
  throwIfFaulty(polled);
  return polled;
}

function kindText({ kind, fuel, meter: { role, invert, ownSupplier } }: ListedMeter): string {
  return [ownSupplier ? "own supplier" : kind, role !== "consumption" && role, fuel, invert && "inverted"]
    .filter(Boolean)
    .join(", ");
}

/** Refuses an import that would lose a part of the waiting one, or the changes behind it. */
function refuseLoss(
  { statuses, transaction }: MeteringPointsPlan,
  after: Config,
  { retire, waiting, isAwaited, context, state }: Import,
): void {
  if (transaction === null && isAwaited)
    throw new AppError("SITE_REFUSED", {
      why: "this list cancels the previous import, and later changes are waiting behind that",
      fix: "let the agent run for two blocks, and then import this list",
    });
  const known = new Set([
    ...statuses.keys(),
    ...meteringPointsOf(rosterOf(context.genesis, rosterWithPendingChange(state))).map(({ name }) => name),
  ]);
  const unknown = meteringPointMeters(after).flatMap(({ meter: { point = "" } }) =>
    known.has(point) ? [] : point,
  );
  const left = [
    ...new Set([...unknown, ...waiting.filter((name) => !statuses.has(name) && !retire.includes(name))]),
  ];
  if (left.length > 0)
    throw new AppError("SITE_REFUSED", {
      why: `the previous import is not in a block yet, and this list leaves out ${left.join(", ")}`,
      fix: "add them to the list or --retire them, or first let the agent run for two blocks",
    });
}

function summaryOf(
  { statuses, hasMain, unsettled }: MeteringPointsPlan,
  { retire, waiting, context }: Import,
): string {
  const all = [...statuses.values()];
  const counts = [...new Set(all)].map((status) => `${all.filter((one) => one === status).length} ${status}`);
  const lines = [
    `metering points: ${[...counts, ...retire.map((name) => `${name} retired`)].join(", ")}`,
    waiting.length > 0 && "note: this replaces the previous import, which is not in a block yet",
    !hasMain &&
      "warning: no metering point has the kind main, so the sub-meters are not reconciled with a main meter",
    all.includes("different meter") &&
      "warning: unsettled energy of a removed meter can only be estimated; use `edso meter swap` to bill it exactly",
    ...unsettled.map(
      ({ name, gaps }) => `warning: for ${name} ${openGapsText(gaps)}; submit \`edso admin close-gap\` first`,
    ),
    context.genesis.directory === undefined &&
      "warning: this ledger stores names and serial numbers in plain text",
  ];
  return `${lines.filter(Boolean).join("\n")}\n`;
}

async function writeSignedChange(
  transaction: Transaction | null,
  { config, context, admin, sequence }: Import,
): Promise<void> {
  const path = join(config.dataDirectory, POINTS_FILE_NAME);
  await withdrawPoints(config.dataDirectory, sequence, newestEpoch(context).number);
  if (transaction === null) return removeDurably(path);
  const { signed } = await signTransaction(admin, context, sequence, transaction.content);
  await replaceLike(path, encodeTransaction(signed), config.genesisFile);
}

/**
 * Replaces a file durably.
 *
 * @param like the file whose permissions the new file gets
 */
async function replaceLike(path: string, content: string | Uint8Array, like: string): Promise<void> {
  await replaceDurably(path, content, { mode: (await stat(like)).mode }).catch(
    (cause: NodeJS.ErrnoException) => {
      throw new AppError("CLI_FILE_UNWRITABLE", { path, errno: cause.code ?? "" }, cause);
    },
  );
}
