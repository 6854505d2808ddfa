/** `edso region street`: the GridAdmin's commands for the streets of a region. */
import { Command, Option } from "commander";
import { usageError } from "../../app/failures/appError.ts";
import { escapeControls } from "../../app/failures/escapeControls.ts";
import { writeNewFile } from "../../cli/shared/terminal/files.ts";
import { print } from "../../cli/shared/terminal/print.ts";
import { type ApiClient, type ApiFlags, apiClient, withApiOptions } from "../cli/apiClient.ts";
import type { RegionDependencies } from "../cli/dependencies.ts";
import { addCommand } from "./addCommand.ts";
import { findStreetId } from "./findStreetId.ts";
import {
  BRANCHES,
  type Branch,
  FILTERS,
  type ForkEvidence,
  MAX_PAGE,
  type Street,
  type StreetList,
  type StreetName,
} from "./streetsApi.ts";
import { evidenceText, linesText, listText, streetText } from "./streetText.ts";

type ListFlags = ApiFlags &
  Readonly<Partial<Record<"area" | "search" | "filter" | "offset" | "limit", string>>>;
type ChangeFlags = ApiFlags & { readonly name?: string; readonly area?: string };
type ConfirmFlags = ApiFlags & { readonly yes?: boolean };
type ForkFlags = ConfirmFlags & { readonly evidence?: string; readonly keep?: Branch };

export function streetCommand(dependencies: RegionDependencies): Command {
  const command = new Command();
  for (const build of [addCommand, list, show, change, remove, allowGap, fork])
    command.addCommand(build(dependencies));
  return command;
}

function list(dependencies: RegionDependencies): Command {
  return withApiOptions(new Command("list"))
    .description("list the streets with their conditions")
    .option("--area <area>", "only this area")
    .option("--search <text>", "only names that contain this text, or ids that begin with it")
    .addOption(new Option("--filter <filter>", "only streets in this condition").choices(FILTERS))
    .option("--offset <number>", "streets to skip")
    .option("--limit <number>", `streets to show, at most ${MAX_PAGE}`, "50")
    .action(async (flags: ListFlags) => {
      const { area, search, filter, offset, limit } = flags;
      const api = await apiClient(flags, dependencies);
      const page = await api.get<StreetList>("/streets", { area, search, filter, offset, limit });
      print(flags, dependencies, page, listText);
    });
}

function show(dependencies: RegionDependencies): Command {
  return aboutStreet("show", "show a street's condition, and what to do about it").action(
    async (street: string, flags: ApiFlags) => {
      const { api, path } = await find(street, flags, dependencies);
      print(flags, dependencies, await api.get<Street>(path), streetText);
    },
  );
}

function change(dependencies: RegionDependencies): Command {
  return aboutStreet("change", "rename a street, or move it with its history to another area")
    .option("--name <name>", "new name")
    .option("--area <area>", "new area")
    .action(async (street: string, flags: ChangeFlags) => {
      const { name, area } = flags;
      if (name === undefined && area === undefined)
        throw usageError("there is nothing to change", "add --name or --area");
      const { api, path } = await find(street, flags, dependencies);
      print(flags, dependencies, await api.patch<Street>(path, { name, area }), streetText);
    });
}

function remove(dependencies: RegionDependencies): Command {
  return aboutStreet("remove", "delete a street with its intervals and its share of the sums")
    .option("--yes", "do not ask")
    .action(async (street: string, flags: ConfirmFlags) => {
      const { api, path } = await find(street, flags, dependencies);
      const { name, area } = await api.get<Street>(path);
      await confirm(flags, dependencies, `Delete ${name} and its history from the area ${area}?`);
      print(flags, dependencies, await api.delete<StreetName>(path), () => linesText([`Removed ${name}.`]));
    });
}

function allowGap(dependencies: RegionDependencies): Command {
  return aboutStreet("allow-gap", "go on without the blocks that a street no longer has").action(
    async (street: string, flags: ApiFlags) => {
      const { api, path } = await find(street, flags, dependencies);
      print(flags, dependencies, await api.patch<Street>(path, { isGapAllowed: true }), streetText);
    },
  );
}

function fork(dependencies: RegionDependencies): Command {
  return aboutStreet("fork", "show the evidence of a fork, and choose the branch that counts")
    .option("--evidence <file>", "save the headers and certificates of both branches as JSON")
    .addOption(new Option("--keep <branch>", "go on with this branch").choices(BRANCHES))
    .option("--yes", "do not ask")
    .action(async (street: string, flags: ForkFlags) => {
      const { api, path } = await find(street, flags, dependencies);
      const evidence = await api.get<ForkEvidence>(`${path}/fork`);
      if (flags.evidence !== undefined) await writeNewFile(flags.evidence, `${JSON.stringify(evidence)}\n`);
      if (flags.keep === undefined) return print(flags, dependencies, evidence, evidenceText);
      const { name, forkedAtHeight } = evidence.street;
      if (flags.keep === "other" && forkedAtHeight !== null)
        await confirm(
          flags,
          dependencies,
          `Delete the intervals of ${name} from height ${forkedAtHeight} on?`,
        );
      print(flags, dependencies, await api.post<Street>(`${path}/fork`, { keep: flags.keep }), streetText);
    });
}

function aboutStreet(name: string, description: string): Command {
  return withApiOptions(new Command(name)).description(description).argument("<street>", "its name or id");
}

async function find(
  street: string,
  flags: ApiFlags,
  dependencies: RegionDependencies,
): Promise<{ readonly api: ApiClient; readonly path: string }> {
  const api = await apiClient(flags, dependencies);
  return { api, path: `/streets/${encodeURIComponent(await findStreetId(api, street))}` };
}

async function confirm(
  { yes }: ConfirmFlags,
  { terminal }: RegionDependencies,
  question: string,
): Promise<void> {
  if (yes === true) return;
  if (!terminal.isAttended) throw usageError("this deletes data, and nobody can be asked", "add --yes");
  const { text } = await terminal.ask(`${escapeControls(question)} [y/N] `, "shown");
  if (!/^y(es)?$/i.test(text.trim())) throw usageError("nothing was deleted", "answer y to delete");
}
