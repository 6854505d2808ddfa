/** The table of what administrators and households do. A new kind of transaction also needs a label in labels.ts. */

import { dirname } from "node:path";
import { paymentReference } from "../../../agent/app/accounts/paymentReference.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import { SINCE } from "../../../agent/core/membership/contracts.ts";
import { chainIdOf } from "../../../agent/core/membership/genesis.ts";
import { AUTOMATIC_ROUTE } from "../../../agent/core/membership/invitationCode.ts";
import { changeConnection } from "./connection.ts";
import type { Draw } from "./draw.ts";
import type { AdminGateway } from "./gateway.ts";
import { ADDRESS, writeHome } from "./homes.ts";
import { dayAt } from "./labels.ts";
import { type Model, noticeFor, type Told, toldBy } from "./model.ts";
import type { Tell } from "./scenario.ts";
import type { Street, StreetPlan } from "./street.ts";
import { approveMeter, nameSpare, replaceGateway } from "./upkeep.ts";
import type { WebUi } from "./webUi.ts";

/** What the users keep for later operations. */
export type Papers = {
  readonly payments: { readonly account: string; readonly amount: number; readonly sequence: unknown }[];
  readonly bankFiles: { readonly csv: string; readonly labels: readonly string[] }[];
  /** The names in a site's list of meters. */
  readonly flats: string[];
  readonly signedFiles: { readonly path: string; readonly label: string }[];
};

/** What all users of a run share. */
export type Setting = {
  readonly street: Street;
  readonly plan: StreetPlan;
  /** The web UIs by the names of their gateways. */
  readonly uis: ReadonlyMap<string, WebUi>;
  readonly draw: Draw;
  readonly model: Model;
  readonly papers: Papers;
  readonly tell: Tell;
};

/** A user at a running gateway. `ui` is null if the gateway has no web UI. */
export type User = Setting & { readonly gateway: AdminGateway; readonly ui: WebUi | null };

export type Operation = {
  readonly name: string;
  readonly weight: number;
  /** Returns null, without changing anything, if the operation does not apply now. */
  readonly run: (user: User) => Promise<Told | null>;
};

/** Add new rows at the end, because recorded seeds use only the rows that existed when they failed. */
export const OPERATIONS: readonly Operation[] = [
  { name: "payment", weight: 10, run: pay },
  { name: "payment in the web UI", weight: 4, run: payInWebUi },
  { name: "reversal", weight: 4, run: reverse },
  { name: "bank import", weight: 2, run: importBankFile },
  { name: "bank import in the web UI", weight: 2, run: importInWebUi },
  { name: "repeated bank import", weight: 2, run: importAgain },
  { name: "issue", weight: 4, run: issue },
  { name: "prices", weight: 4, run: setPrices },
  { name: "prices in the web UI", weight: 4, run: setPricesInWebUi },
  { name: "offline signing", weight: 4, run: signOffline },
  { name: "submit", weight: 2, run: submit },
  { name: "admission", weight: 3, run: admit },
  { name: "invitation", weight: 2, run: inviteAndJoin },
  { name: "revocation", weight: 2, run: revoke },
  { name: "critical member", weight: 3, run: setCritical },
  { name: "upgrade", weight: 1, run: upgrade },
  { name: "ballot", weight: 3, run: castBallot },
  { name: "bid", weight: 3, run: bid },
  { name: "proposal", weight: 3, run: propose },
  { name: "vote", weight: 6, run: vote },
  { name: "signing again", weight: 4, run: (user) => signAgain({ ...user, ui: null }) },
  { name: "signing again, in the web UI if there is one", weight: 4, run: signAgain },
  { name: "dismissal", weight: 1, run: (user) => dismiss({ ...user, ui: null }) },
  { name: "dismissal, in the web UI if there is one", weight: 2, run: dismiss },
  {
    name: "withdrawal",
    weight: 2,
    run: async ({ gateway }) => toldBy(await gateway.edso("changes withdraw")),
  },
  { name: "handover of the accounts", weight: 4, run: takeOver },
  { name: "repeated bank import", weight: 4, run: importAgain },
  { name: "approval of a meter", weight: 5, run: approveMeter },
  { name: "spare key", weight: 2, run: nameSpare },
  { name: "replacement of a gateway", weight: 4, run: replaceGateway },
  { name: "connection to a region", weight: 3, run: (user) => changeConnection({ ...user, ui: null }) },
  { name: "connection to a region, in the browser if possible", weight: 3, run: changeConnection },
];

async function pay(user: User) {
  const { name: account } = await anyMember(user);
  const amount = user.draw.unused();
  const run = await user.gateway.sign(`admin payment --account ${account} --paid-in ${amount} --reason dues`);
  if (run.exit === 0) user.papers.payments.push({ account, amount, sequence: run.json().sequence });
  return toldBy(run, `payment ${amount}`);
}

