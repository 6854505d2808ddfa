/** The Meters screen: the gateway's current faults, and the state of each meter or home. */

import type { ComponentChildren } from "preact";
import type { FaultView } from "../../../api/health.ts";
import type { StatusView } from "../../../api/status.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { quiet } from "../../shared/formControls.tsx";
import { powerText } from "../../shared/locale.ts";
import { head, note, section, table, written } from "../components.tsx";
import { accountText, instantText, kwh, t } from "../messages.ts";
import { state } from "../state.ts";

type Point = NonNullable<StatusView["points"]>[number];

export function meters(accounts: AccountsState): ComponentChildren {
  const { status } = state;
  if (status === null) return [head(t.tabs.meters), quiet(t.meters.unknown)];
  const { health, points = [], neighbours = [] } = status;
  const faults = health?.faults.filter(({ severity }) => severity !== "info") ?? [];
  const { columns } = t.meters;
  const homes = neighbours.map(({ name, state: link }) => [
    name,
    link === "away" ? <b class="bad">{t.meters.offline}</b> : t.meters.online,
  ]);
  return [
    head(t.tabs.meters),
    faults.length === 0 ? (
      <p class="notice">
        <b>{t.meters.well}</b>
      </p>
    ) : (
      faults.map(faultNotice)
    ),
    points.length > 0 &&
      table(
        [columns.meter, columns.state, [columns.power], [columns.reading]],
        points.map((point) => pointRow(accounts, point)),
      ),
    homes.length > 0 && section(t.meters.gateways, table([columns.gateway, columns.state], homes)),
  ];
}

function faultNotice({ code, subject, since, says, next }: FaultView): ComponentChildren {
  const known = subject === null ? undefined : t.meters.codes[code];
  return (
    <div class="notice bad">
      {known === undefined ? <b lang="en">{says}</b> : <b>{known(subject ?? "")}</b>}
      <p lang="en">{next}</p>
      {note(t.meters.since(instantText(since)))}
    </div>
  );
}

function pointRow({ flats }: AccountsState, meter: Point): readonly ComponentChildren[] {
  const { point, role, state: reading, activePowerW, importWh = null, exportWh = null, serial } = meter;
  const account = flats.find(({ name }) => name === point)?.account ?? null;
  const counted = role === "generation" ? exportWh : importWh;
  return [
    [point, note(written(account === null ? "" : accountText(account)))],
    [
      reading === "missing" ? <b class="bad">{t.meters.states.missing}</b> : t.meters.states[reading],
      serial !== undefined && note(t.meters.serial(serial)),
    ],
    activePowerW === null ? "–" : Object.values(powerText(activePowerW)).join("\u00a0"),
    counted === null ? "–" : kwh(counted),
  ];
}
