/** Follows the guide that adds a witness to a site and replaces the site's gateway with a successor. */
import { writeFile } from "node:fs/promises";
import { test } from "uvu";
import { type House, startHouse } from "../../rigs/site/simulatedHouse.ts";
import { type GuideShell, withSteppedShell } from "../../support/guides/guideShell.ts";

const SITE_ADDRESS = "/ip4/10.99.0.1/tcp/4001";
const WITNESS_ADDRESS = "/ip4/10.99.0.1/tcp/4002";

test("the site recovery guide works as written", () =>
  withSteppedShell(async (shell) => {
    const house = await startHouse({
      flats: 1,
      lines: 1,
      isInstant: true,
      nowMs: shell.clock.lastBoundaryMs,
    });
    await recoverSite(shell, house).finally(house.stop);
  }));

test.run();

async function recoverSite(shell: GuideShell, house: House): Promise<void> {
  const port = house.lines[0]!.path;
  await writeFile(`${shell.directory}/flats.csv`, house.list);
  await shell.run(`edso site init --name elm-house --data site --line a=${port} \
        --listen ${SITE_ADDRESS}
      edso site import flats.csv --data site --yes
      cp -a site/genesis.cbor site/grid-admin .`);
  const gateway = await shell.startGateway("site", "--no-page");
  await shell.stepUntil("edso status --data site", /flat-1 +eastron/);

  const adapt = (text: string) =>
    text
      .replace("/ip4/192.168.1.20/tcp/4001", `${WITNESS_ADDRESS} --listen ${WITNESS_ADDRESS}`)
      .replace(/\/dev\/serial\/by-id\/\S+/, port);
  const before = async (text: string) => {
    if (text.includes("edso admin admit")) await shell.run("cp witness/enrolment.cbor .");
    if (text.includes("edso status --data witness")) await shell.stepUntil(text, /role +not voting: .*guest/);
    if (text.includes("edso ledger export")) await shell.stop(gateway);
    if (text.includes("edso status --data successor")) await shell.until(text, /role +voter/);
  };
  await shell.follow("docs/guides/recovery.md#recover-a-site", { adapt, before, answers: () => "y\n" });
}
