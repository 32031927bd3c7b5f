/** Helpers that start the single process, and use it like people and operators. */
import { assert } from "@effect/vitest"
import { embeddedFolder } from "@rookery/cluster/admin/Database"
import { Effect } from "effect"
import * as Program from "./Program.ts"
import { preparePostgres } from "./Templates.ts"

/**
 * Starts it on a folder with its own database, and returns its address. It sheds no load unless `env` says so: other
 * tests share the cores, and a front that waits for them would refuse requests.
 */
export const startOne = Effect.fnUntraced(function*(dataDir: string, env: Readonly<Record<string, string>> = {}) {
  if (env["DATABASE_URL"] === undefined) yield* preparePostgres(embeddedFolder(dataDir))
  const one = yield* Program.start("one", [], { DATA_DIR: dataDir, PORT: "0", REQUEST_WAIT_MILLIS_MAX: "0", ...env })
  const [, url] = yield* one.says(/is running at (http:\S+)/, 120_000)
  const [, opsUrl] = yield* one.says(/Metrics, for operators: (http:\S+)\/metrics/)
  return { one, url: url!, opsUrl: opsUrl! }
})

/** Sends GET, or POST with a form. The answer must be JSON. */
export const ask = (url: string, token: string, body?: Record<string, string>) =>
  Effect.promise(async () => {
    const response = await fetch(url, {
      ...(body === undefined ? {} : { method: "POST", body: new URLSearchParams(body) }),
      headers: { authorization: `Bearer ${token}` }
    })
    return { status: response.status, body: await response.json() }
  })

/**
 * Creates an account with the CLI and returns its token. `flags` are more options for the account, and `env` selects
 * the database.
 */
export const makeToken = Effect.fnUntraced(
  function*(env: Readonly<Record<string, string>>, name: string, ...flags: ReadonlyArray<string>) {
    const person = ["--email", `${name}@example.org`, "--password", "correct-horse", ...flags]
    const created = yield* Program.run("rookery", ["accounts", "create", name, ...person], env)
    assert.strictEqual(created.code, 0, created.output)
    return (yield* Program.run("rookery", ["accounts", "token", name], env)).stdout.trim()
  }
)

/** Returns a function that runs `rookery` on a data folder, and checks its exit code and output. */
export const commandOn = (dataDir: string) =>
  Effect.fnUntraced(
    function*(args: ReadonlyArray<string>, code: number, says: RegExp, env: Readonly<Record<string, string>> = {}) {
      const ended = yield* Program.run("rookery", args, { DATA_DIR: dataDir, ...env })
      assert.match(ended.output, says)
      assert.strictEqual(ended.code, code, ended.output)
    }
  )

/** Reads the contents of the first page of a home timeline. */
export const homeAt = (url: string, token: string) =>
  Effect.map(
    ask(`${url}/api/v1/timelines/home`, token),
    ({ body }) => (body as Array<{ content: string }>).map(({ content }) => content)
  )