async function payInWebUi(user: User) {
  const amount = `${user.draw.unused()}`;
  const change = {
    kind: "payment",
    account: anyAccount(user),
    amount,
    direction: "in",
    date: dayAt(user.street.memory.clock.nowMs()),
  };
  return user.ui && { labels: [`payment ${amount}`], error: await user.ui.changeAccounts(change) };
}

async function reverse({ gateway, papers }: User) {
  const payment = papers.payments.pop();
  if (payment === undefined) return null;
  const { account, amount, sequence } = payment;
  const line = `admin payment --account ${account} --paid-out ${amount} --reverses ${sequence} --reason mistake`;
  return toldBy(await gateway.sign(line), `payment ${-amount}`);
}

async function importBankFile(user: User) {
  const { csv, labels } = newBankFile(user);
  return toldBy(await user.gateway.sign(`pay ${await user.street.write(csv)}`), ...labels);
}

async function importInWebUi(user: User) {
  if (user.ui === null) return null;
  const { csv, labels } = newBankFile(user);
  return { labels, error: await user.ui.importPayments(csv) };
}

async function importAgain({ street, gateway, papers }: User) {
  const file = papers.bankFiles.at(-1);
  if (file === undefined) return null;
  return {
    ...toldBy(await gateway.sign(`pay ${await street.write(file.csv)}`), ...file.labels),
    isRepeat: true,
  };
}

async function takeOver({ gateway, draw }: User) {
  const { rules } = await gateway.api.charter();
  if (rules.inForce.edition < SINCE.treasurer) return null;
  const { self } = await gateway.api.treasurer();
  const run = await gateway.sign(`street treasurer take-over${draw.chance(0.5) ? " --accept-loss" : ""}`);
  return /already the treasurer's|^Confirmed\./m.test(run.out) ? null : toldBy(run, `treasurer ${self}`);
}

async function issue(user: User) {
  const { name } = await anyMember(user);
  const amount = user.draw.unused();
  return toldBy(await user.gateway.sign(`admin issue --to ${name} --amount ${amount}`), `issue ${amount}`);
}

async function setPrices({ gateway, draw }: User) {
  const limit = draw.unused();
  const run = await gateway.sign(
    `tariff set --trade 0.${draw.whole(10, 30)} --credit-limit ${limit} --cancel-scheduled`,
  );
  return toldBy(run, `prices ${limit}`);
}

async function setPricesInWebUi({ ui, draw }: User) {
  const tariff = { trade: `0.${draw.whole(10, 30)}`, creditLimit: `${draw.unused()}` };
  return ui && { labels: [`prices ${tariff.creditLimit}`], error: await ui.changePrices(tariff) };
}

/** Signs a file with the next free number, and submits it at once or keeps it for later. */
async function signOffline(user: User) {
  const { street, gateway, draw, papers } = user;
  const { nextAdminSequence, waitingAdminTransactions = [] } = await gateway.api.charter();
  const amount = draw.unused();
  const path = street.newPath();
  const offline = `--genesis ${genesisPath(gateway.directory)} --sequence ${nextAdminSequence + waitingAdminTransactions.length}`;
  const run = await gateway.edso(
    `admin issue --to dep1 --amount ${amount} --admin-keys keys ${offline} --out ${path}`,
    null,
  );
  if (run.exit !== 0) return toldBy(run);
  papers.signedFiles.push({ path, label: `issue ${amount}` });
  return draw.chance(0.7) ? submit(user) : toldBy(run);
}

/** Submits the newest signed file, which may be outdated or may have been submitted before. */
async function submit({ gateway, papers, model }: User) {
  const file = papers.signedFiles.at(-1);
  if (file === undefined) return null;
  const isRepeat = model.listed.some(({ labels }) => labels.includes(file.label));
  return { ...toldBy(await gateway.edso(`submit ${file.path}`), file.label), isRepeat };
}

async function admit({ street, gateway, draw }: User) {
  const voter = draw.chance(0.2) ? street.newcomers.shift() : undefined;
  const name = voter ?? `guest${draw.unused()}`;
  const run = await gateway.sign(
    `admin admit ${await writeHome(street.root, name)}${voter ? "" : " --guest"}`,
  );
  if (voter !== undefined) await street.switchOn([voter]);
  return toldBy(run, `admit ${name}`);
}

