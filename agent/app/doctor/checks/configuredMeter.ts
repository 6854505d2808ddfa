/** Finds a configured meter in the agent's status. */
import type { MeterView, StatusView } from "../../../api/status.ts";

/** After a swap, the status has the new serial number, while the configuration may still have the old one. */
export function meterInStatus(
  status: Pick<StatusView, "meters" | "points"> | null,
  configured: { readonly serial: string; readonly name: string; readonly unitId: number },
): MeterView | undefined {
  const shown = [
    ...(status?.meters ?? []).map((one) => ({ ...one, point: one.role })),
    ...(status?.points ?? []),
  ];
  const { serial, name, unitId } = configured;
  return (
    shown.find((one) => one.serial === serial) ??
    shown.find((one) => (one.series ?? 0) > (one.resets ?? 0) && one.point === name && one.unitId === unitId)
  );
}
