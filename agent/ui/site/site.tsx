/** The entry point of the site's web UI. */

import { signal } from "@preact/signals";
import { render, type VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { act } from "../gateway.ts";
import { language } from "../shared/locale.ts";
import { HelpLink } from "../shared/manualLinks.tsx";
import { useQuery } from "../shared/query.ts";
import { hash } from "../shared/route.ts";
import { DayScreen } from "./dayScreen.tsx";
import { loadPage, type Page } from "./loadPage.ts";
import { AccountScreen, HouseScreen, TotalsScreen } from "./periodScreens.tsx";
import { errorText, siteMessages } from "./siteMessages.ts";
import { SiteSignIn } from "./siteSignIn.tsx";

type Props = Page & { reload(): Promise<void> };

/** Each sign-out discards the loaded data. */
const signOuts = signal(0);

document.documentElement.lang = language;
document.body.replaceChildren();
render(<App />, document.body);

function App(): VNode {
  return <Site key={signOuts.value} />;
}

function Site(): VNode {
  const { value: page, failure, isCurrent, reload } = useQuery(hash.value, loadPage);
  // The gateway holds each request for a moment while it calculates, so the next one needs no pause.
  useLayoutEffect(() => {
    if (page?.content.kind === "reading") void reload();
  }, [page]);
  return (
    <main aria-busy={!isCurrent && failure === null}>
      {failure && <h1>{errorText(failure)}</h1>}
      {page && !failure && (
        <>
          {page.content.kind !== "sign-in" && <Header {...page} />}
          <Screen {...page} reload={reload} />
        </>
      )}
      <HelpLink guide="building#give-tenants-access" />
    </main>
  );
}

function Header({ visitor }: Page): VNode {
  const signOut = () =>
    Promise.all([act("site/sign-out"), act("owner/sign-out")]).then(() => signOuts.value++);
  const isManager = visitor?.account === null;
  return (
    <div class="top">
      <a href="#/">{siteMessages[visitor === null ? "signIn" : isManager ? "all" : "tenantDoor"]}</a>
      {isManager && <a href="/#/accounts">{siteMessages.manage}</a>}
      {visitor && (
        <button type="button" onClick={signOut}>
          {siteMessages.signOut}
        </button>
      )}
    </div>
  );
}

function Screen({ content, reload }: Props): VNode {
  switch (content.kind) {
    case "sign-in":
      return <SiteSignIn {...content} onSignedIn={reload} />;
    case "failed":
      return (
        <p class="notice" role="alert">
          {content.text}
        </p>
      );
    case "reading":
      return <p role="status">{siteMessages.reading(content.percent)}</p>;
    case "totals":
      return <TotalsScreen {...content} />;
    case "house":
      return <HouseScreen {...content} />;
    case "account":
      return <AccountScreen key={content.view.own.account} {...content} />;
    case "day":
      return <DayScreen key={`${content.account}/${content.date}`} {...content} />;
    default:
      return content satisfies never;
  }
}
