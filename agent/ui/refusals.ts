/** Turns the gateway's refusals into the texts of the setup wizard and of the owner's pages. */

import type { Answer, Refusal } from "./gateway.ts";
import { t } from "./messages.ts";
import type { Fault } from "./shared/action.ts";

/** An error message, with the refusal behind it if the gateway has answered. */
export type GatewayFault = Fault & { readonly refusal?: Refusal };

/** Returns why a request failed, or null if it succeeded. */
export function faultOf(answer: Answer<unknown>): GatewayFault | null {
  if (answer.kind === "done") return null;
  return answer.kind === "lost"
    ? { text: t.lost }
    : { text: refusalText(answer.refusal), refusal: answer.refusal };
}

/** Returns a function that gives a fault a page's own text. The most specific cause that has a text counts. */
export function explainedBy(texts: Readonly<Record<string, string>>) {
  return (fault: GatewayFault | null): GatewayFault | null => {
    if (fault?.refusal === undefined) return fault;
    const { code, detail } = fault.refusal;
    const causes = [detail.swapCode, detail.apiCode, `${code} ${detail.why}`, code];
    return { ...fault, text: causes.map((cause) => texts[String(cause)]).find(Boolean) ?? fault.text };
  };
}

/** Explains why code that is loaded on demand did not arrive. */
export function throwUnreachable(cause: unknown): never {
  throw new Error(t.lost, { cause });
}

export function refusalText({ code, detail }: Refusal): string {
  if (code === "PAGE_CODE_WRONG") return t.code.wrong(Number(detail.triesLeft));
  if (code === "PAGE_PASSWORD_WRONG") return t.change.wrongPassword(Number(detail.triesLeft));
  if (code === "PAGE_DOOR_CLOSED") return t.code.closed(Number(detail.seconds));
  return (
    t.refusals[code]?.replace("%", () => String(detail.fact)) ?? t.refused(String(detail.apiCode ?? code))
  );
}
