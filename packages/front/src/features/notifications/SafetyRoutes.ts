/** A member's means against a pile-on: safety mode, and blocking the senders of many notification requests. */
import * as SafetyMode from "@rookery/domain/notifications/SafetyMode"
import type { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { Effect, Schema } from "effect"
import { Propagation } from "../../datacenters/Propagation.ts"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import * as RelationChanges from "../relations/RelationChanges.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "calls" | "hydration"> {
  readonly notificationPolicies: NotificationPolicyStore["Service"]
}

const path = "/api/x/safety_mode"

/** Blocks of one request that wait for another datacenter at the same time. */
const blocksAtOnce = 8

const decodeStart = Input.decoder(Schema.Struct({
  duration: Schema.Literals(SafetyMode.durations),
  hold_recent: Schema.optionalKey(Input.Flag)
}))
const decodeIds = Input.decoder(Schema.Struct({ id: Input.listOf(Input.Id, SafetyMode.blocksMax) }))

const State = Output.object({ ends_at: Output.about(Output.orNull(Output.Time), "Null while safety mode is off") })

const stateAnswer = ({ notificationPolicies }: Needs, me: Account) =>
  Effect.map(notificationPolicies.safetyModeEnd(me.id), (end) => Answer.json({ ends_at: end?.toISOString() ?? null }))

const read = (deps: Needs) => personal("GET", path, "read:accounts", (_, me) => stateAnswer(deps, me))

const start = (deps: Needs) =>
  personal("PUT", path, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const { duration, hold_recent: holdsRecent } = yield* decodeStart(request.fields)
      yield* deps.notificationPolicies.startSafetyMode(me.id, SafetyMode.hours[duration])
      yield* deps.notificationPolicies.holdUnread(me.id)
      if (holdsRecent === true) yield* deps.notificationPolicies.holdRecent(me.id)
      return yield* stateAnswer(deps, me)
    }))

const end = (deps: Needs) =>
  personal(
    "DELETE",
    path,
    "write:accounts",
    (_, me) => Effect.as(deps.notificationPolicies.endSafetyMode(me.id), Answer.json({ ends_at: null }))
  )

const blockSenders = (deps: Needs) =>
  personal("POST", "/api/x/notifications/requests/block", "write:blocks", (request, me) =>
    Effect.gen(function*() {
      const ids = Input.asList<bigint>((yield* decodeIds(request.fields)).id)
      const senders = yield* deps.notificationPolicies.senders(me.id, ids)
      yield* Effect.forEach(senders, (other) =>
        deps.calls.setBlock(me.id, other, true).pipe(
          Effect.andThen(Propagation.use((others) => others.relation(me.id, other))),
          Effect.ensuring(Effect.sync(() => RelationChanges.between(deps, me, other)))
        ), { concurrency: blocksAtOnce, discard: true })
      yield* deps.notificationPolicies.dismissRequests(me.id, ids)
      return Answer.json({})
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(read(deps), { summary: "When my safety mode ends", answer: State }),
  documented(start(deps), {
    summary: "For a while, let only the staff and people whom I follow reply, quote, message or notify",
    input: decodeStart,
    fields: { hold_recent: "Also move what strangers sent in the last day to the requests, although it is read" },
    answer: State
  }),
  documented(end(deps), { summary: "End my safety mode", answer: State }),
  documented(blockSenders(deps), {
    summary: "Block the senders of several notification requests, and dismiss these. After a failure, repeat it",
    input: decodeIds,
    answer: Output.empty
  })
]
