/** An upgrade or a restore changes nothing unless its safety copy is saved, or the operator allows it to go on. */
import type { Configuration } from "@rookery/config/Load"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Console, Context, Effect } from "effect"
import { AdminError } from "../admin/AdminError.ts"

/** The flag `--allow-no-safety-copy`. */
const IsOptional = Context.Reference<boolean>("rookery/cluster/SafetyCopy/IsOptional", { defaultValue: () => false })

/** Applies `--allow-no-safety-copy` to a command. */
export const withFlag = <A, E, R>(
  command: Effect.Effect<A, E, R>,
  flags: { readonly allowNoSafetyCopy: boolean }
): Effect.Effect<A, E, R> => Effect.provideService(command, IsOptional, flags.allowNoSafetyCopy)

/** Fails, or only warns if the operator allows that. `change` is "upgrade" or "restore". */
export const onFailure = Effect.fnUntraced(
  function*(change: string, error: unknown, { allowNoSafetyCopy }: Configuration) {
    const problem = `the rows are not saved (${reasonOf(error)})`
    if (allowNoSafetyCopy || (yield* IsOptional)) {
      return yield* Console.error(`warning: ${problem}, so only a backup can undo this ${change}`)
    }
    return yield* new AdminError({
      message: `${problem}, so the database is unchanged. Correct that, and try again. To ${change} without a way ` +
        'back, set ALLOW_NO_SAFETY_COPY=true, or add --allow-no-safety-copy to "start", "migrate" or "restore"'
    })
  }
)
