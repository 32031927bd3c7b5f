import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as PostgresGroup from "./PostgresGroup.ts"

it.live("a standby streams, pauses, takes over, and the old primary follows it", () =>
  Effect.gen(function*() {
    const { primary, standbys } = yield* PostgresGroup.start({ standbys: ["s1"] })
    const standby = standbys[0]!
    yield* standby.pauseReplay
    yield* primary.query("CREATE TABLE t AS SELECT 1 AS n")
    assert.isFalse(yield* standby.holds("to_regclass('t') IS NOT NULL"))
    yield* standby.resumeReplay
    yield* PostgresGroup.caughtUp(standby, primary)
    yield* primary.stop
    yield* standby.promote
    yield* standby.query("INSERT INTO t VALUES (2)")
    yield* primary.demote(standby)
    yield* primary.start
    yield* PostgresGroup.caughtUp(primary, standby)
    yield* standby.kill
    assert.deepStrictEqual(yield* primary.query("SELECT n FROM t ORDER BY n"), [{ n: 1 }, { n: 2 }])
  }))
