import { assert, describe, it } from "@effect/vitest"
import { load, valuesTable } from "@rookery/config/Load"
import { ConfigProvider, Effect } from "effect"

const loadWith = (DATABASE_REPLICA_URLS: string) =>
  Effect.provideService(load, ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env: { DATABASE_REPLICA_URLS } }))

const several = "postgres://me:hunter2@a:5432,postgres2:5433/rookery?target_session_attrs=standby"
const single = "postgresql://me:hunter2@c/rookery"

describe("DATABASE_REPLICA_URLS", () => {
  it.effect.each([" ", "\n  ", ",", ", "])(
    "may have %j between URLs, and commas between hosts",
    (separator) =>
      Effect.gen(function*() {
        const settings = yield* loadWith(several + separator + single + separator)
        assert.deepStrictEqual(settings.databaseReplicaUrls, [several, single])
        assert.notInclude(JSON.stringify(valuesTable(settings)), "hunter2")
      })
  )

  it.effect.each([`${single} standby2`, `${single} ${single}`, "redis://me:hunter2@c"])(
    "refuses %s without showing it",
    (text) =>
      Effect.gen(function*() {
        const { message } = yield* Effect.flip(loadWith(text))
        assert.include(message, "DATABASE_REPLICA_URLS")
        assert.notInclude(message, "hunter2")
      })
  )
})
