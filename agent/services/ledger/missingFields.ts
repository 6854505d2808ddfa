/** Describes the readings that a block lacks, for the log. */
import type { Block } from "../../core/ledger/blocks/block.ts";
import type { Roster } from "../../core/membership/roster.ts";
import type { LogFields } from "../../ports/logger.ts";

/** A site can lack hundreds of readings in every block, and each line of the log wears the SD card. */
const MAX_NAMES = 3;

/** Returns the number of missing readings, and the member names of the first few homes. It gives no reason and no energy. */
export function missingFields({ body }: Block, roster: Pick<Roster, "byId">): LogFields {
  const missing = body.intervals.flatMap(({ outcome }) => outcome.missing.map(({ member }) => member));
  if (missing.length === 0) return { missing: 0 };

  const names = [...new Set(missing)].map((member) => roster.byId.get(member)?.name ?? member);
  const more = names.length > MAX_NAMES ? [`+${names.length - MAX_NAMES}`] : [];
  return { missing: missing.length, missingName: [...names.slice(0, MAX_NAMES), ...more].join() };
}
