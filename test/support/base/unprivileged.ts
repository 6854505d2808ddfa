/** Drops root's privileges temporarily, because file permissions do not apply to root. */

const NOBODY = 65_534;

export async function unprivileged<Result>(act: () => Promise<Result>): Promise<Result> {
  if (process.geteuid?.() !== 0) return act();
  process.seteuid?.(NOBODY);
  try {
    return await act();
  } finally {
    process.seteuid?.(0);
  }
}
