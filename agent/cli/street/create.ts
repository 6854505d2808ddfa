/**
 * `edso street create`: signs the genesis for all confirmed neighbours, with the first prices, and writes the GridAdmin's key to an
 * encrypted file.
 */

import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { Command, Option } from "commander";
import { AppError, usageError } from "../../app/failures/appError.ts";
import { newTariffStreet } from "../../app/prices/planTariff.ts";
import { toHex } from "../../core/bytes.ts";
import { GRID_MODES, type GridMode } from "../../core/membership/genesis.ts";
import type { Policy } from "../../core/membership/policy.ts";
import { recordOfferLines } from "../../core/membership/recordOffer.ts";
import { intervalIndex } from "../../core/units.ts";
import { syncDirectory } from "../../files/durableFile.ts";
import type { CreatedStreet, Neighbour, NewStreet, StreetTerms } from "../../ports/founding.ts";
import {
  NO_RECORDS,
  RECORDS_OPTION,
  type RecordTermsFlags,
  recordsInGenesis,
  withRecordTerms,
} from "../admin/recordTerms.ts";
import { showNewWords, showsWords, writeSpareKey } from "../admin/spareKey.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { publicKeyOption } from "../shared/options/authority.ts";
import {
  type CouncilFlags,
  councilInGenesis,
  MAJORITY_OPTION,
  OPEN_FOR_OPTION,
} from "../shared/options/councilOptions.ts";
import { newPassphrase, PASSPHRASE_OPTION, type PassphraseFlags } from "../shared/options/passphrase.ts";
import { wholeNumber } from "../shared/options/values.ts";
import {
  hasPriceOptions,
  type PriceFlags,
  plannedTariff,
  withPriceOptions,
  withSharingOptions,
} from "../shared/prices/priceOptions.ts";
import { writeNewFile } from "../shared/terminal/files.ts";
import { print } from "../shared/terminal/print.ts";
import { STREET_OF_TWO } from "../shared/terminal/streetOfTwo.ts";
import { wrapped } from "../shared/terminal/text.ts";
import { firstTariff, NO_PRICES } from "../tariff/firstTariff.ts";
import { type StreetFlags, withFounding, withStreetCommandOptions } from "./withFounding.ts";

type Flags = StreetFlags &
  CouncilFlags &
  PriceFlags &
  RecordTermsFlags &
  PassphraseFlags & {
    readonly street: string;
    readonly mode?: GridMode;
    readonly alone?: boolean;
    readonly records?: boolean;
    readonly regulator?: string;
    readonly adminKey: string;
    readonly intervalSeconds: string;
  };

/** Only the owner may read the file, so that other users cannot try to guess the passphrase. */
const FILE_MODE = 0o600;
/** One day. */
const MAX_INTERVAL_SECONDS = 86_400;
const ADMIN_KEY = "the GridAdmin's key";

export function createStreetCommand(dependencies: BaseDependencies): Command {
  const command = withStreetCommandOptions(
    new Command("create"),
    "create the street with all confirmed neighbours",
  )
    .requiredOption("--street <id>", "name of the street, as given to `edso street confirm`")
    .requiredOption("--admin-key <file>", "file to write the GridAdmin's key to, encrypted with a passphrase")
    .addOption(
      new Option("--mode <mode>", "whether the street has a grid supplier; prompts if not given").choices(
        GRID_MODES,
      ),
    )
    .option("--interval-seconds <s>", "length of an interval", "900")
    .option(...MAJORITY_OPTION)
    .option(...OPEN_FOR_OPTION)
    .option("--alone", "start without neighbours; add them later with `edso street invite`")
    .option(...PASSPHRASE_OPTION)
    .option("--regulator <hex>", "public key of a separate Regulator, who then sets the prices")
    .option(...RECORDS_OPTION);
  return withSharingOptions(withPriceOptions(withRecordTerms(command), "street")).action((flags: Flags) =>
    createStreet(flags, dependencies),
  );
}

async function createStreet(flags: Flags, dependencies: BaseDependencies): Promise<void> {
  const { terminal } = dependencies;
  const { street: microgridId, adminKey: path } = flags;
  if (existsSync(path)) throw new AppError("CLI_FILE_EXISTS", { path });
  const intervalSeconds = wholeNumber("--interval-seconds", flags.intervalSeconds, 1, MAX_INTERVAL_SECONDS);
  const council = councilInGenesis(flags, intervalSeconds * 1_000);
  const chosen = { ...council.constitution, ...shownRecordTerms(flags, dependencies) };
  const street = { microgridId, mode: flags.mode ?? (await askedMode(dependencies)) };
  const prices = await shownPrices(flags, { ...street, intervalMs: intervalSeconds * 1_000 }, dependencies);
  const terms = { ...street, ...chosen, intervalSeconds, mayBeAlone: flags.alone === true };
  const passphrase = await newPassphrase(flags, terminal, microgridId, ADMIN_KEY);

  // A script's spare key is encrypted, because the file may stay on this gateway.
  const spare = showsWords(flags, terminal) ? null : await dependencies.generateAdmin();
  const spareKey = spare?.identity.publicKey ?? (await showNewWords(terminal));
  let spareFile: string | null = null;
  const keep = async (sealed: Uint8Array): Promise<void> => {
    await writeNewFile(path, sealed, FILE_MODE);
    await syncDirectory(dirname(path));
    if (spare !== null)
      spareFile = await writeSpareKey(dirname(path), spareKey, await spare.seal(passphrase));
  };
  const { begun, neighbours } = await withFounding(flags, dependencies, async (founding) => ({
    begun: await founding.createStreet(
      { ...terms, spareKey, firstPolicy: prices?.policyFor },
      passphrase,
      keep,
    ),
    neighbours: await founding.neighbours(),
  }));
  const waiting = neighbours.filter(({ isConfirmed, hasGenesis }) => isConfirmed && hasGenesis === false);
  const files = { adminKey: path, spareKey: spareFile };
  const output = { schema: "edso.street/1", ...street, intervalSeconds, members: begun.members, ...files };
  print(
    flags,
    dependencies,
    { ...output, waiting: waiting.map(({ name }) => name), currency: prices?.currency ?? null },
    () => createdText(begun, files, waiting),
  );
  if (prices === null && flags.json !== true) terminal.error(wrapped(`${NO_PRICES}\n`, terminal.columns));
}

