/** What every scenario of a run shares: the image, a key, a directory, notes; and the homes it makes of them. */
import { join } from "node:path";
import type { PlannedMeter } from "../../../agent/ports/simulatedLine.ts";
import type { BootFiles } from "./bootFiles.ts";
import { Card } from "./card.ts";
import { cardSettings } from "./cardSettings.ts";
import { Home } from "./home.ts";
import { householdMeter, type Meters, startMeters } from "./meterLine.ts";
import type { Notes } from "./notes.ts";
import type { SshKey } from "./shell.ts";

/** Shared by the scenarios. */
export type Lab = {
  readonly boot: BootFiles;
  readonly directory: string;
  readonly key: SshKey;
  readonly notes: Notes;
  readonly seed: number;
  readonly cuts: number;
};

/**
 * @param lab of the run
 * @param name of the card
 * @param number of its place on the bridge
 * @param text of its edso.toml; default: a household with one meter
 * @returns a home with a new card, its power off
 */
export async function newHome(lab: Lab, name: string, number = 0, text?: string): Promise<Home> {
  const card = await Card.flash(lab.boot.disk, lab.directory, name);
  const settings = { name, sshKeys: [lab.key.publicKey], meters: metersAt(number) };
  await card.write("edso.toml", text ?? cardSettings(settings));
  return homeWith(lab, name, number, card);
}

/** @param lab of the run @param name of the home @param number of its place on the bridge @param card in it @param meters on its line @returns the home, its power off */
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
