/** Describes a problem in the user's language, with the homes or meters that it concerns. */

import type { HomeView } from "../../../api/household/now.ts";
import { shownName } from "../../../core/membership/displayName.ts";
import { reportedCause } from "../../../core/reportedCause.ts";
import { isolateName } from "../../shared/format.ts";
import { locale } from "../../shared/locale.ts";
import type { HealthTexts } from "../texts/enHealth.ts";
import type { Problem, ProblemText } from "./problems.ts";

type Home = Pick<HomeView, "voters" | "displayNames"> & Partial<Pick<HomeView, "dso" | "isDsoReplacement">>;

const MAX_NAMES = 4;

/** Returns a problem's texts. `about` names its homes or meters, and is empty if it has none. */
export function problemText(
  problem: Problem,
  home: Home | null,
  texts: HealthTexts,
): ProblemText & Pick<Problem, "screen"> & { readonly about: string } {
  const isOffline = ["tooFew", "awaitsHomes", "noReserve", "offline"].includes(problem.kind);
  // The agent names the offline homes in faults of their own, which are the effects of the missing quorum.
  const named = [problem, ...problem.effects.filter(({ kind }) => isOffline && kind === "offline")];
  const subjects = named.flatMap(({ causes }) =>
    causes.flatMap(({ code, subject }) =>
      subject === null ? [] : subjectLabels(code, subject, home, texts),
    ),
  );
  const names = [...new Set(subjects)];
  const listed = names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES - 1), texts.others] : names;
  const list = new Intl.ListFormat(locale).format(listed);
  const isCutOff = problem.kind === "tooFew" && home?.voters.connected === 1;
  const about = problem.kind === "newAddress" ? "address" : isOffline ? "offline" : "concerns";
  const text = texts.problems[isCutOff ? "cutOff" : problem.kind];
  const detail = electionText(problem, home, texts) ?? causesText(problem, home, texts);
  return {
    ...text,
    means: detail === null ? text.means : `${detail} ${text.means}`,
    screen: isCutOff ? "settings/address" : problem.screen,
    about: list && texts[about](list),
  };
}

/** Says what a street that still settles has done, or will do, about a DSO that has failed. */
function electionText(problem: Problem, home: Home | null, { dso }: HealthTexts): string | null {
  if (!home?.dso || (problem.kind !== "offline" && problem.kind !== "noReserve")) return null;
  const name = isolateName(shownName(home.dso, home.displayNames));

  const causes = [problem, ...problem.effects].flatMap((one) => one.causes);
  if (causes.some(({ code, subject }) => code === "PEER_OFFLINE" && subject === home.dso))
    return dso.offline(name);
  return home.isDsoReplacement ? dso.elected(name) : null;
}

/** Says why each neighbour does not vote. */
function causesText({ kind, causes }: Problem, home: Home | null, { notVoting }: HealthTexts): string | null {
  if (kind !== "neighbourNotVoting") return null;
  const sentences = causes.slice(0, MAX_NAMES).map(({ subject, blocker }) => {
    const name = isolateName(shownName(subject ?? "", home?.displayNames));
    return notVoting[reportedCause(blocker) ?? "unknown"](name);
  });
  return sentences.join(" ");
}

/** A meter's subject is a metering point, or a role that is followed by its place. Other subjects are technical. */
function subjectLabels(
  code: string,
  subject: string,
  home: Home | null,
  { meters }: HealthTexts,
): readonly string[] {
  if (/^(PEER_|NEIGHBOUR_|REACH_ONE_HOME)/.test(code))
    return [isolateName(shownName(subject, home?.displayNames))];
  if (code === "REACH_NEW_ADDRESS") return [subject];
  if (!code.startsWith("METER_")) return [];
  const [name = ""] = subject.split(",");
  return [(Object.hasOwn(meters, name) && meters[name]) || name];
}
