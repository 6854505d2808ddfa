/** The dashboard's tabs and routing. */

import type { VNode } from "preact";
import { Frame } from "../frame/frame.tsx";
import { onDemand } from "../frame/onDemand.tsx";
import { owner, right } from "../frame/session.ts";
import { HelpLink } from "../shared/manualLinks.tsx";
import { hash, routeParts, useHeadingFocus, useTitle } from "../shared/route.ts";
import { RecoveryCode } from "../signIn/recoveryCode.tsx";
import { Head, ICONS, Title } from "./components.tsx";
import { WithHealth } from "./health/withHealth.ts";
import { type LastEvent, liveOf, useLastEvent } from "./live.ts";
import { t } from "./messages.ts";
import { TopNotice } from "./notices.tsx";
import { newCode } from "./owner.ts";

const TABS = ["now", "history", "neighbours", "money", "data", "health"] as const;
const SITE_TABS = ["data", "health"] as const;

/** The screens that a tab leads to. */
const PARTS_OF_TABS = new Map<string, Tab>([
  ["why", "money"],
  ["access", "data"],
]);

type Tab = (typeof TABS)[number];
type StatusProps = { readonly status: LastEvent | null };

const Later = onDemand(async () => {
  const screens = await import("./laterScreens.ts");
  await screens.loadLaterTexts();
  return screens;
});

const WithAdmission = onDemand(() => import("./admissionNotice.tsx"));
const WithNow = onDemand(() => import("./screens/now.tsx"));
const WithSignIn = onDemand(() =>
  Promise.all([import("../signIn/setPassword.tsx"), import("../signIn/signIn.tsx")]),
);

export function Dashboard(): VNode {
  const status = useLastEvent();
  const [name = "", ...route] = routeParts();
  const tab = PARTS_OF_TABS.get(name) ?? TABS.find((one) => one === name) ?? "now";
  const code = newCode.value;
  const isSigningIn = code !== null || right.value === null || ["start", "sign-in", "compare"].includes(name);
  const isReset = name === "start" && owner.value.hasPassword;
  useTitle(isSigningIn ? t.title : t.screens[tab]);
  useHeadingFocus(`${isSigningIn} ${code?.code} ${hash.value}`);
  if (isSigningIn)
    return (
      <main class="sign-in">
        {code === null ? <SignInScreen key={hash.value} status={status} /> : <RecoveryCode {...code} />}
        <HelpLink
          guide={isReset ? "dashboard#reset-a-forgotten-password" : "dashboard#sign-in-for-the-first-time"}
        />
      </main>
    );
  const admission = status?.home?.admission;
  const joining = admission && (
    <WithAdmission>{({ AdmissionNotice }) => <AdmissionNotice view={admission} />}</WithAdmission>
  );
  const fault = status && (
    <WithHealth fallback={() => null}>{({ FaultNotice }) => <FaultNotice status={status} />}</WithHealth>
  );
  const tabs = (owner.value.isSite ? SITE_TABS : TABS).map((one) => ({
    href: `#/${one}`,
    name: t.screens[one],
    icon: ICONS[one],
    isCurrent: one === tab,
  }));
  return (
    <Frame area="home" tabs={tabs}>
      <div role="status" key={name}>
        <TopNotice status={status} tab={tab} joining={joining} fault={fault} />
      </div>
      <Screen key={`screen ${hash.value}`} name={name === "why" ? name : tab} route={route} status={status} />
    </Frame>
  );
}

function SignInScreen({ status }: StatusProps): VNode {
  const [name, code = ""] = routeParts();
  if (name === "compare" && right.value !== null)
    return <Later>{({ Compare }) => <Compare status={status} />}</Later>;
  const isStart = name === "start";
  return (
    <WithSignIn fallback={(text) => <Title>{text}</Title>}>
      {([{ SetPassword }, { SignIn }]) =>
        isStart || !owner.value.hasPassword ? <SetPassword linkedCode={isStart ? code : ""} /> : <SignIn />
      }
    </WithSignIn>
  );
}

function Screen(props: StatusProps & Readonly<{ name: Tab | "why"; route: readonly string[] }>): VNode {
  const { name, route, status } = props;
  const live = status && liveOf(status);
  const waiting = (text = status === null ? t.busy : t.notNow) => (
    <>
      <Head screen={PARTS_OF_TABS.get(name) ?? (name as Tab)} />
      <p class="quiet">{text}</p>
    </>
  );
  if (name === "health")
    return (
      <WithHealth fallback={waiting}>
        {({ Health }) => (status === null ? waiting() : <Health status={status} />)}
      </WithHealth>
    );
  if (name === "now")
    return (
      <WithNow fallback={waiting}>{({ Now }) => (live === null ? waiting() : <Now live={live} />)}</WithNow>
    );
  return (
    <Later fallback={waiting}>
      {({ MyData, History, Neighbours, MoneyScreen, LineDetails }) => {
        if (name === "data") return <MyData status={status} />;
        const Chosen = { history: History, neighbours: Neighbours, money: MoneyScreen, why: LineDetails }[
          name
        ];
        return live === null ? waiting() : <Chosen live={live} route={route} />;
      }}
    </Later>
  );
}
