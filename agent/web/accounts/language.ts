/**
 * Words the messages of a request, and of the job that it starts, in the language that the request names.
 *
 * @source docs/contributing/translations.md, "Messages from the server"
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { setTranslator } from "../../input/message.ts";
import type { de } from "./texts/de.ts";

type Translation = typeof de;
type Format = keyof Translation["formats"];

const current = new AsyncLocalStorage<Translation>();

/** Runs `work` with its messages in a language. Any unknown language means English. */
export async function inLanguage<Result>(
  language: string | undefined,
  work: () => Result | Promise<Result>,
): Promise<Result> {
  if (language !== "de") return work();
  setTranslator(translate);
  return current.run((await import("./texts/de.ts")).de, work);
}

/** Returns undefined while messages are in English. */
export function currentTranslation(): Translation | undefined {
  return current.getStore();
}

function translate(parts: readonly string[], values: readonly unknown[]): string | undefined {
  const translation = currentTranslation();
  return translation?.messages
    .get(parts.reduce((template, part, at) => `${template}{${at - 1}}${part}`))
    ?.replace(/\{(\d)(?::(\w+))?\}/g, (_, at: string, format?: Format) => {
      const value = String(values[Number(at)]);
      return format === undefined ? value : translation.formats[format](value);
    });
}
