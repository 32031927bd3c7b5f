/** Gives the stored secrets the operator's current key. Every runner that has a key does it; it is safe to repeat. */
import * as Jobs from "@rookery/observe/Jobs"
import * as Rotation from "@rookery/store/secrets/Rotation"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import * as Keys from "../secrets/Keys.ts"

/** After a failover, all processes hold their locks again within this time. */
const agreementMillis = 5_000

export const layer: Layer.Layer<never, never, SqlClient.SqlClient> = Layer.effectDiscard(Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const { all, current } = Secrets.keyringOf(sql)
  if (all.size === 0) return
  const wanted = current?.id ?? ""
  let agreements = 0
  const round = Effect.gen(function*() {
    const before = agreements
    agreements = 0
    if (((yield* Secrets.readActive(sql)) ?? "") !== wanted) {
      if ((yield* Keys.processesWithout(wanted)).length === 0) agreements = before + 1
      if (agreements < 2 || !(yield* Keys.activateIfAgreed)) return Jobs.after(agreementMillis)
    }
    yield* Rotation.convert
    // A write that began before the change may still have stored the former key.
    return before > 0 ? Jobs.after(agreementMillis) : undefined
  })
  yield* Jobs.start({ name: "secrets", everyMillis: 300_000 }, round)
}))
