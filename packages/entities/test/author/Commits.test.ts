import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as LocalIds from "@rookery/store/ids/LocalIds"
import * as Drafts from "@rookery/testkit/Drafts"
import { Effect } from "effect"
import * as Commits from "../../src/author/Commits.ts"

const hooks = { onCommit: () => {}, onNotified: () => {}, onPosted: () => Effect.void }

it.live("a commit has its posts in the order of their ids, which delivery needs, and keeps each author's order", () =>
  Effect.gen(function*() {
    const write = (rows) => Effect.succeed(rows.map((post) => ({ _tag: "Published", post })))
    const commit = yield* Commits.make(write, 0, hooks)
    const given = [17, 3, 16, 17].map((machine, i) => ({
      state: {
        account: Snowflake.make(Date.UTC(2026, 0), machine, 0),
        source: { generation: () => undefined, peek: () => undefined }
      },
      requestKey: `${i}`,
      draft: Drafts.draft("Tea")
    }))
    const { proposals, results } = yield* commit(given)
    const posts = results.map(({ post }) => post)
    assert.deepStrictEqual(proposals.map(({ requestKey }) => requestKey), ["1", "2", "0", "3"])
    assert.deepStrictEqual(posts.map(({ requestKey }) => requestKey), ["1", "2", "0", "3"])
    assert.deepStrictEqual(posts.map(({ id }) => Snowflake.machineOf(id)), [0, 16, 17, 17])
    assert.isTrue(posts.every(({ id }, i) => i === 0 || id > posts[i - 1].id))
  }).pipe(Effect.provide(LocalIds.layer(0, [16, 17]))))
