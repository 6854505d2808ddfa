/** Serves HTTPS, and keeps secrets off plain HTTP. OpenSSL makes the owner's certificates, and checks the gateway's. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { readFile, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { Hono } from "hono";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { isPrivate } from "../../../agent/web/clients.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { Browser, ownerCommand, PASSWORD } from "../../support/web/accessWorld.ts";
import { allRoutes } from "../../support/web/allRoutes.ts";
import { inClear, overTls } from "../../support/web/overNetwork.ts";
import { type PageWorld, withPage } from "../../support/web/pageWorld.ts";

/** Sets the password on loopback, signs in over HTTPS, and returns both. */
async function signIn(page: PageWorld) {
  const plain = new Browser();
  const code = await ownerCommand(page.directory, "code");
  await plain.send(page.url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
  const body = await plain.sealed(page.url, "owner/sign-in", { password: PASSWORD });
  const { cookie } = await overTls(page.url, "/page/v1/owner/sign-in", { body });
  assert.match(cookie, /^__Host-edso_owner.*Secure/);
  return { plain, cookie: cookie.split(";")[0] };
}

function openssl(directory: string, line: string): string {
  return execFileSync("openssl", line.split(" "), { cwd: directory, encoding: "utf8", stdio: "pipe" });
}

if (hasPrograms("HTTPS", "openssl")) {
  test("the gateway's certificate is valid for its name, and stays the same across a restart", () =>
    withPage({}, async (page) => {
      const [first, second] = await Promise.all([
        overTls(page.url, "/healthz"),
        overTls(page.url, "/healthz"),
      ]);
      assert.equal([first.status, second.fingerprint256], [200, first.fingerprint256]);
      assert.is(await ownerCommand(page.directory, "certificate"), first.fingerprint256);
      const own = "owner/gateway.pem";
      assert.match(
        openssl(page.directory, `verify -check_ss_sig -purpose sslserver -CAfile ${own} ${own}`),
        "OK",
      );
      // Apple limits a certificate to 825 days unless it starts before July 2019.
      const shown = openssl(page.directory, `x509 -in ${own} -noout -text`);
      assert.match(shown, /Not Before: .* 2000 GMT.*prime256v1.*DNS:edso.local.*Server Authentication/s);
      const ca = await ownerCommand(page.directory, "certificate", "--pem");
      assert.is(ca, openssl(page.directory, `x509 -in ${own}`).trim());
      await withPage({ directory: page.directory }, async (again) =>
        assert.is((await overTls(again.url, "/", { ca })).status, 200),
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
      assert.is((await overTls(page.url, "/", { host })).status, 421);

      const [ca, key] = await Promise.all(
        ["own.crt", "own.key"].map((name) => readFile(join(directory, name), "utf8")),
      );
      const body = { pem: `${ca}${key}`.replaceAll("\n", "\r\n") };
      assert.is((await plain.ask(page.url, "https/certificate", body)).body.code, "PAGE_HTTPS_REQUIRED");
      assert.is((await overTls(page.url, "/page/v1/https/certificate", { body, cookie })).status, 200);
      assert.is((await overTls(page.url, "/", { host, ca: ca! })).status, 200);
      await ownerCommand(directory, "certificate", "--remove");
      assert.is((await overTls(page.url, "/", { host })).status, 421);
    }));
}

const rightOf = async (answer) => JSON.parse((await answer).text).right;
const KEYED = "/api/v1/household/now";

test("over plain HTTP, no action is accepted and a session opens nothing", () =>
  withPage({}, async (page) => {
    const { url } = page;
    const { plain } = await signIn(page);
    const { cookie } = plain.headers(url);
    for (const host of ["localhost", "127.0.0.1", "[::1]"])
      assert.is(await rightOf(inClear(url, "/page/v1/owner", { cookie, host })), "change", host);
    for (const host of ["edso.local", "192.168.1.20", "localhost.lan", "10.42.0.1"])
      assert.is(await rightOf(inClear(url, "/page/v1/owner", { cookie, host })), null, host);

    const actions = (await allRoutes(url)).filter((route) => route.startsWith("POST /page/"));
    assert.ok(actions.length > 50);
    for (const route of actions)
      assert.match(
        (await inClear(url, route.slice(5), { body: {}, cookie })).text,
        "PAGE_HTTPS_REQUIRED",
        route,
      );
    for (const path of ["/", "/healthz", "/street/v1/hello"])
      assert.is((await inClear(url, path)).status, 200);

    assert.is((await inClear(url, KEYED, { cookie })).status, 401);
    await plain.ask(url, "owner/choices", { isOpen: true });
    assert.is((await inClear(url, KEYED)).status, 200);
    assert.is(await rightOf(inClear(url, "/page/v1/owner", { cookie })), "look");
  }));

test("in the gateway's own Wi-Fi network, only the Wi-Fi screen and its sign-in work over plain HTTP", async () => {
  const app = new Hono().all("*", (context) => context.json(isPrivate(context)));
  const works = async (localAddress: string, route: string) =>
    (
      await app.request(`http://10.42.0.1/page/v1/${route}`, {}, { incoming: { socket: { localAddress } } })
    ).json();
  for (const route of ["wifi", "wifi/join", "session", "owner", "owner/sign-in"])
    assert.equal([await works("::ffff:10.42.0.1", route), await works("192.168.1.20", route)], [true, false]);
  for (const route of ["state", "owner/keys", "accounts/state", "recovery/backup"])
    assert.is(await works("10.42.0.1", route), false, route);
});

test("a key works over plain HTTP only while the owner allows that", () =>
  withPage({}, async (page) => {
    const { url, directory } = page;
    const { plain } = await signIn(page);
    const refusals = (key: string) =>
      Promise.all(
        [overTls, inClear].map(async (send) =>
          (await send(url, KEYED, { key })).text.includes("HTTPS_REQUIRED"),
        ),
      );
    for (const flags of [[], ["--street"], ["--light"], ["--device", "heater"]])
      assert.equal(await refusals(await ownerCommand(directory, "key", `key ${flags}`, ...flags)), [
        false,
        true,
      ]);

    const key = await ownerCommand(directory, "key", "display", "--allow-http");
    assert.is((await inClear(url, KEYED, { key })).status, 200);
    const { body } = await plain.ask(url, "owner/keys/http", { name: "display", allowsHttp: false });
    assert.not(body.keys.some(({ allowsHttp }) => allowsHttp));
    assert.equal(await refusals(key), [false, true]);
    await plain.ask(url, "owner/keys/http", { name: "display", allowsHttp: true });
    assert.is((await inClear(url, KEYED, { key })).status, 200);
    assert.match(await ownerCommand(directory, "log"), /https-required +display.*https-optional +display/s);
  }));

test("the keys of release 0.5.0 keep what they could do, and its sessions end", () =>
  withPage({}, async (page) => {
    const { url, directory } = page;
    const { cookie } = await signIn(page);
    const key = await ownerCommand(directory, "key", "display");
    const rewrite = async (name: string, change: (text: string) => string) =>
      writeFile(
        join(directory, "owner", name),
        change(await readFile(join(directory, "owner", name), "utf8")),
      );

    await rewrite("choices.json", (text) =>
      text.replace(',"allowsHttp":false', "").replace("{", '{"requiresHttps":true,'),
    );
    assert.is((await inClear(url, KEYED, { key })).status, 403);
    await rewrite("choices.json", (text) => text.replace('"requiresHttps":true', '"requiresHttps":false'));
    assert.is((await inClear(url, KEYED, { key })).status, 200);
    await ownerCommand(directory, "key", "later");
    const { keys } = JSON.parse((await overTls(url, "/page/v1/owner", { cookie })).text);
    assert.equal(
      keys.map(({ allowsHttp }) => allowsHttp),
      [true, false],
    );

    await rewrite("sessions.json", (text) => text.replaceAll(',"isPrivate":true', ""));
    assert.is(await rightOf(overTls(url, "/page/v1/owner", { cookie })), null);
  }));

test("a silent connection, a broken handshake and an unwritable certificate disturb neither the server nor its stop", () =>
  withPage({}, async (page) => {
    const open = () =>
      connect(page.server.port, "127.0.0.1")
        .on("error", () => {})
        .resume();
    open();
    await writeFile(join(page.directory, "owner"), "");
    const first = await overTls(page.url, "/");
    const second = await overTls(page.url, "/");
    assert.equal([first.status, second.fingerprint256], [200, first.fingerprint256]);
    await rm(join(page.directory, "owner"));
    open().write("\x16");
    await once(open().end("\x16 is not a handshake"), "close");
    assert.is((await overTls(page.url, "/healthz")).status, 200);
  }));

test.run();
