/**
 * Lists the schema of every --json output. Commands import only the types, so that a running agent does not
 * have to build these schemas.
 */

import * as z from "zod";
import { bidsView } from "../bids.ts";
import { changesView } from "../changes.ts";
import { hash } from "../commonSchemas.ts";
import { copiedHomesView, foundCopyView, ownCopyView } from "../copies.ts";
import { codesView, doctorView, logView, peersView, reportView } from "../diagnostics.ts";
import { disconnectionListView } from "../disconnections.ts";
import { dsoView, evidenceView, transactionView } from "../governance.ts";
import { gridView } from "../grid.ts";
import { intervalView } from "../interval.ts";
import { joiningView } from "../joining.ts";
import { accountsView, policiesView } from "../money.ts";
import { selftestReport, selftestView } from "../selftest.ts";
import { statusView } from "../status.ts";
import { streetInfoView } from "../streetInfo.ts";
import { surplusView } from "../surplus.ts";
import { holdersView, treasurerView } from "../treasurer.ts";
import { uploadsView } from "../uploadNotices.ts";
import { votesView } from "../votes.ts";
import * as admin from "./admin.ts";
import { auditView } from "./audit.ts";
import { billsView, billView, communityBillsView, communityBillView } from "./bills.ts";
import { boardsView } from "./boards.ts";
import { openItemsView } from "./books.ts";
import { historyView } from "./booksHistory.ts";
import { booksReviewView } from "./booksReview.ts";
import { bankRowsView } from "./booksRows.ts";
import { membersView, operatorImportView } from "./community.ts";
import { estimateView } from "./estimate.ts";
import { fleetView } from "./fleet.ts";
import * as gateway from "./gateway.ts";
import { instructionView } from "./grid.ts";
import * as ledger from "./ledger.ts";
import { verifyView } from "./ledgerVerify.ts";
import { mailView } from "./mail.ts";
import * as market from "./market.ts";
import * as meter from "./meter.ts";
import { lightView, ocmfView, provenView } from "./proof.ts";
import { RECORDS_OUTPUTS } from "./records.ts";
import { regionConnectionView } from "./regionConnection.ts";
import { sepaFilesView, sepaPlanView } from "./sepa.ts";
import { siteAccountsView, siteStepsView } from "./siteAccounts.ts";
import * as statement from "./statement.ts";
import * as street from "./street.ts";
import { importedPricesView, shownTariffView } from "./tariff.ts";

