/** `edso fleet`: lists the gateways that report to an installer's Prometheus, with the worst first. */
import { Command } from "commander";
import type { FleetView } from "../../api/printed/fleet.ts";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { listFleet, WORST_FIRST } from "../../app/fleet/listFleet.ts";
import { LISTED_FOR_MS } from "../../core/healthReport.ts";
import { spanText } from "../../core/spanText.ts";
import { DAY_MS } from "../../core/units.ts";
import type { BaseDependencies } from "../shared/dependencies.ts";
import { textTable } from "../shared/terminal/text.ts";

type Gateway = FleetView["gateways"][number];

const OWN_SERVER = "http://localhost:9090";
const HEADINGS = ["gateway", "street", "state", "release", "last update", "unsettled", "faults"];
const UPDATES = new Map([
  ["updated", "installed"],
  ["returned", "rolled back"],
]);

export function fleetCommand({ env, terminal, nowMs }: BaseDependencies): Command {
  return new Command()
    .argument("[url]", `address of Prometheus, with any login (default: $PROMETHEUS_URL, or ${OWN_SERVER})`)
    .option("--json", "print the list as JSON")
    .action(async (url: string | undefined, { json }: { readonly json?: boolean }) => {
      const view = await listFleet(serverOf(url ?? (env.PROMETHEUS_URL || OWN_SERVER)), nowMs());

      // The rows are not wrapped, so that `grep` finds a gateway with all its faults.
      terminal.out(`${json ? JSON.stringify(view) : fleetLines(view).join("\n")}\n`);
    });
}

function serverOf(text: string): URL {
  const url = URL.parse(text);
  if (url?.protocol === "http:" || url?.protocol === "https:") return url;
  throw usageError(
    "the address of Prometheus is not an http or https URL",
    "write it as https://USER:PASSWORD@HOST, with a / ? or # in the password as %2F %3F or %23",
  );
}

function fleetLines({ now, gateways }: FleetView): readonly string[] {
  if (gateways.length === 0)
    return [
      `No gateway has reported in ${LISTED_FOR_MS / DAY_MS} days. See docs/guides/maintenance.md#watch-all-your-gateways.`,
    ];

  const byState = Map.groupBy(gateways, ({ state }) => state);
  const counts = WORST_FIRST.map((state) => `${byState.get(state)?.length ?? 0} ${state}`);
  const rows = gateways.map((gateway) => cellsOf(gateway, now).map(escapeControls));
  return [`Gateways: ${counts.join(", ")}`, ...textTable(HEADINGS, rows)];
}

function cellsOf(gateway: Gateway, now: string): readonly string[] {
  const { name, street, state, reportedAt, version, update, unsettledIntervals, faults } = gateway;
  return [
    name,
    street,
    state === "silent" ? `silent for ${spanText(Date.parse(now) - Date.parse(reportedAt))}` : state,
    version,
    update === null ? "-" : `${update.to ?? ""} ${UPDATES.get(update.state) ?? update.state}`.trim(),
    `${unsettledIntervals ?? "-"}`,
    faults.map(({ code }) => code).join(" "),
  ];
}
