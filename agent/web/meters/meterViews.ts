/** What the meters page shows: the home's meters, the state of its request, and the result of a scan. */

import type { MeterView } from "../../api/status.ts";
import { type Approval, approvalOf } from "../../app/meters/approveMeters.ts";
import { hasRequest, isSwapWaiting, type MeterGateway, readHome } from "../../app/meters/homeMeters.ts";
import { lastReadingOf } from "../../app/meters/replaceMeter.ts";
import { isInForce } from "../../core/ledger/state/protocolVersion.ts";
import type { EnrolledMeter, MeterRole } from "../../core/membership/enrolment.ts";
import { type ModelNames, modelNames } from "../modelNames.ts";
import type { FoundMeter, NetworkDevice, ScanState } from "../pageState.ts";
import { makerAndModel } from "../seenMeters.ts";

export type ShownMeter = EnrolledMeter & {
  /** The role with which the meter is settled now, or null while it is only requested. */
  readonly roleInForce: MeterRole | null;
  /** Null if the configuration lacks the meter. */
  readonly connection: Readonly<
    Record<"port" | "definition" | "model", string> & { unitId: number; names: ModelNames }
  > | null;
  /**
   * `locked` means that the device refuses access, `other` that another meter responds at its address, and `doubted`
   * that its reading has jumped.
   */
  readonly state: "measured" | "starting" | "silent" | "locked" | "other" | "doubted" | "requested";
  /** Positive for import. */
  readonly powerW: number | null;
  /** The last known registers that settle its role. */
  readonly lastWh: readonly number[] | null;
  /** `reported` until a block contains a swap, and `settling` until the energy around the swap is settled. */
  readonly swap: "reported" | "settling" | null;
};

export type MetersView = {
  readonly revision: string;
  readonly isWritable: boolean;
  /** False before protocol version 6. */
  readonly canAdd: boolean;
  /** False for a setup session that may read neither power nor registers, and therefore changes no meter. */
  readonly readsMeasurements: boolean;
  readonly meters: readonly ShownMeter[];
  /** Null unless the home waits for more meters. `unsigned` lasts until the GridAdmin approves. */
  readonly request: Approval | { readonly kind: "unsigned" } | null;
};

export type ScanView = {
  readonly ports: readonly string[];
  readonly scan: ScanState;
  readonly meters: readonly FoundMeter[];
  readonly devices: readonly NetworkDevice[];
};

export async function metersView(access: MeterGateway, readsMeasurements: boolean): Promise<MetersView> {
  // The waiting changes are read first, so that an approval which a block has just taken is not missed.
  const info = await access.agent().charter();
  const home = await readHome(access);
  const { next, state, member, stored } = home;
  const coverage = state.members.get(member.id)?.coverage;
  const swaps = [...(coverage?.swaps ?? []), ...(coverage?.gaps.flatMap((gap) => gap.swaps) ?? [])];
  const definitions = access.settings.meterDefinitions();
  const meters = home.meters.map((one, place): ShownMeter => {
    const { serial, role, fuel, inForce, entry, live } = one;
    const { definition = "", unitId = 0 } = entry?.meter ?? {};
    return {
      serial,
      role,
      fuel,
      roleInForce: inForce?.role ?? null,
      connection: entry && {
        port: entry.line.port,
        unitId,
        definition,
        model: makerAndModel(definition, definitions),
        names: modelNames(makerAndModel(definition, definitions)),
      },
      state: inForce === null ? "requested" : stateOf(live),
      powerW: readsMeasurements ? (live?.activePowerW ?? null) : null,
      lastWh: readsMeasurements && inForce ? lastReadingOf(home, place) : null,
      swap: isSwapWaiting(one) ? "reported" : swaps.some(({ meter }) => meter === place) ? "settling" : null,
    };
  });
  return {
    revision: stored.revision,
    isWritable: stored.isWritable,
    canAdd: isInForce("moreMeters", next.genesis, state),
    readsMeasurements,
    meters,
    request: hasRequest(home) ? (approvalOf(home, member.id, info) ?? { kind: "unsigned" }) : null,
  };
}

function stateOf(live: MeterView | null): ShownMeter["state"] {
  if (live === null || live.state === "never-read") return "starting";
  if (live.failure === "DRIVER_LOGIN" || live.failure === "DRIVER_CERTIFICATE") return "locked";
  if (live.state === "missing") return live.answeredBy === null ? "silent" : "other";
  return live.importWh === null && live.exportWh === null ? "doubted" : "measured";
}
