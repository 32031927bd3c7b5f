/** test/backups/recovery.release.test.ts runs the commands that a restore prints. */
import { assert, it } from "@effect/vitest"
import { runAll } from "@rookery/store/backup/Layout"
import * as OwnDeletions from "@rookery/store/backup/OwnDeletions"
import { Effect } from "effect"
import * as Restore from "../../src/backup/Restore.ts"
import * as Choice from "../../src/backup/restore/Choice.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"
import { makeServer } from "./Nights.ts"

const LIMIT_MS = 200_000

const withAccounts = Effect.fnUntraced(function*(...names) {
  const server = yield* makeServer({})
  const run = (effect) => CellFolder.withEnvironment({ DATA_DIR: server.folder })(server.provide(effect))
  const rows = names.map((name, index) => `(${index + 1}, 1, '${name}', '${name}')`)
  yield* run(runAll(rows.map((row) => `INSERT INTO accounts (id, shard, username, username_key) VALUES ${row}`)))
  const goBack = (address) =>
    run(Effect.flatMap(Restore.check(address, () => {}), (one) => Restore.restore(one, { replace: true, onStep() {} })))
  return { ...server, goBack, run }
})

it.live("going back holds the scheduled posts that are overdue, and no others", () =>
  Effect.gen(function*() {
    const { goBack, night, sql } = yield* withAccounts("ada")
    yield* sql`
      INSERT INTO scheduled_posts (account, scheduled_at, attempt_at, draft, media, request_key)
      SELECT 1, at, at, '{}', '{}', key FROM (VALUES (now(), 'due'), (now() + interval '1 day', 'later')) v (at, key)`
    yield* goBack((yield* night()).address)
    assert.deepStrictEqual(
      yield* sql`SELECT request_key, failure, attempt_at IS NULL FROM scheduled_posts ORDER BY 1`.values,
      [["due", "restored", true], ["later", null, false]]
    )
  }), LIMIT_MS)

it.live(
  "a fresh backup keeps its overdue posts in an empty database, whatever the flags",
  () =>
    Effect.gen(function*() {
      const { night, sql } = yield* withAccounts("ada")
      yield* sql`
      INSERT INTO scheduled_posts (account, scheduled_at, attempt_at, draft, media, request_key)
      VALUES (1, now(), now(), '{}', '{}', 'due')`
      const { address } = yield* night()
      const empty = yield* withAccounts()
      yield* empty.goBack(address)
      assert.deepStrictEqual(yield* empty.sql`SELECT failure FROM scheduled_posts`.values, [[null]])
    }),
  LIMIT_MS
)

it.live("an account counts as deleted by its owner until it is brought back", () =>
  Effect.gen(function*() {
    const { run, sql } = yield* withAccounts("left", "returned", "again", "removed", "leaving")
    yield* sql`
      INSERT INTO moderation_log (account, action, at, reason)
      SELECT account, action, now() - make_interval(days => age), '' FROM (VALUES
        (1, 'delete_own_account', 3), (2, 'delete_own_account', 3), (2, 'bring_back', 2), (3, 'delete_own_account', 3),
        (3, 'bring_back', 2), (3, 'delete_own_account', 1), (4, 'delete_account', 1), (5, 'delete_own_account', 1)
      ) v (account, action, age)`
    yield* sql`INSERT INTO account_removals (account) VALUES (5)`
    assert.deepStrictEqual(yield* run(Effect.flatMap(OwnDeletions.read, OwnDeletions.presentOf)), ["again", "left"])
  }), LIMIT_MS)

it.live("only both flags replace accounts, also in a damaged database", () =>
  Effect.gen(function*() {
    const { run } = yield* withAccounts("ada")
    const backup = { path: "/my backups/file", createdAt: new Date(Date.now() - 3 * 86_400_000).toISOString() }
    const ask = (replace, exact) =>
      run(Choice.requireMade({
        command: "rookery restore",
        address: backup.path,
        flags: { replace, exact, identity: "/key", withoutKey: true, acceptLostMedia: true }
      }, backup))
    for (const damage of ["SELECT", "DROP TABLE accounts CASCADE"]) {
      yield* run(runAll([damage]))
      for (const [replace, exact] of [[false, false], [true, false], [false, true]]) {
        const { message } = yield* Effect.flip(ask(replace, exact))
        assert.match(message, /3 days old.*undoes later deletions, narrowed audiences, blocks and changes of passwords/)
        assert.include(
          message,
          "  rookery restore '/my backups/file' --replace --exact --identity /key --without-key --accept-lost-media\n"
        )
        assert.include(
          message,
          ` bring-back '/my backups/file' --deleted-after ${backup.createdAt} --accept-lost-media --identity /key\n`
        )
      }
      yield* ask(true, true)
    }
    yield* run(runAll(["DROP TABLE rookery_migrations"]))
    assert.include((yield* Effect.flip(ask(false, false))).message, "the tables of another program")
    yield* ask(true, false)
  }), LIMIT_MS)
