/** Reads a stream of server-sent events. */

import { createParser, type EventSourceMessage } from "eventsource-parser";
import { ApiError } from "./apiError.ts";

/** The default for the maximum length of an event. Most of the agent's events have about a hundred characters. */
const MAX_EVENT_CHARACTERS = 65_536;

/**
 * Parses a UTF-8 stream into events.
 *
 * @throws ApiError `API_MALFORMED` if an event exceeds the maximum length
 */
export async function* eventsOf(
  chunks: AsyncIterable<Uint8Array>,
  maxCharacters = MAX_EVENT_CHARACTERS,
): AsyncGenerator<EventSourceMessage, void> {
  const events: EventSourceMessage[] = [];
  const parser = createParser({
    maxBufferSize: maxCharacters,
    onEvent: (event) => events.push(event),
    onError({ type }) {
      if (type === "max-buffer-size-exceeded")
        throw new ApiError("API_MALFORMED", { reason: "unterminated event" });
    },
  });

  const decoder = new TextDecoder();
  for await (const chunk of chunks) {
    parser.feed(decoder.decode(chunk, { stream: true }));
    yield* events.splice(0);
  }
}
