/** Explains every code and key of the setup in one place, by who has to keep it. */

import type { VNode } from "preact";
import { t } from "../messages.ts";

export function WhatToKeep(): VNode {
  return (
    <details>
      <summary>{t.keep.title}</summary>
      {t.keep.holders.map(({ who, what }) => (
        <p class="quiet">
          <b>{who}</b> {what}
        </p>
      ))}
    </details>
  );
}
