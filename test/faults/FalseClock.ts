/** A wrong clock for a program and all that it starts, with libfaketime. The machine's clock stays as it is. */
import { requireServer } from "@rookery/cluster/servers/Debian"
import { Effect } from "effect"
import { chmodSync, copyFileSync, globSync, renameSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import * as Program from "../cluster/Program.ts"

/** Each process caches the offset for a second, counted in whole seconds. Nothing shows when all caches have expired. */
export const cacheMillisMax = 2_000

export const make = Effect.gen(function*() {
  const { file } = yield* requireServer("faketime")
  const [library] = globSync(join(dirname(file), "../lib{,64}/{,*/}faketime/libfaketimeMT.so.1"))
  if (library === undefined) return yield* Effect.die(new Error(`${file} has no libfaketimeMT.so.1 beside it`))
  // Postgres may run as another user, who cannot read the checkout.
  const folder = yield* Program.folder
  chmodSync(folder, 0o755)
  const [copy, offset] = [join(folder, "libfaketime.so"), join(folder, "offset")]
  copyFileSync(library, copy)
  /** Running programs follow within `cacheMillisMax`, each at its own time. */
  const setAhead = (days: number) => {
    writeFileSync(`${offset}.new`, `+${days}d\n`, { mode: 0o644 })
    renameSync(`${offset}.new`, offset)
  }
  setAhead(0)
  const env = {
    LD_PRELOAD: copy,
    FAKETIME_TIMESTAMP_FILE: offset,
    FAKETIME_CACHE_DURATION: "1",
    FAKETIME_DONT_FAKE_MONOTONIC: "1",
    // Otherwise a wait with a timeout can end at once, so that threads spin.
    FAKETIME_FORCE_MONOTONIC_FIX: "0",
    NO_FAKE_STAT: "1"
  }
  return { env, setAhead }
})
