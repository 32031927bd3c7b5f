/** Writes markers on three cells, deletes, and searches everything (I22). The exceptions are in docs/community/deletion.md. */
import { assert, inject, it, vi } from "@effect/vitest"
import * as ErasureReport from "@rookery/cluster/admin/datacenters/ErasureReport"
import * as RemainsElsewhere from "@rookery/datacenters/erasure/RemainsElsewhere"
import * as RemotePostCache from "@rookery/datacenters/posts/RemotePostCache"
import * as RemotePostCacheRedis from "@rookery/datacenters/redis/RemotePostCacheRedis"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import { acquire } from "@rookery/store/redis/Connection"
import { Effect, Logger, Redacted, References } from "effect"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"
import * as Routes from "../datacenters/everyRoute/Routes.ts"
import * as Servers from "../datacenters/everyRoute/Servers.ts"
import * as Stage from "../datacenters/everyRoute/Stage.ts"
import * as Cast from "../datacenters/everyRoute/story/Cast.ts"
import { setup } from "../datacenters/everyRoute/story/SignUp.ts"
import * as Surroundings from "../datacenters/everyRoute/Surroundings.ts"
import * as TextFields from "./TextFields.ts"
import * as Traces from "./Traces.ts"
import * as Writing from "./Writing.ts"

/** The story must put a marker into each of these tables, and find the marker gone. */
const markedTables = `accounts app_accounts appeals attributions groups invitations media personal_invitations polls
  post_changes post_edits post_search post_tags posts sanctions sign_ups tags write_keys`.split(/\s+/)

const logs: Array<string> = []
const logger = Logger.map(Logger.formatJson, (line) => void logs.push(line))

/** The servers, and the ways to look into them. */
const start = Effect.gen(function*() {
  const [url, prefix] = [Redacted.make(inject("redisUrl")), randomUUID()]
  const redis = yield* acquire({ url })
  const around = yield* Surroundings.start
  const servers = yield* Servers.start(3, {
    copies: (name) => RemotePostCacheRedis.layer({ ...RemotePostCache.defaults, url, keyPrefix: prefix + name })
  })
  const cells = servers.deployment!.all
  const contextOf = (cell: number) => cells[cell]!.running()!.replication
  const inRedis = async (key: string) => {
    const value = await redis.type(key) === "hash" ? JSON.stringify(await redis.hgetall(key)) : await redis.dump(key)
    return ["Redis", key + value] as const
  }
  return {
    around,
    servers,
    contextOf,
    contents: async (): Promise<Traces.Contents> => [
      ...(await servers.inAll(Effect.all([Traces.tables, Traces.files]))).flat(2),
      ...await Promise.all((await redis.keys(`${prefix}*`)).map(inRedis)),
      ["log", logs.join()]
    ],
    pass: async (hours: number) => {
      await servers.run("search-index")
      await Promise.all(
        cells.map(({ number, run }) =>
          Effect.runPromise(
            run(Effect.andThen(Traces.passHours(hours, { dropCopies: contextOf(number).copies.drop }), sweepMedia))
          )
        )
      )
    },
    check: (id: string, millis = 30_000) =>
      Effect.runPromise(cells[0]!.run(RemainsElsewhere.everywhere(contextOf(0), BigInt(id), millis)))
  }
})

/** A cast whose requests note which fields got a marker. */
const castOf = async ({ around, servers }: Effect.Success<typeof start>) => {
  const document = await (await fetch(`${servers.cell(0).url}/api/x/openapi.json`)).json()
  const routeOf = Routes.makeFinder(Routes.namesIn(document))
  const stage = Stage.make(servers, { routeOf, wantsAgain: () => false })
  const unmarked = new Set(TextFields.described(document))
  const actor: Stage.Stage["actor"] = (...given) => {
    const plain = stage.actor(...given)
    return Object.assign(async (...[request, body, options]: Parameters<Stage.Actor>) => {
      for (const name of TextFields.marked(body)) unmarked.delete(`${routeOf(request.replace(" ", " /api/"))} ${name}`)
      const answer = await plain(request, body, options)
      assert.deepStrictEqual(stage.faults, [])
      return answer
    }, plain)
  }
  return { cast: Cast.make({ ...stage, actor }, servers, around), unmarked }
}

const keptPosts = SqlClient.SqlClient.use((sql) => sql`
  SELECT id, text, spoiler, media, parts, mentions, version, (SELECT options FROM polls WHERE post_id = id),
    ARRAY(SELECT (e.text, e.media, e.parts)::text FROM post_edits e WHERE post_id = id ORDER BY version)
  FROM posts WHERE deleted_at IS NULL AND author IN (SELECT id FROM accounts WHERE username IN ('dan', 'cat')) ORDER BY id`)

