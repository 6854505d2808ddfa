/**
 * Creates and opens the accounts of a registered community. They need no ledger, no key and no agent.
 *
 * @source docs/reference/community.md
 */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { access, constants } from "node:fs/promises";
import { join } from "node:path";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import { type BillSettings, readBillSettings } from "../../config/policy/billSettings.ts";
import { formerCurrencyOn } from "../../config/policy/datedSettings.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import { type AccountsStore, openAccountsStore } from "../../config/stored/accountsStore.ts";
import {
  type CommunityFile,
  createCommunityFile,
  isCommunity,
  isHandedOver,
  readCommunityFile,
} from "../../config/stored/communityFile.ts";
import type { OperatorImport } from "../../config/stored/communityRecords.ts";
import { readIssuedBills } from "../../config/stored/issuedBillsFiles.ts";
import { ACCOUNTS_DIRECTORY, readTenants, type Tenants } from "../../config/stored/tenantsFile.ts";
import type { Hash } from "../../core/hash.ts";
import { createDurably, makeDirectoryDurably } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import { firstNumberOf } from "../../input/billNumbers.ts";
import { dateAt } from "../../input/calendar.ts";
import { LocalTime } from "../../input/localTime.ts";
import { centsOf } from "../accounts/bills/figures.ts";
import { type IssuedSeries, issuedSeries } from "../accounts/bills/issuedSeries.ts";
import { inCurrency } from "../accounts/bills/runParts.ts";
import { ONLY_OPEN } from "../accounts/books/accountRecords.ts";
import { CommunityError } from "./communityError.ts";
import { dayAt, dayNumber } from "./days.ts";
import { MemberRecords, nullIfDamaged } from "./memberRecords.ts";
import { importsInForce, readImports } from "./operatorValues.ts";

/** The periods of bills are counted in quarter hours, on which every local midnight falls. */
export const INTERVAL_MS = 900_000;

const GERMAN_SCHEMES: readonly string[] = ["at", "ch"];

export type Community = CommunityFile & {
  readonly id: Hash;
  readonly dataDirectory: string;
  readonly store: AccountsStore;
  readonly settings: BillSettings;
  readonly time: LocalTime;
  readonly nowMs: () => number;
  /** The members' names and addresses. */
  readonly tenants: Tenants;
  readonly issued: IssuedSeries;
  /** No earlier day is billed. It is negative infinity if the accounts have no first day. */
  readonly firstDay: number;
  /** The chosen number of the first bill. Once a bill is issued, the setting no longer changes it. */
  readonly firstBill: string | undefined;
  /** The imports that are in force. */
  readonly imports: readonly OperatorImport[];
  /** Those, the withdrawn ones and the records of their withdrawal, in the order of their numbers. */
  readonly allImports: readonly OperatorImport[];
  readonly records: MemberRecords;
};

export type NewCommunity = Pick<CommunityFile, "name" | "scheme" | "timeZone"> & {
  readonly currency: string;
};

/**
 * Creates a community without members. It keeps a `bill.yaml` that the user has already written.
 *
 * @throws CommunityError `COMMUNITY_EXISTS`; FileError `CLI_FILE_UNWRITABLE`
 */
export async function createCommunity(
  dataDirectory: string,
  { currency, ...given }: NewCommunity,
): Promise<void> {
  const taken = [ACCOUNTS_DIRECTORY, CONFIG_FILE_NAME].find((name) => existsSync(join(dataDirectory, name)));
  if (taken !== undefined)
    throw new CommunityError("COMMUNITY_EXISTS", { why: `${join(dataDirectory, taken)} exists` });
  try {
    await makeDirectoryDurably(dataDirectory);
    const language = GERMAN_SCHEMES.includes(given.scheme) ? "language: de\n" : "";
    await createDurably(join(dataDirectory, BILL_FILE_NAME), `currency: ${currency}\n${language}`);
    await createCommunityFile(dataDirectory, { ...given, id: randomBytes(32).toString("hex"), members: {} });
  } catch (cause) {
    const errno = (cause as NodeJS.ErrnoException).code ?? "";
    throw new FileError("CLI_FILE_UNWRITABLE", { path: dataDirectory, errno }, cause);
  }
}

/** @throws CommunityError `COMMUNITY_MISSING`; ConfigError; FileError */
export async function openCommunity(dataDirectory: string, nowMs: () => number): Promise<Community> {
  await access(dataDirectory, constants.X_OK).catch(({ code }: NodeJS.ErrnoException) => {
    if (code === "EACCES") throw new FileError("CLI_FILE_UNREADABLE", { path: dataDirectory, errno: code });
  });
  if (!isCommunity(dataDirectory)) throw new CommunityError("COMMUNITY_MISSING", { path: dataDirectory });
  const store = await openAccountsStore(dataDirectory, nowMs);
  const file = await readCommunityFile(dataDirectory);
  const id = file.id as Hash;
  const imports = await readImports(dataDirectory);
  const time = new LocalTime(file.timeZone);
  const stated = readBillSettings(dataDirectory, { TZ: file.timeZone });
  const today = dateAt(time, nowMs());
  const settings = inCurrency(stated, formerCurrencyOn(stated, today));
  const issued = issuedSeries(dataDirectory, await readIssuedBills(dataDirectory, id), INTERVAL_MS);
  const [firstBilled = Number.POSITIVE_INFINITY] = issued.boundaries
    .slice(0, 1)
    .map((interval) => dayAt(time, interval * INTERVAL_MS));
  const terms = { settings, today, digits: settings.digits, round: centsOf };
  return {
    ...file,
    id,
    dataDirectory,
    store,
    records: new MemberRecords({ dataDirectory, issued, terms, accounts: accountsOf(file) }),
    time,
    nowMs,
    settings,
    tenants: await readTenants(dataDirectory),
    issued,
    // Issued bills must stay correctable.
    firstDay: Math.min(
      settings.firstDay ? dayNumber(settings.firstDay) : Number.NEGATIVE_INFINITY,
      firstBilled,
    ),
    firstBill: (issued.entries[0] ?? settings).firstBill,
    imports: importsInForce(imports),
    allImports: imports,
  };
}

/** Stores what is open after a change, so that the next request need not find it. That request reports any fault. */
export async function storeOpenRecords({ dataDirectory, nowMs }: Community): Promise<void> {
  await openCommunity(dataDirectory, nowMs)
    .then(({ records }) => records.since(ONLY_OPEN))
    .catch(nullIfDamaged);
}

/** Returns the reason for which the accounts take no change at all, or null. */
export function whyClosed(dataDirectory: string): CommunityError | null {
  return isHandedOver(dataDirectory) ? new CommunityError("COMMUNITY_HANDED_OVER") : null;
}

/** Returns the stored number after which the next bill continues. */
export function lastNumberOf({ issued, firstBill }: Community): number {
  return issued.entries.at(-1)?.number ?? firstNumberOf(firstBill) - 1;
}

/** Lists the members' accounts in the order of their numbers. */
export function accountsOf({ members }: Pick<CommunityFile, "members">): readonly (keyof Tenants)[] {
  return Object.keys(members).sort((one, other) => Number(one) - Number(other)) as (keyof Tenants)[];
}
