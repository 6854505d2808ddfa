/**
 * Marks the messages that the accounts screens can show, so that the web server can word them for their reader.
 *
 * @source docs/contributing/translations.md, "Messages from the server"
 */

/** A decimal, a local day or time, an English word, or the key of a billing detail or of one of its choices. */
export type ValueFormat = "number" | "day" | "term" | "label";

/** How the screen of the current request words things. */
export type Wording = {
  message(parts: readonly string[], values: readonly unknown[]): string;
  value(format: ValueFormat, text: string): string;
  money(decimal: string, currency: string | null): string;
};

let currentWording = (): Wording | undefined => undefined;

/** Words a message. The result depends on the request, so never store, log or inspect it. */
export function msg(parts: TemplateStringsArray, ...values: readonly unknown[]): string {
  return currentWording()?.message(parts, values) ?? String.raw({ raw: parts }, ...values);
}

/** Words a value whose format its message cannot know. */
export function msgValue(format: ValueFormat, text: string): string {
  return currentWording()?.value(format, text) ?? text;
}

/** Words an amount or a price with all of its decimal places. A screen adds the currency. */
export function msgMoney(decimal: string, currency: string | null): string {
  return currentWording()?.money(decimal, currency) ?? decimal;
}

/** Only the web server sets this, so commands and the agent use the messages as they are written. */
export function setWording(given: typeof currentWording): void {
  currentWording = given;
}
