/** Runs a gateway's web UI, and sends the requests that the owner's browser sends. */
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { boundPassphrase } from "../../../agent/api/boundPassphrase.ts";
import type { BillsPreview } from "../../../agent/app/billing/accountingViews.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { sealPassphrase } from "../../../agent/ui/sealPassphrase.ts";
import type { TypedTariff } from "../../../agent/web/requestSchemas.ts";
import type { MemoryStreet } from "../../support/memoryStreet.ts";
import { householdIn, type PageWorld, withPage } from "../../support/pageWorld.ts";
import type { AdminGateway } from "./gateway.ts";
import { identityNamed } from "./homes.ts";

/** Each function that changes something returns the error code, or null if the web UI reported success. */
export type WebUi = {
  readonly changePrices: (tariff: TypedTariff) => Promise<string | null>;
  readonly changeAccounts: (change: object) => Promise<string | null>;
  readonly importPayments: (csv: string) => Promise<string | null>;
  readonly signAgain: (ids: readonly string[]) => Promise<string | null>;
  readonly dismiss: (ids: readonly string[]) => Promise<string | null>;
  /** Returns the bills that the review shows. */
  readonly reviewBills: (change: object) => Promise<BillsPreview["bills"]>;
};

const API = "/page/v1";
const PASSWORD = "teapot violin harbour";
const KEY_FILE = "AAAA";

/** Runs `use` with the web UI of a gateway. */
export function withWebUi(
  memory: MemoryStreet,
  { api, directory }: AdminGateway,
  use: (ui: WebUi) => Promise<void>,
): Promise<void> {
  const [agent, street, admin] = [
    () => api,
    async () => memory.context,
    async () => identityNamed("grid-admin"),
  ];
  const ledger = {
    head: async () => (await api.status()).ledger,
    block: api.block,
    blocks: api.blocks,
    history: api,
  };
  const modules = {
    household: householdIn(directory, { street }),
    prices: { dataDirectory: directory, agent, street, openAdmin: admin },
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

async function signIn({ ask, url, cookie, directory }: PageWorld): Promise<WebUi> {
  const { wordKey } = (await ask(`${API}/owner`)).body;
  const code = await new OwnerFiles(directory, randomBytes).newCode();
  await ask(`${API}/owner/claim`, { code, password: sealPassphrase(PASSWORD, wordKey), isOpen: true });
  const secretFor = (subject: string) => sealPassphrase(boundPassphrase(subject, PASSWORD), wordKey);
  const job = async (action: string, asked: object) => {
    let { body } = await ask(`${API}/accounts/${action}`, asked);
    while (body.kind === "running") ({ body } = await ask(`${API}/accounts/jobs/${body.id}`));
    return { ...body.result, code: body.code ?? body.refusal?.code ?? null };
  };
  const changeAccounts = async (change: object) => {
    const [{ digest, code }, attempt] = [await job("review", change), randomBytes(16).toString("hex")];
    const proof = { secret: secretFor(`${digest} ${attempt}`), sealedKey: KEY_FILE };
    return code ?? (await job("commit", { change, digest, attempt, ...proof })).code;
  };
  return {
    changeAccounts,
    changePrices: async (tariff) => {
      const { start, hash, code } = (await ask(`${API}/prices/preview`, tariff)).body;
      const proof = { passphrase: secretFor(hash), sealedKey: KEY_FILE };
      return code ?? (await ask(`${API}/prices/sign`, { tariff, start, hash, ...proof })).body.code ?? null;
    },
    signAgain: async (ids) => {
      const { hash, code } = (await ask(`${API}/changes/review`, { ids })).body;
      const proof = { passphrase: secretFor(hash), sealedKey: KEY_FILE };
      return code ?? (await ask(`${API}/changes/sign`, { ids, hash, ...proof })).body.code ?? null;
    },
    dismiss: async (ids) => (await ask(`${API}/changes/dismiss`, { ids })).body.code ?? null,
    reviewBills: async (change) => (await job("review", change)).preview?.bills ?? [],
    importPayments: async (body) => {
      const request = { method: "POST", body, headers: { origin: url, cookie: cookie() } };
      const response = await fetch(`${url}${API}/accounts/upload?name=bank.csv`, request);
      const { id } = (await response.json()) as { id: string };
      return changeAccounts({ kind: "import", upload: id, answers: {} });
    },
  };
}
