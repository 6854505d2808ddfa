/** The body of every response that reports a failure. */

export type ErrorBody = {
  /** An error code from docs/reference/error-codes.md. */
  readonly code: string;
  /** What happened, and what to do next. */
  readonly message: string;
  /** The facts of the case. `why` is a sentence for people, if there is one. */
  readonly detail: Readonly<Record<string, string | number | boolean | null>>;
};
