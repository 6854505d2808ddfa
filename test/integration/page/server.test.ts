/**
 * Tests the setup wizard's server over real HTTP: who gets in, what it refuses, and that each step works from any phone
 * and after a restart.
 */

import { EventEmitter, once } from "node:events";
import { existsSync } from "node:fs";
import { readFile, stat, writeFile } from "node:fs/promises";
import { request } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { loadConfig } from "../../../agent/config/settings/load.ts";
import { fromHex, toHex } from "../../../agent/core/bytes.ts";
import { passphraseKeyOf } from "../../../agent/core/membership/sealedPassphrase.ts";
import type { MeterKey } from "../../../agent/ports/commissioning.ts";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import { PageStore } from "../../../agent/web/pageStore.ts";
import { telegramFailure } from "../../../drivers/telegram/telegramAdvice.ts";
import { failsWith } from "../../support/base/failure.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { fakeBench, TWO_METERS } from "../../support/fakes/fakeBench.ts";
import { FakeFounding, fakeHome } from "../../support/fakes/fakeFounding.ts";
import { REAL_DISK } from "../../support/storage/realDisk.ts";
import { OWN_CODE, type PageWorld, withPage } from "../../support/web/pageWorld.ts";

const API = "/page/v1";
const TERMS = { microgridId: "lindenstrasse", mode: "grid-tied" };

const PASSPHRASE = "teapot violin harbour moss";

const test = suite("the page's server");

test("a visitor without a session sees the wizard but no data of the gateway", () =>
  withPage({}, async ({ ask }) => {
    assert.match(
      (await ask("/")).body,
      /<noscript>.*This page needs JavaScript.*braucht JavaScript.*<\/noscript>/s,
    );
    assert.is((await ask(`${API}/state`)).body, null);
    for (const action of ["scan", "household", "street/terms", "street/begin", "street/key/saved"]) {
      const { status, body } = await ask(`${API}/${action}`, {});
      assert.equal([status, body.code], [401, "PAGE_NO_SESSION"], action);
    }
    assert.is((await ask(`${API}/street/key`)).status, 401);
  }));

test("the setup code opens a session that no script can read, and five wrong codes lock out all but signed-in phones", () =>
  withPage({}, async ({ ask, send, sealed, signIn, url }) => {
    const { headers } = await send(`${API}/session`, { code: "k7qm-2x9f" });
    assert.match(headers.get("set-cookie") ?? "", /HttpOnly; SameSite=Strict$/);
    const stranger = async (code: string) =>
      fetch(`${url}${API}/session`, {
        method: "POST",
        headers: { origin: url, "content-type": "application/json" },
        body: JSON.stringify(await sealed(`${API}/session`, { code })),
      });
    for (let tries = 0; tries < 4; tries++) assert.is((await stranger("AAAAAAAA")).status, 401);
    const closed = await stranger("AAAAAAAA");
    assert.equal([closed.status, closed.headers.get("retry-after")], [429, "60"]);
    assert.is((await stranger(OWN_CODE)).status, 429);
    assert.is((await ask(`${API}/state`)).body.place.kind, "new");
    await signIn();
    assert.is((await ask(`${API}/state`)).body.place.kind, "new", "the old session stays");
  }));

test("other origins, other host names, forms, and bodies that are too long are refused", () =>
  withPage({}, async ({ ask, signIn, url }) => {
    await signIn();
    const asked = { sweep: "short" };
    const cases = [
      [{ origin: "http://evil.example" }, asked, 403, "PAGE_FOREIGN_ORIGIN"],
      [{ origin: "null" }, asked, 403, "PAGE_FOREIGN_ORIGIN"],
      [{ "content-type": "text/plain" }, asked, 415, "PAGE_NOT_JSON"],
      [{}, { sweep: "x".repeat(40_000) }, 413, "PAGE_TOO_LONG"],
      [{}, { sweep: "all" }, 400, "PAGE_BAD_REQUEST"],
      [{}, { ...asked, more: 1 }, 400, "PAGE_BAD_REQUEST"],
    ] as const;
    for (const [headers, body, status, code] of cases) {
      const answer = await ask(`${API}/scan`, body, headers);
      assert.equal([answer.status, answer.body.code], [status, code]);
    }
    assert.match(
      (await ask(`${API}/scan`, { sweep: "x".repeat(40_000) })).body.message,
      "at most 32768 bytes",
    );
    assert.is(await statusAs(url, "evil.example"), 421);
    assert.is(await statusAs(url, "edso.local"), 200);
    assert.is((await ask(`${API}/state`)).body.scan.kind, "idle");
  }));

