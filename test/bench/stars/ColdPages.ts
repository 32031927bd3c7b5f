/** The first three pages of readers of whom the server has nothing in memory. */
import { Effect } from "effect"
import { basename } from "node:path"
import { whole } from "../harness/Bench.ts"
import { homeQueries, type HomeQuery } from "../million/bare/HomeQueries.ts"
import * as Ledger from "./Ledger.ts"
import * as Subjects from "./Subjects.ts"
import * as Work from "./Work.ts"

export const work = "three cold pages"
export const clusterLoad = { runners: 4, postsPerSecond: 50, readersPerSecond: 25 }

const pages = 3
const rounds = { alone: 6, inCluster: 4 }
const { withIndex, withoutIndex } = Subjects
const together = { concurrency: "unbounded" } as const

/** One takes the least time for a first page, and the other the fewest buffers. */
const bareQueries = { "bare, range": homeQueries.range, "bare, scan": homeQueries.scan }

export const cheapestBare = (ledger: Ledger.Ledger): string =>
  Object.keys(bareQueries).toSorted((a, b) => Ledger.mean(ledger, work, a) - Ledger.mean(ledger, work, b))[0]!

const startBare = (setup: Subjects.Setup, queries: Readonly<Record<string, HomeQuery>>) =>
  Effect.forEach(Object.entries(queries), ([name, home]) => Subjects.bare(setup, name, home), together)

/** The same readers come to each subject. Nobody posts, so they must get the same pages. */
const compare = Effect.fnUntraced(function*(subjects: ReadonlyArray<Subjects.Subject>) {
  yield* Effect.forEach(subjects, Work.warmUp, together)
  const ledger: Ledger.Ledger = []
  const answers = new Map<number, Set<string>>()
  for (const subject of Ledger.rounds(rounds.alone, subjects).flat()) {
    const read = Work.read(
      subject,
      subject.newReaders(Work.readerShares.block),
      pages,
      Work.usualPace,
      (reader, statuses) => {
        answers.set(reader, (answers.get(reader) ?? new Set<string>()).add(statuses.map(({ id }) => id).join()))
      }
    )
    yield* Ledger.record(ledger, work, subject, read)
  }
  const differing = [...answers.values()].filter(({ size }) => size > 1).length
  const what = "readers whose posts differ between the servers"
  return { ledger, agreement: { what, goal: "0", measured: `${differing} of ${answers.size}`, isMet: differing === 0 } }
})

export const inOneProcess = Effect.fnUntraced(function*(setup: Subjects.Setup) {
  const { other } = setup
  const baselines = [withoutIndex, ...other === undefined ? [] : [{ name: basename(other.checkout), other }]]
  const [servers, bare] = yield* Effect.all([
    Effect.forEach([withIndex, ...baselines], (variant) => Subjects.oneProcess(setup, variant), together),
    startBare(setup, bareQueries)
  ], together)
  const { agreement, ledger } = yield* compare([...servers, ...bare])
  return Ledger.partOf("Readers with 200 follows, half of them stars", ledger, [
    ...baselines.map(({ name }) => Ledger.ratio(ledger, work, withIndex.name, name, 0.8)),
    Ledger.ratio(ledger, work, withIndex.name, cheapestBare(ledger)),
    agreement
  ])
}, Effect.scoped)

export const byQuery = Effect.fnUntraced(function*(setup: Subjects.Setup) {
  const { agreement, ledger } = yield* compare(yield* startBare(setup, homeQueries))
  return Ledger.partOf("The bare server with each of its queries", ledger, [agreement])
}, Effect.scoped)

/** Every runner's index follows all posts, but serves only its own readers. So the posts' cost belongs to the result. */
export const inCluster = Effect.fnUntraced(function*(setup: Subjects.Setup) {
  const { readersPerSecond, runners } = clusterLoad
  const postsPerSecond = Math.max(1, whole(setup.options, "posts", clusterLoad.postsPerSecond))
  const works = { both: `${work} and ${postsPerSecond / readersPerSecond} posts`, post: "a post without readers" }
  const subjects = yield* Effect.forEach(
    [withIndex, withoutIndex],
    (variant) => Subjects.cluster(setup, variant, runners)
  )
  yield* Effect.forEach(subjects, (one) => Effect.andThen(Work.starsPost(setup, one), Work.warmUp(one)), together)
  const ledger: Ledger.Ledger = []
  for (const subject of Ledger.rounds(rounds.inCluster, subjects).flat()) {
    const readers = subject.newReaders(Work.readerShares.block / 2)
    const posts = Math.ceil(readers.length * postsPerSecond / readersPerSecond)
    const post = (count: number) =>
      Work.post(subject, count, () => setup.population.anyActive(subject.random), Work.steadily(postsPerSecond))
    const both = Effect.all(
      [Work.read(subject, readers, pages, Work.steadily(readersPerSecond)), post(posts)],
      together
    )
    yield* Ledger.record(ledger, works.both, subject, Effect.as(both, readers.length))
    yield* Ledger.record(ledger, works.post, subject, post(Math.ceil(posts / 2)))
  }
  return Ledger.partOf(
    `${runners} runners, with ${readersPerSecond} readers and ${postsPerSecond} posts a second`,
    ledger,
    Object.values(works).map((one) => Ledger.ratio(ledger, one, withIndex.name, withoutIndex.name))
  )
}, Effect.scoped)
