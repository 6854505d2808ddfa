/** Computes a reading's figures from its registers, without the production arithmetic. */
import type { MeterRole } from "../../../agent/core/membership/enrolment.ts";
import type { MeterRegisters, Reading } from "../../../agent/core/metering/reading.ts";

/** Sums the advance of one register over the given meters that have a role. */
export function expectedAdvance(
  meters: readonly MeterRegisters[],
  roles: readonly MeterRole[],
  role: MeterRole,
  place = 0,
): bigint {
  return meters
    .filter(({ meter }) => roles[meter] === role)
    .reduce((sum, { start, end }) => sum + (end[place] ?? 0n) - (start[place] ?? 0n), 0n);
}

/** Returns the generators that a measured reading lists although they were not read. */
export function expectedUnread(
  content: Reading["content"],
  roles: readonly MeterRole[],
): readonly MeterRegisters[] {
  if (content.kind !== "measured") return [];
  return content.meters.filter((one) => roles[one.meter] === "generation" && one.resolutionMilliWh === 0);
}

/** Returns the net export in excess of the generation meters, if the reading counts it as generation. */
export function expectedUnmetered(content: Reading["content"], roles: readonly MeterRole[]): bigint {
  if (content.kind !== "measured" || !roles.includes("generation") || !roles.includes("grid")) return 0n;
  const advance = (role: MeterRole, place = 0) => expectedAdvance(content.meters, roles, role, place);
  const beyond = advance("grid", 1) - advance("grid") - advance("generation");
  return beyond > 0n && content.generated !== advance("generation") ? beyond : 0n;
}

/** Returns true if a reading's E_G, E_C and position follow from its registers. */
export function areFiguresRight({ content }: Reading, roles: readonly MeterRole[]): boolean {
  if (content.kind !== "measured") return true;
  const delta = (role: MeterRole, place: number) =>
    roles.includes(role) ? expectedAdvance(content.meters, roles, role, place) : null;
  const imported = delta("grid", 0);
  const exported = delta("grid", 1) ?? 0n;
  const generation = delta("generation", 0);
  const made = generation === null ? null : generation + expectedUnmetered(content, roles);
  const generated = made ?? (imported === null ? 0n : exported);
  const consumed =
    imported === null
      ? (delta("consumption", 0) ?? 0n)
      : made === null
        ? imported
        : made - exported + imported + content.carryIn;
  return (
    content.generated === generated &&
    content.consumed === (consumed < 0n ? 0n : consumed) &&
    content.position === content.generated - content.consumed
  );
}

/**
 * Returns true if a reading's energy or a register's advance exceeds the capacity of all of its intervals.
 * @param mostWh the connection capacity in one interval
 */
export function exceeds(
  { content, interval }: Reading,
  energy: { readonly generated: bigint; readonly consumed: bigint },
  mostWh: bigint,
): boolean {
  if (content.kind === "missing") return false;
  const intervals = content.kind === "spanning" ? interval - content.from + 1 : 1;
  const bound = mostWh * BigInt(intervals);
  const advances = content.meters.flatMap(({ start, end }) =>
    end.map((value, place) => value - (start[place] ?? 0n)),
  );
  const { generated, consumed } = energy;
  return [generated, consumed, -consumed, ...advances].some((amount) => amount > bound);
}
