/** The client's state that is not part of the URL: typed input, selections, and the result of the last action. */

const UNTOUCHED = {
  typed: {} as Readonly<Record<string, string>>,
  file: null as File | null,
  /** The index of the selected column, by chart. */
  chosen: {} as Readonly<Record<string, number>>,
  /** Whether a chart's table is open, by chart. */
  opened: {} as Readonly<Record<string, boolean>>,
  /** The reason that the user has confirmed for a logged request, with the URL fragment for which it holds. */
  reason: null as { readonly text: string; readonly hash: string } | null,
  /** The action in progress. */
  busy: null as string | null,
  /** The last action that failed, with its message. */
  fault: null as { readonly action: string; readonly text: string } | null,
};

export let state = UNTOUCHED;
export let redraw = () => {};

/** Sets the function that draws the page. */
export function onChange(draw: () => void): void {
  redraw = draw;
}

/** Updates the state and redraws. Without an argument, it resets the state. */
export function change(part: Partial<typeof state> = UNTOUCHED): void {
  state = { ...state, ...part };
  redraw();
}

export function type(name: string, text: string): void {
  change({ typed: { ...state.typed, [name]: text }, fault: null });
}

/** Returns the message of an action if it is the last one that failed. */
export function faultOf(action: string): string | null {
  return state.fault?.action === action ? state.fault.text : null;
}

/**
 * Runs an action unless another is in progress.
 *
 * @param run returns the message of its failure, or null
 */
export async function perform(action: string, run: () => Promise<string | null>): Promise<void> {
  if (state.busy !== null) return;
  change({ busy: action, fault: null });
  const text = await run().catch((error: Error) => error.message);
  change({ busy: null, fault: text === null ? null : { action, text } });
}
