/** Measures what groups add to a page of Home, and how soon the members of a large group can read a post. */
import { Effect } from "effect"
import * as People from "../../datacenters/People.ts"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import * as Member from "../cluster/Member.ts"
import * as Metrics from "../cluster/Metrics.ts"
import { measureCost } from "../feed/Cost.ts"
import type { TestBed } from "../feed/Steps.ts"
import { type Bench, type BenchOptions, partsOf, whole } from "../harness/Bench.ts"
import { profiled } from "../memory/Probing.ts"
import * as Population from "./Population.ts"
import { type DeliveryFigure, groupsReport, type HomeFigure } from "./Report.ts"

const full = { members: 100_000, people: 1_500, groups: 50, rate: 1_000, rounds: 3, posts: 5 }
/** A cold front would shed load, and refused pages cost less. */
const env = { REQUEST_WAIT_MILLIS_MAX: "0" }
const parts = ["home", "large"] as const
const cohorts = ["none", "push", "pull"] as const
const modes = ["pull", "push"] as const
const patienceSeconds = 60
const pollMillis = 5
/** Members whose timelines are checked after each post, outside the measured time. */
const sampleSize = 200

interface Bed extends TestBed {
  readonly member: Member.Member
  readonly frontsUrl: string
  readonly probeFolder: string
}

const middleOf = <A>(all: ReadonlyArray<A>, by: (one: A) => number): A =>
  all.toSorted((a, b) => by(a) - by(b))[all.length >> 1]!

const setMode = Effect.fnUntraced(function*({ member }: Bed, group: bigint, wanted: (typeof modes)[number]) {
  yield* member.setOverride(group, wanted)
  const isSet = Effect.map(member.describe(group), ({ mode }) => mode.mode === wanted)
  yield* Metrics.until(`mode ${wanted}`, patienceSeconds, 50, isSet)
})

const homeOf = ({ frontsUrl }: Bed, { token }: Population.Somebody) =>
  People.at({ frontsUrl, token }).api<ReadonlyArray<{ readonly id: string; readonly group?: object }>>(
    "/timelines/home"
  )

/** The cohorts alternate, so that a change of the machine's speed affects all. The first round warms up. */
const measureHome = Effect.fnUntraced(function*(bed: Bed, population: Population.Population, options: BenchOptions) {
  yield* Effect.forEach(population.pull.groups, (group) => setMode(bed, group, "pull"), { concurrency: full.groups })
  yield* bed.member.makeResident(cohorts.flatMap((name) => population[name].people), () => {})
  const rounds = Math.max(1, whole(options, "rounds", full.rounds))
  const plan = {
    port: Number(new URL(bed.frontsUrl).port),
    mix: { home: 1, user: 0, post: 0, list: 0 },
    rate: whole(options, "rate", full.rate),
    warmSeconds: 0,
    seconds: options.seconds / (1 + rounds),
    connections: 64
  }
  const figures: Array<HomeFigure> = []
  for (let round = 0; round <= rounds; round++) {
    for (const cohort of cohorts) {
      const people = population[cohort].people.map(({ accountId, token }) => ({ accountId, token }))
      const run = measureCost(bed, { ...plan, people, seed: options.seed + round })
      const { costs: { micros }, result } = yield* options.isProfiled && round === 1
        ? profiled(
          bed.watched.slice(0, bed.members.length).map(({ pid }) => pid),
          bed.probeFolder,
          `groups-${cohort}`,
          options.out,
          run
        )
        : run
      if (round > 0 && result.kinds.home.bad > 0) {
        return yield* Effect.fail(new Error(`statuses: ${JSON.stringify(result.statuses)}`))
      }
      const pages = yield* Effect.forEach(population[cohort].people.slice(0, 10), (one) => homeOf(bed, one))
      const groupShare = pages.flat().filter(({ group }) => group !== undefined).length / pages.flat().length
      const total = Object.values(micros).reduce((sum, one) => sum + one, 0)
      yield* BenchCluster.say(`round ${round}, ${cohort}: ${Math.round(total)} µs`)
      if (round > 0) figures.push({ cohort, groupShare, micros, total })
    }
  }
  return cohorts.map((name) => middleOf(figures.filter(({ cohort }) => cohort === name), ({ total }) => total))
})

