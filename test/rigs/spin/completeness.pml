/*
 * Models the completeness of round 0. A gateway recalls the DSO if the block lacks an item that the gateway holds. The
 * model searches for cases in which that recall is unjust.
 *
 * There is one gateway, one DSO, and one item whose sender chooses when it reaches each of them. Times are on the
 * gateway's clock in abstract steps, and 0 is the end of the interval. The gateway forwards the item at once. Each
 * message takes from 0 to DELAY, so a round trip takes at most twice that. The DSO's clock is ahead or behind by up to
 * SKEW. The DSO builds its block when the grace period is over by its own clock, or later.
 *
 * Claims:
 * - staysInOffice: an honest DSO is not recalled for an item that it could not have included.
 * - isIncluded: an item that reached the gateway within DELAY of the interval's end is in the block of round 0, or
 *   causes a recall, however early the DSO proposes.
 *
 * Switches (-D):
 * - Size: HALF_GRACE, DELAY, SKEW, and A, the time for which an item must have been held.
 * - HONEST_DSO omits the second claim.
 * - Remove one clause: NO_CUT_OFF, NO_A, NO_QUOTA, NO_CONFLICT, NO_EVIDENCE.
 * - Deliberately false claims: WITNESS_….
 */

#ifndef HALF_GRACE
#define HALF_GRACE 4
#endif
#ifndef DELAY
#define DELAY 2
#endif
#ifndef SKEW
#define SKEW 0
#endif
#ifndef A
#define A 4
#endif
#define GRACE (2 * HALF_GRACE)
/* Nothing later changes an outcome. */
#define LATEST (GRACE + 2 * DELAY + SKEW + A)
/* A block's capacity for one signer must equal the number of that signer's items that count. */
#define CAPACITY 1
#define QUOTA 1

/* When the item reached the gateway and the DSO, when the DSO built its block, and when that reached the gateway. */
byte heldAt;
byte atDsoAt;
byte builtAt;
byte proposedAt;
/* The number of items of the same signer before this one. */
byte earlier;
/* When a conflicting body for the same slot reached the DSO, or 0 if there is none. */
byte otherAtDsoAt;

#define LATER(i, j) ((i) > (j) -> (i) : (j))

#ifdef NO_CUT_OFF
#define IS_BEFORE_CUT_OFF true
#else
#define IS_BEFORE_CUT_OFF (heldAt <= HALF_GRACE)
#endif
#ifdef NO_A
#define IS_HELD_LONG (heldAt <= proposedAt)
#else
#define IS_HELD_LONG (heldAt + A <= LATER(proposedAt, GRACE))
#endif
#ifdef NO_QUOTA
#define IS_IN_QUOTA true
#else
#define IS_IN_QUOTA (earlier < QUOTA)
#endif
#define COUNTS (IS_BEFORE_CUT_OFF && IS_HELD_LONG && IS_IN_QUOTA)

#define HAS_ITEM (atDsoAt <= builtAt)
#define HAS_OTHER (otherAtDsoAt > 0 && otherAtDsoAt <= builtAt)
/* An honest DSO includes the item. With two bodies, it includes the one that came first, or evidence of both. */
#define IS_TAKEN (HAS_ITEM && !HAS_OTHER && earlier < CAPACITY)
#define IS_OTHER_TAKEN (HAS_OTHER && !HAS_ITEM)
#define IS_EVIDENT (HAS_ITEM && HAS_OTHER)
#ifdef NO_CONFLICT
#define IS_EXCUSED false
#elif defined(NO_EVIDENCE)
#define IS_EXCUSED IS_OTHER_TAKEN
#else
#define IS_EXCUSED (IS_OTHER_TAKEN || IS_EVIDENT)
#endif

bool staysInOffice;
bool isIncluded;

active proctype street() {
  byte choice;
  select(choice : 0 .. LATEST);
  heldAt = choice;
  /* The item reaches the DSO through the gateway at the latest, and may arrive earlier. */
  select(choice : 0 .. LATEST + DELAY);
  if
  :: choice <= heldAt + DELAY -> atDsoAt = choice
  :: else -> atDsoAt = heldAt + DELAY
  fi;
  select(choice : 0 .. CAPACITY);
  earlier = choice;
  select(choice : 0 .. GRACE + SKEW + DELAY + 1);
  otherAtDsoAt = choice;
  if
  :: /* An honest DSO. */
    select(choice : GRACE - SKEW .. GRACE + SKEW + DELAY);
    builtAt = choice;
    select(choice : builtAt .. builtAt + DELAY);
    proposedAt = choice;
    choice = 0;
    staysInOffice = (!COUNTS || IS_TAKEN || IS_EXCUSED);
#ifdef WITNESS_COUNTED
    assert(!(COUNTS && IS_TAKEN && heldAt > DELAY));
#endif
    assert(staysInOffice)
#ifndef HONEST_DSO
  :: /* A Byzantine DSO that omits the item without an excuse. */
    select(choice : 0 .. GRACE + DELAY);
    proposedAt = choice;
    choice = 0;
    isIncluded = (COUNTS || heldAt > DELAY || earlier >= QUOTA);
    assert(isIncluded)
#endif
  fi
}
