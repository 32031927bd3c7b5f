/** Markers: how far people have read their timelines. */
import { markerTimelines } from "@rookery/domain/notifications/Notification"
import type { Marker, NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { Effect, Schema } from "effect"
import * as Answer from "../../http/Answer.ts"
import * as Input from "../../http/input/Input.ts"
import { recordOf } from "../../http/json/Records.ts"
import { documented, personal, type Route } from "../../http/Route.ts"
import * as TimelineSchemas from "./TimelineSchemas.ts"

interface Needs {
  readonly notificationPolicies: Pick<NotificationPolicyStore["Service"], "markers" | "setMarkers">
}

const namesSentMax = 16

const decodeNamed = Input.decoder(Schema.Struct({
  timeline: Schema.optionalKey(Input.listOf(Input.Text, namesSentMax)).annotateKey({
    description: "`home` and `notifications`. Other names are ignored"
  })
}))

const Position = Schema.optionalKey(Schema.NullOr(Schema.Struct({ last_read_id: Input.MaybeId })))
const decodePositions = Input.decoder(Schema.Struct({ home: Position, notifications: Position }))

const entities = (markers: ReadonlyArray<Marker>) =>
  recordOf(markerTimelines, (name) => {
    const marker = markers.find(({ timeline }) => timeline === name)
    return marker && {
      last_read_id: String(marker.lastReadId),
      version: marker.version,
      updated_at: new Date(marker.updatedAt).toISOString()
    }
  })

const read = (deps: Needs) =>
  personal("GET", "/api/v1/markers", "read:statuses", (request, me) =>
    Effect.gen(function*() {
      const { timeline } = yield* decodeNamed(request.fields)
      const named = markerTimelines.filter((name) => Input.asList<string>(timeline).includes(name))
      return Answer.json(
        entities(yield* deps.notificationPolicies.markers(me.id, named))
      )
    }))

const write = (deps: Needs) =>
  personal("POST", "/api/v1/markers", "write:statuses", (request, me) =>
    Effect.gen(function*() {
      const input = yield* decodePositions(request.fields)
      const positions = markerTimelines.flatMap((timeline) => {
        const lastReadId = Input.idOf(input[timeline]?.last_read_id)
        return lastReadId === undefined ? [] : [{ timeline, lastReadId }]
      })
      return Answer.json(
        entities(positions.length === 0 ? [] : yield* deps.notificationPolicies.setMarkers(me.id, positions))
      )
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(read(deps), { summary: "How far I have read", input: decodeNamed, answer: TimelineSchemas.Markers }),
  documented(write(deps), {
    summary: "Save how far I have read",
    input: decodePositions,
    answer: TimelineSchemas.Markers
  })
]