/** Returns the milliseconds from sending a post until the last member of every shard has it. A shard is served in one piece. */
const deliverOnce = Effect.fnUntraced(function*(bed: Bed, { group, members }: Population.Population["large"]) {
  const { directory, readOne } = bed.member
  const lastOfShards = [...new Map(members.map((one) => [directory.shardOf(one.accountId), one])).values()]
  const author = People.at({ frontsUrl: bed.frontsUrl, token: members[0]!.token })
  const started = performance.now()
  const { id } = yield* author.post("News for all members", { group_id: String(group) })
  const has = (one: Member.Reader) => Effect.map(readOne(one, 1), ([newest]) => newest?.id === BigInt(id))
  yield* Effect.forEach(lastOfShards, (one) => Metrics.until("the post", patienceSeconds, pollMillis, has(one)), {
    concurrency: 8
  })
  const [newest] = yield* homeOf(bed, members.at(-1)!)
  const millis = performance.now() - started
  const sample = members.filter((_, i) => i % Math.ceil(members.length / sampleSize) === 0)
  const isEverywhere = newest?.id === id && (yield* Effect.forEach(sample, has, { concurrency: 8 })).every(Boolean)
  return isEverywhere ? millis : yield* Effect.fail(new Error(`some members do not have the post ${id}`))
})

const measureLarge = Effect.fnUntraced(function*(bed: Bed, large: Population.Population["large"]) {
  yield* BenchCluster.say("making the timeline of every member resident")
  yield* bed.member.makeResident(large.members, () => {})
  return yield* Effect.forEach(modes, (mode) =>
    Effect.gen(function*() {
      yield* setMode(bed, large.group, mode)
      const all = yield* Effect.replicateEffect(deliverOnce(bed, large), 1 + full.posts)
      const [first, later] = [all[0]!, all.slice(1)]
      return { mode, first, median: middleOf(later, Number), slowest: Math.max(...later) } satisfies DeliveryFigure
    }))
})

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const chosen = partsOf(options, parts)
  const size = {
    people: full.people,
    groups: Math.max(1, whole(options, "groups", full.groups)),
    members: Math.max(2, whole(options, "members", Math.round(full.members * options.scale)))
  }
  const cluster = yield* BenchCluster.make(options, env)
  yield* BenchCluster.say(`loading ${size.people} people, and a group of ${size.members} others`)
  const population = yield* Population.load(cluster.postgresUrl, size, options.seed)
  const [runner, front] = yield* Effect.all([cluster.startRunner(), cluster.startFront()], { concurrency: 2 })
  const bed: Bed = {
    members: [runner, front],
    watched: BenchCluster.watched(cluster, [runner, front]),
    member: yield* Member.join(cluster.postgresUrl),
    frontsUrl: front.url,
    probeFolder: cluster.probeFolder
  }
  const home = chosen.includes("home") ? yield* measureHome(bed, population, options) : []
  return groupsReport(size, home, chosen.includes("large") ? yield* measureLarge(bed, population.large) : [])
})

export const groups: Bench = {
  name: "groups",
  about: "CPU time of Home for members of many groups, and the delay of a post in a large private group",
  options: {
    parts: `what to measure (${parts.join(",")})`,
    groups: `groups of each member (${full.groups})`,
    rate: `pages of Home a second (${full.rate})`,
    rounds: `measurements of Home, which share --seconds with one that warms up; the median counts (${full.rounds})`,
    members: `members of the large group (${full.members} × scale)`
  },
  run: (options) => Effect.scoped(measure(options))
}
