/**
 * The rules that judge one observation of an installed meter.
 *
 * @source docs/reference/installation-checks.md
 */
import type { Fuel, MeterRole } from "../membership/meterRoles.ts";
import { type Observation, PHASES, type Phase } from "./observation.ts";

/** A meter's place in its home. */
export type Installation = {
  /** Null if the role is not known. */
  readonly role: MeterRole | null;
  /** True for the utility's meter, whose wiring is not the installer's work. */
  readonly isUtility?: boolean | undefined;
  /** True if the installer has stated that a plant feeds in behind this consumption meter. */
  readonly generationBehind?: boolean | undefined;
  /** All meters of the home, including this one. */
  readonly home: readonly { readonly role: MeterRole | null; readonly fuel?: Fuel | null }[];
};

/** What is wrong with an installation. */
export type Finding = {
  /**
   * A `fatal` finding fails the commissioning, and a `warning` does not. A `question` has an ordinary explanation,
   * which the installer can confirm.
   */
  readonly weight: "fatal" | "warning" | "question";
} & (
  | { readonly kind: "other-master" }
  | { readonly kind: "setting"; readonly means: string }
  | { readonly kind: "impossible-value"; readonly value: number; readonly unit: "Hz" | "W" }
  | { readonly kind: "phase-dead" | "phase-reversed" | "phase-exports"; readonly phase: Phase }
  | { readonly kind: "unsettled-import" | "unsettled-export" }
);

/** What one observation shows: a finding, that this finding does not apply, or neither. */
export type Judgement = Finding | "right" | "unknown";

/** The range of frequencies is wider than that of any grid, including island grids. */
const HERTZ = { least: 30, most: 100 } as const;
/** More than any connection to a low-voltage grid carries. */
const IMPOSSIBLE_W = 4_000_000;
/** An open voltage input shows less than `open`, and the lowest mains voltage is above `mains`. */
const VOLTS = { open: 50, mains: 80 } as const;
/** A smaller current can be the noise of a current transformer. */
const FLOWING_A = 1;
/** A smaller power can be an inverter's standby consumption, or the error of a battery's control. */
const FLOWING_W = 100;
/** The energy of {@link FLOWING_W} in a quarter of an hour. */
const FLOWING_WH = 25;
/** A phase without any load or plant shows less than this. */
const IDLE_W = 10;
/** The phases of a three-phase inverter differ by less than this share. */
const SYMMETRY = 0.2;
/** The share by which a meter's currents and powers may disagree. */
const TOLERANCE = 0.05;

/**
 * Applies every rule, and returns the judgements in a fixed order, with causes before their effects.
 *
 * @param before the previous observation, if there is one
 */
export function judge(
  seen: Observation,
  before: Observation | null,
  meter: Installation,
): readonly Judgement[] {
  const phases = meter.isUtility === true ? [] : PHASES;
  const phaseDirection = meter.role === "generation" ? generatorPhase : loadPhase;
  return [
    masters(seen),
    settings(seen, meter),
    possibleValues(seen),
    ...phases.map((phase) => phaseVoltage(seen, phase)),
    ...phases.map((phase) => phaseDirection(seen, phase, meter)),
    settledFlow(seen, before, meter),
  ];
}

/** The requests to another device can collide with the gateway's, but its responses carry another unit id. */
function masters({ otherMaster }: Observation): Judgement {
  if (otherMaster === undefined) return "right";
  return { kind: "other-master", weight: otherMaster === "same-meter" ? "fatal" : "warning" };
}

function settings({ unfitSettings = [] }: Observation, { role }: Installation): Judgement {
  const unfit = unfitSettings.find(({ rulesOut }) => role !== null && rulesOut.includes(role));
  return unfit === undefined ? "right" : { kind: "setting", weight: "fatal", means: unfit.means };
}

function possibleValues({ hertz, powerW }: Observation): Judgement {
  const impossible = { kind: "impossible-value", weight: "fatal" } as const;
  if (powerW !== null && Math.abs(powerW) >= IMPOSSIBLE_W) return { ...impossible, value: powerW, unit: "W" };

  // A meter reports 0 Hz when it does not know the frequency, and an inverter on standby may report anything.
  if (!hertz || (hertz >= HERTZ.least && hertz <= HERTZ.most)) return "right";
  return Math.abs(powerW ?? 0) < FLOWING_W ? "unknown" : { ...impossible, value: hertz, unit: "Hz" };
}

