/**
 * Tests what clients see behind a load balancer that trusts `/ready`, while each dependency is slow, is down, and comes
 * back.
 */
import { assert, describe, it } from "@effect/vitest"
import type { Member } from "@rookery/cluster/local/LocalCluster"
import { Effect } from "effect"
import * as Fixture from "./Fixture.ts"
import * as RequestLoops from "./RequestLoops.ts"
import * as Site from "./Site.ts"
import * as Visitors from "./Visitors.ts"

type Step = Effect.Effect<unknown, unknown>
type Answers = ReadonlyArray<RequestLoops.Answer<Site.Kind>>

interface Fault {
  readonly name: string
  readonly begin: Step
  /** Waits until the processes have noticed the fault. */
  readonly noticed?: Step
  readonly end: Step
  /** Requests that get 503 once the fault is noticed. All others get 200. */
  readonly failing?: ReadonlyArray<Site.Kind>
  /** Further requests that may get 503 while the fault begins or ends. */
  readonly disturbed?: ReadonlyArray<Site.Kind>
  readonly check?: (answers: Answers) => void
}

/** A fault lasts at least as long as the load balancer needs to remove a front. */
const balancerMillis = 1_500

/** Waits until `/ready` names the server as away, or none. It must answer 200 all the time, on both ports. */
const readyNames = (members: ReadonlyArray<Member>, server: string | undefined) =>
  Effect.forEach(
    members.flatMap(({ opsUrl, url }) => [opsUrl, url]),
    (url) =>
      RequestLoops.until(
        `${url}/ready names ${server ?? "nothing"}`,
        Effect.promise(async () => {
          const response = await fetch(`${url}/ready`)
          const { degraded, missing } = await response.json() as Record<"degraded" | "missing", ReadonlyArray<string>>
          assert.deepStrictEqual([response.status, missing], [200, []])
          return server === undefined ? degraded.length === 0 : degraded.includes(server)
        })
      )
  )

const breakersOpen = (members: ReadonlyArray<Member>, dependency: string, count: 0 | 1) =>
  Effect.forEach(members, (member) =>
    RequestLoops.until(
      `${member.name} has ${count} open breakers for ${dependency}`,
      Effect.map(Fixture.metric(member, `rookery_breakers_open{dependency="${dependency}"}`), (open) => open === count)
    ))

const isOk = ({ status }: Answers[number]): boolean => status === 200

const allSucceed = (traffic: Site.Site["traffic"]) =>
  RequestLoops.until("all requests succeed", Effect.map(Effect.orDie(traffic.sample), (answers) => answers.every(isOk)))

const faultsOf = (
  { nats, postgres, redis }: Fixture.Fixture,
  { fronts, liked, links, objects, runner, startRunner, traffic }: Site.Site
): ReadonlyArray<Fault> => {
  const members = [runner, ...fronts]
  const slow = (link: typeof links.redis) => ({
    begin: link.change({ latencyMillis: 500 }),
    end: link.change({ latencyMillis: 0 })
  })
  const withoutPostgres = {
    // The pause covers one more refresh of the shard locks.
    noticed: Effect.all([breakersOpen(members, "postgres", 1), readyNames(members, "postgres"), Effect.sleep(2_000)]),
    failing: ["post"],
    disturbed: ["home", "profile", "trends", "picture"],
    check: (answers: Answers) => {
      for (const { headers, text } of answers.filter(({ kind }) => kind === "home")) {
        assert.deepStrictEqual([headers.get("x-rookery-degraded"), JSON.parse(text)[0].id], ["database", liked])
      }
    }
  } as const
  return [
    { name: "Redis is slow", ...slow(links.redis), noticed: breakersOpen(members, "redis", 1) },
    {
      name: "Redis is unavailable",
      begin: redis.stop,
      end: redis.start,
      noticed: Effect.andThen(breakersOpen(members, "redis", 1), readyNames(members, "snapshots"))
    },
    { name: "the object store is slow", ...slow(links.objects) },
    {
      name: "the object store fails",
      begin: Effect.sync(() => objects.failNext(Number.POSITIVE_INFINITY)),
      end: Effect.sync(() => objects.failNext(0)),
      noticed: breakersOpen(fronts, "media", 1),
      failing: ["picture"]
    },
    {
      name: "the object store is unavailable",
      begin: objects.stop,
      end: objects.start,
      noticed: breakersOpen(fronts, "media", 1),
      failing: ["picture"]
    },
    { name: "Postgres is slow", ...slow(links.postgres) },
    {
      name: "Postgres hangs",
      begin: links.postgres.change({ isCut: true }),
      end: links.postgres.change({ isCut: false }),
      ...withoutPostgres
    },
    // Fronts empty their caches a moment after a restart of Postgres, so the next fault must not need warm caches.
    { name: "Postgres is unavailable", begin: postgres.stop, end: postgres.start, ...withoutPostgres },
    { name: "NATS is slow", ...slow(links.nats) },
    {
      name: "NATS is unavailable",
      begin: Effect.andThen(nats.stop, Effect.sleep(4_000)),
      end: nats.start,
      noticed: readyNames(members, "bus")
    },
    { name: "the runner is slow", ...slow(links.runner) },
    {
      name: "the runner hangs for a moment",
      begin: Effect.all([
        runner.kill("SIGSTOP"),
        Effect.ensuring(
          Effect.raceAll(fronts.map((front) => breakersOpen([front], "runners", 1))),
          runner.kill("SIGCONT")
        )
      ]),
      end: Effect.void,
      noticed: Effect.andThen(breakersOpen(fronts, "runners", 0), allSucceed(traffic)),
      // After a longer pause, the runner refuses reads until it has confirmed its locks.
      disturbed: ["home", "post"]
    },
    {
      name: "the only runner is killed",
      begin: runner.kill("SIGKILL"),
      // Postgres answers for the runner while that is still a member.
      noticed: RequestLoops.until(
        "home fails",
        Effect.map(Effect.orDie(traffic.sample), (answers) => answers.some((one) => one.kind === "home" && !isOk(one)))
      ),
      end: startRunner,
      failing: ["home", "post"]
    },
    { name: "a front stops", begin: fronts[0].stop, end: Effect.void }
  ]
}

