/** The page at `#/wifi`, on which the owner or the installer chooses the gateway's Wi-Fi network. */

import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { WifiState } from "../../core/installation/wifi.ts";
import type { WifiView } from "../../web/wifi/wifiRoutes.ts";
import { askHousehold, Secret } from "../gateway.ts";
import { OwnerPage, type PageData } from "../ownerPage.tsx";
import { Success, Title } from "../pageParts.tsx";
import { explainedBy } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import { Checkbox, Field, type Option, Select, useFields } from "../shared/fields.tsx";
import { BUSY_TEXT, Button, Form, FormEnd, FormFault, Notice } from "../shared/form.tsx";
import { isolateName, percent } from "../shared/format.ts";
import { HotspotAdvice } from "./hotspotAdvice.tsx";
import { t } from "./messages.ts";

const POLL_MS = 3_000;
/** No network has a control character in its name. */
const OTHER = "\t";
/** A password that is too long must be refused, and not cut off. */
const MAX_TYPED = 100;
const FIELDS: Readonly<Record<string, string>> = { WIFI_NAME_INVALID: "name", WIFI_PASSWORD_INVALID: "key" };
const explained = explainedBy(t.refusals);

export function WifiPage(): VNode {
  return (
    <OwnerPage texts={t} read={() => askHousehold<WifiView>("/page/v1/wifi")} pauseMs={POLL_MS}>
      {(page) => <Wifi {...page} />}
    </OwnerPage>
  );
}

function Wifi({ value: { state, hotspot, hostname }, send }: PageData<WifiView>): VNode {
  const searching = useAction();
  const search = () => searching.run(async () => explained((await send("wifi/scan", {})).fault));
  // A search would turn on the radio of a gateway on a cable, and can disturb the gateway's own network.
  useEffect(() => {
    if (state === null || state.joined !== null) void search();
  }, []);

  return (
    <>
      <Title text={t.title} />
      {state === null ? (
        <p>{searching.isBusy ? BUSY_TEXT : t.noControl}</p>
      ) : (
        <Status {...state} hostname={hostname} />
      )}
      {state?.hasAdapter && (
        <div hidden={state.change?.outcome === "trying"}>
          <NetworkForm state={state} send={send}>
            <Button onClick={search}>{searching.isBusy ? t.searching : t.search}</Button>
          </NetworkForm>
          <FormFault action={searching} />
        </div>
      )}
      {hotspot && (
        <section>
          <h2>{t.hotspotTitle}</h2>
          <p>
            <HotspotAdvice {...hotspot} />
          </p>
          <p class="quiet">{t.hotspotKeep}</p>
        </section>
      )}
    </>
  );
}

/** Says how the gateway is connected, and what became of the last change. */
function Status({ hostname, ...state }: WifiState & { readonly hostname: string }): VNode {
  const { joined, hasCable, hasAdapter, change, failure } = state;
  if (change?.outcome === "trying") return <Trying name={isolateName(change.name)} hostname={hostname} />;

  const failed =
    change && change.outcome !== "joined" ? { name: change.name, cause: change.outcome } : failure;
  const unjoined = hasCable ? t.byCable : t.offline;
  return (
    <div role="status">
      <p class="lead">{joined === null ? unjoined : t.joined(isolateName(joined))}</p>
      {!hasAdapter && failed === null && <p>{t.causes["no-adapter"]}</p>}
      {change?.outcome === "joined" && change.name === joined && (
        <Success>{t.done(isolateName(joined))}</Success>
      )}
      {failed && <Notice title={t.failed(isolateName(failed.name))} text={t.causes[failed.cause]} />}
    </div>
  );
}

/** This is the last screen that the browser gets before the gateway leaves its network. */
function Trying({ name, hostname }: Readonly<Record<"name" | "hostname", string>>): VNode {
  const address = `http://${hostname.split(".")[0]}.local/`;
  return (
    <div role="status">
      <Notice title={t.trying(name)}>
        <p>
          {t.thenOpen(name)} <a href={address}>{address}</a>
        </p>
        <p>{t.ifFailed}</p>
      </Notice>
    </div>
  );
}

function NetworkForm({
  state: { networks },
  send,
  children,
}: Pick<PageData<WifiView>, "send"> & { readonly state: WifiState; readonly children: VNode }): VNode {
  const { values, bind } = useFields({ network: "", name: "", key: "" });
  const [isShown, setShown] = useState(false);
  const found = networks.find(({ name }) => name === values.network);
  const isOpen = found?.security === "open";

  const connect = async () => {
    if (values.network === "") return { text: `${t.choose}.` };
    if (found?.security === "unsupported") return { text: t.causes.unsupported };

    // Only a network that is not in the list may be open without saying so.
    const hasPassword = found === undefined ? values.key !== "" : !isOpen;
    const name = values.network === OTHER ? values.name : values.network;
    const sent = await send("wifi/join", { name, ...(hasPassword && { password: new Secret(values.key) }) });

    const fault = explained(sent.fault);
    const field = FIELDS[fault?.refusal?.code ?? ""];
    return fault && field ? { ...fault, field } : fault;
  };

  const listed = networks.map(
    ({ name, signalPercent }): Option => [name, t.option(isolateName(name), percent(signalPercent / 100))],
  );
  // A chosen network stays in the list when a later search misses it.
  const missed: Option[] =
    found || ["", OTHER].includes(values.network) ? [] : [[values.network, values.network]];
  return (
    <Form onSubmit={connect}>
      <Select
        {...bind("network")}
        label={t.network}
        options={[["", t.choose], ...listed, ...missed, [OTHER, t.other]]}
      />
      {values.network === OTHER && <Field {...bind("name")} label={t.name} />}
      {isOpen ? (
        <p>{t.open}</p>
      ) : (
        <>
          <Field
            {...bind("key")}
            type={isShown ? "text" : "password"}
            maxlength={MAX_TYPED}
            label={t.password}
            hint={t.passwordHint}
          />
          <Checkbox label={t.show} isChecked={isShown} onChange={setShown} />
        </>
      )}
      <p class="quiet">{t.lead}</p>
      <FormEnd submitText={t.connect}>{children}</FormEnd>
    </Form>
  );
}
