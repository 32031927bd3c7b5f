/** Tests `rookery import` as a process that is killed. */
import { assert, inject, it } from "@effect/vitest"
import { removeAccount } from "@rookery/store/accounts/AccountRemoval"
import { AppStore } from "@rookery/store/apps/AppStore"
import * as Client from "@rookery/store/db/Client"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { readFile, writeFile } from "node:fs/promises"
import { join } from "node:path"
import { png } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import { until } from "../datacenters/People.ts"

/** More than one millisecond has ids. */
const posts = 4_500

/** One thread, newest first, whose posts all have the same time. */
const lines = [
  ...Array.from({ length: posts }, (_, n) => ({
    type: "post",
    id: n,
    author: 1,
    text: `Post ${n}`,
    created_at: "2021-06-01T00:00:00Z",
    in_reply_to: n === 0 ? null : n - 1
  })).toReversed(),
  { type: "person", id: 1, username: "ann" }
]

it.live("an import that is killed continues where it was, and writes each post once", () =>
  Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    const path = join(yield* Program.folder, "data.jsonl")
    yield* Effect.promise(() => writeFile(path, lines.map((line) => JSON.stringify(line)).join("\n")))
    const args = ["import", path, "--app", "recipes"]
    yield* Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* (yield* AppStore.make).add("recipes", { by: null, reason: "" })
      // The second batch waits at its end, until the command is killed.
      yield* sql`
        CREATE FUNCTION held() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END'`
      yield* sql`CREATE TRIGGER held AFTER UPDATE ON imports FOR EACH ROW WHEN (NEW.next_line = 2) EXECUTE FUNCTION held()`
      const locks = (which: string) => sql`
        SELECT FROM pg_locks WHERE locktype = 'advisory' AND ${sql.literal(which)}
          AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`
      yield* sql.withTransaction(Effect.gen(function*() {
        yield* sql`SELECT pg_advisory_xact_lock(1)`
        const first = yield* Program.start("rookery", args, { DATABASE_URL: url })
        yield* until("the second batch waits", locks("NOT granted"), (rows) => rows.length > 0, 120)
        first.kill("SIGKILL")
        yield* first.ended
      }))
      yield* until("its sessions have ended", locks("true"), (rows) => rows.length === 0)
      // As if it had not indexed the first batch yet.
      yield* sql`DELETE FROM post_search`

      const { code, output } = yield* Program.run("rookery", args, { DATABASE_URL: url })
      assert.include(output, "posts: 3,500 imported, 1,000 were here already")
      assert.strictEqual(code, 0)
      const found = yield* sql`
        SELECT count(*)::int AS posts, count(*) FILTER (WHERE reply_to = before AND text = 'Post ' || n)::int AS chained,
          count(DISTINCT conversation)::int AS threads, (SELECT statuses FROM authors), (SELECT count(*)::int FROM post_search) AS indexed
        FROM (SELECT *, lag(id) OVER given AS before, parts ->> 'externalId' AS n FROM posts
          WINDOW given AS (ORDER BY (parts ->> 'externalId')::int)) p`
      assert.deepStrictEqual(found, [{ posts, chained: posts - 1, threads: 1, statuses: posts, indexed: posts }])
    }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" })))
  }), 240_000)

it.live("a last row that may be cut off is imported as private, with a warning", () =>
  Effect.gen(function*() {
    const url = yield* TestCluster.database(inject("postgresUrl"))
    const path = join(yield* Program.folder, "people.csv")
    yield* Effect.promise(() => writeFile(path, "id,username,locked\n1,ann,TRUE\n2,ben,"))
    yield* Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* (yield* AppStore.make).add("recipes", { by: null, reason: "" })
      const { output } = yield* Program.run("rookery", ["import", path, "--app", "recipes"], { DATABASE_URL: url })
      assert.include(output, "warning: line 3: locked may be cut off")
      assert.deepStrictEqual(yield* sql`SELECT locked FROM accounts`.values, [[true], [true]])
    }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" })))
  }), 240_000)

