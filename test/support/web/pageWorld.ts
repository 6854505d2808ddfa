/** Runs the web UI's server over real HTTP on loopback, with real keys, fake meters and a fake founding. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { networkApi } from "../../../agent/adapters/http/networkApi.ts";
import { followStatus } from "../../../agent/adapters/http/statusStream.ts";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { outboundHere } from "../../../agent/composition/outboundJobs.ts";
import { ownerPages } from "../../../agent/composition/pages/ownerPages.ts";
import { recoveryModules } from "../../../agent/composition/pages/recovery.ts";
import { loadReach } from "../../../agent/config/settings/partialLoad.ts";
import { setAutomatic } from "../../../agent/config/settings/setAutomatic.ts";
import { setOpenPort } from "../../../agent/config/settings/setOpenPort.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import type { ShortCode } from "../../../agent/core/membership/shortCode.ts";
import { TotalsFiles } from "../../../agent/history/totals/totalsFiles.ts";
import type { Logger } from "../../../agent/ports/logger.ts";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import { readListedBills } from "../../../agent/web/bills/readOwnBills.ts";
import {
  type HouseholdDependencies,
  type HouseholdModules,
  householdModules,
} from "../../../agent/web/householdModules.ts";
import type { PageModules } from "../../../agent/web/pageModules.ts";
import { type PageOptions, PageServer } from "../../../agent/web/pageServer.ts";
import { agentClient } from "../commands/agentClient.ts";
import { fakeBench } from "../fakes/fakeBench.ts";
import { FakeFounding } from "../fakes/fakeFounding.ts";
import { REAL_DISK } from "../storage/realDisk.ts";

export const OWN_CODE = "K7QM2X9F" as ShortCode;
const nobodyInvites = () => Promise.reject(new Error("no invitation was expected"));
const QUIET: Logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/** A running web UI and its dependencies. */
export type PageWorld = {
  readonly url: string;
  readonly directory: string;
  readonly founding: FakeFounding;
  readonly server: PageServer;
  /** Sends a request as the web UI would, and returns its status and body. */
  ask(path: string, asked?: unknown, headers?: Record<string, string>): Promise<PageAnswer>;
  /** Returns a request's body, with the secrets encrypted for that request. */
  sealed(path: string, secrets: Record<string, string>, plain?: object): Promise<object>;
  /** Sends a request that has secrets. */
  send(
    path: string,
    secrets: Record<string, string>,
    plain?: object,
    headers?: Record<string, string>,
  ): Promise<PageAnswer>;
  /** Returns the cookie that the browser would keep. */
  cookie(): string;
  /** Enters the code, so that later requests have a session. */
  signIn(): Promise<void>;
};

export type PageAnswer = {
  readonly status: number;
  readonly headers: Headers;
  // biome-ignore lint/suspicious/noExplicitAny: each test knows what it asked for
  readonly body: any;
};

export type PageOverrides = Partial<PageModules> & {
  readonly options?: Partial<PageOptions>;
  /** The directory of an earlier run. It is not removed. */
  readonly directory?: string;
  /** The default is the system time, which a real browser or agent also has. */
  readonly nowMs?: () => number;
};

/** Runs `act` with a running web UI. */
export async function withPage(
  overrides: PageOverrides,
  act: (world: PageWorld) => Promise<void>,
): Promise<void> {
  const { options, directory: kept, nowMs = Date.now, ...modules } = overrides;
  const directory = kept ?? (await mkdtemp(join(tmpdir(), "edso-page-")));
  const founding = (modules.founding as FakeFounding | undefined) ?? new FakeFounding(directory);
  const server = await PageServer.start(
    { place: { kind: "own", port: 0, address: "127.0.0.1" }, idleMs: null, ...options },
    { ...madeUp(directory, founding, nowMs), ...modules },
  );
  const browser = browserAt(`http://127.0.0.1:${server.port}`);
  const signIn = async () => void (await browser.send("/page/v1/session", { code: OWN_CODE }));
  try {
    await act({ ...browser, directory, founding, server, signIn });
  } finally {
    await server.stop();
    if (kept === undefined) await rm(directory, { recursive: true });
  }
}

