/** Holds the requests and statements of a visit by somebody who was here three hours ago. One more needs a reason. */
import { assert, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/internal/local/FreePort"
import { ensureBuilt } from "@rookery/web/internal/Build"
import { accountsKey, placeKey } from "@rookery/web/internal/StorageKeys"
import * as Web from "@rookery/web/internal/Web"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { drain } from "../../packages/front/test/fixtures/Background.ts"
import { readLog } from "../../packages/front/test/fixtures/Caches.ts"
import { skippingClock } from "../../packages/front/test/fixtures/Clock.ts"
import { withFront } from "../../packages/front/test/fixtures/FrontFixture.ts"
import * as SentStatements from "../../packages/front/test/fixtures/SentStatements.ts"
import { startTestBrowser } from "./Browser.ts"
import { stopLongTimers } from "./FirstVisit.ts"
import { soon, until, visit } from "./Site.ts"

const [desk, phone] = [1_280, 390]

/** Opens Home, scrolls, and closes the tab. Returns the number of requests before that, and the last place. */
const read = async (site, me, width) => {
  const value = JSON.stringify({ accounts: [{ ...me, acct: "ann", displayName: "", avatar: "" }], current: me.id })
  const { page } = await visit(site, "about:blank", {
    viewport: { width, height: 800 },
    storageState: { cookies: [], origins: [{ origin: site.url, localStorage: [{ name: accountsKey, value }] }] }
  })
  const requests = []
  page.on("request", (request) => request.url().includes("/api/") && requests.push(request))
  // `Place.test.ts` holds how often the timer sends a marker.
  await stopLongTimers(page)
  await Promise.all([page.waitForResponse(/since_id/), page.waitForResponse(/unread_count/), page.goto("/")])
  if (width === desk) await page.locator(".aside").getByRole("button", { name: "Follow" }).waitFor()
  const place = `JSON.parse(localStorage.getItem("${placeKey}-${me.id}"))?.post`
  await until(page, `${place} !== undefined`)
  const before = await page.evaluate<string>(place)
  await page.evaluate("scrollBy(0, 400)")
  await until(page, `${place} !== "${before}"`)
  await Promise.all(requests.map((request) => request.response()))
  const result = {
    requests: requests.length,
    place: await page.evaluate<string>(place)
  }
  await page.close({ runBeforeUnload: true })
  return result
}

it.live("a returning reader's app asks little, and saves the place when its tab closes", () =>
  Effect.gen(function*() {
    const { record, sent } = SentStatements.make()
    const web = yield* Effect.promise(() => ensureBuilt(() => {}).then(Web.load))
    const browser = yield* startTestBrowser
    const port = yield* findFreePort
    const settings = { port, publicUrl: `http://127.0.0.1:${port}` }
    // The runner must not take the jump of the clock for a pause of its process.
    const options = {
      web,
      settings,
      entities: { pauseMaxMillis: Number.MAX_SAFE_INTEGER },
      limits: { homeCheckMillis: 600_000 }
    }
    yield* withFront(
      Effect.fnUntraced(function*(client) {
        const [sql, skip] = [yield* SqlClient.SqlClient, yield* skippingClock]
        const [ann, bob, eve] = yield* Effect.forEach(["ann", "bob", "eve"], client.signUp)
        yield* client.ok("POST", `/api/v1/accounts/${bob.id}/follow`, ann)
        yield* client.ok("POST", `/api/v1/accounts/${eve.id}/follow`, bob)
        for (let i = 0; i < 39; i++) yield* client.post(bob, `Post ${i}`)
        yield* drain(sql, "outbox")
        const cost = Effect.fnUntraced(function*(width) {
          yield* sql`DELETE FROM markers`
          yield* readLog(client)
          skip(3 * 3_600_000)
          yield* readLog(client)
          sent.length = 0
          // Totals, trends and the visitors' start page are the same for everybody.
          yield* client.ok("GET", "/")
          const shared = new Set(sent)
          const { place, requests } = yield* Effect.promise(() => read({ browser, url: client.base }, ann, width))
          const saved = sql`SELECT FROM markers WHERE last_read_id = ${BigInt(place)}`
          yield* Effect.promise(() => soon(async () => assert.lengthOf(await Effect.runPromise(saved), 1)))
          return { requests, statements: sent.filter((text) => !shared.has(text)).length }
        })
        yield* cost(desk)
        assert.deepStrictEqual(
          { desk: yield* cost(desk), phone: yield* cost(phone) },
          { desk: { requests: 12, statements: 10 }, phone: { requests: 10, statements: 7 } }
        )
      }),
      options
    ).pipe(record)
  }), 300_000)
