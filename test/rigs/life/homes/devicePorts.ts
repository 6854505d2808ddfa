/** Connects the controllable equipment of a physical home to the ports of a gateway. */
import { pricePerKwh, unixMs } from "../../../../agent/core/units.ts";
import type { Actuator, ActuatorHold } from "../../../../agent/ports/actuator.ts";
import type { Clock } from "../../../../agent/ports/clock.ts";
import type { Dispatchable } from "../../../../agent/ports/dispatchable.ts";
import type { LimitedDevice } from "../../../../agent/services/curtailment/curtailment.ts";
import { dispatchablesOn } from "../../../../drivers/configuredDispatchables.ts";
import type { RegisterAccess } from "../../../../drivers/reading/registerAccess.ts";
import { HEAT_PUMP_W } from "./demand.ts";
import { BATTERY, GENERATOR, type PhysicalHome, ROOF_W, SECOND_ROOF_W } from "./physicalHome.ts";

/** The owners' prices in micro-coins per kWh. The generator's price suits the expensive hours and feed-in requests. */
const ASKS = { discharge: 180_000n, charge: 210_000n, run: 0.16 } as const;

/** What the devices need of a gateway. `holds` is on its disk and survives a restart. */
export type DeviceWiring = {
  readonly home: PhysicalHome;
  readonly clock: Clock;
  readonly trueNowMs: () => number;
  readonly holds: Map<string, ActuatorHold | null>;
};

/** Returns the limiter of the roof or of the heat pump. Both lift a limit automatically when it expires. */
export function limiterOf(
  wiring: DeviceWiring,
  what: "roof" | "heatPump",
  hasSecondRoof: boolean,
): LimitedDevice {
  const { home, clock, trueNowMs, holds } = wiring;
  const read = async () => {
    home.update();
    return { limitPermille: (home.inForce(home.limits[what]) ?? 1) * 1_000, liftAtMs: null };
  };
  const restore = () => {
    home.update();
    home.limits[what] = null;
    holds.set(what, null);
    return read();
  };
  const actuator: Actuator = {
    stepPermille: 1,
    hold: () => holds.get(what) ?? null,
    read,
    restore,
    limit: ({ limitPermille, holdS }) => {
      home.update();
      home.limits[what] = { value: limitPermille / 1_000, untilMs: trueNowMs() + holdS * 1_000 };
      holds.set(what, { before: [], endsAtMs: unixMs(clock.nowMs() + holdS * 1_000), liftsItself: true });
      return read();
    },
    liftWhenDue: async (nowMs) => {
      if (nowMs >= (holds.get(what)?.endsAtMs ?? Number.POSITIVE_INFINITY)) await restore();
    },
  };
  const ratedW = what === "roof" ? ROOF_W + (hasSecondRoof ? SECOND_ROOF_W : 0) : HEAT_PUMP_W;
  return {
    definition: what,
    unitId: 9,
    limits: what === "roof" ? "generation" : "consumption",
    ratedW,
    actuator,
  };
}

/** Returns the battery and the generator that the gateway may offer. */
export function dispatchablesOf(wiring: DeviceWiring): readonly Dispatchable[] {
  const { controlsBattery, hasGenerator } = wiring.home.equipment;
  return [...(controlsBattery ? [batteryOf(wiring)] : []), ...(hasGenerator ? generatorOf(wiring) : [])];
}

function batteryOf({ home, trueNowMs, holds }: DeviceWiring): Dispatchable {
  const command = (powerW: number | null, holdS: number) => {
    home.update();
    const untilMs = trueNowMs() + holdS * 1_000;
    home.batteryCommand = powerW === null ? null : { value: powerW, untilMs };
    holds.set(
      "battery",
      powerW === null ? null : { before: [], endsAtMs: unixMs(untilMs), liftsItself: true },
    );
  };
  return {
    ...BATTERY,
    kind: "battery",
    fuel: "battery",
    unitId: 3,
    prices: { discharge: pricePerKwh(ASKS.discharge), charge: pricePerKwh(ASKS.charge) },
    driver: {
      isHeld: () => (holds.get("battery") ?? null) !== null,
      release: async () => command(null, 0),
      drive: async ({ action, powerW, holdS }) => command(action === "charge" ? -powerW : powerW, holdS),
      read: async () => {
        home.update();
        const chargePercent = Math.floor((100 * home.storedWh) / BATTERY.capacityWh);
        const mostW = { discharge: BATTERY.ratedW, charge: BATTERY.ratedW };
        return { chargePercent, reservePercent: 0, mostW, stopsItself: true };
      },
    },
  };
}

/** The generator is started through the product's own relay driver. */
function generatorOf({ home, holds }: DeviceWiring): readonly Dispatchable[] {
  const board: RegisterAccess = {
    read: async () => null,
    writeRegisters: async () => {},
    readCoil: async () => home.isGeneratorOn,
    writeCoil: async (_, isOn) => home.switchGenerator(isOn),
  };
  const generators = [{ ...GENERATOR, unitId: 5, coil: 0, fuel: "diesel", sellAt: ASKS.run }] as const;
  return dispatchablesOn({ access: () => board }, { port: "line", generators }, (name) => ({
    held: () => holds.get(name) ?? null,
    keep: async (hold) => void holds.set(name, hold),
  }));
}
