/** The layout and routing of the screens at `#/accounts`, for a site's manager and a street's treasurer. */
import type { AccountsState } from "../../web/accounts/accountsViews.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { type Child, draw, h, loadStyle } from "../shared/dom.ts";
import { button, form, quiet } from "../shared/formControls.ts";
import { leaveScreen, refresh, signIn, signOut } from "./actions.ts";
import { head, input, link, refusalNotice, submit, written } from "./components.ts";
import { loadTexts, t } from "./messages.ts";
import { balances } from "./screens/balances.ts";
import { bills, reviewBills } from "./screens/bills.ts";
import { meters } from "./screens/meters.ts";
import { payments } from "./screens/payments.ts";
import { people } from "./screens/people.ts";
import { settings } from "./screens/settings.ts";
import { change, onChange, state } from "./state.ts";

type Tab = keyof typeof TABS;

const TABS = {
  balances: { screen: balances, icon: "M4 20v-7M9.3 20V6M14.7 20v-9M20 20V4" },
  people: { screen: people, icon: "M2.5 19v-8L7 7l4.5 4v8zM12.5 19v-8L17 7l4.5 4v8z" },
  bills: { screen: bills, icon: "M6 3.5h12v17l-3-2-3 2-3-2-3 2zM9.5 8.5h5M9.5 12.5h5" },
  payments: { screen: payments, icon: "M3 9l9-5 9 5zM6 12v5M12 12v5M18 12v5M3.5 20h17" },
  meters: { screen: meters, icon: "M2.5 12.5H7l2.5-7 5 13 2.5-6h4.5" },
  settings: { screen: settings, icon: "M4 7h9M17 7h3M4 17h3M11 17h9M15 4.5v5M9 14.5v5" },
} satisfies Record<
  string,
  { screen(accounts: AccountsState, route: readonly string[]): Child; icon: string }
>;

/** The accounts are read again more often while a change waits for its block. */
const REFRESH_MS = { waiting: 3_000, idle: 30_000 } as const;

/** The last outcome that was scrolled into view. */
let announced: unknown = null;

/** Loads the styles and texts, and starts rendering. */
export async function openAccounts(rights: OwnerState): Promise<void> {
  if (!rights.hasPassword && !rights.isSite) return location.replace("#/start");
  await Promise.all([loadTexts(), ...["/home.css", "/accounts.css"].map(loadStyle)]);
  onChange(show);
  change({ rights });
  addEventListener("hashchange", () => {
    leaveScreen();
    document.querySelector("h1")?.focus();
    scrollTo(0, 0);
    void update();
  });
  let refreshedMs = 0;
  for (;;) {
    const isWaiting =
      state.accounts === null || state.accounts.waiting > 0 || state.accounts.changing !== null;
    if (!document.hidden && (isWaiting || performance.now() - refreshedMs > REFRESH_MS.idle)) {
      await update();
      refreshedMs = performance.now();
    }
    await new Promise((done) => setTimeout(done, REFRESH_MS.waiting));
  }
}

async function update(): Promise<void> {
  await refresh();
  const [tab, ...route] = routeOf();
  if (tab === "bills" && route.length === 0 && state.accounts !== null) await reviewBills(state.accounts);
}

function routeOf(): readonly [Tab, ...string[]] {
  const [, , name = "", ...route] = location.hash.split("/");
  return Object.hasOwn(TABS, name) ? [name as Tab, ...route] : ["balances"];
}

function show(): void {
  const { rights, accounts, problem } = state;
  const [tab, ...route] = routeOf();
  const kind = accounts?.kind ?? (rights?.isSite ? "site" : "street");
  const names = { ...t.tabs, people: t.people.title[kind] };
  if (rights?.right !== "change") {
    document.title = `${t.signIn.title[kind]} · edso`;
    return draw(document.body, h("main", { class: "sign-in" }, signInScreen(kind)));
  }
  document.title = `${names[tab]} · edso`;
  const tabs = Object.entries(TABS).map(([name, { icon }]) =>
    h(
      "a",
      { href: `#/accounts/${name}`, "aria-current": name === tab && "page" },
      h("svg", { class: "icon", viewBox: "0 0 24 24", "aria-hidden": "true" }, h("path", { d: icon })),
      names[name as Tab],
    ),
  );
  const main = h(
    "main",
    { key: location.hash, "aria-busy": String(state.busy !== null) },
    h(
      "div",
      { id: "outcome" },
      problem !== null && refusalNotice(problem),
      outcome(),
      accounts && pending(accounts),
    ),
    accounts === null
      ? [head(names[tab]), problem === null && quiet(t.stages.reading)]
      : TABS[tab].screen(accounts, route),
  );
  const nav = h("nav", { class: "tabs", "aria-label": t.pages }, tabs);
  draw(document.body, h("div", { class: "frame accounts" }, top(kind), nav, main, progress()));
  revealOutcome();
}

