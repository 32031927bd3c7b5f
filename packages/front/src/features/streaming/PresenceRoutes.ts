/** Shows which followed accounts are online. This is Rookery's own addition to the API. */
import * as WordCodec from "@rookery/protocol/internal/WordCodec"
import type { NotificationPolicyStore } from "@rookery/store/internal/notifications/NotificationPolicyStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { ApiError, invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, extra, personal, type Route, withRateClass } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import { CursorQuery } from "./EventStreams.ts"

interface Needs extends Pick<Deps, "calls" | "overload"> {
  readonly notificationPolicies: NotificationPolicyStore["Service"]
}

/** Maximum number of followed accounts to check, latest followed first. */
const peopleMax = 2_000
/** Maximum number of concurrent requests to shards. */
const shardsAtOnce = 16

const decodeSetting = Input.decoder(Schema.Struct({ visible: Schema.optionalKey(Input.Flag) }))

type Person = { readonly id: bigint; readonly no: number; readonly shard: number }

/**
 * Returns the people who are online. It asks each shard once. If one does not answer, the whole request fails, because
 * "offline" would be a guess.
 */
const online = (deps: Needs, people: ReadonlyArray<Person>): Effect.Effect<ReadonlyArray<Person>, ApiError> => {
  const shards = Map.groupBy(people, (person) => person.shard)
  const ask = ([shard, members]: readonly [number, ReadonlyArray<Person>]) => {
    const nos = Uint32Array.from(members, (member) => member.no)
    return Effect.map(deps.calls.online(shard, new Uint8Array(nos.buffer)), (answer) => {
      const found = new Set(WordCodec.words(answer))
      return members.filter((member) => found.has(member.no))
    })
  }
  return Effect.map(Effect.forEach(shards, ask, { concurrency: shardsAtOnce }), (lists) => lists.flat())
}

/** An overloaded front shows nobody as online. */
const state = (deps: Needs, me: Account): Effect.Effect<Answer.Answer, ApiError | StoreError> =>
  Effect.gen(function*() {
    const people = deps.overload.isSaving()
      ? []
      : yield* deps.notificationPolicies.followeesShowingPresence(me.id, peopleMax)
    const found = yield* online(deps, people)
    return Answer.json({
      visible: yield* deps.notificationPolicies.presenceShown(me.id),
      online: found.map((person) => String(person.id))
    })
  })

const read = (deps: Needs) => personal("GET", "/api/x/presence", "read:follows", (_, me) => state(deps, me))

const write = (deps: Needs) =>
  personal("PUT", "/api/x/presence", "write:accounts", (request, me) =>
    Effect.gen(function*() {
      const { visible } = yield* decodeSetting(request.fields)
      if (visible === undefined) return yield* Effect.fail(invalid("Validation failed: visible: is missing"))
      yield* deps.notificationPolicies.setPresenceShown(me.id, visible)
      return yield* state(deps, me)
    }))

/**
 * The streaming server answers valid stream requests before they reach the routes. This route answers invalid ones, and
 * it documents the stream.
 */
const stream = personal(
  "GET",
  "/api/x/stream",
  "read:statuses",
  () => Effect.fail(new ApiError({ status: 406, error: "This is a stream of server-sent events" }))
)

const Presence = Output.entity("Presence", "Who is online", () => ({
  visible: Output.about(Output.Flag, "Whether my followers see that I am online"),
  online: Output.about(Output.list(Output.Id), "Followed accounts that are online")
}))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(extra(read(deps)), { summary: "Which accounts that I follow are online", answer: Presence }),
  documented(write(deps), {
    summary: "Show or hide that I am online",
    input: decodeSetting,
    fields: { visible: "Whether my followers see that I am online; the default is `true`" },
    required: ["visible"],
    answer: Presence
  }),
  documented(core(withRateClass("stream", stream)), {
    summary:
      "Home timeline and notifications as server-sent events. A client can resume on any front without gaps or repeats",
    input: { schema: CursorQuery },
    fields: {
      cursor:
        "The id of the last event that the client received; the header `Last-Event-ID` works too. Without it, the stream begins now"
    },
    headers: { "Last-Event-ID": "The cursor, as browsers send it" },
    answer: Output.events(
      "Events `update`, `status.update`, `delete` and `notification`, each with its cursor as `id`. An `id` without an event only moves the cursor"
    )
  })
]
