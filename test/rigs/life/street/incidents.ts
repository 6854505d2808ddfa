/** What each kind of incident does to a household. */
import { protocolVersionInForce } from "../../../../agent/core/ledger/state/protocolVersion.ts";
import { intervalIndex } from "../../../../agent/core/units.ts";
import { energyWh } from "../../../support/ledger/testPolicy.ts";
import { SimulatedMeter } from "../homes/simulatedMeter.ts";
import { SECOND_INVERTER } from "../plan/arrangements.ts";
import { HOUR_MS, INTERVAL_MS, intervalOf } from "../plan/calendar.ts";
import type { Incident, IncidentKind } from "../plan/streetPlan.ts";
import type { ClockError } from "./gatewayClock.ts";
import type { Household } from "./household.ts";
import type { Street } from "./street.ts";
import { CONNECTION_W } from "./streetGenesis.ts";
import type { Disturbance } from "./truthRecorder.ts";

type Scene = {
  readonly street: Street;
  readonly household: Household;
  readonly meter: SimulatedMeter;
  /** Resolves when the planned duration is over. */
  readonly wait: () => Promise<void>;
};

/** A gateway without a trusted clock reads its meters a hundred times in each interval. */
const UNDATED_PERIOD_MS = INTERVAL_MS / 100;
/** The first protocol version that takes closing registers. */
const CLOSING_SINCE = 5;
const RESTART_MS = 20_000;
const DRIFT_MS = 45_000;
/** A new meter without a serial number is recognised as new once it has counted through one whole interval. */
const NEW_BASE_MS = 2 * INTERVAL_MS;

const SCRIPTS: Record<IncidentKind, (scene: Scene) => Promise<void>> = {
  /** The gateway dies without warning, and the home goes on. */
  "power-cut": async ({ street, household, wait }) => {
    household.crash();
    await wait();
    await household.start(street.ledger);
  },
  restart,
  "network-outage": async ({ household, wait }) => {
    household.isOnline = false;
    await wait();
    household.isOnline = true;
    await household.catchUp();
  },
  "silent-meter": (scene) => troubleMeter(scene, "silent"),
  "lossy-meter": (scene) => troubleMeter(scene, "lossy"),
  /** A utility meter falls back to whole kWh, as it does when its PIN is needed again. */
  "coarse-meter": (scene) => troubleMeter(scene, "coarse"),
  /** The registers read 0 for a while, and then show the true count again. */
  "zero-meter": (scene) => troubleMeter(scene, "zero"),
  "announced-swap": (scene) => swap(scene, false),
  /** The utility replaces the meter, and the owner reports it afterwards. */
  "late-swap": (scene) => swap(scene, true),
  /** The gateway restarts with a clock that is two years off and not synchronised. */
  "unset-clock": async (scene) => {
    const { street, household } = scene;
    household.crash();
    const wrong = wrongClock(scene, { offsetMs: 2 * 365 * 24 * HOUR_MS, trust: "unsynchronised" });
    await household.start(street.ledger);
    await wrong;
  },
  "drifted-clock": (scene) => wrongClock(scene, { offsetMs: -DRIFT_MS, trust: "synchronised" }),
  "clock-ahead": (scene) => wrongClock(scene, { offsetMs: HOUR_MS, trust: "synchronised" }),
  "clock-behind": (scene) => wrongClock(scene, { offsetMs: -HOUR_MS, trust: "synchronised" }),
  "new-key": (scene) => rekey(scene, false),
  "new-key-and-inverter": (scene) => rekey(scene, true),
  leaves: leave,
};

/** Waits for the time of an incident and plays it. */
export async function playIncident(street: Street, household: Household, incident: Incident): Promise<void> {
  const { kind, atHour, hours, meter = 0, restartAfterHours } = incident;
  await street.until(atHour);
  street.log?.(`${household.name} begins ${kind}`);
  const noted: Disturbance = { name: kind, fromMs: street.clock.nowMs(), toMs: Number.POSITIVE_INFINITY };
  household.truth.disturbances.push(noted);
  const wait = () => street.until(atHour + hours);
  const scene = { street, household, meter: household.meters[meter]!, wait };
  const restarted =
    restartAfterHours === undefined
      ? null
      : street.until(atHour + restartAfterHours).then(() => restart(scene));
  await Promise.all([SCRIPTS[kind](scene), restarted]);
  noted.toMs = street.clock.nowMs();
  street.log?.(`${household.name} ends ${kind}`);
}

async function restart({ street, household }: Scene): Promise<void> {
  const fromMs = street.clock.nowMs();
  household.truth.disturbances.push({ name: "restart", fromMs, toMs: fromMs + RESTART_MS });
  street.log?.(`${household.name} stops for a restart`);
  await household.stop();
  await street.sleep(RESTART_MS);
  await household.start(street.ledger);
}

