/** A member who has only its own password and its own key, and tries every route of its gateway's web UI. */
import { toHex } from "../../../../agent/core/bytes.ts";
import { sealRequest } from "../../../../agent/ui/sealPassphrase.ts";
import { PASSWORD } from "../../../support/accounts/accountsManager.ts";
import { allRoutes } from "../../../support/web/allRoutes.ts";
import { REGION_URL } from "../connection.ts";
import { identityNamed } from "../homes.ts";
import { dayAt } from "../labels.ts";
import type { Told } from "../model.ts";
import type { User } from "../operations.ts";
import { API, KEY_FILE, type WebUi } from "../webUi.ts";

type Member = User & { readonly ui: WebUi };

const UNREADABLE = 400;
const TAKE_OVER = `${API}/recovery/accounts/take-over`;

/** Complete requests for what only the GridAdmin may do. Each returns its error code, or null after a success. */
const ATTEMPTS: Readonly<Record<string, (member: Member) => Promise<string | null>>> = {
  prices: ({ ui, draw }) => ui.changePrices({ creditLimit: `${draw.unused()}` }),
  payment: ({ ui, draw, street }) =>
    ui.changeAccounts({
      kind: "payment",
      account: "0003",
      amount: `${draw.unused()}`,
      direction: "in",
      date: dayAt(street.memory.clock.nowMs()),
    }),
  delegation: ({ ui }) =>
    ui.changeConnection({ kind: "connect", url: REGION_URL, caPem: null, delegate: true }),
  "spare key": async ({ ui, gateway }) => {
    const spareKey = toHex(identityNamed(`spare of ${gateway.name}`).publicKey);
    return (await withKeyFile(ui, `${API}/recovery/keys/name`, { spareKey })).code ?? null;
  },
  accounts: async ({ ui }) => {
    const review = await withKeyFile(ui, TAKE_OVER, { accounts: "own" });
    const answer = review?.digest
      ? await withKeyFile(ui, TAKE_OVER, { accounts: "own", digest: review.digest })
      : review;
    return answer?.code ?? null;
  },
  "admin key": async ({ ui, gateway }) => {
    const path = `${API}/recovery/keys/take-over`;
    const spareKey = toHex(identityNamed(`spare of ${gateway.name}`).publicKey);
    const files = { sealedKey: KEY_FILE, spareFile: KEY_FILE, spareKey };
    const body = sealRequest(path, files, { passphrase: PASSWORD, spare: PASSWORD }, ui.wordKey);
    return (await ui.page.ask(path, body)).body.code ?? null;
  },
};

/** Returns null for a home with the admin key. */
export async function tryEveryRoute(user: User): Promise<Told | null> {
  const { gateway, ui, model, tell } = user;
  if (ui === null || gateway.hasAdminKey) return null;
  const before = await adminSignatures(user);
  for (const [name, attempt] of Object.entries(ATTEMPTS)) {
    const error = await attempt({ ...user, ui });
    tell(`member: ${name}: ${error ?? "ok"}`);
    model.checkError({ labels: [name], error });
    if (error === null) model.report("member-gained", `${gateway.name} has signed: ${name}`);
  }
  const routes = await allRoutes(ui.page.url);
  const signOuts = routes.filter((route) => route.endsWith("/sign-out"));
  for (const route of routes.filter((one) => !signOuts.includes(one))) await tryRoute({ ...user, ui }, route);
  if ((await statusOf(ui, "GET", `${API}/owner/access`)) !== 200)
    throw new Error("a route has ended the member's session, so the later ones were not tried");
  for (const route of signOuts) await tryRoute({ ...user, ui }, route);
  await ui.signInAgain();
  if ((await adminSignatures(user)) !== before)
    model.report("member-gained", `${gateway.name} has used a sequence number of the GridAdmin`);
  return { labels: [], error: null };
}

/** Sends a route what the member has: nothing, its password, and its key file. It stops at the first that the route can read. */
async function tryRoute({ ui, tell }: Member, route: string): Promise<void> {
  const [method = "", path = ""] = route.replace(/:\w+|\{\w+\}/g, "1").split(" ");
  const bodies = [{}, sealRequest(path, {}, { password: PASSWORD }, ui.wordKey), keyFileBody(ui, path)];
  let status = UNREADABLE;
  if (method !== "POST") status = await statusOf(ui, method, path);
  else for (const body of bodies) if (status === UNREADABLE) ({ status } = await ui.page.ask(path, body));
  if (status === 429) throw new Error(`the web UI has limited the member's requests at ${route}`);
  tell(`member: a route answers ${status}`, route);
}

/** Does not read the response, because a stream of events never ends. */
async function statusOf({ page: { url, cookie } }: WebUi, method: string, path: string): Promise<number> {
  const response = await fetch(url + path, { method, headers: { origin: url, cookie: cookie() } });
  await response.body?.cancel();
  return response.status;
}

async function withKeyFile(ui: WebUi, path: string, plain: object = {}) {
  return (await ui.page.ask(path, keyFileBody(ui, path, plain))).body;
}

function keyFileBody({ wordKey }: WebUi, path: string, plain: object = {}): object {
  return sealRequest(path, { ...plain, sealedKey: KEY_FILE }, { passphrase: PASSWORD }, wordKey);
}

async function adminSignatures({ gateway }: User): Promise<number> {
  const { nextAdminSequence, waitingAdminTransactions = [] } = await gateway.api.charter();
  return nextAdminSequence + waitingAdminTransactions.length;
}
