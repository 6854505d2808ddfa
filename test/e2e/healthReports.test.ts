/** An installed gateway reports under its host name, unless its household has ended the reports. */
import { randomBytes } from "node:crypto";
import { copyFileSync } from "node:fs";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { allowReports } from "../../agent/app/fleet/reportsChoice.ts";
import { OwnerFiles } from "../../agent/config/stored/ownerFiles.ts";
import { mountLack } from "../integration/adapters/store/smallDisk.ts";
import { Gateway } from "../rigs/fleet/gateway.ts";
import { eventually, until } from "../support/base/until.ts";
import { edso } from "../support/commands/cliWorld.ts";
import { withFleetServer } from "../support/network/fleetServer.ts";
import { withCommandStreet } from "../support/processes/commandStreet.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";

const NAMES = ["ended", "allowed"];

const lack = await mountLack();
if (lack !== null) leaveOut("an installed gateway's reports", lack);
else if (hasPrograms("an installed gateway's reports", "prometheus", "nginx"))
  test("only the gateway whose household allows it appears in the list", () =>
    withFleetServer(({ writeUrl, readUrl, certificate }) =>
      withCommandStreet(900, async (street) => {
        for (const name of NAMES) await street.enrol(name);
        await street.found(NAMES);
        await allowReports(
          { files: new OwnerFiles(street.path("ended"), randomBytes), audit: async () => {} },
          false,
        );

        const gateways = [];
        const listed = async () => (await edso(["fleet", readUrl, "--json"])).json().gateways;
        try {
          // The second gateway starts later, so the first one's report would be due before its own.
          for (const name of NAMES) {
            copyFileSync(street.path("genesis.cbor"), street.path(name, "genesis.cbor"));
            const place = { data: street.path(name), directory: street.path(), inside: [] };
            const gateway = new Gateway({
              ...place,
              program: street.program,
              name: `pi-${name}`,
              url: writeUrl,
              certificate,
            });
            gateways.push(gateway);
            await until("the agent has started", () => gateway.events("agent.started").length > 0);
          }

          await eventually("the second gateway is listed", async () =>
            (await listed()).some(({ name }) => name === "pi-allowed"),
          );
          assert.equal(
            (await listed()).map(({ name, street }) => [name, street]),
            [["pi-allowed", "street"]],
          );
        } finally {
          await Promise.all(gateways.map(({ process }) => process.stop("SIGTERM")));
        }
      }),
    ));

test.run();
