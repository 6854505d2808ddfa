/** The screen for the relay board with which the gateway runs a water heater or a heat pump. */

import type { VNode } from "preact";
import { RELAY_TIMES } from "../../core/surplus/relayRule.ts";
import { Field, Select, useFields } from "../shared/fields.tsx";
import { Notice } from "../shared/form.tsx";
import { ConnectionForm, type ScreenProps, wholeNumber } from "./connectionForm.tsx";
import { Consent } from "./controllers.tsx";
import { t } from "./messages.ts";

const NUMBERS = ["ratedW", "unitId", "coil", "minRunSeconds", "minRestSeconds"] as const;
const NEW_RELAY = {
  device: t.usualDevice,
  board: "waveshare",
  ratedW: "",
  unitId: "",
  coil: 0,
  minRunSeconds: RELAY_TIMES.minRunMs / 1_000,
  minRestSeconds: RELAY_TIMES.minRestMs / 1_000,
};

export function Heater(props: ScreenProps): VNode {
  const { boostRelay, ports } = props.connections;
  const texts = t.heater;
  const running = props.page.value.agent?.boostRelay;
  const stored = boostRelay ?? { ...NEW_RELAY, port: ports[0] ?? "" };
  const asText = Object.fromEntries(Object.entries(stored).map(([id, value]) => [id, String(value)]));
  const { values, bind, reset } = useFields(asText as Record<keyof typeof stored, string>);
  const fields = () => ({
    ...values,
    ...Object.fromEntries(NUMBERS.map((id) => [id, wholeNumber(values[id])])),
  });
  const number = (id: (typeof NUMBERS)[number], hint?: string) => (
    <Field {...bind(id)} label={texts[id]} hint={hint} inputmode="decimal" />
  );
  return (
    <>
      <div role="status">
        {running && (
          <Notice {...texts.states[running.failure !== null ? "failed" : running.isClosed ? "on" : "off"]} />
        )}
      </div>
      <ConnectionForm {...props} kind="boostRelay" tested={texts.tested} fields={fields} reset={reset}>
        <p>{texts.lead}</p>
        <Field {...bind("device")} label={t.deviceName} />
        {number("ratedW", texts.ratedHint)}
        <Select
          {...bind("port")}
          label={texts.port}
          options={ports.map((port) => [port, port.replace(/^\/dev\/(serial\/[^/]+\/)?/, "")])}
        />
        <Select {...bind("board")} label={texts.board} options={Object.entries(texts.boards)} />
        {number("unitId", texts.unitHint)}
        <details>
          <summary>{t.more}</summary>
          {number("coil")}
          {number("minRunSeconds")}
          {number("minRestSeconds")}
        </details>
        <p class="quiet">{t.restarts}</p>
      </ConnectionForm>
      {boostRelay !== null && <Consent {...props} />}
    </>
  );
}
