/** The DSO's process is killed without warning. Another gateway takes office, and no interval is lost. */
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { demoLineFaults } from "../support/processes/demoInvariants.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { FOUR_GATEWAYS, withSteppedDemo } from "../support/processes/steppedDemo.ts";

const killed = suite("a killed DSO");

killed.before(buildProgram);

killed("is followed by another with a higher term and a mandate, and no interval is skipped", () =>
  withSteppedDemo(FOUR_GATEWAYS, ["--seed", "42"], async ({ demo: street, dataDir, nextLine }) => {
    await nextLine();
    const before = await nextLine();
    const pid = (await street.gateways()).get(before.dso);
    assert.ok(pid, `${before.dso} runs`);
    process.kill(pid ?? 0, "SIGKILL");
    const survivors = FOUR_GATEWAYS.filter((name) => name !== before.dso);
    await nextLine(survivors);
    await nextLine(survivors);
    const after = await nextLine(survivors);
    const witness = Object.keys(after.heads).find((name) => name !== before.dso) ?? "";
    const status = await edso("status", "--config", join(dataDir, witness, "edso.yaml"), "--json");
    assert.is(status.code, 0, status.stderr);
    const { office } = JSON.parse(status.stdout);
    assert.is.not(office.dsoName, before.dso);
    assert.ok(office.term > before.term, `term ${office.term}`);
    assert.is(office.mandate.kind, "recall");
    assert.ok(office.mandate.signedBy.length >= 3, "a quorum signed the mandate");
    assert.not(office.mandate.signedBy.includes(before.dso));
    street.kill("SIGINT");
    assert.is(await street.ended(), 0, street.stderr);
    assert.match(street.stderr, new RegExp(`${before.dso}.*SIGKILL`));
    const { lines } = street;
    assert.equal(
      lines.map((line) => line.interval),
      lines.map((_, index) => (lines[0]?.interval ?? 0) + index),
    );
    assert.equal([lines.length, after.height], [5, 5]);
    assert.equal(lines.flatMap(demoLineFaults), []);
    for (const name of Object.keys(after.heads)) {
      const verified = await edso("ledger", "verify", "--data", join(dataDir, name));
      assert.is(verified.code, 0, verified.stdout + verified.stderr);
    }
  }),
);

killed.run();
