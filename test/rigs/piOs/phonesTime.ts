/** Checks that the sandboxed web UI can set the guest's clock through edso-clock.socket. */
import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import * as assert from "uvu/assert";
import { sendRequest } from "../../../agent/base/httpRequest.ts";
import { sealRequest } from "../../../agent/ui/sealPassphrase.ts";
import type { Home } from "../emulated/home.ts";
import type { Scene } from "./route.ts";

const HOUR_MS = 3_600_000;
/** An emulated board can take this long to handle a request and a command. */
const TOLERATED_MS = 120_000;

/** Sends a wrong time while timesyncd has set the clock, and then the right time to a clock that is an hour behind. */
export async function takesPhonesTime({ home }: Scene): Promise<void> {
  const { shell } = home;
  const sendTime = await signIn(home);
  const offsetMs = async () => Math.abs(Number(await shell.run("date +%s%3N")) - Date.now());
  assert.match(await text(await sendTime(Date.now() - HOUR_MS)), "PAGE_CLOCK_SYNCHRONISED");
  await shell.run("sudo systemctl stop systemd-timesyncd && sudo rm -f /run/systemd/timesync/synchronized");
  try {
    await shell.run("sudo date --set '1 hour ago'");
    assert.ok((await offsetMs()) > TOLERATED_MS, "the clock was not set back");
    const answer = await sendTime(Date.now());
    assert.is(answer.statusCode, 200, await text(answer));
    assert.ok((await offsetMs()) < TOLERATED_MS, "the clock is still wrong");
  } finally {
    await shell.run("sudo systemctl start systemd-timesyncd");
  }
}

/** Signs in with the code that the guide's command prints, and returns a function that sends a phone's time. */
async function signIn(home: Home): Promise<(nowMs: number) => Promise<IncomingMessage>> {
  const origin = `https://${home.address}:80`;
  const post = (route: string, body: object, cookie = "") =>
    sendRequest(`${origin}/page/v1/${route}`, {
      rejectUnauthorized: false,
      headers: { origin, cookie, "content-type": "application/json" },
      body: JSON.stringify(body),
    });
  const { code } = JSON.parse(await home.shell.run("sudo edso street code --json"));
  await home.showsPage();
  const { wordKey } = await (await fetch(`http://${home.address}/page/v1/owner`)).json();
  const session = await post("session", sealRequest("/page/v1/session", {}, { code }, wordKey));
  assert.is(session.statusCode, 200, await text(session));
  const [cookie] = session.headers["set-cookie"].map((header) => header.split(";")[0]);
  return (nowMs) => post("gateway/clock", { nowMs }, cookie);
}
