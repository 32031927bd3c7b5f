/** Tests suggestions, common follows and chains over HTTP. packages/graph/test compares the answers with a model. */
import { assert, describe, it } from "@effect/vitest"
import { graphLists } from "@rookery/observe/Metrics"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"

const speak = (client: Client) => {
  const ask = (by: Someone, path: string) => client.ok("GET", path, { token: by.token })
  const act = (by: Someone, other: Someone, name: string) =>
    client.ok("POST", `/api/v1/accounts/${other.id}/${name}`, { token: by.token })
  const change = (by: Someone, json: object) =>
    client.ok("PATCH", "/api/v1/accounts/update_credentials", { token: by.token, json })
  const path = (by: Someone, from: Someone, to: Someone) =>
    Effect.map(ask(by, `/api/x/accounts/${from.id}/path?to=${to.id}`), ids)
  const common = (by: Someone, one: Someone, other: Someone) =>
    Effect.map(
      ask(by, `/api/x/accounts/${one.id}/common?with=${other.id}`),
      ({ accounts, count }) => [count, ids(accounts)]
    )
  const familiar = (by: Someone, other: Someone) =>
    Effect.map(ask(by, `/api/v1/accounts/familiar_followers?id=${other.id}`), ([{ accounts }]) => ids(accounts))
  /** Maps each suggested person to the reason, the count and the people who are named. */
  const suggested = (by: Someone) =>
    Effect.map(
      ask(by, "/api/x/suggestions"),
      (list: ReadonlyArray<Suggested>) =>
        Object.fromEntries(
          list.map(({ account, count, followed_by, reason }) => [account.id, [reason, count, ids(followed_by)]])
        )
    )
  return { ask, act, change, path, common, familiar, suggested }
}

interface Suggested {
  readonly account: { readonly id: string }
  readonly reason: string
  readonly count: number
  readonly followed_by: ReadonlyArray<{ readonly id: string }>
}

const ids = (accounts: ReadonlyArray<{ readonly id: string }>) => accounts.map(({ id }) => id)

describe("the follow graph", () => {
  it.live("loads no follows that a home timeline or an author holds already", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { act, ask, familiar } = speak(client)
        const [ann, bob, cat] = yield* Effect.all([client.signUp("ann"), client.signUp("bob"), client.signUp("cat")])
        for (const [by, other] of [[ann, bob], [ann, cat], [bob, cat]] as const) yield* act(by, other, "follow")
        yield* ask(ann, "/api/v1/timelines/home")
        yield* client.post(cat, "hello")
        yield* eventually(ask(ann, "/api/v1/timelines/home"), (page) => page.length === 1)
        assert.deepStrictEqual(yield* familiar(ann, cat), [bob.id])
        assert.strictEqual(graphLists.value, 3, "only the facts of the three accounts")
      })
    ))

  it.live("answers with suggestions, common follows and chains, right after each change, and keeps hidden follows secret", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { act, ask, change, common, familiar, path, suggested } = speak(client)
        const [ann, bob, cat, dan, eve, zoe] = yield* Effect.all(
          ["ann", "bob", "cat", "dan", "eve", "zoe"].map(client.signUp)
        ) as Effect.Effect<[Someone, Someone, Someone, Someone, Someone, Someone]>
        for (const [by, other] of [[ann, bob], [ann, cat], [bob, dan], [cat, dan], [dan, eve]] as const) {
          yield* act(by, other, "follow")
        }

        assert.deepStrictEqual((yield* suggested(ann))[dan.id], ["friends", 2, [bob.id, cat.id]])
        assert.deepStrictEqual(
          [yield* familiar(ann, dan), yield* common(ann, bob, cat)],
          [[bob.id, cat.id], [1, [dan.id]]]
        )
        assert.deepStrictEqual(
          [yield* path(ann, ann, bob), yield* path(ann, ann, eve), yield* path(ann, eve, ann)],
          [[ann.id, bob.id], [ann.id, bob.id, dan.id, eve.id], []]
        )

        // The contract's forms.
        const [first] = yield* ask(ann, "/api/v2/suggestions")
        assert.deepStrictEqual(
          [problems("Suggestion", first), first.account.id, first.sources],
          [[], dan.id, ["friends_of_friends"]]
        )
        assert.deepStrictEqual(problems("Account", (yield* ask(ann, "/api/v1/suggestions"))[0]), [])

        // People without follows.
        assert.strictEqual((yield* suggested(zoe))[dan.id]?.[0], "popular")
        yield* client.post(eve, "a cup of #tea")
        yield* client.ok("POST", "/api/v1/tags/tea/follow", { token: zoe.token })
        yield* eventually(suggested(zoe), (found) => found[eve.id]?.[0] === "tags")

        // Changes show at once.
        yield* client.ok("DELETE", `/api/v1/suggestions/${dan.id}`, { token: ann.token })
        assert.notProperty(yield* suggested(ann), dan.id)
        yield* act(zoe, bob, "follow")
        assert.deepStrictEqual((yield* suggested(zoe))[dan.id], ["friends", 1, [bob.id]])
        yield* act(zoe, dan, "follow")
        assert.notProperty(yield* suggested(zoe), dan.id)
        yield* act(zoe, dan, "unfollow")
        yield* act(zoe, dan, "mute")
        assert.notProperty(yield* suggested(zoe), dan.id)

        // Bob's follows are secret now, but not from himself and from those who are part of them.
        yield* change(bob, { hide_collections: true })
        yield* eventually(path(ann, ann, eve), (chain) => chain[1] === cat.id)
        assert.deepStrictEqual(
          [yield* familiar(ann, dan), yield* common(ann, bob, cat), yield* common(bob, bob, cat)],
          [[cat.id], [0, []], [1, [dan.id]]]
        )
        assert.deepStrictEqual([yield* path(ann, bob, dan), yield* path(dan, bob, dan)], [[], [bob.id, dan.id]])
        // Whom a locked account follows is for its followers.
        yield* change(cat, { locked: true })
        yield* eventually(path(eve, cat, dan), (chain) => chain.length === 0)
        assert.deepStrictEqual(yield* path(ann, cat, dan), [cat.id, dan.id])
        yield* act(ann, cat, "block")
        assert.deepStrictEqual([yield* familiar(ann, dan), yield* path(ann, ann, eve)], [[], []])
      })
    ))

  it.live("refuses unknown accounts, oneself and wrong parameters", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const bob = yield* client.signUp("bob")
        const cases = [
          [404, "/api/x/accounts/123/common"],
          [404, `/api/x/accounts/${bob.id}/common?with=123`],
          [422, `/api/x/accounts/${ann.id}/common`],
          [422, `/api/x/accounts/${bob.id}/common?limit=many`],
          [404, `/api/x/accounts/${ann.id}/path?to=123`],
          [422, `/api/x/accounts/${ann.id}/path?to=${ann.id}`],
          [422, `/api/x/accounts/${ann.id}/path`],
          [422, "/api/v2/suggestions?limit=many"]
        ] as const
        for (const [status, path] of cases) {
          const refused = yield* client.call("GET", path, { token: ann.token })
          assert.deepStrictEqual([refused.status, problems("Error", refused.body)], [status, []], path)
        }
        assert.strictEqual((yield* client.call("GET", "/api/x/suggestions")).status, 401)
        assert.lengthOf(yield* client.ok("GET", "/api/x/suggestions?limit=0", { token: ann.token }), 0)
      })
    ))
})
