/** Tests the relay board of a form before it is saved. The test never switches the relay. */
import type { ConnectionForm } from "../../config/settings/connectionForm.ts";
import type { LineConfig } from "../../config/settings/schema.ts";
import { isAgentError } from "../../core/errors.ts";
import type { MeterAccess } from "../dependencies.ts";
import { withBorrowedLines } from "../meters/lines.ts";
import { type ConnectionPlace, previewConnection } from "./connections.ts";
import { SettingsError } from "./settingsError.ts";

export type RelayBoardAccess = MeterAccess & {
  /**
   * Opens a bus, and reads the relay that is configured on it. An open relay is also commanded to open.
   *
   * @throws DriverError
   */
  readRelay(line: LineConfig): Promise<void>;
};

/** @throws SettingsError `CONNECTION_BOARD`, and those of {@link previewConnection} */
export async function testRelayBoard(
  form: ConnectionForm,
  { file, ports }: ConnectionPlace,
  access: RelayBoardAccess,
): Promise<void> {
  const { lines } = previewConnection(form, file, access, ports).config;
  for (const line of lines.filter(({ boostRelays = [] }) => boostRelays.length > 0))
    await withBorrowedLines([line.port], { config: file }, access, () =>
      access.readRelay(line).catch((error: unknown) => {
        throw isAgentError(error) ? new SettingsError("CONNECTION_BOARD", { why: error.code }, error) : error;
      }),
    );
}
