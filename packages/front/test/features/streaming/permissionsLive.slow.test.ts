/** Tests which new posts each person gets live, as a table of visibilities and relations to the author. */
import { assert, describe, it } from "@effect/vitest"
import { visibilities, type Visibility } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import { eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import { makeFixture, relations, type RelationsFixture, type Status, tokenOf } from "../../fixtures/RelationsFixture.ts"
import { computeTrends, limits } from "../../fixtures/SearchAndTrends.ts"
import * as Streams from "../../fixtures/Streams.ts"

/**
 * Each cell has a letter for each path that shows the post, and - for each path that does not. The paths: everybody's
 * timeline, trends, the person's stream (`user`), the public stream (`public`), the resumable stream, and
 * notifications, which followers have turned on.
 */
const table = {
  self: { public: "etspr-", unlisted: "--s-r-", private: "--s-r-", direct: "--s-r-" },
  follower: { public: "etsprn", unlisted: "--s-rn", private: "--s-rn", direct: "------" },
  stranger: { public: "et-p--", unlisted: "------", private: "------", direct: "------" },
  named: { public: "et-p-n", unlisted: "-----n", private: "-----n", direct: "-----n" },
  blocked: { public: "------", unlisted: "------", private: "------", direct: "------" },
  blocking: { public: "------", unlisted: "------", private: "------", direct: "------" },
  muting: { public: "------", unlisted: "------", private: "------", direct: "------" },
  anonymous: { public: "et----", unlisted: "------", private: "------", direct: "------" }
} as const

const nothing = Object.fromEntries(visibilities.map((visibility) => [visibility, "------"]))

interface Listening {
  readonly viewer: Someone | undefined
  readonly user: Streams.Reader | undefined
  readonly everybody: Streams.Reader | undefined
  readonly resumable: Streams.Reader | undefined
}

const deaf = { user: undefined, everybody: undefined, resumable: undefined }

const listen = ({ client: { base } }: RelationsFixture, viewer: Someone | undefined) =>
  viewer === undefined ? Effect.succeed({ viewer, ...deaf }) : Effect.gen(function*() {
    const { token } = viewer
    const listening: Listening = {
      viewer,
      user: yield* Streams.socket(base, "/api/v1/streaming?stream=user", { token }),
      everybody: yield* Streams.socket(base, "/api/v1/streaming?stream=public", { token }),
      resumable: yield* Streams.serverSent(base, "/api/x/stream", token)
    }
    // After its first line, the stream misses nothing.
    yield* eventually(Effect.sync(() => listening.resumable!.ended.lastId), (id) => id !== undefined)
    return listening
  })

const received = (reader: Streams.Reader | undefined): ReadonlyArray<string> =>
  reader === undefined ? [] : Streams.updatesAfter(reader, "")

/** Publishes one post of each visibility. Two people like the posts that they can see. */
const publish = ({ author, client, viewers }: RelationsFixture) =>
  Effect.gen(function*() {
    const posts: Partial<Record<Visibility, string>> = {}
    for (const visibility of visibilities) {
      const { id } = yield* client.post(author, `for @nan to ${visibility}`, { visibility })
      posts[visibility] = id
      if (visibility === "private" || visibility === "direct") continue
      for (const by of [viewers.stranger, viewers.follower]) {
        yield* client.ok("POST", `/api/v1/statuses/${id}/favourite`, { token: by.token })
      }
    }
    yield* computeTrends
    return posts as Record<Visibility, string>
  })

type Row = Readonly<Record<Visibility, string>>

/** Returns what one person has seen so far, as a row of the table. */
const rowOf = ({ client }: RelationsFixture, posts: Row, { everybody, resumable, user, viewer }: Listening) =>
  Effect.gen(function*() {
    const get = (path: string) => client.ok("GET", path, tokenOf(viewer))
    const ids = (list: ReadonlyArray<Status>) => list.map(({ id }) => id)
    const notifications: ReadonlyArray<{ status: Status | null }> = viewer === undefined
      ? []
      : yield* get("/api/v1/notifications?types[]=mention&types[]=status&limit=80")
    const shown = {
      e: ids(yield* get("/api/v1/timelines/public?limit=40")),
      t: ids(yield* get("/api/v1/trends/statuses?limit=40")),
      s: received(user),
      p: received(everybody),
      r: received(resumable),
      n: notifications.flatMap(({ status }) => status === null ? [] : [status.id])
    }
    const cell = (id: string) => Object.entries(shown).map(([letter, all]) => all.includes(id) ? letter : "-").join("")
    return Object.fromEntries(visibilities.map((visibility) => [visibility, cell(posts[visibility])]))
  })

/** Returns the table for all people. Waits until the last post, which everybody may see, has reached all streams. */
const rowsOf = (fixture: RelationsFixture, posts: Row, all: Readonly<Record<string, Listening>>) =>
  Effect.gen(function*() {
    const { id: last } = yield* fixture.client.post(fixture.rep, "good night")
    for (const { everybody, resumable, user } of Object.values(all)) {
      for (const reader of [everybody, resumable, user]) {
        if (reader !== undefined) yield* eventually(Effect.sync(() => received(reader)), (ids) => ids.includes(last))
      }
    }
    return yield* Effect.all(
      Object.fromEntries(
        Object.entries(all).map(([relation, listening]) => [relation, rowOf(fixture, posts, listening)])
      )
    )
  })

const others = relations.filter((one) => one !== "self")

describe("new posts", () => {
  it.live(
    "reach people as in the table, and nobody while the author is suspended",
    () =>
      withFront((client) =>
        Effect.scoped(Effect.gen(function*() {
          const fixture = yield* makeFixture(client)
          const { author, viewers } = fixture
          const moderator = yield* Moderators.make(client)
          for (const viewer of [viewers.follower, viewers.muting]) {
            yield* client.ok("POST", `/api/v1/accounts/${author.id}/follow`, {
              token: viewer.token,
              json: { notify: true }
            })
          }
          const all = yield* Effect.all(
            Object.fromEntries(relations.map((relation) => [relation, listen(fixture, viewers[relation])]))
          )
          const from = viewers.follower
          const cursor = all["follower"]!.resumable!.ended.lastId!
          const posts = yield* publish(fixture)
          yield* eventually(rowsOf(fixture, posts, all), (rows) => JSON.stringify(rows) === JSON.stringify(table))
          yield* moderator.suspend(author)
          // A suspended person's own stream closes too.
          assert.strictEqual((yield* Streams.ended(all["self"]!.user!)).code, 1008)
          const resumed = yield* Streams.serverSent(client.base, `/api/x/stream?cursor=${cursor}`, from.token)
          const afterwards = Object.fromEntries(
            others.map((relation) => [relation, { ...deaf, viewer: viewers[relation] }])
          )
          const rows = yield* rowsOf(fixture, posts, {
            ...afterwards,
            follower: { ...deaf, viewer: from, resumable: resumed }
          })
          assert.deepStrictEqual(rows, Object.fromEntries(others.map((relation) => [relation, nothing])))
          yield* moderator.unsuspend(author)
          const again = yield* Streams.serverSent(client.base, `/api/x/stream?cursor=${cursor}`, from.token)
          const back = { ...all["follower"]!, resumable: again }
          yield* eventually(
            rowOf(fixture, posts, back),
            (row) => JSON.stringify(row) === JSON.stringify(table.follower)
          )
        })), { limits }),
    { timeout: 120_000 }
  )
})