test("a body that is sent in chunks is read and limited like any other", () =>
  withPage({}, async ({ url }) => {
    const statusOf = async (text: string, isChunked: boolean) => {
      const body = isChunked ? new Blob([text]).stream() : text;
      const asked = {
        method: "POST",
        headers: { "content-type": "application/json", origin: url },
        body,
        duplex: "half",
      };
      return (await fetch(`${url}${API}/session`, asked)).status;
    };
    for (const [text, status] of [
      ["{}", 400],
      ["x".repeat(40_000), 413],
    ] as const)
      assert.equal([await statusOf(text, true), await statusOf(text, false)], [status, status]);
  }));

test("neighbours' requests are forwarded unread with their source address, and browsers' requests are not", () =>
  withPage({}, async ({ url }) => {
    const ask = (headers: Record<string, string>) =>
      fetch(`${url}/street/v1/hello`, { method: "POST", headers });
    assert.equal(await (await ask({})).json(), { path: "/street/v1/hello", remote: "127.0.0.1" });
    assert.is((await ask({ origin: "http://evil.example" })).status, 403);
  }));

test("the browser is told to run and load only the gateway's files, and to cache only the program", () =>
  withPage({}, async ({ ask }) => {
    const { headers, body } = await ask("/");
    const policy = headers.get("content-security-policy") ?? "";
    assert.match(policy, /^default-src 'none'; script-src 'self'; style-src 'self';/);
    assert.not.match(policy, "unsafe");
    assert.not.match(
      body,
      /<script(?! type="module" src="\/page\.js">)|<style|style=|https?:\/\/(?!www\.w3\.org\/2000\/svg)/,
    );
    const again = await ask("/", undefined, { "if-none-match": headers.get("etag") ?? "" });
    assert.is(again.status, 304);
    assert.is((await ask(`${API}/state`)).headers.get("cache-control"), "no-store");
  }));

test("the chosen meters become a household, and a second phone sees the result", () =>
  withPage({}, async (world) => {
    const { ask, directory } = world;
    await world.signIn();
    const asked = await foundMeters(world);
    assert.is((await ask(`${API}/household`, asked)).body.place.name, "haus-5");
    const { lines, name } = loadConfig(join(directory, "edso.yaml"), {});
    assert.is(name, "haus-5");
    assert.is(lines[0]?.port, "/dev/ttyUSB0");
    assert.equal(
      lines[0]?.meters.map(({ role, serial, invert }) => [role, serial, invert]),
      [
        ["generation", "20239784", false],
        ["consumption", "20239881", true],
      ],
    );
    const late = await ask(`${API}/household`, { ...asked, name: "other" });
    assert.equal([late.status, late.body.code], [409, "PAGE_METERS_CHANGED"]);
  }));

test("until it joins a street, a household can be changed and keeps its keys", () =>
  withPage({}, async (world) => {
    const { ask, directory, founding } = world;
    await world.signIn();
    await ask(`${API}/household`, await foundMeters(world));
    const key = await ledgerKey(directory);
    const changed = { ...(await foundMeters(world)), name: "haus-6" };
    assert.is((await ask(`${API}/household`, changed)).status, 200);
    assert.is(loadConfig(join(directory, "edso.yaml"), {}).name, "haus-6");
    assert.is(await ledgerKey(directory), key);
    const { name, member } = (await ask(`${API}/state`)).body.place;
    const taken = { microgridId: "street", founder: "haus-7", code: "K7QM-2X9F" };
    founding.place = { kind: "confirmed", name, member, ...taken };
    for (const [action, asked] of [["household", changed] as const, ["scan", { sweep: "short" }] as const])
      assert.is((await ask(`${API}/${action}`, asked)).body.code, "PAGE_NOT_NOW");
  }));

