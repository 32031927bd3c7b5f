/**
 * Imports an app's people, follows and posts. Each batch is one transaction, and what the app has already is skipped.
 * So an interrupted import can simply be run again. Running servers watch the progress, and reload what changed.
 */
import { AccountId, AppId } from "@rookery/domain/internal/ids/Ids"
import * as PastIds from "@rookery/domain/internal/ids/PastIds"
import * as Snowflake from "@rookery/domain/internal/ids/Snowflake"
import * as Parts from "@rookery/domain/internal/posts/Parts"
import * as PartsBlob from "@rookery/domain/internal/posts/PartsBlob"
import * as TextTokens from "@rookery/domain/internal/text/TextTokens"
import type { Threshold } from "@rookery/domain/internal/timelines/FanoutMode"
import { languageOf } from "@rookery/front/internal/http/input/Input"
import { AppStore } from "@rookery/store/internal/apps/AppStore"
import * as BulkImport from "@rookery/store/internal/graph/BulkImport"
import * as ImportPosts from "@rookery/store/internal/imports/ImportPosts"
import * as ImportWrites from "@rookery/store/internal/imports/ImportWrites"
import * as Staging from "@rookery/store/internal/imports/Staging"
import { withoutWebhooks } from "@rookery/store/internal/webhooks/Silence"
import { Array, Console, Effect, identity, Result, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { randomInt } from "node:crypto"
import { AdminError } from "../AdminError.ts"
import * as AuthorMode from "../AuthorMode.ts"
import * as ImportPeople from "../graph/ImportPeople.ts"
import * as ProgressBar from "../ProgressBar.ts"
import { cannotRead, type TableFile } from "../tables/TableFile.ts"
import * as JsonLines from "./JsonLines.ts"
import * as Records from "./Records.ts"

export interface Options {
  readonly file: TableFile
  /** Its name or id. */
  readonly app: string
  readonly skipBadLines: boolean
  readonly postCharactersMax: number
  /** The server's host, as in `@name@host`. */
  readonly host: string
  readonly threshold: Threshold
}

/** The good lines of one kind, and how many of them were written. */
export interface Tally {
  readonly lines: number
  readonly written: number
}

/** Lines in one transaction. New posts of their authors wait for it. */
const BATCH = 1_000
const LINES_SHOWN = 10

interface Run {
  readonly sql: SqlClient.SqlClient
  readonly options: Options
  readonly app: ImportWrites.ImportingApp
  readonly people: ImportPeople.People
  readonly propose: (millis: number) => bigint
}

/** Works on the next batch while the following step has the last one, so that this process and Postgres overlap. */
const ahead = <A, E, R>(batches: Stream.Stream<A, E, R>): Stream.Stream<A, E, R> =>
  Stream.buffer(batches, { capacity: 1 })

const findApp = Effect.fnUntraced(function*(name: string) {
  const app = yield* (yield* AppStore).find(name)
  if (app === undefined) return yield* new AdminError({ message: `there is no app "${name}"; see "rookery apps"` })
  if (app.isOwn && app.client !== null) return { id: app.id, client: AppId.make(app.client) }
  return yield* new AdminError({ message: `another datacenter owns the accounts of "${name}"; import them there` })
})

/** Reads and checks the whole file. Fails unless its good lines may be imported. */
const stage = Effect.fnUntraced(function*(staging: Staging.Staging, options: Options, now: number) {
  const { file, postCharactersMax, skipBadLines } = options
  const lines = Stream.fromAsyncIterable(JsonLines.batchesOf(file, BATCH), (cause) => cannotRead(file.path, cause))
  const checked = Stream.map(
    lines,
    (batch) =>
      batch.map(({ line, value }) =>
        Result.flatMap(value, (json) => Records.stage(line, json, { now, postCharactersMax })).pipe(
          Result.mapError((reason) => ({ line, reason }))
        )
      )
  )
  yield* Stream.runForEach(
    ahead(checked),
    (results) => staging.add(Array.getSuccesses(results), Array.getFailures(results))
  )
  const counts = yield* staging.check
  const isEmpty = counts.person + counts.follow + counts.post === 0
  const describe = (lines: ReadonlyArray<Staging.BadLine>) =>
    lines.map(({ line, reason }) => `  line ${line}: ${reason}`)
  if (!isEmpty && (counts.bad === 0 || skipBadLines)) {
    yield* Stream.runForEach(staging.badLines(null), (lines) => Console.error(describe(lines).join("\n")))
    return counts
  }
  const head = isEmpty
    ? `${file.path} has no good line`
    : `${file.path} has ${counts.bad} bad ${
      counts.bad === 1 ? "line" : "lines"
    }; nothing was imported (--skip-bad-lines lists all, and leaves them out)`
  const first = describe((yield* Stream.runCollect(staging.badLines(LINES_SHOWN))).flat())
  const more = counts.bad > first.length ? [`  and ${counts.bad - first.length} more`] : []
  return yield* new AdminError({ message: [head, ...first, ...more].join("\n") })
})

/** Runs writes in a transaction, together with the progress that servers watch. */
const commit = <A, E, R>({ app, sql }: Run, writes: Effect.Effect<A, E, R>, countOf: (written: A) => number) => {
  const key = `app ${app.id}`
  const advance = Effect.flatMap(
    BulkImport.importProgress(key),
    (done) => BulkImport.saveImportProgress(key, { nextLine: (done?.nextLine ?? 0) + 1, finished: false })
  )
  return withoutWebhooks(sql, Effect.tap(writes, (written) => countOf(written) > 0 ? advance : Effect.void))
}

const writePeople = Effect.fnUntraced(function*(run: Run, batch: ReadonlyArray<Staging.Staged>) {
  const { app, people, propose, sql } = run
  const known = yield* (yield* AppStore).accountsOf(app.id, batch.map(({ id }) => id!))
  const fresh = batch.filter(({ id }) => !known.has(id!))
  if (fresh.length === 0) return 0
  const ids = yield* ImportWrites.freeIds(sql, propose, fresh.map(({ at }) => at))
  const accounts = fresh.map(({ data, id: externalId }, i) => {
    const { display_name, locked, note, username } = JSON.parse(data) as Records.Person
    const id = AccountId.make(ids[i]!)
    const profile = { displayName: display_name ?? "", note: note ?? "", locked: locked ?? false }
    return { id, account: id, externalId: externalId!, shard: people.directory.shardOf(`${id}`), username, ...profile }
  })
  const adopt = (made: ReadonlyArray<BulkImport.ImportedAccount>) => {
    const ours = new Set(made.map(({ id }) => id))
    const lost = accounts.filter(({ id }) => !ours.has(id)).map(({ username }) => username)
    return Effect.gen(function*() {
      if (lost.length === 0) return yield* ImportWrites.adopt(sql, app, accounts)
      const message = `${ImportPeople.some(lost)}: these usernames were taken meanwhile; ${ImportPeople.STAYS}`
      return yield* new AdminError({ message })
    })
  }
  yield* people.importAccounts(accounts, (create) => withoutWebhooks(sql, Effect.tap(create, adopt)))
  return accounts.length
})

const writeFollows = (run: Run, batch: ReadonlyArray<Staging.Resolved>) => {
  const edges = batch.flatMap(({ account, at, otherAccount }) =>
    account === null || otherAccount === null ? [] : [{ follower: account, followee: otherAccount, at }]
  )
  return commit(run, Effect.flatMap(ImportWrites.undecided(run.sql, edges), BulkImport.importEdges), identity)
}

const postOf = ({ app, options }: Run, staged: Staging.Resolved, author: AccountId): ImportPosts.EarlierPost => {
  const { at, data, id, other, otherAccount } = staged
  const post = JSON.parse(data) as Records.Post
  const [text, spoiler] = [post.text.toWellFormed(), post.spoiler_text?.toWellFormed() ?? ""]
  const parts = Records.customOf(post).pipe(
    Result.flatMap((custom) => Parts.patchOf({ createdAt: at, custom, externalId: id! })),
    Result.flatMap((patch) => PartsBlob.patched(undefined, patch)),
    Result.getOrThrow
  )
  const draft = {
    text,
    spoiler,
    sensitive: post.sensitive ?? spoiler !== "",
    visibility: post.visibility ?? "public",
    language: languageOf(post.language ?? "") ?? null,
    mentions: TextTokens.namesOf(text, options.host),
    replyTo: null,
    repostOf: null,
    app: app.client
  }
  const parent = other === null ? undefined : { externalId: other, author: otherAccount }
  return { externalId: id!, author, at, parent, draft: PartsBlob.attach(draft, parts) }
}

/** Undefined for a post whose author is gone. */
const postsOf = (run: Run, batch: ReadonlyArray<Staging.Resolved>) =>
  batch.map((staged) => staged.account === null ? undefined : postOf(run, staged, staged.account))

const writePosts = (run: Run, batch: ReturnType<typeof postsOf>) =>
  commit(
    run,
    ImportPosts.write(run.sql, run.app, run.propose, batch.filter((post) => post !== undefined)),
    ({ count }) => count
  ).pipe(Effect.map((written) => ({ ...written, length: batch.length })))

const writeAll = Effect.fnUntraced(function*<Batch extends { readonly length: number }, E, E2, R, R2>(
  what: string,
  lines: number,
  batches: Stream.Stream<Batch, E, R2>,
  write: (batch: Batch) => Effect.Effect<number, E2, R>
) {
  let [done, written] = [0, 0]
  if (lines === 0) return { lines, written }
  const bar = ProgressBar.start(what, lines, 0)
  yield* Stream.runForEach(batches, (batch) =>
    Effect.map(write(batch), (count) => {
      written += count
      bar.at(done += batch.length)
    }))
  bar.end()
  return { lines, written } satisfies Tally
})

/** Imported ids have past times, and those of `formerMachines` belong to the datacenter that had the number then. */
const requirePastIds = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, machine: number) {
  const [other] = yield* sql<{ name: string }>`
    SELECT name FROM gossip_datacenters WHERE NOT own AND number = home_of(id_at(0, ${machine}::int))`
  if (other === undefined) return
  const message = `this datacenter has its machine numbers from ${other.name}, so it cannot make ids for earlier ` +
    `times: import in ${other.name}`
  return yield* new AdminError({ message })
})

