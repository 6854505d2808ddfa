/** Runs a gateway's web UI, and sends the requests that the owner's browser sends. */

import { readFile } from "node:fs/promises";
import type { BillsPreview } from "../../../agent/app/accounts/accountingViews.ts";
import { currentGridAdmin } from "../../../agent/app/founding/gridAdminSuccession.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import type { LinkChange } from "../../../agent/app/region/planLink.ts";
import { RequestedUpdates } from "../../../agent/app/update/requestedUpdates.ts";
import type { Outbound } from "../../../agent/ports/outbound.ts";
import type { Updater } from "../../../agent/ports/updater.ts";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import type { TypedTariff } from "../../../agent/web/requestSchemas.ts";
import { managerOf, PASSWORD } from "../../support/accounts/accountsManager.ts";
import type { MemoryStreet } from "../../support/streets/memoryStreet.ts";
import {
  householdIn,
  outboundIn,
  type PageWorld,
  recoveryIn,
  withPage,
} from "../../support/web/pageWorld.ts";
import { REGION_IDENTITY } from "./connection.ts";
import type { AdminGateway } from "./gateway.ts";
import { identityNamed } from "./homes.ts";

/** Each function that changes something returns the error code, or null if the web UI reported success. */
export type WebUi = {
  readonly page: PageWorld;
  /** The key for which the browser encrypts a password. */
  readonly wordKey: string;
  readonly signInAgain: () => Promise<void>;
  readonly manager: Awaited<ReturnType<typeof managerOf>>;
  readonly changePrices: (tariff: TypedTariff) => Promise<string | null>;
  readonly changeAccounts: (change: object) => Promise<string | null>;
  readonly changeConnection: (change: LinkChange) => Promise<string | null>;
  readonly importPayments: (csv: string) => Promise<string | null>;
  readonly signAgain: (ids: readonly string[]) => Promise<string | null>;
  readonly dismiss: (ids: readonly string[]) => Promise<string | null>;
  /** Returns the bills that the review shows. */
  readonly reviewBills: (change: object) => Promise<BillsPreview["bills"]>;
};

export const API = "/page/v1";
export const KEY_FILE = "AAAA";

/** The rig must not reach the machine's own updater. */
const NO_UPDATER = new Proxy({} as Updater, { get: () => async () => null });

/** Runs `use` with the web UIs of some gateways, by their names. */
export function withWebUis(
  memory: MemoryStreet,
  [gateway, ...others]: readonly AdminGateway[],
  use: (uis: ReadonlyMap<string, WebUi>) => Promise<void>,
): Promise<void> {
  if (gateway === undefined) return use(new Map());
  const { api, directory, name, hasAdminKey } = gateway;
  return withWebUi(memory, { api, directory, ...(!hasAdminKey && { keyHolder: name }) }, (ui) =>
    withWebUis(memory, others, (uis) => use(new Map([[gateway.name, ui], ...uis]))),
  );
}

/** Runs `use` with the web UI of a gateway. Its key file has the GridAdmin's key, or that of `keyHolder`. */
export function withWebUi(
  memory: MemoryStreet,
  { api, directory, keyHolder }: Pick<AdminGateway, "api" | "directory"> & { readonly keyHolder?: string },
  use: (ui: WebUi) => Promise<void>,
): Promise<void> {
  const agent = () => api;
  const street = async () => memory.context;
  const openKeyFile = async () => identityNamed(keyHolder ?? "grid-admin");
  const admin = async () =>
    keyHolder === undefined
      ? openKeyFile()
      : currentGridAdmin(await openKeyFile(), memory.context.genesis, api);
  const ledger = {
    head: async () => (await api.status()).ledger,
    block: api.block,
    blocks: api.blocks,
    history: api,
  };
  const nowMs = () => memory.clock.nowMs();
  const modules = {
    nowMs,
    household: householdIn(directory, { street, nowMs }),
    prices: { dataDirectory: directory, agent, street, openAdmin: admin },
    outbound: (async (kind, ...job) =>
      kind === "ask-region" ? REGION_IDENTITY : outboundIn(directory)(kind, ...job)) as Outbound,
    accounts: { agent, storedAdmin: admin },
    recovery: { ...recoveryIn(directory), openKeyFile },
    updates: new RequestedUpdates(NO_UPDATER, "0.0.0"),
    site: {
      ledger,
      street,
      disconnections: async () => [],
      genesisFile: () => readFile(genesisPath(directory)),
    },
  };
  return withPage({ directory, ...modules }, async (page) => use(await signIn(page)));
}

async function signIn(page: PageWorld): Promise<WebUi> {
  const manager = await managerOf(page, KEY_FILE);
  const { ask } = page;
  const { job, signed, secretFor, upload } = manager;
  const changeAccounts = async (change: object) => {
    const { digest, code, signs } = await job("review", change);
    if (code !== undefined) return code;
    const { sealedKey, ...withPassword } = signed(change, digest);
    return (await job("commit", signs ? { ...withPassword, sealedKey } : withPassword)).code ?? null;
  };
  const { wordKey } = (await ask(`${API}/owner`)).body;
  return {
    page,
    wordKey,
    signInAgain: async () => {
      const path = `${API}/owner/sign-in`;
      const { status, body } = await ask(path, sealRequest(path, {}, { password: PASSWORD }, wordKey));
      if (status !== 200) throw new Error(`the sign-in failed with ${body.code}`);
    },
    manager,
    changeAccounts,
    changePrices: async (typed) => {
      const tariff = { ...typed, cancelScheduled: true };
      const { start, hash, code } = (await ask(`${API}/prices/preview`, tariff)).body;
      const proof = { passphrase: secretFor(hash), sealedKey: KEY_FILE };
      return code ?? (await ask(`${API}/prices/sign`, { tariff, start, hash, ...proof })).body.code ?? null;
    },
    changeConnection: async (change) => {
      const { hash, code } = (await ask(`${API}/admin/region/review`, change)).body;
      const proof = { passphrase: secretFor(hash), sealedKey: KEY_FILE };
      return code ?? (await ask(`${API}/admin/region/sign`, { change, hash, ...proof })).body.code ?? null;
    },
    signAgain: async (ids) => {
      const { hash, code } = (await ask(`${API}/changes/review`, { ids })).body;
      const proof = { passphrase: secretFor(hash), sealedKey: KEY_FILE };
      return code ?? (await ask(`${API}/changes/sign`, { ids, hash, ...proof })).body.code ?? null;
    },
    dismiss: async (ids) => (await ask(`${API}/changes/dismiss`, { ids })).body.code ?? null,
    reviewBills: async (change) => (await job("review", change)).preview?.bills ?? [],
    importPayments: async (body) => {
      const { id } = await upload(body);
      return changeAccounts({ kind: "import", upload: id, answers: {} });
    },
  };
}
