/**
 * Provides an SD card whose gateway has completed its first start and has its own street. It is made once and copied
 * for each scenario.
 */
import { existsSync } from "node:fs";
import { rename } from "node:fs/promises";
import { join } from "node:path";
import { Card } from "./card.ts";
import { nextReading } from "./events.ts";
import type { Home } from "./home.ts";
import { homeWith, type Lab, newHome } from "./lab.ts";
import { foundByFiles, runs } from "./streetByFiles.ts";

const FILE = "settled.img";

/** Saves the card of a home that has settled and shut down in the run's directory. */
export async function keepSettled({ parts }: Home, directory: string): Promise<void> {
  const { path } = await Card.flash(parts.card.path, directory, "settling");
  await rename(path, join(directory, FILE));
}

/** Returns a home with a copy of the saved card. Its gateway settles as soon as it starts. */
export async function settledHome(lab: Lab, name: string): Promise<Home> {
  const image = join(lab.directory, FILE);
  if (!existsSync(image)) await settle(lab);
  return homeWith(lab, name, 0, await Card.flash(image, lab.directory, name));
}

async function settle(lab: Lab): Promise<void> {
  const home = await newHome(lab, "first");
  try {
    await home.start();
    await home.opens();
    await foundByFiles(home, lab.directory);
    await runs(home);
    await nextReading(home, 0);
    await home.shutDown();
    await keepSettled(home, lab.directory);
  } finally {
    await home.end();
  }
}
