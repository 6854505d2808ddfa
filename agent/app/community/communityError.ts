/** An error that only the accounts of a registered community have. */
import { AgentError } from "../../core/errors.ts";

export class CommunityError extends AgentError<
  | "COMMUNITY_BILLED_TWICE"
  | "COMMUNITY_BUSY"
  | "COMMUNITY_COPY_DIFFERS"
  | "COMMUNITY_EXISTS"
  | "COMMUNITY_HANDED_OVER"
  | "COMMUNITY_INCOMPLETE"
  | "COMMUNITY_MISSING"
  | "COMMUNITY_NO_PRICE"
  | "COMMUNITY_PERIOD"
> {}
