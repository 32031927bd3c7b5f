/** The single process and its Postgres under a wrong clock. */
import { assert, it } from "@effect/vitest"
import { Effect, Schedule } from "effect"
import { ask, commandOn, makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import * as FalseClock from "./FalseClock.ts"

const day = 86_400_000
const settings = { SEARCH_INDEX_MILLIS: "100" }

const until = <A>(what: string, read: Effect.Effect<A>, isThere: (answer: A) => boolean) =>
  Effect.repeat(read, { until: isThere, schedule: Schedule.spaced(200) }).pipe(
    Effect.timeoutOrElse({ duration: 60_000, orElse: () => Effect.die(new Error(`not within a minute: ${what}`)) })
  )

const start = Effect.fnUntraced(function*(dataDir: string, env: Readonly<Record<string, string>> = {}) {
  const { one, opsUrl, url } = yield* startOne(dataDir, { ...settings, ...env })
  const call = (token: string, path: string, form?) =>
    Effect.map(ask(`${url}${path}`, token, form), ({ body, status }) => {
      assert.strictEqual(status, 200, `${path}: ${JSON.stringify(body)}`)
      return body
    })
  const metrics = Effect.promise(async () => (await fetch(`${opsUrl}/metrics`)).text())
  return {
    one,
    url,
    call,
    post: (token: string, status: string, more = []) => call(token, "/api/v1/statuses", [["status", status], ...more]),
    awaitSearch: (token: string, word: string) =>
      until(`search finds ${word}`, call(token, `/api/v2/search?type=statuses&q=${word}`), (all) => all.statuses[0]),
    awaitSweep: until("a sweep", metrics, (text) => /last_success_time_seconds\{name="housekeeping"} [1-9]/.test(text)),
    stop: Effect.andThen(Effect.sync(() => one.kill("SIGTERM")), one.ended)
  }
})

it.live.skipIf(process.platform !== "linux")(
  "a clock that is a day or years ahead loses nothing, and posts stay in order after its correction (I6)",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const [dataDir, clock] = [yield* Program.folder, yield* FalseClock.make]
      const rookery = commandOn(dataDir)

      clock.setAhead(1)
      let server = yield* start(dataDir, clock.env)
      const env = { DATA_DIR: dataDir }
      const [ann, bob] = [yield* makeToken(env, "ann", "--admin"), yield* makeToken(env, "bob")]
      const ahead = yield* server.post(ann, "apricot #fruit")
      assert.approximately(Date.parse(ahead.created_at), Date.now() + day, 60_000)
      const annId = ahead.account.id
      yield* rookery(["accounts", "role", "ann", "owner"], 0, /owner/)
      const awaitProblems = (...kinds: ReadonlyArray<string>) =>
        until(
          kinds.join(),
          server.call(ann, "/api/x/admin/overview"),
          ({ problems }) =>
            problems.filter(({ check }) => check === "clock").map(({ kind }) => kind).join() === kinds.join()
        )
      const confirm = (days: number) =>
        Effect.map(
          ask(`${server.url}/api/x/admin/clock/confirm`, ann, { now: new Date(Date.now() + days * day).toISOString() }),
          ({ status }) => status
        )
      yield* server.call(bob, `/api/v1/accounts/${annId}/follow`, {})
      const list = yield* server.call(bob, "/api/v1/lists", { title: "Friends" })
      yield* server.call(bob, `/api/v1/lists/${list.id}/accounts`, { "account_ids[]": annId })
      yield* server.awaitSearch(ann, "apricot")
      yield* server.stop

      const timelines = ["home", "public", "tag/fruit", `list/${list.id}`].map((name) => `timelines/${name}`)
      const followsIn = Effect.fnUntraced(function*(word: string, previous: { id: string }) {
        const poll = [["poll[options][]", "yes"], ["poll[options][]", "no"], ["poll[expires_in]", "3600"]]
        const post = yield* server.post(ann, `${word} #fruit`, poll)
        assert.isTrue(BigInt(post.id) > BigInt(previous.id), "it sorts above the last one")
        assert.approximately(Date.parse(post.created_at), Date.now(), 60_000)
        assert.approximately(Date.parse(post.poll.expires_at), Date.now() + 3_600_000, 60_000)
        for (const path of [...timelines, `accounts/${annId}/statuses`]) {
          const read = (query: string) =>
            Effect.map(server.call(bob, `/api/v1/${path}?${query}`), (page) => page.map(({ id }) => id))
          assert.deepStrictEqual(yield* until(path, read(`since_id=${previous.id}`), (ids) => ids[0]), [post.id])
          assert.deepStrictEqual(yield* read("limit=2"), [post.id, previous.id], path)
        }
        yield* server.awaitSearch(ann, word)
        return post
      })

      server = yield* start(dataDir)
      yield* followsIn("banana", ahead)
      yield* awaitProblems("clock-set-back")
      yield* rookery(["clock", "confirm"], 0, /counts as the right time/)
      yield* awaitProblems()
      yield* server.stop

      clock.setAhead(3_650)
      server = yield* start(dataDir, clock.env)
      yield* server.one.says(/deletion by age is paused/)
      yield* server.awaitSweep
      assert.lengthOf(yield* server.call(ann, "/api/v1/notifications?types[]=follow"), 1)
      yield* awaitProblems("clock-jumped")
      assert.strictEqual(yield* confirm(0), 422)
      // The command runs with the right clock.
      assert.match((yield* Program.run("rookery", ["doctor"], env)).output, /clock jumped.*differs from the/s)
      yield* rookery(["clock", "status"], 0, /it jumped from .* paused until/)
      const farAhead = yield* server.post(ann, "cherry #fruit")
      yield* server.awaitSearch(ann, "cherry")

      // As a time service does it, while the server runs.
      clock.setAhead(0)
      yield* Effect.sleep(FalseClock.cacheMillisMax)
      yield* server.one.says(/The clock was set back/, 60_000)
      yield* followsIn("damson", farAhead)
      yield* rookery(["clock", "status"], 0, /is running\nit was set back .*\nnew ids are ahead/)
      yield* server.stop

      // For a server that was switched off for 100 days, the clock is right.
      clock.setAhead(100)
      server = yield* start(dataDir, clock.env)
      yield* server.awaitSweep
      assert.lengthOf(yield* server.call(ann, "/api/v1/notifications?types[]=follow"), 1)
      assert.strictEqual(yield* confirm(100), 200)
      yield* server.stop
      server = yield* start(dataDir, clock.env)
      yield* server.awaitSweep
      assert.isEmpty(yield* server.call(ann, "/api/v1/notifications?types[]=follow"))
      yield* server.stop
    })),
  600_000
)
