/** Tests how "For you" stores its lists, and what readers have seen. */
import { assert, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as ForYouStore from "@rookery/store/forYou/ForYouStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { callsOf, firstPage, nextOf, options, path, people, rest } from "../../fixtures/ForYou.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"

const ids = (list: ReadonlyArray<{ id: string }>) => list.map(({ id }) => id)

it.live("For you continues a list whose ranking Postgres has lost, and reads the seen posts that 0.4 stored", () =>
  withFront((client) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      const { explain, hasSources, relate } = callsOf(client)
      const { ada, bob, me } = yield* people(0, "me", "ada", "bob")
      yield* relate(me, "follow", ada, bob)
      const posts = yield* Effect.forEach([1, 2, 3, 4, 5, 6, 7, 8], (n) => client.post(n % 2 ? ada : bob, `${n}`))
      for (const post of posts) yield* hasSources(me, post, ["followed_account"])
      const get = (address: string) => client.call("GET", address, { token: me.token })
      // A crash leaves an unlogged table empty.
      const lose = sql`DELETE FROM for_you_rankings RETURNING 1`
      const readLosing = Effect.fnUntraced(function*(query: string) {
        const first = yield* get(`${path}?limit=2&${query}`)
        assert.isNotEmpty(yield* lose)
        const second = yield* get(nextOf(first.headers)!)
        assert.deepStrictEqual(ids((yield* get(nextOf(first.headers)!)).body), ids(second.body), "a retry")
        assert.notStrictEqual((yield* explain(me, first.body[0])).reason, "no_source")
        assert.lengthOf(yield* lose, 1)
        const pages = [first.body, second.body, ...yield* rest([client], me, nextOf(second.headers))]
        assert.deepStrictEqual(pages.map(({ length }) => length), [2, 2, 2, 2], query)
        assert.sameMembers(ids(pages.flat()), ids(posts), query)
      })
      for (const query of ["mark_seen=false", "earlier=true", "earlier=true"]) yield* readLosing(query)

      yield* sql`DELETE FROM for_you_seen_parts`
      const seen = ids(posts.slice(0, 2))
      yield* sql`INSERT INTO for_you_seen_parts (account, post_ids) VALUES (${
        BigInt(me.id)
      }, ${`{${seen.join()}}`}::text::bigint[])`
      assert.sameMembers([...seen, ...ids((yield* firstPage(client, me)).body)], ids(posts))
      assert.deepStrictEqual((yield* firstPage(client, me)).body, [])

      const store = yield* ForYouStore.make
      const [reader, newest] = [AccountId.make(BigInt(bob.id)), BigInt(posts[7].id)]
      const marks = Array.from({ length: 2_400 }, (_, i) => newest + BigInt(i))
      for (let at = 0; at < marks.length; at += 50) {
        yield* store.markSeen(reader, marks.slice(at, at + 50).toReversed())
      }
      yield* store.markSeen(reader, marks.slice(-50))
      assert.deepStrictEqual((yield* store.history(reader)).seen, marks.slice(-ForYouStore.seenMax).toReversed())
      assert.lengthOf(yield* sql`SELECT 1 FROM for_you_seen_parts WHERE account = ${reader}`, 21)
    }), options))
