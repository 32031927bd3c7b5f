import { assert, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import { Effect } from "effect"
import { readFileSync, realpathSync } from "node:fs"
import { join } from "node:path"
import { parseEnv } from "node:util"
import * as TemporaryStorage from "../../src/health/TemporaryStorage.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"
import { folder } from "../dependencies/Servers.ts"

const containerfile = readFileSync(join(import.meta.dirname, "../../deploy/Containerfile"), "utf8")
const image = parseEnv(
  containerfile.split("\n").filter((line) => line.startsWith("ENV ")).flatMap((line) => line.split(" ").slice(1))
    .join("\n")
)

it.live("only Rookery's image refuses to start without a volume, unless the operator allows it", () =>
  Effect.gen(function*() {
    const DATA_DIR = realpathSync(yield* folder)
    const start = (mount, env = image) =>
      Effect.flatMap(
        CellFolder.withEnvironment({ ...env, DATA_DIR })(load),
        (configuration) =>
          TemporaryStorage.requireVolume(configuration, `1 0 0:1 / / rw - overlay overlay rw\n${mount}`)
      )
    assert.match((yield* Effect.flip(start(""))).message, /can lose the database.*ALLOW_TEMPORARY_STORAGE=true/)
    yield* Effect.flip(start(`2 1 8:1 /volumes/kubernetes.io~empty-dir/data ${DATA_DIR} rw - ext4 /dev/sda1 rw`))
    yield* start("", {})
    yield* start("", { ...image, ALLOW_TEMPORARY_STORAGE: "true" })
    yield* start(`2 1 8:1 /volumes/rookery/_data ${DATA_DIR} rw - ext4 /dev/sda1 rw`)
    yield* start(`2 1 0:2 / ${DATA_DIR} rw - tmpfs tmpfs rw`)
  }))
