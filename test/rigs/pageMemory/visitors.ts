/** The requests of the rig `page-memory`. Any unexpected status ends the run. */
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import * as assert from "uvu/assert";
import { Browser, PASSWORD } from "../../support/web/accessWorld.ts";

const HOUSEHOLD = "/api/v1/household";
const DASHBOARD = ["/", "/page.js", "/style.css", "/setup.css", `${HOUSEHOLD}/now`, `${HOUSEHOLD}/prices`];
const SCREENS = ["owner", "owner/access", "settings", "bills", "changes", "prices", "admin/homes"];
const OCCASIONAL = [...SCREENS.map((name) => `/page/v1/${name}`), "/metrics", "/manual/index.html"];
const DEVICES = 7;
const ADDRESSES = 8;
const DAY = 96;
/** More periods than the web UI caches. */
const PERIODS = 5_100;
const PERIODS_PER_REQUEST = 30;

export class Visitors {
  /** The number of responses with each status, without those of sign-ins and accounts jobs. */
  readonly statuses: Record<number, number> = {};
  readonly #url: string;
  readonly #browser = new Browser();

  constructor(url: string) {
    this.#url = url;
  }

  async claim(code: string): Promise<void> {
    const secrets = { code, password: PASSWORD };
    assert.is(await this.#browser.send(this.#url, "owner/claim", secrets, { isOpen: false }), null);
  }

  events(): Promise<IncomingMessage> {
    return this.#open(`${HOUSEHOLD}/events`);
  }

  /** Sends 50 requests, and sometimes signs in or opens the accounts. `end` is the first unsettled interval. */
  async visit(turn: number, end: number): Promise<void> {
    if (turn % 50 === 0) await this.#signInAndOut();
    if (turn % 50 === 0) await this.#runJob(turn % 100 === 0 ? "state" : "findings");
    await Promise.all(Array.from({ length: DEVICES }, () => this.#openDashboard()));
    await this.#readHistory(end);
    const stream = await this.events();
    await once(stream, "data");
    stream.destroy();
    await this.#read(`${HOUSEHOLD}/forecast`);
    await this.#read(OCCASIONAL[turn % OCCASIONAL.length]!);
    await this.#read(`/missing-${turn}`, 404);
    if (turn % 2 === 0) await this.#read(`${HOUSEHOLD}/sums?edges=x${turn}`, 400);
    else await this.#read(`${HOUSEHOLD}/now`, 401, new Browser());
  }

  /** Fills the caches of sums and blocks with the same entries each time, so that samples can be compared. */
  async fillCaches(from: number, to: number): Promise<void> {
    for (let first = from - PERIODS; first < from; first += PERIODS_PER_REQUEST)
      await this.#read(sumsPath(first, PERIODS_PER_REQUEST, 1));
    for (let isComplete = false; !isComplete;)
      ({ isComplete } = JSON.parse(await this.#read(`${HOUSEHOLD}/street?from=${from}&to=${to}`)));
  }

  async #openDashboard(): Promise<void> {
    for (const path of DASHBOARD) await this.#read(path);
  }

  async #readHistory(end: number): Promise<void> {
    for (const call of ["street", "lines"])
      await this.#read(`${HOUSEHOLD}/${call}?from=${end - randomInt(2, 8)}&to=${end}`);
    await this.#read(sumsPath(end - randomInt(2 * DAY), 4, randomInt(1, 5)));
  }

  async #signInAndOut(): Promise<void> {
    const guest = new Browser();
    assert.is(await guest.send(this.#url, "owner/sign-in", { password: PASSWORD }), null);
    // Too many sessions would end the oldest, which holds the open event stream.
    assert.is((await guest.ask(this.#url, "owner/sign-out", {})).status, 200);
  }

  async #runJob(name: string): Promise<void> {
    let { body } = await this.#browser.ask(this.#url, `accounts/${name}?language=de`, {});
    while (body.kind === "running")
      ({ body } = await this.#browser.ask(this.#url, `accounts/jobs/${body.id}`));
    assert.is(body.kind, "done", JSON.stringify(body));
  }

  async #read(path: string, status?: number, browser?: Browser): Promise<string> {
    return text(await this.#open(path, status, browser));
  }

  async #open(path: string, status = 200, browser = this.#browser): Promise<IncomingMessage> {
    const headers = { ...browser.headers(this.#url), "accept-encoding": "gzip" };
    const localAddress = `127.0.0.${2 + randomInt(ADDRESSES)}`;
    const [response] = await once(get(this.#url + path, { headers, localAddress }), "response");
    if (response.statusCode !== status)
      throw new Error(`${path}: ${response.statusCode} ${await text(response)}`);
    this.statuses[status] = (this.statuses[status] ?? 0) + 1;
    return response;
  }
}

function sumsPath(first: number, periods: number, intervals: number): string {
  return `${HOUSEHOLD}/sums?edges=${Array.from({ length: periods + 1 }, (_, at) => first + at * intervals)}`;
}
