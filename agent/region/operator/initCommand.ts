/** `edso region init`: creates a region with the settings that can never change. */
import { Command } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import type { Database } from "../database/database.ts";
import type { RegionSettings } from "../region.ts";
import { createRegion } from "../service/storedSettings.ts";
import { createStorage, dataDirectoryOf } from "./dataDirectory.ts";
import { type NewStorageFlags, withNewStorageOptions } from "./storageOptions.ts";

const MAX_NAME_CHARACTERS = 80;
const ENGINES = { pglite: "the embedded database", postgresql: "PostgreSQL", citus: "Citus" } as const;

export function initCommand(dependencies: RegionDependencies): Command {
  const command = new Command()
    .requiredOption("--name <name>", "name of the region, as the web UI shows it")
    .requiredOption(
      "--time-zone <zone>",
      "IANA time zone in which days and months begin, such as Europe/Berlin",
    )
    .requiredOption("--currency <code>", "ISO 4217 code of all prices, such as EUR");
  return withNewStorageOptions(command).action(async (flags: NewStorageFlags & RegionSettings) => {
    const { env } = dependencies;
    const region = settingsOf(flags);
    const source = { urlFile: flags.databaseUrlFile, env };
    const engine = await createStorage(dataDirectoryOf(flags, env), source, async (database) => {
      await requireKnownZone(database, region.timeZone);
      await createRegion(database, region);
      return database.engine;
    });
    print(flags, dependencies, { region, engine }, () =>
      [
        `Created the region "${region.name}" (${region.timeZone}, ${region.currency}) in ${ENGINES[engine]}.\n`,
        "Next, start it with `edso region serve`, and add logins with `edso region login add`.\n",
      ].join(""),
    );
  });
}

function settingsOf(flags: RegionSettings): RegionSettings {
  const name = flags.name.trim();
  const currency = flags.currency.toUpperCase();
  if (name === "" || name.length > MAX_NAME_CHARACTERS || escapeControls(name) !== name)
    throw usageError("invalid --name", `use 1 to ${MAX_NAME_CHARACTERS} characters on one line`);
  if (!Intl.supportedValuesOf("currency").includes(currency))
    throw usageError(
      `unknown --currency ${JSON.stringify(flags.currency)}`,
      "use an ISO 4217 code, such as EUR",
    );
  return { name, timeZone: zoneOf(flags.timeZone), currency };
}

/** Offsets and abbreviations such as `CET` are refused, because PostgreSQL and JavaScript read them differently. */
function zoneOf(given: string): string {
  try {
    const known = new Intl.DateTimeFormat("en", { timeZone: given }).resolvedOptions().timeZone;
    // For some zones, JavaScript knows only a former name that PostgreSQL may lack, such as Asia/Calcutta.
    if (/^UTC$|^[a-z]+\//i.test(given)) return known.toLowerCase() === given.toLowerCase() ? known : given;
  } catch {
    // The error below describes it.
  }
  throw usageError(`unknown --time-zone ${JSON.stringify(given)}`, "use an IANA name, such as Europe/Berlin");
}

async function requireKnownZone(database: Database, zone: string): Promise<void> {
  const known = await database.query("select from pg_timezone_names where lower(name) = lower($1)", [zone]);
  if (known.length === 0)
    throw usageError(`the database does not know the time zone ${zone}`, "use the zone's current IANA name");
}
