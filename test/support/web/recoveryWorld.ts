/** Runs the web UI of a data directory that may be empty at first, and sends the requests for backups and restores. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { nodeVerifier } from "../../../agent/adapters/signer/nodeVerifier.ts";
import { openAdminKey } from "../../../agent/app/admin/sealedAdminKey.ts";
import { foundingOf } from "../../../agent/app/founding/founding.ts";
import { currentGridAdmin } from "../../../agent/app/founding/gridAdminSuccession.ts";
import { genesisPath } from "../../../agent/app/founding/ownGateway.ts";
import { agentSource } from "../../../agent/app/ledger/source.ts";
import { readOwnStreet } from "../../../agent/config/stored/directoryFiles.ts";
import { openCode, phoneKey } from "../../../agent/ui/backup/sealedCode.ts";
import type { RestoreView } from "../../../agent/web/recovery/recoveryViews.ts";
import { eventually } from "../base/until.ts";
import { agentClient } from "../commands/agentClient.ts";
import { fakeBench } from "../fakes/fakeBench.ts";
import { identityOf } from "../storage/realDisk.ts";
import { Browser } from "./accessWorld.ts";
import { Board, optionsOf } from "./foundingStreet.ts";
import { householdIn, OWN_CODE, type PageOverrides, type PageWorld, withPage } from "./pageWorld.ts";

const PIECE_BYTES = 1_048_576;

/** Only the meter scan is fake. It finds nothing, on the given serial ports. */
export async function withGatewayPage(
  directory: string,
  { ports = [], nowMs = Date.now, ...overrides }: PageOverrides & { readonly ports?: readonly string[] },
  use: (page: PageWorld) => Promise<void>,
): Promise<void> {
  await mkdir(directory, { recursive: true });
  const api = agentClient(join(directory, "agent.sock"));
  const genesisFile = genesisPath(directory);
  const street = () => readOwnStreet({ genesisFile, dataDirectory: directory }, nodeVerifier().verify);
  const openAdmin = async (sealed: Uint8Array, passphrase: string) =>
    currentGridAdmin(identityOf(await openAdminKey(sealed, passphrase)), (await street()).genesis, api);
  const modules = {
    nowMs,
    founding: foundingOf(optionsOf(directory, new Board())),
    bench: { ...fakeBench(), ports: async () => ports },
    household: householdIn(directory, { street, nowMs, isInStreet: () => existsSync(genesisFile) }),
    prices: { agent: () => api, street, openAdmin },
    accounts: { agent: () => api, storedAdmin: () => Promise.reject(new Error("no keys are stored")) },
    site: {
      ledger: agentSource(api),
      street,
      disconnections: async () => [],
      genesisFile: () => readFile(genesisFile),
    },
  };
  return withPage({ directory, ...modules, ...overrides }, use);
}

/** Opens a setup session. A request that fails returns its error code. */
export async function installerAt(url: string) {
  const browser = new Browser();
  assert.is(await browser.send(url, "session", { code: OWN_CODE }), null);
  const get = async (route = "") => (await browser.ask(url, `recovery${route}`)).body;
  const post = async (route: string, secrets: Record<string, string>, plain: object = {}) =>
    (
      await browser.ask(
        url,
        `recovery/${route}`,
        await browser.sealed(url, `recovery/${route}`, secrets, plain),
      )
    ).body;
  const fetchRoute = (route: string, body?: Uint8Array) =>
    fetch(`${url}/page/v1/recovery/${route}`, {
      headers: browser.headers(url),
      ...(body && { method: "POST", body: Uint8Array.from(body) }),
    });
  const sendPiece = async (piece: Uint8Array, at: number, size: number): Promise<string | undefined> =>
    (await (await fetchRoute(`restore/upload?at=${at}&size=${size}`, piece)).json()).code;
  const showCode = async (code: string, isKept = false): Promise<string | undefined> =>
    (await post("code/shown", {}, { codeStart: code.slice(0, 4), isKept }))?.code;
  const ended = async (answer: { readonly code?: string }): Promise<RestoreView> => {
    if (answer.code !== undefined) return { kind: "failed", code: answer.code };
    await eventually(
      "the job has ended",
      async () => !["opening", "restoring"].includes((await get("/restore")).kind),
    );
    return get("/restore");
  };
  return {
    browser,
    get,
    post,
    fetchRoute,
    sendPiece,
    showCode,
    async backUp(secrets: Record<string, string> = {}) {
      const offer = await post("backup", secrets, { phoneKey });
      assert.is(offer.code, undefined);
      const file = Buffer.from(await (await fetchRoute(`backup/${offer.ticket}`)).arrayBuffer());
      const code = openCode(offer.sealedCode)!;
      assert.is(await showCode(code), undefined);
      return { file, code, isFull: offer.isFull as boolean };
    },
    async open(file: Uint8Array, passphrase: string): Promise<RestoreView> {
      for (let at = 0; at < file.length; at += PIECE_BYTES) {
        const code = await sendPiece(file.subarray(at, at + PIECE_BYTES), at, file.length);
        if (code !== undefined) return { kind: "failed", code };
      }
      return ended(await post("restore/open", { passphrase }));
    },
    async restore(opened: RestoreView, ports?: readonly string[]): Promise<RestoreView> {
      if (opened.kind !== "opened") throw new Error(`the backup is not open: ${JSON.stringify(opened)}`);
      const { id, lines } = opened.preview;
      return ended(await post("restore/start", {}, { id, ports: ports ?? lines.map(({ port }) => port) }));
    },
  };
}

/** Returns the secrets of a key whose ledger key is given. */
export function keysWith(ledger: Uint8Array) {
  return { ledger, transport: Uint8Array.from(randomBytes(32)), records: Uint8Array.from(randomBytes(32)) };
}
