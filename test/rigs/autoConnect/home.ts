/** One home of the lab, whose gateway is set up in the wizard by the steps of the guides. */

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import type { LocalApi } from "../../../agent/api/endpoints.ts";
import type { StatusView } from "../../../agent/api/status.ts";
import { EXIT_WITH_PARENT } from "../../../agent/cli/shared/terminal/parentWatch.ts";
import { loadGatewayPaths } from "../../../agent/config/settings/partialLoad.ts";
import { en } from "../../../agent/ui/texts/en.ts";
import { eastronSdm630 } from "../../../drivers/definitions/eastronSdm630.ts";
import { constantCurve } from "../../../drivers/simulator/curve.ts";
import { startSimulatedLine } from "../../../drivers/simulator/simulatedLine.ts";
import { eventually } from "../../support/base/until.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { saveAdminKey } from "../../support/browser/saveAdminKey.ts";
import { keepSpareWords } from "../../support/browser/spareKey.ts";
import { SETTINGS, systemNowMs } from "../../support/devices/simulatedLine.ts";
import { guideReader } from "../../support/guides/guideReader.ts";
import { EdsoProcess, TRUSTED_CLOCK } from "../../support/processes/edsoProcess.ts";
import type { Lab } from "../homes/lab.ts";
import { BOOTSTRAP_NODE } from "./internet.ts";

/** What the homes share. `stops` collects the functions that end what they have started. */
export type Site = {
  readonly lab: Lab;
  readonly browser: Chromium;
  readonly directory: string;
  readonly stops: (() => unknown)[];
};

const PAGE_PORT = 8080;
const PASSPHRASE = "pebble lantern orchard mist";
const does = guideReader("guides/create-a-street.md", "guides/add-a-home.md");

export class Home {
  readonly name: string;
  readonly data: string;
  readonly number: number;
  readonly #site: Site;
  readonly #command: readonly string[];
  readonly #settings: NodeJS.ProcessEnv;
  #page!: EdsoProcess;
  #phone!: Tab;
  #agent: EdsoProcess | null = null;

  constructor(site: Site, number: number, program: string) {
    this.name = `elm-${number}`;
    this.data = join(site.directory, this.name);
    this.number = number;
    this.#site = site;
    this.#command = [...site.lab.inside(number), process.execPath, program];
    this.#settings = { ...TRUSTED_CLOCK, EDSO_BOOTSTRAP_NODES: BOOTSTRAP_NODE };
    mkdirSync(this.data);
  }

  /** Signs in to the wizard and sets up the home's meter. */
  async setUp(): Promise<void> {
    await this.#startPage("--line", await this.#startMeter());
    const { code } = JSON.parse(await this.#edso("street", "code", "--json"));
    const phone = await this.#site.browser.open(await this.#forwardPage(), PHONE, {
      timezoneId: "Europe/Berlin",
    });
    this.#phone = phone;

