/** Tests polls over HTTP. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { problems } from "../../fixtures/Contract.ts"
import { type Client, eventually, type Someone, withFront, withFronts } from "../../fixtures/FrontFixture.ts"
import { added } from "../../fixtures/Pictures.ts"
import * as Streams from "../../fixtures/Streams.ts"

const colours = { options: ["red", " green ", "", "blue"], expires_in: 3_600 }

const get = (client: Client, by: Someone | undefined, path: string) =>
  client.ok("GET", path, by === undefined ? {} : { token: by.token })

const vote = (client: Client, by: Someone, id: string, choices: ReadonlyArray<number | string>) =>
  client.call("POST", `/api/v1/polls/${id}/votes`, { token: by.token, json: { choices } })

const countsOf = (poll: { readonly options: ReadonlyArray<{ readonly votes_count: number | null }> }) =>
  poll.options.map((option) => option.votes_count)

/** Ends the poll now. A like makes the fronts read it again. */
const end = (client: Client, by: Someone, id: string) =>
  Effect.gen(function*() {
    yield* (yield* SqlClient.SqlClient)`UPDATE polls SET expires_at = now() WHERE post_id = ${BigInt(id)}`
    yield* client.ok("POST", `/api/v1/statuses/${id}/favourite`, { token: by.token })
  })

