/** Checks of the installed services that work without an agent and without a configuration. */
import type { Finding } from "../../../api/diagnostics.ts";
import type { Machine } from "../../../ports/machine.ts";
import { nameFaults } from "../nameFaults.ts";
import { TRIAL_ADVICE, trialText } from "../statusText.ts";
import { findingsOf } from "./finding.ts";

/** Names an update that is on trial. The updater decides whether it passes. */
export async function checkTrial(machine: Machine): Promise<readonly Finding[]> {
  const trial = await machine.updateTrial();
  return trial === null ? [] : [findingsOf("update").unknown(`${trialText(trial)}; ${TRIAL_ADVICE}`)];
}

/** Warns if the gateway's `.local` address does not lead to it. Its IP address still does. */
export async function checkNames(machine: Machine): Promise<readonly Finding[]> {
  const { warn } = findingsOf("name");
  return nameFaults(await machine.names()).map(({ code, what, why, next }) =>
    warn(code, `${what}: ${why}`, next),
  );
}

export async function checkWebUi(machine: Machine): Promise<readonly Finding[]> {
  const { ok, unknown, fail } = findingsOf("web");
  const state = await machine.webUi();
  switch (state) {
    case null:
      return [];
    case "answers":
      return [ok("the web UI responds")];
    case "off":
      return [unknown("not checked, because the web UI is turned off")];
    case "silent":
      return [fail("PAGE_SILENT")];
    default:
      return state satisfies never;
  }
}
