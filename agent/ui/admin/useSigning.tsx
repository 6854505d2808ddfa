/** Reviews a change of a home or of the connection to a region, and signs it with the admin key. */

import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import type { StreetFrame } from "../../web/admin/adminViews.ts";
import { SigningForm } from "../adminKey/signingForm.tsx";
import { act } from "../gateway.ts";
import type { PageData } from "../ownerPage.tsx";
import { faultOf } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import { explained } from "./messages.ts";

/** Holds the open review. `form` wraps the review's content in the form that signs it. */
export function useSigning<Change extends object, Review extends { readonly hash: string }>(
  route: "admin" | "admin/region" | "admin/recovery",
  { send, value }: PageData<Pick<StreetFrame, "signer">>,
  onSigned?: () => void,
) {
  type Open = Review & { readonly change: Change };
  const action = useAction();
  const [open, setOpen] = useState<Open | null>(null);
  const review = async (change: Change) => {
    const answer = await act<Review>(`${route}/review`, change);
    if (answer.kind === "done") setOpen({ ...answer.value, change });
    return explained(faultOf(answer));
  };
  const form = ({ change, hash }: Open, content: ComponentChildren): VNode => {
    const sign = async (key: object) => {
      const { fault } = await send(`${route}/sign`, { change, ...key });
      if (fault?.refusal?.code === "PAGE_REVIEW_OUTDATED") return (await review(change)) ?? fault;
      if (fault !== null) return explained(fault);
      setOpen(null);
      onSigned?.();
      return null;
    };
    return (
      <SigningForm
        action={action}
        hash={hash}
        signer={value.signer}
        acceptsWords={route === "admin/recovery"}
        onSign={sign}
        onBack={() => setOpen(null)}
      >
        {content}
      </SigningForm>
    );
  };
  return { action, open, review, form, close: () => setOpen(null) };
}