/** A meter that is set to three wires reports no voltage for any phase, so another phase must have one. */
function phaseVoltage(seen: Observation, phase: Phase): Judgement {
  const { volts, amperes } = seen.phases[phase];
  if (volts === null || amperes === null) return "unknown";
  if (volts >= VOLTS.open) return "right";

  const mainsVolts = Math.max(...PHASES.map((other) => seen.phases[other].volts ?? 0));
  if (mainsVolts < VOLTS.mains || Math.abs(amperes) < FLOWING_A) return "unknown";
  return fitsThreeWires(seen, mainsVolts) ? "right" : { kind: "phase-dead", weight: "fatal", phase };
}

/**
 * In a grid without a neutral conductor, a meter measures the voltages against one phase, which then shows 0 V (the
 * Aron circuit). No current then exceeds the sum of the other two, and the power is at most the sum of the currents
 * times the voltage between two phases, divided by √3.
 */
function fitsThreeWires({ phases, powerW }: Observation, lineVolts: number): boolean {
  const currents = PHASES.map((phase) => Math.abs(phases[phase].amperes ?? 0));
  const sumA = (1 + TOLERANCE) * currents.reduce((sum, one) => sum + one);
  return 2 * Math.max(...currents) <= sumA && Math.abs(powerW ?? 0) <= (lineVolts * sumA) / Math.sqrt(3);
}

/** A generator does not draw power on one phase while it feeds in on another. */
function generatorPhase({ phases }: Observation, phase: Phase, meter: Installation): Judgement {
  const powers = PHASES.map((each) => phases[each].powerW ?? 0);
  const ownW = phases[phase].powerW ?? 0;
  if (ownW <= -FLOWING_W) return "right";
  if (ownW < FLOWING_W || Math.min(...powers) > -FLOWING_W) return "unknown";

  const sizes = powers.map(Math.abs);
  if (Math.min(...sizes) >= (1 - SYMMETRY) * Math.max(...sizes))
    return { kind: "phase-reversed", weight: "fatal", phase };

  // An inverter with a battery can shift power between the phases, and only a home with a grid meter has one.
  return has(meter, "grid") ? "right" : { kind: "phase-reversed", weight: "warning", phase };
}

/** A phase that exports while the meter as a whole imports has a plant, or its current transformer is reversed. */
function loadPhase({ phases, powerW }: Observation, phase: Phase, { home }: Installation): Judgement {
  const ownW = phases[phase].powerW;
  if (ownW === null || home.some(({ fuel }) => fuel && fuel !== "solar")) return "unknown";
  if (ownW > -IDLE_W) return "right";

  // A battery on one phase exports there for days, but it holds the sum of the phases at zero.
  return (powerW ?? 0) >= FLOWING_W ? { kind: "phase-exports", weight: "question", phase } : "unknown";
}

/** Such a flow comes and goes with the sun, so its absence does not show that the installation is right. */
function settledFlow(seen: Observation, before: Observation | null, meter: Installation): Judgement {
  const direction = unsettledDirection(seen, meter);
  if (direction === null) return "right";

  // An inverter's standby consumption also advances an import counter, so only the export counter is evidence.
  const powerW = seen.powerW ?? 0;
  const exportedWh = (seen.exportWh ?? 0) - (before?.exportWh ?? Number.POSITIVE_INFINITY);
  const isFlowing =
    direction === "import" ? powerW >= FLOWING_W : powerW <= -FLOWING_W || exportedWh >= FLOWING_WH;
  return isFlowing ? { kind: `unsettled-${direction}`, weight: "warning" } : "unknown";
}

/** Returns the direction in which energy can pass a meter without being settled, or null if there is none. */
function unsettledDirection(
  { importWh, exportWh }: Observation,
  meter: Installation,
): "import" | "export" | null {
  switch (meter.role) {
    case "consumption":
      return meter.generationBehind === true ? null : "export";
    case "generation":
      return has(meter, "grid") ? null : "import";
    case "grid":
      return importWh !== null && exportWh === null ? "export" : null;
    case null:
      return null;
    default:
      return meter.role satisfies never;
  }
}

function has({ home }: Installation, wanted: MeterRole): boolean {
  return home.some(({ role }) => role === wanted);
}
