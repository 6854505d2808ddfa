/*
 * Models what the next block must contain, according to the `held` lists of COMMITs and the names in ROUND_CHANGEs.
 *
 * FAULTY of the N voters are Byzantine. Each honest voter holds some of the ITEMS items, with their bytes. QUORUM
 * voters sign, and report what they hold. Byzantine voters report anything and serve nothing. Some honest voters then
 * fail, and their items are lost with them. An item that THRESHOLD signers report is forced into the next block, unless
 * it is excused.
 *
 * Claims:
 * - canBuild: an honest DSO that reaches the remaining voters always finds a valid block.
 * - isIncluded: no valid block from any DSO lacks an item that every honest voter held. Of items that exclude each
 *   other, it does not lack all.
 *
 * The model has no time. It makes one choice for each voter, and then checks the resulting state. Voters are chosen in
 * the order of their `fate`, so that one order stands for all.
 *
 * Switches (-D):
 * - Size: N, FAULTY, QUORUM, THRESHOLD, ITEMS.
 * - Relations between items: SAME_SLOT, EXCLUSIVE, SEQUENCE, EVIDENCE.
 * - SIGNERS_LEFT lets the DSO choose the signers.
 * - LIARS_VOTE leaves fewer honest voters.
 * - CARRIED puts the bytes in the message.
 * - Other excuses: NO_EXCUSE, SLOT_EXCUSE.
 * - Deliberately false claims: WITNESS_….
 */

#ifndef N
#define N 4
#endif
#ifndef FAULTY
#define FAULTY 1
#endif
#ifndef QUORUM
#define QUORUM 3
#endif
#ifndef THRESHOLD
#define THRESHOLD 2
#endif
#ifndef ITEMS
#define ITEMS 2
#endif
#define HONEST (N - FAULTY)
#define ALL_ITEMS ((1 << ITEMS) - 1)
#define IS_IN(i, items) (((items) >> (i)) & 1)

/* How many honest voters may fail. An honest quorum remains, or with LIARS_VOTE one that needs the Byzantine voters. */
#ifdef LIARS_VOTE
#define MAX_FALLEN (N - QUORUM)
#else
#define MAX_FALLEN (N - QUORUM - FAULTY)
#endif

/* ---- Relations between items: which of them one block can contain, given the state after the last block. ---- */

#if defined(SAME_SLOT) || defined(EXCLUSIVE)
/*
 * Two bodies for one interval or sequence number, or two signers' items of which only one may apply, such as two
 * changes of the roster.
 */
#define IS_VALID(items) (!(IS_IN(0, items) && IS_IN(1, items)))
#elif defined(SEQUENCE)
/* Two consecutive items of one signer. */
#define IS_VALID(items) (!IS_IN(1, items) || IS_IN(0, items))
#elif defined(EVIDENCE)
/* Two bodies for one interval, and the evidence of them, after which neither is traded. */
#define IS_VALID(items) (IS_IN(0, items) + IS_IN(1, items) + IS_IN(2, items) <= 1)
#else
#define IS_VALID(items) true
#endif
#if defined(SAME_SLOT) || defined(EVIDENCE)
#define IS_SLOT_TAKEN(i, items) ((i) < 2 && IS_IN(1 - (i), items))
#else
#define IS_SLOT_TAKEN(i, items) false
#endif

/* Item 1 may depend on item 0, so the claims concern blocks that should contain item 0. */
#if defined(SAME_SLOT) || defined(EXCLUSIVE) || defined(EVIDENCE)
#define COVERS(items) ((items) != 0)
#else
#define COVERS(items) ((everywhere & ~(items)) == 0)
#endif

/* Why a forced item may be missing from a block of these items. */
#if defined(NO_EXCUSE)
#define IS_EXCUSED(i, items) (!IS_VALID(1 << (i)))
#elif defined(SLOT_EXCUSE)
#define IS_EXCUSED(i, items) (!IS_VALID(1 << (i)) || IS_SLOT_TAKEN(i, items))
#else
#define IS_EXCUSED(i, items) (!IS_VALID((items) | (1 << (i))))
#endif

/* ---- The choices made. ---- */

