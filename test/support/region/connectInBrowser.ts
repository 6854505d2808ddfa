/** Connects a street to a region in a tab that is signed in, and shows `#/admin/region`. */

import { de } from "../../../agent/ui/admin/texts/de.ts";
import { en } from "../../../agent/ui/admin/texts/en.ts";
import { de as deSetup } from "../../../agent/ui/texts/de.ts";
import { en as enSetup } from "../../../agent/ui/texts/en.ts";
import type { Tab } from "../browser/chromium.ts";
import { type GivenKey, giveAdminKey } from "../browser/giveAdminKey.ts";

/** A street signs with its key file, and a site that stores its admin key with the owner's password. */
export type Connection = { readonly url: string; readonly caFile: string; readonly key?: GivenKey };

/** Returns the texts in the tab's language. */
export async function regionTexts(tab: Tab) {
  const isGerman = (await tab.evaluate("document.documentElement.lang")) === "de";
  return isGerman ? { ...de, t: deSetup } : { ...en, t: enSetup };
}

/** Saves the street's public genesis file in `directory`, and returns its path. */
export async function downloadGenesis(tab: Tab, directory: string): Promise<string> {
  await tab.press((await regionTexts(tab)).region.download);
  return tab.saveDownload(directory);
}

/** Connects with a delegation, and resolves once a block has the link. `onReview` runs before the signing. */
export async function connectInBrowser(
  tab: Tab,
  { url, caFile, key }: Connection,
  onReview = async () => {},
): Promise<void> {
  const { region } = await regionTexts(tab);
  await tab.does([region.url, url], [region.caFile, { file: caFile }], region.review);
  await tab.sees(region.compare);
  await onReview();
  await signInBrowser(tab, key);
  await tab.sees(region.states.connected);
}

/** Signs the review that the tab shows. Without `key`, the tab must hold it. */
export async function signInBrowser(tab: Tab, key?: GivenKey): Promise<void> {
  const { t } = await regionTexts(tab);
  if (key) await giveAdminKey(tab, key);
  await tab.press(t.change.sign);
}
