/** Damages the data of a running server, and repairs it with the operator's commands. */
import { PgClient } from "@effect/sql-pg"
import { assert, describe, it } from "@effect/vitest"
import * as SingleProcessFile from "@rookery/cluster/local/SingleProcessFile"
import { Effect, Redacted, Schedule } from "effect"
import { existsSync } from "node:fs"
import { join } from "node:path"
import { ask, commandOn, homeAt, makeToken, startOne } from "./One.ts"
import { upload } from "./Pictures.ts"
import * as Program from "./Program.ts"

describe("an operator", () => {
  it.live(
    "rebuilds timelines, repairs counters and deletes orphaned pictures while the server runs",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const dataDir = yield* Program.folder
        const rookery = commandOn(dataDir)
        const { url } = yield* startOne(dataDir)
        const token = yield* makeToken({ DATA_DIR: dataDir }, "ada")
        const { postgresUrl } = (yield* Effect.promise(() => SingleProcessFile.read(dataDir)))!
        const byHand = (statement: string) =>
          Effect.provide(
            Effect.flatMap(PgClient.PgClient, (sql) => sql.unsafe(statement)),
            PgClient.layer({ url: Redacted.make(postgresUrl) })
          )
        const [shown, orphan, expired, waiting] = yield* Effect.all([
          upload(url, token),
          upload(url, token),
          upload(url, token),
          upload(url, token)
        ])
        yield* ask(`${url}/api/v1/statuses`, token, { "status": "hello", "media_ids[]": shown.id })
        assert.lengthOf(yield* homeAt(url, token), 1)

        const addHiddenPost = Effect.fnUntraced(function*(text: string) {
          yield* byHand(
            `INSERT INTO posts (id, author, author_no, visibility, text) SELECT max(id) + 1, max(author), max(author_no), 0, '${text}' FROM posts`
          )
          assert.notInclude(yield* homeAt(url, token), `<p>${text}</p>`)
        })
        const awaitPost = (text: string) =>
          Effect.timeout(
            Effect.repeat(homeAt(url, token), {
              until: (home) => home.includes(`<p>${text}</p>`),
              schedule: Schedule.spaced(100)
            }),
            60_000
          )
        yield* addHiddenPost("first")
        yield* rookery(["timeline", "rebuild", "--all"], 0, /all home timelines \(1\)/)
        yield* awaitPost("first")
        yield* addHiddenPost("second")
        yield* rookery(["timeline", "rebuild", "ada"], 0, /timeline of ada loads again/)

        yield* rookery(["counters", "repair"], 0, /statuses is 1, should be 3\ncorrected: 1/)

        yield* byHand(`DELETE FROM media WHERE id = ${orphan.id}`)
        yield* rookery(
          ["media", "usage"],
          0,
          /^(?=.*all +8 files)(?=.*in posts +2 files)(?=.*orphans +2 files)(?=.*@ada +6 files)/s
        )
        yield* byHand(`UPDATE media SET expires_at = now() WHERE id = ${expired.id}`)
        yield* rookery(["media", "clean", "--orphans"], 0, /deleted orphans +2 files/)
        const exist = [shown, orphan, expired, waiting].map((picture) =>
          existsSync(join(dataDir, new URL(picture.url).pathname))
        )
        assert.deepStrictEqual(exist, [true, false, false, true])
        yield* awaitPost("second")
      })),
    240_000
  )
})
