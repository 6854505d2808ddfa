/** The dashboard's layout and routing. */

import { type ComponentChildren, render } from "preact";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { isolateName, number } from "../shared/format.ts";
import { quiet } from "../shared/formControls.tsx";
import { loadStyle } from "../shared/loadStyle.ts";
import { head, icon } from "./components.tsx";
import { homeName, isLost, type LastEvent, lastEvent, liveOf, maintainStream } from "./live.ts";
import { loadTexts, t } from "./messages.ts";
import { noticeOf } from "./notices.tsx";
import { health } from "./screens/health.tsx";
import { now } from "./screens/now.tsx";
import { firstRun, signIn } from "./screens/signIn.tsx";
import { change, refreshRights, rights, startView } from "./view.ts";

const TABS = ["now", "history", "neighbours", "money", "data", "health"] as const;
/** The dashboard is redrawn every second to keep relative times current. */
const TICK_MS = 1_000;

type LaterScreens = typeof import("./laterScreens.ts");

let later: LaterScreens | "loading" | "failed" | null = null;

/** Loads the dashboard's styles and texts, and starts rendering. */
export async function openDashboard(first: OwnerState): Promise<void> {
  await Promise.all([loadTexts(), loadStyle("/home.css")]);
  startView(first, show);
  addEventListener("hashchange", () => {
    change();
    document.querySelector("h1")?.focus();
    scrollTo(0, 0);
    if (location.hash === "#/data") void refreshRights();
  });
  addEventListener("resize", show);
  document.addEventListener("visibilitychange", show);
  setInterval(show, TICK_MS);
  show();
}

function show(): void {
  maintainStream();
  const [name = "", ...route] = location.hash.slice(2).split("/");
  const status = lastEvent();
  const signInScreen = signInScreenOf(name, route, status);
  const tab = name === "why" ? "money" : (TABS.find((one) => one === name) ?? "now");
  document.title = `${signInScreen === null ? t.screens[tab] : t.title} · edso`;
  if (signInScreen !== null) return render(<main class="sign-in">{signInScreen}</main>, document.body);
  const links = TABS.map((one) => (
    <a href={`#/${one}`} aria-current={one === tab ? "page" : undefined}>
      {icon(one)}
      {t.screens[one]}
    </a>
  ));
  const main = (
    <main key={name}>
      <div role="status">{noticeOf(status, tab, joiningNotice(status))}</div>
      {screenOf(name === "why" ? name : tab, route, status)}
    </main>
  );
  render(
    <div class="frame">
      {top(status)}
      <nav class="tabs" aria-label={t.pages}>
        {links}
      </nav>
      {main}
      {foot(status)}
    </div>,
    document.body,
  );
}

function joiningNotice(status: LastEvent | null): ComponentChildren {
  if (!status?.home?.admission) return null;
  const screens = laterScreens();
  return typeof screens === "string" ? quiet(screens) : screens.admissionNotice(status.home.admission);
}

function signInScreenOf(
  name: string,
  [code = ""]: readonly string[],
  status: LastEvent | null,
): ComponentChildren {
  if (name === "start") return firstRun(code);
  if (rights.right === null || name === "sign-in") return rights.hasPassword ? signIn() : firstRun("");
  if (name !== "compare") return null;
  const screens = laterScreens();
  return typeof screens === "string" ? quiet(screens) : screens.compare(status);
}

function screenOf(
  name: (typeof TABS)[number] | "why",
  route: readonly string[],
  status: LastEvent | null,
): ComponentChildren {
  const live = status && liveOf(status);
  const waiting = (text = status === null ? t.busy : t.notNow) => [
    head(name === "why" ? "money" : name),
    quiet(text),
  ];
  if (name === "health") return status === null ? waiting() : health(status);
  if (name === "now") return live === null ? waiting() : now(live);
  const screens = laterScreens();
  if (typeof screens === "string") return waiting(screens);
  if (name === "data") return screens.data(status);
  return live === null ? waiting() : screens[name](live, route);
}

/** Returns the later screens, or while they are not loaded, the text to show in their place. */
function laterScreens(): LaterScreens | string {
  if (later === null && !isLost) void loadLaterScreens();
  if (later === null) return t.notNow;
  return typeof later !== "string" ? later : later === "failed" ? t.notLoaded : t.busy;
}

async function loadLaterScreens(): Promise<void> {
  later = "loading";
  later = await import("./laterScreens.ts")
    .then((screens) => screens.loadLaterTexts().then(() => screens))
    .catch(() => "failed" as const);
  show();
}

function top(status: LastEvent | null): ComponentChildren {
  const state = isLost ? "bad" : status?.health[0]?.state;
  return (
    <header class="top">
      <p>
        <b>{status?.home ? homeName(status.home.name) : t.title}</b>{" "}
        <span>{isolateName(status?.street?.id ?? "")}</span>
      </p>
      {state !== undefined && (
        <a class={state} href="#/health">
          {icon(state === "well" ? state : "warn")}
          {t.states[state]}
        </a>
      )}
    </header>
  );
}

function foot(status: LastEvent | null): ComponentChildren {
  const timeLapse = status?.street?.timeLapse ?? 1;
  return (
    <footer>
      <p>
        <a class="button link" href="#/gateway">
          {t.thisGateway}
        </a>
      </p>
      {timeLapse > 1 && `${t.timeLapse(number(timeLapse))} `}
      {t.foot}
    </footer>
  );
}
