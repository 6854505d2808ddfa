/** `edso admin genesis`: validates the enrolments of a new street and signs its genesis. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { Command, Option } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { newGenesis } from "../../config/stored/newGenesis.ts";
import { fromHex } from "../../core/bytes.ts";
import { constitutionText } from "../../core/ledger/reports/transactionText.ts";
import { gridAdminIdOf } from "../../core/membership/address.ts";
import { enrolmentWithPlainNames, resolveAliases } from "../../core/membership/aliases.ts";
import { CONTRACTS } from "../../core/membership/contracts.ts";
import { DIRECTORY_KEY_BYTES } from "../../core/membership/directory.ts";
import { enrolledMember } from "../../core/membership/enrolment.ts";
import {
  chainIdOf,
  encodeGenesis,
  type Genesis,
  type GenesisBody,
  GRID_MODES,
  type GridMode,
  INTERVAL_RANGE_MS,
} from "../../core/membership/genesis.ts";
import { newStreetSeed } from "../../core/membership/keepDays.ts";
import { readGenesis } from "../../core/membership/readGenesis.ts";
import { recordOfferLines, recordOfferOf } from "../../core/membership/recordOffer.ts";
import { intervalAt, laterInterval } from "../../core/metering/interval.ts";
import { termsText } from "../../core/records/act.ts";
import { PUBLIC_KEY_HEX } from "../../core/signature.ts";
import { type IntervalIndex, intervalIndex, unixMs } from "../../core/units.ts";
import type { Identity } from "../../ports/signer.ts";
import type { CliDependencies } from "../shared/dependencies.ts";
import {
  type CouncilFlags,
  councilInGenesis,
  MAJORITY_OPTION,
  OPEN_FOR_OPTION,
} from "../shared/options/councilOptions.ts";
import { readEnrolmentFiles, readSignedPolicy } from "../shared/options/signedInputFiles.ts";
import { collect, wholeNumber } from "../shared/options/values.ts";
import {
  hasPriceOptions,
  type PriceFlags,
  withPriceOptions,
  withSharingOptions,
} from "../shared/prices/priceOptions.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { STREET_OF_TWO } from "../shared/terminal/streetOfTwo.ts";
import { textTable, wrapped } from "../shared/terminal/text.ts";
import { firstTariff, NO_PRICES, signedBy } from "../tariff/firstTariff.ts";
import { prepareSpareKey, type SpareKeyFiles, spareKeyLines } from "./genesisSpareKey.ts";
import { AT_NIGHT, askMode } from "./gridMode.ts";
import { RECORDS_OPTION, type RecordTermsFlags, recordsInGenesis, withRecordTerms } from "./recordTerms.ts";

export const SEED_BYTES = 32;
const MAX_TERM = 1_000_000_000;
const MAX_TIME_LAPSE = 86_400;

type GenesisFlags = RecordTermsFlags &
  CouncilFlags &
  PriceFlags & {
    readonly out: string;
    readonly adminKeys: string;
    readonly street: string;
    readonly intervalSeconds: string;
    readonly mode: GridMode;
    readonly termMax: string;
    readonly firstInterval: string;
    readonly timeLapse: string;
    readonly plainNames?: boolean;
    readonly regulator?: string;
    readonly policy?: readonly string[];
    readonly json?: boolean;
  };

export function genesisCommand(dependencies: CliDependencies): Command {
  const genesis = withRecordTerms(new Command("genesis").option(...RECORDS_OPTION))
    .description("create a street's genesis from its members' enrolments")
    .argument("<enrolments...>", "enrolment.cbor of every member")
    .requiredOption("--out <file>", "genesis file to write")
    .requiredOption("--admin-keys <dir>", "the GridAdmin's keys; generated if missing")
    .requiredOption("--street <id>", "name of the street")
    .option("--interval-seconds <s>", "length of an interval", "900")
    .addOption(
      new Option("--mode <mode>", "whether the street has a grid supplier; required in a script").choices(
        GRID_MODES,
      ),
    )
    .option("--term-max <blocks>", "maximum length of a DSO's term, in blocks", "96")
    .option("--first-interval <number>", "first interval of block 1, or now for the next interval", "now")
    .option(
      "--time-lapse <factor>",
      "metered seconds per real second; above 1 only for simulated meters",
      "1",
    )
    .option("--plain-names", "store names, serial numbers and areas on the ledger without aliases")
    .option("--regulator <hex>", "the Regulator's public key (default: the GridAdmin's key)")
    .option("--policy <file>", "a policy signed by the Regulator; repeat for each, oldest first", collect);
  return withSharingOptions(withPriceOptions(genesis, "street"))
    .option(...MAJORITY_OPTION)
    .option(...OPEN_FOR_OPTION)
    .option("--json", "print the result as JSON")
    .action(async (paths: readonly string[], flags: Omit<GenesisFlags, "mode"> & { mode?: GridMode }) => {
      const mode = flags.mode ?? (await askedMode(dependencies));
      await signGenesis(paths, { ...flags, mode }, dependencies);
    });
}

/** The mode can never be changed, so it has no default. */
function askedMode({ terminal }: CliDependencies): Promise<GridMode> {
  if (terminal.isAttended === true) return askMode(terminal);
  throw usageError(
    "--mode is missing, and cannot be changed later",
    "add --mode grid-tied if the street has a supplier, or --mode islanded if it must supply itself",
  );
}

