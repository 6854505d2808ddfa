/** Reads the figures of the metrics that only the database knows. */
import type { Region } from "../region.ts";
import { countPending } from "../reports/sums/recompute.ts";
import { countStreets } from "../streets/listStreets.ts";
import { CONDITIONS, PROBLEMS } from "../streets/streetsApi.ts";

type Counts = Readonly<Record<string, number>>;

export async function storedFigures(
  region: Region,
): Promise<Record<"streets" | "problems" | "backlog", Counts>> {
  const counts = await countStreets(region);
  const { streetDays, areaDays } = await countPending(region);
  return {
    streets: Object.fromEntries(CONDITIONS.map((condition) => [condition, counts[condition]])),
    problems: Object.fromEntries(PROBLEMS.map((problem) => [problem, counts[problem]])),
    backlog: { "street-days": streetDays, "area-days": areaDays },
  };
}