export const importData = Effect.fnUntraced(
  function*(options: Options, importAccounts: ImportPeople.ImportAccounts) {
    const [sql, app, people] = [
      yield* SqlClient.SqlClient,
      yield* findApp(options.app),
      yield* ImportPeople.make(importAccounts)
    ]
    const staging = yield* Staging.make(app, BATCH)
    if (staging === undefined) return yield* new AdminError({ message: "another import is running; wait for its end" })
    // The id has the database's time, and a machine number of this datacenter. Servers begin at sequence 0, and other
    // imports at other numbers, so few of the proposed ids are taken.
    const start = yield* people.ids.mint
    yield* requirePastIds(sql, Snowflake.machineOf(start))
    const propose = PastIds.make(Snowflake.machineOf(start), randomInt(1_024, 3_072))
    const run: Run = { sql, options, app, people, propose }
    const counts = yield* stage(staging, options, Snowflake.millisOf(start))

    const persons = yield* writeAll("people", counts.person, staging.people, (batch) => writePeople(run, batch))
    const follows = yield* writeAll("follows", counts.follow, staging.follows, (batch) => writeFollows(run, batch))
    yield* AuthorMode.promoteCrowded(options.threshold)
    const prepared = ahead(Stream.map(staging.posts, (batch) => postsOf(run, batch)))
    const posts = yield* writeAll(
      "posts",
      counts.post,
      ahead(Stream.mapEffect(prepared, (batch) => writePosts(run, batch))),
      ({ count, ids }) => Effect.as(ImportPosts.index(sql, ids), count)
    )
    // Also if no post was new, since an earlier run may have ended before this step.
    yield* Stream.runForEach(
      staging.authors,
      (authors) =>
        commit(
          run,
          Effect.as(BulkImport.invalidateWindows(authors.map(({ account }) => account)), authors.length),
          identity
        )
    )
    return { people: persons, follows, posts, badLines: counts.bad }
  },
  Effect.scoped
)
