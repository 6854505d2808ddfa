/** Takes the admin key from the setup wizard. */
import { en } from "../../../agent/ui/texts/en.ts";
import type { Tab } from "./chromium.ts";

/** Downloads the key file, selects it again and has the gateway delete its copy. Returns the file's path. */
export async function saveAdminKey(tab: Tab, directory: string, texts = en.key): Promise<string> {
  await tab.press(texts.save);
  const file = await tab.saveDownload(directory);
  await tab.does([texts.saved, { file }], texts.savedDone);
  await tab.page.getByText(texts.saveTitle).waitFor({ state: "hidden" });
  return file;
}
