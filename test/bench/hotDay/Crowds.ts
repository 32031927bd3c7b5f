/** Many people do the same at once. */
import type { Person } from "@rookery/testkit/hot/Names"
import { Array as Arrays, Effect, Number as Numbers } from "effect"
import { microsOf } from "../harness/ProcessCpu.ts"
import type { Site } from "./Site.ts"

const readers = { count: 200, atOnce: 50 }
export const storm = { count: 1_000, atOnce: 200 }

/** What one successful request costs, with the work that follows it. */
const costsOf = Effect.fnUntraced(
  function*(site: Site, people: ReadonlyArray<Person | undefined>, request: string, concurrency: number) {
    const before = yield* site.cpu
    const all = Effect.forEach(people, (person) => Effect.isSuccess(site.send(person, request)), { concurrency })
    const [outcomes, { total }] = yield* site.count(Effect.tap(all, site.settled))
    const good = outcomes.filter(Boolean).length
    return {
      failed: people.length - good,
      statements: total.statements / good,
      buffers: total.buffers / good,
      cpuMillis: Numbers.sumAll(Object.values(microsOf(before, yield* site.cpu, good))) / 1_000
    }
  }
)

const threadOf = ({ names }: Site): string => `GET v1/statuses/${names.viral}/context?page_size=200`

/** Each read comes after a warm-up by as many other people. */
export const measure = Effect.fnUntraced(function*(site: Site) {
  const { cast: { star }, fan, sizes, viral } = site.names
  const read = (request: string, reader: (n: number) => Person | undefined) => {
    const from = (first: number) =>
      costsOf(site, Arrays.makeBy(readers.count, (i) => reader(first + i)), request, readers.atOnce)
    return Effect.andThen(from(0), from(readers.count))
  }
  const withoutBells = Arrays.makeBy(storm.count, (i) => fan(sizes.followers - 1 - i))
  const write = (verb: string) => costsOf(site, withoutBells, `POST v1/accounts/${star.id}/${verb}`, storm.atOnce)
  return {
    "first Home": yield* read("GET v1/timelines/home", fan),
    "thread": yield* read(threadOf(site), fan),
    "thread, Top": yield* read(`${threadOf(site)}&order=top`, fan),
    "public page": yield* site.profiled("page", read(`GET /@${star.username}/${viral}`, () => undefined)),
    "unfollow": yield* write("unfollow"),
    "follow": yield* write("follow")
  }
})

/** What the fan who replied last finds on the thread's first page. */
export const firstPage = (site: Site) => {
  const { answered, fan, mostLiked, posts, sizes } = site.names
  const last = sizes.replies - 1
  return Effect.map(
    site.send<{ descendants: ReadonlyArray<{ id: string }> }>(fan(last), `${threadOf(site)}&order=top`),
    ({ descendants }) =>
      Object.entries({ "own": [posts.replies.at(last)], answered, "most liked": [mostLiked] }).map(([name, ids]) => (
        { name, wanted: ids.length, found: descendants.filter(({ id }) => ids.includes(id)).length }
      ))
  )
}
