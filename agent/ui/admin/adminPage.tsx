/** The page at `#/admin`: the list of homes, and the screens to which it leads. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { ResetPreview } from "../../app/reset/planReset.ts";
import type {
  GapsView,
  HomesView,
  MoveView,
  RecoveryPageView,
  RegionPageView,
} from "../../web/admin/adminViews.ts";
import { askHousehold } from "../gateway.ts";
import { OwnerPage, type PageData } from "../ownerPage.tsx";
import { hash, routeParts } from "../shared/route.ts";
import { Gaps } from "./gaps.tsx";
import { FormerHome, Homes } from "./homes.tsx";
import { InviteScreen } from "./inviteScreen.tsx";
import { texts } from "./messages.ts";
import { Move } from "./move.tsx";
import { Recovery } from "./recovery.tsx";
import { Region } from "./region.tsx";
import { Reset, ResetRequested } from "./reset.tsx";
import { UpgradeScreen } from "./upgrade.tsx";

const POLL_MS = 3_000;

export function AdminPage(): VNode {
  const [, screen, item = "", account = ""] = routeParts();
  const [setupCode, setSetupCode] = useState<string | null>(null);
  const back = account ? `#/admin/move/${account}` : "#/admin";
  // The reset ends the owner's session, so the new code is shown outside the frame that needs one.
  if (setupCode !== null)
    return (
      <main class="setup">
        <ResetRequested setupCode={setupCode} />
      </main>
    );
  const page = <Value,>(title: string, route: string, content: (page: PageData<Value>) => VNode) => (
    <OwnerPage
      screen={hash.value}
      texts={{ title, unavailable: (route === "recovery" ? texts.recovery : texts).unavailable }}
      needsPassword={route !== "homes" || screen === "upgrade"}
      read={() => askHousehold<Value>(`/page/v1/admin/${route}`)}
      pauseMs={POLL_MS}
    >
      {content}
    </OwnerPage>
  );
  if (screen === "move")
    return page<MoveView>(texts.move.title, `moves/${item}`, (data) => <Move {...data} />);
  if (screen === "reset")
    return page<ResetPreview>(texts.reset.title, "reset", ({ value }) => (
      <Reset {...value} onRequested={setSetupCode} />
    ));
  if (screen === "region")
    return page<RegionPageView>(texts.region.title, "region", (data) => <Region {...data} />);
  if (screen === "recovery")
    return page<RecoveryPageView>(texts.recovery.title, "recovery", (data) => <Recovery {...data} />);
  if (screen === "gaps")
    return page<GapsView>(texts.gaps.title, `gaps/${item}`, (data) => (
      <Gaps {...data} name={item} back={back} />
    ));
  return page<HomesView>((screen === "upgrade" ? texts.upgrade : texts.homes).title, "homes", (data) => {
    if (data.value.hasLeft) return <FormerHome />;
    if (screen === "upgrade") return <UpgradeScreen {...data} />;
    return screen === "invite" ? <InviteScreen {...data} name={item} back={back} /> : <Homes {...data} />;
  });
}
