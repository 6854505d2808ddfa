/** What a site's manager does. The first gateway has the meters, and the second is a witness. */
import { join } from "node:path";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { meteringPointIdOf } from "../../../agent/core/membership/meteringPoints.ts";
import { outageOfDay } from "./incidents.ts";
import { billLabel, dayAt } from "./labels.ts";
import { toldBy } from "./model.ts";
import { OPERATIONS, type Operation, type User } from "./operations.ts";

const DAY_MS = 86_400_000;
/** No random operation retires this flat. Its first tenant has the account 1, which receives all payments. */
const FIRST_FLAT = "flat0";

export const SITE_SETUP: readonly Operation["run"][] = [
  admitWitness,
  whileStopped((user) => importMeters(user, [FIRST_FLAT])),
  (user) => move({ ...user, ui: null }, FIRST_FLAT),
  // A later move on the same day replaces this tenancy. The account then exists only because it has a balance.
  book,
  ({ street }) => outageOfDay(street).then(() => null),
];

export const SITE_OPERATIONS: readonly Operation[] = [
  ...OPERATIONS.filter(({ name }) =>
    /web UI|bank import|prices|signing again|dismissal|withdrawal/.test(name),
  ),
  { name: "payment", weight: 6, run: book },
  { name: "payment while stopped", weight: 1, run: whileStopped(book) },
  { name: "move", weight: 4, run: (user) => move({ ...user, ui: null }) },
  { name: "move in the web UI", weight: 4, run: async (user) => user.ui && move(user) },
  { name: "move while stopped", weight: 1, run: whileStopped((user) => move({ ...user, ui: null })) },
  { name: "bills", weight: 4, run: bill },
  { name: "bills in the web UI", weight: 4, run: billInWebUi },
  { name: "bills while stopped", weight: 1, run: whileStopped(bill) },
  { name: "site import", weight: 6, run: whileStopped(changeMeters) },
  { name: "site import while running", weight: 1, run: changeMeters },
  { name: "site import and recovery", weight: 2, run: whileStopped(changeMetersAndRecover) },
  ...OPERATIONS.filter(({ name }) => name.startsWith("connection")),
];

export function whileStopped(run: Operation["run"]): Operation["run"] {
  return async (user) => {
    const { street, gateway } = user;
    gateway.powerFailure = null;
    await street.cutPower([gateway.name]);
    await street.pass(0.01);
    const told = await run(user);
    await street.switchOn([gateway.name]);
    return told;
  };
}

async function admitWitness({ street, gateway }: User) {
  const [, witness] = street.admins;
  if (witness === undefined) return null;
  const run = await gateway.sign(`admin admit ${join(witness.directory, "enrolment.cbor")} --guest`);
  await street.switchOn([witness.name]);
  return toldBy(run, `admit ${witness.name}`);
}

export async function book({ gateway, draw }: User) {
  const amount = draw.unused();
  return toldBy(await gateway.sign(`site book ${amount} --from cash --to 1`), `payment ${amount}`);
}

/** Moves a new tenant in yesterday, today or tomorrow. */
async function move(
  { street, gateway, ui, draw, papers }: User,
  flat = draw.one([FIRST_FLAT, ...papers.flats]),
) {
  const to = `${draw.unused()}`;
  const on = dayAt(street.memory.clock.nowMs() + draw.whole(-1, 1) * DAY_MS);
  if (ui === null) {
    const run = await gateway.sign(`site move ${flat} --to ${to} --on ${on}`);
    // The flat's enrolment may be waiting or refused.
    return flat !== FIRST_FLAT && run.error.includes("has no flat") ? null : toldBy(run, `move ${to}`);
  }
  const typed = { flat, to, on, name: "", address: "", register: "" };
  return { labels: [`move ${to}`], error: await ui.changeAccounts({ kind: "move", move: typed }) };
}

