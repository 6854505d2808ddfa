/** Lists the home's meters with their live state, and follows a request for more meters until it is in force. */

import type { VNode } from "preact";
import type { MetersView, ShownMeter } from "../../web/meters/meterViews.ts";
import { momentText } from "../admissionText.ts";
import { t } from "../messages.ts";
import type { PageData } from "../ownerPage.tsx";
import { Success, Title } from "../pageParts.tsx";
import { useAction } from "../shared/action.ts";
import { Button, FaultText, FormFault, LinkButton, Notice } from "../shared/form.tsx";
import { number } from "../shared/format.ts";
import { powerText } from "../shared/locale.ts";
import { translated } from "../shared/translated.ts";
import { placeText } from "../wizard/household.ts";
import { explained, roleText, texts } from "./meterTexts.ts";

export const METERS_API = "/page/v1/meters";
export const REQUEST_URL = `${METERS_API}/request`;

export function MeterList(page: PageData<MetersView>): VNode {
  const { meters, request, isWritable, canAdd, readsMeasurements } = page.value;
  const canChange = isWritable && readsMeasurements && meters.length > 0;
  return (
    <>
      <Title text={texts.title} />
      {meters.length === 0 && <p class="lead">{texts.site}</p>}
      {!isWritable && <Notice title={texts.readOnly} text={texts.refusals.SETTINGS_READ_ONLY} />}
      {!readsMeasurements && <Notice title={texts.private} text={texts.refusals.PAGE_MEASUREMENTS_PRIVATE} />}
      <div role="status">{request !== null && <Request {...page} request={request} />}</div>
      <ul class="meters">
        {meters.map((meter, place) => (
          <li>
            <MeterState {...meter} />
            {canChange && meter.roleInForce !== null && (
              <p class="buttons">
                <LinkButton
                  href={`#/meters/replace/${place}`}
                  text={meter.connection ? texts.replace.open : texts.replace.connect}
                />
              </p>
            )}
          </li>
        ))}
      </ul>
      {canChange && !canAdd && <p class="quiet">{texts.refusals.METER_CHANGE_PROTOCOL}</p>}
      {canChange && canAdd && (
        <p class="buttons">
          <LinkButton href="#/meters/solar" text={texts.solar.title} />
          <LinkButton href="#/meters/add" text={texts.add.title} />
        </p>
      )}
    </>
  );
}

/** Formats the registers of a role in kWh. */
export function readingText(readingsWh: readonly number[]): string {
  const [first = "", second] = readingsWh.map((wh) => `${number(wh / 1_000, 2)}\u00a0kWh`);
  return second === undefined ? first : texts.bothReadings(first, second);
}

function MeterState(meter: ShownMeter): VNode {
  const { serial, role, roleInForce, connection, state, powerW, lastWh, swap } = meter;
  const facts = [
    ...(connection ? [translated(connection.names), placeText(connection, connection.definition)] : []),
    t.meters.serialOf(serial),
  ];
  const isCalm = connection !== null && (state === "starting" || state === "requested");
  const problem = texts.states[connection === null ? "unconfigured" : state];
  return (
    <>
      <h2>{roleText({ ...meter, role: roleInForce ?? role })}</h2>
      <p class="quiet">{facts.join(" · ")}</p>
      {state === "measured" &&
        (powerW === null ? <Success>{problem}</Success> : <Power {...meter} powerW={powerW} />)}
      {state !== "measured" && (isCalm ? <p>{problem}</p> : <FaultText>{problem}</FaultText>)}
      {lastWh !== null && <p class="quiet">{texts.lastReading(readingText(lastWh))}</p>}
      {roleInForce !== null && roleInForce !== role && <p>{texts.becomesGrid}</p>}
      {swap !== null && <p role="status">{texts.swaps[swap]}</p>}
    </>
  );
}

function Power({ roleInForce, powerW }: ShownMeter & { readonly powerW: number }): VNode {
  const { value, unit } = powerText(Math.abs(powerW));
  const ofHome = powerW < 0 ? t.meters.feeds : roleInForce === "grid" ? t.meters.takes : t.meters.uses;
  const ofGenerator = powerW > 0 ? t.meters.uses : t.meters.gives;
  return (
    <p class="power">
      <b>{value}</b>
      {` ${unit} `}
      <span>{roleInForce === "generation" ? ofGenerator : ofHome}</span>
    </p>
  );
}

function Request({
  request,
  value,
  send,
}: PageData<MetersView> & { readonly request: NonNullable<MetersView["request"]> }): VNode {
  const action = useAction();
  const withdraw = async () => explained((await send("meters/withdraw", { revision: value.revision })).fault);
  if (request.kind !== "unsigned") {
    const time = request.atMs === null ? "" : momentText(new Date(request.atMs).toISOString());
    return <Notice title={texts.request[request.kind](time)} text={texts.request.meanwhile} />;
  }
  return (
    <Notice title={texts.request.unsigned} text={`${texts.request.send} ${texts.request.meanwhile}`}>
      <p class="buttons">
        <LinkButton kind="main" href={REQUEST_URL} download="" text={texts.request.download} />
        <LinkButton href="#/meters/approve" text={texts.request.approveHere} />
        <Button kind="link" onClick={() => action.run(withdraw)}>
          {action.isBusy ? texts.saving : texts.request.withdraw}
        </Button>
      </p>
      <FormFault action={action} />
    </Notice>
  );
}
