/** The page at `#/settings`: the list of a household's connections, and the screen for each. */

import type { VNode } from "preact";
import type { Connections } from "../../app/settings/connections.ts";
import type { SettingsView } from "../../web/settings/settingsView.ts";
import { owner } from "../frame/session.ts";
import { askHousehold } from "../gateway.ts";
import { OwnerPage, type PageData } from "../ownerPage.tsx";
import { Title } from "../pageParts.tsx";
import { Notice } from "../shared/form.tsx";
import { routeParts } from "../shared/route.ts";
import { t as wifiTexts } from "../wifi/messages.ts";
import { Details, type ScreenProps } from "./connectionForm.tsx";
import { Devices, Evcc } from "./controllers.tsx";
import { Heater } from "./heater.tsx";
import { t } from "./messages.ts";
import { AutoConnect, NeighbourAddress } from "./neighbours.tsx";
import { HomeAssistant, Notifications, Relays } from "./servers.tsx";
import { SupportReport } from "./supportReport.tsx";

const POLL_MS = 3_000;
const SCREENS = {
  notifications: Notifications,
  "home-assistant": HomeAssistant,
  automatic: AutoConnect,
  address: NeighbourAddress,
  relay: Relays,
  evcc: Evcc,
  heater: Heater,
  devices: Devices,
};
/** These tell a server about the household or its figures. */
const FEED_SCREENS: readonly string[] = ["notifications", "home-assistant", "evcc", "automatic"];
const GROUPS = {
  connections: ["notifications", "home-assistant"],
  neighbours: ["automatic", "address", "relay"],
  surplus: ["evcc", "heater", "devices"],
  more: ["report"],
} as const;

export function SettingsPage(): VNode {
  const read = () => askHousehold<SettingsView>("/page/v1/settings");
  const needsPassword = owner.value.hasPassword && FEED_SCREENS.includes(routeParts()[1] ?? "");
  return (
    <OwnerPage texts={t} needsPassword={needsPassword} read={read} pauseMs={POLL_MS}>
      {(page) => <Settings {...page} />}
    </OwnerPage>
  );
}

function Settings(page: PageData<SettingsView>): VNode {
  const [, name = ""] = routeParts();
  const { connections } = page.value;
  const screen = Object.hasOwn(SCREENS, name) ? (name as keyof typeof SCREENS) : null;
  if (screen === null && name !== "report") return <Index {...page.value} />;
  const Screen: ((props: ScreenProps) => VNode) | null = screen && SCREENS[screen];
  return (
    <>
      <Title text={t.links[screen ?? "report"].title} />
      {Screen === null ? <SupportReport /> : <State connections={connections} />}
      {page.value.isUnregistered && GROUPS.surplus.some((one) => one === screen) && (
        <Notice {...t.unregistered} />
      )}
      {Screen && connections && <Screen page={page} connections={connections} />}
    </>
  );
}

function Index({ connections, hasWifi }: SettingsView): VNode {
  const inUse: Readonly<Record<string, string | undefined>> = {
    notifications: connections?.notify?.server,
    "home-assistant": connections?.mqtt?.url,
    address: connections?.neighbours.map(({ name }) => name).join(", "),
    relay: connections?.relays.relays.map((relay) => relay.split("/")[2]).join(", "),
    evcc: connections?.evcc?.url,
    heater: connections?.boostRelay?.device,
  };
  const files: Readonly<Record<string, readonly unknown[]>> = {
    notifications: [connections?.notify?.token],
    "home-assistant": [connections?.mqtt?.password, connections?.mqtt?.certificate],
  };
  const stateOf = (link: string) => {
    if (link === "automatic") return connections?.autoConnect && t.autoConnect.state;
    return files[link]?.includes("missing") ? t.lacksSecret : inUse[link] && t.inUse(inUse[link]);
  };
  return (
    <>
      <Title text={t.title} />
      <State connections={connections} />
      {hasWifi && (
        <div class="ways">
          <a class="button way" href="#/wifi">
            <b>{wifiTexts.title}</b>
            <span>{wifiTexts.link}</span>
          </a>
        </div>
      )}
      {Object.entries(GROUPS).map(([group, links]) => (
        <section key={group}>
          <h2>{t.groups[group as keyof typeof GROUPS]}</h2>
          <div class="ways">
            {links.map((link) => (
              <a key={link} class="button way" href={`#/settings/${link}`}>
                <b>{t.links[link].title}</b>
                <span>{stateOf(link) || t.links[link].text}</span>
              </a>
            ))}
          </div>
        </section>
      ))}
    </>
  );
}

/** Says what became of the last change, and why the settings cannot be changed. */
function State({ connections }: { readonly connections: Connections | null }): VNode {
  if (connections === null) return <Notice {...t.invalid} />;
  const { lastChange, isWritable, file } = connections;
  const { failure, variables = [] } = lastChange ?? {};
  return (
    <div role="status">
      {!isWritable && <Notice title={t.readOnly.title} text={t.readOnly.text(file)} />}
      {lastChange?.state === "waiting" && <Notice {...t.waiting} />}
      {variables.length > 0 && (
        <Notice title={t.overridden.title} text={t.overridden.text(variables.join(", "))} />
      )}
      {lastChange?.state === "undone" && failure && (
        <Notice title={t.undone.title} text={t.undone.causes[failure.code] ?? t.undone.text}>
          <Details {...failure} />
        </Notice>
      )}
    </div>
  );
}
