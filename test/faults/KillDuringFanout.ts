/**
 * Kills a runner during fan-outs to many followers. Then checks that every timeline has each acknowledged post once.
 */
import type { Member } from "@rookery/cluster/local/LocalCluster"
import { PostId } from "@rookery/domain/ids/Ids"
import { defaults } from "@rookery/entities/Settings"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import * as Client from "@rookery/testkit/Client"
import { draft } from "@rookery/testkit/Drafts"
import { Deferred, Effect, Schedule } from "effect"
import { violated } from "../oracle/Scenario.ts"
import { quiesce } from "../oracle/Verify.ts"
import * as Crowd from "./Crowd.ts"
import { recoveryMillis, runnersOf } from "./Faults.ts"
import * as Fixture from "./Fixture.ts"

const postsAtOnce = 8
/** Number of entries to compare in each timeline. */
const newestMax = 40

export interface Stage {
  readonly client: Client.Client
  readonly crowd: Crowd.Crowd
  /** Ids of the author's posts. */
  readonly acknowledged: Array<bigint>
}

/**
 * Creates an author with `size` followers. Call it before any runner starts, since it writes directly to the database.
 */
export const prepare = (name: string, size: number) =>
  Effect.gen(function*() {
    const client = yield* Client.make({ attemptMillis: 5_000, patienceMillis: 40_000 })
    const stage: Stage = { client, crowd: yield* Crowd.make(name, size), acknowledged: [] }
    return stage
  })

/** Loads the timeline of every follower into memory. */
export const warm = ({ crowd }: Stage) =>
  Effect.asVoid(Crowd.homes(crowd.followers, 1).pipe(Effect.retry(Schedule.recurs(2))))

const publish = ({ acknowledged, client, crowd }: Stage, key: string) =>
  Effect.map(client.publish(crowd.author.id, key, draft("to everyone")), (post) => void acknowledged.push(post.id))

/** Finds the runner with the author's actor. It is the one whose counter changes after a post. */
const runnerOfAuthor = (fixture: Fixture.Fixture, stage: Stage) =>
  Effect.gen(function*() {
    const runners = runnersOf(fixture)
    const counts = Effect.forEach(runners, (runner) => Fixture.metric(runner, "rookery_published_total"))
    const before = yield* counts
    yield* publish(stage, `probe ${stage.acknowledged.length}`)
    const after = yield* counts
    return runners.find((_, n) => after[n]! > before[n]!) ??
      (yield* violated("a runner published the post", { before, after }))
  })

/**
 * Commits two posts without their fan-out, as a runner does that is killed right after the commit. Their outbox row stays
 * claimed until the claim expires.
 */
const commitWithoutFanout = ({ acknowledged, crowd: { author } }: Stage) =>
  Effect.gen(function*() {
    const { version } = (yield* (yield* AuthorStore).load(author.id))!
    const ids = (yield* (yield* IdSource).mintMany(2)).map((id) => PostId.make(id))
    const row = { author: author.id, version, draft: draft("left behind"), claimMillis: defaults.claimMillis }
    const results = yield* (yield* PostStore).publishTogether(
      ids.map((id) => ({ ...row, id, requestKey: `left ${id}` }))
    )
    if (results.some(({ _tag }) => _tag !== "Published")) yield* violated("the posts are committed", { results })
    acknowledged.push(...ids)
  })

const backlog = Effect.flatMap(OutboxStore, (outbox) => Effect.map(outbox.backlog, ({ rows }) => rows))

/** Returns the milliseconds until readers of every shard get answers again. */
const untilServed = ({ crowd }: Stage) =>
  Effect.gen(function*() {
    const from = performance.now()
    yield* Crowd.homes(crowd.followers.filter((_, n) => n % 10 === 0), 1)
    return performance.now() - from
  })

/**
 * Publishes many posts at once and kills the runner at the first acknowledgement. Ends when all posts are acknowledged
 * and delivered, and readers get answers again.
 */
const publishAndKill = (stage: Stage, runner: Member, isOwn: boolean) =>
  Effect.gen(function*() {
    const killed = yield* Deferred.make<number, StoreError>()
    let killedAt = 0
    const kill = runner.kill("SIGKILL").pipe(
      Effect.andThen(Effect.sync(() => (killedAt = performance.now()))),
      Effect.andThen(Deferred.into(backlog, killed))
    )
    let isKilled = false
    const killAtFirst = Effect.suspend(() => {
      if (isKilled) return Effect.void
      isKilled = true
      return kill
    })
    const round = stage.acknowledged.length
    if (isOwn) yield* commitWithoutFanout(stage)
    const post = (n: number) => Effect.andThen(publish(stage, `burst ${round} ${n}`), killAtFirst)
    const posts = Effect.forEach(Array.from({ length: postsAtOnce }, (_, n) => n), post, { concurrency: "unbounded" })
    const served = Effect.andThen(Deferred.await(killed), untilServed(stage))
    const [, millis] = yield* Effect.all([posts, served], { concurrency: 2 })
    yield* quiesce(recoveryMillis)
    return { millis, open: yield* Deferred.await(killed), doneMillis: performance.now() - killedAt }
  })

const verify = ({ acknowledged, crowd }: Stage, when: string) =>
  Effect.gen(function*() {
    const expected = [...acknowledged].sort((a, b) => (a > b ? -1 : 1)).slice(0, newestMax)
    const homes = yield* Crowd.homes([...crowd.followers, crowd.author], newestMax)
    const wrong = [...homes].filter(([, ids]) =>
      ids.length !== expected.length || ids.some((id, n) => id !== expected[n])
    )
    if (wrong.length > 0) {
      yield* violated("every follower has every acknowledged post, once (I1, I2)", {
        when,
        wrong: wrong.length,
        timelines: homes.size,
        expected,
        first: wrong.slice(0, 3)
      })
    }
  })

export interface KillResult {
  /** Milliseconds from the kill until readers of every shard got answers. */
  readonly millis: number
  /** Number of unfinished fan-outs right after the kill. */
  readonly open: number
  /** Milliseconds from the kill until all fan-outs were finished. */
  readonly doneMillis: number
}

/** Kills the runner with the author's actor or another one, and starts a replacement. */
export const killDuringFanout = (fixture: Fixture.Fixture, stage: Stage, whose: "own" | "other") =>
  Effect.gen(function*() {
    const own = yield* runnerOfAuthor(fixture, stage)
    yield* quiesce(recoveryMillis)
    yield* verify(stage, "before the kill")
    const victim = whose === "own" ? own : runnersOf(fixture).find((runner) => runner !== own)!
    const result: KillResult = yield* publishAndKill(stage, victim, victim === own)
    yield* verify(stage, `after the ${whose} runner was killed`)
    yield* fixture.startRunner()
    return result
  })
