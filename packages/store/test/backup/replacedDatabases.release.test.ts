/** What a restore keeps depends on the history and the state of the database that it replaces. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import * as LaterChanges from "../../src/backup/later/LaterChanges.ts"
import { runAll } from "../../src/backup/Layout.ts"
import { migrateTo } from "../../src/db/Migrate.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { account, post } from "../Database.ts"
import { addKey, backUp, has, inNewDatabase, restore, setPassword } from "./Restores.ts"

it.live(
  "only a database that is newer than the backup gives its passwords and keys",
  () =>
    inNewDatabase(Effect.gen(function*() {
      const ada = yield* account()
      yield* setPassword(ada, "monday")
      const regretted = yield* post(ada)
      const monday = yield* backUp
      yield* Effect.andThen(setPassword(ada, "tuesday"), addKey("tuesday"))
      const tuesday = yield* backUp
      yield* setPassword(ada, "wednesday")
      const state = "SELECT password_hash FROM accounts UNION ALL SELECT id FROM app_keys"

      // The first attempt goes back too far.
      yield* restore(monday)
      assert.deepStrictEqual(yield* restore(tuesday), { passwords: 1 })
      yield* has(state, ["wednesday", "tuesday"])

      yield* restore(monday, true)
      yield* (yield* PostStore).remove(regretted.id)
      assert.deepStrictEqual(yield* restore(tuesday), { posts: 1 })
      yield* has(state, ["tuesday", "tuesday"])

      yield* inNewDatabase(Effect.gen(function*() {
        yield* Effect.andThen(
          account(ada.username),
          runAll(["INSERT INTO ip_blocks (ip, severity) VALUES ('::/0', '')"])
        )
        assert.isUndefined(yield* restore(tuesday), "another server")
      }))
    })),
  200_000
)

it.live(
  "both databases may have an old schema, and a damaged one needs an exact restore",
  () =>
    inNewDatabase(Effect.gen(function*() {
      yield* runAll(["DROP SCHEMA public CASCADE", "CREATE SCHEMA public"])
      yield* migrateTo("0041")
      yield* runAll([
        `INSERT INTO accounts (id, shard, username, username_key, password_hash)
        VALUES (1, 1, 'ada', 'ada', 'old'), (2, 1, 'troll', 'troll', 'old')`,
        "INSERT INTO authors (account, no) SELECT id, no FROM accounts",
        "INSERT INTO readers (account) SELECT id FROM accounts"
      ])
      const backup = yield* backUp
      yield* Effect.andThen(
        setPassword({ id: 1 }, "new"),
        runAll(["UPDATE accounts SET disabled_at = now() WHERE id = 2"])
      )
      assert.deepStrictEqual(yield* restore(backup), { passwords: 1, sanctions: 1 })
      yield* has("SELECT password_hash, disabled_at IS NULL FROM accounts ORDER BY id", ["new", true, "old", false])

      yield* runAll(["DROP TABLE blocks CASCADE"])
      assert.instanceOf(yield* Effect.flip(restore(backup)), LaterChanges.Unreadable)
      assert.isUndefined(yield* restore(backup, true))
    })),
  200_000
)

it.live(
  "a failure while the changes are applied leaves the database as it was",
  () =>
    inNewDatabase(Effect.gen(function*() {
      const ada = yield* account()
      const backup = yield* backUp
      yield* Effect.andThen(setPassword(ada, "new"), account())
      const failsOnPasswords = [
        "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE EXCEPTION ''crash''; END'",
        "CREATE TRIGGER fail BEFORE UPDATE OF password_hash ON accounts EXECUTE FUNCTION fail()"
      ]
      const layout = { ...backup.layout, functions: [...backup.layout.functions, ...failsOnPasswords] }
      const error = yield* Effect.flip(restore({ ...backup, layout }))
      assert.strictEqual(error.reason.cause.message, "crash")
      yield* has("SELECT password_hash FROM accounts ORDER BY id", ["new", null])
    })),
  200_000
)
