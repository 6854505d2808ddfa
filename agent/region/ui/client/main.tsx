/** The entry point of the region's web UI. It renders the frame and the screen that the URL names. */

import { render, type VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { useAction } from "../../../ui/shared/action.ts";
import { Button, FaultText } from "../../../ui/shared/form.tsx";
import { language } from "../../../ui/shared/locale.ts";
import { usePolling } from "../../../ui/shared/polling.ts";
import { hash, useHeadingFocus } from "../../../ui/shared/route.ts";
import type { SessionView } from "../../logins/sessionApi.ts";
import { whenSessionEnds } from "./api.ts";
import { Head, Remark } from "./components.tsx";
import { Icon } from "./icons.tsx";
import { Loading } from "./loaded.tsx";
import { t } from "./messages.ts";
import { currentRoute, linkTo, parameter, screenPath } from "./route.ts";
import { SignInScreen } from "./screens/signIn.tsx";
import { SCREENS, TABS } from "./screens.ts";
import { endSession, nowMs, REFRESH_MS, refreshSession, session, signOut } from "./session.ts";
import { time } from "./times.ts";

document.documentElement.lang = language;
whenSessionEnds(endSession);
document.body.replaceChildren();
render(<App />, document.body);

function App(): VNode {
  const current = session.value;
  const isSignedOut = current.kind === "signed-out";
  usePolling(refreshSession, REFRESH_MS);
  useLayoutEffect(() => void document.getElementById(parameter("at"))?.scrollIntoView(), [hash.value]);
  useHeadingFocus(`${isSignedOut} ${screenPath()}`);
  useLayoutEffect(() => document.getElementById("token")?.focus(), [isSignedOut]);
  if (current.kind === "signed-in") return <Frame view={current.view} />;
  return (
    <main class="sign-in">
      {current.kind === "opening" && <Loading />}
      {isSignedOut && <SignInScreen hasExpired={current.hasExpired} />}
      {current.kind === "failed" && (
        <>
          <Head title={t.title} />
          <FaultText>{current.text}</FaultText>
          <Button kind="main" onClick={refreshSession}>
            {t.retry}
          </Button>
        </>
      )}
    </main>
  );
}

function Frame({ view }: { readonly view: SessionView }): VNode {
  const { login, region } = view;
  const tabs = TABS[login.role];
  const { screen, item } = currentRoute();
  const tab = screen === "" ? tabs[0] : tabs.find((one) => one === screen);
  const Screen = tab === undefined ? UnknownScreen : SCREENS[tab];
  const leaving = useAction();
  useLayoutEffect(leaving.clearFault, [hash.value]);
  return (
    <div class="frame">
      <header class="top">
        <p>
          <b>
            <bdi>{region.name}</bdi>
          </b>
          {`${t.roles[login.role]} · `}
          <bdi>{login.name}</bdi>
        </p>
        <Button kind="link" onClick={() => leaving.run(signOut)}>
          {t.signOut}
        </Button>
      </header>
      <nav class="tabs" aria-label={t.pages}>
        {tabs.map((one) => (
          <a href={linkTo(one)} aria-current={one === tab ? "page" : undefined}>
            <Icon name={one} />
            {t.screens[one]}
          </a>
        ))}
      </nav>
      <main key={screenPath()}>
        <div>{leaving.fault && <FaultText>{leaving.fault.text}</FaultText>}</div>
        <Screen view={view} item={item} />
      </main>
      <footer>{t.foot(region.timeZone, time("fullMoment", nowMs()))}</footer>
    </div>
  );
}

function UnknownScreen(): VNode {
  return (
    <>
      <Head title={t.unknownScreen.title} />
      <Remark>{t.unknownScreen.text}</Remark>
    </>
  );
}
