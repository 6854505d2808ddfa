/** Checks that two SD cards from one image get different identities, and that the image contains no secret. */
import * as assert from "uvu/assert";
import { type Lab, newHome } from "../lab.ts";
import { secretsIn } from "../secrets.ts";

const HOUSEHOLD_LIMIT_MS = 300_000;
/** The values that identify a gateway, each with a command that prints it. */
const OWN = {
  "gateway keys": "sudo sh -c 'cat /var/lib/edso/keys/* | sha256sum'",
  "SSH host keys": "sudo sh -c 'cat /etc/ssh/ssh_host_*_key | sha256sum'",
  "machine-id": "cat /etc/machine-id",
  "claim code": "sudo cat /var/lib/edso/claim-code",
} as const;

/** Runs the scenario. */
export async function cards(lab: Lab): Promise<void> {
  const { notes } = lab;
  await notes.test("the image contains no key, password or token", async () => {
    assert.equal(await secretsIn(lab.boot.disk, lab.directory), []);
  });
  // The guests start one after the other, so that the scenario needs only one core.
  const told = [await ownThings(lab, "one", 0), await ownThings(lab, "two", 1)];
  for (const name of Object.keys(OWN))
    await notes.test(`two cards have different ${name}`, () => {
      const [one, other] = told.map((things) => things.get(name) ?? "");
      assert.match(one ?? "", /\S/);
      assert.match(other ?? "", /\S/);
      assert.not.equal(one, other);
    });
}

async function ownThings(lab: Lab, name: string, number: number): Promise<ReadonlyMap<string, string>> {
  const home = await newHome(lab, name, number);
  try {
    await home.start();
    await home.opens();
    await home.shell.until("keys", "sudo test -s /var/lib/edso/enrolment.cbor", HOUSEHOLD_LIMIT_MS);
    const things = new Map<string, string>();
    for (const [thing, command] of Object.entries(OWN))
      things.set(thing, (await home.shell.try(command)).stdout.trim());
    return things;
  } finally {
    await home.end();
  }
}
