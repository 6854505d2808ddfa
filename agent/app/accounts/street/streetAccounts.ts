/** The accounts of a street's households at the ledger's head, with the treasurer's private files. */

import type { LocalApi } from "../../../api/endpoints.ts";
import { type BillSettings, readBillSettings } from "../../../config/policy/billSettings.ts";
import type { Environment } from "../../../config/settings/environment.ts";
import { type AccountsStore, openAccountsStore } from "../../../config/stored/accountsStore.ts";
import { readIssuedBills } from "../../../config/stored/issuedBillsFiles.ts";
import { readStreetMoves } from "../../../config/stored/streetMovesFile.ts";
import { readTenants, type Tenants } from "../../../config/stored/tenantsFile.ts";
import { householdBalance } from "../../../core/ledger/reports/archive.ts";
import { bookedPostings } from "../../../core/ledger/reports/coinLines.ts";
import { type LedgerContext, rosterWithPendingChange } from "../../../core/ledger/state/context.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import type { Transaction } from "../../../core/ledger/state/transaction.ts";
import { readSiteAccount } from "../../../core/market/siteAccount.ts";
import { type MemberId, shortName } from "../../../core/membership/address.ts";
import { chainIdOf, type GenesisBody } from "../../../core/membership/genesis.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { LocalTime } from "../../../input/localTime.ts";
import { msg } from "../../../input/message.ts";
import { type AdminQueue, queueAfter, readQueue } from "../../admin/readQueue.ts";
import { headAndBase, headState, type LedgerStates, stateBefore } from "../../ledger/reader/states.ts";
import type { StateSource } from "../../ledger/source.ts";
import { BillingError } from "../billingError.ts";
import { billingLedger } from "../billingLedger.ts";
import { tariffInForce } from "../bills/currencies.ts";
import { type Household, readHouseholds, withLostHomes } from "./households.ts";
import { withMoves } from "./tenancies.ts";

/** The gateway on which a treasurer works. */
export type StreetModules = {
  readonly ledger: StateSource;
  readonly agent: Pick<
    LocalApi,
    | "charter"
    | "dso"
    | "status"
    | "submit"
    | "submitChanges"
    | "changes"
    | "treasurer"
    | "recordAccounts"
    | "copyHolders"
  >;
  readonly context: LedgerContext;
  readonly dataDirectory: string;
  readonly env: Environment;
  readonly nowMs: () => number;
  /** Shows a warning about a write that went ahead. */
  readonly warn?: (warning: string) => void;
};

export type StreetAccounts = {
  readonly modules: StreetModules;
  readonly store: AccountsStore;
  readonly ledger: LedgerStates;
  readonly genesis: GenesisBody;
  /** The state after the newest block. */
  readonly state: LedgerState;
  readonly households: readonly Household[];
  /** The GridAdmin's transactions that are waiting for a block. */
  readonly waiting: readonly Transaction[];
  readonly nextSequence: number;
  readonly refused: AdminQueue["refused"];
  readonly settings: BillSettings;
  readonly time: LocalTime;
  /** The names and addresses of the bills' recipients. */
  readonly tenants: Tenants;
  readonly issued: readonly BillEntry[];
};

/** The accounts for a reader that has no agent to ask, and changes nothing on the ledger. */
export type ReadAccounts = Omit<StreetAccounts, "modules"> & {
  readonly modules: Omit<StreetModules, "agent">;
};

/** Returns true for a street's ledger. A site's has metering points, or no meters while it waits for them. */
export async function isStreet(ledger: StateSource, context: LedgerContext): Promise<boolean> {
  if (context.genesis.members.every(({ body }) => body.meters.length === 0)) return false;
  const head = await headState(billingLedger(ledger, context));
  return rosterWithPendingChange(head).points === undefined && head.accounts === undefined;
}

/**
 * Reads a street's accounts.
 *
 * @throws BillingError `BOOKS_UNREADABLE`; ConfigError; FileError
 */
export async function readStreetAccounts(modules: StreetModules): Promise<StreetAccounts> {
  const { waiting, refused } = await readQueue(modules.agent, modules.dataDirectory);
  const settled = await readSettledAccounts(modules);
  return { ...settled, modules, ...queueAfter(settled.state, waiting), refused };
}

/** Like {@link readStreetAccounts}, but leaves out the transactions that are waiting for a block. */
export async function readSettledAccounts(modules: ReadAccounts["modules"]): Promise<ReadAccounts> {
  const { context, dataDirectory, env } = modules;
  const store = await openAccountsStore(dataDirectory, modules.nowMs);
  const ledger = await headAndBase(billingLedger(modules.ledger, context));
  const { head: state } = ledger;
  const settings = readBillSettings(dataDirectory, env, tariffInForce(state));
  return {
    modules,
    store,
    ledger,
    genesis: context.genesis,
    state,
    households: withMoves(
      await withLostHomes(await readHouseholds(modules.ledger, context, state), ledger),
      await readStreetMoves(dataDirectory),
      context.genesis.intervalMs,
    ),
    ...queueAfter(state, []),
    refused: [],
    settings,
    time: new LocalTime(settings.timeZone),
    tenants: await readTenants(dataDirectory),
    issued: await readIssuedBills(dataDirectory, chainIdOf(context.genesis)),
  };
}

/** Returns the newest stored state that has not settled the interval, or else the ledger's first state. */
export async function openingState(ledger: LedgerStates, interval: number): Promise<LedgerState> {
  const { head, base } = ledger;
  return interval >= head.nextInterval ? head : stateBefore(ledger, interval, base, head.height);
}

/**
 * Finds a household by its account number, address or name. A name that several households have had means the
 * newest of them.
 *
 * @throws BillingError `ACCOUNT_UNKNOWN`
 */
export function householdOf(
  { households, genesis }: Pick<StreetAccounts, "households" | "genesis">,
  typed: string,
): Household {
  const text = shortName(typed, genesis);
  // A home may be named after its house number, so `12` is a name if there is one, and `0012` an account.
  const found =
    households.find(({ account, keys }) => account === text || keys.has(text as MemberId)) ??
    households.findLast(({ name }) => name === text) ??
    households.find(({ account }) => account === readSiteAccount(text));
  if (found !== undefined) return found;
  throw new BillingError("ACCOUNT_UNKNOWN", {
    why: msg`the street has no household ${typed}`,
    fix: msg`list the households with \`edso street households\``,
  });
}

/** Returns a household's balance once the waiting transactions have taken effect. A debt is negative. */
export function balanceWithWaiting({ state, waiting }: StreetAccounts, { keys }: Household): bigint {
  return waiting
    .flatMap(({ content }) => bookedPostings(content))
    .filter(({ account }) => keys.has(account as MemberId))
    .reduce((sum: bigint, { amount }) => sum + amount, householdBalance(state, keys));
}
