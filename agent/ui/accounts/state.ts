/** The state of the accounts screens. Every change of it redraws the page. */
import type { StatusView } from "../../api/status.ts";
import type { Progress } from "../../app/billing/accounting.ts";
import type { ChangeRequest } from "../../web/accounts/accountsRequests.ts";
import type { AccountsState, JobRefusal, Previews, Review } from "../../web/accounts/accountsViews.ts";
import type { OwnerState } from "../../web/owner/ownerState.ts";

/** A review, with the request that it answers. */
export type OpenReview<Kind extends ChangeRequest["kind"] = ChangeRequest["kind"]> = Review<
  Previews[Kind]
> & {
  readonly change: Extract<ChangeRequest, { kind: Kind }>;
};

/** The part of the state that belongs to one screen, and is reset when the user opens another. */
export const UNTOUCHED = {
  typed: {} as Readonly<Record<string, string>>,
  /** The bank file or the list of moves that the user has selected. */
  file: null as File | null,
  /** The owner's password, while the user confirms bank details with it. */
  password: "",
  review: null as OpenReview | null,
  refusal: null as JobRefusal | null,
  /** What the last action has achieved, followed by any warnings. */
  done: [] as readonly string[],
};

export type State = typeof UNTOUCHED & {
  readonly rights: OwnerState | null;
  readonly accounts: AccountsState | null;
  readonly status: StatusView | null;
  /** Why the accounts could not be refreshed. */
  readonly problem: JobRefusal | null;
  /** Null unless an action is under way. */
  readonly busy: Progress | null;
  /** The password or the passphrase, and the key file. They stay in the memory of this tab only. */
  readonly secret: string;
  readonly keyFile: File | null;
  /** True once the gateway has accepted them, so that the next signature needs no typing. */
  readonly isUnlocked: boolean;
};

export const LOCKED = { secret: "", keyFile: null, isUnlocked: false } as const;

export let state: State = {
  ...UNTOUCHED,
  ...LOCKED,
  rights: null,
  accounts: null,
  status: null,
  problem: null,
  busy: null,
};
let redraw = () => {};

export function onChange(show: () => void): void {
  redraw = show;
}

export function change(part: Partial<State>): void {
  state = { ...state, ...part };
  redraw();
}

/** Returns the open review if it is of this kind. */
export function reviewOf<Kind extends ChangeRequest["kind"]>(kind: Kind): OpenReview<Kind> | null {
  return state.review?.change.kind === kind ? (state.review as OpenReview<Kind>) : null;
}
