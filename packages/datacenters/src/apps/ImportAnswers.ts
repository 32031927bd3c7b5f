/** Does this cell's share of an import or export that runs in another cell (SiteImport.ts, SiteExport.ts). */
import { type AccountId, AppId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { AppStore } from "@rookery/store/apps/AppStore"
import * as BulkImport from "@rookery/store/graph/BulkImport"
import { IdSource } from "@rookery/store/ids/IdSource"
import * as ExportRows from "@rookery/store/imports/ExportRows"
import * as ImportLikes from "@rookery/store/imports/ImportLikes"
import * as ImportPosts from "@rookery/store/imports/ImportPosts"
import * as ImportWriter from "@rookery/store/imports/ImportWriter"
import type { ImportingApp } from "@rookery/store/imports/ImportWrites"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as UsernameReservations from "../identity/UsernameReservations.ts"
import * as UsernameReservationStore from "../identity/UsernameReservationStore.ts"
import type { RequestKind } from "../messages/JsonMessage.ts"
import * as AppRequests from "../messages/requests/AppRequests.ts"
import { acceptInAdvance } from "../moves/FollowRows.ts"
import { answerCells } from "../site/CellCalls.ts"
import type * as Topology from "../Topology.ts"
import * as AppCellStore from "./AppCellStore.ts"
import * as LikedPosts from "./LikedPosts.ts"
import * as SiteExport from "./SiteExport.ts"

export type Batch<T> = { readonly app: bigint; readonly items: ReadonlyArray<T> }

/** Makes follows from other cells need no approval, and notify nobody. */
export const expectFollowers = (sql: SqlClient.SqlClient, edges: ReadonlyArray<BulkImport.ImportEdge>) =>
  acceptInAdvance(sql, edges.map(({ followee, follower }) => [follower, followee]))

const namesTaken = (usernames: ReadonlyArray<string>): string => `the username ${usernames[0]} was taken meanwhile`

/** Answers until the scope closes. */
export const serve = Effect.fnUntraced(function*(topology: Topology.Linked) {
  const [sql, apps, ids, store] = yield* Effect.all([SqlClient.SqlClient, AppStore, IdSource, AppCellStore.make])
  const { shardOf } = yield* ShardDirectory.make
  const reservations = { topology, usernameReservations: yield* UsernameReservationStore.make }
  const keepLiked = yield* LikedPosts.makeKeep(topology)

  const createAccounts: ImportWriter.Needs<string>["createAccounts"] = (accounts, around) =>
    UsernameReservations.createAccounts(reservations, accounts, around(BulkImport.importReservedAccounts(accounts)))
      .pipe(
        Effect.catchTag("DatacenterUnreachable", ({ datacenter }) => Effect.fail(`${datacenter} does not answer`)),
        Effect.flatMap((made) => "_tag" in made ? Effect.fail(namesTaken(made.usernames)) : Effect.void)
      )

  const findApp = (id: bigint) =>
    Effect.map(
      apps.find(String(id)),
      (app): ImportingApp | undefined => app?.client ? { id, client: AppId.make(app.client) } : undefined
    )

  const requireApp = (id: bigint) =>
    Effect.filterOrFail(findApp(id), (app) => app !== undefined, () => "it does not know the app")

  const writerFor = Effect.fnUntraced(function*(app: ImportingApp, makesIds: boolean) {
    const machine = Snowflake.machineOf(yield* ids.mint)
    const former = makesIds ? yield* ImportWriter.formerOwner(sql, machine) : undefined
    if (former === undefined) return ImportWriter.make(sql, { app, machine, shardOf, createAccounts, namesTaken })
    return yield* Effect.fail(`it has its machine numbers from ${former}, so it cannot make ids for earlier times`)
  })

  const writable = <T>(app: ImportingApp, items: ReadonlyArray<T>, ownerOf: (item: T) => AccountId) =>
    Effect.map(store.writable(app.id, items.map(ownerOf)), (own) => items.filter((item) => own.has(ownerOf(item))))

  const on = <T, A, E>(
    kind: RequestKind<Batch<T>, A>,
    handle: (app: ImportingApp, items: ReadonlyArray<T>) => Effect.Effect<A, E, SqlClient.SqlClient>
  ) =>
    answerCells(
      topology,
      kind,
      ({ app: id, items }) =>
        Effect.flatMap(requireApp(id), (app) => handle(app, items)).pipe(
          Effect.provideService(SqlClient.SqlClient, sql)
        )
    )

  yield* answerCells(
    topology,
    AppRequests.knows,
    Effect.fnUntraced(function*({ app, items }) {
      return { yes: (yield* findApp(app)) !== undefined && (yield* store.hasProfiles(app, items)) }
    })
  )
  yield* on(
    AppRequests.people,
    Effect.fnUntraced(function*(app, people) {
      return { count: yield* (yield* writerFor(app, true)).people(people) }
    })
  )
  yield* on(
    AppRequests.followers,
    Effect.fnUntraced(function*(app, edges) {
      yield* expectFollowers(sql, yield* writable(app, edges, ({ followee }) => followee))
      return {}
    })
  )
  yield* on(
    AppRequests.follows,
    Effect.fnUntraced(function*(app, edges) {
      const writer = yield* writerFor(app, false)
      return yield* writer.follows(yield* writable(app, edges, ({ follower }) => follower))
    })
  )
  yield* on(
    AppRequests.feedFollows,
    Effect.fnUntraced(function*(app, follows) {
      const writer = yield* writerFor(app, false)
      return yield* writer.feedFollows(yield* writable(app, follows, ({ account }) => account))
    })
  )
  yield* on(
    AppRequests.findPosts,
    (app, wanted) => Effect.map(ImportPosts.find(sql, app, wanted), (posts) => ({ posts }))
  )
  yield* on(
    AppRequests.posts,
    Effect.fnUntraced(function*(app, sent) {
      const posts = (yield* writable(app, sent, ({ author }) => author)).map(({ draft, parent, ...post }) => ({
        ...post,
        parent,
        draft: { ...draft, replyTo: null, repostOf: null, app: app.client }
      }))
      const written = yield* (yield* writerFor(app, true)).posts(posts)
      yield* ImportPosts.index(sql, written.ids)
      return { count: written.count }
    })
  )
  yield* on(
    AppRequests.refresh,
    Effect.fnUntraced(function*(app, authors) {
      yield* (yield* writerFor(app, false)).refresh(authors)
      return {}
    })
  )
  yield* on(
    AppRequests.likers,
    Effect.fnUntraced(function*(app, likes) {
      yield* ImportLikes.expect(sql, yield* writable(app, likes, ({ author }) => author))
      return {}
    })
  )
  yield* on(
    AppRequests.likes,
    Effect.fnUntraced(function*(app, sent) {
      const likes = yield* writable(app, sent, ({ account }) => account)
      yield* keepLiked(likes)
      return yield* (yield* writerFor(app, false)).likes(likes)
    })
  )
  yield* on(
    AppRequests.blocksAndMutes,
    Effect.fnUntraced(function*(app, sent) {
      return yield* (yield* writerFor(app, false)).blocksAndMutes(yield* writable(app, sent, ({ account }) => account))
    })
  )
  yield* answerCells(
    topology,
    AppRequests.exportRows,
    Effect.fnUntraced(function*({ after, app, kind }) {
      return { rows: SiteExport.fitting(yield* ExportRows.make(sql, yield* requireApp(app))(kind, after)) }
    })
  )
})
