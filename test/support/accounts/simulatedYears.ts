/** Runs the rig `accounts-years` once, in a directory of its own. */
import { rm } from "node:fs/promises";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import type { Check } from "../../rigs/administration/years/findings.ts";
import { simulate } from "../../rigs/administration/years/simulate.ts";
import type { Options } from "../../rigs/administration/years/world.ts";
import { cheapDirectory } from "../../rigs/rig.ts";
import { edso } from "../commands/cliWorld.ts";

/** Returns the oracle's findings. The run stops at the first one, or at the first of the check `sought`. */
export async function findingsOf(
  options: Pick<Options, "kind" | "months" | "seed"> & Partial<Options>,
  sought?: Check,
) {
  const directory = await cheapDirectory("accounts-years");
  const usual = { protocolVersion: NEWEST_PROTOCOL_VERSION, without: [], directory, edso, onEvent: () => {} };
  const stopsAt = (check: Check) => check === (sought ?? check);
  return simulate({ ...usual, ...options }, stopsAt).finally(() => rm(directory, { recursive: true }));
}
