/** `rookery shards COUNT` */
import { load } from "@rookery/config/Load"
import { settings } from "@rookery/config/Settings"
import * as ShardDirectory from "@rookery/protocol/ShardDirectory"
import { changeShardCount } from "@rookery/store/db/ShardCount"
import { Console, Effect } from "effect"
import { Argument, Command } from "effect/cli"
import { AdminError } from "../admin/AdminError.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import * as ProgressBar from "../admin/ProgressBar.ts"
import { awaitReturningServers, LOCK } from "../dependencies/DatabaseLock.ts"
import * as Derive from "../programs/Derive.ts"
import * as LocalSharding from "../sharding/LocalSharding.ts"

const name = settings.shardsPerGroup.name

const change = Effect.fnUntraced(function*(count: number) {
  const knobs = Derive.knobs({ ...(yield* load), shardsPerGroup: count })
  const { shardOf } = yield* Effect.provide(ShardDirectory.make, LocalSharding.layer(knobs))
  yield* awaitReturningServers
  const progress = ProgressBar.start("accounts", 1, 0)
  const isDone = yield* changeShardCount({
    count,
    lock: LOCK,
    shardOf: (id) => shardOf(`${id}`),
    onProgress: (done, accounts) => progress.at(done / accounts)
  })
  progress.end()
  if (!isDone) {
    return yield* new AdminError({ message: "a server uses this database: stop all runners and fronts first" })
  }
  yield* Console.log(`the database has ${count} shards now. Start all servers with ${name}=${count}`)
})

export const command = Command.make("shards", {
  count: Argument.Int("count").pipe(
    Argument.withDescription("a prime number, at least four times the number of runners that you expect")
  )
}, ({ count }) =>
  Effect.gen(function*() {
    if (settings.shardsPerGroup.read(String(count)) === undefined) {
      return yield* new AdminError({
        message: `${count} cannot be the number of shards: ${settings.shardsPerGroup.allowed}`
      })
    }
    yield* AdminLayer.withAnyShardCount(change(count))
  })).pipe(Command.withDescription("Change the number of shards of the stopped database, for more runners"))
