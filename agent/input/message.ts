/**
 * Marks the messages that the accounts screens can show, so that the web server can word them in the user's language.
 *
 * @source docs/contributing/translations.md, "Messages from the server"
 */

/** Returns a template's text in the language of the current request, or undefined for English. */
type Translator = (parts: readonly string[], values: readonly unknown[]) => string | undefined;

let translator: Translator | undefined;

/** Words a message. Its language depends on the request, so never store, log or inspect the result. */
export function msg(parts: TemplateStringsArray, ...values: readonly unknown[]): string {
  return translator?.(parts, values) ?? String.raw({ raw: parts }, ...values);
}

/** Only the web server sets a translator, so commands and the agent always use English. */
export function setTranslator(given: Translator): void {
  translator = given;
}
