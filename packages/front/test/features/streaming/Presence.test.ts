import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { Availability } from "../../../src/datacenters/Availability.ts"
import { Cells } from "../../../src/datacenters/Cells.ts"
import * as PartialAnswers from "../../../src/datacenters/PartialAnswers.ts"
import { ScatterGather } from "../../../src/datacenters/ScatterGather.ts"
import * as Presence from "../../../src/features/streaming/Presence.ts"
import * as PresenceRoutes from "../../../src/features/streaming/PresenceRoutes.ts"

const owners = new Map([[2n, "west"], [3n, "south"]])

it.effect("a cell with a known outage is not asked who is online, and the response is partial", () =>
  Effect.gen(function*() {
    let down = []
    const availability = { lacksData: () => false, namesOfDown: () => down }
    const needs = {
      overload: { isSaving: () => false },
      calls: { online: () => Effect.succeed(new Uint8Array()) },
      notificationPolicies: {
        followeesShowingPresence: () => Effect.succeed([...owners.keys()].map((id) => ({ id, no: 1, shard: 1 }))),
        presenceShown: () => Effect.succeed(true)
      }
    }
    // Everybody who is asked about is online.
    const ask = { owners: (ids) => Effect.succeed({ answers: [{ answer: ids }] }) }
    const online = yield* Presence.everywhere(needs).pipe(
      Effect.provideService(ScatterGather, { share: () => Effect.succeed(ask) }),
      Effect.provideService(Cells, { ownerOf: (id) => owners.get(id) }),
      Effect.provideService(Availability, availability)
    )
    const route = PartialAnswers.mark(availability)(PresenceRoutes.routes({ ...needs, online })[0])
    const read = Effect.map(
      Effect.suspend(() => route.handle({ identity: { account: { id: 1n } } })),
      ({ body, headers }) => [JSON.parse(body).online, /x-rookery-partial/i.test(JSON.stringify(headers ?? {}))]
    )
    down = ["south"]
    assert.deepStrictEqual(yield* read, [["2"], true])
    down = []
    assert.deepStrictEqual(yield* read, [["2", "3"], false])
  }))