async function inviteAndJoin({ street, gateway }: User) {
  const name = street.newcomers.shift();
  if (name === undefined) return null;
  const isAutomatic = street.newcomers.length % 2 === 0;
  const route = isAutomatic ? "" : ` --address ${ADDRESS}`;
  const invited = await gateway.edso(
    `street invite ${name}${route} --admin-key ${await street.write("key")}`,
  );
  if (invited.exit !== 0) return toldBy(invited);

  const home = dirname(await writeHome(street.root, name));
  const join = (flag = "") => gateway.edso(`street join ${invited.json().code}${flag}`, home);
  if (invited.json().ways.join() === AUTOMATIC_ROUTE && (await join()).exit === 0)
    throw new Error(`${name} has used automatic connections without its household's agreement`);
  const joined = await join(isAutomatic ? " --automatic" : "");
  await street.switchOn([name]);
  return toldBy(joined, `admit ${name}`);
}

async function revoke(user: User) {
  const { name, address } = await anyMember(user);
  if (user.street.admins.some((admin) => admin.name === name)) return null;
  return toldBy(await user.gateway.sign(`admin revoke ${name}`), `revoke ${address}`);
}

async function setCritical(user: User) {
  const { name, address } = await anyMember(user);
  const kind = user.draw.chance(0.7) ? "critical" : "ordinary";
  return toldBy(await user.gateway.sign(`admin ${kind} ${name}`), `${kind} ${address}`);
}

async function upgrade({ gateway, plan }: User) {
  const { rules } = await gateway.api.charter();
  if (!plan.mayUpgrade || rules.inForce.edition === rules.known) return null;
  return { ...toldBy(await gateway.sign("admin upgrade"), "upgrade"), isRepeat: true };
}

async function castBallot(user: User) {
  const { name, address } = await anyMember(user);
  return toldBy(await user.gateway.edso(`dso vote ${name}`), `ballot ${address}`);
}

async function bid({ gateway, draw }: User) {
  const cap = draw.unused();
  return toldBy(
    await gateway.edso(`bid ${draw.one(["buy", "sell"])} --limit 0.2 --cap ${cap}`),
    `bid ${cap}`,
  );
}

async function propose({ gateway, draw, plan }: User) {
  if (!plan.hasMemberVoting) return null;
  const credit = draw.unused();
  return toldBy(await gateway.edso(`vote propose bylaws --credit ${credit}`), `proposal ${credit}`);
}

async function vote({ gateway, draw, plan }: User) {
  const proposal = plan.hasMemberVoting ? draw.one((await gateway.api.votes()).open) : undefined;
  if (proposal === undefined) return null;
  return toldBy(
    await gateway.edso(`vote ${draw.chance(0.8) ? "yes" : "no"} ${proposal.number}`),
    `vote ${proposal.number}`,
  );
}

export async function signAgain({ gateway, ui, draw, model }: User, isAll = draw.chance(0.5)) {
  const offered = model.at(gateway.name).filter(({ view, isSeen }) => view.canSignAgain && !isSeen);
  const chosen = isAll ? offered : draw.some(offered);
  if (chosen.length === 0) return null;
  const seen = chosen.map(({ view }) => view.id);
  const error = ui
    ? await ui.signAgain(seen)
    : toldBy(await gateway.sign(`changes sign ${seen.join(" ")}`)).error;
  return { labels: chosen.flatMap(({ labels }) => labels), error, seen };
}

async function dismiss({ gateway, ui, draw, model }: User) {
  const unseen = model.at(gateway.name).filter((change) => noticeFor(change) !== null);
  const seen = (draw.chance(0.5) ? unseen : draw.some(unseen)).map(({ view }) => view.id);
  if (seen.length === 0) return null;
  const error = ui
    ? await ui.dismiss(seen)
    : toldBy(await gateway.edso(`changes dismiss ${seen.join(" ")}`)).error;
  return { labels: [], error, seen };
}

async function anyMember({ gateway, draw }: User) {
  const member = draw.one((await gateway.api.charter()).members);
  if (member === undefined) throw new Error("the street has no member");
  return member;
}

function anyAccount({ draw, plan }: User): string {
  return `${draw.whole(1, plan.founders)}`.padStart(4, "0");
}

function newBankFile(user: User): Papers["bankFiles"][number] {
  const { street, draw, papers } = user;
  const amounts = Array.from({ length: draw.whole(2, draw.chance(0.1) ? 60 : 10) }, draw.unused);
  const chainId = chainIdOf(street.memory.genesis.body);
  const rows = amounts.map(
    (amount) =>
      `${dayAt(street.memory.clock.nowMs())},${amount}.00,${paymentReference(chainId, anyAccount(user))}\n`,
  );
  const file = {
    csv: `date,amount,payment reference\n${rows.join("")}`,
    labels: amounts.map((amount) => `payment ${amount}`),
  };
  papers.bankFiles.push(file);
  return file;
}
