/** Shows which followed accounts are online. This is Rookery's own addition to the API. */
import { Effect, Schema } from "effect"
import * as Answer from "../../http/Answer.ts"
import { ApiError, invalid } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { core, documented, extra, personal, type Route, withRateClass } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import { ResumableQuery } from "./EventStreams.ts"
import * as Presence from "./Presence.ts"
import * as Watching from "./resumable/Watching.ts"

interface Needs extends Presence.Needs {
  /** Default: only the people of this datacenter. */
  readonly online?: Presence.Online
}

const decodeSetting = Input.decoder(Schema.Struct({ visible: Schema.optionalKey(Input.Flag) }))

const state = (deps: Needs, me: Account) =>
  Effect.gen(function*() {
    const online = yield* (deps.online ?? Presence.here(deps))(me.id)
    return Answer.json({
      visible: yield* deps.notificationPolicies.presenceShown(me.id),
      online: online.map(String)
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

const State = Output.entity("Presence", "Who is online", () => ({
  visible: Output.about(Output.Flag, "Whether my followers see that I am online"),
  online: Output.about(Output.list(Output.Id), "Followed accounts that are online")
}))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(extra(read(deps)), { summary: "Which accounts that I follow are online", answer: Output.partial(State) }),
  documented(write(deps), {
    summary: "Show or hide that I am online",
    input: decodeSetting,
    fields: { visible: "Whether my followers see that I am online; the default is `false`" },
    required: ["visible"],
    answer: Output.partial(State)
  }),
  documented(core(withRateClass("stream", stream)), {
    summary:
      "Home timeline and notifications as server-sent events. A client can resume on any front without gaps or repeats",
    input: { schema: ResumableQuery },
    fields: {
      cursor:
        "The id of the last event that the client received; the header `Last-Event-ID` works too. Without it, the stream begins now",
      watch: `Up to ${Watching.watchMax} further streams, each as ${Watching.forms}. Repeat it as \`watch[]\``
    },
    headers: { "Last-Event-ID": "The cursor, as browsers send it" },
    answer: Output.events(
      "Events `update`, `status.update`, `delete` and `notification`, each with its cursor as `id`. An `id` without an event only moves the cursor. `watched` has no cursor, and its data is `{stream, event, payload}`, as on a WebSocket"
    )
  })
]
