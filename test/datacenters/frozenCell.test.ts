/** Calls every reading route while the processes of a cell are frozen and its link is up. */
import { assert, it } from "@effect/vitest"
import { LinkDown, Links } from "@rookery/datacenters/links/DatacenterLinks"
import * as Jobs from "@rookery/observe/Jobs"
import { breakersOpen } from "@rookery/observe/Metrics"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Context, Effect, Layer, References } from "effect"
import { once } from "node:events"
import { createServer } from "node:http"
import { fill } from "./answers/Missing.ts"
import * as Site from "./answers/Site.ts"
import * as Network from "./inProcess/Network.ts"
import * as People from "./People.ts"

const IsInJob = Context.Reference("frozenCell/IsInJob", { defaultValue: () => false })

/** While `south.isFrozen`, the requests of `east` to it time out. Records those that no background job has sent. */
const freezable = (south) => (names) => {
  const network = Network.inMemory(names)
  const wrap = (links) => ({
    ...links,
    ask: Effect.fnUntraced(function*(datacenter, kind, data, millis) {
      const isToSouth = links.own === "east" && datacenter === "south"
      if (!isToSouth || !south.isFrozen) return yield* links.ask(datacenter, kind, data, millis)
      if (!(yield* IsInJob)) south.awaited.add(kind)
      return yield* Effect.delay(Effect.fail(new LinkDown({ datacenter, reason: "timeout" })), millis)
    })
  })
  const links = (own) => Layer.provide(Layer.effect(Links, Effect.map(Links, wrap)), network.links(own))
  return Effect.succeed({ ...network, links })
}

/** Stands for the HTTP port of `south`. It resets each connection, where a frozen front would make the test wait. */
const frontOf = Effect.fnUntraced(function*(south) {
  const server = createServer((request) => {
    south.awaited.add(`${request.method} ${request.url}`)
    request.destroy()
  })
  yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
  yield* Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening"))
  return `http://127.0.0.1:${server.address().port}`
})

/** Returns addresses for every GET route of the document, also with each value of a parameter that has a choice. */
const addressesOf = (document, { ids, query }) =>
  Object.entries(document.paths).flatMap(([pattern, { get }]) => {
    if (get === undefined) return []
    const inQuery = (get.parameters ?? []).filter((one) => one.in === "query")
    const known = Object.entries(query).filter(([key]) => inQuery.some(({ name }) => name.replace("[]", "") === key))
    const choices = inQuery.flatMap(({ name, schema }) => (schema?.enum ?? []).map((value) => [[name, value]]))
    const values = pattern.includes("{") ? ids[pattern.split(/\/@?\{/)[0].split("/").at(-1)] ?? ["1"] : [""]
    return values.flatMap((value) =>
      [[], ...choices].map((choice) =>
        `${pattern.replaceAll(/\{\w+\}/g, value)}?${new URLSearchParams([...known, ...choice]).toString()}`
      )
    )
  })

/** Returns the status. Closes a stream after its headers. */
const statusOf = (url, token, method = "GET") =>
  Effect.promise(async () => {
    const headers = token === undefined ? {} : { authorization: `Bearer ${token}` }
    const response = await fetch(url, { method, headers, redirect: "manual" })
    await (response.headers.get("content-type")?.includes("event-stream") ? response.body.cancel() : response.text())
    return response.status
  })

it.live(
  "once an outage is known, no reading route waits for the frozen cell, and writes still try",
  () =>
    Effect.gen(function*() {
      const south = { isFrozen: false, awaited: new Set() }
      const site = yield* Site.startWith({ network: freezable(south) })
      const { ann, dan } = site
      const receiver = yield* WebhookReceiver.start
      const hook = yield* ann.send("POST", "/x/admin/webhooks", { url: receiver.url, events: ["status.created"] })
      const values = yield* fill(site)
      const edited = yield* dan.post("To be edited")
      yield* dan.edit(edited.id, "Edited")
      const group = yield* dan.send("POST", "/x/groups", { username: "elms", visibility: "public", joining: "open" })
      yield* People.soon("ann joins", ann.send("POST", `/v1/accounts/${group.id}/follow`))
      const ids = { ...values.ids, statuses: [...values.ids.statuses, edited.id], groups: [group.id], "": ["dan"] }
      const addresses = addressesOf(yield* ann.get("/x/openapi.json"), { ...values, ids })
      assert.isAbove(addresses.length, 250)

      // The new front has cached nothing but this post, without which its routes would end early.
      const url = yield* site.serve(site.all[0], { fronts: [[], [], [yield* frontOf(south)]] })
      const reader = Site.clientOf({ ...ann, frontsUrl: url })
      yield* People.until("the edit", reader.status(edited.id), ({ json }) => typeof json.edited_at === "string")
      south.isFrozen = true
      // The runner and both fronts of `east` each judge the runners and the fronts of `south`.
      yield* People.until(
        "the outage is known",
        Effect.sync(() => breakersOpen.at("datacenter:south").value),
        (n) => n === 6
      )
      const asked = Effect.suspend(() => {
        south.awaited.clear()
        // Forwarding also pauses after a reset connection. The cluster's page asks until the fronts count as frozen.
        const reads = [
          statusOf(`${url}/api/x/admin/cluster`, ann.token),
          statusOf(`${url}/api/v1/preferences`, dan.token)
        ]
        return Effect.map(Effect.all(reads), () => [...south.awaited])
      })
      yield* People.until("the fronts count as frozen", asked, (awaited) => awaited.length === 0)

      // Requests with the token of dan belong to `south`. Public content is served to him as to a visitor.
      for (const token of [ann.token, dan.token]) {
        const statuses = yield* Effect.forEach(addresses, (path) => statusOf(url + path, token), { concurrency: 4 })
        assert.isEmpty(addresses.filter((_, i) => statuses[i] === 500))
        if (token === ann.token) assert.isAbove(statuses.filter((status) => status === 200).length, 200)
      }
      assert.deepStrictEqual([...south.awaited], [])

      yield* statusOf(`${url}/api/v1/notifications/clear`, dan.token, "POST")
      yield* statusOf(`${url}/api/x/admin/webhooks/${hook.id}/repeat_failed`, ann.token, "POST")
      assert.includeMembers([...south.awaited], ["POST /api/v1/notifications/clear", "webhook-repeat-failed"])

      south.isFrozen = false
      const followers = reader.call(`/v1/accounts/${dan.id}/followers`)
      yield* People.until("a whole list", followers, ({ isPartial, status }) => status === 200 && !isPartial)
    }).pipe(
      Effect.provideService(Jobs.AroundRounds, (_, round) => Effect.provideService(round, IsInJob, true)),
      Effect.provideService(References.MinimumLogLevel, "Error")
    ),
  600_000
)
