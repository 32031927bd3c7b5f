import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { NotificationPolicyStore } from "../../src/notifications/NotificationPolicyStore.ts"
import { follow, makeLayer, people, suspend } from "../Database.ts"

it.live("followees show their presence to those whom they hear, the latest followed first", () =>
  Effect.gen(function*() {
    const [store, sql] = [yield* NotificationPolicyStore, yield* SqlClient.SqlClient]
    const [viewer, stranger, ...followees] = yield* people(12)
    const [plain, remote, mutedOnce, mutesPosts, mutes, blocks, blocked, suspended, hides, former] = followees
    for (const one of [mutesPosts, ...followees]) yield* follow(viewer, one)
    yield* follow(viewer, former, false)
    for (const one of [stranger, ...followees]) yield* store.setPresenceShown(one.id, one !== hides && one !== remote)
    yield* suspend(suspended)
    yield* sql`UPDATE accounts SET remote = true WHERE id = ${remote.id}`
    yield* sql.unsafe(
      `CREATE OR REPLACE FUNCTION is_remote(id bigint) RETURNS boolean LANGUAGE sql IMMUTABLE AS 'SELECT id = ${remote.id}'`
    )
    const pair = (one, target) => ({ account: one.id, target: target.id, account_no: one.no, target_no: target.no })
    const mute = (one, notifications, expires_at) => ({ ...pair(one, viewer), notifications, expires_at })
    yield* sql`INSERT INTO blocks ${sql.insert([pair(blocks, viewer), pair(viewer, blocked), pair(plain, stranger)])}`
    yield* sql`INSERT INTO mutes ${
      sql.insert([mute(mutes, true, null), mute(mutesPosts, false, null), mute(mutedOnce, true, new Date(0))])
    }`

    const wanted = [mutedOnce, remote, plain, mutesPosts].map(({ id, no, shard }) => ({ id, no, shard }))
    assert.deepStrictEqual(yield* store.followeesShowingPresence(viewer.id, 10), wanted)
    assert.deepStrictEqual(yield* store.followeesShowingPresence(viewer.id, 2), wanted.slice(0, 2))
    // The statement has its own form of the function `hears`.
    const hearing = yield* sql`
      SELECT account FROM presence_shown JOIN follows ON follower = ${viewer.id} AND followee = account AND active
      WHERE hears(account, ${viewer.id}) AND account <> ${suspended.id}`
    assert.sameMembers(hearing.map(({ account }) => account), [mutedOnce.id, plain.id, mutesPosts.id])
    yield* suspend(viewer)
    assert.deepStrictEqual(yield* store.followeesShowingPresence(viewer.id, 10), [wanted[1]])
  }).pipe(Effect.provide(makeLayer())))
