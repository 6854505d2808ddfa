/**
 * Node preloads this file into an agent. It counts the different blocks that the agent reads from LevelDB, so that a
 * benchmark need not rely on the program's own count. It prints the count on SIGWINCH.
 * @source agent/adapters/store/keySpace.ts: the key of a block begins with 0x10
 */
const { createRequire } = require("node:module");

const { ClassicLevel } = createRequire(process.argv[1])("classic-level");
const blocks = new Set();

function note(key) {
  if (key[0] === 0x10) blocks.add(Buffer.from(key).toString("hex"));
}

function watch(name, onCall) {
  const original = ClassicLevel.prototype[name];
  ClassicLevel.prototype[name] = function (...given) {
    return onCall(given, original.apply(this, given));
  };
}

for (const name of ["_get", "_getSync", "_getMany"])
  watch(name, ([keys], answer) => {
    for (const key of name === "_getMany" ? keys : [keys]) note(key);
    return answer;
  });

watch("_iterator", ([options], iterator) => {
  if (options.values === false) return iterator;
  for (const name of ["_next", "_nextv"]) {
    const original = iterator[name].bind(iterator);
    iterator[name] = async (...given) => {
      const answer = await original(...given);
      for (const entry of name === "_next" ? [answer] : answer) if (entry) note(entry[0]);
      return answer;
    };
  }
  return iterator;
});

process.on("SIGWINCH", () => console.log(JSON.stringify({ event: "blocks.read", blocks: blocks.size })));
