/** Keeps and uses the words of a spare key, as the GridAdmin does. */
import { en as enSpare } from "../../../agent/ui/adminKey/spareTexts.ts";
import { en } from "../../../agent/ui/backup/texts/en.ts";
import type { Tab } from "./chromium.ts";

type Replacing = {
  readonly words: string;
  /** The passphrase of the new key file, which is downloaded into `directory`. */
  readonly passphrase: string;
  readonly directory: string;
};

/**
 * Reads the words from their page, enters the two that are asked for, and submits. Returns all words.
 *
 * @param fillRest fills the form's other fields
 */
export async function keepSpareWords({ page }: Tab, fillRest?: () => Promise<unknown>): Promise<string> {
  await page.locator(".sheet .words").waitFor();
  const words = await page.locator(".sheet .words li").allInnerTexts();
  await page.locator(".sheet + .buttons .main").click();

  const asked = page.locator("input[id^=word-]");
  await asked.first().waitFor();
  for (const field of await asked.all())
    await field.fill(words[Number((await field.getAttribute("id"))!.slice("word-".length)) - 1]!);
  await fillRest?.();
  await page.locator("form:has(input[id^=word-]) [type=submit]").click();
  return words.join(" ");
}

/** Replaces the admin key on the page `#/backup/keys`, which then takes four blocks. Returns the new keys. */
export async function replaceAdminKey(
  tab: Tab,
  { words, passphrase, directory }: Replacing,
  t = en.keys,
  spare = enSpare,
): Promise<{ readonly file: string; readonly words: string }> {
  await tab.press(t.lost);
  await tab.page.getByLabel(spare.words).fill(words);
  await tab.does([t.first, passphrase], [t.second, passphrase], t.createAdmin, t.download);
  const file = await tab.saveDownload(directory);
  await tab.does([t.saved, { file }], t.next);
  const next = await keepSpareWords(tab);
  await tab.sees(t.states["taking-over"]);
  return { file, words: next };
}
