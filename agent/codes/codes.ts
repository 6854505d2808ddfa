/**
 * Lists every stable error code with its cause and the next step. The CLI, the web UI and docs/reference/error-codes.md all
 * take their texts from this table.
 */

import { ACCOUNTS } from "./accounts.ts";
import { ADMINISTRATION } from "./administration.ts";
import { BILL_DELIVERY } from "./billDelivery.ts";
import { CARD } from "./card.ts";
import { CHANGES } from "./changes.ts";
import { COMMANDS } from "./commands.ts";
import { COMMUNITY } from "./community.ts";
import { COUNTER_CHECK } from "./counterCheck.ts";
import { DEPLOYMENT } from "./deployment.ts";
import { DISCONNECTIONS } from "./disconnections.ts";
import { ESTIMATES } from "./estimates.ts";
import { EXCHANGE } from "./exchange.ts";
import { FAULTS } from "./faults.ts";
import { FOUNDING } from "./founding.ts";
import { GRID } from "./grid.ts";
import { HARDWARE } from "./hardware.ts";
import { HEALTH } from "./health.ts";
import { MESSAGES } from "./messages.ts";
import { METER_CHANGES } from "./meterChanges.ts";
import { METERS } from "./meters.ts";
import { OPERATOR_FILES } from "./operatorFiles.ts";
import { PROOFS } from "./proofs.ts";
import { RECORDS } from "./records.ts";
import { RECOVERY } from "./recovery.ts";
import { REGION } from "./region.ts";
import { REGION_REPORTS } from "./regionReports.ts";
import { REGION_SERVICE } from "./regionService.ts";
import { REGION_STEERING } from "./regionSteering.ts";
import { REGION_STREETS } from "./regionStreets.ts";
import { REQUESTS } from "./requests.ts";
import { SENDER } from "./sender.ts";
import { SETTINGS } from "./settings.ts";
import { SITE } from "./site.ts";
import { STORAGE } from "./storage.ts";
import { STREET } from "./street.ts";
import { SUPPORT } from "./support.ts";
import { SURPLUS } from "./surplus.ts";
import { TARIFFS } from "./tariffs.ts";
import { TREASURY } from "./treasury.ts";
import { VOTES } from "./votes.ts";

/** The general texts for an error code. The code that raises the error adds the details of the case. */
export type CodeText = {
  readonly what: string;
  readonly next: string;
  /**
   * Exit status of a command that fails with this code.
   *
   * @source sysexits(3)
   */
  readonly exit?: number;
};

/** The table grouped by area. The keys are the headings in the manual. */
export const CODE_AREAS: Readonly<Record<string, Readonly<Record<string, CodeText>>>> = {
  Health: HEALTH,
  Hardware: HARDWARE,
  Meters: { ...METERS, ...COUNTER_CHECK, ...METER_CHANGES },
  Commands: { ...COMMANDS, ...SETTINGS },
  Storage: { ...STORAGE, ...RECOVERY },
  Proofs: PROOFS,
  Cuts: DISCONNECTIONS,
  Requests: REQUESTS,
  Founding: FOUNDING,
  Street: { ...STREET, ...ADMINISTRATION },
  Changes: CHANGES,
  Tariffs: TARIFFS,
  Grid: GRID,
  Surplus: SURPLUS,
  Records: RECORDS,
  Region: REGION,
  "Uploads of a gateway": SENDER,
  "Regional service": REGION_SERVICE,
  "Regional reports": REGION_REPORTS,
  "Streets of a region": REGION_STREETS,
  "Exchange between streets": EXCHANGE,
  "Regional deployments": REGION_STEERING,
  Accounts: { ...ACCOUNTS, ...TREASURY, ...COMMUNITY, ...BILL_DELIVERY },
  "Grid operators' files": OPERATOR_FILES,
  Site: SITE,
  Votes: VOTES,
  Estimates: ESTIMATES,
  Deployment: { ...CARD, ...DEPLOYMENT, ...SUPPORT },
  Messages: MESSAGES,
  Faults: FAULTS,
};

export const CODES = {
  ...HEALTH,
  ...HARDWARE,
  ...METERS,
  ...COUNTER_CHECK,
  ...METER_CHANGES,
  ...COMMANDS,
  ...SETTINGS,
  ...STORAGE,
  ...RECOVERY,
  ...PROOFS,
  ...DISCONNECTIONS,
  ...REQUESTS,
  ...FOUNDING,
  ...STREET,
  ...ADMINISTRATION,
  ...CHANGES,
  ...TARIFFS,
  ...GRID,
  ...SURPLUS,
  ...RECORDS,
  ...REGION,
  ...SENDER,
  ...REGION_SERVICE,
  ...REGION_REPORTS,
  ...REGION_STREETS,
  ...EXCHANGE,
  ...REGION_STEERING,
  ...ACCOUNTS,
  ...TREASURY,
  ...COMMUNITY,
  ...BILL_DELIVERY,
  ...OPERATOR_FILES,
  ...SITE,
  ...VOTES,
  ...ESTIMATES,
  ...CARD,
  ...DEPLOYMENT,
  ...SUPPORT,
  ...MESSAGES,
  ...FAULTS,
};

/** An error code that this release knows. */
export type Code = keyof typeof CODES;

/** Returns the texts for `code`, or null if this release does not know it. */
export function codeText(code: string): CodeText | null {
  return Object.hasOwn(CODES, code) ? CODES[code as Code] : null;
}
