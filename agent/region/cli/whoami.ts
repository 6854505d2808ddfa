/** `edso region whoami`: checks the URL and the token, and shows the login. */
import { Command } from "commander";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import type { SessionView } from "../logins/sessionApi.ts";
import { type ApiFlags, apiClient, withApiOptions } from "./apiClient.ts";
import type { RegionDependencies } from "./dependencies.ts";

export function whoamiCommand(dependencies: RegionDependencies): Command {
  return withApiOptions(new Command()).action(async (flags: ApiFlags) => {
    const api = await apiClient(flags, dependencies);
    print(flags, dependencies, await api.get<SessionView>("/session"), sessionText);
  });
}

function sessionText({ login, region }: SessionView): string {
  const lines = [
    `region  ${region.name} (${region.timeZone}, ${region.currency})`,
    `login   ${login.name}`,
    `role    ${login.role}`,
    `areas   ${login.areas?.join(", ") ?? "all"}`,
  ];
  return `${lines.map(escapeControls).join("\n")}\n`;
}
