/**
 * Imports an app's people, groups, follows, posts, pictures, likes, reposts, blocks and mutes. What the app has already is skipped.
 * So an interrupted import can simply be run again. Running servers watch the progress, and reload what changed.
 */
import { AppId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as TerminalText from "@rookery/domain/text/TerminalText"
import type { Threshold } from "@rookery/domain/timelines/FanoutMode"
import { AppStore } from "@rookery/store/apps/AppStore"
import * as ImportGroups from "@rookery/store/imports/ImportGroups"
import * as ImportPosts from "@rookery/store/imports/ImportPosts"
import * as ImportWriter from "@rookery/store/imports/ImportWriter"
import type * as ImportWrites from "@rookery/store/imports/ImportWrites"
import * as Staging from "@rookery/store/imports/Staging"
import { Console, Effect, Result, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { AdminError } from "../AdminError.ts"
import * as AuthorMode from "../AuthorMode.ts"
import * as ImportPeople from "../graph/ImportPeople.ts"
import * as ProgressBar from "../ProgressBar.ts"
import { attempt, cannotRead, type TableFile } from "../tables/TableFile.ts"
import type { Line } from "./Fields.ts"
import * as Formats from "./Formats.ts"
import * as PictureImport from "./PictureImport.ts"
import * as Records from "./Records.ts"
import * as Rules from "./Rules.ts"
import { edgesOf, feedFollowsOf, groupOf, hidingsOf, personOf, postsOf, referenceOf, rolesOf } from "./StagedLines.ts"

export interface Options extends Rules.Given {
  readonly file: TableFile
  /** Its name or id. */
  readonly app: string
  readonly skipBadLines: boolean
  /** Whether a reply to an unknown post becomes a post. */
  readonly keepOrphans?: boolean
  /** The server's host, as in `@name@host`. */
  readonly host: string
  readonly threshold: Threshold
  readonly pictures?: PictureImport.Options | undefined
}

/** The good lines of one kind, and how many of them were written. */
export interface Tally {
  readonly lines: number
  readonly written: number
}

export const plurals: Record<Staging.Kind, string> = {
  person: "people",
  group: "groups",
  follow: "follows",
  member: "members of groups",
  ban: "bans from groups",
  feed_follow: "follows of feeds",
  post: "posts",
  like: "likes",
  repost: "reposts",
  block: "blocks",
  mute: "mutes"
}

/** At most this many batches are joined, which bounds the lines in memory. */
const JOINED_BATCHES_MAX = 8
/** Each group takes a savepoint, and a transaction with more than 64 slows down all others. */
const GROUPS_AT_ONCE = 50
const LINES_SHOWN = 10

/** Returns the other cells for an import of the app, whose option is `spreads`. Undefined without a site. */
type SiteFor<R> = (
  app: ImportWrites.ImportingApp,
  spreads: boolean | null,
  readPicture: PictureImport.Pictures["read"]
) => Effect.Effect<Site | undefined, AdminError, R>

type Site = ImportWriter.Site<AdminError>

interface Run {
  readonly options: Options
  readonly app: ImportWrites.ImportingApp
  readonly pictures: PictureImport.Pictures
  readonly rules: Rules.Rules
}

/** Works on the next batch while the following step has the last one, so that this process and Postgres overlap. */
const ahead = <A, E, R>(batches: Stream.Stream<A, E, R>): Stream.Stream<A, E, R> =>
  Stream.buffer(batches, { capacity: 1 })

/**
 * Joins batches, so that each cell gets a full one. A cell sends the rows of a batch on to all other cells, and a message
 * with few rows costs nearly as much as a full one.
 */
const forCells = <A, E>(
  site: Site | undefined,
  batches: Stream.Stream<ReadonlyArray<A>, E>
): Stream.Stream<ReadonlyArray<A>, E> =>
  Stream.map(Stream.grouped(batches, Math.min(site?.cells ?? 1, JOINED_BATCHES_MAX)), (some) => some.flat())

export const findApp = Effect.fnUntraced(function*(name: string, verb: "import" | "export") {
  const app = yield* (yield* AppStore).find(name)
  if (app === undefined) return yield* new AdminError({ message: `there is no app "${name}"; see "rookery apps"` })
  if (app.isOwn && app.client !== null) {
    return { id: app.id, client: AppId.make(app.client), spreads: app.spreads ?? null, chosen: app.chosen ?? [] }
  }
  return yield* new AdminError({ message: `another datacenter owns the accounts of "${name}"; ${verb} them there` })
})

/** Reads the file into `staging`, and checks each line by itself. */
const read = Effect.fnUntraced(function*(staging: Staging.Staging, run: Run) {
  const { options: { file }, rules } = run
  const format = yield* attempt(file.path, () => Formats.byContent(file))
  const lines = Stream.fromAsyncIterable(
    Formats.formats[format].batchesOf(file, ImportWriter.batchSize),
    (cause) => cannotRead(file.path, cause)
  )
  // Printed after the progress bar. Only the last line can have one.
  const warnings: Array<string> = []
  yield* ProgressBar.withSteps((onStep) => {
    const check = ({ line, value }: Records.Given) =>
      Result.flatMap(value, (json) => Records.stage(line, json, rules)).pipe(
        Result.mapError((reason) => ({ line, reason }))
      )
    const checked = Stream.map(lines, (batch) => {
      if (batch.length > 0) onStep("reading", batch.at(-1)!.line / (file.lines ?? Infinity))
      for (const { line, warning } of batch) if (warning !== undefined) warnings.push(`line ${line}: ${warning}`)
      return batch.map(check)
    })
    return Stream.runForEach(
      ahead(Stream.mapEffect(checked, (results) => PictureImport.checkLines(run.pictures, results))),
      ({ bad, good }) => staging.add(good, bad)
    )
  })
  for (const warning of warnings) yield* Console.error(`warning: ${warning}`)
})

/** Reads and checks the whole file. Fails unless its good lines may be imported. */
const stage = Effect.fnUntraced(
  function*(staging: Staging.Staging, run: Run, site: Site | undefined) {
    const { file, skipBadLines } = run.options
    yield* read(staging, run)
    if (site !== undefined) {
      yield* Stream.runForEach(
        staging.missingPosts,
        (missing) => Effect.flatMap(site.postsElsewhere(missing.map(({ id }) => id)), staging.addPostsElsewhere)
      )
    }
    const counts = yield* staging.check
    const isEmpty = Staging.kinds.every((kind) => counts[kind] === 0)
    const describe = (lines: ReadonlyArray<Staging.BadLine>) =>
      lines.map(({ line, reason }) => `  line ${line}: ${TerminalText.escaped(reason)}`)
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
  }
)

const namesTaken = (usernames: ReadonlyArray<string>): AdminError =>
  new AdminError({
    message: `${ImportPeople.some(usernames)}: these usernames were taken meanwhile; ${ImportPeople.STAYS}`
  })

const writePosts = (writer: ImportWriter.Writer<AdminError>, batch: Readonly<ReturnType<typeof postsOf>>) =>
  Effect.map(writer.posts(batch.filter((post) => post !== undefined)), (written) => ({
    ...written,
    length: batch.length
  }))

/** Adds their posts to likes or reposts. It leaves out those whose person or post is gone. */
const actsOf = Effect.fnUntraced(
  function*(writer: ImportWriter.Writer<AdminError>, batch: ReadonlyArray<Staging.Resolved>) {
    const posts = ImportPosts.indexOf(yield* writer.find(batch.flatMap((staged) => referenceOf(staged) ?? [])))
    return batch.flatMap((staged) => {
      const [{ account }, reference] = [staged, referenceOf(staged)]
      const post = reference && posts.get(reference)
      if (account === null || post === undefined) return []
      const { emoji = null, visibility = "public" } = JSON.parse(staged.data) as Line<"like"> & Line<"repost">
      return [{ account, post: post.id, author: post.author, at: staged.at, emoji, visibility }]
    })
  }
)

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

const requirePastIds = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, machines: ImportWriter.Machines) {
  const other = yield* ImportWriter.formerOwner(sql, machines)
  if (other === undefined) return
  const message = `this datacenter has its machine numbers from ${other}, so it cannot make ids for earlier ` +
    `times: import in ${other}`
  return yield* new AdminError({ message })
})

