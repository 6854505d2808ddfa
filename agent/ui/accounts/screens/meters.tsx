/** The Meters screen: the gateway's current faults, and the state of each meter. */

import type { VNode } from "preact";
import type { FaultView } from "../../../api/health.ts";
import type { StatusView } from "../../../api/status.ts";
import type { AccountsState } from "../../../web/accounts/accountsViews.ts";
import { ErrorCode } from "../../shared/errorCode.tsx";
import { kwh, SPACE } from "../../shared/format.ts";
import { powerText } from "../../shared/locale.ts";
import { type Column, Table } from "../../shared/table.tsx";
import { Head, Noted, numberColumn, type ScreenProps } from "../components.tsx";
import { accountText, homeText, instantText, t } from "../messages.ts";
import { gatewayStatus } from "../session.ts";
import { Notes } from "../warnings.tsx";

type Point = NonNullable<StatusView["points"]>[number];

export function Meters({ accounts }: ScreenProps): VNode {
  const { points = [] } = gatewayStatus.value ?? {};
  const faults = currentFaults();
  return (
    <>
      <Head title={t.tabs.meters} />
      {gatewayStatus.value === null && <p class="quiet">{t.meters.unknown}</p>}
      {gatewayStatus.value !== null && faults.length === 0 && (
        <p class="notice">
          <b>{t.meters.well}</b>
        </p>
      )}
      {faults.map((fault) => (
        <FaultNotice {...fault} />
      ))}
      {points.length > 0 && <Table isList columns={pointColumns(accounts)} rows={points} />}
    </>
  );
}

/** Returns the gateway's faults that need attention. */
function currentFaults(): readonly FaultView[] {
  return gatewayStatus.value?.health?.faults.filter(({ severity }) => severity !== "info") ?? [];
}

function FaultNotice(fault: FaultView): VNode {
  const { code, subject, since } = fault;
  return (
    <div class="notice bad">
      <Notes texts={t.meters.fault(fault, subject && homeText(subject))} />
      <ErrorCode code={code} />
      <small>{t.meters.since(instantText(since))}</small>
    </div>
  );
}

function pointColumns({ flats }: AccountsState): readonly Column<Point>[] {
  const { columns, states } = t.meters;
  const name = ({ point }: Point) => {
    const account = flats.find((flat) => flat.name === point)?.account;
    return <Noted note={account && <bdi>{accountText(account)}</bdi>}>{point}</Noted>;
  };
  const condition = ({ state, serial }: Point) => (
    <Noted note={serial !== undefined && t.meters.serial(serial)}>
      {state === "missing" ? <b class="bad">{states.missing}</b> : states[state]}
    </Noted>
  );
  return [
    { heading: columns.meter, cell: name },
    { heading: columns.state, cell: condition },
    numberColumn(columns.power, ({ activePowerW }) =>
      activePowerW === null ? "–" : Object.values(powerText(activePowerW)).join(SPACE),
    ),
    numberColumn(columns.reading, ({ role, importWh = null, exportWh = null }) => {
      const counted = role === "generation" ? exportWh : importWh;
      return counted === null ? "–" : kwh(counted, 1);
    }),
  ];
}
