/** Requests and parses the documents of a definition. */
import type { HttpDefinition, HttpDocument } from "../definition/httpDefinition.ts";
import { failure, otherDevice } from "./failure.ts";
import { type Documents, textOf, valueAt } from "./places.ts";
import type { HttpResponse } from "./request.ts";

/**
 * Returns the documents of a definition. It stops after the first if the device is of another kind.
 *
 * @param get requests a path, and logs in if necessary
 * @throws DriverError
 */
export async function readDocuments(
  definition: HttpDefinition,
  get: (path: string) => Promise<HttpResponse>,
): Promise<Documents> {
  const documents: Record<string, unknown> = {};
  for (const document of definition.documents) {
    documents[document.name] = parsed(await get(document.path), document, definition);
    if (!isRecognised(definition, documents)) throw otherDevice(`the device is not a ${definition.name}`);
  }
  return documents;
}

/** Returns whether the first document is that of the definition's kind of device. */
export function isRecognised({ recognisedBy }: HttpDefinition, documents: Documents): boolean {
  return recognisedBy.is.test(textOf(valueAt(documents, recognisedBy.at)));
}

function parsed({ status, body }: HttpResponse, { path, format }: HttpDocument, definition: HttpDefinition) {
  // A device whose API is off, or that is busy, may still be the right one. These statuses therefore get their own
  // remedies, before any other status counts as another kind of device.
  if (status === 403 && definition.whenDisabled !== undefined)
    throw failure("DRIVER_LOGIN", definition.whenDisabled, "api-disabled");
  if (status >= 300 && status < 400)
    throw failure(
      "DRIVER_BAD_ANSWER",
      "the device responds with a redirect, which edso never follows: use the device's own address, with https:// if it requires that",
      "other-device",
    );
  if (status === 429 || status >= 500)
    throw failure(
      "DRIVER_BAD_ANSWER",
      `the device is busy or faulty, and responds with status ${status}: poll it less from other programs, or restart it`,
    );
  if (status !== 200) throw otherDevice(`the device responds to ${path} with status ${status}`);

  if (format === "xml") return elementsOf(body);
  const value = jsonOf(body);
  if (typeof value === "object" && value !== null) return value;

  // Another device at this address can answer with status 200 too, so the message says what it has sent.
  const what = value === null ? "null" : /^\s*</.test(body) ? "a web page" : "text that is not a JSON object";
  throw otherDevice(`the device responds with ${what} in place of its data`);
}

function jsonOf(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}

/** Of the elements with one name, the first is kept. */
function elementsOf(body: string): Documents {
  const elements = [...body.matchAll(/<(\w{1,32})>([^<]{1,64})<\/\1>/g)];
  return Object.fromEntries(elements.reverse().map(([, name, text]) => [name, text]));
}
