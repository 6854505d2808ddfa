/** The layout and routing of the screens at `#/accounts`, for a site's manager and the treasurer of a street or a community. */

import { render, type VNode } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";
import type { Progress } from "../../app/accounts/accounting.ts";
import type { AccountsState } from "../../web/accounts/accountsViews.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { Button } from "../shared/form.tsx";
import { isolateName } from "../shared/format.ts";
import { loadStyle } from "../shared/loadStyle.ts";
import { HelpLink } from "../shared/manualLinks.tsx";
import { ACCOUNTS_GUIDES } from "../shared/manualPages.ts";
import { hash, routeParts, useHeadingFocus, useTitle } from "../shared/route.ts";
import { Actions, ScreenActions } from "./actions.ts";
import { Head, Link } from "./components.tsx";
import { progress } from "./jobs.ts";
import { loadTexts, t } from "./messages.ts";
import { Outcome } from "./outcome.tsx";
import { Balances } from "./screens/balances.tsx";
import { Bills } from "./screens/bills.tsx";
import { currentFaults, Meters } from "./screens/meters.tsx";
import { Operator } from "./screens/operator.tsx";
import { Payments } from "./screens/payments.tsx";
import { People } from "./screens/people.tsx";
import { Settings } from "./screens/settings.tsx";
import { SignIn } from "./screens/signIn.tsx";
import {
  gatewayStatus,
  isSignedIn,
  latestAccounts,
  loading,
  problem,
  signInByLink,
  signOut,
  startSession,
} from "./session.ts";

type Tab = keyof typeof TABS;

const TABS = {
  balances: { Screen: Balances, icon: "M4 20v-7M9.3 20V6M14.7 20v-9M20 20V4" },
  people: { Screen: People, icon: "M2.5 19v-8L7 7l4.5 4v8zM12.5 19v-8L17 7l4.5 4v8z" },
  operator: { Screen: Operator, icon: "M12 4v11M7.5 10.5L12 15l4.5-4.5M4.5 19.5h15" },
  bills: { Screen: Bills, icon: "M6 3.5h12v17l-3-2-3 2-3-2-3 2zM9.5 8.5h5M9.5 12.5h5" },
  payments: { Screen: Payments, icon: "M3 9l9-5 9 5zM6 12v5M12 12v5M18 12v5M3.5 20h17" },
  meters: { Screen: Meters, icon: "M2.5 12.5H7l2.5-7 5 13 2.5-6h4.5" },
  settings: { Screen: Settings, icon: "M4 7h9M17 7h3M4 17h3M11 17h9M15 4.5v5M9 14.5v5" },
};

/** Loads the styles and texts, and starts rendering. */
export async function openAccounts(owner: OwnerState): Promise<void> {
  if (!owner.hasPassword && !owner.isSite && !owner.isCommunity) return location.replace("#/start");
  await Promise.all([loadTexts(), ...["/home.css", "/accounts.css"].map(loadStyle)]);
  startSession(owner);
  if (owner.isCommunity) await signInByLink();
  document.body.replaceChildren();
  render(<App kind={owner.isCommunity ? "community" : owner.isSite ? "site" : "street"} />, document.body);
}

function App({ kind }: Pick<AccountsState, "kind">): VNode {
  useHeadingFocus(hash.value);
  if (!isSignedIn()) return <SignIn kind={kind} />;
  const other = latestAccounts.value?.otherTreasurer;
  return other ? <OtherTreasurer name={other} /> : <Frame kind={latestAccounts.value?.kind ?? kind} />;
}

/** A street has one set of accounts, so the other gateways offer none. */
function OtherTreasurer({ name }: { readonly name: string }): VNode {
  useTitle(t.roles.street);
  return (
    <div class="frame accounts">
      <Top kind="street" onSignOut={() => void signOut().catch(() => {})} />
      <main>
        <Head title={t.roles.street} />
        <p class="notice">{t.otherTreasurer.text(isolateName(name))}</p>
        <p class="buttons">
          <a class="button" href="#/money">
            {t.otherTreasurer.ownBills}
          </a>
        </p>
        <a class="aside" href="#/backup/accounts">
          {t.otherTreasurer.takeOver}
        </a>
      </main>
    </div>
  );
}

function Frame({ kind }: Pick<AccountsState, "kind">): VNode {
  const [, name = "", item = ""] = routeParts();
  const tabs = Object.entries(TABS).filter(([one]) => one !== (kind === "community" ? "meters" : "operator"));
  const tab = tabs.some(([one]) => one === name) ? (name as Tab) : "balances";
  const names = { ...t.tabs, people: t.people.title[kind] };
  const accounts = latestAccounts.value;
  const { Screen } = TABS[tab];
  const guide = ACCOUNTS_GUIDES.get(`${tab}/${item}`) ?? ACCOUNTS_GUIDES.get(tab) ?? "month";
  const busy = loading.value ?? progress.value;
  const actions = useMemo(() => new ScreenActions(), [hash.value]);
  useLayoutEffect(() => () => actions.stop(), [actions]);
  useTitle(names[tab]);
  return (
    <div class="frame accounts">
      <Top kind={kind} onSignOut={() => actions.run(signOut)} />
      <nav class="tabs" aria-label={t.pages}>
        {tabs.map(([one, { icon }]) => (
          <a href={`#/accounts/${one}`} aria-current={one === tab ? "page" : undefined}>
            <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
              <path d={icon} />
            </svg>
            {names[one as Tab]}
          </a>
        ))}
      </nav>
      <main key={hash.value} aria-busy={busy !== null}>
        <Actions.Provider value={actions}>
          <Outcome />
          {accounts ? <Screen accounts={accounts} item={item} /> : <Head title={names[tab]} />}
          {accounts === null && problem.value === null && <p class="quiet">{t.stages.reading}</p>}
        </Actions.Provider>
        <HelpLink guide={kind === "community" ? "community" : guide} />
      </main>
      <aside class="progress" aria-live="polite">
        {busy && <ProgressBar {...busy} />}
      </aside>
    </div>
  );
}

function Top({ kind, onSignOut }: Pick<AccountsState, "kind"> & { onSignOut(): void }): VNode {
  const faults = kind === "community" ? 0 : currentFaults().length;
  return (
    <header class="top">
      <p>
        <b>
          <bdi>{(kind === "street" && gatewayStatus.value?.streetName) || latestAccounts.value?.name}</bdi>
        </b>{" "}
        {kind === "street" ? (
          <a href="#/admin" class="up">
            {t.administration}
          </a>
        ) : (
          <span>{t.roles[kind]}</span>
        )}
      </p>
      <div>
        {faults > 0 && <Link to="meters" text={t.meters.faults(faults)} class="bad" />}
        <Button kind="link" onClick={onSignOut}>
          {t.signIn.signOut}
        </Button>
      </div>
    </header>
  );
}

function ProgressBar({ stage, percent }: Progress): VNode {
  return (
    <div>
      {t.stages[stage]}
      <progress max={100} value={percent ?? undefined} aria-label={t.stages[stage]} />
    </div>
  );
}
