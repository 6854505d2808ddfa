/** Converts the setup wizard's choices about records to the terms of a new street. */
import { fromHex } from "../core/bytes.ts";
import { DEFAULT_COPIES } from "../core/membership/recordTerms.ts";
import { isPublicKey } from "../core/signature.ts";
import type { StreetTerms } from "../ports/founding.ts";
import { PageError } from "./pageError.ts";
import type { TermsRequest } from "./requestSchemas.ts";

/**
 * Returns the terms for records and the Regulator's key.
 *
 * @throws PageError `PAGE_REGULATOR_INVALID`
 */
export function chosenRecordTerms({
  records,
  tariff,
}: TermsRequest): Pick<StreetTerms, "records" | "regulatorKey"> {
  if (records === undefined) return {};
  const { inquiry } = records;
  const terms = { keepers: null, copies: DEFAULT_COPIES, inquiryDays: inquiry?.days ?? 0 };
  if (inquiry === undefined) return { records: terms };
  const regulatorKey = fromHex(inquiry.regulatorKey);
  if (!isPublicKey(regulatorKey) || tariff !== undefined) throw new PageError("PAGE_REGULATOR_INVALID", {});
  return { records: terms, regulatorKey };
}
