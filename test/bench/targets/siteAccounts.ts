/** Measures how long the manager and the tenants of a site wait for their accounts. */
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { SUMMARIES_DIRECTORY } from "../../../agent/config/stored/siteFiles.ts";
import { readTenants } from "../../../agent/config/stored/tenantsFile.ts";
import { accountNumbered } from "../../../agent/core/market/siteAccount.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { Browser, PASSWORD } from "../../support/web/accessWorld.ts";
import { type SiteAge, withKeptSite } from "../agedLedger/keptSite.ts";
import { SERVICE_ENV, timedNode, withAgent } from "../agedLedger/processes.ts";
import { cpuMsOf } from "../street/costs.ts";
import { median } from "../timing.ts";
import { type Figure, type Run, ratioFigure, type Size } from "./figure.ts";
import { onSmallMachine } from "./smallMachine.ts";

type Role = "tenant" | "manager";
/** A site whose agent is running. */
type Site = { readonly program: string; readonly data: string; readonly agent: EdsoProcess };
/** The CPU time of one view, in the web UI and in the agent. */
type Cost = { readonly pageMs: number; readonly agentMs: number };

const SITES: Record<Size, Record<"month" | "year", SiteAge>> = {
  whole: { month: { flats: 60, days: 33 }, year: { flats: 60, days: 365 } },
  quick: { month: { flats: 8, days: 33, isHourly: true }, year: { flats: 8, days: 240, isHourly: true } },
  smoke: { month: { flats: 2, days: 2, isHourly: true }, year: { flats: 2, days: 4, isHourly: true } },
};
const ROUNDS = { whole: 3, quick: 2, smoke: 1 };
const LATER_REQUESTS = 5;
const ROUTES = { tenant: "site/accounts/1", manager: "site/accounts" };
const DAY_MS = 86_400_000;

/** The summaries are removed before the agent starts, so only those exist that the program writes by itself. */
export function measureFirstVisit(run: Run): Promise<readonly Figure[]> {
  return withKeptSite(SITES[run.size].month, run, async (data) => {
    await rm(join(data, SUMMARIES_DIRECTORY), { recursive: true });
    return withRunningSite(run, data, async (site) => {
      const visit = async () => {
        const { pageMs, agentMs } = await withVisitor(site, "manager", (look) => look());
        return pageMs + agentMs;
      };
      const first = await visit();
      const later = await repeated(ROUNDS[run.size], visit);
      const what =
        "CPU time of the first visit to a site's accounts after a month, relative to a later visit";
      return [ratioFigure("first-visit", [what, first, median(later), 2])];
    });
  });
}

/** Only the web UI is counted. The agent serves the same blocks at any age, which would bring the ratio nearer to 1. */
export async function measureTenant(run: Run): Promise<readonly Figure[]> {
  const { month, year } = SITES[run.size];
  const young = await pageCosts(month, run);
  const old = await pageCosts(year, run);
  const pages = { tenant: "a tenant's page", manager: "a site's overview" };
  const requests = { first: "the first request for", later: "a later request for" };
  return (["tenant", "manager"] as const).flatMap((role) =>
    (["first", "later"] as const).map((when) => {
      const what = `CPU time of ${requests[when]} ${pages[role]} after a year, relative to a month`;
      return ratioFigure("tenant", [what, old[role][when], young[role][when], 2]);
    }),
  );
}

function pageCosts(age: SiteAge, run: Run) {
  return withKeptSite(age, run, async (data) => {
    // The calendar year that has most of the history, which in January is not the one that the page opens with.
    const days = (await readdir(join(data, SUMMARIES_DIRECTORY))).map((name) => Number.parseInt(name, 10));
    const middleMs = (median(days) * DAY_MS) / (age.isHourly ? 24 : 96);
    const query = `?period=${new Date(middleMs).getUTCFullYear()}`;
    return withRunningSite(run, data, async (site) => {
      const costs = async (role: Role) => {
        const visits = await repeated(ROUNDS[run.size], () =>
          withVisitor(site, role, (look) =>
            repeated(1 + LATER_REQUESTS, async () => (await look(query)).pageMs),
          ),
        );
        return {
          first: median(visits.map(([ms]) => ms!)),
          later: median(visits.flatMap((all) => all.slice(1))),
        };
      };
      return { tenant: await costs("tenant"), manager: await costs("manager") };
    });
  });
}

