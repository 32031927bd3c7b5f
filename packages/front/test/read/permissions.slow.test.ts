/** Tests who sees which posts on which path, as a table. */
import { assert, describe, it } from "@effect/vitest"
import { visibilities } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import { type Someone, withFront } from "../fixtures/FrontFixture.ts"
import * as Moderators from "../fixtures/Moderators.ts"
import {
  act,
  makeFixture,
  relations,
  type RelationsFixture,
  type Status,
  tokenOf
} from "../fixtures/RelationsFixture.ts"
import { index, limits } from "../fixtures/SearchAndTrends.ts"

/**
 * Each cell has a letter for each path that shows the post, and - for each path that does not. `r` reads the post, `b`
 * a batch of posts. `p` is the author's profile, `c` a thread with the post as a reply. `h` is the home timeline. `w`
 * is somebody else's repost in the home timeline, which is hidden if the post itself is there. `x` is the batch for
 * shared caches, `g` the timeline of its tag. `k` are the viewer's bookmarks, if they could make one. `s` is search.
 */
const table = {
  self: { public: "rbpch-xgks", unlisted: "rbpch-x-ks", private: "rbpch-x-ks", direct: "rb-ch-x-ks" },
  follower: { public: "rbpch-xgks", unlisted: "rbpch-x-ks", private: "rbpch-x-ks", direct: "----------" },
  stranger: { public: "rbpc-wxgks", unlisted: "rbpc-wx-k-", private: "----------", direct: "----------" },
  named: { public: "rbpc-wxgks", unlisted: "rbpc-wx-ks", private: "rbpc--x-ks", direct: "rb-c--x-ks" },
  blocked: { public: "----------", unlisted: "----------", private: "----------", direct: "----------" },
  blocking: { public: "----------", unlisted: "----------", private: "----------", direct: "----------" },
  muting: { public: "rbp---x-k-", unlisted: "rbp---x-k-", private: "rbp---x-k-", direct: "----------" },
  anonymous: { public: "rbpc--xg--", unlisted: "rbpc--x---", private: "----------", direct: "----------" }
} as const

/** Returns the ids that a viewer sees on each path. */
const seenBy = ({ author, client, posts, root }: RelationsFixture, viewer: Someone | undefined) =>
  Effect.gen(function*() {
    const auth = tokenOf(viewer)
    const ids = (list: ReadonlyArray<Status>) => new Set(list.map((status) => status.id))
    const list = (path: string) => client.ok("GET", path, auth)
    const all = visibilities.map((visibility) => `id[]=${posts[visibility]}`).join("&")
    const batch = ids(yield* list(`/api/v1/statuses?${all}`))
    const profile = yield* client.call("GET", `/api/v1/accounts/${author.id}/statuses`, auth)
    const context = yield* client.call("GET", `/api/v1/statuses/${root}/context`, auth)
    const home: ReadonlyArray<Status> = viewer === undefined ? [] : yield* list("/api/v1/timelines/home?limit=40")
    const read = new Set<string>()
    for (const id of Object.values(posts)) {
      const { status } = yield* client.call("GET", `/api/v1/statuses/${id}`, auth)
      if (status === 200) read.add(id)
      // Lists about a post are hidden like the post itself.
      for (const about of ["context", "history", "favourited_by", "reblogged_by"]) {
        const reply = yield* client.call("GET", `/api/v1/statuses/${id}/${about}`, auth)
        assert.strictEqual(reply.status, status, `${about} of ${id}`)
      }
    }
    return {
      r: read,
      b: batch,
      p: ids(profile.status === 200 ? profile.body : []),
      c: ids(context.status === 200 ? context.body.descendants : []),
      h: ids(home),
      w: new Set(home.flatMap((status) => status.reblog === null ? [] : [status.reblog.id])),
      x: ids(yield* list(`/api/x/posts?ids=${Object.values(posts).join(",")}`)),
      g: ids(yield* list("/api/v1/timelines/tag/table?limit=40")),
      k: ids(viewer === undefined ? [] : yield* list("/api/v1/bookmarks?limit=40")),
      s: ids((yield* list("/api/v2/search?type=statuses&q=kiwi")).statuses)
    }
  })

const rowOf = (fixture: RelationsFixture, viewer: Someone | undefined) =>
  Effect.map(seenBy(fixture, viewer), (seen) =>
    Object.fromEntries(visibilities.map((visibility) => [
      visibility,
      Object.entries(seen).map(([letter, ids]) => ids.has(fixture.posts[visibility]) ? letter : "-").join("")
    ])))

const rowsOf = (fixture: RelationsFixture) =>
  Effect.map(
    Effect.forEach(
      relations,
      (relation) => Effect.map(rowOf(fixture, fixture.viewers[relation]), (row) => [relation, row] as const)
    ),
    (rows) => Object.fromEntries(rows)
  )

const nothing = Object.fromEntries(visibilities.map((visibility) => [visibility, "----------"]))

const others = relations.filter((one) => one !== "self")

