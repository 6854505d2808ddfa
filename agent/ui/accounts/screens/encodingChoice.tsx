/** Names the encoding that was guessed for an imported file, and lets the user choose another. */

import type { VNode } from "preact";
import { useContext } from "preact/hooks";
import type { Encoding } from "../../../files/textEncoding.ts";
import type { EncodingGuess } from "../../../input/columnReport.ts";
import { Select } from "../../shared/fields.tsx";
import { Actions } from "../actions.ts";
import { t } from "../messages.ts";

type Props = {
  readonly guess: EncodingGuess | null;
  readonly chosen: Encoding | undefined;
  onChoose(encoding: Encoding): void;
};

export function EncodingChoice({ guess, chosen, onChoose }: Props): VNode | null {
  // A misspelt name can be the reason for a refusal, which does not tell the guess.
  const isRefused = useContext(Actions).refusal.value?.code === "TABLE_INVALID";
  const value = chosen ?? guess?.encoding ?? "";
  if (value === "" && !isRefused) return null;

  const { label, names, gives } = t.encoding;
  const options = Object.entries(value === "" ? { "": t.choose, ...names } : names);
  const words = guess?.words.join(", ");
  return (
    <div>
      <div class="fields">
        <Select
          id="encoding"
          label={label}
          options={options}
          value={value}
          onChange={(encoding) => onChoose(encoding as Encoding)}
        />
      </div>
      {words && <p class="quiet">{gives(words)}</p>}
    </div>
  );
}
