/** One street's condition and identifiers, and the evidence of its forks. */

import type { ComponentChildren } from "preact";
import { number } from "../../../../ui/shared/format.ts";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { Fork, ForkEvidence, Street } from "../../../streets/streetsApi.ts";
import { backLink, facts, head, section, tiles, userText } from "../components.tsx";
import { downloadButton } from "../download.tsx";
import { count, UNKNOWN } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { parameter } from "../route.ts";
import { time } from "../times.ts";
import { advice, conditionBadges, problemFact, problemsOf } from "./streetProblems.tsx";

export function streetScreen(id: string): ComponentChildren {
  const path = `streets/${id}/fork`;
  const [, result] = Object.entries(t.add.results).find(([name]) => name === parameter("result")) ?? [];
  return [
    backLink("streets"),
    head(t.street),
    result !== undefined && (
      <p class="right" role="status">
        {result}
      </p>
    ),
    whenLoaded<ForkEvidence>({ part: "street", path }, ({ street, forks }) => [
      <div>
        <p class="lead">
          {userText(street.name)}
          {` · ${street.area}`}
        </p>
        {conditionBadges(street)}
      </div>,
      problemsOf(street).map((problem) => (
        <div class="notice">
          <b>{`${t.streets.filters[problem]}: ${problemFact(street, problem)}`}</b>
          {advice(street, problem)}
        </div>
      )),
      tiles(
        { name: t.streets.height, value: count(street.height) },
        { name: t.streets.policy, value: count(street.policyVersion) },
        {
          name: t.streets.settledUntil,
          value: street.settledUntil === null ? UNKNOWN : time("moment", street.settledUntil),
        },
        { name: t.streets.seenAt, value: street.seenAt === null ? UNKNOWN : time("moment", street.seenAt) },
      ),
      forks.length > 0 &&
        section(
          "forks",
          t.fork.title,
          null,
          quiet(t.fork.lead),
          forks.map(forkFacts),
          downloadButton("fork", t.fork.save, { path, name: `edso-fork-${street.id}.json` }),
        ),
      section("details", t.streets.details, null, details(street)),
    ]),
  ];
}

function details(street: Street): ComponentChildren {
  return facts(
    [t.streets.id, hash(street.id)],
    [t.streets.chainId, hash(street.chainId)],
    [t.streets.mode, t.streets.modes[street.mode]],
    [
      t.streets.interval,
      street.intervalMs % 60_000 === 0
        ? `${number(street.intervalMs / 60_000)} min`
        : `${number(street.intervalMs / 1_000)} s`,
    ],
    [t.streets.protocolVersion, count(street.protocolVersion)],
    [t.streets.recoveries, count(street.epoch)],
    street.skippedBlocks > 0 && [t.streets.skippedBlocks, count(street.skippedBlocks)],
    [t.streets.addedAt, time("fullMoment", street.addedAt)],
  );
}

function forkFacts({ foundAt, height, sender, storedHash, otherHash }: Fork): ComponentChildren {
  return facts(
    [t.fork.found, time("fullMoment", foundAt)],
    [t.streets.height, count(height)],
    [t.fork.stored, hash(storedHash ?? UNKNOWN)],
    [t.fork.other, hash(otherHash)],
    [t.fork.sender, hash(sender)],
  );
}

function hash(text: string): ComponentChildren {
  return <span class="hash">{text}</span>;
}
