/** Starts the web UI of a street's first gateway, and a phone that follows its events as an open dashboard does. */

import type { ChildProcess } from "node:child_process";
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { HOUSEHOLD_EVENTS } from "../../../agent/api/household/endpoints.ts";
import { CONFIG_FILE_NAME } from "../../../agent/config/settings/configPath.ts";
import { OwnerFiles } from "../../../agent/config/stored/ownerFiles.ts";
import { EdsoProcess } from "../../support/processes/edsoProcess.ts";
import { pidsOf } from "../street/costs.ts";
import type { MeasuredStreet } from "../street/measuredStreet.ts";
import { environmentOf } from "./installedPackage.ts";
import { START_LIMIT_MS, started } from "./watchedProcesses.ts";

/** The street has a network of its own, so every port is free. */
const PAGE_PORT = 8080;
/** Follows the events, and prints a line for each one that shows the agent's data. */
const PHONE = `require("http").get(process.argv[1], (events) =>
  events.on("data", (event) => event.includes('"home":{') && console.log("event")))`;

/** Adds the new processes to `children`, and returns the process ids of the agent and the web UI. */
export async function openDashboard(
  street: MeasuredStreet,
  [node, program]: readonly [string, string],
  children: ChildProcess[],
): Promise<readonly number[]> {
  const { directory } = street.gateways[0]!.place;
  await new OwnerFiles(directory, randomBytes).choose({ isOpen: true });
  const page = new EdsoProcess(
    ["page", "--config", join(directory, CONFIG_FILE_NAME), "--port", `${PAGE_PORT}`],
    {
      command: street.beside([...environmentOf(program, "edso-page"), node, program]),
      env: { PATH: process.env.PATH },
    },
  );
  children.push(page.child);
  await page.logged("page.listening", 1, START_LIMIT_MS);

  // An earlier release ignores the query, and sends what its own dashboard gets.
  const events = `http://127.0.0.1:${PAGE_PORT}${HOUSEHOLD_EVENTS.path}?changes`;
  await started(street.beside([process.execPath, "-e", PHONE, events]), "event", children);
  return [pidsOf(street)[0]!, page.pid];
}
