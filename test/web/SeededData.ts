/** The data of `People.ts`. A run of tests makes it once, and each server gets a copy. */
import { inject } from "@effect/vitest"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect } from "effect"
import { hash } from "node:crypto"
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { deserialize, serialize } from "node:v8"
import { startOne } from "../cluster/One.ts"
import { seed, type Seeded } from "./Seed.ts"

/** Returns a new database, and puts its pictures into `dataDir`. */
export const copyTo = Effect.fnUntraced(function*(dataDir: string) {
  const serverUrl = inject("postgresUrl")
  // It belongs to the template database, whose lock lets only one worker fill both.
  const folder = join(tmpdir(), `rookery-seeded-${hash("sha256", serverUrl).slice(0, 16)}`)
  const fill = Effect.fnUntraced(function*(DATABASE_URL: string) {
    rmSync(folder, { recursive: true, force: true })
    mkdirSync(folder)
    const env = { DATABASE_URL, RATE_LIMITS: "off", WEB_APP: "false" }
    const { one, url } = yield* startOne(join(folder, "data"), env)
    writeFileSync(join(folder, "seeded"), serialize(yield* Effect.promise(() => seed(url))))
    one.kill("SIGTERM")
    yield* one.ended
  }, Effect.scoped)
  const databaseUrl = yield* TestDatabase.make({ serverUrl, template: "seeded", migrate: fill })
  cpSync(join(folder, "data"), dataDir, { recursive: true })
  const seeded: Seeded = deserialize(readFileSync(join(folder, "seeded")))
  return { databaseUrl, seeded }
})
