/** One street's condition and identifiers, and the evidence of its forks. */

import { number } from "../../../../ui/home/messages.ts";
import { type Child, h } from "../../../../ui/shared/dom.ts";
import { quiet } from "../../../../ui/shared/formControls.ts";
import type { Fork, ForkEvidence, Street } from "../../../streets/streetsApi.ts";
import { backLink, facts, head, section, tiles, userText } from "../components.ts";
import { downloadButton } from "../download.ts";
import { count, UNKNOWN } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.ts";
import { parameter } from "../route.ts";
import { time } from "../times.ts";
import { advice, conditionBadges, problemFact, problemsOf } from "./streetProblems.ts";

export function streetScreen(id: string): Child {
  const path = `streets/${id}/fork`;
  const [, result] = Object.entries(t.add.results).find(([name]) => name === parameter("result")) ?? [];
  return [
    backLink("streets"),
    head(t.street),
    result !== undefined && h("p", { class: "right", role: "status" }, result),
    whenLoaded<ForkEvidence>({ part: "street", path }, ({ street, forks }) => [
      h(
        "div",
        {},
        h("p", { class: "lead" }, userText(street.name), ` · ${street.area}`),
        conditionBadges(street),
      ),
      problemsOf(street).map((problem) =>
        h(
          "div",
          { class: "notice" },
          h("b", {}, `${t.streets.filters[problem]}: ${problemFact(street, problem)}`),
          advice(street, problem),
        ),
      ),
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

function details(street: Street): Child {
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

function forkFacts({ foundAt, height, sender, storedHash, otherHash }: Fork): Child {
  return facts(
    [t.fork.found, time("fullMoment", foundAt)],
    [t.streets.height, count(height)],
    [t.fork.stored, hash(storedHash ?? UNKNOWN)],
    [t.fork.other, hash(otherHash)],
    [t.fork.sender, hash(sender)],
  );
}

function hash(text: string): Child {
  return h("span", { class: "hash" }, text);
}
