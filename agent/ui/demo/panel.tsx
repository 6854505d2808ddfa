/** The panel with the demo's five actions. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { DemoAction, DemoView } from "../../web/demo/demoRoutes.ts";
import { post } from "../gateway.ts";
import { lastEvent } from "../home/live.ts";
import { dateText } from "../shared/format.ts";
import { usePolling } from "../shared/polling.ts";
import { translated } from "../shared/translated.ts";
import { de, en } from "./texts.ts";

const POLL_MS = 1_500;
const t = translated({ en, de });
const timeText = dateText({ day: "numeric", month: "short", hour: "numeric", minute: "2-digit" });

export function Panel({ pathOf }: { pathOf(route: string): string }): VNode {
  const [view, setView] = useState<DemoView | null>(null);
  const ask = async (route: DemoAction | "view") => {
    const answer = await post<DemoView>(pathOf(route), {});
    setView(answer.kind === "done" ? answer.value : null);
  };
  usePolling(() => ask("view"), POLL_MS);
  const button = (action: DemoAction, text: string) => {
    const act = () => {
      location.assign("#/health");
      void ask(action);
    };
    return (
      <button type="button" onClick={act}>
        {text}
      </button>
    );
  };
  return (
    <aside class="demo" aria-label={t.title}>
      <p>
        <b>{t.title}</b> {lastEvent.value && `${timeText(lastEvent.value.nowMs)} · `}
        <span role="status">{view && (view.isSkipping ? t.skipping : t.dso(view.dso))}</span>
      </p>
      <div>
        <a href="#/prices">{t.price}</a>
        <a href="#/accounts/bills">{t.bills}</a>
        <a
          href={pathOf("bank-statement.csv")}
          download
          onClick={() => location.assign("#/accounts/payments")}
        >
          {t.statement}
        </a>
        {view?.isUnplugged ? button("plug-meter", t.plug) : button("unplug-meter", t.unplug)}
        {view?.stopped ? button("start-gateway", t.start(view.stopped)) : button("stop-dso", t.stop)}
      </div>
    </aside>
  );
}