/** Sends requests to a web UI, and keeps its cookie. */
export function browserAt(url: string): Pick<PageWorld, "url" | "ask" | "sealed" | "send" | "cookie"> {
  let cookie = "";
  const ask = async (path: string, asked?: unknown, headers: Record<string, string> = {}) => {
    const sent = { origin: url, cookie, "content-type": "application/json", ...headers };
    const init = asked === undefined ? {} : { method: "POST", body: JSON.stringify(asked) };
    const response = await fetch(`${url}${path}`, { ...init, headers: sent });
    cookie = response.headers.get("set-cookie")?.split(";", 1)[0] ?? cookie;
    const text = await response.text();
    const isJson = response.headers.get("content-type")?.startsWith("application/json") === true;
    return { status: response.status, headers: response.headers, body: isJson ? JSON.parse(text) : text };
  };
  const sealed: PageWorld["sealed"] = async (path, secrets, plain = {}) =>
    sealRequest(path, plain, secrets, (await ask("/page/v1/owner")).body.wordKey);
  const send: PageWorld["send"] = async (path, secrets, plain, headers) =>
    ask(path, await sealed(path, secrets, plain), headers);
  return { url, ask, sealed, send, cookie: () => cookie };
}

/** Returns the household's services for a gateway whose agent, if it runs, listens at `agent.sock` in the directory. */
export function householdIn(
  directory: string,
  ground: Partial<HouseholdDependencies> = {},
): HouseholdModules {
  const version = "0.1.0";
  const socket = join(directory, "agent.sock");
  return householdModules({
    nowMs: Date.now,
    totals: new TotalsFiles(directory),
    bills: async (keys) => readListedBills(directory, keys),
    agent: agentClient(socket),
    followStatus: (signal) => followStatus(socket, signal),
    files: new OwnerFiles(directory, randomBytes),
    street: () => Promise.reject(new Error("no genesis")),
    isInStreet: () => ground.street !== undefined,
    serve: (household) => networkApi({ version, household, socketPath: () => socket }),
    ...ground,
  });
}

function madeUp(directory: string, founding: FakeFounding, nowMs: () => number): PageModules {
  const config = join(directory, "edso.yaml");
  const place = { dataDirectory: directory, configFile: null, isService: false };
  return {
    ...ownerPages(place),
    outbound: outboundHere(place),
    dataDirectory: directory,
    household: householdIn(directory, { nowMs }),
    site: {} as PageModules["site"],
    prices: {} as PageModules["prices"],
    accounts: {} as PageModules["accounts"],
    hostname: "edso",
    proxy: null,
    addresses: () => ["192.168.1.20"],
    clock: {
      nowMs,
      isSet: async () => true,
      step: async () => "synchronised",
      confirm: async () => {},
    },
    openPort: {
      get: () => existsSync(config) && loadReach(config, {}).openPort,
      set: (isAllowed) => setOpenPort(config, isAllowed),
    },
    setAutomatic: (isOn) => setAutomatic(config, isOn),
    bench: fakeBench(),
    gateway: { ...REAL_DISK, verify: nodeVerifier().verify },
    definitions: { definitions: ["eastron-sdm120", "eastron-sdm630"] },
    founding,
    invitations: { invite: nobodyInvites, join: nobodyInvites },
    street: async (request, remote) => Response.json({ path: new URL(request.url).pathname, remote }),
    outstanding: async () => 0,
    claimCode: async () => OWN_CODE,
    agentState: async () => null,
    logger: QUIET,
  };
}

/** Returns the real outbound jobs of a data directory, which run in this process. */
export function outboundIn(dataDirectory: string) {
  return outboundHere({ dataDirectory, configFile: null });
}

/** Returns the real dependencies of the routes for backups and keys. */
export function recoveryIn(dataDirectory: string): ReturnType<typeof recoveryModules> {
  return recoveryModules({ dataDirectory, configFile: null, isService: false });
}