test("a household that a power cut left half created is finished with the existing keys", () =>
  withTemporaryDirectory(async (directory) => {
    await REAL_DISK.createKeys(join(directory, "keys"));
    const key = await ledgerKey(directory);
    await writeFile(join(directory, "enrolment.cbor"), "half");
    await withPage({ directory }, async (world) => {
      await world.signIn();
      assert.is((await world.ask(`${API}/household`, await foundMeters(world))).status, 200);
      assert.is(await ledgerKey(directory), key);
    });
  }));

test("meters that share a bus but differ in speed are refused, and nothing is created", () => {
  const [solar, home] = TWO_METERS;
  if (solar === undefined || home === undefined) throw new Error("unreachable");
  const even = { ...home, settings: { ...home.settings, parity: "even" as const } };
  return withPage({ bench: fakeBench([solar, even]) }, async (world) => {
    await world.signIn();
    const { status, body } = await world.ask(`${API}/household`, await foundMeters(world));
    assert.equal([status, body.code], [409, "PAGE_METERS_UNLIKE"]);
    assert.not(existsSync(join(world.directory, "edso.yaml")));
  });
});

test("a founder's decisions, sessions and the encrypted key survive a restart, until the key is confirmed as saved", () =>
  withTemporaryDirectory(async (directory) => {
    const founding = new FakeFounding(directory);
    founding.homes = [fakeHome("haus-7", "AAAA-BBBB")];
    let cookie = "";
    await withPage({ directory, founding }, async (world) => {
      const { ask } = world;
      await world.signIn();
      await ask(`${API}/household`, await foundMeters(world));
      assert.is(
        (await world.send(`${API}/street/confirm`, { code: "AAAABBBB" }, { name: "haus-7" })).status,
        409,
      );
      cookie = world.cookie();
      await ask(`${API}/street/terms`, TERMS);
    });
    await withPage({ directory, founding }, async ({ ask, send }) => {
      const headers = { cookie };
      assert.equal((await ask(`${API}/state`, undefined, headers)).body.terms, TERMS);
      const wrong = await send(`${API}/street/confirm`, { code: "BBBBAAAA" }, { name: "haus-7" }, headers);
      assert.is(wrong.body.code, "FOUNDING_CODE_WRONG");
      await send(`${API}/street/confirm`, { code: "AAAABBBB" }, { name: "haus-7" }, headers);
      const wordKey = fromHex((await ask(`${API}/state`, undefined, headers)).body.wordKey);
      const old = await ask(
        `${API}/street/begin`,
        sealRequest(`${API}/street/begin`, {}, { passphrase: PASSPHRASE }, toHex(passphraseKeyOf(wordKey))),
        headers,
      );
      assert.is(old.body.code, "PAGE_STARTED_ANEW");
      await send(`${API}/street/begin`, { passphrase: PASSPHRASE }, {}, headers);
    });
    await withPage({ directory, founding }, async ({ ask }) => {
      const headers = { cookie };
      assert.ok((await ask(`${API}/state`, undefined, headers)).body.hasUnsavedKey);
      const file = await ask(`${API}/street/key`, undefined, headers);
      assert.is(file.headers.get("content-disposition"), 'attachment; filename="lindenstrasse-key.edso"');
      assert.is(file.body, `sealed with ${PASSPHRASE}`);
      const saved = async (body: object) => (await ask(`${API}/street/key/saved`, body, headers)).body;
      for (const body of [{ sealedKey: "" }, { sealedKey: btoa(file.body.slice(0, -1)) }])
        assert.is((await saved(body)).code, "PAGE_KEY_NOT_SAVED");
      const again = await ask(`${API}/street/key`, undefined, headers);
      assert.is((await saved({ sealedKey: btoa(again.body) })).hasUnsavedKey, false);
      assert.is((await ask(`${API}/street/key`, undefined, headers)).status, 404);
    });
  }));

