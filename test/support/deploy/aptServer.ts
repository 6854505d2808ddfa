/** Creates signing keys for an APT repository, and serves a folder over HTTP. */
import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { writeRepository } from "../../../deploy/release/aptRepository.ts";
import { withArchiveKey } from "../../../deploy/release/archiveKey.ts";
import { runTool } from "../../../deploy/runTool.ts";

const ROOT = resolve(import.meta.dirname, "../../..");

/** Writes a new private key without a passphrase to `path`, of the kind that docs/contributing/release.md creates. */
export async function createArchiveKey(path: string): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), "edso-gpg-"));
  const gpg = (...args: readonly string[]) =>
    runTool("gpg", ["--homedir", home, "--batch", "--pinentry-mode=loopback", "--passphrase=", ...args]);
  try {
    await gpg("--quick-generate-key", "edso test archive", "ed25519", "sign", "never");
    await gpg("--output", path, "--armor", "--export-secret-keys");
    chmodSync(path, 0o600);
  } finally {
    await runTool("gpgconf", ["--homedir", home, "--kill", "gpg-agent"]);
    rmSync(home, { recursive: true, force: true });
  }
}

/** Indexes the packages in `folder`, and signs the index with the key at `path`. */
export async function publish(folder: string, path: string): Promise<void> {
  const nowSeconds = Math.floor(Date.now() / 1000);
  await withArchiveKey({ path, passphrase: undefined, repository: ROOT }, (key) =>
    writeRepository(folder, key, nowSeconds),
  );
}

/** Serves the files of `folder` while `use` runs. */
export async function withServedFolder<Result>(
  folder: string,
  address: string,
  use: (url: string) => Promise<Result>,
): Promise<Result> {
  const server = createServer(async ({ url = "" }, response) => {
    const bytes = await readFile(join(folder, basename(decodeURIComponent(url)))).catch(() => null);
    response.statusCode = bytes === null ? 404 : 200;
    response.end(bytes);
  });
  await once(server.listen(0, address), "listening");
  try {
    return await use(`http://${address}:${(server.address() as AddressInfo).port}`);
  } finally {
    server.closeAllConnections();
    server.close();
  }
}
