/**
 * Keeps the certificates with which the web UI serves HTTPS. Each is one PEM file with its key.
 *
 * @source docs/reference/access.md, "HTTPS"
 */

import { createPrivateKey, X509Certificate } from "node:crypto";
import { join } from "node:path";
import { OWNER_DIRECTORY, OwnerError, type OwnerFiles } from "../../config/stored/ownerFiles.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import type { OwnerAccess } from "./ownerAccess.ts";

/** `pem` has the key first, then the server's certificate, and then its issuers. */
export type Certificate = {
  readonly pem: string;
  readonly server: X509Certificate;
  readonly isOwners: boolean;
};

/** Enough for a key and a chain of four certificates with RSA keys of 4,096 bits. */
export const MAX_PEM_BYTES = 16_384;
const FILES = { gateway: "gateway.pem", owner: "certificate.pem" } as const;
export const GATEWAY_CERTIFICATE_PATH = `${OWNER_DIRECTORY}/${FILES.gateway}`;
/** The paths of both files in the data directory, which every backup contains. */
export const CERTIFICATE_PATHS: readonly string[] = Object.values(FILES).map(
  (name) => `${OWNER_DIRECTORY}/${name}`,
);
const BLOCK = /-----BEGIN ([A-Z ]+)-----[^-]+-----END \1-----/g;

/** Returns the owner's certificate if there is one, and otherwise the gateway's, which it creates on first use. */
export async function currentCertificate(files: OwnerFiles, hostname: string): Promise<Certificate> {
  const stored = storedCertificate(files, "owner") ?? storedCertificate(files, "gateway");
  if (stored !== null) return stored;
  const pem = (await import("./selfSigned.ts")).selfSigned(hostname);
  await files.writeText(FILES.gateway, pem);
  return { pem, server: new X509Certificate(pem), isOwners: false };
}

/** Returns null if the file is missing or damaged. */
export function storedCertificate(
  { dataDirectory }: OwnerFiles,
  whose: keyof typeof FILES,
): Certificate | null {
  const bytes = readSmallFile(join(dataDirectory, OWNER_DIRECTORY, FILES[whose]), MAX_PEM_BYTES);
  const read = bytes && readPem(new TextDecoder().decode(bytes));
  return read === null || typeof read === "string" ? null : { ...read, isOwners: whose === "owner" };
}

/**
 * Stores the owner's certificate, or returns to the gateway's.
 *
 * @param text the key and the certificates in any order, or null
 * @throws OwnerError `OWNER_CERTIFICATE_INVALID`
 */
export async function replaceCertificate(
  { files, audit }: OwnerAccess,
  text: string | null,
  nowMs: number,
): Promise<void> {
  const read = text === null ? null : readPem(text);
  if (typeof read === "string") throw new OwnerError("OWNER_CERTIFICATE_INVALID", { why: read });
  const why = read && (await whyUnusable(read, nowMs));
  if (why) throw new OwnerError("OWNER_CERTIFICATE_INVALID", { why });
  await (read === null ? files.remove(FILES.owner) : files.writeText(FILES.owner, read.pem));
  await audit({ action: "certificate-changed" });
}

/** An unusable certificate would lock the owner out. */
async function whyUnusable(
  { pem, server }: Omit<Certificate, "isOwners">,
  nowMs: number,
): Promise<string | null> {
  if (Date.parse(server.validTo) < nowMs) return `the certificate expired on ${server.validTo}`;
  try {
    (await import("node:tls")).createSecureContext({ key: pem, cert: pem });
    return null;
  } catch (error) {
    return `TLS does not accept it: ${(error as Error).message}`;
  }
}

/** Returns the key with its chain, or says what is wrong. */
function readPem(text: string): Omit<Certificate, "isOwners"> | string {
  const blocks = [...new Set(text.replaceAll("\r", "").match(BLOCK))];
  const keyText = blocks.find((block) => /^-----BEGIN (RSA |EC )?PRIVATE KEY/.test(block));
  if (keyText === undefined) return "there is no private key in the PEM format, or it has a passphrase";
  try {
    const key = createPrivateKey(keyText);
    const chain = blocks
      .filter((block) => block.startsWith("-----BEGIN CERTIFICATE-"))
      .map((block) => new X509Certificate(block));
    const server = chain.find((one) => one.checkPrivateKey(key));
    if (server === undefined) return "no certificate in the PEM format belongs to the key";
    const pem = `${keyText}\n${[server, ...chain.filter((one) => one !== server)].join("")}`;
    return pem.length > MAX_PEM_BYTES
      ? `the key and the certificates have more than ${MAX_PEM_BYTES} bytes`
      : { pem, server };
  } catch {
    return "the key or a certificate is damaged";
  }
}
