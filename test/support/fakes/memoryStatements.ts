/** A store of statement archives in memory. */
import type { ArchiveRange, ArchiveStore } from "../../../agent/ports/archiveStore.ts";

/** Returns an empty store. */
export function memoryStatements(): ArchiveStore {
  const kept = new Map<string, { readonly span: ArchiveRange; readonly volume: Uint8Array }>();
  const sorted = () =>
    [...kept.values()].sort(
      (left, right) => left.span.first - right.span.first || right.span.last - left.span.last,
    );
  return {
    ranges: async () => sorted().map(({ span }) => span),
    archive: async (first, last) =>
      sorted().find(({ span }) => span.first === first && span.last === (last ?? span.last))?.volume ?? null,
    keep: async (span, volume) => void kept.set(`${span.first}-${span.last}`, { span, volume }),
    sizeBytes: async () => sorted().reduce((sum, { volume }) => sum + volume.length, 0),
  };
}
