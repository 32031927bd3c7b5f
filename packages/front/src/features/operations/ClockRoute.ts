/** The owner says what time it is, which ends the pause of deletion after a jump of the clock. */
import * as IsoTime from "@rookery/domain/text/IsoTime"
import { ClockStore } from "@rookery/store/clock/ClockStore"
import { Effect, Schema, type Scope } from "effect"
import * as ScatterGather from "../../datacenters/ScatterGather.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import type { Route } from "../../http/Route.ts"
import { forRole } from "../moderation/AdminAccess.ts"

export type Stores = ClockStore

const question = {
  name: "confirm-clock",
  isWrite: true,
  request: Schema.Struct({ millis: Schema.Finite }),
  answer: Schema.Struct({ shows: Schema.NullOr(Schema.Finite) })
}

const decode = Input.decoder(Schema.Struct({ now: Input.Instant }))

const doc = {
  summary:
    "Confirms the clock of each datacenter that shows this time to within an hour, so that deletion by age resumes",
  input: decode,
  fields: { now: "The right time" },
  answer: Output.empty
}

export const make = (deps: Pick<Deps, "accounts">): Effect.Effect<Route, never, Scope.Scope | Stores> =>
  Effect.gen(function*() {
    const { confirmAt } = yield* ClockStore
    const ask = yield* ScatterGather.everywhere(question, ({ millis }) => Effect.all({ shows: confirmAt(millis) }))
    return forRole("owner")(deps, "POST", "clock/confirm", "admin:write", doc, (request) =>
      Effect.gen(function*() {
        const { now } = yield* decode(request.fields)
        const [wrong] = (yield* ask({ millis: IsoTime.instantOf(now)! })).flatMap(({ shows }) => shows ?? [])
        if (wrong === undefined) return Answer.json({})
        return yield* Effect.fail(
          invalid(`The server's clock shows ${new Date(wrong).toISOString()}, and yours ${now}`)
        )
      }))
  })
