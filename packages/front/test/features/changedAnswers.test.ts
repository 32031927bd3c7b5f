/**
 * Tests the answer of every route that changes a post, when the post cannot be read again afterwards. It shows the post
 * as the request read it before.
 */
import { assert, describe, it } from "@effect/vitest"
import { LocalNo } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import * as SavedPostRoutes from "../../src/features/posts/SavedPostRoutes.ts"
import * as StatusActionRoutes from "../../src/features/posts/StatusActionRoutes.ts"
import type { Request } from "../../src/http/Route.ts"
import { announced, readerOf, remotePostFixture, repost, rowOf, target } from "../fixtures/RemotePost.ts"

/** A front that can no longer reach the post's owner after any write. */
const makeDeps = Effect.map(remotePostFixture, ({ hydration, lose }) => {
  const reader = readerOf(hydration)
  const committed = <A>(answer: A) => () => Effect.as(lose, answer)
  return {
    hydration,
    reader,
    blocksAndMutes: { of: () => Effect.succeed(new Map()), drop: () => {} },
    interactions: { drop: () => {}, barrier: Effect.succeed(true) },
    authorPages: { drop: () => {} },
    listCache: { posted: () => {} },
    bus: { publish: () => Effect.void, ping: Effect.void },
    posts: { repostBy: () => Effect.succeed(repost.id) },
    calls: { like: committed({ post: announced }), publish: committed(repost), remove: committed(undefined) },
    savedPosts: { setBookmark: committed(true), setPin: committed("Done"), setConversationMuted: committed(true) }
  } as never
})

const actions = [
  "favourite",
  "unfavourite",
  "reblog",
  "unreblog",
  "bookmark",
  "unbookmark",
  "pin",
  "unpin",
  "mute",
  "unmute"
]

describe.each(actions)(
  "POST /api/v1/statuses/:id/%s, if the post's owner becomes unreachable during the request,",
  (action) => {
    it.effect("shows the post as it was", () =>
      Effect.gen(function*() {
        const deps = yield* makeDeps
        const route = [...StatusActionRoutes.routes(deps), ...SavedPostRoutes.routes(deps)].find(({ pattern }) =>
          pattern === `/api/v1/statuses/:id/${action}`
        )!
        // People can pin only their own posts.
        const me = action.endsWith("pin") ? { ...rowOf(target.authorNo), id: target.author } : rowOf(LocalNo.make(3))
        const request = { params: [String(target.id)], fields: {}, identity: { account: me } } as unknown as Request
        const { body, status } = yield* route.handle(request)
        const shown = JSON.parse(Buffer.from(body).toString())
        assert.strictEqual(status, 200)
        assert.strictEqual(action === "reblog" ? shown.reblog.id : shown.id, String(target.id))
        assert.include((action === "reblog" ? shown.reblog : shown).content, target.text)
      }))
  }
)
