/**
 * Schemas for the --json output of `edso records` and `edso access`, including the API responses that they
 * print.
 */
import * as z from "zod";
import { ACCESS_RULES } from "../../core/records/decision.ts";
import {
  accessView,
  erasureView,
  inquiryView,
  recordsOrderView,
  recordsView,
  timeRangeView,
} from "../records.ts";

const records = z.array(z.object({ span: timeRangeView, cid: z.string(), bytes: z.int() }));

export const RECORDS_OUTPUTS = {
  "edso.access/1": accessView,
  "edso.access-allowed/1": z.object({
    schema: z.literal("edso.access-allowed/1"),
    rule: z.enum(ACCESS_RULES),
    inquiryRefusal: z
      .string()
      .optional()
      .describe("The code with which the gateway refused to put the inquiry on the ledger."),
    records,
  }),
  "edso.erasures/1": z.object({ schema: z.literal("edso.erasures/1"), erasures: z.array(erasureView) }),
  "edso.inquiries/1": z.object({ schema: z.literal("edso.inquiries/1"), inquiries: z.array(inquiryView) }),
  "edso.reader-key/1": z.object({
    schema: z.literal("edso.reader-key/1"),
    key: z.string(),
    fingerprint: z.string(),
  }),
  "edso.record-pointers/1": z.object({
    schema: z.literal("edso.record-pointers/1"),
    height: z.int().describe("The last block that the light node has searched for pointers."),
    records: z.array(records.element.extend({ owner: z.string(), height: z.int() })),
  }),
  "edso.records/1": recordsView,
  "edso.records-file/1": z.object({
    schema: z.literal("edso.records-file/1"),
    file: z.string(),
    records,
    passedOver: z
      .int()
      .describe(
        "The number of records in an imported file that were skipped because they are erased, too old or not in the ledger.",
      ),
  }),
  "edso.records-order/1": recordsOrderView,
};
