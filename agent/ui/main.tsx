/** The web UI's entry point. It shows the page that the URL fragment names, and loads each page when it is first shown. */

import { signal } from "@preact/signals";
import { type FunctionComponent, render, type VNode } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { HOTSPOT_ADDRESS } from "../core/installation/wifi.ts";
import { Frame } from "./frame/frame.tsx";
import { onDemand } from "./frame/onDemand.tsx";
import { mustChooseLogins, owner, refreshOwner, right } from "./frame/session.ts";
import { Dashboard } from "./home/dashboard.tsx";
import { followEvents } from "./home/live.ts";
import { loadTexts } from "./home/messages.ts";
import { newCode } from "./home/owner.ts";
import { loadStyle } from "./shared/loadStyle.ts";
import { language } from "./shared/locale.ts";
import { hash, replaceHash, routeParts } from "./shared/route.ts";

const RETRY_MS = 2_000;
const Wizard = page(async () => (await import("./wizard/setupWizard.tsx")).SetupWizard);
const Accounts = page(
  async () => (await import("./accounts/accountsPage.tsx")).loadAccounts(),
  "/accounts.css",
);
const ToHttps = page(async () => (await import("./signIn/httpsPage.tsx")).HttpsPage);
const ChooseLogins = page(async () => (await import("./signIn/setPassword.tsx")).ChooseLoginsPage);
/** The pages beside the dashboard, by the first part of their route. */
const PAGES = new Map([
  ["accounts", Accounts],
  ["prices", page(async () => (await import("./prices/changePrices.tsx")).PricesPage)],
  ["changes", page(async () => (await import("./changes/changesPage.tsx")).ChangesPage)],
  ["gateway", page(async () => (await import("./ownGateway/gatewayPage.tsx")).GatewayPage)],
  ["settings", page(async () => (await import("./settings/settingsPage.tsx")).SettingsPage)],
  ["wifi", page(async () => (await import("./wifi/wifiPage.tsx")).WifiPage)],
  ["meters", page(async () => (await import("./meters/metersPage.tsx")).MetersPage)],
  ["backup", page(async () => (await import("./backup/backupPage.tsx")).BackupPage)],
  ["updates", page(async () => (await import("./updates/updatesPage.tsx")).UpdatesPage)],
  ["access", page(async () => (await import("./settings/accessPage.tsx")).loadAccess())],
  ["admin", page(async () => (await import("./admin/adminPage.tsx")).AdminPage)],
]);

/** The wizard removes the setup code from the address, and stays open until a link leads out of it. */
const isInWizard = signal(false);

document.documentElement.lang = language;
void open();

async function open(): Promise<void> {
  await Promise.all([readSession(), loadTexts()]);
  if (owner.value.isSite && hash.value === "") replaceHash("#/accounts");
  hash.subscribe(async (fragment) => {
    if (isInWizard.value && fragment === "") return;
    // The wizard may have opened a session or joined a street.
    if (isInWizard.value) await readSession();
    isInWizard.value = needsWizard();
  });
  document.body.replaceChildren();
  render(<App />, document.body);
}

async function readSession(): Promise<void> {
  while (!(await refreshOwner())) await new Promise((done) => setTimeout(done, RETRY_MS));
}

/** A fragment that is not a route is a setup code. */
function needsWizard(): boolean {
  const { isInStreet, isInstaller, isCommunity } = owner.value;
  // A new gateway may need its network before anything else.
  if (!isInStreet) return !isCommunity && routeParts()[0] !== "wifi";
  return hash.value === "" ? isInstaller && right.value !== "change" : !hash.value.startsWith("#/");
}

/** Plain HTTP shows only the dashboard without a password, and the Wi-Fi screen in the gateway's own network. */
function needsHttps(name: string): boolean {
  if (isSecureContext || (name === "wifi" && location.hostname === HOTSPOT_ADDRESS)) return false;
  return right.value !== "look" || isInWizard.value || PAGES.has(name) || ["start", "sign-in"].includes(name);
}

function App(): VNode {
  const { isCommunity } = owner.value;
  const mayView = isSecureContext ? right.value !== null : right.value === "look";
  const hasEvents = mayView && !isCommunity && !isInWizard.value;
  useLayoutEffect(() => (hasEvents ? followEvents() : undefined), [hasEvents]);
  if (isCommunity) return <Accounts />;
  const [name = ""] = routeParts();
  if (needsHttps(name)) return <ToHttps />;
  if (newCode.value !== null || (name === "access" && right.value !== "change")) return <Dashboard />;
  if (mustChooseLogins.value) return <ChooseLogins />;
  const Page = isInWizard.value ? Wizard : (PAGES.get(name) ?? Dashboard);
  return <Page />;
}

function page(load: () => Promise<FunctionComponent>, style = "/setup.css"): FunctionComponent {
  const Loaded = onDemand(() => Promise.all([load(), loadStyle(style)]));
  const waiting = (text: string) => (right.value === null ? <main>{text}</main> : <Frame>{text}</Frame>);
  return () => <Loaded fallback={waiting}>{([Page]) => <Page />}</Loaded>;
}
