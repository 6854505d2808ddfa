/** The dashboard's layout and routing. */
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { type Child, draw, h, loadStyle } from "../shared/dom.ts";
import { quiet } from "../shared/formControls.ts";
import { head, icon } from "./components.ts";
import { homeName, isLost, type LastEvent, lastEvent, liveOf, maintainStream } from "./live.ts";
import { isolateName, loadTexts, number, t } from "./messages.ts";
import { noticeOf } from "./notices.ts";
import { health } from "./screens/health.ts";
import { now } from "./screens/now.ts";
import { firstRun, signIn } from "./screens/signIn.ts";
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
  if (signInScreen !== null) return draw(document.body, h("main", { class: "sign-in" }, signInScreen));
  const links = TABS.map((one) =>
    h("a", { href: `#/${one}`, "aria-current": one === tab && "page" }, icon(one), t.screens[one]),
  );
  const main = h(
    "main",
    { key: name },
    h("div", { role: "status" }, noticeOf(status, tab, joiningNotice(status))),
    screenOf(name === "why" ? name : tab, route, status),
  );
  draw(
    document.body,
    h(
      "div",
      { class: "frame" },
      top(status),
      h("nav", { class: "tabs", "aria-label": t.pages }, links),
      main,
      foot(status),
    ),
  );
}

function joiningNotice(status: LastEvent | null): Child {
  if (!status?.home?.admission) return null;
  const screens = laterScreens();
  return typeof screens === "string" ? quiet(screens) : screens.admissionNotice(status.home.admission);
}

function signInScreenOf(name: string, [code = ""]: readonly string[], status: LastEvent | null): Child {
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
): Child {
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

function top(status: LastEvent | null): Child {
  const state = isLost ? "bad" : status?.health[0]?.state;
  return h(
    "header",
    { class: "top" },
    h(
      "p",
      {},
      h("b", {}, status?.home ? homeName(status.home.name) : t.title),
      " ",
      h("span", {}, isolateName(status?.street?.id ?? "")),
    ),
    state !== undefined &&
      h("a", { class: state, href: "#/health" }, icon(state === "well" ? state : "warn"), t.states[state]),
  );
}

function foot(status: LastEvent | null): Child {
  const timeLapse = status?.street?.timeLapse ?? 1;
  return h(
    "footer",
    {},
    h("p", {}, h("a", { class: "button link", href: "#/gateway" }, t.thisGateway)),
    timeLapse > 1 && `${t.timeLapse(number(timeLapse))} `,
    t.foot,
  );
}
