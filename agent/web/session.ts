/**
 * Sessions of the web UI. A session is a cookie that this gateway has signed. The server stores nothing for
 * it, so devices stay signed in after a restart or a power cut.
 */

import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import type { Context } from "hono";
import { deleteCookie, getCookie, setCookie } from "hono/cookie";
import { remoteClient } from "./clients.ts";

/** A setup session lasts one working day, after which the setup code is required again. */
export const SESSION_SECONDS = 43_200;
const SESSION_COOKIE = "edso_session";
const COOKIE_OPTIONS = { httpOnly: true, sameSite: "Strict", path: "/" } as const;
const MS_PER_SECOND = 1_000;
const NONCE_BYTES = 16;
const TOKEN = /^([0-9a-z]{1,11})\.([\w-]{22})\.([\w-]{43})$/;

/**
 * Creates a signed session token.
 *
 * @param nowMs the wall-clock time
 */
export function newSession(key: Uint8Array, nowMs: number): string {
  const content = `${Math.floor(nowMs / MS_PER_SECOND).toString(36)}.${randomBytes(NONCE_BYTES).toString("base64url")}`;
  return `${content}.${macOf(key, content).toString("base64url")}`;
}

/** Returns true if the token was signed with this key less than `seconds` ago. */
export function isSession(token: string, key: Uint8Array, nowMs: number, seconds = SESSION_SECONDS): boolean {
  const [, since = "", nonce = "", mac = ""] = TOKEN.exec(token) ?? [];
  const wanted = macOf(key, `${since}.${nonce}`);
  const given = Buffer.from(mac, "base64url");
  if (given.length !== wanted.length || !timingSafeEqual(given, wanted)) return false;
  // If the clock was set back, a valid session can appear to start in the future.
  return Math.abs(nowMs / MS_PER_SECOND - Number.parseInt(since, 36)) < seconds;
}

/** Returns true if the request has a valid setup session. */
export function hasSession(context: Context, key: Uint8Array): boolean {
  return isSession(sessionCookie(context, SESSION_COOKIE) ?? "", key, Date.now());
}

/** Starts a setup session in the browser that sent the request. */
export function startSession(context: Context, key: Uint8Array): void {
  setSessionCookie(context, SESSION_COOKIE, newSession(key, Date.now()), SESSION_SECONDS);
}

/** Returns the value of a cookie that {@link setSessionCookie} has set. */
export function sessionCookie(context: Context, name: string): string | undefined {
  return getCookie(context, name, prefixOf(context));
}

/** Sets a cookie. Behind the proxy it is `Secure`, and has the prefix `__Host-` so that no other host can set it. */
export function setSessionCookie(context: Context, name: string, value: string, maxAge: number): void {
  setCookie(context, name, value, { ...optionsOf(context), maxAge });
}

export function deleteSessionCookie(context: Context, name: string): void {
  deleteCookie(context, name, optionsOf(context));
}

function optionsOf(context: Context) {
  const prefix = prefixOf(context);
  return prefix === undefined ? COOKIE_OPTIONS : { ...COOKIE_OPTIONS, prefix, secure: true };
}

function prefixOf(context: Context): "host" | undefined {
  return remoteClient(context) === null ? undefined : "host";
}

function macOf(key: Uint8Array, content: string): Buffer {
  return createHmac("sha256", key).update(`edso page session\n${content}`).digest();
}
