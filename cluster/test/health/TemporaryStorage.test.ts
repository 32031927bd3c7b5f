import { assert, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import { Effect } from "effect"
import { realpathSync } from "node:fs"
import * as TemporaryStorage from "../../src/health/TemporaryStorage.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"
import { folder } from "../dependencies/Servers.ts"

it.live("a server starts in a container without a volume only if the operator allows it", () =>
  Effect.gen(function*() {
    const DATA_DIR = realpathSync(yield* folder)
    const start = (mount, env = {}) =>
      Effect.flatMap(
        CellFolder.withEnvironment({ DATA_DIR, ...env })(load),
        (configuration) =>
          TemporaryStorage.requireVolume(configuration, `1 0 0:1 / / rw - overlay overlay rw\n${mount}`)
      )
    assert.match((yield* Effect.flip(start(""))).message, /can lose the database.*ALLOW_TEMPORARY_STORAGE=true/)
    yield* Effect.flip(start(`2 1 8:1 /volumes/kubernetes.io~empty-dir/data ${DATA_DIR} rw - ext4 /dev/sda1 rw`))
    yield* start("", { ALLOW_TEMPORARY_STORAGE: "true" })
    yield* start(`2 1 8:1 /volumes/rookery/_data ${DATA_DIR} rw - ext4 /dev/sda1 rw`)
    yield* start(`2 1 0:2 / ${DATA_DIR} rw - tmpfs tmpfs rw`)
  }))
