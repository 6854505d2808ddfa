/** Renders an `edso.toml` as an installer would fill it in. */
import type { PlannedMeter } from "../../../agent/ports/simulatedLine.ts";

export type CardSettings = {
  readonly name: string;
  /** The public keys that may log in. */
  readonly sshKeys: readonly string[];
  readonly meters: readonly PlannedMeter[];
};

/** Returns the text of the file. */
export function cardSettings({ name, sshKeys, meters }: CardSettings): string {
  const parts = meters.map(
    ({ role, definition, unitId, serial }) =>
      `[[meter]]\nrole = "${role}"\ndefinition = "${definition}"\nunit = "${unitId}"\nserial = "${serial}"\n`,
  );
  const keys = sshKeys.map((key) => `"${key}"`).join(", ");
  return [`name = "${name}"\n`, `[ssh]\nkeys = [${keys}]\n`, ...parts].join("\n");
}
