/** The format in which the local API sends the raw frames of one of this gateway's readings. */

import * as z from "zod";
import type { Hash } from "../core/hash.ts";
import { intervalIndex, unixMs } from "../core/units.ts";
import type { FrameSet } from "../ports/frameStore.ts";
import { hash } from "./commonSchemas.ts";
import type { ResponseFormat, UrlRequestFormat } from "./endpoint.ts";

/** Bytes in hex, two digits each. */
const hexText = z.string().regex(/^([0-9a-f]{2})*$/);

/** The hash of a set of frames as a path parameter. */
export const FRAMES_HASH: UrlRequestFormat<Hash> = {
  in: "url",
  schema: z.object({ hash }).transform((asked) => asked.hash),
  write: (framesHash) => ({ hash: framesHash }),
  refusal: { code: "API_BAD_HASH", message: "hash must be 64 lower-case hex digits" },
};

/** The response of `GET /api/v1/frames/:hash`. */
const framesBody = z.object({
  schema: z.literal("edso.frames/1"),
  framesHash: hash,
  interval: z.int().min(0),
  frames: z.array(
    z.object({
      meter: z.int().min(0).describe("The index of the meter in the member's enrolment."),
      boundary: z.enum(["start", "end"]),
      receivedAtMs: z.int().min(0).describe("Unix time in ms."),
      request: hexText,
      response: hexText,
    }),
  ),
});

/** The response format for all frames that one measured reading was decoded from. */
export const FRAMES: ResponseFormat<FrameSet, unknown> = {
  schema: framesBody,
  write: ({ framesHash, interval, frames }) => ({
    schema: "edso.frames/1",
    framesHash,
    interval,
    frames: frames.map(({ meter, boundary, receivedAtMs, request, response }) => ({
      meter,
      boundary,
      receivedAtMs,
      request: Buffer.from(request).toString("hex"),
      response: Buffer.from(response).toString("hex"),
    })),
  }),
  read: (json) => {
    const { data } = framesBody.safeParse(json);
    return (
      data && {
        framesHash: data.framesHash,
        interval: intervalIndex(data.interval),
        frames: data.frames.map(keptFrame),
      }
    );
  },
};

function keptFrame(frame: z.output<typeof framesBody>["frames"][number]): FrameSet["frames"][number] {
  return {
    ...frame,
    receivedAtMs: unixMs(frame.receivedAtMs),
    request: Uint8Array.from(Buffer.from(frame.request, "hex")),
    response: Uint8Array.from(Buffer.from(frame.response, "hex")),
  };
}
