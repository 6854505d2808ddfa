/** The panel with the demo's clock and buttons, and the account of what the last button has caused. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { DemoAction, DemoView } from "../../web/demo/demoRoutes.ts";
import { post } from "../gateway.ts";
import { lastEvent } from "../home/live.ts";
import { dateText } from "../shared/format.ts";
import { usePolling } from "../shared/polling.ts";
import { hash } from "../shared/route.ts";
import { translated } from "../shared/translated.ts";
import { Story } from "./story.tsx";
import { de, en } from "./texts.ts";

const POLL_MS = 1_000;
/** The screens that show the street. The demo advances by itself only while one of them is open. */
const WATCHING = /^(#\/(now|neighbours(\/(today|last))?)?)?$/;
/** A button that ends a fault always works, in case the fault keeps the street from settling. */
const REPAIRS: readonly DemoAction[] = ["plug-meter", "start-gateway", "restore-internet"];
/** The street keeps its quorum only if a single gateway is offline. */
const OUTAGES: readonly DemoAction[] = ["stop-dso", "cut-internet"];
const t = translated({ en, de });
const timeText = dateText({ day: "numeric", month: "short", hour: "numeric", minute: "2-digit" });

export function Panel({ pathOf }: { pathOf(route: string): string }): VNode {
  const [view, setView] = useState<DemoView | null>(null);
  // The server takes a button only between two skips, and the visitor should see at once that it was pressed.
  const [sent, setSent] = useState<DemoAction | null>(null);
  const ask = async (route: DemoAction | "view" | "watch" | "pause" | "resume") => {
    const answer = await post<DemoView>(pathOf(route), {});
    setView(answer.kind === "done" ? answer.value : null);
  };
  usePolling(() => ask(WATCHING.test(hash.value) ? "watch" : "view"), POLL_MS);

  const running = sent ?? view?.action ?? null;
  const button = (action: DemoAction, text: string) => {
    const offline = OUTAGES.includes(action) ? (view?.stopped ?? view?.withoutInternet) : null;
    const isDisabled = Boolean(offline) || (running !== null && !REPAIRS.includes(action));
    const act = async () => {
      if (isDisabled) return;
      location.assign("#/now");
      setSent(action);
      await ask(action);
      setSent(null);
    };
    return (
      <button
        type="button"
        aria-disabled={isDisabled || undefined}
        title={offline ? t.oneOffline(offline) : undefined}
        onClick={act}
      >
        {text}
      </button>
    );
  };

  return (
    <aside class="demo" aria-label={t.title}>
      <p class="demo-clock">
        <span>
          <b>{t.title}</b> {lastEvent.value && timeText(lastEvent.value.nowMs)}
        </span>{" "}
        <span>{view && clockText(view)}</span>
      </p>
      <div class="demo-buttons">
        <button type="button" onClick={() => ask(view?.isPaused ? "resume" : "pause")}>
          {view?.isPaused ? t.resume : t.pause}
        </button>
        {button("next-interval", t.next)}
        {button("cheat", t.cheat)}
        {view?.stopped ? button("start-gateway", t.start(view.stopped)) : button("stop-dso", t.stop)}
        {view?.withoutInternet ? button("restore-internet", t.restore) : button("cut-internet", t.cut)}
        {view?.isUnplugged ? button("plug-meter", t.plug) : button("unplug-meter", t.unplug)}
        <a href="#/prices">{t.price}</a>
        <a href="#/accounts/bills">{t.bills}</a>
        <a
          href={pathOf("bank-statement.csv")}
          download={t.statementFile}
          onClick={() => location.assign("#/accounts/payments")}
        >
          {t.statement}
        </a>
      </div>
      <Story running={running} story={view?.story ?? null} />
    </aside>
  );
}

function clockText({ isSkipping, isPaused, nextInSeconds }: DemoView): string {
  if (isSkipping) return t.skipping;
  if (isPaused) return t.paused;
  return nextInSeconds === null ? t.waiting : t.nextIn(nextInSeconds);
}
