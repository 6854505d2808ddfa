/**
 * Stores what defines a registered community: its scheme, and the metering points of its members.
 *
 * @source docs/reference/accounts.md
 */

import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import * as z from "zod";
import { isTenant } from "../../core/market/siteAccount.ts";
import { isTimeZone } from "../../input/localTime.ts";
import { CONFIG_FILE_NAME } from "../settings/configPath.ts";
import { type AccountsChange, readAccountsJson, stageJson, writeAccountsJson } from "./accountsJsonFile.ts";
import { ACCOUNTS_DIRECTORY } from "./tenantsFile.ts";

const FILE = `${ACCOUNTS_DIRECTORY}/community.json`;
/** Exists while the accounts are closed for a move. It holds their digest. */
export const HANDED_OVER_FILE = `${ACCOUNTS_DIRECTORY}/handed-over`;
/** The fixed shares that the community has registered. */
export const SHARES_FILE = "shares.csv";
/** A gateway keeps a community in this folder of its data directory. */
export const COMMUNITY_DIRECTORY = "community";

const holding = z.object({
  point: z.string(),
  /** Null stands for every direction that the operator reports under the number. */
  direction: z.enum(["consumption", "generation"]).nullable(),
  /** The first day, and the day after the last. Null means that there is no such limit. */
  from: z.iso.date().nullable(),
  // A stored file may have this form for a last day of 9999-12-31, which means no end.
  to: z.preprocess((day) => (day === "+010000-01" ? null : day), z.iso.date().nullable()),
  /** The name of a tariff in `bill.yaml`. Without one, the standard prices apply. */
  tariff: z.string().optional(),
});

/** The time during which a member takes part with a metering point. */
export type Holding = Readonly<z.infer<typeof holding>>;

export const storedMember = z.object({
  holdings: z.array(holding),
  /** The name of the member's home in a street, if it has a gateway. */
  gateway: z.string().nullable(),
  /** What the member owed when the accounts started, as a decimal. A credit is negative. */
  openingBalance: z
    .string()
    .regex(/^-?\d{1,12}(\.\d{1,6})?$/)
    .optional(),
});
export type Member = Readonly<z.infer<typeof storedMember>>;

const schema = z.object({
  /** A random value. It takes the place of a ledger's ID in payment references and lists of bills. */
  id: z.string().regex(/^[0-9a-f]{64}$/),
  name: z.string(),
  scheme: z.string(),
  /** The zone in which the operator's values are added up to days. It never changes. */
  timeZone: z.string().refine(isTimeZone),
  members: z.record(z.string().refine(isTenant), storedMember),
});
export type CommunityFile = Readonly<z.infer<typeof schema>>;

export function isCommunity(dataDirectory: string): boolean {
  return existsSync(join(dataDirectory, FILE));
}

export function isHandedOver(dataDirectory: string): boolean {
  return existsSync(join(dataDirectory, HANDED_OVER_FILE));
}

/** Returns the data directory of the gateway that keeps a community, or null. */
export function gatewayOf(dataDirectory: string): string | null {
  const parent = dirname(dataDirectory);
  const name = basename(dataDirectory);
  // The configuration may be elsewhere.
  const isGateway = [CONFIG_FILE_NAME, "keys", "genesis.cbor"].some((entry) =>
    existsSync(join(parent, entry)),
  );
  return name === COMMUNITY_DIRECTORY && isGateway ? parent : null;
}

/** @throws FileError `CLI_FILE_UNREADABLE` if the file is damaged */
export function readCommunityFile(dataDirectory: string): Promise<CommunityFile> {
  return readAccountsJson(join(dataDirectory, FILE), schema, "only if you give up these accounts");
}

export function createCommunityFile(dataDirectory: string, file: CommunityFile): Promise<void> {
  return writeAccountsJson(join(dataDirectory, FILE), schema, file);
}

/** Adds or replaces members. Null removes one. */
export function changeMembers(
  change: AccountsChange,
  { id, name, scheme, timeZone, members: before }: CommunityFile,
  changes: ReadonlyMap<string, Member | null>,
): void {
  const members = Object.fromEntries(
    [...new Map([...Object.entries(before), ...changes])].filter(([, one]) => one !== null),
  );
  stageJson(
    change,
    FILE,
    schema,
    { id, name, scheme, timeZone, members },
    "divide the members among two communities",
  );
}
