/** A live Home of the client library, while the front with its stream and a runner are killed. */
import { assert, it, vi } from "@effect/vitest"
import { accountRef, createClient } from "@rookery/client/Main"
import { createAppClient, signToken } from "@rookery/client/Server"
import * as Management from "@rookery/front/features/apps/Management"
import { AppStore } from "@rookery/store/apps/AppStore"
import { Effect } from "effect"
import * as Balancer from "./Balancer.ts"
import { env, recoveryMillis } from "./Faults.ts"
import * as Fixture from "./Fixture.ts"

const PUBLIC_URL = "https://rookery.example"
const authors = ["a", "b", "c", "d", "e", "f"]

const soon = (check) => Effect.promise(() => vi.waitFor(check, { timeout: 2 * recoveryMillis, interval: 100 }))

const summaryOf = (posts) => posts.map(({ content, id }) => `${id} ${content}`)

/** The client does not repeat an edit or a deletion. Both are safe to repeat here. */
const insist = (write) =>
  vi.waitFor(() => write().catch((error) => assert.strictEqual(error.status, 404, error.message)), {
    timeout: 2 * recoveryMillis,
    interval: 300
  })

/** Publishes a post in each round, and edits or deletes the one before. `texts` has what must remain, by id. */
const write = async (client, name, texts, progress) => {
  for (let round = 0, last; !progress.isOver; round++) {
    const { content, id } = await client.publish({ status: `${name} ${round}` })
    texts.set(id, content)
    if (round % 3 === 1) {
      await insist(() => client.put("/api/v1/statuses/{id}", { path: { id: last }, body: { status: "edited" } }))
      texts.set(last, "<p>edited</p>")
    } else if (round % 3 === 2) {
      await insist(() => client.delete("/api/v1/statuses/{id}", { path: { id: last } }))
      texts.delete(last)
    }
    last = id
    progress.rounds++
    await new Promise((resolve) => setTimeout(resolve, 300))
  }
}

it.live(
  "a live Home ends equal to the timeline, without a gap or a duplicate (I2, I9)",
  () =>
    Fixture.withFixture(
      { ...env, PUBLIC_URL },
      Effect.fnUntraced(function*(fixture) {
        const members = [fixture.startFront(), fixture.startFront(), fixture.startRunner(), fixture.startRunner()]
        const [first, second, runner] = yield* Effect.all(members, { concurrency: 4 })
        const url = yield* Balancer.start([first.url, second.url])
        const [store, audit] = [yield* AppStore, { by: null, reason: "a test" }]
        const added = yield* Management.addApp(store, "Recipes", audit)
        const { secret: serverKey } = yield* Management.createKey(store, added, { kind: "server" }, audit)
        const { key: { id }, secret } = yield* Management.createKey(store, added, { kind: "signing" }, audit)
        const signingKey = { id, secret }
        const app = createAppClient({ url, serverKey, retries: 10 })

        const streams = []
        const reader = createClient({
          url,
          token: () => signToken({ url: PUBLIC_URL, signingKey, user: "reader" }),
          fetch: async (request) => {
            const response = await fetch(request)
            const { pathname, searchParams } = new URL(request.url)
            if (pathname === "/api/x/stream" && response.ok) {
              streams.push({ front: response.headers.get("x-front"), isResumed: searchParams.has("cursor") })
            }
            return response
          }
        })
        yield* Effect.promise(async () => {
          for (const external_id of ["reader", ...authors]) {
            await app.post("/api/x/app/accounts", { body: { external_id } })
          }
          for (const name of authors) {
            await app.as("reader").post("/api/v1/accounts/{id}/follow", { path: { id: accountRef(name) } })
          }
        })

        const [texts, progress] = [new Map(), { rounds: 0, isOver: false }]
        const writing = Promise.all(authors.map((name) => write(app.as(name), name, texts, progress)))
        yield* Effect.addFinalizer(() => Effect.sync(() => progress.isOver = true))
        const someRounds = Effect.suspend(() => {
          const goal = progress.rounds + 4 * authors.length
          return soon(() => assert.isAtLeast(progress.rounds, goal))
        })

        // Home opens while posts are being written, and has older pages.
        yield* someRounds
        const home = reader.liveHome({ pageSize: 5 })
        let isOrdered = true
        const unsubscribe = home.subscribe(({ posts }) => {
          isOrdered &&= posts.every(({ id }, at) => at === 0 || BigInt(id) < BigInt(posts[at - 1].id))
        })
        yield* Effect.addFinalizer(() => Effect.sync(unsubscribe))
        yield* soon(async () => {
          await home.loadMore()
          assert.deepInclude(home.getSnapshot(), { state: "live", hasMore: false })
        })
        yield* someRounds

        yield* (streams[0].front === "front1" ? first : second).kill("SIGKILL")
        yield* runner.kill("SIGKILL")
        yield* someRounds
        progress.isOver = true
        yield* Effect.promise(() => writing)

        const written = [...texts].sort(([a], [b]) => BigInt(a) < BigInt(b) ? 1 : -1).map((pair) => pair.join(" "))
        yield* soon(async () => {
          const timeline = await Array.fromAsync(reader.items("/api/v1/timelines/home", { query: { limit: 40 } }))
          assert.deepStrictEqual(summaryOf(timeline), written)
          assert.deepStrictEqual(summaryOf(home.getSnapshot().posts), written)
        })
        assert.isTrue(isOrdered)
        assert.notStrictEqual(streams.at(-1).front, streams[0].front)
        assert.isTrue(streams.slice(1).every(({ isResumed }) => isResumed), "the list was resumed, not reloaded")
      })
    ),
  240_000
)
