/** Holds the requests and statements of a visit by somebody who was here three hours ago. One more needs a reason. */
import { assert, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Front from "@rookery/front/Front"
import * as OtherDatacenters from "@rookery/front/OtherDatacenters"
import { readLog, skippingClock } from "@rookery/testkit/caches/Caches"
import * as SentStatements from "@rookery/testkit/caches/SentStatements"
import * as NoSnapshots from "@rookery/testkit/NoSnapshots"
import { eventually } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { ensureBuilt } from "@rookery/web/Build"
import { accountsKey, placeKey } from "@rookery/web/StorageKeys"
import * as Web from "@rookery/web/Web"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import * as People from "../datacenters/People.ts"
import { startTestBrowser } from "./Browser.ts"
import { stopLongTimers } from "./FirstVisit.ts"
import { until, visit } from "./Site.ts"

const [desk, phone] = [1_280, 390]

/** Opens Home, scrolls, and closes the tab. Returns the number of requests before that, and the last place. */
const read = async (site, me, width) => {
  const value = JSON.stringify({
    accounts: [{ id: me.id, token: me.token, acct: "ann", displayName: "", avatar: "" }],
    current: me.id
  })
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

const serve = Effect.gen(function*() {
  const web = yield* Effect.promise(() => ensureBuilt(() => {}).then(Web.load))
  const port = yield* findFreePort
  const url = `http://127.0.0.1:${port}`
  const settings = { ...yield* Fronts.settingsOf({ PUBLIC_URL: url, HOME_CHECK_MILLIS: "600000" }), port }
  const services = yield* Layer.build(TestCluster.layer({
    databaseUrl: yield* TestCluster.database(inject("postgresUrl")),
    snapshots: NoSnapshots.layer,
    // The runner must not take the jump of the clock for a pause of its process.
    settings: { pauseMaxMillis: Number.MAX_SAFE_INTEGER }
  }))
  const front = Effect.flatMap(OtherDatacenters.none, (none) => Front.serve(settings, none, undefined, web))
  return { url, ...yield* Effect.provideContext(Effect.all({ front, sql: SqlClient.SqlClient }), services) }
})

it.live("a returning reader's app asks little, and saves the place when its tab closes", () =>
  Effect.gen(function*() {
    const { record, sent } = SentStatements.make()
    const browser = yield* startTestBrowser
    const { front, sql, url } = yield* record(serve)
    const skip = yield* skippingClock
    const [ann, bob, eve] = yield* Effect.forEach(["ann", "bob", "eve"], (name) => People.signUp(url, name))
    yield* Effect.all([People.at(ann).follow(bob.id), People.at(bob).follow(eve.id)])
    for (let i = 0; i < 39; i++) yield* People.at(bob).post(`Post ${i}`)
    yield* eventually(sql`SELECT FROM outbox`, (rows) => rows.length === 0)
    const cost = Effect.fnUntraced(function*(width) {
      yield* sql`DELETE FROM markers`
      yield* readLog(front)
      skip(3 * 3_600_000)
      yield* readLog(front)
      sent.length = 0
      // Totals, trends and the visitors' start page are the same for everybody.
      yield* Effect.promise(() => fetch(url).then((response) => response.text()))
      const shared = new Set(sent)
      const { place, requests } = yield* Effect.promise(() => read({ browser, url }, ann, width))
      yield* eventually(sql`SELECT FROM markers WHERE last_read_id = ${BigInt(place)}`, (rows) => rows.length === 1)
      return { requests, statements: sent.filter((text) => !shared.has(text)).length }
    })
    yield* cost(desk)
    for (const [width, requests, statements] of [[desk, 12, 9], [phone, 10, 6]]) {
      // The runner's caches keep the real time, so one of them can expire during a visit.
      const steady = Effect.repeat(cost(width), { times: 2, until: (one) => one.statements <= statements })
      assert.deepStrictEqual(yield* steady, { requests, statements })
    }
  }), 300_000)
