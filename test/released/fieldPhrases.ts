/** Lists the fields of JSON responses, each with the types of value that were observed. */
import type { Surface } from "./surface.ts";

/**
 * Returns a phrase for each field, such as `field trades[].wh of edso trades --json` with the value "number".
 * @param of the source of the responses, such as `edso trades --json` or `GET /api/v1/status`
 * @param answers several parsed responses to the same request
 */
export function fieldPhrases(of: string, answers: readonly unknown[]): Surface {
  const kinds = new Map<string, Set<string>>();
  const look = (path: string, value: unknown): void => {
    if (path !== "") kinds.set(path, (kinds.get(path) ?? new Set()).add(kindOf(value)));
    if (Array.isArray(value)) for (const entry of value) look(`${path}[]`, entry);
    else if (typeof value === "object" && value !== null)
      for (const [key, inner] of Object.entries(value)) look(path === "" ? key : `${path}.${key}`, inner);
  };
  for (const answer of answers) look("", answer);
  return Object.fromEntries(
    [...kinds].map(([path, seen]) => [`field ${path} of ${of}`, [...seen].sort().join(" or ")]),
  );
}

function kindOf(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "list";
  return typeof value === "object" ? "map" : typeof value;
}
