/** Planted bugs in roster changes, which affect the members and voters of each height. */
import type { PlantedBug } from "../plantedBugSpec.ts";

const LEDGER = "agent/core/ledger";
const MEMBERSHIP = "agent/core/membership";
const HUNTS = [
  { mode: "safety", members: 4 },
  { mode: "safety", members: 3 },
] as const;
const ACTIVE_AFTER = { file: `${LEDGER}/state/pendingChange.ts`, from: "const ACTIVE_AFTER = 2;" };

export const ROSTER_BUGS: readonly PlantedBug[] = [
  {
    name: "admissions: homes that join together all vote at once",
    patches: [{ file: `${MEMBERSHIP}/roster.ts`, from: "...guests, ...awaitingVote]", to: "...guests]" }],
    hunts: HUNTS,
  },
  {
    name: "admissions: one becomes active with the change before it",
    patches: [
      {
        file: `${LEDGER}/state/pendingChange.ts`,
        from: "activeAt: height(at + ACTIVE_AFTER)",
        to: "activeAt: pending?.activeAt ?? height(at + ACTIVE_AFTER)",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "admissions: one is not checked against those that are pending",
    patches: [
      {
        file: `${LEDGER}/transactions/applyRosterChange.ts`,
        from: "isJoint ? rosterWithPendingChange(state) : state.roster",
        to: "state.roster",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "a change of the roster is active one height after its block",
    patches: [{ ...ACTIVE_AFTER, to: "const ACTIVE_AFTER = 1;" }],
    hunts: HUNTS,
  },
  {
    name: "a change of the roster is active three heights after its block",
    patches: [{ ...ACTIVE_AFTER, to: "const ACTIVE_AFTER = 3;" }],
    hunts: HUNTS,
  },
  {
    name: "a quorum of the voters that the genesis had",
    patches: [
      {
        file: "agent/core/consensus/quorumFormulas.ts",
        from: "Math.ceil((voterCount + faultyAmong(voterCount) + 1) / 2)",
        to: "3",
      },
    ],
    hunts: [{ mode: "safety", members: 4 }],
  },
  {
    name: "the head's certificate is read with the voters of the next height",
    patches: [
      {
        file: `${LEDGER}/blocks/validateBlock.ts`,
        from: "return validateCertificateOf(contextAt(context, state, state.height).voters, state, encoded);",
        to: "void contextAt; return validateCertificateOf(contextOfNext(context, state).voters, state, encoded);",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "a revoked member goes on voting",
    patches: [
      {
        file: `${LEDGER}/state/context.ts`,
        from: "voters: voterKeysOf(genesis, delta),",
        to: "voters: voterKeysOf(genesis, { ...delta, removed: [] }),",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "two changes of the roster on their way",
    patches: [
      {
        file: `${LEDGER}/transactions/applyRosterChange.ts`,
        from: '  if (isChangeBlocked(context, state, change)) return reject("ROSTER_IN_FLIGHT");\n',
        to: "",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "who was admitted later stands last among the voters",
    patches: [
      {
        file: `${LEDGER}/state/context.ts`,
        from: "voters: voterKeysOf(genesis, delta),",
        to: "voters: [true, false].flatMap((first) => voterKeysOf(genesis, delta).filter((one) => first === genesis.members.some(({ body }) => body.publicKey === one.publicKey))),",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "a guest votes",
    patches: [
      {
        file: `${MEMBERSHIP}/roster.ts`,
        from: "new Set([...suspended, ...guests, ...awaitingVote])",
        to: "new Set([...suspended, ...awaitingVote])",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "an enrolment needs no right signature",
    patches: [
      {
        file: `${MEMBERSHIP}/enrolment.ts`,
        from: 'if (!verify(body.publicKey, enrolmentSignBytes(body), signature)) return reject("BAD_SIGNATURE");',
        to: "void verify; void signature;",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "a member changes the roster",
    patches: [
      {
        file: `${LEDGER}/transactions/applyRosterChange.ts`,
        from: 'return signer === GRID_ADMIN ? accept(change) : reject("ROSTER_NOT_ENTITLED");',
        to: "return accept(change);",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "whoever is asked for is suspended, absent or not",
    patches: [
      {
        file: `${LEDGER}/transactions/applyRosterChange.ts`,
        from: "(state.absences.get(change.member) ?? 0) >= ABSENT_CERTIFICATES",
        to: "(state.absences.get(change.member) ?? 0) <= ABSENT_CERTIFICATES",
      },
    ],
    hunts: [
      { mode: "safety", members: 5 },
      { mode: "safety", members: 6 },
    ],
  },
  {
    name: "a DSO that is no voter any more keeps its office",
    patches: [
      {
        file: "agent/core/consensus/candidates.ts",
        from: "seating.demoted.has(office.dso) ||\n    !seating.voters.includes(office.dso)",
        to: "seating.demoted.has(office.dso)",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "a household's account does not follow it to its new key",
    patches: [
      {
        file: `${LEDGER}/state/context.ts`,
        from: "moveBalance(money, change.member, successor)",
        to: "money",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "a household's registers do not follow it to its new key",
    patches: [
      {
        file: `${LEDGER}/state/context.ts`,
        from: "members.set(id, inherited ?? NEW_MEMBER)",
        to: "members.set(id, inherited === undefined ? NEW_MEMBER : NEW_MEMBER)",
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "what a revoked member wished stays in the pool",
    patches: [
      {
        file: "agent/services/pools/transactionPool.ts",
        from: "return next.roster.byId.has(signer);",
        to: "return true;",
      },
    ],
    hunts: [
      { mode: "safety", members: 5 },
      { mode: "safety", members: 4 },
    ],
  },
  {
    name: "a reading of whoever is not known here is its sender's fault",
    patches: [
      {
        file: "agent/core/metering/validate.ts",
        from: 'return ignore("NOT_IN_ROSTER", reading.member);',
        to: 'return reject("NOT_IN_ROSTER", reading.member);',
      },
    ],
    hunts: HUNTS,
  },
  {
    name: "a vote that was read with another height's voters is its sender's fault",
    patches: [
      {
        file: "agent/services/network/inbox.ts",
        from: "return votedAt === undefined ? read : unreadableVote(modules, read, votedAt);",
        to: "return read;",
      },
    ],
    hunts: HUNTS,
  },
];
