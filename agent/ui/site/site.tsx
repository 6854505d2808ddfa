/**
 * The entry point of the site's web UI. The URL fragment holds an account or `all`, then a year, month or
 * day.
 */

import { type ComponentChildren, render } from "preact";
import type { AccountPageView, DayView, ReadProgress, SiteVisitor } from "../../web/site/siteViews.ts";
import { act, askOwnerState, askSite } from "../gateway.ts";
import { language } from "../shared/locale.ts";
import { followBestTime } from "./bestTimePanel.tsx";
import { dayScreen } from "./dayScreen.tsx";
import { accountScreen, houseScreen, totalsScreen } from "./periodScreens.tsx";
import { errorText, siteMessages } from "./siteMessages.ts";
import { siteSignIn } from "./siteSignIn.tsx";

const main = document.querySelector("main") as HTMLElement;
/** Counts navigations, so that a slow response cannot replace a newer screen. */
let asked = 0;

document.documentElement.lang = language;
addEventListener("hashchange", () => void enter());
void enter();

async function enter(): Promise<void> {
  const turn = ++asked;
  const put = (...screen: readonly ComponentChildren[]) => {
    if (turn !== asked) return;
    render(screen, main);
    main.setAttribute("aria-busy", "false");
  };
  main.setAttribute("aria-busy", "true");
  const [visitor, owner] = await Promise.all([askSite<SiteVisitor | null>("visitor"), askOwnerState()]);
  if (visitor.kind !== "done") return put(<h1>{errorText(visitor)}</h1>);
  const [, named = "all", date = ""] = /^#\/(\w+)\/?([\d-]*)$/.exec(location.hash) ?? [];
  const { hasPassword = true, right = null } = owner.kind === "done" ? owner.value : {};
  if (named === "totals" && right !== null)
    return put(
      <div class="top">
        <a href="#/">{siteMessages.signIn}</a>
      </div>,
      await screenOf(named, date, put),
    );
  if (visitor.value === null)
    return put(siteSignIn({ hasPassword, isOpen: right !== null, redraw: put, enter }));
  const { account: own } = visitor.value;
  const top = (
    <div class="top">
      <a href="#/">{own === null ? siteMessages.all : siteMessages.tenantDoor}</a>
      {own === null && <a href="/#/accounts">{siteMessages.manage}</a>}
      <button onClick={leave}>{siteMessages.signOut}</button>
    </div>
  );
  const redraw = (screen: ComponentChildren) => put(top, screen);
  const isStartOfTenant = own !== null && date === "";
  redraw(await screenOf(own ?? named, date, redraw, () => isStartOfTenant && turn === asked));
}

/** Loads a screen. `wantsBestTime` returns true while the screen is a tenant's first one and is still shown. */
function screenOf(
  account: string,
  date: string,
  redraw: (screen: ComponentChildren) => void,
  wantsBestTime = () => false,
): Promise<ComponentChildren> {
  const load = async <View extends object>(
    endpoint: string,
    screen: (view: View) => ComponentChildren,
  ): Promise<ComponentChildren> => {
    for (;;) {
      const answer = await askSite<View | ReadProgress>(endpoint);
      if (answer.kind !== "done")
        return (
          <p class="notice" role="alert">
            {errorText(answer)}
          </p>
        );
      if (!("readPercent" in answer.value)) return screen(answer.value);
      redraw(<p role="status">{siteMessages.reading(answer.value.readPercent)}</p>);
    }
  };
  const query = date === "" ? "" : `?period=${date}`;
  if (account === "totals") return load(`totals${query}`, totalsScreen);
  if (account === "all") return load(`accounts${query}`, houseScreen);
  if (date.length <= "2027-01".length)
    return load(`accounts/${account}${query}`, (view: AccountPageView) => {
      const isSupplied =
        view.own.stays.some(({ to }) => to === null) && view.cuts.every(({ stage }) => stage !== "cut");
      if (isSupplied)
        void followBestTime(account, (panel) => redraw(accountScreen(view, panel)), wantsBestTime);
      return accountScreen(view, null);
    });
  scrollTo(0, 0);
  return load(`accounts/${account}/day?date=${date}`, (view: DayView) =>
    dayScreen(view, { account, date }, redraw),
  );
}

async function leave(): Promise<void> {
  await Promise.all([act("site/sign-out"), act("owner/sign-out")]);
  await enter();
}