export const importData = Effect.fnUntraced(
  function*<R = never>(
    options: Options,
    importAccounts: ImportPeople.ImportAccounts,
    siteFor: SiteFor<R> = () => Effect.undefined
  ) {
    const [sql, app, people] = [
      yield* SqlClient.SqlClient,
      yield* findApp(options.app, "import"),
      yield* ImportPeople.make(importAccounts)
    ]
    const staging = yield* Staging.make(app, ImportWriter.batchSize, options.keepOrphans)
    if (staging === undefined) return yield* new AdminError({ message: "another import is running; wait for its end" })
    // The id has the database's time, and a machine number of this datacenter.
    const start = yield* people.ids.mint
    const machines = { machine: Snowflake.machineOf(start), accountMachines: people.ids.accountMachines() }
    yield* requirePastIds(sql, machines)
    const pictures = yield* PictureImport.open(options.pictures)
    const site = yield* siteFor(app, app.spreads, pictures.read)
    const { shardOf } = people.directory
    const here = ImportWriter.make(sql, {
      app,
      machines,
      shardOf,
      createAccounts: importAccounts,
      namesTaken,
      uploads: pictures.uploads
    })
    const writer = site?.around(here) ?? here
    if (site !== undefined) yield* site.awaitPeople([])
    const run: Run = { options, app, pictures, rules: yield* Rules.load(options, app.id, Snowflake.millisOf(start)) }
    const counts = yield* stage(staging, run, site)

    const persons = yield* writeAll(
      "people",
      counts.person,
      staging.people,
      // Every cell copies each person. While the cells are busy with that, reserving the next names could time out.
      (batch) =>
        Effect.tap(writer.people(batch.map(personOf)), site?.awaitPeople(batch.map(({ id }) => id!)) ?? Effect.void)
    )
    if (site !== undefined) {
      yield* Stream.runForEach(staging.everybody, (some) => site.awaitPeople(some.map(({ id }) => id)))
    }
    const groupBatches = Stream.grouped(Stream.flattenIterable(staging.groups), GROUPS_AT_ONCE)
    const groups = yield* writeAll("groups", counts.group, groupBatches, (batch) => writer.groups(batch.map(groupOf)))
    yield* staging.analyzePeople
    if (site !== undefined) {
      yield* Stream.runForEach(staging.namedGroups, (some) => site.awaitGroups(some.map(({ account }) => account)))
    }
    const profilePictures = yield* PictureImport.writeProfiles(writer, staging, counts.person)
    const tooMany = { follow: 0, member: 0, ban: 0, feed_follow: 0, like: 0, repost: 0, block: 0, mute: 0 }
    const tally = (kind: keyof typeof tooMany) => (written: ImportWrites.Limited): number => {
      tooMany[kind] += written.tooMany
      return written.count
    }
    // A blocked person who already follows on this server must not get the file's private posts.
    const earlyBlocks = yield* writeAll("blocked followers", counts.block, staging.pairs("block"), (batch) => {
      const blocks = hidingsOf("block", batch).map((block) => ({ ...block, onlyIfFollowed: true }))
      return Effect.map(writer.blocksAndMutes(blocks), ({ count }) => count)
    })
    const follows = yield* writeAll(
      "follows",
      counts.follow,
      forCells(site, staging.pairs("follow")),
      (batch) => Effect.map(writer.follows(edgesOf(batch)), tally("follow"))
    )
    const bans = yield* writeAll(plurals.ban, counts.ban, staging.ofGroups("ban"), (batch) => {
      const blocks = edgesOf(batch).map(({ followee, follower }) => ({ account: followee, target: follower }))
      return Effect.map(writer.blocksAndMutes(blocks), tally("ban"))
    })
    const members = yield* writeAll(
      plurals.member,
      counts.member,
      staging.ofGroups("member"),
      (batch) =>
        Effect.andThen(
          ImportGroups.giveRoles(sql, rolesOf(batch)),
          Effect.map(writer.follows(edgesOf(batch)), tally("member"))
        )
    )
    const feeds = yield* writeAll(
      plurals.feed_follow,
      counts.feed_follow,
      staging.feedFollows,
      (batch) => Effect.map(writer.feedFollows(feedFollowsOf(batch)), tally("feed_follow"))
    )
    yield* AuthorMode.promoteCrowded(options.threshold)
    const prepared = ahead(
      Stream.flatMap(
        forCells(site, staging.posts),
        (batch) => Stream.fromIterable(PictureImport.split(postsOf(run, batch)))
      )
    )
    const posts = yield* writeAll(
      "posts",
      counts.post,
      ahead(Stream.mapEffect(prepared, (batch) => writePosts(writer, batch))),
      ({ count, ids }) => Effect.as(ImportPosts.index(sql, ids), count)
    )
    const reposts = yield* writeAll(
      "reposts",
      counts.repost,
      forCells(site, staging.acts("repost")),
      (batch) => Effect.map(Effect.flatMap(actsOf(writer, batch), writer.reposts), tally("repost"))
    )
    // Also if no post was new, since an earlier run may have ended before this step.
    yield* Stream.runForEach(staging.authors, (authors) => writer.refresh(authors.map(({ account }) => account)))
    const likes = yield* writeAll(
      "likes",
      counts.like,
      forCells(site, staging.acts("like")),
      (batch) => Effect.map(Effect.flatMap(actsOf(writer, batch), writer.likes), tally("like"))
    )
    const hide = (kind: "block" | "mute") =>
      writeAll(
        plurals[kind],
        counts[kind],
        staging.pairs(kind),
        (batch) => Effect.map(writer.blocksAndMutes(hidingsOf(kind, batch)), tally(kind))
      )
    const [otherBlocks, mutes] = [yield* hide("block"), yield* hide("mute")]
    const blocks = { ...otherBlocks, written: earlyBlocks.written + otherBlocks.written }
    const { bad: badLines, orphans } = counts
    return {
      people: persons,
      profilePictures,
      groups,
      members,
      bans,
      follows,
      feeds,
      posts,
      likes,
      reposts,
      blocks,
      mutes,
      badLines,
      orphans,
      tooMany
    }
  },
  Effect.scoped
)
