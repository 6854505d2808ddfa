/** The layout and routing of the screens at `#/accounts`, for a site's manager and a street's treasurer. */

import { type ComponentChildren, h, render } from "preact";
import type { AccountsState } from "../../web/accounts/accountsViews.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { button, form, quiet } from "../shared/formControls.tsx";
import { loadStyle } from "../shared/loadStyle.ts";
import { leaveScreen, refresh, signIn, signOut } from "./actions.ts";
import { head, input, link, refusalNotice, submit, written } from "./components.tsx";
import { loadTexts, t } from "./messages.ts";
import { balances } from "./screens/balances.tsx";
import { bills, reviewBills } from "./screens/bills.tsx";
import { meters } from "./screens/meters.tsx";
import { payments } from "./screens/payments.tsx";
import { people } from "./screens/people.tsx";
import { settings } from "./screens/settings.tsx";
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
  { screen(accounts: AccountsState, route: readonly string[]): ComponentChildren; icon: string }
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
    return render(<main class="sign-in">{signInScreen(kind)}</main>, document.body);
  }
  document.title = `${names[tab]} · edso`;
  const tabs = Object.entries(TABS).map(([name, { icon }]) => (
    <a href={`#/accounts/${name}`} aria-current={name === tab ? "page" : undefined}>
      <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
        <path d={icon} />
      </svg>
      {names[name as Tab]}
    </a>
  ));
  const main = (
    <main key={location.hash} aria-busy={state.busy !== null}>
      <div id="outcome">
        {problem !== null && refusalNotice(problem)}
        {outcome()}
        {accounts && pending(accounts)}
      </div>
      {accounts === null
        ? [head(names[tab]), problem === null && quiet(t.stages.reading)]
        : TABS[tab].screen(accounts, route)}
    </main>
  );
  const nav = (
    <nav class="tabs" aria-label={t.pages}>
      {tabs}
    </nav>
  );
  render(
    <div class="frame accounts">
      {top(kind)}
      {nav}
      {main}
      {progress()}
    </div>,
    document.body,
  );
  revealOutcome();
}

function top(kind: AccountsState["kind"]): ComponentChildren {
  const faults = state.status?.health?.faults.filter(({ severity }) => severity !== "info").length ?? 0;
  return (
    <header class="top">
      <p>
        <b>{written(state.accounts?.name ?? "")}</b> <span>{t.roles[kind]}</span>
      </p>
      <div>
        {faults > 0 && link("meters", t.meters.faults(faults), "bad")}
        {button(t.signIn.signOut, () => void signOut(), "link")}
      </div>
    </header>
  );
}

function outcome(): ComponentChildren {
  const [done, ...warnings] = state.done;
  return [
    <div>{state.refusal !== null && refusalNotice(state.refusal)}</div>,
    <div role="status">
      {done !== undefined && (
        <div class="notice">
          <b>{done}</b>
          {warnings.map((text) => (
            <p lang="en">{text}</p>
          ))}
        </div>
      )}
    </div>,
  ];
}

function pending({ waiting, lost, damage }: AccountsState): ComponentChildren {
  const toList = <a href="#/changes">{t.changes}</a>;
  return [
    damage.map(refusalNotice),
    (lost.length > 0 ||
      state.status?.health?.faults.some(({ code }) => code === "CHANGE_REFUSED") === true) && (
      <div class="notice bad">
        <b>{lost.length > 0 ? t.lost : t.refusedChange}</b>
        {lost.map((text) => (
          <p lang="en">{text}</p>
        ))}
        <p>{toList}</p>
      </div>
    ),
    waiting > 0 && (
      <p class="notice">
        {t.waiting} {toList}
      </p>
    ),
  ];
}

function progress(): ComponentChildren {
  const { busy } = state;
  const bar = busy && (
    <progress
      max={100}
      value={busy.percent ?? undefined}
      key={busy.percent === null}
      aria-label={t.stages[busy.stage]}
    />
  );
  return (
    <aside class="progress" aria-live="polite">
      {busy && (
        <div>
          {t.stages[busy.stage]}
          {bar}
        </div>
      )}
    </aside>
  );
}

/** The outcome of an action appears at the top of the page, which may be far from its button. */
function revealOutcome(): void {
  const current = state.refusal ?? (state.done.length > 0 ? state.done : null);
  if (current !== null && current !== announced)
    document.getElementById("outcome")?.scrollIntoView({ block: "nearest" });
  announced = current;
}

function signInScreen(kind: AccountsState["kind"]): ComponentChildren {
  const { rights, typed, refusal } = state;
  const { password = "" } = typed;
  const forTenants = [
    <h1 tabindex={-1}>{t.signIn.site}</h1>,
    <p class="buttons">
      <a class="button" href="/site">
        {t.signIn.tenant}
      </a>
    </p>,
    rights?.right === "look" && (
      <p>
        <a class="aside" href="/site#/totals">
          {t.signIn.totals}
        </a>
      </p>
    ),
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
    <div>{refusal !== null && refusalNotice(refusal)}</div>,
    submit(t.signIn.enter),
    <p class="ways-out">
      <a href="#/start">{t.signIn.forgotten}</a>
    </p>,
  );
  const first = (
    <p class="buttons">
      <a class="button main" href="#/start">
        {t.signIn.first}
      </a>
    </p>
  );
  return [
    kind === "site" && forTenants,
    h(kind === "site" ? "h2" : "h1", {}, t.signIn.title[kind]),
    rights?.hasPassword ? withPassword : first,
  ];
}
