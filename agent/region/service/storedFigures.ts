/** Reads the figures of the metrics that only the database knows. */
import type { Region } from "../region.ts";

type Counts = Readonly<Record<string, number>>;

export async function storedFigures(_region: Region): Promise<{ streets: Counts; backlog: Counts }> {
  return { streets: {}, backlog: {} };
}
