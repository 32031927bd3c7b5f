import { assert, it } from "@effect/vitest"
import { globSync, readFileSync } from "node:fs"
import { join } from "node:path"

const root = join(import.meta.dirname, "../src")
const sources = globSync("**/*.ts", { cwd: root }).map((path) =>
  [path, readFileSync(join(root, path), "utf8")] as const
)
const having = (texts) =>
  sources.filter(([, source]) => texts.some((text) => source.includes(text))).map(([path]) => path)

it("only a person's Session connects and disconnects them", () => {
  assert.deepStrictEqual(having(["SessionState.connect(", "SessionState.disconnect("]), ["streaming/SessionLive.ts"])
  assert.deepStrictEqual(having(["frontsOf.set(", "frontsOf.delete(", "frontsOf as "]), ["streaming/SessionState.ts"])
})

it("only the module of UserTimeline changes home timelines", () => {
  const changes = ["make", "deliver", "mergeLoaded", "follow", "unfollow", "hide", "unhide"]
  const fields = ["followVersion", "followVersionMin", "followees", "hiddenUntil", "lastReadAt", "loading", "window"]
  const found = having([
    ...changes.map((name) => `ResidentWindow.${name}(`),
    ...fields.map((name) => `resident.${name} = `),
    ...["insert", "remove", "raiseFloor"].map((name) => `TimelineWindow.${name}(resident.`),
    ...["set", "delete", "clear"].map((name) => `shard.byNo.${name}(`)
  ])
  assert.isNotEmpty(found)
  assert.deepStrictEqual(found.filter((path) => !path.startsWith("timelines/memory/")), [])
})
