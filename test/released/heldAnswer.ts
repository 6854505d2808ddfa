/** Compares a release's stored output with the current output. New fields do not count as differences. */

/**
 * Returns a line for each field of `before` that is missing or different in `today`.
 * @param path the path of both values, which is empty at the root
 */
export function notHeld(before: unknown, today: unknown, path = ""): readonly string[] {
  if (Array.isArray(before) && Array.isArray(today)) {
    if (before.length !== today.length)
      return [`${path} has ${today.length} entries, and had ${before.length}`];
    return before.flatMap((entry, index) => notHeld(entry, today[index], `${path}[${index}]`));
  }
  if (isMap(before) && isMap(today)) {
    return Object.entries(before).flatMap(([key, value]) => {
      const inner = path === "" ? key : `${path}.${key}`;
      return key in today ? notHeld(value, today[key], inner) : [`${inner} is gone`];
    });
  }
  return before === today ? [] : [`${path} is ${JSON.stringify(today)}, and was ${JSON.stringify(before)}`];
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
