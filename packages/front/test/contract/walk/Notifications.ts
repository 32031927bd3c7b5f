/** How to call the operations for notifications, notification requests and markers. */
import { Effect } from "effect"
import { keysOf, makeDevice } from "../../fixtures/PushDevice.ts"
import { personal, type Rows } from "./Row.ts"
import { group, heldBack, notified, type Person, type WalkFixture } from "./WalkFixture.ts"

const aNotice = (fixture: WalkFixture, me: Person) => Effect.map(notified(fixture, me), (id) => ({ path: { id } }))
const aGroup = (fixture: WalkFixture, me: Person) =>
  Effect.map(group(fixture, me), (key) => ({ path: { group_key: key } }))
const aRequest = (fixture: WalkFixture, me: Person) => Effect.map(heldBack(fixture, me), (id) => ({ path: { id } }))
const requests = (fixture: WalkFixture, me: Person) =>
  Effect.map(heldBack(fixture, me), (id) => ({ json: { id: [id] } }))

const marker = ({ post }: WalkFixture) => ({ home: { last_read_id: post } })

const marked = (fixture: WalkFixture, me: Person) =>
  fixture.client.ok("POST", "/api/v1/markers", { token: me.token, json: marker(fixture) })

const pushPath = "/api/v1/push/subscription"
/** It has no alerts, so nothing is sent. */
const subscription = { json: { subscription: { endpoint: "https://push.test/1", keys: keysOf(makeDevice()) } } }
const subscribed = (fixture: WalkFixture, me: Person) =>
  Effect.as(fixture.client.ok("POST", pushPath, { token: me.token, ...subscription }), {})

export const rows: Rows = {
  [`POST ${pushPath}`]: personal(() => subscription),
  [`GET ${pushPath}`]: personal(subscribed),
  [`PUT ${pushPath}`]: personal(subscribed),
  [`DELETE ${pushPath}`]: personal(subscribed),
  "GET /api/v1/notifications": personal((fixture, me) => Effect.as(notified(fixture, me), {})),
  "GET /api/v1/notifications/{id}": personal(aNotice),
  "POST /api/v1/notifications/{id}/dismiss": personal(aNotice),
  "POST /api/v1/notifications/clear": personal(),
  "GET /api/v2/notifications/{group_key}": personal(aGroup),
  "GET /api/v2/notifications/{group_key}/accounts": personal(aGroup),
  "POST /api/v2/notifications/{group_key}/dismiss": personal(aGroup),
  "PATCH /api/v2/notifications/policy": personal(() => ({ json: { for_not_following: "accept" } })),
  "GET /api/v1/notifications/requests": personal((fixture, me) => Effect.as(heldBack(fixture, me), {})),
  "GET /api/v1/notifications/requests/{id}": personal(aRequest),
  "POST /api/v1/notifications/requests/{id}/accept": personal(aRequest),
  "POST /api/v1/notifications/requests/{id}/dismiss": personal(aRequest),
  "POST /api/v1/notifications/requests/accept": personal(requests),
  "POST /api/v1/notifications/requests/dismiss": personal(requests),
  "GET /api/v1/markers": personal((fixture, me) => Effect.as(marked(fixture, me), { query: "timeline[]=home" })),
  "POST /api/v1/markers": personal((fixture) => ({ json: marker(fixture) }))
}
