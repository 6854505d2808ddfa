/** The schema of the settings for a site's second copy. */

import * as z from "zod";
import { MAX_PATH_CHARACTERS } from "./gatewayPaths.ts";
import { SECOND_COPIES, STICK_DIRECTORY } from "./secondCopy.ts";

export const secondCopyFields = {
  secondCopy: z
    .enum(SECOND_COPIES)
    .optional()
    .meta({
      description:
        "Where a site keeps its second copy: on a witness, on a USB stick, or only in the backups that each run of bills hands over (none). If omitted, it is none.",
      examples: ["stick"],
    }),
  stickDirectory: z
    .string()
    .min(1)
    .max(MAX_PATH_CHARACTERS)
    .optional()
    .meta({
      description: `Directory in which the system mounts USB sticks, each in a folder of its own. If omitted, it is ${STICK_DIRECTORY}, where the Debian package mounts them.`,
      examples: ["/media/pi"],
    }),
};