function top(kind: AccountsState["kind"]): Child {
  const faults = state.status?.health?.faults.filter(({ severity }) => severity !== "info").length ?? 0;
  return h(
    "header",
    { class: "top" },
    h("p", {}, h("b", {}, written(state.accounts?.name ?? "")), " ", h("span", {}, t.roles[kind])),
    h(
      "div",
      {},
      faults > 0 && link("meters", t.meters.faults(faults), "bad"),
      button(t.signIn.signOut, () => void signOut(), "link"),
    ),
  );
}

function outcome(): Child {
  const [done, ...warnings] = state.done;
  return [
    h("div", {}, state.refusal !== null && refusalNotice(state.refusal)),
    h(
      "div",
      { role: "status" },
      done !== undefined &&
        h(
          "div",
          { class: "notice" },
          h("b", {}, done),
          warnings.map((text) => h("p", { lang: "en" }, text)),
        ),
    ),
  ];
}

function pending({ waiting, lost, damage }: AccountsState): Child {
  const toList = h("a", { href: "#/changes" }, t.changes);
  return [
    damage.map(refusalNotice),
    (lost.length > 0 ||
      state.status?.health?.faults.some(({ code }) => code === "CHANGE_REFUSED") === true) &&
      h(
        "div",
        { class: "notice bad" },
        h("b", {}, lost.length > 0 ? t.lost : t.refusedChange),
        lost.map((text) => h("p", { lang: "en" }, text)),
        h("p", {}, toList),
      ),
    waiting > 0 && h("p", { class: "notice" }, t.waiting, " ", toList),
  ];
}

function progress(): Child {
  const { busy } = state;
  const bar =
    busy &&
    h("progress", {
      max: 100,
      value: busy.percent,
      key: busy.percent === null,
      "aria-label": t.stages[busy.stage],
    });
  return h(
    "aside",
    { class: "progress", "aria-live": "polite" },
    busy && h("div", {}, t.stages[busy.stage], bar),
  );
}

/** The outcome of an action appears at the top of the page, which may be far from its button. */
function revealOutcome(): void {
  const current = state.refusal ?? (state.done.length > 0 ? state.done : null);
  if (current !== null && current !== announced)
    document.getElementById("outcome")?.scrollIntoView({ block: "nearest" });
  announced = current;
}

function signInScreen(kind: AccountsState["kind"]): Child {
  const { rights, typed, refusal } = state;
  const { password = "" } = typed;
  const forTenants = [
    h("h1", { tabindex: "-1" }, t.signIn.site),
    h("p", { class: "buttons" }, h("a", { class: "button", href: "/site" }, t.signIn.tenant)),
    rights?.right === "look" &&
      h("p", {}, h("a", { class: "aside", href: "/site#/totals" }, t.signIn.totals)),
  ];
  const withPassword = form(
    () => void (password !== "" && signIn(password).then(update)),
    input({
      id: "password",
      label: t.signIn.password,
      type: "password",
      autocomplete: "current-password",
      maxlength: 256,
    }),
    h("div", {}, refusal !== null && refusalNotice(refusal)),
    submit(t.signIn.enter),
    h("p", { class: "ways-out" }, h("a", { href: "#/start" }, t.signIn.forgotten)),
  );
  const first = h(
    "p",
    { class: "buttons" },
    h("a", { class: "button main", href: "#/start" }, t.signIn.first),
  );
  return [
    kind === "site" && forTenants,
    h(kind === "site" ? "h2" : "h1", {}, t.signIn.title[kind]),
    rights?.hasPassword ? withPassword : first,
  ];
}
