/** Assembles the household, site and price modules of the web UI from a gateway's paths. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import manifest from "../../package.json" with { type: "json" };
import { agentClient } from "../adapters/http/client.ts";
import { networkApi } from "../adapters/http/networkApi.ts";
import { followStatus } from "../adapters/http/statusStream.ts";
import { nodeVerifier } from "../adapters/signer/nodeVerifier.ts";
import { currentGridAdmin } from "../app/founding/gridAdminSuccession.ts";
import { genesisPath } from "../app/founding/ownGateway.ts";
import { loadGatewayPaths } from "../config/settings/partialLoad.ts";
import { readDirectory, readOwnStreet } from "../config/stored/directoryFiles.ts";
import { OwnerFiles } from "../config/stored/ownerFiles.ts";
import { SITE_ADMIN_KEYS } from "../config/stored/siteFiles.ts";
import type { LedgerContext } from "../core/ledger/state/context.ts";
import { MAX_GENESIS_FILE_BYTES } from "../core/membership/genesisFile.ts";
import { readInputFile } from "../files/inputFile.ts";
import { differenceFiles } from "../history/totals/differenceFiles.ts";
import { TotalsFiles } from "../history/totals/totalsFiles.ts";
import type { AccountsModules } from "../web/accounts/accountsModules.ts";
import {
  type HouseholdDependencies,
  type HouseholdModules,
  householdModules,
} from "../web/householdModules.ts";
import type { PriceModules } from "../web/prices/priceModules.ts";
import type { SiteModules } from "../web/site/siteQueries.ts";
import { configIn } from "./founding.ts";
import { systemNowMs } from "./systemTime.ts";

/**
 * Returns the household modules of the web UI.
 *
 * @param configFile if null, the configuration for the data directory is used, which may be created later
 */
export function openHousehold(dataDirectory: string, configFile: string | null): HouseholdModules {
  const { version } = manifest;
  const places = placesOf(dataDirectory, configFile);
  const socketPath = () => places().api.socket;
  const agent = agentAt(socketPath);
  let street: LedgerContext | null = null;
  // The directory is read again each time, because a neighbour may join while the web UI is running.
  const status = () => readDirectory(dataDirectory, street?.genesis ?? {}).then(agent.status);
  return householdModules({
    nowMs: systemNowMs,
    totals: new TotalsFiles(dataDirectory),
    bills: async (keys) =>
      (await import("../web/bills/readOwnBills.ts")).readListedBills(dataDirectory, keys),
    agent: { ...agent, status, differences: differenceFiles(dataDirectory) },
    followStatus: (signal) => followStatus(socketPath(), signal),
    files: new OwnerFiles(dataDirectory, randomBytes),
    street: async () => {
      street = await readOwnStreet({ ...places(), dataDirectory }, nodeVerifier().verify);
      return street;
    },
    isInStreet: () => {
      try {
        return existsSync(places().genesisFile);
      } catch {
        // The health check reports what is wrong with the configuration.
        return true;
      }
    },
    serve: (household) => networkApi({ version, household, socketPath }),
  });
}

/** Like {@link openHousehold}, but for the web UI of a site. */
export function openSite(dataDirectory: string, configFile: string | null): SiteModules {
  const places = placesOf(dataDirectory, configFile);
  const client = () => agentClient(places().api.socket);
  return {
    ledger: {
      head: async () => (await client().status()).ledger,
      block: (at) => client().block(at),
      blocks: (range) => client().blocks(range),
      history: { stateAfter: (at) => client().stateAfter(at), changeAbove: (at) => client().changeAbove(at) },
      differences: differenceFiles(dataDirectory),
    },
    street: () => readOwnStreet({ ...places(), dataDirectory }, nodeVerifier().verify),
    disconnections: async () => (await client().status()).cuts ?? [],
    genesisFile: () => readInputFile(places().genesisFile, MAX_GENESIS_FILE_BYTES),
  };
}

/** Like {@link openHousehold}, but for the screens of a manager or a treasurer. */
export function openAccountsScreens(dataDirectory: string, configFile: string | null): AccountsModules {
  const { agent, street } = openPrices(dataDirectory, configFile);
  const places = placesOf(dataDirectory, configFile);
  return {
    agent: () => agentClient(places().api.socket),
    storedAdmin: async () => {
      const admin = await (await import("./gridAdminKeys.ts")).loadAdmin(
        join(dataDirectory, SITE_ADMIN_KEYS),
      );
      return currentGridAdmin(admin, (await street()).genesis, agent());
    },
  };
}

/** Like {@link openHousehold}, but for the form that changes prices. */
export function openPrices(dataDirectory: string, configFile: string | null): PriceModules {
  const places = placesOf(dataDirectory, configFile);
  const agent = () => agentClient(places().api.socket);
  const street = () => readOwnStreet({ ...places(), dataDirectory }, nodeVerifier().verify);
  return {
    agent,
    street,
    openAdmin: async (sealedKey, passphrase) => {
      // Identities need libp2p's key code, which the web UI otherwise does not load.
      const admin = await (await import("./gridAdminKeys.ts")).openAdmin(sealedKey, passphrase);
      return currentGridAdmin(admin, (await street()).genesis, agent());
    },
  };
}

/**
 * Returns a function that gives the gateway's paths. They are the defaults until a configuration has been
 * read, and are cached from then on.
 */
function placesOf(dataDirectory: string, configFile: string | null) {
  const usual = {
    genesisFile: genesisPath(dataDirectory),
    api: { socket: join(dataDirectory, "agent.sock") },
  };
  let configured: typeof usual | null = null;
  return () => {
    const path = configured === null ? (configFile ?? configIn(dataDirectory)) : null;
    if (path !== null) configured = loadGatewayPaths(path, process.env);
    return configured ?? usual;
  };
}

function agentAt(socketPath: () => string): HouseholdDependencies["agent"] {
  const client = () => agentClient(socketPath());
  return {
    status: () => client().status(),
    policies: () => client().policies(),
    tariff: () => client().tariff(),
    accounts: () => client().accounts(),
    volumes: () => client().volumes(),
    volume: (first) => client().volume(first),
    block: (at) => client().block(at),
    blocks: (range) => client().blocks(range),
    stateAfter: (at) => client().stateAfter(at),
    changeAbove: (at) => client().changeAbove(at),
    frames: (hash) => client().frames(hash),
  };
}
