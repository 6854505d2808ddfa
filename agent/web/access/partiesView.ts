/** Shows the owner who can control the gateway, and which servers receive its data. */

import { measurementsAllowedUntil } from "../../app/access/installerAccess.ts";
import { type Feed, listFeeds } from "../../app/access/listFeeds.ts";
import { allowsReports } from "../../app/fleet/reportsChoice.ts";
import { isAgentError } from "../../core/errors.ts";
import type { RemoteAccessAnswer } from "../../ports/remoteAccess.ts";
import type { PageModules } from "../pageModules.ts";

export type PartiesView = {
  /** Null if the settings cannot be read, so that nobody takes an empty list for a complete one. */
  readonly feeds: readonly Feed[] | null;
  readonly remote: RemoteAccessAnswer;
  /** The server that the gateway asks for updates every day. */
  readonly updateHost: string | null;
  /** The server for the installer's health reports, or null if the package names none. */
  readonly reports: { readonly host: string; readonly isAllowed: boolean } | null;
  /** Null while the setup code reads no measurements. */
  readonly measurementsUntilMs: number | null;
};

export async function partiesView(modules: PageModules): Promise<PartiesView> {
  const { household, clock, updates, remoteAccess } = modules;
  const { setup } = await updates.view();
  const host = await modules.reportsHost();
  return {
    feeds: await feedsOf(modules),
    remote: await remoteAccess("list"),
    updateHost: setup?.isAutomatic ? setup.host : null,
    reports: host === null ? null : { host, isAllowed: allowsReports(household.files.dataDirectory) },
    measurementsUntilMs: measurementsAllowedUntil(await household.files.choices(), clock.nowMs()),
  };
}

async function feedsOf({ settings, dataDirectory }: PageModules): Promise<PartiesView["feeds"]> {
  try {
    return await listFeeds(settings.file(), dataDirectory, settings.env);
  } catch (error) {
    if (isAgentError(error)) return null;
    throw error;
  }
}
