/** A gateway in a container, and its owner's phone. */
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { eventually } from "../../support/base/until.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { PASSWORD } from "../../support/web/accessWorld.ts";
import { Container } from "./container.ts";

/** The files in the rig's directory. */
export const FILES = {
  system: "system.tar",
  deb: "edso.deb",
  update: "later.edso-update",
  adminKey: "admin.key",
};
export const LATER_VERSION = "99.0.0";
export const ORIGIN = "http://127.0.0.1";
export const KEY_PASSPHRASE = "seven quiet lanterns over water";

const AS_EDSO = "cd / && runuser -u edso -- edso";
const PORT = "/run/meters/port";
const METERS_UNIT = `[Unit]
Before=edso.service
[Service]
User=edso
RuntimeDirectory=meters
Environment=TMPDIR=/run/meters
ExecStart=/usr/bin/edso meter simulate --port ${PORT} --json
StandardOutput=truncate:/run/meters.json
[Install]
WantedBy=multi-user.target
`;
const WAIT = { limitMs: 180_000, everyMs: 2_000 };

/** Installs the package, and starts the simulated meters. */
export async function installPackage(container: Container, deb: string): Promise<void> {
  copyFileSync(deb, container.path("root/edso.deb"));
  writeFileSync(container.path("etc/systemd/system/meters.service"), METERS_UNIT);
  await container.sh("dpkg --install /root/edso.deb && systemctl enable --now meters");
}

/** Creates a street of one home with the simulated meters, and leaves its admin key in /tmp/key. */
export async function foundAlone(container: Container, intervalSeconds: number): Promise<void> {
  await eventually("the meters run", async () => (await container.sh("cat /run/meters.json")) !== "", WAIT);
  const { meters } = JSON.parse(await container.sh("cat /run/meters.json"));
  const flags = meters.map((meter: string) => `--meter ${meter}`);
  await container.sh(`${AS_EDSO} init --name oak-1 --data /var/lib/edso --line ${PORT} ${flags.join(" ")}`);

  const terms = `--mode grid-tied --interval-seconds ${intervalSeconds} --currency EUR --supplier-sells 0.32 --supplier-buys 0.08`;
  await container.sh(
    `echo ${KEY_PASSPHRASE} | (${AS_EDSO} street create --alone --street oak-road ${terms} --admin-key /tmp/key)`,
  );
}

export class Gateway {
  readonly work: string;
  readonly #browser: Chromium;
  #container: Container | null = null;
  #tab: Tab | null = null;

  constructor(work: string, browser: Chromium) {
    this.work = work;
    this.#browser = browser;
  }

  get container(): Container {
    if (this.#container === null) throw new Error("there is no container");
    return this.#container;
  }

  async sh(script: string): Promise<string> {
    return this.container.sh(script);
  }

  /** Replaces the container with a new system, on which only the package and the meters are installed. */
  async install(): Promise<void> {
    await this.destroy();
    this.#container = await Container.create(join(this.work, FILES.system), join(this.work, "root"));
    await installPackage(this.container, join(this.work, FILES.deb));
  }

  /** Creates a street of one home with the commands, because the wizard offers only intervals of 15 minutes. */
  async setUp(): Promise<true> {
    await this.install();
    await foundAlone(this.container, 20);
    await this.sh("mv /tmp/key /root/key");
    copyFileSync(this.container.path("root/key"), join(this.work, FILES.adminKey));
    await this.settles();
    await this.setPassword();
    return true;
  }

  async setPassword(): Promise<void> {
    const phone = await this.open(`#/start/${await this.sh(`${AS_EDSO} owner code`)}`);
    await phone.does(
      ["Password", PASSWORD],
      ["Confirm password", PASSWORD],
      "Set password",
      "I have kept the code",
    );
  }

  /** Opens an address of the web UI on the owner's phone, which keeps its cookies. */
  async open(fragment: string): Promise<Tab> {
    this.#tab ??= await this.#browser.open("about:blank", PHONE);
    await this.#tab.go("about:blank");
    await this.#tab.go(`${ORIGIN}/${fragment}`);
    return this.#tab;
  }

  // biome-ignore lint/suspicious/noExplicitAny: each scenario knows the fields that it reads
  async json(command: string): Promise<any> {
    return JSON.parse(await this.sh(`${AS_EDSO} ${command} --json || true`));
  }

  /** Waits until the agent reads its meters and has committed two more blocks. */
  async settles(): Promise<void> {
    let first: number | undefined;
    const hasGrown = async () => {
      const { ledger, meters } = await this.json("status");
      if (meters.some(({ state }: { state: string }) => state !== "measured")) return false;
      const { height } = ledger;
      first ??= height;
      return height >= (first ?? 0) + 2;
    };
    await eventually("two more blocks", hasGrown, WAIT);
  }

  async destroy(): Promise<void> {
    await this.#container?.destroy();
    this.#container = null;
  }
}