/** Issues the bills that a draft has shown. While the command waits for its block, time passes or the power fails. */
async function bill(user: User) {
  const { street, gateway, draw } = user;
  const { line, draft, labels } = await draftBills(user, anyBills(user));
  if (draft.exit !== 0) return toldBy(draft);
  if (labels.length === 0) return null;
  let hasWaited = false;
  const dso = async () => {
    if (hasWaited || draw.chance(0.5)) await street.cutPower([gateway.name]);
    hasWaited = true;
    await street.pass(2);
    return gateway.api.dso();
  };
  const run = await gateway.sign(`${line} --out ${street.newPath()}`, {
    agentClient: () => ({ ...gateway.api, dso }),
  });
  const told = toldBy(run, ...labels);
  // The command has acknowledged the bills once it waits, even if it cannot report their outcome.
  return hasWaited && /^(API_UNREACHABLE|BOOKS_BUSY|TRANSACTION_UNSETTLED)$/.test(`${told.error}`)
    ? { labels, error: null }
    : told;
}

async function billInWebUi(user: User) {
  if (user.ui === null) return null;
  const change = anyBills(user);
  const fresh = (await user.ui.reviewBills(change)).filter(({ standing }) => standing === "new");
  if (fresh.length === 0) return null;
  // The review does not show a bill's days, so the labels come from the command's draft.
  const { labels } = await draftBills(user, change);
  return { labels, error: await user.ui.changeAccounts(change) };
}

/** A run may also bill or correct other days than the requested one, so each label has its bill's own day. */
async function draftBills({ gateway }: User, { days, corrects }: ReturnType<typeof anyBills>) {
  const line = `bill --all --from ${days.from} --to ${days.to}${corrects ? " --correct" : ""}`;
  const draft = await gateway.edso(`${line} --draft`);
  const bills = draft.exit === 0 ? (draft.json() as BillsView).bills : [];
  const fresh = bills.filter(({ standing }) => standing === "new");
  return { line, draft, labels: fresh.map(({ bill }) => billLabel(bill, dayAt(bill.figures.fromMs))) };
}

function anyBills({ street, draw }: User) {
  const fromMs = street.memory.clock.nowMs() - (draw.chance(0.8) ? 1 : 2) * DAY_MS;
  return {
    kind: "bills",
    days: { from: dayAt(fromMs), to: dayAt(fromMs + DAY_MS) },
    corrects: draw.chance(0.7),
  };
}

/** Adds a flat, with or without the others in the list, and sometimes retires one that the user has seen enrolled. */
async function changeMeters(user: User) {
  const { street, gateway, draw, model, papers } = user;
  if (gateway !== street.admins[0]) return null;
  const added = `flat${draw.unused()}`;
  const [oldest] = papers.flats;
  const isEnrolled = model.listed.some(
    ({ labels, view }) => view.state === "applied" && labels.includes(`enrol ${oldest}`),
  );
  const retired = isEnrolled && draw.chance(0.5) ? oldest : undefined;
  const flats = [...papers.flats.filter((name) => name !== retired), added];
  const told = await importMeters(user, draw.chance(0.7) ? flats : [added], retired);
  if (told.error === null) papers.flats.splice(0, Infinity, ...flats);
  return told;
}

/** Recovers the site before or after an import, without starting the agent in between. */
async function changeMetersAndRecover(user: User) {
  const { street, gateway, draw } = user;
  if (gateway !== street.admins[0]) return null;
  const before = draw.chance(0.5) ? await changeMeters(user) : null;
  await street.beginEpoch([gateway.name], []);
  return before ?? changeMeters(user);
}

export async function importMeters({ street, gateway }: User, flats: readonly string[], retired?: string) {
  const rows = ["main", ...flats].map((name) =>
    name === "main"
      ? "main,main,sdm630,a,1,main"
      : `${name},flat,sdm120,a,${2 + (Number(name.slice(4)) % 240)},${name}`,
  );
  const list = await street.write(`name,kind,meter,line,unit,serial\n${rows.join("\n")}\n`);
  const run = await gateway.sign(`site import ${list} --no-compare${retired ? ` --retire ${retired}` : ""}`);
  const labels = [
    ...["main", ...flats].map((name) => `enrol ${name}`),
    ...(retired ? [`retire ${meteringPointIdOf(retired)}`] : []),
  ];
  const replaces = run.exit === 0 ? [...labels, ...(retired ? [`enrol ${retired}`] : [])] : [];
  return { ...toldBy(run, ...labels), isRepeat: true, replaces };
}
