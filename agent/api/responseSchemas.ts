/** Finds the schemas of responses by their names. Only the OpenAPI document needs them, and they take much memory. */

import * as z from "zod";
import { bidsView } from "./bids.ts";
import { changesView } from "./changes.ts";
import { copiedHomesView, foundCopyView, ownCopyView } from "./copies.ts";
import type { ResponseFormat } from "./endpoint.ts";
import { dsoView, evidenceView, transactionView } from "./governance.ts";
import { gridView } from "./grid.ts";
import { balanceView, linesView, proofView, streetView, sumsView } from "./household/accounts.ts";
import { forecastView } from "./household/forecast.ts";
import { dayPricesView, nowView } from "./household/now.ts";
import { ratesView } from "./household/rates.ts";
import { intervalView } from "./interval.ts";
import { joiningView } from "./joining.ts";
import { accountsView, policiesView } from "./money.ts";
import { queuedView } from "./priceQueue.ts";
import { accessView, recordsOrderView, recordsView } from "./records.ts";
import { recoveryProgress } from "./recovery.ts";
import { builtUploadView, takenAnswerView } from "./region.ts";
import { probeView } from "./selftest.ts";
import { statusView } from "./status.ts";
import { streetInfoView } from "./streetInfo.ts";
import { surplusView } from "./surplus.ts";
import { tariffView } from "./tariff.ts";
import { holdersView, treasurerView } from "./treasurer.ts";
import { uploadsView } from "./uploadNotices.ts";
import { votesView } from "./votes.ts";

const VIEWS = [
  accessView,
  accountsView,
  bidsView,
  builtUploadView,
  changesView,
  dayPricesView,
  dsoView,
  evidenceView,
  forecastView,
  gridView,
  copiedHomesView,
  foundCopyView,
  holdersView,
  ownCopyView,
  intervalView,
  joiningView,
  linesView,
  nowView,
  policiesView,
  probeView,
  proofView,
  queuedView,
  ratesView,
  recordsOrderView,
  recordsView,
  recoveryProgress,
  statusView,
  streetInfoView,
  streetView,
  sumsView,
  balanceView,
  surplusView,
  takenAnswerView,
  tariffView,
  transactionView,
  treasurerView,
  uploadsView,
  votesView,
];

/** Returns the schema of a response's JSON. */
export function responseSchemaOf({ schema }: Pick<ResponseFormat<unknown, unknown>, "schema">): z.ZodType {
  if (!("view" in schema)) return schema;
  const view = VIEWS.find(({ shape }) => shape.schema.value === schema.view);
  if (view === undefined) throw new RangeError(`no schema is listed for ${schema.view}`);
  return schema.isList ? z.array(view) : view;
}
