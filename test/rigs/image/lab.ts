/** Holds the image, SSH key, directory and results that all scenarios share, and creates homes from them. */
import { join } from "node:path";
import type { PlannedMeter } from "../../../agent/ports/simulatedLine.ts";
import type { BootFiles } from "./bootFiles.ts";
import { Card } from "./card.ts";
import { cardSettings } from "./cardSettings.ts";
import { Home } from "./home.ts";
import { householdMeter, type Meters, startMeters } from "./meterLine.ts";
import type { Notes } from "./notes.ts";
import type { SshKey } from "./shell.ts";

export type Lab = {
  readonly boot: BootFiles;
  readonly directory: string;
  readonly key: SshKey;
  readonly notes: Notes;
  readonly seed: number;
  readonly cuts: number;
};

/**
 * Creates a home with a new SD card and its power off.
 *
 * @param number the index of its port on the bridge
 * @param text its edso.toml, by default that of a household with one meter
 */
export async function newHome(lab: Lab, name: string, number = 0, text?: string): Promise<Home> {
  const card = await Card.flash(lab.boot.disk, lab.directory, name);
  const settings = { name, sshKeys: [lab.key.publicKey], meters: metersAt(number) };
  await card.write("edso.toml", text ?? cardSettings(settings));
  return homeWith(lab, name, number, card);
}

/**
 * Creates a home with the given SD card and meters, and its power off. `number` is the index of its port on the bridge.
 */
export function homeWith(
  { boot, key, directory }: Lab,
  name: string,
  number: number,
  card: Card,
  meters: () => Promise<Meters> = () => startMeters(metersAt(number)),
): Home {
  const monitorSocket = join(directory, `${name}.monitor`);
  return new Home({ name, number, card, boot, key, meters, monitorSocket });
}

function metersAt(number: number): readonly PlannedMeter[] {
  return [householdMeter(number + 1)];
}
