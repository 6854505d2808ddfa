/**
 * Says where a gateway's web UI needs HTTPS, which it serves on the same port as HTTP.
 *
 * @source docs/reference/access.md, "HTTPS"
 */

/** Browsers count the same hosts as secure. @source W3C, Secure Contexts, section 3.1 */
const LOOPBACK = /^((.+\.)?localhost\.?|127(\.\d+){3}|\[::1\])$/;

/** Returns true if a request to this URL stays on the computer that sends it. */
export function isLoopbackUrl(url: string): boolean {
  return LOOPBACK.test(new URL(url).hostname);
}

/** Returns the origin at which a client can send secrets to the web UI that has this URL. */
export function privateOrigin(url: string): string {
  const { protocol, hostname, port, origin } = new URL(url);
  return protocol === "https:" || isLoopbackUrl(url) ? origin : `https://${hostname}:${port || 80}`;
}