/** Checks the options about records and the Regulator, and explains them before the passphrase is asked. */
function shownRecordTerms(
  flags: Flags,
  { terminal }: BaseDependencies,
): Pick<StreetTerms, "records" | "regulatorKey"> {
  const regulatorKey =
    flags.regulator === undefined
      ? undefined
      : publicKeyOption("--regulator", flags.regulator, "regulator-key");
  if (regulatorKey !== undefined && hasPriceOptions(flags))
    throw usageError(
      "with --regulator, only the Regulator can sign prices",
      "leave out the price options, and set the prices with the Regulator once the street runs",
    );
  const { records } = recordsInGenesis(flags);
  const lines = records
    ? recordOfferLines({ ...records, regulatorKey: toHex(regulatorKey ?? new Uint8Array()) })
    : [NO_RECORDS];
  if (flags.json !== true) terminal.out(wrapped(`${lines.join("\n")}\n`, terminal.columns));
  return { ...(records && { records }), ...(regulatorKey && { regulatorKey }) };
}

/**
 * Checks and shows the prices before the passphrase is asked. Returns null if no price option was given. The
 * first interval is known only when the genesis is built, so `policyFor` plans the same prices from there.
 */
async function shownPrices(
  flags: Flags,
  street: Omit<NewStreet, "firstInterval">,
  dependencies: BaseDependencies,
): Promise<{ readonly currency: string; policyFor(street: NewStreet): Policy } | null> {
  const { terminal } = dependencies;
  const firstInterval = intervalIndex(Math.ceil(dependencies.nowMs() / street.intervalMs));
  const first = await firstTariff(flags, { ...street, firstInterval, isSite: false }, dependencies);
  if (first === null) return null;
  const [, ...terms] = first.shown;
  const lines = ["prices from the street's first interval until they are replaced", ...terms];
  if (flags.json !== true) terminal.out(wrapped(`${lines.join("\n")}\n`, terminal.columns));
  return {
    currency: first.policy.tariff.currency,
    policyFor: (created) => plannedTariff(first.request, newTariffStreet(created), dependencies).policy,
  };
}

/** Asks for the grid mode. There is no default, because a running street cannot change its mode. */
async function askedMode({ terminal }: BaseDependencies): Promise<GridMode> {
  terminal.error(
    [
      "Does the street have a supplier?",
      "  grid-tied  connected to the public grid; a supplier covers any shortfall",
      "  islanded   off-grid; only the households generate and use energy",
      "This cannot be changed later.",
      "",
    ].join("\n"),
  );
  const { text } = await terminal.ask("grid-tied or islanded: ", "shown");
  const mode = GRID_MODES.find((known) => known === text.trim().toLowerCase());
  if (mode !== undefined) return mode;
  throw usageError(
    `invalid mode ${JSON.stringify(text)}`,
    "use --mode grid-tied or --mode islanded; nothing was signed",
  );
}

function createdText(
  { microgridId, members }: CreatedStreet,
  { adminKey: path, spareKey }: { readonly adminKey: string; readonly spareKey: string | null },
  waiting: readonly Neighbour[],
): string {
  const names = waiting.map(({ name }) => name).join(", ");
  return [
    `created the street ${microgridId}: ${members.join(", ")}`,
    `wrote ${path}: the GridAdmin's encrypted key; this is the only copy`,
    ...(spareKey === null
      ? []
      : [`wrote ${spareKey}: the spare key, with the same passphrase; keep it in another place`]),
    ...(members.length <= 2 ? [`note: ${STREET_OF_TWO}`] : []),
    "next:",
    `  1. move ${path} off this gateway, and keep it and its passphrase safe; only the spare key can replace them`,
    ...(waiting.length === 0
      ? []
      : [
          `  2. switch on ${names}: this gateway's web UI (\`edso page\`) sends them the genesis`,
          "     a gateway that runs an older release accepts it once it is updated",
        ]),
    `  ${waiting.length === 0 ? 2 : 3}. run \`edso start\` on each gateway, unless edso runs as a service there`,
    ...(members.length === 1
      ? ["  3. run `edso street invite NAME --admin-key FILE` for each new home"]
      : []),
    "",
  ].join("\n");
}