/* The number of signers that report each item. */
byte told[ITEMS];
/* The items whose bytes a remaining voter has. */
byte served;
/* The items that every honest voter held. */
byte everywhere = ALL_ITEMS;
byte signers;
byte fallen;

#define IS_FORCED(i) (told[i] >= THRESHOLD)
#ifdef CARRIED
/* A signer sends each item that it reports, so a Byzantine voter cannot report an item without its bytes. */
#define HAS_BYTES(i) (IS_IN(i, served) || told[i] > 0)
#else
#define HAS_BYTES(i) IS_IN(i, served)
#endif

/* A block of these items follows the rules. An item that is not forced is irrelevant, so a block never needs it. */
#define MET(i, items) (IS_IN(i, items) || !IS_FORCED(i) || IS_EXCUSED(i, items))
#define IS_BUILT(i, items) (!IS_IN(i, items) || HAS_BYTES(i))
#if ITEMS == 3
#define ALL_MET(items) (MET(0, items) && MET(1, items) && MET(2, items))
#define ALL_BUILT(items) (IS_BUILT(0, items) && IS_BUILT(1, items) && IS_BUILT(2, items))
#else
#define ALL_MET(items) (MET(0, items) && MET(1, items))
#define ALL_BUILT(items) (IS_BUILT(0, items) && IS_BUILT(1, items))
#endif

bool canBuild;
bool isIncluded;

inline judge() {
  canBuild = false;
  isIncluded = true;
  items = 0;
  do
  :: items <= ALL_ITEMS ->
    if
    :: IS_VALID(items) && ALL_MET(items) ->
      canBuild = canBuild || ALL_BUILT(items);
      isIncluded = isIncluded && (!IS_IN(0, everywhere) || COVERS(items))
    :: else
    fi;
    items++
  :: else -> break
  od;
  items = 0
}

/* An honest voter's `fate`: bit 0 says whether it fails, bit 1 whether it signs, and the higher bits what it holds. */
#define HOLDS(fate) ((fate) >> 2)
#define SIGNS(fate) (((fate) >> 1) & 1)
#define FALLS(fate) ((fate) & 1)
#ifdef SIGNERS_LEFT
#define MAY_SIGN(fate) (!SIGNS(fate) || !FALLS(fate))
#else
#define MAY_SIGN(fate) true
#endif
#define MAX_FATE (4 * (ALL_ITEMS + 1) - 1)

inline tell(items) {
  told[0] = told[0] + IS_IN(0, items);
  told[1] = told[1] + IS_IN(1, items);
#if ITEMS == 3
  told[2] = told[2] + IS_IN(2, items);
#endif
}

active proctype street() {
  byte fate, voter, items;
end:
  do
  :: voter < HONEST && fate < MAX_FATE -> fate++
  :: voter < HONEST && !(FALLS(fate) && fallen == MAX_FALLEN) && !(SIGNS(fate) && signers == QUORUM) &&
     MAY_SIGN(fate) -> d_step {
    printf("honest voter %d holds %d, signs %d, falls away %d\n", voter, HOLDS(fate), SIGNS(fate), FALLS(fate));
    if
    :: SIGNS(fate) -> signers++; tell(HOLDS(fate))
    :: else
    fi;
    if
    :: FALLS(fate) -> fallen++
    :: else -> served = served | HOLDS(fate)
    fi;
    everywhere = everywhere & HOLDS(fate);
    voter++;
    if
    :: voter == HONEST -> fate = 0
    :: else
    fi }
  :: voter >= HONEST && voter < N && fate < ALL_ITEMS -> fate++
  :: voter >= HONEST && voter < N && signers < QUORUM -> d_step {
    printf("liar %d signs and tells of %d\n", voter, fate);
    signers++; tell(fate); voter++ }
  :: voter >= HONEST && voter < N && fate == 0 -> voter++
  :: voter == N -> break
  od;
  fate = 0;
endUnsigned:
  signers == QUORUM;
  d_step { judge() };
#if defined(WITNESS_FORCED)
  assert(!(told[0] == THRESHOLD && told[1] == THRESHOLD && fallen == MAX_FALLEN))
#else
  assert(canBuild);
  assert(isIncluded)
#endif
}
