/** Subscribes to the gateway's event stream and tracks the age of the last event. */

import type { HomeView, NowView } from "../../api/household/now.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { HOUSEHOLD_API } from "../gateway.ts";
import { currency, isolateName } from "../shared/format.ts";
import { type Street, startOf } from "./calendar.ts";
import { redraw, refreshRights, rights } from "./view.ts";

/** Longer than the time for which the gateway waits for an unresponsive agent. */
const LOST_AFTER_MS = 8_000;
const RETRY_MS = 3_000;

/** The last event and the seconds since it arrived. Add `seconds` to every age in the event. */
export type LastEvent = NowView & { readonly seconds: number };
/**
 * An event that includes the street and the home. `todayMs` is the street's time when the home's data was
 * read.
 */
export type Live = LastEvent & { readonly street: Street; readonly home: HomeView; readonly todayMs: number };

export let isLost = false;
let last: { readonly now: NowView; readonly atMs: number; readonly atWallMs: number } | null = null;
let events: EventSource | null = null;
let dueMs = 0;

/** Opens, closes or reconnects the event stream as needed. A hidden page keeps no stream open. */
export function maintainStream(): void {
  if (document.hidden || rights.right === null) return close(0);
  if (performance.now() < dueMs) return;
  if (events !== null) return lose();
  events = new EventSource(`${HOUSEHOLD_API}/events`);
  dueMs = performance.now() + LOST_AFTER_MS;
  events.onerror = lose;
  events.onmessage = ({ data }) => {
    const now: NowView = JSON.parse(data);
    const before = last?.now.home?.version;
    // Reload after an update, because the gateway no longer serves the previous release's files.
    if (before !== undefined && now.home !== null && now.home.version !== before) location.reload();
    if (now.home !== null) currency.value = now.home.currency;
    last = { now, atMs: performance.now(), atWallMs: Date.now() };
    [isLost, dueMs] = [false, last.atMs + LOST_AFTER_MS];
    redraw();
  };
}

/** Returns the last event with its age, or null if none has arrived. */
export function lastEvent(): LastEvent | null {
  if (last === null) return null;
  // Use both clocks: the monotonic one stops while a phone sleeps, and the wall clock can be set back.
  const sinceMs = Math.max(performance.now() - last.atMs, Date.now() - last.atWallMs);
  return { ...last.now, seconds: Math.floor(sinceMs / 1_000) };
}

/** Returns the text that people see for a home. */
export function homeName(name: string): string {
  return isolateName(homeNameLines(name).join(" "));
}

/** Returns a home's text in one line, or in two if the member name follows in brackets. */
export function homeNameLines(name: string): readonly string[] {
  const [shown, suffix] = [shownName(name, last?.now.home?.displayNames), ` (${name})`];
  return shown.endsWith(suffix) ? [shown.slice(0, -suffix.length), suffix.trim()] : [shown];
}

export function liveOf(now: LastEvent): Live | null {
  const { street, home, nowMs } = now;
  if (street === null || home === null) return null;
  const running = (nowMs - home.ageSeconds * 1_000) / street.intervalMs;
  // An unsynchronised gateway clock can be behind the ledger, so use whichever is later.
  return {
    ...now,
    street,
    home,
    todayMs: startOf(street, Math.max(running, home.lastInterval ?? street.firstInterval)),
  };
}

function lose(): void {
  isLost = true;
  close(RETRY_MS);
  void refreshRights();
}

function close(pauseMs: number): void {
  events?.close();
  [events, dueMs] = [null, performance.now() + pauseMs];
}
