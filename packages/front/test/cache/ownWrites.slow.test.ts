/** Writes on one front, and reads on another that has the old state in its caches (I3, I6). */
import { assert, describe, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import * as BusOutages from "@rookery/cluster/dependencies/BusOutages"
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { FilterStore } from "@rookery/store/filters/FilterStore"
import { ListStore } from "@rookery/store/lists/ListStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { Effect, Exit } from "effect"
import { SqlClient } from "effect/sql"
import * as Invalidations from "../../src/cache/Invalidations.ts"
import * as Apps from "../fixtures/Apps.ts"
import * as Buses from "../fixtures/Buses.ts"
import { counterOf } from "../fixtures/CounterOf.ts"
import { type Client, eventually, type Reply, withFronts } from "../fixtures/FrontFixture.ts"
import * as Groups from "../fixtures/Groups.ts"
import * as Moderators from "../fixtures/Moderators.ts"
import * as Staff from "../fixtures/Staff.ts"
import * as Streams from "../fixtures/Streams.ts"

/** Each write has its own person and post, so that no other write invalidates them. */
const sceneOf = Effect.fnUntraced(function*(writer: Client, reader: Client, name: string) {
  const me = yield* writer.signUp(name)
  const { id } = yield* writer.post(me, "old")
  return {
    writer,
    name,
    me,
    id: PostId.make(BigInt(id)),
    status: `/api/v1/statuses/${id}`,
    send: (method: string, path: string, json?: object) => writer.ok(method, path, { token: me.token, json }),
    shows: (path: string, isNew: (reply: Reply) => boolean, token = me.token) =>
      Effect.map(reader.call("GET", path, { token }), isNew)
  }
})

type Scene = Effect.Success<ReturnType<typeof sceneOf>>

const interaction = (action: string, field: string) => ({ send, shows, status }: Scene) =>
  Effect.succeed({ write: send("POST", `${status}/${action}`), isShown: shows(status, ({ body }) => body[field]) })

const hiding = (action: string) =>
  Effect.fnUntraced(function*({ name, send, shows, writer }: Scene) {
    const [author, friend] = yield* Effect.forEach([`${name}_a`, `${name}_f`], writer.signUp)
    const { id } = yield* writer.post(author!, "reposted")
    yield* writer.ok("POST", `/api/v1/statuses/${id}/reblog`, { token: friend!.token })
    yield* send("POST", `/api/v1/accounts/${friend!.id}/follow`)
    return {
      write: send("POST", `/api/v1/accounts/${author!.id}/${action}`),
      isShown: shows("/api/v1/timelines/home", ({ body }) => body.every((one) => one.reblog === null))
    }
  })

const writes = {
  like: interaction("favourite", "favourited"),
  repost: interaction("reblog", "reblogged"),
  bookmark: interaction("bookmark", "bookmarked"),
  block: hiding("block"),
  mute: hiding("mute"),
  post: ({ me, shows, writer }: Scene) =>
    Effect.succeed({
      write: writer.post(me, "new"),
      isShown: shows(`/api/v1/accounts/${me.id}/statuses`, ({ body }) => body.length === 2)
    }),
  firstReply: ({ id, send, shows, status }: Scene) =>
    Effect.succeed({
      write: send("POST", "/api/v1/statuses", { status: "aside", in_reply_to_id: String(id), visibility: "direct" }),
      isShown: shows(`${status}/context`, ({ body }) => body.descendants.length === 1)
    }),
  marker: ({ send, shows }: Scene) =>
    Effect.succeed({
      write: send("POST", "/api/v1/markers", { home: { last_read_id: "7" } }),
      isShown: shows("/api/v1/markers?timeline[]=home", ({ body }) => body.home?.last_read_id === "7")
    }),
  edit: ({ send, shows, status }: Scene) =>
    Effect.succeed({
      write: send("PUT", status, { status: "new" }),
      isShown: shows(status, ({ body }) => body.content.includes("new"))
    }),
  deletion: ({ send, shows, status }: Scene) =>
    Effect.succeed({ write: send("DELETE", status), isShown: shows(status, (reply) => reply.status === 404) }),
  filter: Effect.fnUntraced(function*({ name, send, shows, writer }: Scene) {
    const { id } = yield* writer.post(yield* writer.signUp(`${name}_a`), "cats")
    const filter = { title: "pets", context: ["home", "thread"], keywords_attributes: [{ keyword: "cats" }] }
    return {
      write: send("POST", "/api/v2/filters", filter),
      isShown: shows(`/api/v1/statuses/${id}`, ({ body }) => body.filtered?.length > 0)
    }
  }),
  revocation: Effect.fnUntraced(function*({ name, shows, status, writer }: Scene) {
    const { client_id, client_secret } = yield* writer.register()
    const login = { grant_type: "password", username: `${name}@rookery.example`, password: "correct horse" }
    const { access_token: token } = yield* writer.ok("POST", "/oauth/token", {
      json: { client_id, client_secret, ...login }
    })
    return {
      write: writer.ok("POST", "/oauth/revoke", { json: { client_id, client_secret, token } }),
      isShown: shows(status, (reply) => reply.status === 401, token)
    }
  }),
  suspension: ({ me, shows, writer }: Scene) =>
    Effect.map(Moderators.make(writer), (moderator) => ({
      write: moderator.suspend(me),
      isShown: shows("/api/v1/bookmarks", (reply) => reply.status === 403)
    })),
  removal: Effect.fnUntraced(function*({ me, name, shows, writer }: Scene) {
    const owner = yield* writer.signUp(`${name}_o`)
    const group = yield* Groups.make(writer, owner, "club")
    yield* group.add(me)
    const { id } = yield* writer.post(owner, "secret", { group_id: group.id })
    return {
      write: group.ok(owner, "DELETE", `/members/${me.id}`),
      isShown: shows(`/api/v1/statuses/${id}`, (reply) => reply.status === 404)
    }
  })
}

/** The outbox repeats invalidations, which would hide a missing one. */
const outboxEmpty = SqlClient.SqlClient.use((sql) => eventually(sql`SELECT FROM outbox`, (rows) => rows.length === 0))

const prepare = (writer: Client, reader: Client) =>
  Effect.forEach(Object.entries(writes), ([name, make]) =>
    Effect.gen(function*() {
      return { name, ...yield* make(yield* sceneOf(writer, reader, `of_${name}`)) }
    }), { concurrency: 4 }).pipe(Effect.tap(outboxEmpty))

const overNats = (use) =>
  Effect.flatMap(
    Buses.make,
    (buses) => withFronts(2, ([writer, reader]) => use(writer, reader, buses), { busOf: buses.busOf })
  )

/** Leaves room for a busy machine, and is below the 15 s after which the shortest-lived caches reload anyway. */
const staleMillisMax = 10_000

/** The links are those of the runner, the writing front and the reading front. */
type Faults = Record<string, (links: ReadonlyArray<Buses.Link>) => void>

const delays: Faults = {
  "messages reach the reader late": (links) => links[2]!.delay("back"),
  "the writers' messages reach the bus late": (links) => links.slice(0, 2).forEach((link) => link.delay("forth"))
}

const outages: Faults = {
  "the bus is down": (links) => links.forEach((link) => link.close()),
  "only the runner's connection hangs": (links) => links[0]!.hang(),
  "only the writing front is disconnected": (links) => links[1]!.close(),
  "only the reading front's connection hangs": (links) => links[2]!.hang()
}

describe("another front shows each write", () => {
  for (const [when, begin] of Object.entries(delays)) {
    it.live(`at once if ${when}`, () =>
      overNats(Effect.fnUntraced(function*(writer, reader, { links, wasSlowSince }) {
        const rows = yield* prepare(writer, reader)
        begin(links)
        const stale: Array<string> = []
        for (const { isShown, name, write } of rows) {
          assert.isFalse(yield* isShown, name)
          const began = Date.now()
          yield* write
          if (!(yield* isShown) && !wasSlowSince(began)) stale.push(name)
          yield* eventually(isShown, Boolean, staleMillisMax)
        }
        assert.strictEqual(stale.join(), "")
      })))
  }

  for (const [when, begin] of Object.entries(outages)) {
    it.live(`within seconds if ${when}`, () =>
      overNats(Effect.fnUntraced(function*(writer, reader, { links }) {
        const rows = yield* prepare(writer, reader)
        for (const { isShown, name } of rows) assert.isFalse(yield* isShown, name)
        begin(links)
        const stale = yield* Effect.filter(rows, ({ isShown, write }) => {
          const shown = eventually(Effect.delay(isShown, 100), Boolean, staleMillisMax)
          return Effect.andThen(write, Effect.map(Effect.exit(shown), Exit.isFailure))
        }, { concurrency: "unbounded" })
        assert.strictEqual(stale.map(({ name }) => name).join(), "")
      })))
  }
})

const operations = (name: string) => counterOf(`rookery_postgres_operations_total{operation="${name}"}`)

describe("a long outage of the bus", () => {
  it.live("costs a crowd one load of a post in each period, and no report without a write", () =>
    overNats(Effect.fnUntraced(function*(writer, reader, { links }) {
      const { shows, status } = yield* sceneOf(writer, reader, "ann")
      const crowd = Effect.replicateEffect(shows(status, (reply) => reply.status === 200), 10, { concurrency: 10 })
      yield* Effect.andThen(outboxEmpty, crowd)
      const misses = () => operations("PostStore.byIds")
      const [began, before, reports] = [Date.now(), misses(), operations("LostInvalidations.report")]
      links[2].close()
      assert.notInclude(yield* eventually(crowd, () => misses() - before >= 3), false)
      assert.isAtMost(misses() - before, 2 + (Date.now() - began) / BusOutages.expiryMillis)
      assert.strictEqual(operations("LostInvalidations.report"), reports)
    })))

  it.live("does not keep the stream of a suspended person open", () =>
    overNats(Effect.fnUntraced(function*(writer, reader, { links }) {
      const [ann, moderator] = [yield* writer.signUp("ann"), yield* Moderators.make(writer)]
      const stream = yield* Streams.socket(reader.base, "/api/v1/streaming?stream=public", { token: ann.token })
      for (const link of links) link.close()
      yield* moderator.suspend(ann)
      yield* eventually(Effect.sync(() => stream.ended.isOver), Boolean, staleMillisMax)
    })))
})

it.live("a repeated write sends the invalidation that its first attempt did not", () =>
  withFronts(2, ([writer, reader]) =>
    Effect.gen(function*() {
      const [posts, sql] = [yield* PostStore, yield* SqlClient.SqlClient]
      const stale: Array<string> = []
      /** `commit` is the first attempt. Its outbox rows are removed, so that only the repeat can invalidate. */
      const check = Effect.fnUntraced(function*(name: string, commit, { isShown, write }) {
        yield* Effect.andThen(outboxEmpty, isShown)
        yield* sql.withTransaction(Effect.andThen(commit, sql`DELETE FROM outbox`))
        assert.isFalse(yield* isShown, name)
        yield* write
        if (!(yield* isShown)) stale.push(name)
        yield* Invalidations.announce({ bus: yield* Bus }, { _tag: "PostChanged", postIds: [String(id)] })
      })
      const scene = yield* sceneOf(writer!, reader!, "ann")
      const { id, me, send, shows, status } = scene
      const author = AccountId.make(BigInt(me.id))
      const { language, version } = (yield* posts.byIds([id]))[0]!
      const content = { text: "new", spoiler: "", sensitive: false, language }
      yield* check("edit", posts.edit(id, version, content), yield* writes.edit(scene))

      const repost = PostId.make(id + 1n)
      const draft = { ...content, text: "", visibility: "public", replyTo: null, repostOf: id } as const
      const publish = posts.publish([{
        id: repost,
        author,
        version: undefined,
        requestKey: "1".repeat(32),
        draft,
        claimMillis: 0
      }])
      yield* check("repost", publish, yield* writes.repost(scene))
      yield* check("undone repost", posts.remove(repost), {
        write: send("POST", `${status}/unreblog`),
        isShown: shows(status, ({ body }) => body.reblogs_count === 0)
      })
      const saved = yield* SavedPostStore
      yield* check("bookmark", saved.setBookmark(author, id, true), yield* writes.bookmark(scene))

      const refused = (code, method, path, json?, { token } = me) =>
        Effect.map(writer!.call(method, path, { token, json }), (reply) => assert.strictEqual(reply.status, code))
      const filters = yield* FilterStore
      const filtering = yield* writes.filter(scene)
      const filter = yield* filtering.write
      yield* check("deleted filter", filters.replace(author, (yield* filters.read([author]))[0].version, []), {
        write: refused(404, "DELETE", `/api/v2/filters/${filter.id}`),
        isShown: Effect.map(filtering.isShown, (isFiltered) => !isFiltered)
      })

      const lists = yield* ListStore
      const bob = yield* writer!.signUp("bob")
      yield* Effect.andThen(writer!.post(bob, "listed"), send("POST", `/api/v1/accounts/${bob.id}/follow`))
      const list = BigInt((yield* send("POST", "/api/v1/lists", { title: "friends" })).id)
      yield* check("member", lists.addMembers(author, list, [BigInt(bob.id)]), {
        write: refused(422, "POST", `/api/v1/lists/${list}/accounts`, { account_ids: [bob.id] }),
        isShown: shows(`/api/v1/timelines/list/${list}`, ({ body }) => body.length === 1)
      })
      yield* check("deleted list", lists.remove(author, list), {
        write: refused(404, "DELETE", `/api/v1/lists/${list}`),
        isShown: shows(`/api/v1/timelines/list/${list}`, (reply) => reply.status === 404)
      })

      const owner = yield* Staff.member(writer!, sql, "olga", "owner")
      const app = yield* Apps.add(writer!, owner, "Recipes")
      yield* check("revoked key", sql`DELETE FROM app_keys`, {
        write: refused(404, "DELETE", `${app.path}/keys/${app.server.id}`, undefined, owner),
        isShown: shows(status, (reply) => reply.status === 401, (yield* app.person("cook")).token)
      })
      yield* check("deletion", posts.remove(id), {
        ...yield* writes.deletion(scene),
        write: refused(404, "DELETE", status)
      })
      assert.strictEqual(stale.join(), "")
    })))