it.live("the erased posts of an account do not return when its id is used again", () =>
  Effect.gen(function*() {
    const env = { DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")), DATA_DIR: yield* Program.folder }
    const path = join(env.DATA_DIR, "data.jsonl")
    const run = Effect.fnUntraced(function*(expected: number, ...args: ReadonlyArray<string>) {
      const { code, output } = yield* Program.run("rookery", args, env)
      assert.strictEqual(code, expected, output)
      return output
    })
    const post = (id: string, author: number) => ({
      type: "post",
      id,
      author,
      text: id,
      created_at: "2021-06-01T00:00:00Z"
    })
    const people = ["ann", "heir", "bob"].map((username, id) => ({ type: "person", id, username }))
    const importing = (...all: ReadonlyArray<object>) =>
      Effect.andThen(
        Effect.promise(() => writeFile(path, all.map((line) => JSON.stringify(line)).join("\n"))),
        run(0, "import", path, "--app", "recipes")
      )
    yield* Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* (yield* AppStore.make).add("recipes", { by: null, reason: "" })
      yield* importing(...people, post("soup:1", 0), { type: "like", person: 2, post: "soup:1" })
      const [{ author, id }] = yield* sql`SELECT author, id FROM posts`
      assert.include(yield* run(1, "erasure", "check", String(id)), "LEFT  Postgres, posts: not deleted")
      assert.include(yield* run(1, "erasure", "check", "ext:0:soup:1"), "LEFT  Postgres, posts: not deleted")
      assert.include(yield* run(1, "erasure", "check", "ext:0"), "LEFT  Postgres, notifications")
      yield* removeAccount(sql, author)
      for (const name of ["@ann", "ext:0"]) {
        assert.include(yield* run(0, "erasure", "check", name), "kept  Postgres, posts: tombstone (1)")
      }
      assert.include(yield* run(1, "erasure", "check", "ext:9"), "no app has the user ext:9")
      assert.include(yield* run(1, "erasure", "check", "ext:0:soup:1"), "If its author is deleted")
      assert.lengthOf(yield* sql`SELECT FROM app_accounts WHERE account IS NULL AND external_id IS NULL`, 1)
      yield* sql`UPDATE app_accounts SET deleted_account = NULL`
      assert.include(yield* run(1, "erasure", "check", "ext:0"), "every datacenter ran version 0.12")

      // The app's id gets another account, as `POST /api/x/app/accounts` would give it.
      yield* sql`
        WITH heir AS (DELETE FROM app_accounts WHERE external_id = '1' RETURNING account)
        UPDATE app_accounts SET external_id = '0', account = (TABLE heir) WHERE account IS NULL`
      yield* importing(post("soup:1", 0), post(`rookery:${id}`, 0), post("bread", 0), post("soup:1", 2))
      assert.deepStrictEqual(
        yield* sql`SELECT username, text FROM posts JOIN accounts a ON a.id = author ORDER BY 1`.values,
        [["bob", "soup:1"], ["heir", "bread"]]
      )
    }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(env.DATABASE_URL), applicationName: "test" })))
  }), 240_000)

it.live("the commands take and write pictures in the folder that --pictures names", () =>
  Effect.gen(function*() {
    const env = { DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")), DATA_DIR: yield* Program.folder }
    const [folder, exported] = [yield* Program.folder, yield* Program.folder]
    const path = join(folder, "people.csv")
    yield* Effect.promise(() => writeFile(path, "id,username,avatar\n1,ann,ann.png\n"))
    yield* Effect.promise(() => writeFile(join(folder, "ann.png"), png))
    yield* Effect.flatMap(AppStore.make, (apps) => apps.add("recipes", { by: null, reason: "" })).pipe(
      Effect.provide(Client.operatorLayer({ url: Redacted.make(env.DATABASE_URL), applicationName: "test" }))
    )
    const { output } = yield* Program.run("rookery", ["import", path, "--app", "recipes", "--pictures", folder], env)
    assert.include(output, "profile pictures: 1 imported")
    const { stdout } = yield* Program.run("rookery", ["export", "--app", "recipes", "--pictures", exported], env)
    const copy = yield* Effect.promise(() => readFile(join(exported, JSON.parse(stdout).avatar)))
    assert.strictEqual(copy.toString("latin1", 8, 12), "WEBP")
  }), 240_000)
