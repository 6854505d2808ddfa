import type { Height } from "../core/units.ts";

/** Stores the height of a block that names another gateway, on a gateway that was once the only one. */
export interface NeighboursNote {
  /** Returns null if no neighbour is noted. */
  read(): Height | null;
  /** Durably stores the height, or deletes the note. */
  keep(height: Height | null): Promise<void>;
}
