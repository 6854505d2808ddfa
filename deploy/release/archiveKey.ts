/**
 * Signs with the OpenPGP key of the APT repository. GnuPG runs in a temporary home directory, so that it can
 * never fall back on another key of this computer.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DeployError } from "../deployError.ts";
import { runTool } from "../runTool.ts";
import { readPrivateFile, refusedKey } from "./releaseKey.ts";

/** An unlocked signing key. */
export type ArchiveKey = {
  readonly fingerprint: string;
  /** The public key in OpenPGP's binary format. */
  readonly keyring: Buffer;
  /** Returns the text with its signature, after checking that signature with the public key. */
  clearSign(text: string): Promise<Buffer>;
};

/** The file of the private key, its passphrase if it has one, and the repository that must not contain it. */
export type ArchiveKeySource = {
  readonly path: string;
  readonly passphrase: string | undefined;
  readonly repository: string;
};

const MAKE_ONE =
  "export one private key with `gpg --export-secret-keys`, as described in docs/contributing/release.md";
/** Matches the fingerprint of a primary private key. @source GnuPG, doc/DETAILS, "Format of the colon listings" */
const PRIVATE_KEY = /^sec:.*\nfpr:+([0-9A-F]+):/gm;

/**
 * Calls `use` with the key. A wrong passphrase is found before that.
 *
 * @throws DeployError `RELEASE_KEY`, `RELEASE_KEY_IN_REPOSITORY`, `DEPLOY_TOOL`
 */
export async function withArchiveKey<Result>(
  source: ArchiveKeySource,
  use: (key: ArchiveKey) => Promise<Result>,
): Promise<Result> {
  readPrivateFile(source.path, source.repository, MAKE_ONE);
  const home = mkdtempSync(join(tmpdir(), "edso-gpg-"));
  try {
    return await use(await unlock(source, home));
  } finally {
    await runTool("gpgconf", ["--homedir", home, "--kill", "gpg-agent"]).catch(() => {});
    rmSync(home, { recursive: true, force: true });
  }
}

async function unlock({ path, passphrase = "" }: ArchiveKeySource, home: string): Promise<ArchiveKey> {
  const secret = join(home, "passphrase");
  const keyring = join(home, "keyring.gpg");
  const plain = join(home, "plain");
  const signed = join(home, "signed");
  writeFileSync(secret, `${passphrase}\n`, { mode: 0o600 });
  const options = [
    "--homedir",
    home,
    "--batch",
    "--yes",
    "--pinentry-mode=loopback",
    "--passphrase-file",
    secret,
  ];
  const gpg = (...args: readonly string[]) => runTool("gpg", [...options, ...args]);
  const refuse = (next: string) => (error: unknown) => {
    throw error instanceof DeployError ? refusedKey(path, error.explanation.why, next, error) : error;
  };
  await gpg("--version");
  await gpg("--import", path).catch(refuse(MAKE_ONE));
  const found = [...(await gpg("--with-colons", "--list-secret-keys")).matchAll(PRIVATE_KEY)];
  const fingerprint = found[0]?.[1];
  if (fingerprint === undefined || found.length > 1)
    throw refusedKey(path, `it has ${found.length} private OpenPGP keys`, MAKE_ONE);
  await gpg("--output", keyring, "--export", fingerprint);
  const clearSign = async (text: string) => {
    writeFileSync(plain, text);
    await gpg("--local-user", fingerprint, "--digest-algo=SHA512", "--output", signed, "--clearsign", plain);
    await runTool("gpgv", ["--homedir", home, "--keyring", keyring, signed]);
    return readFileSync(signed);
  };
  await clearSign("trial\n").catch(
    refuse("set EDSO_RELEASE_PASSPHRASE to the correct passphrase, or use a different key"),
  );
  return { fingerprint, keyring: readFileSync(keyring), clearSign };
}
