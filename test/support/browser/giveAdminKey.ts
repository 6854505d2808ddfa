/** Enters the admin key in a form that signs. */
import { de, en } from "../../../agent/ui/adminKey/texts.ts";
import type { Tab } from "./chromium.ts";

export type GivenKey = Readonly<{ file: string; passphrase: string } | { password: string }>;

/** Waits for the fields, so it fails in a tab that already holds the key. */
export async function giveAdminKey(tab: Tab, key: GivenKey): Promise<void> {
  const t = (await tab.evaluate("document.documentElement.lang")) === "de" ? de : en;
  if ("password" in key) await tab.fill(t.password.label, key.password);
  else await tab.does([t.file, { file: key.file }], [t["key-file"].label, key.passphrase]);
}
