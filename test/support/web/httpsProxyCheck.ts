/** Uses a web UI through a TLS proxy on loopback, as several clients with different addresses would. */
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { type IncomingMessage, request as plainRequest } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import * as assert from "uvu/assert";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { freePorts } from "../base/freePorts.ts";
import { type PageWorld, withPage } from "./pageWorld.ts";

/** Where a proxy must listen and forward to, and the files of its certificate. */
export type ProxyPlan = Readonly<
  Record<"port" | "pagePort", number> & Record<"directory" | "cert" | "key", string>
>;
/** Starts a proxy, and returns the function that stops it. */
export type StartProxy = (plan: ProxyPlan) => Promise<() => Promise<void>>;

type Sent = { readonly from: string; readonly body?: unknown; readonly headers?: Record<string, string> };
type Send = (path: string, sent: Sent) => Promise<IncomingMessage>;

const HOST = "energy.example.org";
const PASSWORD = "teapot violin harbour";
const OWNER = "127.0.0.2";
const STRANGER = "127.0.0.3";

/** Checks sign-in, cookies, streams, lockouts and refusals behind the proxy. */
export async function checkHttpsProxy(startProxy: StartProxy): Promise<void> {
  const [port = 0] = await freePorts(1);
  const origin = `https://${HOST}:${port}`;
  await withPage({ proxy: { origin, address: null } }, async (world) => {
    const { directory } = world;
    const cert = join(directory, "fullchain.pem");
    const key = join(directory, "privkey.pem");
    const newKey = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", key];
    const subject = ["-subj", `/CN=${HOST}`, "-addext", `subjectAltName=DNS:${HOST}`];
    execFileSync("openssl", ["req", "-x509", ...newKey, ...subject, "-out", cert], { stdio: "ignore" });
    const stop = await startProxy({ port, pagePort: world.server.port, directory, cert, key });
    const send: Send = async (path, { from, body, headers }) => {
      const usual = { host: `${HOST}:${port}`, origin, "content-type": "application/json" };
      const asked = request({
        host: "127.0.0.1",
        port,
        path,
        servername: HOST,
        ca: readFileSync(cert),
        agent: false,
        localAddress: from,
        method: body === undefined ? "GET" : "POST",
        headers: { ...usual, ...headers },
      });
      return (await once(asked.end(body === undefined ? undefined : JSON.stringify(body)), "response"))[0];
    };
    try {
      await checkSignIn(world, send);
      await checkLockouts(world, send);
      await checkWithoutProxy(world);
    } finally {
      await stop();
    }
  });
}

async function checkSignIn(world: PageWorld, send: Send): Promise<void> {
  const code = await new OwnerFiles(world.directory, randomBytes).newCode();
  const body = await world.sealed("/page/v1/owner/claim", { code, password: PASSWORD }, { isOpen: true });
  for (const origin of ["https://evil.example", `http://${HOST}`, world.url])
    assert.is(await statusOf(send("/page/v1/owner/claim", { from: OWNER, body, headers: { origin } })), 403);
  const claimed = (await send("/page/v1/owner/claim", { from: OWNER, body })).resume();
  const [cookie = ""] = claimed.headers["set-cookie"] ?? [];
  assert.match(
    cookie,
    /^__Host-edso_owner\d*=[^;]+; Max-Age=\d+; Path=\/; HttpOnly; Secure; SameSite=Strict$/,
  );
  const signedIn = { from: OWNER, headers: { cookie: cookie.split(";")[0] ?? "" } };
  const stream = await send("/api/v1/household/events", signedIn);
  assert.match(String((await once(stream, "data"))[0]), /^data: /);
  stream.destroy();
  const { visits } = (await json(await send("/page/v1/owner", signedIn))) as {
    visits: { address: string }[];
  };
  assert.is(visits[0]?.address, OWNER);
  assert.is((await world.ask("/api/v1/household/now")).status, 200);
  assert.is(await statusOf(send("/api/v1/household/now", { from: STRANGER })), 401);
  const asLocal = { from: STRANGER, headers: { host: "localhost" } };
  assert.is(await statusOf(send("/api/v1/household/now", asLocal)), 401);
}

async function checkLockouts(world: PageWorld, send: Send): Promise<void> {
  const enter = async (from: string, code: string, forged: string) => {
    const body = await world.sealed("/page/v1/session", { code });
    return statusOf(send("/page/v1/session", { from, body, headers: { "x-forwarded-for": forged } }));
  };
  for (const [guess, status] of [401, 401, 401, 401, 429].entries())
    assert.is(await enter(STRANGER, "AAAAAAAA", `192.0.2.${guess}`), status);
  assert.is(await enter(STRANGER, "K7QM2X9F", OWNER), 429);
  assert.is(await enter(OWNER, "K7QM2X9F", STRANGER), 200);
  const local = await world.send("/page/v1/session", { code: "K7QM2X9F" });
  assert.match(local.headers.get("set-cookie") ?? "", /^edso_session=(?!.*Secure)/);
}

/** Only the proxy's address may forward, and the routes for other gateways are not for its clients. */
async function checkWithoutProxy({ server }: PageWorld): Promise<void> {
  const get = async (path: string, localAddress: string, host = HOST) => {
    const headers = { host, "x-forwarded-for": "192.0.2.1" };
    const asked = plainRequest({
      host: "127.0.0.1",
      port: server.port,
      path,
      localAddress,
      headers,
      agent: false,
    });
    return statusOf(once(asked.end(), "response").then(([response]) => response));
  };
  assert.equal([await get("/", "127.0.0.1"), await get("/", STRANGER)], [200, 421]);
  assert.is(await get("/", "127.0.0.1", "evil.example"), 421);
  assert.is(await get("/api/v1/household/now", STRANGER, "192.168.1.2"), 421);
  assert.is(await get("/street/v1/hello", "127.0.0.1"), 403);
}

async function statusOf(response: Promise<IncomingMessage>): Promise<number | undefined> {
  return (await response).resume().statusCode;
}