test("renaming the street drops the homes that were added under the first name", () =>
  withPage({}, async (world) => {
    const { ask, founding } = world;
    founding.homes = [fakeHome("haus-7", "AAAA-BBBB")];
    await world.signIn();
    await ask(`${API}/household`, await foundMeters(world));
    await ask(`${API}/street/terms`, TERMS);
    await world.send(`${API}/street/confirm`, { code: "AAAABBBB" }, { name: "haus-7" });
    const confirmed = async (terms: object) =>
      (await ask(`${API}/street/terms`, terms)).body.neighbours[0].isConfirmed;
    assert.ok(await confirmed({ ...TERMS, mode: "islanded" }));
    assert.not(await confirmed({ ...TERMS, microgridId: "other" }));
  }));

test("the idle server stops only in a street in which every home has its genesis", () =>
  withTemporaryDirectory(async (directory) => {
    const founding = new FakeFounding(directory);
    let waiting = 1;
    const asked: string[] = [];
    // Each check for idleness reads the gateway's place.
    const checks = new EventEmitter();
    const own = founding.own.bind(founding);
    founding.own = () => {
      checks.emit("check");
      return own();
    };
    /** Resolves once a check has begun and ended, which the start of the next one shows. */
    const checked = async () => {
      await once(checks, "check");
      await once(checks, "check");
      return "needed";
    };
    const outstanding = async () => {
      asked.push(founding.place.kind);
      return waiting;
    };
    await withPage({ directory, founding, outstanding, options: { idleMs: 20 } }, async ({ server }) => {
      const isIdle = server.idle.then(() => "idle");
      assert.is(await Promise.race([isIdle, checked()]), "needed");
      const member = { name: "haus-5", member: "meter1a" as never, microgridId: "street", members: [] };
      founding.place = { kind: "member", ...member, code: "3RWD-8HTN" };
      assert.is(await Promise.race([isIdle, checked()]), "needed");
      waiting = 0;
      assert.is(await isIdle, "idle");
      assert.equal([...new Set(asked)], ["member"]);
    });
  }));

test("an invalid address, a missing key and a folder that cannot be created each have their error code", () =>
  withPage({}, async ({ ask, signIn }) => {
    await signIn();
    assert.match(JSON.stringify(await ask("/page/v1/nothing")), "PAGE_NO_SUCH_ROUTE");
    assert.match(JSON.stringify(await ask("/page/v1/street/key")), "PAGE_NO_KEY");
    await failsWith(() => PageStore.open("/dev/null/page"), "PAGE_MEMORY_UNWRITABLE");
  }));

