/** `edso region login`: manages the logins of the parties. It runs on the server, and needs no login itself. */
import { Command, Option } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { collect } from "../../cli/shared/options/values.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import { textTable } from "../../cli/shared/terminal/text.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import { checked } from "../http/input.ts";
import type { IssuedLogin, ListedLogin } from "../logins/logins.ts";
import { type Login, ROLES, type Role } from "../region.ts";
import { loginName, newLogin } from "./operatorApp.ts";
import { type DataFlags, withDataOptions } from "./storageOptions.ts";
import { withOperator } from "./withOperator.ts";

type AddFlags = DataFlags & {
  readonly role: Role;
  readonly area?: readonly string[];
  readonly allAreas?: true;
};
type LoginList = { readonly logins: readonly ListedLogin[] };

export function loginCommand(dependencies: RegionDependencies): Command {
  const group = new Command();
  for (const commandOf of [addCommand, listCommand, renewCommand, removeCommand])
    group.addCommand(withDataOptions(commandOf(dependencies)));
  return group;
}

function addCommand(dependencies: RegionDependencies): Command {
  return new Command("add")
    .description("create a login, and print its token")
    .argument("<name>", "name of the person or program, which the access log records")
    .addOption(new Option("--role <role>", "what the login may do").choices(ROLES).makeOptionMandatory())
    .option("--area <area>", "area that the login may see; repeat for each", collect)
    .addOption(new Option("--all-areas", "let it see every area, also those added later").conflicts("area"))
    .action(async (name: string, flags: AddFlags) => {
      if (flags.area === undefined && flags.allAreas === undefined)
        throw usageError("the login has no area", "add --area AREA, or --all-areas");
      const areas = flags.area === undefined ? null : [...new Set(flags.area)].sort();
      const login = checked(newLogin, { name, role: flags.role, areas });
      const added = await withOperator(flags, dependencies, (api) => api.post<IssuedLogin>("/logins", login));
      printToken(flags, dependencies, added, `Added ${loginText(added)}.`);
    });
}

function listCommand(dependencies: RegionDependencies): Command {
  return new Command("list").description("list the logins").action(async (flags: DataFlags) => {
    const list = await withOperator(flags, dependencies, (api) => api.get<LoginList>("/logins"));
    print(flags, dependencies, list, listText);
  });
}

function renewCommand(dependencies: RegionDependencies): Command {
  return new Command("renew")
    .description("replace a login's token, and end its sessions")
    .argument("<name>", "name of the login")
    .action(async (name: string, flags: DataFlags) => {
      const path = `/logins/${checked(loginName, name)}/token`;
      const renewed = await withOperator(flags, dependencies, (api) => api.post<IssuedLogin>(path, {}));
      printToken(
        flags,
        dependencies,
        renewed,
        `Renewed ${loginText(renewed)}. Its former token no longer works.`,
      );
    });
}

function removeCommand(dependencies: RegionDependencies): Command {
  return new Command("remove")
    .description("remove a login, and end its sessions")
    .argument("<name>", "name of the login")
    .action(async (name: string, flags: DataFlags) => {
      const path = `/logins/${checked(loginName, name)}`;
      const removed = await withOperator(flags, dependencies, (api) => api.delete<Login>(path));
      print(flags, dependencies, removed, () => `Removed ${loginText(removed)}.\n`);
    });
}

/** Only the token goes to stdout, so that it can be redirected into a file. */
function printToken(
  flags: DataFlags,
  dependencies: RegionDependencies,
  login: IssuedLogin,
  done: string,
): void {
  if (flags.json !== true) dependencies.terminal.error(`${done} The token is shown only once.\n`);
  print(flags, dependencies, login, ({ token }) => `${token}\n`);
}

function loginText({ name, role, areas }: Login): string {
  return `the login ${name} (${role}, ${areas?.join(", ") ?? "all areas"})`;
}

function listText({ logins }: LoginList): string {
  if (logins.length === 0) return "There are no logins. Add one with `edso region login add`.\n";
  const rows = logins.map(({ name, role, areas, issuedAt }) => [
    name,
    role,
    issuedAt.slice(0, 10),
    areas?.join(", ") ?? "all areas",
  ]);
  return `${textTable(["name", "role", "token issued", "areas"], rows).join("\n")}\n`;
}
