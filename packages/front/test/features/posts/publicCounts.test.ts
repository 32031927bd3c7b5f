import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"

const countsOf = ({ favourites_count, reblogs_count, replies_count }: Record<string, unknown>) => ({
  favourites_count,
  reblogs_count,
  replies_count
})

describe("counters that anybody may read", () => {
  it.live("never include private and direct posts, replies and reposts, also after these are deleted", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const [ann, bob] = [yield* client.signUp("ann"), yield* client.signUp("bob")]
        const hidden = yield* client.post(ann, "for followers", { visibility: "private" })
        yield* client.post(ann, "for bob @bob", { visibility: "direct" })
        const account = client.ok("GET", `/api/v1/accounts/${ann.id}`)
        assert.deepInclude(yield* account, { statuses_count: 0, last_status_at: null })
        const open = yield* client.post(ann, "for all")
        const answers = []
        for (const visibility of ["private", "direct"]) {
          answers.push(yield* client.post(bob, "@ann hush", { in_reply_to_id: open.id, visibility }))
        }
        const reblog = yield* client.ok("POST", `/api/v1/statuses/${open.id}/reblog`, {
          token: bob.token,
          json: { visibility: "private" }
        })
        assert.isTrue(reblog.reblog.reblogged)
        const none = { favourites_count: 0, reblogs_count: 0, replies_count: 0 }
        const status = client.ok("GET", `/api/v1/statuses/${open.id}`)
        assert.deepStrictEqual(countsOf(yield* status), none)
        assert.deepInclude(yield* account, { statuses_count: 1 })
        assert.deepInclude(yield* client.ok("GET", `/api/v1/accounts/${bob.id}`), {
          statuses_count: 0,
          last_status_at: null
        })
        assert.deepStrictEqual(yield* client.ok("GET", `/api/v1/statuses/${open.id}/reblogged_by`), [])
        assert.isTrue(
          (yield* client.ok("GET", `/api/v1/statuses/${open.id}`, { token: bob.token })).reblogged,
          "the person who reposted still sees it"
        )

        yield* client.post(bob, "@ann aloud", { in_reply_to_id: open.id, visibility: "unlisted" })
        yield* client.ok("POST", `/api/v1/statuses/${open.id}/unreblog`, { token: bob.token })
        for (const { id } of [hidden]) yield* client.ok("DELETE", `/api/v1/statuses/${id}`, { token: ann.token })
        for (const { id } of answers) yield* client.ok("DELETE", `/api/v1/statuses/${id}`, { token: bob.token })
        yield* eventually(status, (now) => countsOf(now).replies_count === 1)
        assert.deepStrictEqual(countsOf(yield* status), { ...none, replies_count: 1 })
        yield* eventually(account, (now) => now.statuses_count === 1)
      })
    ))
})
