/** Runs a gateway's web UI, and sends the requests that the owner's browser sends. */

import { readFile } from "node:fs/promises";
import type { BillsPreview } from "../../../agent/app/accounts/accountingViews.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import type { LinkChange } from "../../../agent/app/region/planLink.ts";
import type { Outbound } from "../../../agent/ports/outbound.ts";
import type { TypedTariff } from "../../../agent/web/requestSchemas.ts";
import { managerOf } from "../../support/accounts/accountsManager.ts";
import type { MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { householdIn, outboundIn, type PageWorld, withPage } from "../../support/web/pageWorld.ts";
import { REGION_IDENTITY } from "./connection.ts";
import type { AdminGateway } from "./gateway.ts";
import { identityNamed } from "./homes.ts";

/** Each function that changes something returns the error code, or null if the web UI reported success. */
export type WebUi = {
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

const API = "/page/v1";
const KEY_FILE = "AAAA";

/** Runs `use` with the web UI of a gateway. */
export function withWebUi(
  memory: MemoryStreet,
  { api, directory }: Pick<AdminGateway, "api" | "directory">,
  use: (ui: WebUi) => Promise<void>,
): Promise<void> {
  const agent = () => api;
  const street = async () => memory.context;
  const admin = async () => identityNamed("grid-admin");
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
    const { digest, code } = await job("review", change);
    return code ?? (await job("commit", signed(change, digest))).code ?? null;
  };
  return {
    manager,
    changeAccounts,
    changePrices: async (tariff) => {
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
