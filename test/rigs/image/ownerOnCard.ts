/** Tests the dashboard on the image, through the firewall, systemd's socket and the web UI's sandbox. */
import * as assert from "uvu/assert";
import { sealPassphrase } from "../../../agent/ui/sealPassphrase.ts";
import { eventually } from "../../support/base/until.ts";
import type { Home } from "./home.ts";
import type { Lab } from "./lab.ts";

const STATUS = "/boot/firmware/status.txt";
const STATUS_LIMIT_MS = 300_000;

/** Runs the tests on a home whose ledger already has its readings. */
export async function ownerOnCard(home: Home, { notes }: Lab): Promise<void> {
  const origin = `http://${home.address}`;
  const headers = { origin, cookie: "", "content-type": "application/json" };
  const ask = async (path: string) => (await fetch(`${origin}${path}`, { headers })).json();
  await notes.test(
    "the owner code in status.txt opens the dashboard, and is then removed from that file",
    async () => {
      const line = await home.shell.until(
        "an owner code",
        `sudo grep '^Owner code' ${STATUS}`,
        STATUS_LIMIT_MS,
      );
      await home.showsPage();
      const password = sealPassphrase("teapot violin harbour", (await ask("/page/v1/owner")).wordKey);
      const body = JSON.stringify({ code: line.trim().split(" ").at(-1), password, isOpen: false });
      const claimed = await fetch(`${origin}/page/v1/owner/claim`, { method: "POST", headers, body });
      assert.is(claimed.status, 200, await claimed.text());
      headers.cookie = claimed.headers.get("set-cookie")?.split(";")[0] ?? "";
      await eventually("the agent has responded to the web UI", async () => {
        const { home: first, health } = await ask("/api/v1/household/now");
        assert.ok(first, JSON.stringify(health));
        return true;
      });
      const { home: told } = await ask("/api/v1/household/now");
      assert.is(told.name, home.parts.name);
      const { periods } = await ask(`/api/v1/household/sums?edges=0,${told.lastInterval + 1}`);
      assert.ok(periods[0].intervals > 0);
      await home.shell.until("no owner code", `! sudo grep '^Owner code' ${STATUS}`, STATUS_LIMIT_MS);
    },
  );
  await notes.test("a reset over SSH ends that session", async () => {
    await home.shell.run("sudo -u edso edso owner reset");
    assert.is((await ask("/api/v1/household/now")).code, "PAGE_NOT_SIGNED_IN");
  });
}
