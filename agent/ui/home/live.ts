/** Subscribes to the gateway's event stream and tracks the age of the last event. */

import { computed, signal } from "@preact/signals";
import { useState } from "preact/hooks";
import type { HomeView, NowView } from "../../api/household/now.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { refreshOwner } from "../frame/session.ts";
import { HOUSEHOLD_API } from "../gateway.ts";
import { currency, isolateName } from "../shared/format.ts";
import { usePolling } from "../shared/polling.ts";
import { type Street, startOf } from "./calendar.ts";

/** Longer than the gateway's longest pause between two events, and than its first wait for an unresponsive agent. */
const LOST_AFTER_MS = 8_000;

const RETRY_MS = 3_000;
const TICK_MS = 1_000;

/** The last event and the seconds since it arrived. Add `seconds` to every age in the event. */
export type LastEvent = NowView & { readonly seconds: number };

/**
 * An event that includes the street and the home. `todayMs` is the street's time when the home's data was
 * read.
 */
export type Live = LastEvent & { readonly street: Street; readonly home: HomeView; readonly todayMs: number };

export type LiveProps = { readonly live: Live };

export const isLost = signal(false);
const last = signal<{ readonly now: NowView; readonly atMs: number; readonly atWallMs: number } | null>(null);
export const lastEvent = computed(() => last.value?.now);
/** The release that served this page. */
let version: string | undefined;

/** Returns the last event. The component renders every second, so that ages stay current. */
export function useLastEvent(): LastEvent | null {
  const [, setTickMs] = useState(0);
  usePolling(() => setTickMs(performance.now()), TICK_MS);
  if (last.value === null) return null;
  const { now, atMs, atWallMs } = last.value;
  // Use both clocks: the monotonic one stops while a phone sleeps, and the wall clock can be set back.
  const sinceMs = Math.max(performance.now() - atMs, Date.now() - atWallMs);
  return { ...now, seconds: Math.floor(sinceMs / 1_000) };
}

/** Returns the text that people see for a home. */
export function homeName(name: string): string {
  return isolateName(typedName(name));
}

/** Returns a home's text without the marks that isolate its direction, for a caller that splits it. */
export function typedName(name: string): string {
  return shownName(name, last.value?.now.home?.displayNames);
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

/** Keeps a stream open while the page is visible. The returned function closes it and drops the last event. */
export function followEvents(): () => void {
  let events: EventSource | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const close = () => {
    clearTimeout(timer);
    events?.close();
  };
  const lose = () => {
    close();
    timer = setTimeout(open, RETRY_MS);
    isLost.value = true;
    void refreshOwner();
  };
  const open = () => {
    close();
    if (document.hidden) return;
    timer = setTimeout(lose, LOST_AFTER_MS);
    events = new EventSource(`${HOUSEHOLD_API}/events?changes`);
    events.onerror = lose;
    events.onmessage = ({ data }) => {
      clearTimeout(timer);
      timer = setTimeout(lose, LOST_AFTER_MS);
      // The first event of a stream has every field, and the later ones have those that have changed.
      receive({ ...last.value?.now, ...JSON.parse(data) });
    };
  };
  document.addEventListener("visibilitychange", open);
  open();
  return () => {
    document.removeEventListener("visibilitychange", open);
    close();
    last.value = null;
    isLost.value = false;
  };
}

function receive(now: NowView): void {
  if (now.home !== null) {
    // Reload after an update, because the gateway no longer serves the previous release's files.
    if (version !== undefined && now.home.version !== version) location.reload();
    version = now.home.version;
    currency.value = now.home.currency;
  }
  last.value = { now, atMs: performance.now(), atWallMs: Date.now() };
  isLost.value = false;
}