/** Starts the agent, lets it do what it does without being asked, and gives the manager a password. */
function withRunningSite<Result>(
  { program }: Run,
  data: string,
  use: (site: Site) => Promise<Result>,
): Promise<Result> {
  return withAgent([program], data, async (agent) => {
    await agent.logged("agent.started");
    const { output: help } = await timedNode(program, "site", "accounts", "--help");
    if (help.includes("--summary-job")) await summariesOf(agent);
    // The first request loads the agent's API, which is no part of any visit.
    await timedNode(program, "ledger", "show", "--data", data);
    const code = (await timedNode(program, "owner", "code", "--data", data)).output.trim();
    const site = { program, data, agent };
    await withPage(site, (_, url) =>
      sendSecrets(new Browser(), url, "owner/claim", { code, password: PASSWORD }, { isOpen: false }),
    );
    return use(site);
  });
}

async function summariesOf(agent: EdsoProcess): Promise<void> {
  const failed = agent.logged("summaries.not-updated", 3);
  const { event, why } = await Promise.any([agent.logged("summaries.updated"), failed]);
  if (event !== "summaries.updated") throw new Error(`the agent has written no summaries: ${why}`);
}

/** Signs in to a new web UI, as after its idle exit. `look` repeats a request until the view is complete. */
function withVisitor<Result>(
  site: Site,
  role: Role,
  use: (look: (query?: string) => Promise<Cost>) => Promise<Result>,
): Promise<Result> {
  return withPage(site, async (page, url) => {
    const browser = new Browser();
    const code = (await readTenants(site.data))[accountNumbered(1)]?.code ?? "";
    if (role === "tenant")
      await sendSecrets(browser, url, "site/sign-in", { password: code }, { account: "1" });
    else await sendSecrets(browser, url, "owner/sign-in", { password: PASSWORD });
    return use(async (query = "") => {
      const pageMs = cpuMsOf(page.pid);
      const agentMs = cpuMsOf(site.agent.pid);
      let answer = await browser.ask(url, ROUTES[role] + query);
      while ("readPercent" in answer.body) answer = await browser.ask(url, ROUTES[role] + query);
      if (answer.status !== 200 || answer.body.parts.length === 0)
        throw new Error(`the ${role} sees no energy: ${JSON.stringify(answer.body)}`);
      return { pageMs: cpuMsOf(page.pid) - pageMs, agentMs: cpuMsOf(site.agent.pid) - agentMs };
    });
  });
}

async function withPage<Result>(
  { program, data }: Site,
  use: (page: EdsoProcess, url: string) => Promise<Result>,
): Promise<Result> {
  const [port] = await freePorts(1);
  const page = new EdsoProcess(["page", "--data", data, "--address", "127.0.0.1", "--port", `${port}`], {
    command: onSmallMachine([process.execPath, program]),
    env: SERVICE_ENV,
  });
  try {
    await page.logged("page.listening");
    return await use(page, `http://127.0.0.1:${port}`);
  } finally {
    await page.stop();
  }
}

async function sendSecrets(
  browser: Browser,
  url: string,
  route: string,
  secrets: Record<string, string>,
  plain = {},
) {
  const refusal = await browser.send(url, route, secrets, plain);
  if (refusal !== null) throw new Error(`${route} has failed with ${refusal}`);
}

async function repeated<Result>(count: number, act: () => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  while (results.length < count) results.push(await act());
  return results;
}
