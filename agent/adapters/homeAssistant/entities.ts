/**
 * The entities that a gateway publishes to Home Assistant. They cover only its own household.
 *
 * @source https://www.home-assistant.io/integrations/sensor.mqtt
 */
import type { IntervalView } from "../../api/interval.ts";
import type { MeterView, StatusView } from "../../api/status.ts";
import type { TariffView } from "../../api/tariff.ts";
import { MAIN_NAME } from "../../core/membership/meteringPoints.ts";
import type { SensorValues } from "./energySensors.ts";
import type { MoneyTotals } from "./moneyCounter.ts";

/** One sensor. */
export type Entity = {
  /** Used in the sensor's topic and in its unique id. */
  readonly id: string;
  readonly described: Readonly<Record<string, string | number | readonly string[]>>;
  /** Null while the value is unknown or stale. Nothing is published then, so the sensor's state expires. */
  readonly state: string | number | null;
  /** Set if generated automations use the sensor. Home Assistant would otherwise put the device's area into its id. */
  readonly hasFixedId?: true;
};

/** The street's prices and the household's totals. The totals are null while they are unknown. */
export type Money = { readonly tariff: TariffView; readonly totals: MoneyTotals | null };

/** A meter, whether its sample is recent enough to publish, and its energy sensors if it has any yet. */
export type ShownMeter = {
  readonly meter: MeterView;
  readonly isFresh: boolean;
  readonly energy: SensorValues | null;
};

/** The registers that each kind of device shows, with the verb in their names. */
const DIRECTIONS: Readonly<Record<string, { readonly import?: string; readonly export?: string }>> = {
  grid: { import: "imported", export: "exported" },
  consumption: { import: "imported" },
  battery: { import: "charged", export: "discharged" },
};
const GENERATOR = { export: "produced" };

/**
 * The state class is not `total_increasing`. Home Assistant would treat a dip of the counter as a reset, and
 * would then count the meter's whole lifetime energy again when the value returns.
 */
const ENERGY = { device_class: "energy", state_class: "total", unit_of_measurement: "Wh" };
const POWER = { device_class: "power", state_class: "measurement", unit_of_measurement: "W" };
/** A new `last_reset` tells Home Assistant that a counter has started again from zero. */
const TOTAL = {
  value_template: "{{ value_json.total }}",
  last_reset_value_template: "{{ value_json.since }}",
};
/** Home Assistant allows only `total` for money. */
const MONEY = { device_class: "monetary", state_class: "total", suggested_display_precision: 2, ...TOTAL };
const DIAGNOSTIC = { entity_category: "diagnostic" };
const MICRO = 1e6;
/** Home Assistant rejects a longer state. */
const MAX_STATE_CHARACTERS = 255;

/**
 * Returns the gateway's entities with their current states. The set of entities changes only when the
 * street gets a currency, or a meter is swapped or reset.
 *
 * @param newest the last settled interval, or null if there is none yet
 */
export function entitiesOf(
  status: StatusView,
  newest: IntervalView | null,
  shown: readonly ShownMeter[],
  money: Money,
): readonly Entity[] {
  const { meters, settlement, voters, ledger } = status;
  const isSettling = settlement.state === "settling";
  const current = isSettling && status.sync.behindBy === 0 ? newest : null;
  const own = current?.members.find(({ name, missing }) => name === status.name && !missing);
  const price = current?.settlement?.price;
  return [
    ...shown.flatMap((meter) => ofMeter(meter, shown)),
    entity("sold", "Sold in the last interval", { unit_of_measurement: "Wh" }, own?.soldWh),
    entity("bought", "Bought in the last interval", { unit_of_measurement: "Wh" }, own?.boughtWh),
    entity(
      "price",
      "Price of the last interval",
      { unit_of_measurement: `${money.tariff.currency ?? "coins"}/kWh` },
      price && Number(price) / MICRO,
    ),
    ...(status.points === undefined ? ofSettledEnergy(meters, money) : []),
    ...ofMoney(money, Date.parse(status.now)),
    entity("voters", "Voters online", { ...DIAGNOSTIC, state_class: "measurement" }, voters.connected),
    entity("height", "Ledger height", DIAGNOSTIC, ledger.height),
    ...healthEntities(status),
  ];
}

/** Returns the verdict as a binary sensor, and the worst fault as text. */
function healthEntities({ health }: StatusView): readonly Entity[] {
  const isHealthy = health?.verdict === "ok";
  return [
    entity(
      "health",
      "Health",
      DIAGNOSTIC,
      isHealthy ? "OK" : health?.faults[0]?.says.slice(0, MAX_STATE_CHARACTERS),
    ),
    entity(
      "problem",
      "Problem",
      { ...DIAGNOSTIC, platform: "binary_sensor", device_class: "problem" },
      isHealthy ? "OFF" : "ON",
    ),
  ];
}