const play = async (site: Effect.Success<typeof start>) => {
  const { check, contents, contextOf, pass, servers } = site
  const { cast, unmarked } = await castOf(site)
  const { actor, ann, bob, cat, dan, join, olga, settle } = cast
  /** What one cell sweeps in a replicated table must reach the others. */
  const leaves = (expected: Record<string, Array<string>>) =>
    vi.waitFor(async () => {
      await pass(0)
      await settle()
      const all = await contents()
      const found = Object.keys(expected).map((marker) => [marker, Traces.placesOf(all, marker)])
      assert.deepStrictEqual(Object.fromEntries(found), expected)
    }, { timeout: 60_000, interval: 500 })
  const areErased = async (ids: ReadonlyArray<string>) => {
    for (const id of ids) {
      const findings = await check(id)
      assert.isUndefined(ErasureReport.problemOf(findings), ErasureReport.textOf(findings))
    }
  }

  await setup(cast)
  // To the address with which the account begins, and to the one that it changes to.
  const people = ["zqself", "zqself2"].map((name) => ({ email: `${name}@rookery.example`, name }))
  await olga("POST x/admin/personal_invitations", { people })
  const leaver = await join(actor("zqname"), 0, { email: "zqself@rookery.example", reason: "zqself" })
  for (const fan of [bob, cat]) for (const one of [ann, leaver]) await fan(`POST v1/accounts/${Cast.idOf(one)}/follow`)
  const posts = await Writing.posts(cast, ann, "zqpost")
  await Writing.posts(cast, leaver, "zqself")
  await Writing.posts(cast, dan, "zqstay")
  const group = await Writing.account(cast, leaver)
  const app = await olga("POST x/admin/apps", { name: "Recipes" })
  const [server, user] = [actor("the app's server"), actor("the app's user")]
  const key = await olga(`POST x/admin/apps/${app.id}/keys`, { kind: "server", scopes: "read write moderate" })
  server.self.token = key.secret
  user.self.token = `${server.self.token}:zqself`
  const cook = await Writing.ofApp(server, user)
  const reported = await Cast.post(ann, "zqreport")
  await bob("POST v1/reports", { account_id: Cast.idOf(ann), status_ids: [reported.id], comment: "zqreport" })
  await settle()
  for (const job of ["search-index", "remote-search-text"] as const) await servers.run(job)
  assert.deepStrictEqual([...unmarked], [], "these texts got no marker")
  const usualPlaces = ["Redis", "media", "media store", "polls", "post_edits", "post_search", "posts", "tags"]
  assert.includeMembers(Traces.placesOf(await contents(), "zqpost"), usualPlaces)
  const marked = Traces.placesOf(await contents(), "zq")
  assert.deepStrictEqual(markedTables.filter((table) => !marked.includes(table)), [], "these tables got no marker")
  const before = await servers.inAll(keptPosts)

  // The third cell is cut off for a day, during which the posts and an account are deleted.
  const ids = [...posts, reported].map(({ id }) => id)
  const { copies } = contextOf(2)
  const cached = [...(await Effect.runPromise(copies.get(ids.map(BigInt) as never))).values()]
  const { network } = servers.deployment!
  for (const other of ["east", "west"]) network.cut(other, "south")
  const atOnce = async ({ self }: Stage.Actor, method: string, path: string) => {
    const headers = { authorization: `Bearer ${self.token}` }
    const body = new URLSearchParams({ password: Cast.password })
    const response = await servers.replicateDuring(
      fetch(`${servers.cell(0).url}/api/${path}`, { method, headers, body })
    )
    assert.strictEqual(response.status, 200, await response.text())
  }
  for (const id of ids) await atOnce(ann, "DELETE", `v1/statuses/${id}`)
  await atOnce(leaver, "DELETE", `x/groups/${group}`)
  await atOnce(leaver, "POST", "x/account/delete")
  await pass(23)
  const meanwhile = await check(ids[0], 1_000)
  assert.include(ErasureReport.problemOf(meanwhile), "south did not answer")
  const own = meanwhile.answers[0]!.found.map(({ place, what }) => `${place}: ${what}`)
  assert.includeMembers(own, ["Postgres, posts: tombstone", "media store: file"], "a redraft may still use the files")
  for (const other of ["east", "west"]) network.heal(other, "south")
  await settle()
  // As if Redis had been unavailable when the deletions arrived.
  await Effect.runPromise(copies.put(cached.filter((one) => one !== "missing")))
  assert.include(ErasureReport.textOf(await check(ids[0])), "LEFT  Redis")
  await pass(24)
  await leaves({ zqpost: [], zqid: ["write_keys"], zqreport: ["report_evidence", "reports"] })
  await areErased(ids)
  assert.include(ErasureReport.textOf(await check(cook)), "LEFT  Postgres, accounts: not deleted")

  await server("DELETE x/app/accounts/zqself")
  await settle()
  await pass(24)
  await leaves({
    zqself: [],
    zqid: [],
    zqname: ["deleted_private_groups", "moderation_log", "replicated_rows", "retired_usernames", "username_claims"]
  })
  await areErased([Cast.idOf(leaver), group, cook])
  assert.deepStrictEqual(await servers.inAll(keptPosts), before)
  assert.includeMembers(Traces.placesOf(await contents(), "zqstay"), usualPlaces)
}

it.live(
  "a day after a deletion, no cell has any of its texts",
  () =>
    Effect.flatMap(start, (site) => Effect.promise(() => play(site))).pipe(
      Effect.scoped,
      Effect.provide(Logger.layer([logger])),
      Effect.provideService(References.MinimumLogLevel, "Info")
    ),
  600_000
)
