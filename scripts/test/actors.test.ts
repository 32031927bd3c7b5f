import { assert, describe, it } from "@effect/vitest"
import { readFileSync } from "node:fs"
import { stateProblems } from "../src/imports/Actors.ts"
import { checkSource } from "../src/imports/Check.ts"

const sources = "packages/entities/src/"
const outsider = `${sources}polls/Outsider.ts`

describe("an actor's folder", () => {
  it("refuses an outsider, and names the file, the line and the function", () => {
    const text = `import * as S from "../session/SessionState.ts"\nS.isOnline(table, 1)\nS.connect(table, 1, "front")`
    assert.deepStrictEqual(checkSource(outsider, text), [
      `${outsider}:3: only session/ may use SessionState.connect; see the list in imports/Actors.ts`
    ])
    assert.isEmpty(checkSource(`${sources}session/Insider.ts`, text))
    assert.isNotEmpty(checkSource(`${sources}userTimeline/OtherActor.ts`, text))
    assert.isEmpty(checkSource("packages/entities/test/a.test.ts", text.replace("../", "../src/")))
  })

  it.each([
    `import { forget } from "../author/AuthorState.ts"`,
    `import { setPost as make } from "../postOwner/PostOwnerState.ts"`,
    `import { unfollow } from "@rookery/entities/userTimeline/UserTimelineState"`,
    `import * as W from "../userTimeline/ShardWindows.ts"; const { forget } = W`,
    `import * as W from "../userTimeline/ShardWindows.ts"; W["forget"](shard, 1)`,
    `export * from "../userTimeline/UserTimelineState.ts"`,
    `export { connect } from "../session/SessionState.ts"`,
    `const state = await import("../author/AuthorState.ts")`,
    `import type { AuthorActor } from "../author/AuthorState.ts"; (actor: AuthorActor) => actor.mailbox.pop()`,
    `import { type Owner } from "../postOwner/PostOwnerState.ts"; (owner: Owner) => owner.waiting.shift()`,
    `import type * as W from "../userTimeline/ShardWindows.ts"; (shard: W.ShardWindows) => shard.byNo.clear()`,
    `export type { TimelineMemory } from "../userTimeline/TimelineMemory.ts"`
  ])("refuses %s", (text) => assert.lengthOf(checkSource(outsider, text), 1))

  it.each([
    `import type { ReadonlyTimelineMemory } from "../userTimeline/TimelineMemory.ts"`,
    `import * as ShardWindows from "../userTimeline/ShardWindows.ts"; let a: ShardWindows.ReadonlyShard`,
    `import { deliverBatch } from "../userTimeline/ShardWindows.ts"`
  ])("accepts %s", (text) => assert.isEmpty(checkSource(outsider, text)))
})

describe("the fields of an actor's state", () => {
  it.each([
    ["author/AuthorState.ts", "state.backlog++", "backlog"],
    ["postOwner/PostOwnerState.ts", "owner.copy = undefined", "copy"],
    ["userTimeline/UserTimelineState.ts", "shard.byNo.get(1)!.dirty ||= true", "dirty"]
  ])("are assigned only in %s", (file, text, field) => {
    const path = sources + file
    const state = { path, text: readFileSync(new URL(`../../${path}`, import.meta.url), "utf8") }
    assert.deepStrictEqual(stateProblems([state, { path: outsider, text }]), [
      `${outsider}:1: only ${path} may assign ${field}`
    ])
    assert.isEmpty(stateProblems([state, { path: outsider, text: `interface Own { ${field}: any }\n${text}` }]))
  })
})
