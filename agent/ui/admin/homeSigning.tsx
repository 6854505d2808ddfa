/** Reviews a change of a home, and signs it with the admin key. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { HomeChange } from "../../web/admin/adminRequests.ts";
import type { HomeReview } from "../../web/admin/adminViews.ts";
import { SigningForm } from "../adminKey/signingForm.tsx";
import { act } from "../gateway.ts";
import type { PageData } from "../ownerPage.tsx";
import { faultOf } from "../refusals.ts";
import { useAction } from "../shared/action.ts";
import type { Children } from "../shared/form.tsx";
import { explained } from "./messages.ts";

type Kind = HomeChange["kind"];
type Change<Chosen extends Kind> = Extract<HomeChange, { kind: Chosen }>;

/** Holds the open review. `form` wraps the review's content in the form that signs it. */
export function useHomeSigning<Chosen extends Kind>(
  { send, owner }: Pick<PageData<unknown>, "send" | "owner">,
  onSigned?: () => void,
) {
  type Open = Extract<HomeReview, { kind: Chosen }> & { readonly change: Change<Chosen> };
  const action = useAction();
  const [open, setOpen] = useState<Open | null>(null);
  const review = async (change: Change<Chosen>) => {
    const answer = await act<Extract<HomeReview, { kind: Chosen }>>("admin/review", change);
    setOpen(answer.kind === "done" ? { ...answer.value, change } : null);
    return explained(faultOf(answer));
  };
  const form = ({ change, hash }: Open, content: Children["children"]): VNode => {
    const sign = async (key: object) => {
      const { fault } = await send("admin/sign", { change, ...key });
      if (fault?.refusal?.code === "PAGE_REVIEW_OUTDATED") return (await review(change)) ?? fault;
      if (fault !== null) return explained(fault);
      setOpen(null);
      onSigned?.();
      return null;
    };
    const isSite = owner.isSite === true;
    return (
      <SigningForm action={action} hash={hash} isSite={isSite} onSign={sign} onBack={() => setOpen(null)}>
        {content}
      </SigningForm>
    );
  };
  return { action, open, review, form };
}