async function signGenesis(
  paths: readonly string[],
  flags: GenesisFlags,
  dependencies: CliDependencies,
): Promise<void> {
  const timing = timingOf(flags, dependencies.nowMs());
  const terms = { ...timing, ...councilInGenesis(flags, timing.intervalMs), ...recordsInGenesis(flags) };
  refuseUnusablePrices(flags);
  if (existsSync(flags.out)) throw new AppError("CLI_FILE_EXISTS", { path: flags.out });
  const members = await readEnrolmentFiles(paths, flags.street, dependencies.verify);
  const policies = await Promise.all(
    (flags.policy ?? []).map((path) => readSignedPolicy(path, terms, dependencies.nowMs())),
  );
  const street = {
    ...timing,
    microgridId: flags.street,
    mode: flags.mode,
    isSite: false,
  };
  const first = await firstTariff(flags, street, dependencies);
  const admin = await adminIdentity(flags.adminKeys, dependencies);
  const body: GenesisBody = {
    ...terms,
    microgridId: flags.street,
    gridAdminKey: admin.publicKey,
    regulatorKey: regulatorKeyOf(flags, admin, dependencies),
    seed: newStreetSeed(Uint8Array.from(randomBytes(SEED_BYTES)), policies),
    mode: flags.mode,
    members,
    contracts: CONTRACTS,
    policies: first === null ? policies : await signedBy(admin, [first.policy]),
  };
  const genesis = await newGenesis(body, admin, flags.plainNames ? null : randomBytes(DIRECTORY_KEY_BYTES));
  const encoded = encodeValidatedGenesis(genesis, dependencies);
  const spare = await prepareSpareKey(encoded, admin, flags, dependencies);
  await writeNewFile(flags.out, encoded);
  printGenesis(genesis, flags, first?.shown ?? [], spare, dependencies);
  const { terminal } = dependencies;
  if (body.policies.length === 0) terminal.error(wrapped(`${NO_PRICES}\n`, terminal.columns));
}

/** Refuses price options that cannot go into this genesis. */
function refuseUnusablePrices(flags: GenesisFlags): void {
  if (!hasPriceOptions(flags)) return;
  if (flags.policy !== undefined)
    throw usageError("--policy and the price options both set prices", "use only one of the two");
  if (flags.regulator !== undefined)
    throw usageError(
      "with --regulator, only the Regulator can sign prices",
      "ask the Regulator to run `edso policy sign FILE --out PREFIX`, and add the result with --policy",
    );
}

/**
 * Encodes a genesis and validates the result in the same way as a gateway.
 *
 * @throws AppError `GENESIS_REFUSED` if gateways would reject it
 */
export function encodeValidatedGenesis(genesis: Genesis, dependencies: CliDependencies): Uint8Array {
  const encoded = encodeGenesis(genesis);
  const verdict = readGenesis(encoded, dependencies.verify);
  if (verdict.kind !== "accept") {
    throw new AppError("GENESIS_REFUSED", {
      why: `${verdict.code} ${resolveAliases(genesis.body, verdict.detail ?? "")}`.trim(),
      fix: "fix the problem above and sign again; nothing was written",
    });
  }
  return encoded;
}

/** Parses the timing options of a genesis. */
export function timingOf(
  flags: Pick<GenesisFlags, "intervalSeconds" | "firstInterval" | "termMax" | "timeLapse">,
  nowMs: number,
): Pick<GenesisBody, "intervalMs" | "firstInterval" | "termMax" | "timeLapse"> {
  const minSeconds = INTERVAL_RANGE_MS.min / 1000;
  const maxSeconds = INTERVAL_RANGE_MS.max / 1000;
  const seconds = wholeNumber("--interval-seconds", flags.intervalSeconds, minSeconds, maxSeconds);
  const intervalMs = seconds * 1000;
  return {
    intervalMs,
    firstInterval: firstIntervalOf(flags.firstInterval, intervalMs, nowMs),
    termMax: wholeNumber("--term-max", flags.termMax, 1, MAX_TERM),
    timeLapse: wholeNumber("--time-lapse", flags.timeLapse, 1, MAX_TIME_LAPSE),
  };
}

