/** Does this cell's share of an import or export that runs in another cell (SiteImport.ts, SiteExport.ts). */
import { type AccountId, AppId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Media from "@rookery/domain/media/Media"
import * as ImportUploads from "@rookery/front/features/media/ImportUploads"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { AppStore } from "@rookery/store/apps/AppStore"
import * as BulkImport from "@rookery/store/graph/BulkImport"
import { IdSource } from "@rookery/store/ids/IdSource"
import * as ExportRows from "@rookery/store/imports/ExportRows"
import * as ImportLikes from "@rookery/store/imports/ImportLikes"
import * as ImportPosts from "@rookery/store/imports/ImportPosts"
import * as ImportWriter from "@rookery/store/imports/ImportWriter"
import type { ImportingApp } from "@rookery/store/imports/ImportWrites"
import type { InstanceStore } from "@rookery/store/instance/InstanceStore"
import type { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { MediaStore, readPart } from "@rookery/store/media/MediaStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as UsernameReservations from "../identity/UsernameReservations.ts"
import * as UsernameReservationStore from "../identity/UsernameReservationStore.ts"
import { answer } from "../links/DatacenterCalls.ts"
import type { RequestKind } from "../messages/JsonMessage.ts"
import * as AppRequests from "../messages/requests/AppRequests.ts"
import { acceptInAdvance } from "../moves/FollowRows.ts"
import type * as Topology from "../Topology.ts"
import * as AppCellStore from "./AppCellStore.ts"
import * as LikedPosts from "./LikedPosts.ts"
import * as PictureParts from "./PictureParts.ts"
import * as SiteExport from "./SiteExport.ts"

export type Batch<T> = { readonly app: bigint; readonly items: ReadonlyArray<T> }

/** Makes follows from other cells need no approval, and notify nobody. */
export const expectFollowers = (sql: SqlClient.SqlClient, edges: ReadonlyArray<BulkImport.ImportEdge>) =>
  acceptInAdvance(sql, edges.map(({ followee, follower }) => [follower, followee]))

const namesTaken = (usernames: ReadonlyArray<string>): string => `the username ${usernames[0]} was taken meanwhile`

/** Answers until the scope closes. */
export const serve = Effect.fnUntraced(function*(topology: Topology.Linked, settings: ImportUploads.Settings) {
  const [sql, apps, ids, store] = yield* Effect.all([SqlClient.SqlClient, AppStore, IdSource, AppCellStore.make])
  const { shardOf } = yield* ShardDirectory.make
  const reservations = { topology, usernameReservations: yield* UsernameReservationStore.make }
  const keepLiked = yield* LikedPosts.makeKeep(topology)
  const [objects, stores] = [yield* MediaStore, yield* Effect.context<AttachmentStore | IdSource | InstanceStore>()]

  /** The command runs in the cell that has asked. */
  const uploadsFrom = (cell: number) => {
    const read = (file: string) =>
      PictureParts.fetch(topology, cell, AppRequests.importedFile, file).pipe(
        Effect.mapError(({ reason }) => `the command did not send a picture: ${reason}`),
        Effect.filterOrFail((bytes) => bytes !== undefined, () => "the command lacks a picture")
      )
    return Effect.provideContext(ImportUploads.make({ objects, settings }, read, (message) => message), stores)
  }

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

  const writerFor = Effect.fnUntraced(function*(app: ImportingApp, from: number, makesIds: boolean) {
    const uploads = yield* uploadsFrom(from)
    const machines = { machine: Snowflake.machineOf(yield* ids.mint), accountMachines: ids.accountMachines() }
    const former = makesIds ? yield* ImportWriter.formerOwner(sql, machines) : undefined
    if (former === undefined) {
      return ImportWriter.make(sql, { app, machines, shardOf, createAccounts, namesTaken, uploads })
    }
    return yield* Effect.fail(`it has its machine numbers from ${former}, so it cannot make ids for earlier times`)
  })

  const writable = <T>(app: ImportingApp, items: ReadonlyArray<T>, ownerOf: (item: T) => AccountId) =>
    Effect.map(store.writable(app.id, items.map(ownerOf)), (own) => items.filter((item) => own.has(ownerOf(item))))

  const on = <T, A, E>(
    kind: RequestKind<Batch<T>, A>,
    handle: (app: ImportingApp, items: ReadonlyArray<T>, from: number) => Effect.Effect<A, E, SqlClient.SqlClient>
  ) =>
    answer(
      topology,
      kind,
      ({ app: id, items }, from) =>
        Effect.flatMap(requireApp(id), (app) => handle(app, items, from)).pipe(
          Effect.provideService(SqlClient.SqlClient, sql)
        )
    )

  yield* answer(
    topology,
    AppRequests.knows,
    Effect.fnUntraced(function*({ app, items }) {
      return { yes: (yield* findApp(app)) !== undefined && (yield* store.hasProfiles(app, items)) }
    })
  )
  yield* on(AppRequests.knowsGroups, (_, groups) => Effect.map(store.hasGroups(groups), (yes) => ({ yes })))
  yield* on(
    AppRequests.people,
    Effect.fnUntraced(function*(app, people, from) {
      return { count: yield* (yield* writerFor(app, from, true)).people(people) }
    })
  )
  yield* on(
    AppRequests.profilePictures,
    Effect.fnUntraced(function*(app, sent, from) {
      const pictures = yield* writable(app, sent, ({ account }) => account)
      return { count: yield* (yield* writerFor(app, from, false)).profilePictures(pictures) }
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
    Effect.fnUntraced(function*(app, edges, from) {
      const writer = yield* writerFor(app, from, false)
      return yield* writer.follows(yield* writable(app, edges, ({ follower }) => follower))
    })
  )
  yield* on(
    AppRequests.feedFollows,
    Effect.fnUntraced(function*(app, follows, from) {
      const writer = yield* writerFor(app, from, false)
      return yield* writer.feedFollows(yield* writable(app, follows, ({ account }) => account))
    })
  )
  yield* on(
    AppRequests.findPosts,
    (app, wanted) => Effect.map(ImportPosts.find(sql, app, wanted), (posts) => ({ posts }))
  )
  for (const kind of [AppRequests.posts, AppRequests.postsWithPictures]) {
    yield* on(
      kind,
      Effect.fnUntraced(function*(app, sent, from) {
        const posts = (yield* writable(app, sent, ({ author }) => author)).map(({ draft, parent, ...post }) => ({
          ...post,
          parent,
          draft: { ...draft, replyTo: null, repostOf: null, app: app.client }
        }))
        const written = yield* (yield* writerFor(app, from, true)).posts(posts)
        yield* ImportPosts.index(sql, written.ids)
        return { count: written.count }
      })
    )
  }
  yield* on(
    AppRequests.refresh,
    Effect.fnUntraced(function*(app, authors, from) {
      yield* (yield* writerFor(app, from, false)).refresh(authors)
      return {}
    })
  )
  yield* on(
    AppRequests.likers,
    Effect.fnUntraced(function*(app, likes) {
      yield* ImportLikes.expect(sql, "favourite", yield* writable(app, likes, ({ author }) => author))
      return {}
    })
  )
  yield* on(
    AppRequests.likes,
    Effect.fnUntraced(function*(app, sent, from) {
      const likes = yield* writable(app, sent, ({ account }) => account)
      yield* keepLiked(likes)
      return yield* (yield* writerFor(app, from, false)).likes(likes)
    })
  )
  yield* on(
    AppRequests.reposters,
    Effect.fnUntraced(function*(app, reposts) {
      yield* ImportLikes.expect(sql, "reblog", yield* writable(app, reposts, ({ author }) => author))
      return {}
    })
  )
  yield* on(
    AppRequests.reposts,
    Effect.fnUntraced(function*(app, sent, from) {
      const reposts = yield* writable(app, sent, ({ account }) => account)
      yield* keepLiked(reposts)
      return yield* (yield* writerFor(app, from, true)).reposts(reposts)
    })
  )
  yield* on(
    AppRequests.blocksAndMutes,
    Effect.fnUntraced(function*(app, sent, from) {
      return yield* (yield* writerFor(app, from, false)).blocksAndMutes(
        yield* writable(app, sent, ({ account }) => account)
      )
    })
  )
  yield* answer(
    topology,
    AppRequests.exportedFile,
    Effect.fnUntraced(function*({ file, start }) {
      if (!Media.isKey(file) || !Media.isPicture(file)) return yield* Effect.fail("that is no key of a picture")
      return { part: (yield* readPart(objects, file, { start, end: start + PictureParts.partBytes - 1 })) ?? null }
    })
  )
  yield* answer(
    topology,
    AppRequests.exportRows,
    Effect.fnUntraced(function*({ after, app, kind }) {
      return { rows: SiteExport.fitting(yield* ExportRows.make(sql, yield* requireApp(app))(kind, after)) }
    })
  )
})
