/** Where comments and narrowing meet other features. */
import { assert, it } from "@effect/vitest"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import { readLog } from "@rookery/testkit/caches/Caches"
import { Effect, Stream } from "effect"
import { drain } from "../../fixtures/Background.ts"
import { eventually } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import { added, fetched } from "../../fixtures/Pictures.ts"
import { withPeople } from "./People.ts"

const countersAreRight = Effect.map(
  Stream.runCollect(checkCounters({ repair: false })),
  (counted) => assert.isEmpty(counted.flatMap(({ wrong }) => wrong))
)

it.live("a former reader finds nothing of a narrowed post, and can take back what they did to it", () =>
  withPeople(function*({ client, eva, kim, sam, sql }) {
    const post = yield* eva.post("@sam secret #herons", { poll: { options: ["secret", "b"], expires_in: 3_600 } })
    const path = `v1/statuses/${post.id}`
    yield* eva.ok("POST", "v1/featured_tags", { name: "herons" })
    for (const verb of ["favourite", "reblog", "bookmark"]) yield* sam.ok("POST", `${path}/${verb}`)
    yield* sam.ok("POST", `v1/polls/${post.poll.id}/votes`, { choices: [0] })
    const [quote, link] = [yield* sam.post("Look", { quoted_status_id: post.id }), yield* sam.post(post.url)]
    const reply = yield* sam.post("No", { in_reply_to_id: post.id })
    yield* drain(sql, "link_jobs")
    const places = [
      ...["", "/history"].map((more) => path + more),
      ...[quote, link].map(({ id }) => `v1/statuses/${id}`),
      `v1/statuses/${reply.id}/context`,
      `v1/polls/${post.poll.id}`,
      `v1/accounts/${sam.id}/statuses`,
      `v2/search?q=${post.url}`,
      ...["favourites", "bookmarks", "notifications", "timelines/home"].map((name) => `v1/${name}`)
    ]
    const showing = Effect.filter(
      places,
      (place) => Effect.map(sam.call("GET", place), ({ body }) => JSON.stringify(body).includes("secret"))
    )
    yield* eventually(showing, ({ length }) => length === places.length)

    yield* eva.narrow(post, "only_me")
    assert.isEmpty(yield* showing)
    assert.include((yield* sam.ok("GET", `v1/statuses/${quote.id}`)).quote, { state: "unauthorized" })
    assert.isTrue(yield* kim.reads(reply))
    yield* readLog(client)
    assert.include(yield* sam.ok("GET", "v1/notifications/unread_count"), { count: 0 })
    assert.include((yield* sam.ok("GET", `v1/accounts/${eva.id}/featured_tags`))[0], { statuses_count: "0" })

    assert.include(yield* eva.ok("GET", path), { favourites_count: 1, reblogs_count: 1 })
    for (const verb of ["unfavourite", "unreblog", "unbookmark"]) {
      assert.notInclude(JSON.stringify((yield* sam.call("POST", `${path}/${verb}`)).body), "secret")
    }
    yield* eventually(eva.ok("GET", path), (one) => one.favourites_count + one.reblogs_count === 0)
    yield* countersAreRight
  }, { settings: { linkPreviews: true } }))

it.live("comments obey blocks, reply policies and the suspension of their root's author", () =>
  withPeople(function*({ client, eva, jo, kim, readersOf }) {
    const root = yield* eva.post("For you", { visibility: "private" })
    const comment = yield* jo.post("Look", { in_reply_to_id: root.id, media_ids: [(yield* added(client, jo)).id] })
    const { url } = (yield* kim.ok("GET", `v1/statuses/${comment.id}`)).media_attachments[0]
    assert.deepStrictEqual(
      yield* Effect.forEach(
        [url, url.split("?")[0]],
        (one) => Effect.map(fetched(client, one), ({ status }) => status)
      ),
      [200, 404]
    )
    const becomes = (names) => eventually(readersOf(comment), (found) => found === names)

    yield* jo.ok("POST", `v1/accounts/${kim.id}/block`)
    yield* becomes("eva jo")
    yield* jo.ok("POST", `v1/accounts/${kim.id}/unblock`)
    yield* becomes("eva jo kim")

    const mona = yield* Moderators.make(client)
    yield* mona.suspend(eva)
    yield* becomes("jo")
    yield* mona.unsuspend(eva)
    yield* becomes("eva jo kim")

    yield* eva.ok("PUT", `v1/statuses/${root.id}/interaction_policy`, { reply_policy: "nobody" })
    for (const { id } of [root, comment]) {
      assert.strictEqual((yield* kim.call("POST", "v1/statuses", { status: "Me too", in_reply_to_id: id })).status, 403)
    }
  }))

it.live("60 requests at once narrow, edit and answer a post, and the narrowest audience holds", () =>
  withPeople(function*({ eva, jo, readersOf, sam }) {
    const post = yield* eva.post("Reply", { in_reply_to_id: (yield* sam.post("First")).id })
    const acts = [
      ...["unlisted", "private", "only_me"].map((visibility) =>
        eva.call("PUT", `x/statuses/${post.id}/audience`, { visibility })
      ),
      eva.call("PUT", `v1/statuses/${post.id}`, { status: "@sam edited" }),
      eva.call("POST", "x/audience/past", { visibility: "private" }),
      jo.call("POST", "v1/statuses", { status: "Answer", in_reply_to_id: post.id })
    ]
    const answers = yield* Effect.all(Array.from({ length: 10 }, () => acts).flat(), { concurrency: "unbounded" })
    assert.deepStrictEqual(answers.filter(({ status }) => ![200, 404, 422, 429].includes(status)), [])
    yield* eventually(eva.ok("GET", "x/audience/past"), ({ state }) => state === "done")
    assert.strictEqual(yield* readersOf(post), "eva")
    yield* countersAreRight
  }))