/**
 * Parses `--first-interval`. `now` means the next interval, which is the first that can be measured from its
 * start.
 */
function firstIntervalOf(text: string, intervalMs: number, nowMs: number): IntervalIndex {
  if (text === "now") return laterInterval(intervalAt(unixMs(nowMs), intervalMs), 1);
  return intervalIndex(wholeNumber("--first-interval", text, 0, Number.MAX_SAFE_INTEGER));
}

async function adminIdentity(directory: string, dependencies: CliDependencies): Promise<Identity> {
  if (!existsSync(directory)) {
    await dependencies.createKeys(directory);
    dependencies.terminal.error(
      wrapped(
        `edso: generated the GridAdmin's keys in ${directory}; back them up, and do not store them on a gateway\n`,
        dependencies.terminal.columns,
      ),
    );
  }
  return dependencies.loadIdentity(directory);
}

/**
 * Returns the Regulator's public key, which defaults to the GridAdmin's. With two separate keys, neither the
 * street's administrator nor the party that sets its prices can deploy a policy alone.
 */
function regulatorKeyOf(
  { regulator }: GenesisFlags,
  admin: Identity,
  { terminal }: CliDependencies,
): Uint8Array {
  if (regulator === undefined) {
    terminal.error(
      wrapped(
        "edso: --regulator was not given, so policies are signed with the GridAdmin's keys\n",
        terminal.columns,
      ),
    );
    return admin.publicKey;
  }
  if (PUBLIC_KEY_HEX.test(regulator)) return fromHex(regulator);
  throw usageError(
    `invalid --regulator ${JSON.stringify(regulator)}`,
    "use the 66 hexadecimal digits that `edso admin regulator-key` prints",
  );
}

function printGenesis(
  { body }: Genesis,
  flags: GenesisFlags,
  prices: readonly string[],
  spare: SpareKeyFiles,
  { terminal }: CliDependencies,
): void {
  const chainId = chainIdOf(body);
  const gridAdmin = gridAdminIdOf(body.gridAdminKey);
  const members = membersOf(body);
  if (flags.json === true) {
    const { microgridId, intervalMs, firstInterval, mode, termMax, timeLapse } = body;
    const terms = {
      microgridId,
      intervalMs,
      firstInterval,
      mode,
      termMax,
      timeLapse,
      ...(prices.length > 0 && { prices }),
    };
    terminal.out(
      `${JSON.stringify({ schema: "edso.genesis/1", file: flags.out, ...spare, chainId, gridAdmin, ...terms, members })}\n`,
    );
    return;
  }
  const rows = members.map(({ name, address, meters, connectionRatingW }) => [
    name,
    address,
    meters.map(({ role, fuel }) => (fuel === null ? role : `${role} (${fuel})`)).join(", "),
    `${connectionRatingW} W`,
  ]);
  const table = textTable(["member", "address", "meters", "rating"], rows, ["left", "left", "left", "right"]);
  const summary = [
    `street     ${body.microgridId}, ${body.mode}, ${body.members.length} ${body.members.length === 1 ? "member" : "members"}, intervals of ${body.intervalMs / 1000} s from ${body.firstInterval}`,
    `${body.mode.padEnd(10)} ${AT_NIGHT[body.mode]}`,
    ...(body.members.length === 2 ? [`note       ${STREET_OF_TWO}`] : []),
    ...recordsLines(body),
    `GridAdmin  ${gridAdmin}`,
    ...(body.constitution ? [`voting     ${constitutionText(body.constitution)}`] : []),
    ...prices,
    `chain id   ${chainId}`,
    `wrote      ${flags.out}`,
    "next: confirm each address with its owner, then give the file to every member",
    ...spareKeyLines(spare),
    "",
  ].join("\n");
  terminal.out(`${table.join("\n")}\n\n${wrapped(summary, terminal.columns)}`);
}

function recordsLines({ records, regulatorKey }: GenesisBody): readonly string[] {
  if (records === undefined) return [];
  return [`records    ${termsText(records)}`, ...recordOfferLines(recordOfferOf(records, regulatorKey))];
}

function membersOf(body: GenesisBody) {
  return body.members
    .map((one) => enrolmentWithPlainNames(body, one.body))
    .map((member) => ({
      name: member.name,
      address: enrolledMember(member),
      meters: member.meters.map(({ role, serial, fuel }) => ({ role, serial, fuel })),
      connectionRatingW: member.connectionRatingW,
      addresses: member.addresses,
    }));
}
