/** What systemd itself writes to the SD card for the units that start again and again. */
import { readdirSync, readFileSync } from "node:fs";
import { test } from "uvu";
import * as assert from "uvu/assert";

const FOLDER = new URL("../../../systemd/", import.meta.url);
/** The agent starts once and keeps running. */
const SELDOM_STARTED = ["edso.service"];

const textOf = (name: string) => readFileSync(new URL(name, FOLDER), "utf8");

function serviceOf(trigger: string): string {
  const text = textOf(trigger);
  const usual = trigger.replace(/\.\w+$/, /^Accept=yes$/m.test(text) ? "@.service" : ".service");
  return /^(?:Unit|Service)=(.*)$/m.exec(text)?.[1] ?? usual;
}

// @source systemd.exec(5): PrivateTmp, which DynamicUser implies, creates folders in /tmp and /var/tmp for each run.
test("no unit that a timer, a path or a socket starts has its temporary folders on the SD card", () => {
  const triggers = readdirSync(FOLDER).filter((name) => /\.(timer|path|socket)$/.test(name));
  const services = triggers.map(serviceOf).filter((name) => !SELDOM_STARTED.includes(name));
  assert.ok(services.includes("edso-name.service") && services.includes("edso-clock@.service"));

  assert.equal(
    services.filter((name) => /^(PrivateTmp|DynamicUser)=(yes|true|on|1)$/m.test(textOf(name))),
    [],
    "use TemporaryFileSystem=/tmp:mode=1777 /var/tmp:mode=1777",
  );
});

test.run();
