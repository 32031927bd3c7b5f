/** The check of imports finds calls and assignments. This finds changes inside the containers of a state. */
import { assert, it } from "@effect/vitest"
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"

const root = join(import.meta.dirname, "../src")
const sources = globSync("**/*.ts", { cwd: root }).map((path) =>
  [path, readFileSync(join(root, path), "utf8")] as const
)
const having = (texts) =>
  sources.filter(([, source]) => texts.some((text) => source.includes(text))).map(([path]) => path).sort()
const calls = (object, methods) => methods.map((method) => `${object}.${method}(`)
const ofArrays = ["push", "pop", "shift", "unshift", "splice"]

it("only a person's Session connects and disconnects them", () => {
  assert.deepStrictEqual(having(calls("SessionState", ["connect", "disconnect"])), ["session/SessionLive.ts"])
  assert.deepStrictEqual(having([...calls("frontsOf", ["set", "delete"]), "frontsOf as "]), ["session/SessionState.ts"])
})

it("only UserTimeline changes home timelines", () => {
  const changes = ["insert", "remove", "removeAuthor", "raiseFloor", "clear", "release"]
  assert.deepStrictEqual(having(calls("TimelineWindow", changes).map((call) => `${call}resident.`)), [
    "userTimeline/UserTimelineState.ts"
  ])
  assert.deepStrictEqual(having(calls("shard.byNo", ["set", "delete", "clear"])), ["userTimeline/ShardWindows.ts"])
})

it("only an Author and a PostOwner change their queues", () => {
  assert.deepStrictEqual(having(calls("mailbox", ofArrays)), ["author/AuthorState.ts"])
  assert.deepStrictEqual(having(calls("owner.waiting", ofArrays)), ["postOwner/PostOwnerState.ts"])
})
