/** Measures how long the web UI answers nobody while the manager of a site downloads a month's bills. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { DAY_MS } from "../../../agent/core/units.ts";
import { laterDate } from "../../../agent/input/calendar.ts";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import { freePorts } from "../../support/base/freePorts.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { streetAt } from "../../support/storage/streetAt.ts";
import { type SiteAge, withKeptSite } from "../agedLedger/keptSite.ts";
import { SERVICE_ENV, timedNode, withAgent } from "../agedLedger/processes.ts";
import { cpuMsOf } from "../street/costs.ts";
import { type Figure, type Run, ratioFigure, type Size } from "./figure.ts";
import { onSmallMachine } from "./smallMachine.ts";

type Days = { readonly from: string; readonly to: string };

const SITES: Record<Size, SiteAge> = {
  whole: { flats: 60, days: 33 },
  quick: { flats: 24, days: 2 },
  smoke: { flats: 2, days: 2, isHourly: true },
};
const FILES = {
  zip: { name: "the ZIP file", mark: /%PDF-/g },
  pdf: { name: "one PDF", mark: /\/Type \/Page\n/g },
};
const PASSWORD = "teapot violin harbour moss";
const VISIT_EVERY_MS = 30;
const MAX_LOOKS = 60;
const LEADS_MS = [15_000, 100_000, 400_000];

export function measureBills(run: Run): Promise<readonly Figure[]> {
  const { program } = run;
  const age = SITES[run.size];
  return withKeptSite(age, run, async (data) => {
    const { firstInterval, intervalMs } = (await streetAt(data)).genesis;
    const from = new Date(firstInterval * intervalMs + DAY_MS).toISOString().slice(0, 10);
    const days = { from, to: laterDate(from, Math.min(30, age.days - 1)) };
    // The agent's clock is set to shortly before an interval's end. If the bills miss that block, they get more time.
    const firstEndMs = Math.ceil(Date.now() / intervalMs) * intervalMs;
    for (const [attempt, leadMs] of LEADS_MS.entries()) {
      const dueMs = Date.now() + leadMs;
      const offsetMs = firstEndMs + (attempt + 1) * intervalMs - dueMs;
      const clock = `const { now } = Date; Date.now = () => now() + ${offsetMs};`;
      const later = ["--import", `data:text/javascript,${encodeURIComponent(clock)}`, program];
      const figures = await withAgent(later, data, async (agent) => {
        await agent.logged("agent.started");
        // The first request loads the agent's API. On a busy machine a command gives up on that, and is run again.
        await signBills(program, data, days).catch(() => signBills(program, data, days));
        if (Date.now() > dueMs) return null;
        await sleep(Math.max(0, dueMs - Date.now()));
        return silences(program, data, days, age);
      });
      if (figures !== null) return figures;
    }
    throw new Error("the bills were not signed in time");
  });
}

async function silences(program: string, data: string, days: Days, { flats }: SiteAge): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const [kind, { name, mark }] of Object.entries(FILES)) {
    const { file, silenceMs, startMs } = await download(program, data, { kind, days });
    if ((file.match(mark)?.length ?? 0) < flats) throw new Error(`${name} lacks bills`);
    const what = `longest silence of the web UI while it writes ${name} of a site's bills, relative to its start`;
    figures.push(ratioFigure("bills", [what, silenceMs, startMs, 1]));
  }
  return figures;
}

/** Ends the command once it waits for the block. */
async function signBills(program: string, data: string, { from, to }: Days): Promise<void> {
  const words = ["bill", "--all", "--from", from, "--to", to, "--yes", "--data", data];
  const child = spawn(process.execPath, [program, ...words, "--out", join(data, "..", "bills")], {
    env: SERVICE_ENV,
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (bytes) => {
      output += bytes;
      if (output.includes("waiting up to")) child.kill("SIGKILL");
    });
  const [code] = await once(child, "close");
  if (code !== null && code !== 0) throw new Error(`edso bill has failed: ${output.slice(-1_000)}`);
}

/** Starts a web UI that has not loaded the code for PDFs, and downloads a file while a visitor keeps asking. */
async function download(
  program: string,
  data: string,
  asked: { readonly kind: string; readonly days: Days },
) {
  const [port] = await freePorts(1);
  const url = `http://127.0.0.1:${port}`;
  const page = new EdsoProcess(["page", "--data", data, "--address", "127.0.0.1", "--port", `${port}`], {
    command: onSmallMachine([process.execPath, program]),
    env: SERVICE_ENV,
  });
  let cookie = "";
  const send = async (route: string, body?: object) => {
    const headers = { origin: url, cookie, "content-type": "application/json" };
    const sent = body && { method: "POST", body: JSON.stringify(body) };
    const answer = await fetch(`${url}/page/v1/${route}`, { headers, ...sent });
    if (!answer.ok) throw new Error(`${route} has failed: ${await answer.text()}`);
    cookie = answer.headers.get("set-cookie")?.split(";", 1)[0] ?? cookie;
    return Buffer.from(await answer.arrayBuffer()).toString("latin1");
  };
  const job = async (name: string, body: object) => {
    let view = JSON.parse(await send(`accounts/${name}`, body));
    while (view.kind === "running") view = JSON.parse(await send(`accounts/jobs/${view.id}`));
    return view;
  };
  try {
    await page.logged("page.listening");
    const { wordKey } = JSON.parse(await send("owner"));
    const startMs = cpuMsOf(page.pid);
    const sendSecrets = (route: string, secrets: Record<string, string>, plain = {}) =>
      send(route, sealRequest(`/page/v1/${route}`, plain, secrets, wordKey));
    if (asked.kind === "zip") {
      const [code] = (await timedNode(program, "owner", "code", "--data", data)).output.split(/\s/);
      await sendSecrets("owner/claim", { code, password: PASSWORD }, { isOpen: false });
    } else await sendSecrets("owner/sign-in", { password: PASSWORD });
    // The accounts are on the screen before the manager downloads anything.
    for (let tries = 0; !/"waiting":0\b/.test(JSON.stringify(await job("state", {}))); await sleep(1_000))
      if (++tries > MAX_LOOKS) throw new Error("the bills have reached no block");
    const written = job("download", asked);
    const silenceMs = await longestSilenceMs(page.pid, url, written);
    const { kind, id, refusal } = await written;
    if (kind !== "done") throw new Error(`the download has failed: ${JSON.stringify(refusal)}`);
    return { file: await send(`accounts/files/${id}`), silenceMs, startMs };
  } finally {
    await page.stop();
  }
}

/** Returns the most CPU time that the main thread uses between two answers to `/healthz` until the work has ended. */
async function longestSilenceMs(pid: number, url: string, work: Promise<unknown>): Promise<number> {
  const mainThreadMs = () => Number.parseInt(readFileSync(`/proc/${pid}/schedstat`, "latin1"), 10) / 1e6;
  let hasEnded = false;
  let lastMs = mainThreadMs();
  let longestMs = 0;
  void Promise.allSettled([work]).then(() => {
    hasEnded = true;
  });
  while (!hasEnded) {
    await sleep(VISIT_EVERY_MS);
    // A server that has been silent for seconds closes its idle connections, so each visit has its own.
    await (await fetch(`${url}/healthz`, { headers: { connection: "close" } })).arrayBuffer();
    const nowMs = mainThreadMs();
    [lastMs, longestMs] = [nowMs, Math.max(longestMs, nowMs - lastMs)];
  }
  return longestMs;
}