/**
 * Returns the settled import and export of a home that generates and has no grid meter, so that no register shows them.
 * They are counted with the money, which a street without a currency does not have.
 */
function ofSettledEnergy(meters: readonly MeterView[], { tariff, totals }: Money): readonly Entity[] {
  const roles = meters.map(({ role }) => role);
  if (tariff.currency === null || !roles.includes("generation") || roles.includes("grid")) return [];
  const total = (wh: bigint | undefined) =>
    totals && JSON.stringify({ total: Number(wh), since: totals.since });
  return [
    entity("settled_import", "Settled energy imported", { ...ENERGY, ...TOTAL }, total(totals?.importedWh)),
    entity("settled_export", "Settled energy exported", { ...ENERGY, ...TOTAL }, total(totals?.exportedWh)),
  ];
}

/** Returns the totals and the current prices. A street without a currency has none of them. */
function ofMoney({ tariff, totals }: Money, nowMs: number): readonly Entity[] {
  const { currency, steps, intervalMs, mode } = tariff;
  if (currency === null) return [];
  const running = Math.floor(nowMs / intervalMs);
  const step = steps.find(({ from, to }) => from <= running && running < to);
  const total = (id: "cost" | "compensation" | "saved", name: string) =>
    entity(
      id,
      name,
      { ...MONEY, unit_of_measurement: currency },
      totals && JSON.stringify({ total: Number(totals[id]) / MICRO, since: totals.since }),
    );
  // A price has no device class, because `monetary` is for amounts and does not allow `measurement`.
  const price = (id: string, name: string, micro: string | null | undefined) =>
    entity(
      id,
      name,
      { state_class: "measurement", unit_of_measurement: `${currency}/kWh` },
      micro && Number(micro) / MICRO,
    );
  const withSupplier = [
    total("saved", "Saved by sharing"),
    price("import_price", "Grid import price", step?.supplierSells),
    price("export_price", "Grid export price", step?.supplierBuys),
  ];
  return [
    total("cost", "Energy cost"),
    total("compensation", "Energy compensation"),
    price("trade_price", "Price between neighbours", step?.trade),
    ...(mode === "grid-tied" ? withSupplier : []),
  ];
}

/** Returns the meters that get sensors. A site's tenants are not part of the owner's household. */
export function shownMeters({ meters, points = [] }: StatusView): readonly MeterView[] {
  return [...meters, ...points.filter((meter) => meter.point === MAIN_NAME || isGenerator(meter))];
}

/** Returns the start of the ids of a meter's sensors. It has the serial number, so a replacement gets new sensors. */
export function meterIdOf({ role, serial = "" }: MeterView): string {
  return `${role}_${serial.replace(/[^A-Za-z0-9]/g, (other) => `-${other.charCodeAt(0).toString(16)}`)}`;
}

/** Returns the entities of one meter. They are named after the kind of device, which the Energy dashboard asks for. */
function ofMeter({ meter, isFresh, energy }: ShownMeter, all: readonly ShownMeter[]): readonly Entity[] {
  const id = meterIdOf(meter);
  const kind = kindOf(meter);
  const isOneOfSeveral = all.some((other) => other.meter !== meter && kindOf(other.meter) === kind);
  const title = kind.replace(/^./, (first) => first.toUpperCase());
  const name = isOneOfSeveral ? `${title} ${meter.serial ?? ""}` : title;

  const powerW = isFresh ? meter.activePowerW : null;
  const power = entity(
    `${id}_power`,
    `${name} power`,
    POWER,
    isGenerator(meter) ? powerW && -powerW : powerW,
  );
  if (energy === null) return [power];

  const counter = energy.number === 0 ? id : `${id}_${energy.number}`;
  const registers = Object.entries(DIRECTIONS[kind] ?? GENERATOR).map(([direction, verb]) => {
    const wh = direction === "import" ? energy.importWh : energy.exportWh;
    return entity(`${counter}_${direction}`, `${name} energy ${verb}`, ENERGY, wh);
  });
  return [...registers, power];
}

/** The fuel `grid-mix` says nothing about the device. */
function kindOf({ role, fuel = role }: MeterView): string {
  return fuel === "grid-mix" ? "generation" : fuel;
}

/** A site's plant may have a `grid` meter with a fuel. */
function isGenerator({ role, fuel }: MeterView): boolean {
  return role === "generation" || fuel !== undefined;
}

function entity(id: string, name: string, kind: Entity["described"], state: Entity["state"] = null): Entity {
  return { id, described: { platform: "sensor", name, ...kind }, state };
}
