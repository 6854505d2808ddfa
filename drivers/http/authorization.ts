/**
 * Logs in to a device with its password or token.
 *
 * @source RFC 7617 (Basic), RFC 7616 (Digest), RFC 6750 (Bearer), RFC 7519, section 4.1.4 (a token's expiry)
 */
import { createHash, randomBytes } from "node:crypto";
import { DAY_MS } from "../../agent/core/units.ts";
import type { DeviceLogin } from "../../agent/ports/commissioning.ts";
import type { HttpLogin } from "../definition/httpDefinition.ts";
import type { DriverError } from "../driverError.ts";
import { failure, otherDevice } from "./failure.ts";
import { type Endpoint, type HttpResponse, request } from "./request.ts";

const UNAUTHORIZED = 401;
/** A household that is on holiday still has time to get a new token. */
const EXPIRING_MS = 30 * DAY_MS;
const DEFAULT_USER = "admin";
const ENTER =
  "enter it under Meters in the web UI, or put it into the file that keyFile names and restart the agent";

/** Keeps the state of one device's login between requests. */
export class Authorization {
  readonly #login: DeviceLogin | null;
  readonly #nowMs: () => number;
  /** A nonce is used until the device refuses it, which halves the number of requests. */
  #digest: { readonly realm: string; readonly nonce: string; uses: number } | null = null;

  constructor(login: DeviceLogin | null, nowMs: () => number) {
    this.#login = login;
    this.#nowMs = nowMs;
  }

  /** When the token expires. It is null for a password, and for a token that does not say. */
  get expiresAtMs(): number | null {
    try {
      const claims = Buffer.from(this.#login?.secret?.split(".")[1] ?? "", "base64url");
      const atMs = new Date(JSON.parse(claims.toString()).exp * 1000).getTime();
      return Number.isNaN(atMs) ? null : atMs;
    } catch {
      return null;
    }
  }

  /** Has the token's last day once it is time to replace the token. */
  get expiring(): { readonly tokenExpiresOn?: string } {
    const atMs = this.expiresAtMs;
    return atMs !== null && atMs - this.#nowMs() <= EXPIRING_MS ? { tokenExpiresOn: dayOf(atMs) } : {};
  }

  /**
   * Requests a path, and logs in if the device asks for that. A password is sent only in reply to a refusal,
   * and a token only to the stored certificate.
   *
   * @throws DriverError `DRIVER_LOGIN`, and the errors of {@link request}
   */
  async request(endpoint: Endpoint, path: string, how: HttpLogin | null): Promise<HttpResponse> {
    // Whoever receives a token can use it, so it goes only to the stored certificate. A Digest proof does not contain
    // the password, and can be sent at once if the device has already given a nonce.
    const secret = this.#login?.secret ?? null;
    const isPinned = endpoint.url.protocol === "https:" && endpoint.pinned !== null;
    const token = how?.scheme === "bearer" && isPinned && secret !== null ? `Bearer ${secret}` : undefined;
    const known = how?.scheme === "digest" ? this.#digestFor(path) : token;
    const first = await request(endpoint, path, known);
    if (first.status !== UNAUTHORIZED) return first;

    // The address may now belong to another device, which must not get this meter's password.
    if (how === null || how.refusal?.test(first.body) === false)
      throw otherDevice("the device asks for a login that this kind of meter does not have");

    // A token that was refused would only be refused again.
    if (secret === null || token !== undefined) throw this.#refused(how);

    // Over HTTP, a password may be sent but no token. Over HTTPS, nothing is sent until the certificate is stored.
    if (first.certificate === null ? how.scheme === "bearer" : !isPinned) throw unprotected(first);

    // The challenge is answered once, so a second refusal means that the password is wrong.
    const second = await request(endpoint, path, this.#replyTo(first, path, how));
    if (second.status === UNAUTHORIZED) throw this.#refused(how);
    return second;
  }

  #replyTo({ challenge }: HttpResponse, path: string, { scheme }: HttpLogin): string | undefined {
    if (scheme === "basic") return `Basic ${Buffer.from(this.#joined()).toString("base64")}`;
    const [realm, nonce] = [/\brealm="([ !#-~]+)"/, /\bnonce="([ !#-~]+)"/].map(
      (one) => one.exec(challenge)?.[1],
    );
    if (realm === undefined || nonce === undefined || !/^Digest .*SHA-256/i.test(challenge))
      throw otherDevice("the device asks for another kind of login than this kind of meter");
    this.#digest = { realm, nonce, uses: 0 };
    return this.#digestFor(path);
  }

  #digestFor(path: string): string | undefined {
    if (this.#digest === null) return undefined;
    const { realm, nonce } = this.#digest;
    const count = (++this.#digest.uses).toString(16).padStart(8, "0");
    const own = randomBytes(8).toString("hex");
    const proof = sha256(
      [sha256(this.#joined(realm)), nonce, count, own, "auth", sha256(`GET:${path}`)].join(":"),
    );
    const user = this.#login?.user ?? DEFAULT_USER;
    return `Digest username="${user}", realm="${realm}", nonce="${nonce}", uri="${path}", algorithm=SHA-256, response="${proof}", qop=auth, nc=${count}, cnonce="${own}"`;
  }

  #joined(...between: readonly string[]): string {
    return [this.#login?.user ?? DEFAULT_USER, ...between, this.#login?.secret].join(":");
  }

  #refused({ scheme }: HttpLogin): DriverError {
    const [name, remedy] =
      scheme === "bearer"
        ? ["token", `get the owner's token from the manufacturer, and ${ENTER}`]
        : ["password", `look up the device's password, and ${ENTER}`];
    const { expiresAtMs } = this;
    if (expiresAtMs !== null && expiresAtMs <= this.#nowMs())
      return failure("DRIVER_LOGIN", `the token expired on ${dayOf(expiresAtMs)}: ${remedy}`);
    const cause = this.#login?.secret == null ? `asks for a ${name}` : `refuses the ${name}`;
    return failure("DRIVER_LOGIN", `the device ${cause}: ${remedy}`);
  }
}

/** Formats a time as its date in UTC. */
export function dayOf(atMs: number): string {
  return new Date(atMs).toISOString().slice(0, 10);
}

function unprotected({ certificate }: HttpResponse): DriverError {
  if (certificate === null)
    return failure("DRIVER_LOGIN", "edso does not send a token without encryption: use https:// in the port");
  return failure(
    "DRIVER_CERTIFICATE",
    `the device's certificate is not stored, so edso has not logged in: if this is the right device, add the line "certificate: ${certificate}" to its key file`,
  );
}

function sha256(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}
