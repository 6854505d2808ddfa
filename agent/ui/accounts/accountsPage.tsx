/** The tabs and routing of the screens at `#/accounts`, for a site's manager and the treasurer of a street or a community. */

import type { FunctionComponent, VNode } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";
import type { Progress } from "../../app/accounts/accounting.ts";
import type { AccountsState } from "../../web/accounts/accountsViews.ts";
import { Frame } from "../frame/frame.tsx";
import { owner } from "../frame/session.ts";
import { LinkRow } from "../shared/form.tsx";
import { isolateName } from "../shared/format.ts";
import { ACCOUNTS_GUIDES } from "../shared/manualPages.ts";
import { hash, routeParts, useHeadingFocus, useTitle } from "../shared/route.ts";
import { SignInPage } from "../signIn/signIn.tsx";
import { Actions, ScreenActions } from "./actions.ts";
import { Head } from "./components.tsx";
import { progress } from "./jobs.ts";
import { loadTexts, t } from "./messages.ts";
import { Outcome } from "./outcome.tsx";
import { Balances } from "./screens/balances.tsx";
import { Bills } from "./screens/bills.tsx";
import { FormerAccounts } from "./screens/erase.tsx";
import { Meters } from "./screens/meters.tsx";
import { Operator } from "./screens/operator.tsx";
import { Payments } from "./screens/payments.tsx";
import { Settings } from "./screens/settings.tsx";
import { followAccounts, isSignedIn, latestAccounts, loading, problem, signInByLink } from "./session.ts";

type Tab = keyof typeof TABS;

const TABS = {
  balances: { Screen: Balances, icon: "M4 20v-7M9.3 20V6M14.7 20v-9M20 20V4" },
  operator: { Screen: Operator, icon: "M12 4v11M7.5 10.5L12 15l4.5-4.5M4.5 19.5h15" },
  bills: { Screen: Bills, icon: "M6 3.5h12v17l-3-2-3 2-3-2-3 2zM9.5 8.5h5M9.5 12.5h5" },
  payments: { Screen: Payments, icon: "M3 9l9-5 9 5zM6 12v5M12 12v5M18 12v5M3.5 20h17" },
  meters: { Screen: Meters, icon: "M2.5 12.5H7l2.5-7 5 13 2.5-6h4.5" },
  settings: { Screen: Settings, icon: "M4 7h9M17 7h3M4 17h3M11 17h9M15 4.5v5M9 14.5v5" },
};

/** Loads the texts, and returns the page. */
export async function loadAccounts(): Promise<FunctionComponent> {
  await loadTexts();
  if (owner.value.isCommunity) await signInByLink();
  return AccountsPage;
}

function AccountsPage(): VNode {
  const { hasPassword, isCommunity, isSite } = owner.value;
  const kind = isCommunity ? "community" : isSite ? "site" : "street";
  useHeadingFocus(hash.value);
  useLayoutEffect(
    () => (kind === "street" && !hasPassword ? location.replace("#/start") : followAccounts()),
    [isSignedIn()],
  );
  if (!isSignedIn()) return <SignInPage guide={isCommunity ? "community" : "month"} />;
  const accounts = latestAccounts.value;
  if (accounts?.otherTreasurer || accounts?.lacksTreasurer)
    return <OtherTreasurer name={accounts.otherTreasurer} />;
  return <Screens kind={accounts?.kind ?? kind} />;
}

/** A street has one set of accounts, so the other gateways offer none. `name` is null if it has no treasurer. */
function OtherTreasurer({ name }: { readonly name: string | null }): VNode {
  const actions = useMemo(() => new ScreenActions(), []);
  useLayoutEffect(() => () => actions.stop(), [actions]);
  useTitle(t.roles.street);
  return (
    <Frame area="accounts" class="accounts" guide="month">
      <Head title={t.roles.street} />
      <p class="notice">{name === null ? t.otherTreasurer.none : t.otherTreasurer.text(isolateName(name))}</p>
      <Actions.Provider value={actions}>
        <FormerAccounts />
      </Actions.Provider>
      <LinkRow href="#/money" text={t.otherTreasurer.ownBills} />
      <a class="aside" href="#/backup/accounts">
        {t.otherTreasurer.takeOver}
      </a>
    </Frame>
  );
}

function Screens({ kind }: Pick<AccountsState, "kind">): VNode {
  const [, name = "", item = ""] = routeParts();
  const offered = (Object.keys(TABS) as Tab[]).filter(
    (one) => one !== (kind === "community" ? "meters" : "operator"),
  );
  const tab = offered.find((one) => one === name) ?? "balances";
  const accounts = latestAccounts.value;
  const { Screen } = TABS[tab];
  const guide = ACCOUNTS_GUIDES.get(`${name}/${item}`) ?? ACCOUNTS_GUIDES.get(name) ?? "month";
  const busy = loading.value ?? progress.value;
  const actions = useMemo(() => new ScreenActions(), [hash.value]);
  useLayoutEffect(() => () => actions.stop(), [actions]);
  useTitle(t.tabs[tab]);
  // In a street, Homes and Health show the state of the gateways.
  const tabs = offered
    .filter((one) => one !== "meters" || one === tab || kind === "site")
    .map((one) => ({
      href: `#/accounts/${one}`,
      name: t.tabs[one],
      icon: TABS[one].icon,
      isCurrent: one === tab,
    }));
  return (
    <Frame
      area="accounts"
      class="accounts"
      tabs={tabs}
      name={owner.value.isCommunity && <bdi>{accounts?.name}</bdi>}
      guide={kind === "community" ? "community" : guide}
      isBusy={busy !== null}
    >
      <Actions.Provider key={hash.value} value={actions}>
        <Outcome />
        {accounts ? <Screen accounts={accounts} item={item} /> : <Head title={t.tabs[tab]} />}
        {accounts === null && problem.value === null && <p class="quiet">{t.stages.reading}</p>}
      </Actions.Provider>
      <div class="progress" aria-live="polite">
        {busy && <ProgressBar {...busy} />}
      </div>
    </Frame>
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