const recovered = (fixture: Fixture.Fixture, { traffic }: Site.Site) =>
  Effect.gen(function*() {
    yield* readyNames(fixture.members(), undefined)
    for (const dependency of ["postgres", "redis", "media"]) yield* breakersOpen(fixture.members(), dependency, 0)
    yield* allSucceed(traffic)
  })

const suffer = (
  fixture: Fixture.Fixture,
  site: Site.Site,
  { begin, check, disturbed = [], end, failing = [], name, noticed = Effect.void }: Fault
) =>
  Effect.gen(function*() {
    const from = performance.now()
    yield* begin
    yield* Effect.all([noticed, Effect.sleep(balancerMillis)], { concurrency: 2 })
    const during = yield* site.traffic.sample
    for (const { kind, status, text } of during) {
      assert.strictEqual(status, failing.includes(kind) ? 503 : 200, `${name}: ${kind}: ${text}`)
    }
    check?.(during)
    yield* end
    const endedAt = performance.now()
    yield* recovered(fixture, site)
    console.log(
      `${name} for ${Math.round(endedAt - from)} ms, normal ${Math.round(performance.now() - endedAt)} ms later. ${
        RequestLoops.summaryOf(during)
      }`
    )
    for (const { headers, kind, status, text } of site.traffic.after(from).filter((answer) => !isOk(answer))) {
      assert.include([...failing, ...disturbed], kind, `${name}: ${text}`)
      // A 503 of the load balancer has no `Retry-After`.
      assert.deepStrictEqual([status, headers.has("retry-after")], [503, true], `${name}: ${kind}: ${text}`)
    }
  })

describe("clients of two fronts behind HAProxy", () => {
  it.live(
    "lose only what needs a failed dependency, and no acknowledged post",
    () =>
      Fixture.withFixture(
        { LOG_LEVEL: "Info", SHUTDOWN_DELAY_MILLIS: "3000", WEB_APP: "false" },
        (fixture) =>
          Effect.gen(function*() {
            const site = yield* Site.start(fixture)
            yield* recovered(fixture, site)
            // From now on the writer's timeline is in memory, where it could miss posts.
            yield* Visitors.home(site.writer, site.url, 40)
            for (const fault of faultsOf(fixture, site)) yield* suffer(fixture, site, fault)
            const acknowledged = site.traffic.after(0).filter((answer) => answer.kind === "post" && isOk(answer))
            assert.includeMembers(
              yield* Visitors.home(site.writer, site.url, 40),
              acknowledged.map(({ text }) => JSON.parse(text).id)
            )
          })
      ),
    400_000
  )
})
