/** The list of a street's homes, each with its state, its balance and its actions. */

import type { VNode } from "preact";
import type { HomeReport } from "../../api/homeReport.ts";
import type { Home } from "../../app/admin/homes.ts";
import { shownName } from "../../core/membership/displayName.ts";
import type { AccountsState } from "../../web/accounts/accountsViews.ts";
import type { HomesView } from "../../web/admin/adminViews.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";
import { isEarlierHome } from "../accounts/earlier.ts";
import { runJob } from "../accounts/jobs.ts";
import type { Answer } from "../gateway.ts";
import { lastEvent } from "../home/live.ts";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { useAction } from "../shared/action.ts";
import { Button, FormFault, LinkButton, LinkRow, Notice } from "../shared/form.tsx";
import { money } from "../shared/format.ts";
import { usePolledQuery } from "../shared/query.ts";
import { explained, stateText, texts } from "./messages.ts";
import { reportParts } from "./reportParts.ts";

const REFRESH_MS = 30_000;

type Props = PageData<HomesView> & { readonly balances: AccountsState | null };

export function Homes(page: PageData<HomesView>): VNode {
  const props = { ...page, balances: useBalances(page.owner) };
  const { homes, nowMs, changes, isSettling, upgrade } = props.value;
  const earlier = homes.filter((home) => isEarlierHome(home, nowMs, props.balances?.accounts ?? []));
  const changesLink = (text: string) => <LinkButton kind="link" href="#/changes" text={text} />;
  return (
    <>
      <Title text={texts.homes.title} />
      {!isSettling && <Notice title={texts.homes.standstill} text={texts.homes.standstillText} />}
      {changes.refused > 0 && <Notice title={t.change.refused} text={changesLink(t.change.list)} />}
      {(upgrade.kind === "possible" || upgrade.kind === "blocked") && (
        <Notice
          title={texts.upgrade.old}
          text={<LinkButton kind="link" href="#/admin/upgrade" text={texts.upgrade.title} />}
        />
      )}
      {changes.waiting > 0 && <p>{changesLink(texts.homes.waiting(changes.waiting))}</p>}
      {props.owner.isSite ? (
        <LinkRow kind="main" href="#/accounts/people/move" text={texts.homes.siteMove} />
      ) : (
        <LinkRow kind="main" href="#/admin/invite" text={t.invite.title} />
      )}
      <List {...props} homes={homes.filter((home) => !earlier.includes(home))} />
      <OtherLinks {...page.owner} />
      {earlier.length > 0 && (
        <details>
          <summary>{texts.homes.earlier(earlier.length)}</summary>
          <List {...props} homes={earlier} />
        </details>
      )}
    </>
  );
}

/** Takes the place of the list on the gateway of a home that has left. */
export function FormerHome(): VNode {
  return (
    <>
      <Title text={texts.homes.title} />
      <p class="lead">{texts.homes.hasLeft}</p>
      <LinkRow href="#/admin/reset" text={texts.reset.title} />
    </>
  );
}

/** A street's first treasurer gets to the accounts from here, because the navigation does not offer them yet. */
function OtherLinks({ isSite, keepsAccounts }: OwnerState): VNode {
  return (
    <p class="ways-out">
      <a href="#/meters/approve">{texts.homes.approve}</a>
      {!isSite && !keepsAccounts && <a href="#/accounts">{texts.homes.accounts}</a>}
      <a href="#/admin/region">{texts.region.open}</a>
      {!isSite && <a href="#/admin/recovery">{texts.recovery.title}</a>}
      {!isSite && <a href="#/admin/reset">{texts.reset.title}</a>}
    </p>
  );
}

