import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import * as Scratch from "../../src/backup/restore/Scratch.ts"

it.live("the server deletes the folder of a rehearsal only once that has stopped touching it", ({ onTestFinished }) =>
  Effect.gen(function*() {
    const parent = mkdtempSync(join(tmpdir(), "rookery-scratch-"))
    onTestFinished(() => rmSync(parent, { recursive: true }))
    const data = yield* Effect.scoped(Scratch.make(parent))
    assert.isEmpty(readdirSync(parent))

    mkdirSync(data, { recursive: true })
    yield* Scratch.removeAbandoned(parent)
    assert.isTrue(existsSync(data))
    const earlier = new Date(Date.now() - 2 * 3_600_000)
    utimesSync(dirname(data), earlier, earlier)
    yield* Scratch.removeAbandoned(parent)
    assert.isEmpty(readdirSync(parent))
  }))
