/**
 * Implements the port `Site` of imports. The command runs in the app's cell, and sends each other cell its people, with
 * their follows, posts, pictures, likes and reposts. ImportAnswers.ts writes them there.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as ImportLikes from "@rookery/store/imports/ImportLikes"
import * as ImportPosts from "@rookery/store/imports/ImportPosts"
import { batchSize, type Site, type Write, type Writer } from "@rookery/store/imports/ImportWriter"
import type { ImportingApp, Limited } from "@rookery/store/imports/ImportWrites"
import { Array as Arrays, Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import * as Datacenters from "../Datacenters.ts"
import { answer, ask, commandMillis } from "../links/DatacenterCalls.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import * as AppRequests from "../messages/requests/AppRequests.ts"
import { Refused } from "../Refused.ts"
import * as Placement from "../site/Placement.ts"
import * as Topology from "../Topology.ts"
import * as AppCells from "./AppCells.ts"
import * as AppCellStore from "./AppCellStore.ts"
import { type Batch, expectFollowers } from "./ImportAnswers.ts"
import * as LikedPosts from "./LikedPosts.ts"
import { partBytes } from "./PictureParts.ts"

type Post = ImportPosts.EarlierPost

/** Below the size limit of a request. */
const partBytesMax = 48_000

/** A cell answers when it has fetched and encoded the pictures of a batch. */
const encodingMillis = 600_000

/** Returns a file of the import's folder. Fails with a message that names it. */
export type ReadPicture = (file: string) => Effect.Effect<Uint8Array, string>

const whileCopying = Schedule.spaced(250).pipe(Schedule.upTo({ duration: "10 minutes" }))

const sum = (counts: ReadonlyArray<number>): number => counts.reduce((a, b) => a + b, 0)

/**
 * Splits off the posts that can be written now. A reply needs the id of its parent, so it waits if another cell has yet
 * to write the parent.
 */
const nextWave = (posts: ReadonlyArray<Post>, cellOf: (account: AccountId) => number) => {
  const [now, later] = [[] as Array<Post>, [] as Array<Post>]
  const writers = new Map<string, number | "later">()
  const keyOf = ({ author, externalId }: ImportPosts.Reference): string => `${author} ${externalId}`
  for (const post of posts) {
    const cell = cellOf(post.author)
    const isReady = post.parent === undefined || (writers.get(keyOf(post.parent)) ?? cell) === cell
    writers.set(keyOf(post), isReady ? cell : "later")
    ;(isReady ? now : later).push(post)
  }
  return { now, later }
}

const makeCalls = <E>(topology: Topology.Linked, app: ImportingApp, explain: (error: unknown) => E) => ({
  /** Sends the items in order, in as few questions as possible, but at least one. */
  send: <T, A>(
    cell: number,
    kind: JsonMessage.RequestKind<Batch<T>, A>,
    all: ReadonlyArray<T>,
    millis = commandMillis
  ) => {
    const parts: Array<Array<T>> = [[]]
    let bytes = 0
    for (const item of all) {
      const size = JsonMessage.encode(kind.request, { app: app.id, items: [item] }).length
      if (bytes > 0 && bytes + size > partBytesMax) {
        parts.push([])
        bytes = 0
      }
      bytes += size
      parts.at(-1)!.push(item)
    }
    const asking = Effect.forEach(parts, (items) => ask(topology, cell, kind, { app: app.id, items }, millis))
    return Effect.mapError(asking, explain)
  },
  /** Runs `write` for the items of each cell, for all cells at once. A cell gets one batch after the other. */
  byCell: <T, A>(
    all: ReadonlyArray<T>,
    cellOf: (item: T, index: number) => number,
    write: (cell: number, items: ReadonlyArray<T>) => Write<A, E>
  ) =>
    Effect.forEach(
      Map.groupBy(all, cellOf),
      ([cell, items]) => Effect.forEach(Arrays.chunksOf(items, batchSize), (batch) => write(cell, batch)),
      { concurrency: "unbounded" }
    ).pipe(Effect.map(Arrays.flatten))
})

