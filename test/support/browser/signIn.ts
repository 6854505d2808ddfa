/** Signs in on a page of any language. */
import type { Tab } from "./chromium.ts";

export async function signIn(tab: Tab, field: "password" | "code", secret: string): Promise<void> {
  await tab.page.fill(`#${field}`, secret);
  await tab.type("Enter");
}
