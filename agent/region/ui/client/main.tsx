/** The entry point of the region's web UI. It draws the frame and the screen that the URL names. */

import { type ComponentChildren, render } from "preact";
import { button, faultText } from "../../../ui/shared/formControls.tsx";
import { language } from "../../../ui/shared/locale.ts";
import type { SessionView } from "../../logins/sessionApi.ts";
import { whenSessionEnds } from "./api.ts";
import { head, notice, userText } from "./components.tsx";
import { icon } from "./icons.tsx";
import { t } from "./messages.ts";
import { forgetUnusedQueries, refreshQueries } from "./queries.tsx";
import { currentRoute, linkTo, parameter, screenPath } from "./route.ts";
import { signInScreen } from "./screens/signIn.tsx";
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
  render(
    session.kind === "signed-in" ? frame(session.view) : <main class="sign-in">{entrance()}</main>,
    document.body,
  );
  forgetUnusedQueries();
  const title = document.querySelector("h1");
  document.title = `${title?.textContent ?? t.title} · edso`;
  if (wasSignedOut !== (session.kind === "signed-out")) (document.getElementById("token") ?? title)?.focus();
}

function entrance(): ComponentChildren {
  if (session.kind === "signed-out") return signInScreen(session.hasExpired);
  if (session.kind !== "failed")
    return (
      <p class="loading" role="status">
        {t.loading}
      </p>
    );
  return [head(t.title), faultText(session.text), button(t.retry, refresh, "main")];
}

function frame(view: SessionView): ComponentChildren {
  const { login, region } = view;
  const tabs = TABS[login.role];
  const { screen, item } = currentRoute();
  const tab = screen === "" ? tabs[0] : tabs.find((one) => one === screen);
  const links = tabs.map((one) => (
    <a href={linkTo(one)} aria-current={one === tab ? "page" : undefined}>
      {icon(one)}
      {t.screens[one]}
    </a>
  ));
  const fault = faultOf("sign-out");
  return (
    <div class="frame">
      <header class="top">
        <p>
          <b>{userText(region.name)}</b>
          {`${t.roles[login.role]} · `}
          {userText(login.name)}
        </p>
        {button(t.signOut, () => void signOut(), "link")}
      </header>
      <nav class="tabs" aria-label={t.pages}>
        {links}
      </nav>
      <main key={screenPath()}>
        <div>{fault !== null && faultText(fault)}</div>
        {tab === undefined
          ? [head(t.unknownScreen.title), notice(t.unknownScreen.text)]
          : SCREENS[tab](view, item)}
      </main>
      <footer>{t.foot(region.timeZone, time("fullMoment", nowMs()))}</footer>
    </div>
  );
}
