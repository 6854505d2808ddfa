/** The screens for the programs that run devices on the street's surplus: evcc, Home Assistant and any other. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { ControllerFile, EvccSettings } from "../../app/surplus/controllers.ts";
import { act, post } from "../gateway.ts";
import { faultOf } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import { Field, useFields } from "../shared/fields.tsx";
import {
  Button,
  type Children,
  Form,
  FormEnd,
  FormFault,
  LinkButton,
  Notice,
  Submit,
} from "../shared/form.tsx";
import { ConnectionForm, explained, type ScreenProps, wholeNumber, withScheme } from "./connectionForm.tsx";
import { t } from "./messages.ts";
import { Download } from "./supportReport.tsx";

const MAX_ADDRESS = 300;

export function Evcc(props: ScreenProps): VNode {
  const { evcc } = props.connections;
  // evcc usually cannot find a .local name.
  const ownAddress = location.hostname.endsWith(".local") ? props.page.value.ownAddress : null;
  const gatewayUrl = location.origin.replace(location.hostname, ownAddress ?? location.hostname);
  const { values, bind, reset } = useFields({ url: evcc?.url ?? "", gatewayUrl });
  const [made, create] = useController<EvccSettings>();
  const fields = () => ({ url: withScheme("http", values.url) });
  return (
    <>
      <ConnectionForm {...props} kind="evcc" tested={t.evcc.tested} fields={fields} reset={reset}>
        <p>{t.evcc.lead}</p>
        <Field {...bind("url")} label={t.evcc.url} hint={t.evcc.urlHint} maxlength={MAX_ADDRESS} />
        <p class="quiet">{t.restarts}</p>
      </ConnectionForm>
      {evcc !== null && <Consent {...props} />}
      {evcc !== null && (
        <OwnerSection {...props} title={t.evcc.settings}>
          <Form onSubmit={() => create({ kind: "evcc", gatewayUrl: withScheme("http", values.gatewayUrl) })}>
            <p>{t.evcc.newKey}</p>
            <Field {...bind("gatewayUrl")} {...t.gatewayUrl} maxlength={MAX_ADDRESS} />
            <FormFault />
            <Submit>{t.evcc.create}</Submit>
          </Form>
          {made && <EvccDevices {...made} />}
        </OwnerSection>
      )}
    </>
  );
}

function EvccDevices({ devices, ...file }: EvccSettings): VNode {
  return (
    <>
      <p class="warning">{t.once}</p>
      {Object.entries(devices).map(([name, text]) => (
        <section key={name}>
          <p>{t.evcc.devices[name]}</p>
          <pre class="listing">{text}</pre>
        </section>
      ))}
      <p class="warning">{t.evcc.restart}</p>
      <p>{t.evcc.orFile}</p>
      <Download {...file} />
    </>
  );
}

export function Devices(props: ScreenProps): VNode {
  const texts = t.devices;
  return (
    <>
      <p>{texts.lead}</p>
      <Consent {...props} />
      <OwnerSection {...props} title={texts.homeAssistant}>
        {props.connections.mqtt === null || props.page.owner.isSite ? (
          <p>
            {props.page.owner.isSite ? (
              texts.notOnSite
            ) : (
              <LinkButton href="#/settings/home-assistant" text={texts.connectFirst} />
            )}
          </p>
        ) : (
          <Automations />
        )}
      </OwnerSection>
      {props.page.value.deviceKeys !== null && <DeviceKeys {...props} />}
    </>
  );
}

function Automations(): VNode {
  const texts = t.devices;
  const typed = {
    device: t.usualDevice,
    ratedW: "",
    switchEntity: "",
    powerEntity: "",
    gatewayUrl: location.origin,
  };
  const { values, bind } = useFields(typed);
  const [made, create] = useController<ControllerFile>();
  const trimmed = Object.fromEntries(Object.entries(values).map(([id, text]) => [id, text.trim()]));
  const converted = { ratedW: wholeNumber(values.ratedW), gatewayUrl: withScheme("http", values.gatewayUrl) };
  return (
    <Form onSubmit={() => create({ kind: "home-assistant", ...trimmed, ...converted })}>
      <Field {...bind("device")} label={t.deviceName} hint={texts.replaces} />
      <Field {...bind("ratedW")} label={t.heater.ratedW} inputmode="decimal" />
      <Field {...bind("switchEntity")} {...texts.switchEntity} maxlength={MAX_ADDRESS} />
      <Field {...bind("powerEntity")} {...texts.powerEntity} maxlength={MAX_ADDRESS} />
      <Field {...bind("gatewayUrl")} {...t.gatewayUrl} maxlength={MAX_ADDRESS} />
      <FormFault />
      <Submit kind={made ? "plain" : "main"}>{texts.create}</Submit>
      <div role="status">{made && <p class="warning">{texts.install(made.fileName)}</p>}</div>
      {made && <Download {...made} />}
    </Form>
  );
}

function DeviceKeys({ page }: ScreenProps): VNode {
  const texts = t.devices;
  const { values, bind } = useFields({ keyDevice: "" });
  const action = useAction();
  const [made, create] = useController<{ readonly key: string }>();
  const remove = (name: string) =>
    action.run(async () => (await page.send("owner/keys/remove", { name })).fault);
  const submit = async () => {
    const fault = await create({ kind: "key", device: values.keyDevice.trim() });
    return fault && { text: fault.text };
  };
  return (
    <section>
      <h2>{texts.keys}</h2>
      <p>{texts.keysText}</p>
      <ul class="rows">
        {page.value.deviceKeys?.map(({ name, device }) => (
          <li key={name}>
            <span>
              {device}
              <small>{name}</small>
            </span>
            <Button onClick={() => remove(name)}>{texts.remove}</Button>
          </li>
        ))}
      </ul>
      <Form action={action} onSubmit={submit}>
        <Field {...bind("keyDevice")} label={texts.keyDevice} hint={texts.replaces} />
        <FormEnd kind="plain" submitText={texts.createKey} />
      </Form>
      <div role="status">{made && <p class="warning">{t.once}</p>}</div>
      {made && <pre class="listing">{made.key}</pre>}
    </section>
  );
}

/** Asks for the household's consent, without which no device can claim power. */
export function Consent({ page }: ScreenProps): VNode | null {
  const [isGiven, setGiven] = useState(false);
  const allow = async () => {
    const fault = faultOf(await post("/api/v1/surplus/consent", { claims: true }));
    setGiven(fault === null);
    return fault?.refusal?.code === "SURPLUS_CONSENT_FIXED" ? { text: t.consent.fixed } : fault;
  };
  if (isGiven || page.value.agent?.mayClaim !== false) return null;
  return (
    <Notice title={t.consent.title} text={t.consent.text}>
      {page.value.deviceKeys === null ? (
        <p>{t.ownerOnly}</p>
      ) : (
        <Form onSubmit={allow}>
          <FormFault />
          <Submit>{t.consent.allow}</Submit>
        </Form>
      )}
    </Notice>
  );
}

function OwnerSection({ page, title, children }: ScreenProps & Children & { readonly title: string }): VNode {
  return (
    <section>
      <h2>{title}</h2>
      {page.value.deviceKeys === null ? <p>{t.ownerOnly}</p> : children}
    </section>
  );
}

/** Holds what the gateway has created. It contains a key, so it is discarded with the component. */
function useController<Made>() {
  const [made, setMade] = useState<Made | null>(null);
  const create = async (asked: object) => {
    const answer = await act<Made>("settings/controller", asked);
    if (answer.kind === "done") setMade(answer.value);
    return explained(faultOf(answer));
  };
  return [made, create] as const;
}
