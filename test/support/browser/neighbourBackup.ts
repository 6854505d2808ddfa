/** Downloads another home's backup, as a neighbour does on its own gateway. */
import { en } from "../../../agent/ui/backup/texts/en.ts";
import type { Tab } from "./chromium.ts";

const t = en.neighbour;

/** Asks for a home's backup on the page `#/backup`. */
export async function findNeighbourBackup(tab: Tab, home: string, password: string): Promise<void> {
  if (!(await tab.page.isVisible("#copy-password"))) await tab.press(t.title);
  await tab.page.selectOption("#home", home);
  await tab.page.fill("#copy-password", password);
  await tab.press(t.fetch);
}

/** Saves the backup that was found into a directory, and returns its path. */
export async function saveNeighbourBackup(tab: Tab, directory: string): Promise<string> {
  await tab.press(t.download);
  return tab.saveDownload(directory);
}
