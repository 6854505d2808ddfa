/** Lists the devices on the local network that may be meters, and asks for the password or token of a chosen one. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { NetworkDevice } from "../../web/pageState.ts";
import { Secret } from "../gateway.ts";
import { t } from "../messages.ts";
import { type Fault, useAction } from "../shared/action.ts";
import { Field, useFields } from "../shared/fields.tsx";
import { FaultText, Form, FormFault } from "../shared/form.tsx";

type Send = (action: string, body?: object) => Promise<Fault | null>;
type ListProps = {
  readonly devices: readonly NetworkDevice[];
  readonly hasMeters: boolean;
  readonly send: Send;
};
type Props = { readonly device: NetworkDevice; readonly place: number; readonly send: Send };

/** An Enphase token has about 400 characters. An encrypted request has room for 1,024 bytes. */
const MAX_SECRET_BYTES = 900;

/** Once there are meters, the list is folded unless a device needs something, because a home may have many relays. */
export function NetworkDevices({ devices, hasMeters, send }: ListProps): VNode {
  const { title, lead } = t.meters.devices;
  const [isOpen, setOpen] = useState(!hasMeters || devices.some(({ state }) => state !== "announced"));
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title(devices.length)}</summary>
      <p class="quiet">{lead}</p>
      <ul class="meters">
        {devices.map((device, place) => (
          <Device key={device.id} device={device} place={place} send={send} />
        ))}
      </ul>
    </details>
  );
}

function Device({ device: { id, maker, name, address, state }, place, send }: Props): VNode {
  const texts = t.meters.devices;
  const action = useAction();
  const { values, bind } = useFields({ secret: "" });
  const kind = state.endsWith("password") ? "password" : state.endsWith("token") ? "token" : null;
  const submit = () => {
    if (kind === null) return send("scan", { sweep: "short", port: id });
    const secret = values.secret.trim();
    if (secret === "") return { text: texts.states[`needs-${kind}`] };
    const isTooLong = new TextEncoder().encode(secret).length > MAX_SECRET_BYTES;
    if (isTooLong || /[\p{C}\p{Zl}\p{Zp}]/u.test(secret)) return { text: texts.invalid };
    return send("scan/login", { id, secret: new Secret(secret) });
  };
  const text = state === "announced" ? null : texts.states[state];
  const label = kind !== null ? texts.logIn : text === null ? texts.use : texts.again;
  return (
    <li>
      <h2>{maker ?? address}</h2>
      {maker !== null && (
        <p class="quiet">
          {name !== null && <bdi>{name}</bdi>}
          {name === null ? address : ` · ${address}`}
        </p>
      )}
      <Form action={action} onSubmit={submit}>
        {text !== null && (state.startsWith("needs-") ? <p>{text}</p> : <FaultText>{text}</FaultText>)}
        {kind !== null && (
          <Field {...bind("secret")} id={`device-${place}-secret`} type="password" label={texts[kind]} />
        )}
        <FormFault />
        <p class="buttons">
          <button type="submit" aria-label={`${label}: ${name ?? address}`}>
            {label}
          </button>
        </p>
      </Form>
    </li>
  );
}
