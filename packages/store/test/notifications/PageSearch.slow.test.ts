import { assert, inject, layer } from "@effect/vitest"
import { groupable, kinds, numberOf } from "@rookery/domain/notifications/Notification"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { int8s } from "../../src/db/Statement.ts"
import { keyOf, matchesFilter } from "../../src/notifications/NotificationRows.ts"
import { NotificationStore } from "../../src/notifications/NotificationStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { crowd, layer as database, people, post, suspend, withBuffers, withLookups } from "../Database.ts"

const all = { kinds, from: undefined, includeFiltered: false }
const newest = { before: undefined, after: undefined, limit: 40 }
const keyFor = ({ id }) => `favourite-${id}-1`

const likes = (liked, fans, isFiltered = false) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    INSERT INTO notifications (account, kind, object, from_account, group_key, filtered)
    SELECT ${liked.author}, 0, ${liked.id}, unnest(${int8s(fans.map(({ id }) => id))}), ${keyFor(liked)}, ${isFiltered}
    ON CONFLICT DO NOTHING`)

/** Planning reads buffers too, and DDL in other tests' databases can cause it at any time. A bad plan shows in both runs. */
const buffersOf = (read) =>
  Effect.map(Effect.replicateEffect(withBuffers(read), 2), (runs) => Math.min(...runs.map(([, buffers]) => buffers)))

/** The buffers of each read, in each state of a viral post. */
const costs = Effect.fnUntraced(function*(fans) {
  const [store, sql, [star]] = [yield* NotificationStore, yield* SqlClient.SqlClient, yield* people(1)]
  const viral = yield* post(star)
  const reads = {
    list: store.page(star.id, all, newest),
    mentions: store.page(star.id, { ...all, kinds: ["mention"] }, newest),
    groups: store.groups(star.id, all, newest, groupable),
    upwards: store.groups(star.id, all, { ...newest, upwards: true }, groupable),
    unread: store.heads(star.id, all, newest, groupable),
    accounts: store.groupAccounts(star.id, keyFor(viral), 80)
  }
  const found = {}
  const measure = Effect.fnUntraced(function*(state, lengths) {
    yield* sql`VACUUM notifications`
    assert.deepStrictEqual((yield* Effect.all(Object.values(reads))).map((rows) => rows.length), lengths, state)
    for (const [name, read] of Object.entries(reads)) found[`${state}: ${name}`] = yield* buffersOf(read)
  })
  yield* post(fans[0], { mentions: [star.username] })
  yield* likes(yield* post(star), fans.slice(0, 3))
  yield* measure("quiet", [4, 1, 2, 2, 2, 0])
  yield* likes(viral, fans)
  yield* measure("viral", [40, 1, 3, 3, 3, 80])
  assert.deepStrictEqual((yield* reads.groups).map(({ count }) => count), [fans.length, 3, 1])
  yield* (yield* PostStore).remove(viral.id)
  yield* measure("deleted", [4, 1, 2, 2, 2, 0])
  const other = yield* post(star)
  yield* likes(other, fans, true)
  yield* measure("filtered", [4, 1, 2, 2, 2, 0])
  yield* store.dismissGroup(star.id, keyFor(other))
  assert.isUndefined(yield* store.group(star.id, keyFor(other)))
  yield* store.clear(star.id)
  const slices = yield* sql`
    SELECT count(*)::int AS size, bool_and(dismissed) AS done FROM notifications WHERE account = ${star.id} GROUP BY xmin::text`
  assert.isTrue(slices.every(({ done, size }) => done && size <= 1_000))
  yield* measure("cleared", [0, 0, 0, 0, 0, 0])
  return found
})

layer(database, { excludeTestServices: true })("a star's notifications", (it) => {
  it.effect(
    "cost about the same at ten times the crowd or after ANALYZE, and are cleared in slices",
    () =>
      Effect.gen(function*() {
        const fans = yield* crowd(12_000)
        const [small, large] = [yield* costs(fans.slice(0, 1_200)), yield* costs(fans)]
        for (const name of Object.keys(small)) assert.isAtMost(large[name], 2 * small[name] + 20, name)
        yield* (yield* SqlClient.SqlClient)`ANALYZE`
        const analyzed = yield* costs(fans.slice(0, 1_200))
        for (const name of Object.keys(small)) {
          assert.isAtMost(analyzed[name], 2 * small[name] + 20, `analyzed, ${name}`)
        }
      }),
    120_000
  )

  it.effect(
    "cost about the same with thirty times the groups of replies, if these are not grouped",
    () =>
      Effect.gen(function*() {
        const [store, sql, fans] = [yield* NotificationStore, yield* SqlClient.SqlClient, yield* crowd(8_000)]
        const cost = Effect.fnUntraced(function*(groups) {
          const [star] = yield* people(1)
          const { id } = yield* post(fans[0])
          yield* sql`
          INSERT INTO notifications (account, kind, object, from_account, group_key)
          SELECT ${star.id}, ${numberOf("mention")}, ${id}, fan, 'reply-' || fan || '-1'
          FROM unnest(${int8s(fans.slice(0, groups).map((fan) => fan.id))}) fan`
          yield* likes(yield* post(star), fans)
          yield* sql`VACUUM notifications`
          const reads = Effect.all([
            store.page(star.id, { ...all, kinds: ["mention"] }, newest),
            store.heads(star.id, all, newest, groupable)
          ])
          assert.deepStrictEqual((yield* reads).map((rows) => rows.length), [40, 40])
          return yield* buffersOf(reads)
        })
        const few = yield* cost(50)
        assert.isAtMost(yield* cost(1_500), 1.5 * few)
      }),
    120_000
  )

  it.effect(
    "of a rare kind or of one sender are found without visiting the groups of likes",
    () =>
      Effect.gen(function*() {
        const [store, sql] = [yield* NotificationStore, yield* SqlClient.SqlClient]
        const [[star, friend], fans] = [yield* people(2), yield* crowd(5_000)]
        const { id } = yield* post(star)
        const groupForEach = (kind, senders) => sql`
        INSERT INTO notifications (account, kind, object, from_account, group_key)
        SELECT ${star.id}, ${numberOf(kind)}, ${id}, fan, ${kind}::text || '-' || fan || '-1'
        FROM unnest(${int8s(senders.map((one) => one.id))}) fan`
        yield* groupForEach("favourite", [friend])
        yield* groupForEach("reblog", [friend, ...fans.slice(0, 149)])
        yield* groupForEach("favourite", fans)
        yield* sql`VACUUM notifications`
        for (
          const [filter, length] of [[{ kinds: ["follow"] }, 0], [{ kinds: ["reblog"] }, 40], [{ from: friend.id }, 2]]
        ) {
          for (const find of [store.page, store.heads]) {
            const read = find(star.id, { ...all, ...filter }, newest, groupable)
            assert.lengthOf(yield* read, length)
            assert.isAtMost((yield* withLookups(["notifications"], read))[1], 250)
          }
        }
      }),
    120_000
  )

  it.effect("are paged like a plain reading of all rows (I7)", () =>
    Effect.gen(function*() {
      const random = Seeded.make(inject("oracleSeed"))
      const [store, sql] = [yield* NotificationStore, yield* SqlClient.SqlClient]
      const [[star], fans] = [yield* people(1), yield* crowd(1_500)]
      const [deleted, muted, ...others] = yield* Effect.replicateEffect(post(star), 6)
      for (let round = 0; round < 3; round++) {
        for (const fan of Seeded.shuffled(random, fans).slice(0, 8)) {
          for (const one of [muted, ...others]) if (random.chance(0.4)) yield* likes(one, [fan], random.chance(0.3))
          const quote = random.chance(0.5) ? { parts: JSON.stringify({ quote: String(others[0].id) }) } : {}
          if (random.chance(0.5)) yield* post(fan, { mentions: [star.username], ...quote })
          const reply = yield* post(fan, { replyTo: random.pick([muted, ...others]).id, ...quote })
          if (round === 0) yield* (yield* PostStore).remove(reply.id)
        }
        yield* likes(deleted, fans.slice(0, 500 * (round + 1)))
        if (round === 1) yield* sql`INSERT INTO conversation_mutes (account, thread) VALUES (${star.id}, ${muted.id})`
      }
      yield* (yield* PostStore).remove(deleted.id)
      const [first, second] = yield* store.page(star.id, all, newest)
      yield* Effect.all([store.dismiss(star.id, first.id), suspend({ id: second.from })])

      const check = Effect.fnUntraced(function*(filter, grouped, upwards) {
        const wanted = yield* sql`
          SELECT max(id) AS id FROM (
            SELECT id, ${keyOf(sql, grouped)} AS key FROM notifications n WHERE ${matchesFilter(sql, star.id, filter)}
          ) n GROUP BY key ORDER BY 1 DESC`
        const left = wanted.map(({ id }) => id)
        let query = { ...newest, limit: 7, upwards }
        for (let ids; ids?.length !== 0;) {
          const page = grouped.length === 0 ? store.page : store.heads
          ids = (yield* page(star.id, filter, query, grouped)).map(({ id }) => id)
          assert.deepStrictEqual(ids, upwards ? left.splice(-7) : left.splice(0, 7))
          query = upwards ? { ...query, after: ids[0] } : { ...query, before: ids.at(-1) }
        }
      })
      const senders = yield* sql`
        SELECT from_account AS id FROM notifications WHERE account = ${star.id} GROUP BY 1 ORDER BY count(*) DESC, 1 LIMIT 2`
      for (const filter of [
        { ...all, from: senders[0].id },
        { ...all, from: senders[1].id, kinds: ["favourite", "quote"], includeFiltered: true },
        all,
        { ...all, includeFiltered: true },
        { ...all, kinds: ["quote"] },
        { ...all, kinds: ["mention"] }
      ]) {
        for (const grouped of [[], groupable, [...groupable, "mention"]]) {
          for (const upwards of [false, true]) yield* check(filter, grouped, upwards)
        }
      }
      // As during an upgrade.
      yield* sql`DROP INDEX notifications_single, notifications_of_group`
      yield* check(all, groupable, false)
    }), 120_000)
})
