/**
 * The web UI's entry point. It loads the setup wizard for an installer or a gateway that has no street yet,
 * the page that the URL fragment names, such as `#/prices`, and the dashboard otherwise.
 */

import { createElement, render } from "preact";
import type { OwnerState } from "../web/owner/ownerState.ts";
import { askOwnerState } from "./gateway.ts";
import { explainBlockedDownloads } from "./shared/downloads.ts";
import { loadStyle } from "./shared/loadStyle.ts";
import { language } from "./shared/locale.ts";

type Part = keyof typeof SETUP_PAGES | "accounts" | "dashboard";

const RETRY_MS = 2_000;
const SETUP_PAGES = {
  wizard: async () => (await import("./wizard/setupWizard.tsx")).SetupWizard,
  prices: async () => (await import("./prices/changePrices.tsx")).PricesPage,
  changes: async () => (await import("./changes/changesPage.tsx")).ChangesPage,
  gateway: async () => (await import("./ownGateway/gatewayPage.tsx")).GatewayPage,
  settings: async () => (await import("./settings/settingsPage.tsx")).SettingsPage,
  meters: async () => (await import("./meters/metersPage.tsx")).MetersPage,
  backup: async () => (await import("./backup/backupPage.tsx")).BackupPage,
  updates: async () => (await import("./updates/updatesPage.tsx")).UpdatesPage,
  admin: async () => (await import("./admin/adminPage.tsx")).AdminPage,
};

document.documentElement.lang = language;
explainBlockedDownloads();
void open();

async function open(): Promise<void> {
  const answer = await askOwnerState();
  if (answer.kind !== "done") return void setTimeout(open, RETRY_MS);
  if (answer.value.isCommunity)
    return (await import("./accounts/accountsPage.tsx")).openAccounts(answer.value);
  if (answer.value.isSite && location.hash === "") history.replaceState(null, "", "#/accounts");
  const part = partOf(answer.value);
  addEventListener("hashchange", () => {
    if ((location.hash !== "" || isOwnerPage(part)) && linkedPart() !== part) location.reload();
  });
  if (part === "accounts") return (await import("./accounts/accountsPage.tsx")).openAccounts(answer.value);
  if (part === "dashboard") return (await import("./home/dashboard.tsx")).openDashboard(answer.value);
  const loading = [SETUP_PAGES[part](), import("./shared/manualLinks.tsx"), loadStyle("/setup.css")] as const;
  const [page, { HelpLink }] = await Promise.all(loading);
  render(
    [createElement(page, { owner: answer.value }), createElement(HelpLink, { guide: "create-a-street" })],
    document.querySelector("main") ?? document.body,
  );
}

function partOf({ isInStreet, isInstaller, right }: OwnerState): Part {
  if (!isInStreet) return "wizard";
  if (location.hash !== "") return linkedPart();
  return isInstaller && right !== "change" ? "wizard" : "dashboard";
}

/** Returns the part that the URL fragment names. A fragment that is not a route is a setup code. */
function linkedPart(): Part {
  if (!location.hash.startsWith("#/")) return "wizard";
  const [name = ""] = location.hash.slice(2).split("/");
  return name === "accounts" || isOwnerPage(name) ? (name as Part) : "dashboard";
}

function isOwnerPage(name: string): boolean {
  return name !== "wizard" && Object.hasOwn(SETUP_PAGES, name);
}
