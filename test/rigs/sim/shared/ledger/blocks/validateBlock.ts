/** Validates the same bytes against the same state only once. */
import * as original from "../../../../../../agent/core/ledger/blocks/validateBlock.ts";
import { shared } from "../../sharedWork.ts";

export * from "../../../../../../agent/core/ledger/blocks/validateBlock.ts";
export const validateBlock: typeof original.validateBlock = shared(original.validateBlock);
export const validateCertificate: typeof original.validateCertificate = shared(original.validateCertificate);