async function troubleMeter({ meter, wait }: Scene, trouble: SimulatedMeter["trouble"]): Promise<void> {
  meter.trouble = trouble;
  await wait();
  meter.trouble = null;
}

/**
 * A trusted clock that is wrong moves each boundary, so the energy of that much time can land on its other side. When
 * the clock steps back, one interval gets the energy of the whole step, and is paid only up to the connection's rating.
 */
async function wrongClock({ street, household, wait }: Scene, error: ClockError): Promise<void> {
  const { clockError, truth, home } = household;
  const fromMs = street.clock.nowMs();
  const offMs = Math.abs(error.offsetMs);
  const exportedWh = () => {
    home.update();
    return home.counters.connection.outWh;
  };
  const beforeWh = exportedWh();
  Object.assign(clockError, error);
  await wait();
  Object.assign(clockError, { offsetMs: 0, trust: "synchronised" });
  if (error.trust === "unsynchronised") {
    // Samples that are dated afterwards are up to half of their period away from the boundaries.
    const uncertainWh = ratedWh(UNDATED_PERIOD_MS / 2);
    truth.disturbances.push({ name: "dated later", fromMs, toMs: street.clock.nowMs(), uncertainWh });
    return;
  }

  const toMs = street.clock.nowMs() + offMs;
  truth.disturbances.push({ name: "wrong time", fromMs: fromMs - offMs, toMs, uncertainWh: ratedWh(offMs) });
  await street.sleep(offMs + INTERVAL_MS);
  if (offMs < INTERVAL_MS) return;
  const lostWh = Math.min(ratedWh(offMs), Math.max(0, exportedWh() - beforeWh - ratedWh(INTERVAL_MS) / 2));
  truth.disturbances.push({ name: "wrong time", fromMs: toMs, toMs, lostWh });
}

function ratedWh(durationMs: number): number {
  return (CONNECTION_W * durationMs) / HOUR_MS;
}

async function swap({ street, household, meter, wait }: Scene, isLate: boolean): Promise<void> {
  const { role, kind } = meter.installed;
  const fromMs = street.clock.nowMs();
  const old = { role, oldSerial: meter.serial, oldEndWh: meter.display() };
  const newSerial = `${meter.serial.split("/")[0]}/${Math.floor(fromMs / 1_000)}`;
  meter.replace(newSerial);
  const request = { ...old, newSerial, newStartWh: meter.display() };
  // Each of the two displays hides up to one step.
  household.truth.disturbances.push({ name: "swap", fromMs, toMs: fromMs, lostWh: 2 * meter.stepWh });
  if (isLate) await wait();
  while (household.run === null) await street.sleep(RESTART_MS);
  const told = await household.run.swapMeter(request);
  meter.isExpected = true;
  const mayBeRefused = isLate && kind === "anonymous";
  if (mayBeRefused)
    household.truth.disturbances.push({ name: "swap", fromMs, toMs: fromMs + NEW_BASE_MS, mayBeLost: true });
  if (told.kind === "accept") return;
  if (!mayBeRefused) throw new Error(`the swap is refused: ${told.code}`);
  meter.serial = old.oldSerial;
}

/** The gateway breaks, and the GridAdmin admits its replacement after the planned duration. */
async function rekey({ street, household, wait }: Scene, addsInverter: boolean): Promise<void> {
  const settled = street.ledger.state.nextInterval - intervalOf(street.plan.startHour);
  household.crash();
  await wait();
  household.truth.unread.forgetAfter(settled);
  const { id: member, home, meters, name } = household;
  if (addsInverter) meters.push(new SimulatedMeter(home, SECOND_INVERTER, `${name}-second`));
  const enrolment = household.newKey();
  await street.ledger.administer(() => ({
    kind: "roster",
    change: { kind: "rekey", member, enrolment },
  }));
  await street.sleep(RESTART_MS);
  await household.start(street.ledger);
  await street.sleep(4 * INTERVAL_MS);
  home.update();
  home.hasSecondRoof ||= addsInverter;
}

/** The member switches the gateway off and goes on drawing energy. The GridAdmin reads the meters when they move out. */
async function leave({ street, household, wait }: Scene): Promise<void> {
  const { clock, ledger } = street;
  const { id: member } = household;
  await household.stop();
  await wait();
  await street.sleep(INTERVAL_MS - (clock.nowMs() % INTERVAL_MS));
  household.truth.leftAtMs = clock.nowMs();
  const to = intervalIndex(clock.nowMs() / INTERVAL_MS - 1);
  const meters = household.meters.map((one) => ({
    serial: one.serial,
    registers: one.display().map(energyWh),
  }));
  while (ledger.state.nextInterval <= to) await street.sleep(INTERVAL_MS / 2);
  if (protocolVersionInForce(ledger.context.genesis, ledger.state).edition >= CLOSING_SINCE)
    await ledger.administer(() => ({ kind: "closing", member, to, meters }));
  await ledger.administer(() => ({ kind: "roster", change: { kind: "revoke", member } }));
}
