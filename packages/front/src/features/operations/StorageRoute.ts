/** What uses the server's space, and how much is left. */
import * as Disk from "@rookery/observe/Disk"
import { AttachmentStore } from "@rookery/store/media/AttachmentStore"
import { Effect, Schema, type Scope } from "effect"
import * as ScatterGather from "../../datacenters/ScatterGather.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import type { Route } from "../../http/Route.ts"
import type { Disks } from "../../Settings.ts"
import { administrative } from "../moderation/AdminAccess.ts"
import * as OperationsSchemas from "./OperationsSchemas.ts"

const accountsMax = 50

const question = {
  name: "storage",
  millis: 10_000,
  request: Schema.Struct({}),
  answer: Schema.Struct({
    databaseBytes: Schema.Finite,
    mediaBytes: Schema.Finite,
    unmeasured: Schema.Int,
    accounts: Schema.Array(
      Schema.Struct({ id: Schema.String, username: Schema.String, bytes: Schema.Finite, uploads: Schema.Int })
    )
  })
}

const doc = {
  summary: `The space that is used and free, and the ${accountsMax} accounts with the largest uploads`,
  answer: OperationsSchemas.Storage
}

/** Each disk once. */
const disksOf = Effect.fnUntraced(function*(disks: Disks | undefined) {
  const found = new Map<number, { folder: string; total_bytes: number; free_bytes: number; reserve_bytes: number }>()
  for (const folder of [disks?.databaseFolder, disks?.mediaFolder].filter((one) => one !== undefined)) {
    const { device, freeBytes, reserveBytes, totalBytes } = yield* Effect.orDie(Disk.spaceOf(folder, disks!))
    if (found.has(device) || totalBytes === 0) continue
    found.set(device, { folder, total_bytes: totalBytes, free_bytes: freeBytes, reserve_bytes: reserveBytes })
  }
  return [...found.values()]
})

export const make = (
  deps: Pick<Deps, "accounts" | "settings">
): Effect.Effect<Route, never, AttachmentStore | Scope.Scope> =>
  Effect.gen(function*() {
    const attachments = yield* AttachmentStore
    const ask = yield* ScatterGather.everywhere(question, () => attachments.usage(accountsMax))
    return administrative(deps, "GET", "storage", "admin:read", doc, () =>
      Effect.gen(function*() {
        const all = yield* ask({})
        const sumOf = (name: "databaseBytes" | "mediaBytes" | "unmeasured"): number =>
          all.reduce((sum, one) => sum + one[name], 0)
        return Answer.json({
          disks: yield* disksOf(deps.settings.disks),
          database_bytes: sumOf("databaseBytes"),
          media_bytes: sumOf("mediaBytes"),
          unmeasured: sumOf("unmeasured"),
          accounts: all.flatMap(({ accounts }) => accounts).sort((a, b) => b.bytes - a.bytes).slice(0, accountsMax)
        })
      }))
  })
