/** Serves HTTPS beside HTTP. OpenSSL makes the owner's certificates, and checks the gateway's. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFile, rm, writeFile } from "node:fs/promises";
import { get } from "node:http";
import { request } from "node:https";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { TLSSocket } from "node:tls";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { Browser, ownerCommand, PASSWORD } from "../../support/web/accessWorld.ts";
import { type PageWorld, withPage } from "../../support/web/pageWorld.ts";

type Asked = {
  readonly body?: object;
  readonly cookie?: string;
  readonly host?: string;
  readonly ca?: string;
};

/** Sends a request over a new TLS connection. With `ca`, it verifies the certificate as a browser would. */
async function overTls(
  { server: { port } }: PageWorld,
  path: string,
  { body, cookie = "", host = "edso.local", ca }: Asked = {},
) {
  const headers = {
    host: `${host}:${port}`,
    origin: `https://${host}:${port}`,
    cookie,
    "content-type": "application/json",
  };
  const trust = ca === undefined ? { rejectUnauthorized: false } : { ca };
  const sent = request({
    host: "127.0.0.1",
    servername: host,
    port,
    path,
    headers,
    agent: false,
    method: body ? "POST" : "GET",
    ...trust,
  });
  const [response] = await once(sent.end(body && JSON.stringify(body)), "response");
  const { fingerprint256 } = (response.socket as TLSSocket).getPeerCertificate();
  return {
    status: response.statusCode,
    fingerprint256,
    cookie: response.headers["set-cookie"]?.[0],
    text: await text(response),
  };
}

/** Sets the password over HTTP, signs in over HTTPS, and returns both. */
async function signIn(page: PageWorld) {
  const plain = new Browser();
  const code = await ownerCommand(page.directory, "code");
  await plain.send(page.url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
  const body = await plain.sealed(page.url, "owner/sign-in", { password: PASSWORD });
  const { cookie } = await overTls(page, "/page/v1/owner/sign-in", { body });
  assert.match(cookie, /^__Host-edso_owner.*Secure/);
  return { plain, cookie: cookie.split(";")[0] };
}

function openssl(directory: string, line: string): string {
  return execFileSync("openssl", line.split(" "), { cwd: directory, encoding: "utf8", stdio: "pipe" });
}

if (hasPrograms("HTTPS", "openssl")) {
  test("the gateway's certificate is valid for its name, and stays the same across a restart", () =>
    withPage({}, async (page) => {
      const [first, second] = await Promise.all([overTls(page, "/healthz"), overTls(page, "/healthz")]);
      assert.equal([first.status, second.fingerprint256], [200, first.fingerprint256]);
      assert.is(await ownerCommand(page.directory, "certificate"), first.fingerprint256);
      const own = "owner/gateway.pem";
      assert.match(
        openssl(page.directory, `verify -check_ss_sig -purpose sslserver -CAfile ${own} ${own}`),
        "OK",
      );
      const ca = openssl(page.directory, `x509 -in ${own}`);
      await withPage({ directory: page.directory }, async (again) =>
        assert.is((await overTls(again, "/", { ca })).status, 200),
      );
    }));

  test("the owner's certificate applies at once and opens its name, and unfit files change nothing", () =>
    withPage({}, async (page) => {
      const { directory } = page;
      const { plain, cookie } = await signIn(page);
      const host = "energy.example.org";
      const create = `req -x509 -newkey rsa:2048 -nodes -subj /CN=${host} -addext subjectAltName=DNS:${host}`;
      for (const name of ["own", "other"])
        openssl(directory, `${create} -keyout ${name}.key -out ${name}.crt`);
      openssl(directory, "x509 -in own.crt -signkey own.key -days -1 -out old.crt");
      openssl(directory, "pkcs8 -topk8 -in own.key -passout pass:secret -out locked.key");
      const install = (...names: string[]) =>
        ownerCommand(directory, "certificate", ...names.map((name) => join(directory, name)));
      assert.match(await install("own.crt", "other.key"), /belongs to the key.*OWNER_CERTIFICATE_INVALID/s);
      assert.match(await install("own.crt", "locked.key"), "has a passphrase");
      assert.match(await install("old.crt", "own.key"), "expired on");
      openssl(directory, `${create.replace("2048", "512")} -keyout weak.key -out weak.crt`);
      assert.match(await install("weak.crt", "weak.key"), /key\s+too\s+small/);
      assert.is((await overTls(page, "/", { host })).status, 421);

      const [ca, key] = await Promise.all(
        ["own.crt", "own.key"].map((name) => readFile(join(directory, name), "utf8")),
      );
      const body = { pem: `${ca}${key}`.replaceAll("\n", "\r\n") };
      assert.is((await plain.ask(page.url, "https/certificate", body)).body.code, "PAGE_HTTPS_REQUIRED");
      assert.is((await overTls(page, "/page/v1/https/certificate", { body, cookie })).status, 200);
      assert.is((await overTls(page, "/", { host, ca: ca! })).status, 200);
      await ownerCommand(directory, "certificate", "--remove");
      assert.is((await overTls(page, "/", { host })).status, 421);
    }));
}

test("once HTTPS is required, HTTP only leads there, and its sessions have ended", () =>
  withPage({}, async (page) => {
    const { url, directory } = page;
    const { plain, cookie } = await signIn(page);
    const plainStatus = async (path: string) =>
      (await once(get(url + path, { agent: false }), "response"))[0].resume();
    assert.is(
      (await overTls(page, "/page/v1/https/require", { body: { isRequired: true }, cookie })).status,
      200,
    );
    assert.is((await plainStatus("/site")).headers.location, `${url.replace("http", "https")}/site`);
    const statuses = await Promise.all(
      ["/api/v1/status", "/metrics", "/page/v1/owner", "/healthz", "/street/v1/hello"].map(plainStatus),
    );
    assert.equal(
      statuses.map(({ statusCode }) => statusCode),
      [403, 403, 403, 200, 200],
    );
    const rightOf = async (sent: string) =>
      JSON.parse((await overTls(page, "/page/v1/owner", { cookie: sent })).text).right;
    assert.equal(
      [await rightOf(cookie), await rightOf(`__Host-${plain.headers(url).cookie}`)],
      ["change", null],
    );
    await ownerCommand(directory, "reset");
    assert.is((await plainStatus("/")).statusCode, 200);
  }));

test("a silent connection, a broken handshake and an unwritable certificate disturb neither HTTP nor the stop", () =>
  withPage({}, async (page) => {
    const open = () =>
      connect(page.server.port, "127.0.0.1")
        .on("error", () => {})
        .resume();
    open();
    await writeFile(join(page.directory, "owner"), "");
    assert.is(await overTls(page, "/").catch(({ code }) => code), "ECONNRESET");
    assert.is((await page.ask("/healthz")).status, 200);
    await rm(join(page.directory, "owner"));
    open().write("\x16");
    await once(open().end("\x16 is not a handshake"), "close");
    assert.is((await overTls(page, "/healthz")).status, 200);
  }));

test.run();