describe("permissions", () => {
  it.live(
    "match the table for each visibility, relation and path, also after a suspension; nothing remains of posts that a moderator deletes",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const fixture = yield* makeFixture(client)
          const { author, posts, viewers } = fixture
          const moderator = yield* Moderators.make(client)
          yield* index
          assert.deepStrictEqual(yield* rowsOf(fixture), table)
          yield* moderator.suspend(author)
          for (const relation of others) {
            assert.deepStrictEqual(yield* rowOf(fixture, viewers[relation]), nothing, relation)
          }
          const refused = yield* client.call("GET", "/api/v1/timelines/home", { token: author.token })
          assert.deepStrictEqual([refused.status, refused.body], [403, { error: "Your login is currently disabled" }])
          yield* moderator.unsuspend(author)
          assert.deepStrictEqual(yield* rowsOf(fixture), table)
          for (const id of Object.values(posts)) {
            yield* client.ok("DELETE", `/api/x/admin/posts/${id}`, { token: moderator.token })
          }
          for (const relation of relations) {
            assert.deepStrictEqual(yield* rowOf(fixture, viewers[relation]), nothing, relation)
          }
        }), { limits }),
    { timeout: 120_000 }
  )

  it.live("do not let people like, answer or repost posts across a block, or posts that they may not see", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { author, posts, viewers } = yield* makeFixture(client)
        const attempts = (viewer: Someone, id: string) =>
          Effect.gen(function*() {
            const call = (path: string, json: object = {}) =>
              Effect.map(client.call("POST", path, { token: viewer.token, json }), (reply) => reply.status)
            return [
              yield* call(`/api/v1/statuses/${id}/favourite`),
              yield* call(`/api/v1/statuses/${id}/reblog`),
              yield* call("/api/v1/statuses", { status: "but", in_reply_to_id: id, visibility: "public" })
            ]
          })
        for (const relation of ["blocked", "blocking"] as const) {
          assert.deepStrictEqual(yield* attempts(viewers[relation], posts.public), [404, 404, 404], relation)
        }
        assert.deepStrictEqual(yield* attempts(viewers.stranger, posts.private), [404, 404, 404])
        assert.deepStrictEqual(yield* attempts(viewers.follower, posts.private), [200, 403, 200])
        const seen = yield* client.ok("GET", `/api/v1/statuses/${posts.public}`, { token: author.token })
        assert.deepStrictEqual([seen.favourites_count, seen.reblogs_count, seen.replies_count], [0, 1, 0])
      })
    ))

  it.live("let people undo likes, reposts, bookmarks and mutes of posts that they may not see any more", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const deeds = { favourite: "favourited", reblog: "reblogged", bookmark: "bookmarked", mute: "muted" } as const
        const [ann, bea, bob, fay] = yield* Effect.forEach(["ann", "bea", "bob", "fay"], (name) => client.signUp(name))
        const [open, closed] = [
          yield* client.post(ann!, "an open #secret"),
          yield* client.post(ann!, "a closed #secret", { visibility: "private" })
        ]
        const counts = (id: string) =>
          Effect.map(
            client.ok("GET", `/api/v1/statuses/${id}`, { token: ann!.token }),
            (post) => [post.favourites_count, post.reblogs_count]
          )
        const cases = [
          {
            viewer: bea!,
            id: open.id,
            verbs: ["favourite", "reblog", "bookmark", "mute"],
            lose: act(client, ann!, bea!, "block")
          },
          {
            viewer: bob!,
            id: open.id,
            verbs: ["favourite", "reblog", "bookmark", "mute"],
            lose: act(client, bob!, ann!, "block")
          },
          {
            viewer: fay!,
            id: closed.id,
            verbs: ["favourite", "bookmark", "mute"],
            lose: act(client, fay!, ann!, "unfollow")
          }
        ] as const
        for (const { id, lose, verbs, viewer } of cases) {
          const call = (verb: string) => client.call("POST", `/api/v1/statuses/${id}/${verb}`, { token: viewer.token })
          yield* act(client, viewer, ann!, "follow")
          for (const verb of verbs) assert.strictEqual((yield* call(verb)).status, 200, verb)
          assert.deepStrictEqual(yield* counts(id), [1, verbs.length === 4 ? 1 : 0])
          yield* lose
          assert.strictEqual((yield* client.call("GET", `/api/v1/statuses/${id}`, { token: viewer.token })).status, 404)
          for (const verb of verbs) {
            assert.strictEqual((yield* call(verb)).status, 404, `${verb} needs permission`)
            const { body, status, text } = yield* call(`un${verb}`)
            assert.deepStrictEqual([status, body.id, body[deeds[verb]]], [200, id, false], `un${verb}`)
            assert.notInclude(text, "secret", "the answer has no content")
            assert.strictEqual((yield* call(`un${verb}`)).status, 404, `un${verb} again`)
          }
          assert.deepStrictEqual(yield* counts(id), [0, 0])
        }
      })
    ))

  it.live("hide blocked, blocking and muted people in lists of people", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const fixture = yield* makeFixture(client)
        const { author, posts, viewers } = fixture
        const { follower } = viewers
        // Some of these people blocked or muted each other. Each list contains only people whom its reader may see.
        yield* client.ok("POST", `/api/v1/statuses/${posts.public}/favourite`, { token: viewers.stranger.token })
        yield* act(client, follower, viewers.stranger, "follow")
        yield* act(client, viewers.muting, viewers.stranger, "mute")
        const names = (viewer: Someone | undefined, path: string) =>
          Effect.map(
            client.ok("GET", path, tokenOf(viewer)),
            (list: ReadonlyArray<{ username: string }>) => list.map((one) => one.username)
          )
        const likers = `/api/v1/statuses/${posts.public}/favourited_by`
        assert.deepStrictEqual(yield* names(follower, likers), ["sam"])
        assert.deepStrictEqual(yield* names(viewers.muting, likers), [])
        yield* act(client, viewers.stranger, follower, "block")
        assert.deepStrictEqual(yield* names(follower, likers), [])
        assert.deepStrictEqual(yield* names(undefined, `/api/v1/accounts/${author.id}/followers`), ["moe", "fay"])
        assert.deepStrictEqual(yield* names(viewers.blocked, `/api/v1/accounts/${author.id}/followers`), [])
      })
    ))
})