/** The schemas, keyed by the value of each output's `schema` field. */
export const OUTPUTS: Readonly<Record<string, z.ZodType>> = {
  "edso.accounts-holders/1": holdersView,
  "edso.accounts/1": accountsView,
  "edso.admin-transaction/1": admin.adminTransactionView,
  "edso.bids/1": bidsView,
  "edso.bill/1": billView,
  "edso.audit/1": auditView,
  "edso.bill/2": communityBillView,
  "edso.bills/1": billsView,
  "edso.bills/2": communityBillsView,
  "edso.community-import/1": operatorImportView,
  "edso.community-members/1": membersView,
  "edso.copied-homes/1": copiedHomesView,
  "edso.found-copy/1": foundCopyView,
  "edso.open-items/1": openItemsView,
  "edso.books-history/1": historyView,
  "edso.books-review/1": booksReviewView,
  "edso.bank-rows/1": bankRowsView,
  "edso.mail/1": mailView,
  "edso.own-copy/1": ownCopyView,
  "edso.sepa-files/1": sepaFilesView,
  "edso.sepa-plan/1": sepaPlanView,
  "edso.block/2": ledger.blockView,
  "edso.boards/1": boardsView,
  "edso.changes/1": changesView,
  "edso.charter/1": streetInfoView,
  "edso.clock-vouch/1": gateway.clockConfirmView,
  "edso.codes/1": codesView,
  "edso.compiled-policy/1": market.compiledPolicyView,
  "edso.config-check/1": gateway.configCheckView,
  "edso.config/1": gateway.configView,
  "edso.cuts/1": disconnectionListView,
  "edso.deed/1": market.successionView,
  "edso.definition-check/1": meter.definitionCheckView,
  "edso.doctor/1": doctorView,
  "edso.dso/1": dsoView,
  "edso.dues/1": market.duesView,
  "edso.error/1": gateway.errorView,
  "edso.exchange-check/1": street.exchangeCheckView,
  "edso.estimate/1": estimateView,
  "edso.evidence/1": evidenceView,
  "edso.explain/1": statement.explainedLine,
  "edso.firmware-check/1": gateway.firmwareCheckView,
  "edso.fleet/1": fleetView,
  "edso.genesis/1": admin.genesisView,
  "edso.grid/1": gridView,
  "edso.init/1": gateway.initView,
  "edso.interval/2": intervalView.extend({
    heads: z
      .record(z.string(), hash)
      .optional()
      .describe("The hash of each gateway's block at that height. Only `edso demo` includes it."),
  }),
  "edso.joining/1": joiningView,
  "edso.invitation/1": street.invitationView,
  "edso.ledger-frames/1": ledger.framesView,
  "edso.ledger-verify/1": verifyView,
  "edso.light/1": lightView,
  "edso.log/1": logView,
  "edso.meter-device/1": meter.deviceView,
  "edso.meter-devices/1": meter.devicesView,
  "edso.meter-load/1": meter.loadView,
  "edso.meter-monitor/1": meter.monitorView,
  "edso.meter-read/1": meter.readView,
  "edso.meter-scan/1": meter.scanView,
  "edso.meter-sign/1": meter.signView,
  "edso.meter-simulate/1": meter.simulateView,
  "edso.meter-test/1": meter.testView,
  "edso.meters/2": meter.metersView,
  "edso.ocmf/1": ocmfView,
  "edso.peers/1": peersView,
  "edso.policies/1": policiesView,
  "edso.profile-point/1": meter.profilePointView,
  ...RECORDS_OUTPUTS,
  "edso.proof/1": provenView,
  "edso.queued-prices/1": importedPricesView,
  "edso.recovery/1": admin.recoveryView,
  "edso.grid-admin-key/1": admin.gridAdminKeyView,
  "edso.regulator-key/1": admin.regulatorKeyView,
  "edso.relay/1": gateway.relayView,
  "edso.renounced/1": admin.renouncedView,
  "edso.roster-change/1": admin.rosterChangeView,
  "edso.site-accounts/1": siteAccountsView,
  "edso.site-steps/1": siteStepsView,
  "edso.statement-summary/1": statement.summaryView,
  "edso.statement/1": statement.statementView,
  "edso.status/1": statusView,
  "edso.region-connection/1": regionConnectionView,
  "edso.street-code/1": street.codeView,
  "edso.street-forgotten/1": street.forgottenView,
  "edso.street-joined/1": street.joinedView,
  "edso.street-neighbour/1": street.confirmedView,
  "edso.street-neighbours/1": street.neighboursView,
  "edso.street-report/1": market.streetReportView,
  "edso.street-terms/1": street.termsView,
  "edso.street/1": street.createdStreetView,
  "edso.successor-key/1": admin.successorKeyView,
  "edso.supplier-key/1": admin.supplierKeyView,
  "edso.support/1": reportView,
  "edso.selftest/1": selftestView,
  "edso.selftest-report/1": selftestReport,
  "edso.surplus/1": surplusView,
  "edso.tariff/1": shownTariffView,
  "edso.trades/2": ledger.tradesView,
  "edso.transaction/1": transactionView.extend({
    shown: z
      .array(z.string())
      .optional()
      .describe("A human-readable description of what was signed, if the command signed it."),
    height: z
      .int()
      .optional()
      .describe("The height of the block that contains the transaction, if `edso submit` waited for it."),
    isProposal: z
      .literal(true)
      .optional()
      .describe("Present if that block turned the transaction into a proposal for a member vote."),
  }),
  "edso.treasurer/1": treasurerView,
  "edso.update/1": gateway.updateView,
  "edso.upload-files/1": gateway.uploadFilesView,
  "edso.uploads/1": uploadsView,
  "edso.votes/1": votesView,
  "edso.wire-frame/1": meter.wireFrameView,
  "edso.word/1": instructionView,
};

/**
 * Returns the JSON Schema of each output by name. The schemas allow additional fields, because a newer
 * release may add some.
 */
export function outputJsonSchemas(): ReadonlyMap<string, object> {
  return new Map(
    Object.entries(OUTPUTS).map(([title, schema]) => [
      title,
      { title, ...z.toJSONSchema(schema, { io: "input" }) },
    ]),
  );
}
