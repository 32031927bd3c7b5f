/** Tests the first request of somebody whom a front has not seen for a while. */
import { assert, it } from "@effect/vitest"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { relationsMax } from "@rookery/store/auth/TokenRows"
import { importAccounts } from "@rookery/store/graph/BulkImport"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Secrets from "../../../src/features/auth/Secrets.ts"
import { counterOf } from "../../fixtures/CounterOf.ts"
import { withFronts } from "../../fixtures/FrontFixture.ts"

const counts = () =>
  ["OAuthStore.callers", "OAuthStore.tokens", "AccountStore.byNos", "RelationStore.blocksAndMutes"]
    .map((name) => counterOf(`rookery_postgres_operations_total{operation="${name}"}`))

it.live("one query loads the token and what pages need of its owner, as the separate ones do", () =>
  withFronts(2, ([first, second]) =>
    Effect.gen(function*() {
      const [ann, bob, cyd, dan] = yield* Effect.forEach(["ann", "bob", "cyd", "dan"], first.signUp)
      const ofAnn = (path: string, json = {}) => first.ok("POST", path, { token: ann.token, json })
      const { id: blocked } = yield* first.post(bob, "hello")
      yield* ofAnn(`/api/v1/accounts/${bob.id}/block`)
      yield* ofAnn(`/api/v1/accounts/${cyd.id}/follow`, { reblogs: false, languages: ["de"] })
      yield* ofAnn("/api/v1/tags/birds/follow")
      yield* ofAnn("/api/v2/filters", { title: "x", context: ["thread"], keywords_attributes: [{ keyword: "rook" }] })
      const { id: filtered } = yield* first.post(cyd, "a rook")

      const before = counts()
      const { account } = yield* second.post(ann, "back again")
      assert.deepStrictEqual(counts().map((count, i) => count - before[i]), [1, 0, 0, 0])
      assert.deepInclude(account, { username: "ann", statuses_count: 1, following_count: 1 })
      const read = (id: string) => second.call("GET", `/api/v1/statuses/${id}`, { token: ann.token })
      assert.strictEqual((yield* read(blocked)).status, 404)
      assert.lengthOf((yield* read(filtered)).body.filtered, 1)

      yield* ofAnn(`/api/v1/statuses/${filtered}/favourite`)
      const oauth = yield* OAuthStore
      for (const { id, token } of [ann, bob, dan]) {
        const [hashes, ids] = [[Secrets.digest(token), "unknown"], [BigInt(id)]]
        const none = { viewer: ids[0], isComplete: true, others: [], hidden: [], tags: [] }
        const [relations = none] = yield* (yield* RelationStore).blocksAndMutes(ids)
        assert.deepStrictEqual(yield* oauth.callers(hashes), {
          tokens: yield* oauth.tokens(hashes),
          accounts: yield* (yield* AccountStore).byIds(ids),
          relations: [relations],
          followees: new Map([[ids[0], new Uint8Array(0)], ...yield* (yield* FollowStore).followees(ids)]),
          interactions: yield* (yield* PostStore).recentInteractions(ids, 10)
        })
        assert.deepStrictEqual(yield* oauth.callers(hashes, true), {
          ...yield* oauth.callers(hashes),
          followees: new Map(),
          interactions: []
        })
      }

      yield* importAccounts(
        Array.from({ length: relationsMax + 1 }, (_, i) => ({ id: BigInt(i + 1), shard: 1, username: `blocked${i}` }))
      )
      const sql = yield* SqlClient.SqlClient
      yield* sql`
        INSERT INTO blocks (account, account_no, target, target_no)
        SELECT a.id, a.no, b.id, b.no FROM accounts a, accounts b WHERE a.username = 'dan' AND b.username LIKE 'blocked%'`
      const { accounts, relations } = yield* oauth.callers([Secrets.digest(dan.token)])
      assert.deepStrictEqual([accounts.length, relations], [1, []], "with many relations")
    })))
