/** What the people of a street do in their browsers, from empty gateways to invitations, new prices and payments. */
import type { Tab } from "../../../support/chromium.ts";
import type { EmptyGateway } from "../setup/emptyGateway.ts";

/** A gateway with the phone that operates it. */
export type Home = EmptyGateway & { readonly tab: Tab };

/** The fragment that opens the setup wizard, even for the owner. */
export const WIZARD = "#code=";
const PASSPHRASE = "teapot violin harbour moss";
const PASSWORD = "lantern meadow copper";
/** On a busy machine, a simulated meter can answer too late for a scan. */
const MAX_SCANS = 8;

/** Loads a screen by the gateway's name, because browsers trust loopback more than they trust a real gateway. */
export async function open({ tab, url, name }: Home, fragment: string): Promise<void> {
  await tab.go("about:blank");
  await tab.go(`${url.replace("127.0.0.1", `${name}.local`)}/${fragment}`);
}

export async function setUpMeters(home: Home, count: number): Promise<void> {
  const { tab, code, name } = home;
  await open(home, "");
  await tab.does(["Setup code", code], "Continue");
  await tab.waitsFor(shows("Continue without it|meters? found"));
  if (await tab.evaluate(shows("Continue without it"))) await tab.press("Continue without it");
  for (let scans = 1; ; scans += 1) {
    await tab.waitsFor(shows("meters? found"));
    if (await tab.evaluate(shows(`${count} meters? found`))) break;
    if (scans === MAX_SCANS) throw new Error(`${name} did not find its meters`);
    await tab.evaluate('for (const details of document.querySelectorAll("details")) details.open = true');
    await tab.press("Scan again");
    await tab.sees("Scanning for meters");
  }
  // The wizard recognises a solar meter by its first live reading.
  await tab.sees(count > 1 ? "Direction OK" : "turn on a kettle");
  await tab.does(["Name of this home", name], "Save and continue");
  await tab.sees("Join or create a street");
}

/** Creates a street of two homes, sets the founder's password, and returns the path of the admin key file. */
export async function createStreet(founder: Home, neighbour: Home, downloadPath: string): Promise<string> {
  const { tab } = founder;
  await neighbour.tab.close();
  await tab.does("Create a street", "Yes, grid-connected", ["Name of the street", "Oak Road"], "Continue");
  await tab.does(["Setup code of", neighbour.code], "Add", "Continue with 2 homes");
  await tab.does(["Supplier’s price", "0.32"], ["Feed-in tariff", "0.08"], "Continue");
  await tab.does(["Passphrase", PASSPHRASE], ["Confirm passphrase", PASSPHRASE], "Create the street");
  await tab.sees("Save the admin key now");
  await Promise.all([founder.hasStarted(), neighbour.hasStarted()]);
  await open(founder, WIZARD);
  await tab.press("Download file");
  const keyFile = await tab.saveDownload(downloadPath);
  await tab.does("saved the key file", "Delete key from gateway", "Open dashboard");
  await tab.does(["Password", PASSWORD], ["Confirm password", PASSWORD], "Set password", "Open dashboard");
  return keyFile;
}

/** Creates an invitation, and types it into the new home's wizard without submitting it. */
export async function invite(founder: Home, home: Home, file: string): Promise<void> {
  const { tab, listen } = founder;
  await open(founder, WIZARD);
  await tab.waitsFor('document.getElementById("invite-name") !== null');
  await tab.evaluate('document.getElementById("invite-name").closest("details").open = true');
  await tab.does(["Name of the new home", home.name], ["Public address", listen]);
  await tab.does(["Admin key file", { file }], ["Passphrase", PASSPHRASE], "Create invitation");
  await succeeds(tab, 'document.querySelector(".invitation") !== null');
  const code = await tab.evaluate('document.querySelector(".invitation").innerText');
  await home.tab.does("Join with an invitation", ["Invitation code", code]);
}

export async function submitInvitation({ tab }: Home): Promise<void> {
  const isAccepted = 'document.getElementById("invitation") === null';
  if (!(await tab.evaluate(isAccepted))) await tab.press("Join the street");
  await succeeds(tab, isAccepted);
}

/** Changes the price, unless the form shows that an earlier attempt has done so. */
export async function changePrice(founder: Home, file: string): Promise<void> {
  const { tab } = founder;
  await open(founder, "#/prices");
  await tab.fill("Price between neighbours", "0.18");
  if (await tab.evaluate(shows("€0.18"))) return;
  await tab.press("Review new prices");
  await succeeds(tab, shows("Admin key file"));
  await tab.does(["Admin key file", { file }], ["Passphrase", PASSPHRASE], "Sign and submit");
  await succeeds(tab, shows("The new prices are signed"));
}

/** Books a payment of the second home, unless the review shows that an earlier attempt has done so. */
export async function bookPayment(founder: Home, file: string, euros: number): Promise<void> {
  const { tab } = founder;
  await open(founder, "#/accounts/payments/single");
  await tab.fill("Amount", `${euros}`);
  await tab.choose("Account", "oak-2");
  await tab.press("Review the payment");
  await succeeds(tab, shows("Admin key file"));
  if (await tab.evaluate(shows("already has such a payment"))) return;
  await tab.does(["Admin key file", { file }], ["Passphrase", PASSPHRASE], "Book 1 payment");
  await succeeds(tab, shows("You have booked 1 payment"));
}

/** Waits until an expression is true, and throws as soon as the page has finished its work with an error. */
async function succeeds(tab: Tab, isDone: string): Promise<void> {
  const alert = 'document.querySelector("[role=alert]")';
  await tab.waitsFor(`${isDone} || (${alert} !== null && !document.querySelector("[aria-disabled=true]"))`);
  if (!(await tab.evaluate(isDone))) throw new Error(await tab.evaluate(`${alert}?.innerText`));
}

function shows(pattern: string): string {
  return `/${pattern}/.test(document.body?.innerText)`;
}
