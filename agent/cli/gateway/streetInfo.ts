/** `edso street-info`: prints the street's current protocol version, keys and members. */

import { Command } from "commander";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import { openGapsText } from "../../core/ledger/reports/openGaps.ts";
import { FIRST_RELEASE } from "../../core/membership/contracts.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { type AgentFlags, withAgentOptions } from "../shared/options/gatewayFlags.ts";
import { agentOf } from "../shared/options/gatewayOption.ts";
import { print } from "../shared/terminal/print.ts";
import { paint } from "../shared/terminal/terminal.ts";
import { textTable } from "../shared/terminal/text.ts";
import { protocolVersionLines } from "./protocolVersionLines.ts";

export function streetInfoCommand(dependencies: BaseDependencies): Command {
  return withAgentOptions(new Command()).action(async (flags: AgentFlags) => {
    const streetInfo = await agentOf(flags, dependencies).charter();
    print(flags, dependencies, streetInfo, () => streetInfoText(streetInfo, dependencies.terminal.hasColour));
  });
}

function streetInfoText(streetInfo: StreetInfoView, hasColour: boolean): string {
  const keyLines = (label: string, { key, successor }: StreetInfoView["gridAdmin"]) => [
    `  ${label}    ${key}`,
    `    successor  ${successor ?? paint("none: if this key is lost, it cannot be replaced", "yellow", hasColour)}`,
  ];
  const ending = streetInfo.members[0]?.fullAddress?.replace(/^[^.]*/, "");
  const rows = streetInfo.members.map(({ name, address, isVoter, knows }) => [
    name,
    address,
    isVoter ? "yes" : "no",
    knows === null ? "no recent reading" : knows === FIRST_RELEASE ? "1 (cannot switch)" : `${knows}`,
  ]);
  return [
    `as of block ${streetInfo.height}; the GridAdmin's next transaction is number ${streetInfo.nextAdminSequence}`,
    ...protocolVersionLines(streetInfo.rules, hasColour),
    ...keyLines("GridAdmin", streetInfo.gridAdmin),
    ...keyLines("Regulator", streetInfo.regulator),
    ...(streetInfo.critical
      ? [`  critical     ${streetInfo.critical.join(", ")}: served first and curtailed last`]
      : []),
    "",
    ...textTable(["member", "address", "voter", "supports protocol"], rows),
    ...(ending === undefined ? [] : [`each full address ends with ${ending}`]),
    ...streetInfo.members.flatMap(({ name, openGaps = [] }) =>
      openGaps.length === 0 ? [] : `${name}: ${openGapsText(openGaps)}`,
    ),
    "",
  ].join("\n");
}
