/** Signs in to a web UI in each role. */

import { randomBytes } from "node:crypto";
import { OwnerFiles } from "../../../../agent/config/stored/ownerFiles.ts";
import type { SiteAccount } from "../../../../agent/core/market/siteAccount.ts";
import { storeTenants } from "../../../support/accounts/storedTenants.ts";
import { Browser, ownerCommand, PASSWORD } from "../../../support/web/accessWorld.ts";
import { OWN_CODE } from "../../../support/web/pageWorld.ts";
import type { Role } from "./admitted.ts";

/** Signs in, and returns the headers of that role's requests. */
export async function headersOf(role: Role, url: string, directory: string): Promise<Record<string, string>> {
  const browser = new Browser();
  const files = new OwnerFiles(directory, randomBytes);
  if (role === "viewer") await files.choose({ isOpen: true });
  if (role === "setup") await browser.send(url, "session", { code: OWN_CODE });
  if (role === "owner") {
    const code = await ownerCommand(directory, "code");
    await browser.send(url, "owner/claim", { code, password: PASSWORD }, { isOpen: false });
  }
  if (role === "tenant") {
    const tenants = await storeTenants(directory, new Map([["0001" as SiteAccount, {}]]));
    await browser.send(url, "site/sign-in", { password: Object.values(tenants)[0]!.code }, { account: "1" });
  }
  if (role !== "light" && role !== "device" && role !== "home" && role !== "look" && role !== "change")
    return browser.headers(url);
  const key = await files.newKey("program", role === "device" ? { device: "heater" } : role);
  return { ...browser.headers(url), authorization: `Bearer ${key}` };
}