    await does(phone, ["Setup code", code], "Continue");
    // If no time server has set this machine's clock, the rig leaves it as it is.
    const title = await phone.page.locator("h1", { hasText: /meters|clock/ }).textContent();
    if (title?.includes("clock")) await phone.press(en.clock.later);
    await phone.choose("What does this meter measure?", "Grid meter");
    await does(
      phone,
      ["Name of this home", this.name],
      ["Main fuse rating", { option: "3 × 25 A" }],
      "Save and continue",
    );
    await phone.sees("Join or create a street");
  }

  /** Creates a street with the wizard's defaults. */
  async createStreet(): Promise<void> {
    // The web UI trusts this machine's clock only if a configuration existed at its start.
    const phone = this.#phone;
    await this.#page.stop();
    await this.#startPage();
    await phone.page.reload();

    await does(
      phone,
      "Create a street",
      "Yes, grid-connected",
      ["Name of the street", "Elm Row"],
      "Continue",
    );
    await phone.sees(en.automatic.strangers);
    await does(phone, "Continue and invite later");
    await does(
      phone,
      ["Supplier’s price", "0.32"],
      ["Feed-in tariff", "0.08"],
      "Not registered yet",
      "Continue",
    );
    await does(phone, ["Passphrase", PASSPHRASE], ["Confirm passphrase", PASSPHRASE], "Create the street");
    await keepSpareWords(phone);
    await saveAdminKey(phone, this.#site.directory);
    this.startAgent();
    await eventually("the agent runs", async () => (await this.status()) !== null);
    await does(phone, "Invite a home");
  }

  /** Creates an invitation, and returns its code. */
  async invite({ name }: Home): Promise<string> {
    const phone = this.#phone;
    await does(
      phone,
      ["Name of the new home", name],
      ["Public address of this home", ""],
      "Create invitation",
    );
    const code = await phone.page.locator(".invitation").textContent();
    await phone.press(en.invite.another);
    return code ?? "";
  }

  /** Enters an invitation, and starts the agent as edso.path would. Returns the wizard's refusal, or null. */
  async join(code: string): Promise<string | null> {
    const { page } = this.#phone;
    const refusal = page.locator("main [role=alert]").filter({ hasText: /\S/ });
    await does(this.#phone, "Join with an invitation", ["Invitation code", code], "Join the street");
    await refusal.or(page.getByText(en.settled.title)).first().waitFor();

    if (await refusal.isVisible()) return refusal.textContent().finally(() => this.#phone.press(en.back));
    this.startAgent();
    await this.closeWizard();
    return null;
  }

  async closeWizard(): Promise<void> {
    await this.#phone.close();
    await this.#page.stop();
  }

  startAgent(): void {
    this.#agent = this.#start("start", "--no-page");
  }

  async killAgent(): Promise<void> {
    await this.#agent?.stop("SIGKILL");
  }

  api(): LocalApi {
    return agentClient(loadGatewayPaths(join(this.data, "edso.yaml"), {}).api.socket, { timeoutMs: 5_000 });
  }

  /** Returns the gateway's status, or null if it does not respond. */
  async status(): Promise<StatusView | null> {
    return (
      this.#agent &&
      this.api()
        .status()
        .catch(() => null)
    );
  }

  /** Sets or removes the gateway's relay, and starts it again. */
  async setRelay(relay: string | null): Promise<void> {
    await this.#agent?.stop();
    await this.#edso("config", ...(relay === null ? ["unset", "relays"] : ["set", "relays", relay]));
    this.startAgent();
  }

  /** Runs a command on the gateway, and returns its output. */
  async #edso(...words: readonly string[]): Promise<string> {
    const [file = "", ...args] = [...this.#command, ...words, "--data", this.data];
    return (await promisify(execFile)(file, args, { env: { ...process.env, ...this.#settings } })).stdout;
  }

  async #startPage(...flags: readonly string[]): Promise<void> {
    this.#page = this.#start("page", "--address", "127.0.0.1", "--port", `${PAGE_PORT}`, ...flags);
    const sockets = () => this.#site.lab.sh(this.number, `ss -Hltn sport = ${PAGE_PORT}`);
    await eventually("the web UI listens", async () => (await sockets()) !== "", { everyMs: 1_000 });
  }

  #start(...words: readonly string[]): EdsoProcess {
    const logFile = join(this.#site.directory, `${this.name}-${words[0]}.log`);
    // A web UI that watches its parent would wait for that parent to hand it connections.
    const settings = { ...this.#settings, ...(words[0] === "page" && { [EXIT_WITH_PARENT]: "0" }) };
    const launch = { command: this.#command, settings, logFile };
    const started = new EdsoProcess([...words, "--data", this.data], launch);
    this.#site.stops.push(() => started.stop("SIGKILL"));
    return started;
  }

  /** Starts a meter, and returns its serial port. Every second home exports. */
  async #startMeter(): Promise<string> {
    const curve = constantCurve(this.number % 2 === 0 ? -3_000 : 2_000);
    const initial = { importWh: 7_000_000n, exportWh: 5_000_000n };
    const line = await startSimulatedLine({
      settings: SETTINGS,
      thinkTimeMs: 0,
      hasWireTime: false,
      nowMs: systemNowMs,
      startedAtMs: systemNowMs(),
      startMinute: 0,
      timeLapse: 1,
      meters: [{ definition: eastronSdm630, unitId: 1, serial: 21_060_000 + this.number, curve, initial }],
    });
    this.#site.stops.push(() => line.stop());
    return line.path;
  }

  /** Lets the browser, which runs outside the lab, reach the home's web UI. Returns the address to open. */
  async #forwardPage(): Promise<string> {
    const [file = "", ...args] = [
      ...this.#site.lab.inside(this.number),
      "socat",
      "-",
      `TCP:127.0.0.1:${PAGE_PORT}`,
    ];
    const forward = (socket: Socket) => {
      const child = spawn(file, args, { stdio: ["pipe", "pipe", "ignore"] });
      socket.on("error", () => child.kill()).pipe(child.stdin.on("error", () => socket.destroy()));
      child.stdout.pipe(socket);
    };
    const server = createServer(forward).listen(0, "127.0.0.1");
    await once(server, "listening");
    this.#site.stops.push(() => server.close());
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  }
}
