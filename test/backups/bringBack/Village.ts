/** A small server that uses many features, which a test can stop, back up and inspect. */
import { assert, inject } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { readTables } from "@rookery/store/backup/Layout"
import { sweep } from "@rookery/store/db/Sweep"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Exit, Scope } from "effect"
import { SqlClient } from "effect/sql"
import { join } from "node:path"
import { startOne } from "../../cluster/One.ts"
import { png } from "../../cluster/Pictures.ts"
import * as Program from "../../cluster/Program.ts"
import { until } from "../../datacenters/People.ts"
import { callOn, signUpOn } from "../../releases/Community.ts"
import { onDatabase } from "../../releases/OnDatabase.ts"

export const password = "correct horse battery"

const make = Effect.gen(function*() {
  const [folder, port] = [yield* Program.folder, yield* findFreePort]
  const [url, file] = [`http://127.0.0.1:${port}`, join(folder, "monday.backup")]
  const env = {
    DATA_DIR: join(folder, "data"),
    DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")),
    PORT: String(port),
    OPS_PORT: "0",
    WEB_APP: "false",
    RATE_LIMITS: "off",
    REGISTRATIONS: "open",
    SEARCH_INDEX_MILLIS: "100"
  }
  const run = (effect) => Effect.runPromise(Effect.scoped(effect))
  const sql = (text) => run(onDatabase(env.DATABASE_URL)(SqlClient.SqlClient.use((sql) => sql.unsafe(text))))
  const command = (...args) => run(Program.run("rookery", args, env))
  const succeed = async (...args) => {
    const { code, output } = await command(...args)
    assert.strictEqual(code, 0, output)
    return output
  }
  const settle = () =>
    run(until(
      "the background work",
      Effect.promise(() =>
        sql(`SELECT FROM outbox UNION ALL SELECT FROM account_removals
          UNION ALL SELECT FROM posts p WHERE repost_of IS NULL AND (deleted_at IS NULL) <> (id IN (SELECT post_id FROM post_search))`)
      ),
      (rows) => rows.length === 0
    ))

  /** Runs the server during `use`, and until its background work is done. */
  const whileRunning = async (use) => {
    const scope = Scope.makeUnsafe()
    try {
      const { one } = await Effect.runPromise(Scope.provide(startOne(env.DATA_DIR, env), scope))
      const result = await use()
      await settle()
      one.kill("SIGTERM")
      await Effect.runPromise(one.ended)
      return result
    } finally {
      await Effect.runPromise(Scope.close(scope, Exit.void))
    }
  }

  /** `ann("POST v1/statuses", body)` calls the API. */
  const actor = (token) => {
    const call = (request, body?) => {
      const [method, path] = request.split(" ")
      return callOn(url)(token, method, `/api/${path}`, body)
    }
    const upload = async (request, field) => {
      const [[method, path], body] = [request.split(" "), new FormData()]
      body.set(field, new Blob([png]), "a.png")
      return await (await fetch(`${url}/api/${path}`, { method, body, headers: { authorization: `Bearer ${token}` } }))
        .json()
    }
    return Object.assign(call, {
      token,
      upload,
      post: (status, more = {}) => call("POST v1/statuses", { status, ...more })
    })
  }
  const signUp = async (username) => {
    const person = actor(await (await signUpOn(url, "read write follow"))(username))
    return Object.assign(person, { id: (await person("GET v1/accounts/verify_credentials")).id })
  }

  /** Each row as text, without what a returned row gets anew. */
  const rows = async () => {
    const found = new Set<string>()
    for (const { name } of await run(onDatabase(env.DATABASE_URL)(readTables))) {
      const renewed = "{no,author_no,account_no,target_no,follower_no,followee_no,follow_version,edge_sequence,version}"
      for (const { row } of await sql(`SELECT (to_jsonb(t) - '${renewed}'::text[])::text AS row FROM ${name} t`)) {
        found.add(`${name} ${row}`)
      }
    }
    return found
  }

  return {
    url,
    file,
    env,
    sql,
    command,
    succeed,
    whileRunning,
    settle,
    actor,
    signUp,
    rows,
    logIn: async (username, ...flags) =>
      actor((await succeed("accounts", "token", username, ...flags)).trim().split("\n").at(-1)),
    /** Erases what is deleted, as a day later. */
    erase: () => run(onDatabase(env.DATABASE_URL)(sweep({ deletedContentHours: 0, notificationDays: 90 }))),
    bringBack: (...args) => command("bring-back", file, ...args)
  }
})

export const inVillage = (play) =>
  Effect.runPromise(Effect.scoped(Effect.flatMap(make, (village) => Effect.promise(() => play(village)))))
