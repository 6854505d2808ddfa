/** The page at `#/meters`, with the home's meters and the screens that change them. */

import type { VNode } from "preact";
import type { MetersView } from "../../web/meters/meterViews.ts";
import { askHousehold } from "../gateway.ts";
import { OwnerPage, type PageData } from "../ownerPage.tsx";
import { routeParts } from "../shared/route.ts";
import { AddMeter } from "./addMeter.tsx";
import { ApproveRequest } from "./approveRequest.tsx";
import { METERS_API, MeterList } from "./meterList.tsx";
import { texts } from "./meterTexts.ts";
import { ReplaceGateway } from "./replaceGateway.tsx";
import { ReplaceMeter } from "./replaceMeter.tsx";

const POLL_MS = 2_000;

export function MetersPage(): VNode {
  return (
    <OwnerPage texts={texts} pauseMs={POLL_MS} read={() => askHousehold<MetersView>(METERS_API)}>
      {(page) => <Screen {...page} />}
    </OwnerPage>
  );
}

function Screen(page: PageData<MetersView>): VNode {
  const [, screen, subject = ""] = routeParts();
  if (screen === "approve") return <ApproveRequest hasOwnRequest={page.value.request?.kind === "unsigned"} />;
  if (screen === "replace-gateway") return <ReplaceGateway key={subject} name={subject} />;
  if (!page.value.readsMeasurements) return <MeterList {...page} />;
  if (screen === "add" || screen === "solar")
    return <AddMeter key={screen} {...page} isSolar={screen === "solar"} />;
  const old = screen === "replace" ? page.value.meters[Number(subject)] : undefined;
  return old?.roleInForce ? (
    <ReplaceMeter key={subject} {...page} old={old} role={old.roleInForce} />
  ) : (
    <MeterList {...page} />
  );
}