/** `spreads` is the app's option, and null if it was never on. `explain` makes the command's error. */
export const make = Effect.fnUntraced(
  function*<E>(
    topology: Placement.Limited,
    app: ImportingApp,
    spreads: boolean | null,
    explain: (error: unknown) => E,
    readPicture: ReadPicture
  ) {
    const { datacenters } = topology
    const { own } = datacenters
    const [sql, store, decide] = yield* Effect.all([
      SqlClient.SqlClient,
      AppCellStore.make,
      AppCells.makeDecide(topology)
    ])
    const keepLiked = yield* LikedPosts.makeKeep(topology)
    const spread = yield* Placement.makeSpread(
      topology,
      ({ cell, id }) =>
        Datacenters.ownerOf(datacenters, Snowflake.make(Snowflake.epochMillis, Snowflake.machineOf(id), 0)) === cell
    )
    const choose: AppCells.Choose = spreads ? spread : (length) => Effect.succeed(Array.from({ length }, () => own))
    const { byCell, send } = makeCalls(topology, app, explain)
    const refuse = (message: string) => Effect.fail(explain(new Refused({ message })))
    const cellOf = (account: AccountId): number => Datacenters.ownerOf(datacenters, account)!
    const others = spreads === null ? [] : AppCells.othersOf(topology, app)
    const counted = <R>(answers: Effect.Effect<ReadonlyArray<{ readonly count: number }>, E, R>) =>
      Effect.map(answers, (all) => sum(all.map(({ count }) => count)))

    // Only one import runs in a cell at a time, so no other process answers this.
    yield* answer(
      topology,
      AppRequests.importedFile,
      ({ file, start }) =>
        Effect.map(readPicture(file), (all) => ({
          part: { bytes: all.subarray(start, start + partBytes), total: all.length }
        }))
    ).pipe(Effect.mapError(explain))

    const sendPosts = (cell: number, posts: ReadonlyArray<Post>) =>
      send(
        cell,
        AppRequests.posts,
        posts,
        posts.some(({ pictures }) => pictures !== undefined) ? encodingMillis : undefined
      )

    /** Writes each item in the cell of its account. */
    const byOwner = <T>(
      items: ReadonlyArray<T>,
      ownerOf: (item: T) => AccountId,
      write: (some: ReadonlyArray<T>) => Write<Limited, E>,
      kind: JsonMessage.RequestKind<Batch<T>, Limited>
    ): Write<Limited, E> =>
      byCell(
        items,
        (item) => cellOf(ownerOf(item)),
        (cell, some): Write<ReadonlyArray<Limited>, E> =>
          cell === own ? Effect.map(write(some), (one) => [one]) : send(cell, kind, some)
      ).pipe(Effect.map((answers) => {
        const all = answers.flat()
        return { count: sum(all.map(({ count }) => count)), tooMany: sum(all.map(({ tooMany }) => tooMany)) }
      }))

    /** Writes likes or reposts. First it tells the cells of their posts, so that these notify nobody. */
    const writeActs = <T extends ImportLikes.Act>(
      notification: "favourite" | "reblog",
      [announcement, request]: readonly [
        JsonMessage.RequestKind<Batch<T>, unknown>,
        JsonMessage.RequestKind<Batch<T>, Limited>
      ],
      writeHere: (some: ReadonlyArray<T>) => Write<Limited, E>
    ) =>
      Effect.fnUntraced(function*(acts: ReadonlyArray<T>) {
        yield* byCell(
          acts.filter(({ account, author }) => cellOf(account) !== cellOf(author)),
          ({ author }) => cellOf(author),
          (cell, some): Write<unknown, E> =>
            cell === own ? ImportLikes.expect(sql, notification, some) : send(cell, announcement, some)
        )
        const write = (some: ReadonlyArray<T>) =>
          Effect.andThen(Effect.mapError(keepLiked(some), explain), writeHere(some))
        return yield* byOwner(acts, ({ account }) => account, write, request)
      })

    /** Looks for each post in the cell of its author, or in all of `cells` if the author is unknown. */
    const findIn = (cells: ReadonlyArray<number>, references: ReadonlyArray<ImportPosts.Reference>) =>
      byCell(
        references.flatMap(({ author, externalId }) =>
          (author === null ? cells : [cellOf(author)]).map((cell) => ({ cell, externalId }))
        ),
        ({ cell }) => cell,
        (cell, some): Write<ReadonlyArray<ImportPosts.Found>, E> => {
          const ids = [...new Set(some.map(({ externalId }) => externalId))]
          return cell === own
            ? ImportPosts.find(sql, app, ids)
            : Effect.map(send(cell, AppRequests.findPosts, ids), (all) => all.flatMap(({ posts }) => posts))
        }
      ).pipe(Effect.map((all) => all.flat()))

    /** Adds the posts that these reply to, if they may be in another cell. */
    const withParents = Effect.fnUntraced(function*(posts: ReadonlyArray<Post>) {
      const mayHaveRemoteParent = ({ author, parent }: Post): boolean =>
        others.length > 0 && parent !== undefined &&
        (parent.author === null || cellOf(parent.author) !== cellOf(author))
      const wanted = posts.filter(mayHaveRemoteParent).map(({ parent }) => parent!)
      const known = ImportPosts.indexOf(yield* findIn([own, ...others], wanted))
      return posts.map((post): Post =>
        mayHaveRemoteParent(post) ? { ...post, parent: { ...post.parent!, found: known.get(post.parent!) } } : post
      )
    })

    const around = (here: Writer<E>): Writer<E> => ({
      people: Effect.fnUntraced(function*(people) {
        const cells = yield* decide(app.id, people.map(({ externalId }) => externalId), choose)
        if (cells.includes(null)) return yield* refuse("no open cell answers that can make ids for earlier times")
        return sum(
          yield* byCell(
            people,
            (_, i) => cells[i]!,
            (cell, some) => cell === own ? here.people(some) : counted(send(cell, AppRequests.people, some))
          )
        )
      }),
      groups: here.groups,
      profilePictures: (pictures) =>
        Effect.map(
          byCell(pictures, ({ account }) => cellOf(account), (cell, some) =>
            cell === own
              ? here.profilePictures(some)
              : counted(send(cell, AppRequests.profilePictures, some, encodingMillis))),
          sum
        ),
      follows: Effect.fnUntraced(function*(edges) {
        const crossing = edges.filter(({ followee, follower }) => cellOf(followee) !== cellOf(follower))
        yield* byCell(
          crossing,
          ({ followee }) => cellOf(followee),
          (cell, some): Write<unknown, E> =>
            cell === own ? expectFollowers(sql, some) : send(cell, AppRequests.followers, some)
        )
        return yield* byOwner(edges, ({ follower }) => follower, here.follows, AppRequests.follows)
      }),
      feedFollows: (follows) => byOwner(follows, ({ account }) => account, here.feedFollows, AppRequests.feedFollows),
      posts: Effect.fnUntraced(function*(posts) {
        const written = []
        for (let rest = posts; rest.length > 0;) {
          const { later, now } = nextWave(rest, cellOf)
          written.push(
            ...yield* byCell(yield* withParents(now), ({ author }) => cellOf(author), (cell, some) =>
              cell === own
                ? here.posts(some)
                : Effect.map(counted(sendPosts(cell, some)), (count) => ({ count, ids: [] })))
          )
          rest = later
        }
        return { count: sum(written.map(({ count }) => count)), ids: written.flatMap(({ ids }) => ids) }
      }),
      find: (references) => findIn([own, ...others], references),
      likes: writeActs("favourite", [AppRequests.likers, AppRequests.likes], here.likes),
      reposts: writeActs("reblog", [AppRequests.reposters, AppRequests.reposts], here.reposts),
      blocksAndMutes: (all) => byOwner(all, ({ account }) => account, here.blocksAndMutes, AppRequests.blocksAndMutes),
      refresh: (authors) =>
        Effect.asVoid(
          byCell(
            authors,
            cellOf,
            (cell, some): Write<unknown, E> => cell === own ? here.refresh(some) : send(cell, AppRequests.refresh, some)
          )
        )
    })

    /** Waits until every cell says that it has the items. */
    const awaitAll = <T>(
      what: string,
      kind: JsonMessage.RequestKind<Batch<T>, { readonly yes: boolean }>,
      areHere: (items: ReadonlyArray<T>) => Write<boolean, E>
    ) =>
      Effect.fnUntraced(function*(items: ReadonlyArray<T>) {
        for (const cell of [own, ...others]) {
          const knows: Write<boolean, E> = cell === own
            ? areHere(items)
            : send(cell, kind, items).pipe(
              // A cell that is copying many people may be slow.
              Effect.retry({ times: items.length > 0 ? 3 : 0 }),
              Effect.map((all) => all.every(({ yes }) => yes))
            )
          if (yield* Effect.repeat(knows, { until: (yes) => yes, schedule: whileCopying })) continue
          const name = Topology.nameOf(topology, cell)
          return yield* refuse(`${name} has not received the app's ${what}: see "rookery datacenters status"`)
        }
      })

    const site: Site<E> = {
      cells: spreads ? 1 + others.length : 1,
      around,
      postsElsewhere: (ids) => findIn(others, ids.map((externalId) => ({ externalId, author: null }))),
      awaitPeople: awaitAll("people", AppRequests.knows, (ids) => store.hasProfiles(app.id, ids)),
      awaitGroups: awaitAll("groups", AppRequests.knowsGroups, store.hasGroups)
    }
    return site
  }
)
