/** The entry point of the region's web UI. It draws the frame and the screen that the URL names. */
import { type Child, draw, h } from "../../../ui/shared/dom.ts";
import { button, faultText } from "../../../ui/shared/formControls.ts";
import { language } from "../../../ui/shared/locale.ts";
import type { SessionView } from "../../logins/sessionApi.ts";
import { whenSessionEnds } from "./api.ts";
import { head, notice, userText } from "./components.ts";
import { icon } from "./icons.ts";
import { t } from "./messages.ts";
import { forgetUnusedQueries, refreshQueries } from "./queries.ts";
import { currentRoute, linkTo, parameter, screenPath } from "./route.ts";
import { signInScreen } from "./screens/signIn.ts";
import { SCREENS, TABS } from "./screens.ts";
import { endSession, nowMs, refreshSession, session, signOut } from "./session.ts";
import { change, faultOf, onChange, state } from "./state.ts";
import { time } from "./times.ts";

/** Streets upload once an interval, so a minute is recent enough. */
const REFRESH_MS = 60_000;

/** The screen and item that were drawn last. When they change, the new screen's title gets the focus. */
let shownPath = screenPath();

document.documentElement.lang = language;
onChange(show);
whenSessionEnds(endSession);
addEventListener("hashchange", navigate);
document.addEventListener("visibilitychange", refresh);
setInterval(refresh, REFRESH_MS);
show();
void refreshSession();

function navigate(): void {
  if (screenPath() === shownPath) {
    const { search: _, ...others } = state.typed;
    const isSearching = document.activeElement?.id === "search";
    change({ chosen: {}, fault: null, reason: null, typed: isSearching ? state.typed : others });
    document.getElementById(parameter("at"))?.scrollIntoView();
    return;
  }
  shownPath = screenPath();
  change();
  document.querySelector("h1")?.focus();
  scrollTo(0, 0);
}

function refresh(): void {
  if (document.hidden || session.kind === "signed-out") return;
  void refreshSession();
  refreshQueries();
}

function show(): void {
  const wasSignedOut = document.querySelector(".sign-in form") !== null;
  draw(
    document.body,
    session.kind === "signed-in" ? frame(session.view) : h("main", { class: "sign-in" }, entrance()),
  );
  forgetUnusedQueries();
  const title = document.querySelector("h1");
  document.title = `${title?.textContent ?? t.title} · edso`;
  if (wasSignedOut !== (session.kind === "signed-out")) (document.getElementById("token") ?? title)?.focus();
}

function entrance(): Child {
  if (session.kind === "signed-out") return signInScreen(session.hasExpired);
  if (session.kind !== "failed") return h("p", { class: "loading", role: "status" }, t.loading);
  return [head(t.title), faultText(session.text), button(t.retry, refresh, "main")];
}

function frame(view: SessionView): Child {
  const { login, region } = view;
  const tabs = TABS[login.role];
  const { screen, item } = currentRoute();
  const tab = screen === "" ? tabs[0] : tabs.find((one) => one === screen);
  const links = tabs.map((one) =>
    h("a", { href: linkTo(one), "aria-current": one === tab && "page" }, icon(one), t.screens[one]),
  );
  const fault = faultOf("sign-out");
  return h(
    "div",
    { class: "frame" },
    h(
      "header",
      { class: "top" },
      h("p", {}, h("b", {}, userText(region.name)), `${t.roles[login.role]} · `, userText(login.name)),
      button(t.signOut, () => void signOut(), "link"),
    ),
    h("nav", { class: "tabs", "aria-label": t.pages }, links),
    h(
      "main",
      { key: screenPath() },
      h("div", {}, fault !== null && faultText(fault)),
      tab === undefined
        ? [head(t.unknownScreen.title), notice(t.unknownScreen.text)]
        : SCREENS[tab](view, item),
    ),
    h("footer", {}, t.foot(region.timeZone, time("fullMoment", nowMs()))),
  );
}
