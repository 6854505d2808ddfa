/** Says what each of the home's flexible devices does, or why it waits. */
import type { HomeView } from "../../api/household/now.ts";
import type { SurplusDeviceView } from "../../api/surplus.ts";
import type { NoGrantReason } from "../../core/surplus/reasons.ts";

export type DeviceState = {
  readonly device: string;
  readonly isRunning: boolean;
  /** The power that the device draws, or while it waits, the least that it needs. */
  readonly watts: number;
  readonly why:
    | NoGrantReason
    | "neighbours"
    | "own"
    | "starting"
    | "stopping"
    | "min-run"
    | "min-rest"
    | "not-drawing"
    | "relay-fault";
};

/** Returns the relay's device first, and then the other devices that claim power. */
export function deviceStates({
  surplus,
  boostRelay: relay,
}: Pick<HomeView, "surplus" | "boostRelay">): readonly DeviceState[] {
  const claims = surplus?.devices ?? [];
  const others = claims.filter(({ device }) => device !== relay?.device).map(stateOfClaim);
  if (relay === undefined) return others;
  const { device, isClosed, isDrawing, waitsFor, failure, ratedW } = relay;
  const claim = claims.find((one) => one.device === device);
  const state = (why: DeviceState["why"]) => [
    { device, isRunning: isClosed && isDrawing, watts: ratedW, why },
    ...others,
  ];
  if (failure !== null) return state("relay-fault");
  if (waitsFor !== null)
    return state(waitsFor === "start-delay" ? "starting" : waitsFor === "stop-delay" ? "stopping" : waitsFor);
  if (isClosed) return state(!isDrawing ? "not-drawing" : claim?.importW ? "neighbours" : "own");
  return state(claim === undefined ? (surplus?.reason ?? "no-claim") : (claim.reason ?? "starting"));
}

function stateOfClaim({ device, minW, powerW, importW, reason }: SurplusDeviceView): DeviceState {
  const isRunning = powerW > 0;
  const why = reason ?? (!isRunning ? "starting" : importW > 0 ? "neighbours" : "own");
  return { device, isRunning, watts: isRunning ? powerW : minW, why };
}
