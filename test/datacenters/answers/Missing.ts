/** What a cell answers when another one lacks a question, or is down. */
import { assert } from "@effect/vitest"
import { LinkDown } from "@rookery/datacenters/links/DatacenterLinks"
import { Effect } from "effect"
import { isDeepStrictEqual } from "node:util"
import * as People from "../People.ts"
import { clientOf, names } from "./Site.ts"

/** Ann at a new front, whose caches are empty. */
const atNewFront = ({ all: [east], ann, serve }, topology = {}) =>
  Effect.map(serve(east, topology), (frontsUrl) => clientOf({ ...ann, frontsUrl }))

export const earlierRelease = Effect.fnUntraced(function*(site) {
  const { links } = site.all[0].running().replication
  const unknown = ["follow-page", "presence", "member-search", "await-follows", "remove-post", "webhook-repeat"]
  const ask = (datacenter, kind, ...rest) =>
    unknown.includes(kind)
      ? Effect.fail(new LinkDown({ datacenter, reason: "nobody" }))
      : links.ask(datacenter, kind, ...rest)
  const ann = yield* atNewFront(site, { links: { ...links, ask } })
  const followers = yield* ann.call(`/v1/accounts/${site.bob.id}/followers`)
  assert.deepStrictEqual([names(followers.json), followers.isPartial], [["ann"], true])
  for (const path of ["/x/presence", "/v2/admin/accounts?email=dan"]) {
    assert.isTrue((yield* ann.call(path)).isPartial, path)
  }
  for (const path of ["/v1/conversations", `/v1/accounts/${site.dan.id}/statuses`]) {
    assert.include(yield* ann.call(path), { status: 200, isPartial: false }, path)
  }
  assert.deepStrictEqual(yield* ann.get("/x/status"), { level: "normal", meaning: "Everything works" })
  assert.isTrue((yield* ann.follow(site.bob.id)).following)
  const { id } = yield* site.dan.post("To be deleted by replication")
  yield* ann.send("DELETE", `/x/admin/posts/${id}`)
  yield* People.until("the owner deletes it", site.dan.status(id), ({ status }) => status === 404)
  const [hook] = yield* ann.get("/x/admin/webhooks")
  const repeated = yield* ann.call(`/x/admin/webhooks/${hook.id}/deliveries/1/repeat`, { method: "POST" })
  assert.strictEqual(repeated.status, 503, "a delivery that is not here may be elsewhere")
})

/** Gives Ann something of `south` in each kind of list. Returns values for the parameters of routes. */
export const fill = Effect.fnUntraced(function*({ ann, dan, eve }) {
  const own = yield* ann.post("Mine #elm")
  const post = yield* dan.post("Theirs #elm @ann", { poll: { options: ["a", "b"], expires_in: 86_400 } })
  yield* People.soon(
    "ann acts",
    Effect.forEach(["favourite", "bookmark"], (verb) => ann.send("POST", `/v1/statuses/${post.id}/${verb}`))
  )
  yield* eve.follow(ann.id)
  yield* eve.like(own.id)
  yield* eve.post("@ann a reply", { in_reply_to_id: own.id })
  yield* dan.post("@ann unread", { visibility: "direct" })
  const list = yield* ann.send("POST", "/v1/lists", { title: "South" })
  yield* ann.send("POST", `/v1/lists/${list.id}/accounts`, { account_ids: [dan.id] })
  yield* People.until("all notifications", ann.notifications, (all) => all.length >= 5)
  const [conversation] = yield* People.until("the message", ann.get("/v1/conversations"), (all) => all.length === 1)
  const [notification] = yield* ann.get("/v1/notifications?types[]=mention")
  const [hook] = yield* ann.get("/x/admin/webhooks")
  const ids = {
    accounts: [dan.id, ann.id],
    statuses: [post.id, own.id, conversation.last_status.id],
    polls: [post.poll.id],
    notifications: [notification.id],
    lists: [list.id],
    list: [list.id],
    webhooks: [hook.id],
    tag: ["elm"],
    tags: ["elm"]
  }
  const query = { q: "elm", acct: "dan", id: dan.id, account_ids: dan.id, to: eve.id }
  return { ids, query }
})

/** Returns addresses for every GET route of the API that answers with JSON. */
const addressesOf = (document, { ids, query }) =>
  Object.entries(document.paths).flatMap(([pattern, { get }]) => {
    if (!pattern.startsWith("/api/") || !get?.responses[200]?.content?.["application/json"]) return []
    const known = (get.parameters ?? []).filter((one) => one.in === "query").map(({ name }) => name.replace("[]", ""))
    const search = new URLSearchParams(Object.entries(query).filter(([name]) => known.includes(name)))
    const kind = pattern.split("/{")[0].split("/").at(-1)
    const isDocumented = get.responses[200].headers?.["X-Rookery-Partial"] !== undefined
    return (pattern.includes("{") ? ids[kind] ?? ["1"] : [""]).map((id) => ({
      path: `${pattern.slice("/api".length).replaceAll(/\{\w+\}/g, id)}?${search.toString()}`,
      isDocumented
    }))
  })

/** They describe the process that answers, and change with every request. */
const ofProcess = ["/x/status?", "/x/admin/overview?", "/x/admin/figures?", "/x/admin/cluster?"]

export const cellDown = Effect.fnUntraced(function*(site) {
  const values = yield* fill(site)
  const addresses = addressesOf(yield* site.ann.get("/x/openapi.json"), values)
    .filter(({ path }) => !ofProcess.includes(path))
  assert.isAbove(addresses.length, 150)
  const readAll = Effect.flatMap(
    atNewFront(site),
    (ann) => Effect.forEach(addresses, ({ path }) => ann.call(path), { concurrency: 4 })
  ).pipe(Effect.scoped)
  const before = yield* readAll
  const faulty = addresses.filter((_, i) => before[i].isPartial || before[i].status >= 500)
  assert.isEmpty(faulty, JSON.stringify(faulty))

  const saysSo = People.until("the status says so", site.ann.get("/x/status"), ({ partial }) => partial === true)
  yield* site.stopFront(2)
  assert.notInclude((yield* saysSo).meaning, "Everything works")
  yield* site.all[2].stop
  yield* People.until("lists say so", site.ann.call("/v1/notifications"), ({ isPartial }) => isPartial)

  const after = yield* readAll
  const silent = addresses.flatMap(({ isDocumented, path }, i) => {
    const { isPartial, json, status } = after[i]
    const isHonest = isPartial
      ? isDocumented
      : isDeepStrictEqual([status, json], [before[i].status, before[i].json]) ||
        (status === 503 && json.error.includes("datacenter"))
    return isHonest ? [] : [`${path}: ${before[i].status} became ${status} ${JSON.stringify(json)?.slice(0, 300)}`]
  })
  assert.isEmpty(silent, silent.join("\n"))
  const answerAt = (path) => after[addresses.findIndex((one) => one.path === path)]
  assert.isTrue(answerAt("/v1/conversations?").isPartial)
  assert.isFalse(answerAt("/v1/preferences?").isPartial)

  yield* site.all[2].start
  yield* site.serve(site.all[2])
  yield* People.until("all works again", site.ann.get("/x/status"), ({ meaning }) => meaning === "Everything works")
  assert.isFalse((yield* site.ann.call("/v1/notifications")).isPartial)
})
