/** The Prometheus metrics, with their types and labels. */
import { gatewayMetrics } from "../../agent/adapters/metrics/gatewayMetrics.ts";
import type { StatusView } from "../../agent/api/status.ts";
import { statusAt } from "../support/fakes/fakeAgentView.ts";
import type { Phrase, Surface } from "./surface.ts";

/** These labels have a fixed set of values, which queries and alerts name. */
const ENUMERATED_LABELS = ["result", "state"];

/** Returns the phrases of a scrape in which every metric with labels has a sample. */
export async function metricPhrases(): Promise<Surface> {
  const status = statusAt(1);
  const meters = status.meters.map((meter) => ({ ...meter, importWh: 1, exportWh: 1 }));
  const hindrances = [{ code: "AMNESIA" }] as unknown as StatusView["hindrances"];
  const { text } = await gatewayMetrics().expose({ ...status, meters, hindrances }, "text/plain");
  const labels = [...text.matchAll(/^(\w+)\{(.*)\} /gm)].flatMap(([, metric, pairs = ""]) =>
    [...pairs.matchAll(/(\w+)="([^"]*)"/g)].flatMap(([, label = "", value]): readonly Phrase[] => [
      [`label ${label} of ${metric}`, ""],
      ...(ENUMERATED_LABELS.includes(label)
        ? [[`label value ${value} for ${label} of ${metric}`, ""] as const]
        : []),
    ]),
  );
  return { ...metricTypes(text), ...Object.fromEntries(labels) };
}

/** Returns the name and type of each metric in Prometheus' text format. */
export function metricTypes(text: string): Surface {
  const declared = [...text.matchAll(/^# TYPE (\w+) (\w+)$/gm)];
  return Object.fromEntries(declared.map(([, name, type = ""]) => [`metric ${name}`, type]));
}