function List({ homes, ...page }: Props & { readonly homes: readonly Home[] }): VNode {
  const { displayNames, self } = page.value;
  const dso = lastEvent.value?.home?.dso;
  return (
    <ul class="home-list">
      {homes.map((home) => (
        <li key={`${home.name} ${home.account}`}>
          <details>
            <summary>
              <span>
                <bdi>{shownName(home.name, displayNames)}</bdi>
                {home.name === self && home.state !== "moved-out" && ` · ${texts.homes.self}`}
                {home.name === dso && home.state === "online" && ` · ${texts.homes.dso}`}
                <small class={home.state}>{stateText(home)}</small>
                {home.report && <Report report={home.report} isUsual={false} />}
              </span>
              {page.balances && <Balance {...page.balances} account={home.account} />}
            </summary>
            {home.report && <Report report={home.report} isUsual />}
            <Actions {...page} home={home} />
          </details>
        </li>
      ))}
    </ul>
  );
}

/** The list shows what sets a home apart, and leaves the usual facts until the home is opened. */
function Report({ report, isUsual }: Readonly<{ report: HomeReport; isUsual: boolean }>): VNode {
  const parts = reportParts(report).filter((part) => part.isUsual === isUsual);
  return (
    <small class="report">
      {parts.map(({ text, isFault }, at) => (
        <>
          {at > 0 && " · "}
          {isFault ? <strong>{text}</strong> : text}
        </>
      ))}
    </small>
  );
}

/** Shows what is open of a household's bills. */
function Balance({
  account,
  accounts,
  digits,
  currency,
}: AccountsState & Pick<Home, "account">): VNode | null {
  const bill = accounts.find((one) => one.account === account)?.bill;
  if (!bill) return null;
  const { openCents, overdueCents } = bill;
  const owed = overdueCents > 0 ? "overdue" : "open";
  const state = openCents === 0 ? "settled" : openCents < 0 ? "credit" : owed;
  return (
    <span class={`balance ${state}`}>
      {money(Math.abs(openCents) / 10 ** digits, digits, currency)}
      <small>{texts.homes.balances[state]}</small>
    </span>
  );
}

function Actions({ home, send, owner }: Props & { readonly home: Home }): VNode {
  const { name, state, account, isGateway, hasGaps, change } = home;
  const action = useAction();
  const withdraw = async () => explained((await send("admin/withdraw", { name })).fault);
  const isStaying = state === "online" || state === "offline" || state === "no-readings";
  const move =
    state === "moved-out" ? texts.homes.moveIn : isStaying ? texts.homes.moveOut : texts.homes.follow;
  const hasItems = account !== null && owner.keepsAccounts === true && !owner.isSite;
  const links = [
    hasItems && [`#/accounts/balances/${account}`, texts.homes.items],
    account !== null && [`#/admin/move/${account}`, move],
    hasGaps && [`#/admin/gaps/${name}`, texts.gaps.title],
    isStaying && isGateway && [`#/meters/replace-gateway/${name}`, texts.homes.replace],
    change !== null && ["#/changes", t.invite.signAgain],
    (state === "accepted" || state === "voting") && ["#/changes", t.change.list],
    (state === "invited" || state === "failed") && [`#/admin/invite/${name}`, texts.homes.inviteAgain],
  ].filter((link) => link !== false);
  return (
    <>
      <p class="buttons">
        {links.map(([href = "", text = ""]) => (
          <LinkButton href={href} text={text} />
        ))}
        {state === "invited" && <Button onClick={() => action.run(withdraw)}>{texts.homes.withdraw}</Button>}
      </p>
      <FormFault action={action} />
    </>
  );
}

/** Reads the households' balances, or returns null while they are unknown. The accounts' own screens name the cause. */
function useBalances({ keepsAccounts, isSite }: OwnerState): AccountsState | null {
  const read = async (): Promise<Answer<AccountsState | null>> => {
    const job =
      keepsAccounts && !isSite ? await runJob<AccountsState>("state", {}, () => {}).catch(() => null) : null;
    return { kind: "done", value: job?.result.damage.length === 0 ? job.result : null };
  };
  return usePolledQuery(read, REFRESH_MS).value;
}
