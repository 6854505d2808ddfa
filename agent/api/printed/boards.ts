/** The --json output of `edso board list`. */
import * as z from "zod";

export const boardsView = z.object({
  schema: z.literal("edso.boards/1"),
  folder: z.string().describe("The folder of the boot partition."),
  boards: z.array(
    z.object({
      id: z.string().describe("The name for `edso board enable`."),
      name: z.string(),
      ports: z.array(z.string()).describe("The serial ports of an RS-485 HAT. A real-time clock has none."),
      isEnabled: z.boolean().describe("Whether config.txt has its settings. They apply after a restart."),
    }),
  ),
});

export type BoardsView = z.infer<typeof boardsView>;
