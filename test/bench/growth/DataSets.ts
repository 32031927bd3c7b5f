/** The people, follows and posts of `growth`. A data set is planned once, so that every layout gets the same one. */
import { type LocalNo, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Import from "@rookery/store/graph/BulkImport"
import { countActivity } from "@rookery/store/instance/Activity"
import * as Autovacuum from "@rookery/testkit/databases/Autovacuum"
import * as Seeded from "@rookery/testkit/Seeded"
import { Array as Arrays, Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Words from "../archive/Words.ts"
import { awaitQuiet, awaitSum, type Cell } from "../cells/Cell.ts"
import * as Population from "../cells/Population.ts"

/** People are numbered from 0. */
export interface DataSet {
  readonly people: number
  /** Whom the first people follow. Only those people visit. */
  readonly followees: ReadonlyArray<ReadonlyArray<number>>
  /** Returns the index of a person's cell. */
  readonly cellOf: (person: number, cells: number) => number
  /** Whether a split can separate the people of a cell. */
  readonly isSeparable?: boolean
}

const followeesEach = 20
const postsEach = 4
const postsAtOnce = 1_000
const oldestPostMillis = 6 * 3_600_000

const spread: DataSet["cellOf"] = (person, cells) => person % cells

const drawFollowees = (count: number, follower: number, draw: () => number): Array<number> => {
  const drawn = new Set<number>([follower])
  while (drawn.size <= count) drawn.add(draw())
  return [...drawn].slice(1)
}

/** Half of the draws fall on a tenth of the people. */
const drawSkewed = (random: Seeded.Seeded, people: number): number => {
  const popular = Math.ceil(people / 10)
  return random.chance(0.5) ? random.int(popular) : popular + random.int(people - popular)
}

export const small = (people: number, seed: number): DataSet => {
  const random = Seeded.make(seed)
  const followees = Arrays.makeBy(people, (i) => drawFollowees(followeesEach, i, () => drawSkewed(random, people)))
  return { people, followees, cellOf: spread }
}

/** Three times as many authors as readers, and nobody is popular. So most posts miss every cache. */
export const large = (readers: number, seed: number): DataSet => {
  const random = Seeded.make(seed)
  const people = 3 * readers
  const followees = Arrays.makeBy(readers, (i) => drawFollowees(followeesEach, i, () => random.int(people)))
  return { people, followees, cellOf: spread }
}

/**
 * The members of `small` stay in the first cell, and as many newcomers join the second. Each member also follows five
 * newcomers, and half of a newcomer's follows go to members.
 */
export const withNewcomers = (members: number, seed: number): DataSet => {
  const random = Seeded.make(seed + 1)
  const newcomer = (): number => members + drawSkewed(random, members)
  const anybody = (): number => random.chance(0.5) ? newcomer() : drawSkewed(random, members)
  const followees = [
    ...small(members, seed).followees.map((own, i) => [...own, ...drawFollowees(5, i, newcomer)]),
    ...Arrays.makeBy(members, (i) => drawFollowees(followeesEach, members + i, anybody))
  ]
  return { people: 2 * members, followees, cellOf: (person) => Math.floor(person / members) }
}

const loadPosts = Effect.fnUntraced(function*(people: ReadonlyArray<Population.Person>, random: Seeded.Seeded) {
  const oldest = Date.now() - oldestPostMillis
  const authors = Seeded.shuffled(random, people.flatMap((person) => Arrays.replicate(person, postsEach)))
  const posts = authors.map(({ cell, id: author }, i) => ({
    id: PostId.make(Snowflake.make(oldest + i, Snowflake.machineOf(author), 0)),
    author,
    text: Words.text(random),
    cell
  }))
  for (const [{ sql }, own] of Map.groupBy(posts, ({ cell }) => cell)) {
    const rows = yield* sql<{ id: bigint; no: LocalNo }>`SELECT id, no FROM accounts WHERE NOT remote`
    const numbers = new Map(rows.map(({ id, no }) => [id, no]))
    const batches = Arrays.chunksOf(own.map((post) => ({ ...post, authorNo: numbers.get(post.author)! })), postsAtOnce)
    yield* Effect.provideService(Effect.forEach(batches, Import.importPosts), SqlClient.SqlClient, sql)
  }
})

/** Returns the people who visit, once the cells have done all the work that follows from the data. */
export const load = Effect.fnUntraced(function*(cells: ReadonlyArray<Cell>, data: DataSet, seed: number) {
  const cellOf = (person: number): number => data.cellOf(person, cells.length)
  const followers = Arrays.makeBy(data.people, (): Array<number> => [])
  data.followees.forEach((followees, follower) => followees.forEach((author) => followers[author]!.push(follower)))
  const people = yield* Population.load(cells, { people: data.people, followers, posts: [] }, cellOf, data.isSeparable)
  // Nobody has posted yet, so a backfill would find nothing.
  yield* Effect.forEach(cells, ({ sql }) => sql`DELETE FROM backfills`)
  // Only the follows between cells have notified anybody, and all layouts must have the same data.
  yield* Effect.forEach(cells, ({ sql }) => sql`DELETE FROM notifications`)
  yield* loadPosts(people, Seeded.make(seed))
  const copies = followers.reduce((sum, own, author) => sum + new Set([author, ...own].map(cellOf)).size, 0)
  yield* awaitSum(cells, "rows of posts", postsEach * copies, "SELECT count(*) AS n FROM posts")
  yield* awaitQuiet(cells)
  // Housekeeping would count all loaded posts at a random moment, and so within only some measurements.
  yield* Effect.forEach(cells, ({ sql }) => Effect.repeat(countActivity(sql), { until: (read) => read === 0 }))
  yield* Effect.forEach(cells, ({ sql }) => Autovacuum.withHousekeeping(sql))
  return people.slice(0, data.followees.length)
})
