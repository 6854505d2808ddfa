/** Settings for the web UI. */
import * as z from "zod";

export const DEFAULT_PAGE_PORT = 8080;

export const pageSchema = z
  .strictObject({
    port: z.int().min(0).max(65_535).default(DEFAULT_PAGE_PORT).meta({
      description:
        "TCP port of the web UI. If it is in use, the next free port is used. 0 disables the web UI.",
    }),
    origin: z
      .string()
      .refine((text) => text.startsWith("https://") && URL.canParse(text) && new URL(text).origin === text)
      .optional()
      .meta({
        description: "The address at which a reverse proxy serves the web UI over HTTPS.",
        form: "https:// and a host name in lower case, without a path",
        examples: ["https://energy.example.org"],
      }),
    proxy: z
      .ipv4()
      .optional()
      .meta({
        description: "The address from which that proxy connects, if it does not run on this computer.",
        form: "an IPv4 address",
        examples: ["192.168.1.5"],
      }),
  })
  .refine(({ origin, proxy }) => proxy === undefined || origin !== undefined, {
    params: {
      message: "has a proxy but no origin",
      fix: "add origin with the HTTPS address that the proxy serves",
    },
  })
  .prefault({})
  .meta({
    description:
      "The web UI. The one that `edso start` serves is local to this computer if `listen` has only loopback addresses.",
  });