describe("a poll", () => {
  it.live("is shown with its post, takes one vote of each person, and reveals hidden totals at the end", () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const [ann, bob, cat] = yield* Effect.forEach(["ann", "bob", "cat"], (name) => client.signUp(name))
        const post = yield* client.post(ann!, "which colour?", { poll: { ...colours, hide_totals: true } })
        assert.deepStrictEqual(problems("Status", post), [])
        assert.deepInclude(post.poll, {
          id: post.id,
          expired: false,
          multiple: false,
          votes_count: 0,
          voters_count: 0,
          voted: true,
          own_votes: []
        })
        assert.deepStrictEqual(
          post.poll.options,
          ["red", "green", "blue"].map((title) => ({ title, votes_count: null }))
        )
        assert.closeTo(Date.parse(post.poll.expires_at), Date.now() + 3_600_000, 60_000)

        const reply = yield* vote(client, bob!, post.id, ["1"])
        assert.deepStrictEqual([reply.status, problems("Poll", reply.body)], [200, []])
        assert.deepInclude(reply.body, { voted: true, own_votes: [1], votes_count: 1, voters_count: 1 })
        assert.deepStrictEqual(countsOf(reply.body), [null, null, null])
        yield* client.ok("POST", `/api/v1/statuses/${post.id}/reblog`, { token: cat!.token })
        for (
          const [viewer, voted, own] of [
            [bob, true, [1]],
            [cat, false, []],
            [undefined, false, []],
            [ann, true, []]
          ] as const
        ) {
          const poll = yield* get(client, viewer, `/api/v1/polls/${post.id}`)
          assert.deepInclude(poll, { voted, own_votes: own, votes_count: 1 })
          const [shared] = yield* get(client, viewer, `/api/v1/accounts/${cat!.id}/statuses`)
          assert.deepStrictEqual(
            [shared.poll, shared.reblog.poll],
            [null, poll],
            "a repost shows the poll of its original"
          )
        }

        const keywords = { title: "x", context: ["home"], keywords_attributes: [{ keyword: "green" }] }
        yield* client.ok("POST", "/api/v2/filters", { token: bob!.token, json: keywords })
        const marked = yield* get(client, bob, `/api/v1/statuses/${post.id}`)
        assert.deepStrictEqual(
          [problems("Status", marked), marked.filtered.length, marked.poll.own_votes],
          [[], 1, [1]],
          "filters find words in options"
        )

        const readers = yield* Effect.forEach(
          [ann!, bob!, cat!],
          ({ token }) => Streams.socket(client.base, "/api/v1/streaming?stream=user:notification", { token })
        )
        yield* end(client, cat!, post.id)
        const ended = yield* get(client, cat, `/api/v1/polls/${post.id}`)
        assert.deepStrictEqual([ended.expired, ended.voted, countsOf(ended)], [true, false, [0, 1, 0]])
        const late = yield* vote(client, cat!, post.id, [0])
        assert.deepStrictEqual([late.status, late.body.error], [422, "Validation failed: The poll has already ended"])
        for (const [i, who] of [ann!, bob!].entries()) {
          const [notification] = yield* eventually(
            get(client, who, "/api/v1/notifications?types[]=poll"),
            (list) => list.length > 0
          )
          assert.deepStrictEqual(problems("Notification", notification), [])
          assert.deepStrictEqual(
            [notification.account.id, notification.status.id, notification.status.poll.expired],
            [ann!.id, post.id, true]
          )
          yield* eventually(
            Effect.sync(() => readers[i]!.received.filter(({ payload }) => payload.includes(`"type":"poll"`))),
            (list) => list.length === 1
          )
        }
        assert.deepStrictEqual(yield* get(client, cat, "/api/v1/notifications?types[]=poll"), [])

        const edited = yield* client.ok("PUT", `/api/v1/statuses/${post.id}`, {
          token: ann!.token,
          json: { status: "which one?", poll: { ...colours, expires_in: 0 } }
        })
        assert.deepStrictEqual(
          [edited.content, edited.poll.expired, countsOf(edited.poll)],
          ["<p>which one?</p>", true, [0, 1, 0]],
          "an ended poll stays as it is"
        )
      }))
    ))

  it.live("refuses votes and polls that are not valid, and can be sent as a form", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob, eve] = yield* Effect.forEach(["ann", "bob", "eve"], (name) => client.signUp(name))
        const form = [
          ["status", "x"],
          ["poll[options][]", "yes"],
          ["poll[options][]", "no"],
          ["poll[expires_in]", "300"],
          ["poll[multiple]", "true"]
        ] as const
        const post = yield* client.ok("POST", "/api/v1/statuses", { token: ann!.token, form })
        const first = yield* client.ok("POST", `/api/v1/polls/${post.id}/votes`, {
          token: bob!.token,
          form: [["choices[]", "0"], ["choices[]", "1"]]
        })
        assert.deepStrictEqual(
          [first.own_votes, countsOf(first), first.votes_count, first.voters_count],
          [[0, 1], [1, 1], 2, 1]
        )
        const closed = yield* client.post(ann!, "x", { visibility: "private", poll: colours })
        const plain = yield* client.post(ann!, "x")
        const refused: ReadonlyArray<readonly [Someone, string, ReadonlyArray<number | string>, number]> = [
          [bob!, post.id, [0], 422],
          [eve!, post.id, [], 422],
          [eve!, post.id, [2], 422],
          [eve!, post.id, [-1], 422],
          [eve!, post.id, [31], 422],
          [eve!, post.id, ["x"], 422],
          [ann!, post.id, [0], 422],
          [eve!, closed.id, [0], 404],
          [eve!, plain.id, [0], 404],
          [eve!, "7", [0], 404]
        ]
        for (const [who, id, choices, status] of refused) {
          const reply = yield* vote(client, who, id, choices)
          assert.deepStrictEqual([reply.status, problems("Error", reply.body)], [status, []], `${id} ${choices.join()}`)
        }
        for (const id of [closed.id, plain.id, "7"]) {
          assert.strictEqual((yield* client.call("GET", `/api/v1/polls/${id}`, { token: eve!.token })).status, 404)
        }
        assert.strictEqual((yield* get(client, eve, `/api/v1/polls/${post.id}`)).voters_count, 1)

        const { id: picture } = yield* added(client, ann!)
        const wrong: ReadonlyArray<object> = [
          { options: ["one"] },
          { options: ["a", "b", "c", "d", "e"] },
          { options: ["a", " a "] },
          { options: ["a", "x".repeat(51)] },
          { options: [] },
          { options: { a: 1 } },
          { expires_in: 299 },
          { expires_in: 2_629_747 },
          { expires_in: null },
          { expires_in: "soon" }
        ]
        for (const poll of wrong) {
          const { status } = yield* client.call("POST", "/api/v1/statuses", {
            token: ann!.token,
            json: { status: "x", poll: { ...colours, ...poll } }
          })
          assert.strictEqual(status, 422, JSON.stringify(poll))
        }
        for (const json of [{ status: "", poll: colours }, { status: "x", poll: colours, media_ids: [picture] }]) {
          assert.strictEqual((yield* client.call("POST", "/api/v1/statuses", { token: ann!.token, json })).status, 422)
        }
        for (const path of ["/api/v1/instance", "/api/v2/instance"]) {
          const { polls } = (yield* get(client, undefined, path)).configuration
          assert.deepStrictEqual(polls, {
            max_options: 4,
            max_characters_per_option: 50,
            min_expiration: 300,
            max_expiration: 2_629_746
          })
        }
      })
    ))

  it.live("loses its votes if an edit changes the options, and is removed if an edit sends null; followers see edits live", () =>
    withFront((client) =>
      Effect.scoped(Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        yield* client.ok("POST", `/api/v1/accounts/${ann.id}/follow`, { token: bob.token })
        const reader = yield* Streams.socket(client.base, "/api/v1/streaming?stream=user", { token: bob.token })
        const { id } = yield* client.post(ann, "which colour?", { poll: colours })
        yield* vote(client, bob, id, [2])
        const edit = (poll: object | null) =>
          client.ok("PUT", `/api/v1/statuses/${id}`, { token: ann.token, json: { status: "which colour?", poll } })
        const later = yield* edit({ ...colours, expires_in: 7_200 })
        assert.deepStrictEqual([later.poll.voters_count, countsOf(later.poll)], [1, [0, 0, 1]])
        const other = yield* edit({ ...colours, options: ["yes", "no"] })
        assert.deepStrictEqual([other.poll.voters_count, countsOf(other.poll)], [0, [0, 0]])
        assert.deepInclude(yield* get(client, bob, `/api/v1/polls/${id}`), { voted: false, own_votes: [] })
        const updates = () =>
          reader.received.filter(({ event }) => event === "status.update").map(({ payload }) =>
            JSON.parse(payload).poll.options.length
          )
        yield* eventually(Effect.sync(updates), (seen) => seen.at(-1) === 2)
        assert.isNull((yield* edit(null)).poll)
        const history = yield* get(client, bob, `/api/v1/statuses/${id}/history`)
        assert.deepStrictEqual(
          history.map((one: { poll: { options: ReadonlyArray<unknown> } | null }) => one.poll?.options.length ?? 0),
          [3, 3, 2, 0]
        )
        for (const version of history) assert.deepStrictEqual(problems("StatusEdit", version), [])
      }))
    ))

  it.live("counts exactly when many people vote at once on several fronts", () =>
    withFronts(2, (fronts) =>
      Effect.gen(function*() {
        const [first, second] = fronts as [Client, Client]
        const ann = yield* first.signUp("ann")
        const { id } = yield* first.post(ann, "which colour?", { poll: colours })
        const crowd = yield* Effect.forEach(
          Array.from({ length: 24 }, (_, n) => n),
          (n) => fronts[n % 2]!.signUp(`voter_${n}`),
          { concurrency: 4 }
        )
        const twice = crowd.flatMap((one, n) => [vote(first, one, id, [n % 3]), vote(second, one, id, [(n + 1) % 3])])
        const statuses = (yield* Effect.all(twice, { concurrency: "unbounded" })).map(({ status }) => status)
        assert.deepStrictEqual(
          [statuses.filter((status) => status === 200).length, statuses.filter((status) => status === 422).length],
          [24, 24]
        )
        for (const front of fronts) {
          const poll = yield* eventually(
            get(front, ann, `/api/v1/polls/${id}`),
            ({ voters_count: voters }) => voters === 24
          )
          assert.strictEqual(poll.votes_count, 24)
        }
        const own = yield* Effect.forEach(
          crowd,
          (one) => Effect.map(get(second, one, `/api/v1/polls/${id}`), (poll) => poll.own_votes[0] as number)
        )
        assert.deepStrictEqual(
          countsOf(yield* get(first, ann, `/api/v1/polls/${id}`)),
          [0, 1, 2].map((choice) => own.filter((one) => one === choice).length)
        )
      })))
})
