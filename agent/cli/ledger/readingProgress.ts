/** Shows the progress of a read whose size becomes known only after it has started. */

import type { Progress } from "../../app/ledger/source.ts";
import { type Display, withProgress } from "../shared/terminal/progress.ts";

/** Runs `read` with a progress bar. It passes no callback if the terminal cannot show one. */
export function withReadingProgress<Result>(
  terminal: Display,
  unit: string,
  read: (progress?: Progress) => Promise<Result>,
): Promise<Result> {
  if (terminal.statusLine === undefined) return read();
  const task = { label: "Reading", total: 0, unit };
  return withProgress(terminal, task, (report) =>
    read((done, total) => {
      task.total = total;
      report(done);
    }),
  );
}
