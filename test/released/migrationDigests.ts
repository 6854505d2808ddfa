/** Identifies the content of the regional database's migrations, because a released one must never change. */
import { createHash } from "node:crypto";
import { MIGRATIONS } from "../../agent/region/database/migrations.ts";

/** Returns the SHA-256 hash of each migration in order, after its name. White space does not count. */
export function migrationDigests(): readonly string[] {
  return MIGRATIONS.map(({ name, statements, byStreet }) => {
    const content = JSON.stringify([statements.map((text) => text.replace(/\s+/g, " ").trim()), byStreet]);
    return `${name} ${createHash("sha256").update(content).digest("hex")}`;
  });
}
