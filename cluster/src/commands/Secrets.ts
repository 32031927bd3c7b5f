/** `rookery secrets …` */
import { load } from "@rookery/config/Load"
import * as Rotation from "@rookery/store/secrets/Rotation"
import { Console, Effect } from "effect"
import { Argument, Command } from "effect/cli"
import { AdminError } from "../admin/AdminError.ts"
import * as AdminLayer from "../admin/AdminLayer.ts"
import { count } from "../admin/Figures.ts"
import { whileStopped } from "../backup/Restore.ts"
import * as Keys from "../secrets/Keys.ts"
import * as Report from "../secrets/Report.ts"

const status = Effect.gen(function*() {
  for (const { count: many, key, title } of yield* Rotation.usage) {
    yield* Console.log(`${key === "" ? "plain text  " : `key ${key}`}  ${title}: ${count(many)}`)
  }
  const { advice, message } = yield* Report.ofDatabase(Keys.keyringOf(yield* load))
  yield* advice === undefined ? Console.log(message) : new AdminError({ message: `${message}: ${advice}` })
}).pipe(AdminLayer.withDatabase)

const forgetKey = Effect.fnUntraced(function*({ id }: { readonly id: string }) {
  if (Keys.keyringOf(yield* load).all.has(id)) {
    return yield* new AdminError({ message: `the key ${id} is not lost: the settings have it` })
  }
  const needed = yield* Rotation.neededKeys
  if (!needed.includes(id)) {
    return yield* new AdminError({
      message: `the database does not need that key; it needs ${needed.join(", ") || "none"}`
    })
  }
  for (const { afterLoss, count: many, title } of yield* whileStopped(Rotation.forget(id))) {
    yield* Console.log(`${title} (${count(many)}): ${afterLoss}`)
  }
  yield* Console.log(`the database no longer needs the key ${id}`)
}, AdminLayer.withDatabase)

export const command = Command.make("secrets").pipe(
  Command.withDescription("Show which keys encrypt the secrets in the database, or give up a lost key"),
  Command.withSubcommands([
    Command.make("status", {}, () => status).pipe(
      Command.withDescription("Count the secrets by their key; the exit code is 1 unless all have ENCRYPTION_KEY")
    ),
    Command.make("forget-key", {
      id: Argument.String("id").pipe(Argument.withDescription("the id of the key, as error messages show it"))
    }, forgetKey).pipe(Command.withDescription("Give up the secrets of a lost key for good, while Rookery is stopped"))
  ])
)
