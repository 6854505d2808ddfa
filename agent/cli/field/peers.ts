/** `edso peers`: lists every neighbour with its connection state and link. */
import { Command } from "commander";
import type { PeersView } from "../../api/diagnostics.ts";
import type { StatusView } from "../../api/status.ts";
import { votersText } from "../../app/doctor/statusText.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { type DisplayNames, shownName } from "../../core/membership/displayName.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, findAgent, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { print } from "../shared/terminal/print.ts";
import { textTable, wrapped } from "../shared/terminal/text.ts";

const WORST_FIRST = ["away", "heard", "connected"];
/** How the `state` and `way` values of the API are shown in the table. */
const STATE_NAMES = { connected: "connected", heard: "indirect", away: "offline" } as const;
const LINK_NAMES = { near: "LAN", far: "internet", relay: "relay" } as const;

export function peersCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command()).action(async (flags: AgentFlags) => {
    const status = await (await findAgent(flags, dependencies)).status();
    const view = peersViewOf(status);
    const advice = view.reach.map(
      ({ says, next }) => `${escapeControls(says)}\n${next === null ? "" : `  next: ${next}\n`}`,
    );
    print(
      flags,
      dependencies,
      view,
      () =>
        `${peerLines(view, status.displayNames).join("\n")}\n${wrapped(advice.join(""), dependencies.terminal.columns)}`,
    );
  });
}

export function peersViewOf({ voters, neighbours = [], reach = [], office }: StatusView): PeersView {
  return { schema: "edso.peers/1", voters, dso: office?.dsoName ?? null, neighbours, reach };
}

/** Formats the voter count and the table of neighbours. Offline neighbours come first. */
export function peerLines(
  { voters, neighbours, dso }: PeersView,
  displayNames?: DisplayNames,
): readonly string[] {
  const rows = [...neighbours]
    .sort(
      (a, b) => WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state) || a.name.localeCompare(b.name),
    )
    .map(({ name, isVoter, state, way, clockAheadMs, addresses: [address = "unknown"] }) =>
      [
        shownName(name, displayNames),
        name === dso ? "DSO" : isVoter ? "voter" : "no vote",
        STATE_NAMES[state],
        way === null ? "-" : LINK_NAMES[way],
        clockAheadMs === null ? "-" : `${clockAheadMs > 0 ? "+" : ""}${clockAheadMs} ms`,
        address,
      ].map(escapeControls),
    );
  const table =
    rows.length === 0 ? [] : textTable(["neighbour", "role", "state", "link", "clock", "address"], rows);
  return [votersText(voters), ...table];
}