test("a meter's keys are tried, stored for the gateway alone, and never sent back or logged", () => {
  const first = "0f".repeat(16);
  const second = "a1".repeat(16);
  const found = { ...TWO_METERS[0]!, definitions: ["p1"], meterSerial: null, needsKey: true };
  const plain = fakeBench([found]);
  const read: typeof plain.read = async (meters) =>
    toHex((meters[0]!.key as MeterKey).encryption) === first
      ? plain.read(meters)
      : [telegramFailure("wrong-key", "", { expected: "p1", heard: null })];
  const told: unknown[] = [];
  const note = (...said: unknown[]) => void told.push(said);
  const logger = { debug: note, info: note, warn: note, error: note };
  const world = { bench: { ...plain, read }, definitions: { definitions: ["p1"] }, logger };
  return withPage(world, async ({ ask, signIn, directory }) => {
    await signIn();
    await ask(`${API}/scan`, { sweep: "short" });
    const { meters, wordKey } = (await ask(`${API}/state`)).body;
    const { id, key } = meters[0];
    const send = (keys: string) =>
      ask(`${API}/scan/key`, sealRequest(`${API}/scan/key`, { id }, { keys }, wordKey));
    const becomes = async (state: string) => {
      while ((await ask(`${API}/state`)).body.meters[0].key !== state) await sleep(200);
    };
    const chosen = { id, kind: "p1", serial: "1", role: "grid", fuel: null, invert: false };
    const save = () => ask(`${API}/household`, { name: "a", meters: [chosen] });
    assert.is(key, "missing");
    told.push(await send(`${first}0`), await send(`${second}\n`));
    await becomes("wrong");
    assert.match(JSON.stringify(told), "PAGE_METER_KEY");
    assert.is((await save()).body.code, "PAGE_METER_KEY");
    told.push(await send(`${first.toUpperCase().replace(/..../g, "$& ")}\n${second}`));
    await becomes("accepted");
    told.push(await ask(`${API}/state`), await save(), await readFile(join(directory, "edso.yaml"), "utf8"));
    const file = loadConfig(join(directory, "edso.yaml"), {}).lines[0]?.keyFile ?? "";
    assert.equal(
      [await readFile(file, "utf8"), (await stat(file)).mode & 0o777],
      [`${first}\n${second}\n`, 0o600],
    );
    assert.not.match(JSON.stringify(told), /0f0f0f|a1a1a1/i);
  });
});

test("a bare host is scanned at the factory ports and unit ids, and an address without a meter is reported", () => {
  const plain = fakeBench([{ ...TWO_METERS[0]!, unitId: 71 }]);
  const scan: typeof plain.scan = (options) =>
    options.port === "tcp://inverter:1502" ? plain.scan(options) : Promise.reject(new Error("refused"));
  return withPage({ bench: { ...plain, scan } }, async ({ ask, signIn }) => {
    await signIn();
    const after = async (port: string) => {
      await ask(`${API}/scan`, { sweep: "short", port });
      return (await ask(`${API}/state`)).body;
    };
    const [meter] = (await after("inverter")).meters;
    assert.equal([meter.port, meter.unitId], ["tcp://inverter:1502", 71]);
    const { scan: state, meters } = await after("other:8899");
    assert.equal([state.unanswered, meters.length], [{ address: "other:8899", isReachable: false }, 1]);
    assert.is(
      (await ask(`${API}/scan`, { sweep: "short", port: "http://x/status" })).body.code,
      "PAGE_METER_ADDRESS",
    );
  });
});

test.run();

function ledgerKey(directory: string): Promise<string> {
  return readFile(join(directory, "keys/ledger.key"), "utf8");
}

/** Returns what the installer would send: the solar meter as it is, and the household's meter inverted. */
async function foundMeters({ ask }: PageWorld): Promise<object> {
  await ask(`${API}/scan`, { sweep: "short" });
  const { meters, scan } = (await ask(`${API}/state`)).body;
  if (scan.kind !== "done")
    throw new Error(`the fake meters are found at once, and the scan is ${scan.kind}`);
  const [solar, home] = meters;
  const chosen = (meter: { id: string; serial: string; kinds: [{ id: string }] }) => ({
    id: meter.id,
    serial: meter.serial,
    kind: meter.kinds[0].id,
  });
  return {
    name: "haus-5",
    meters: [
      { ...chosen(solar), role: "generation", fuel: "solar", invert: false },
      { ...chosen(home), role: "consumption", fuel: null, invert: true },
    ],
  };
}

/** Sends a request with this Host header, which fetch does not allow. */
function statusAs(url: string, host: string): Promise<number | undefined> {
  return new Promise((resolve, reject) => {
    const asked = request(url, { headers: { host } }, (response) => {
      response.resume();
      resolve(response.statusCode);
    });
    asked.once("error", reject);
    asked.end();
  });
}
