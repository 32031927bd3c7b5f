/**
 * Locks accounts, answers follow requests and removes followers. The test reads the results from the datacenters later.
 */
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { type Answer, type Outcome, outcomeOf, type Request } from "./Http.ts"
import { whenIdle } from "./Perform.ts"
import { pairOf, type Scenario } from "./Scenario.ts"

type Send = (request: Request) => Effect.Effect<Answer, Error>

const outcome = (answer: Effect.Effect<Answer, Error>): Effect.Effect<Outcome, Error> => Effect.map(answer, outcomeOf)

/** Answers one follow request. `share` (0…1) chooses its position in the list. */
const answerOne = (scenario: Scenario, id: bigint, accepted: boolean, share: number, send: Send) =>
  Effect.gen(function*() {
    const list = yield* send({ path: "/api/v1/follow_requests" })
    const asking = list.status === 200 ? list.json as ReadonlyArray<{ readonly id: string }> : []
    const asker = asking[Math.floor(share * asking.length)]
    if (asker === undefined) return "refused"
    scenario.contested.add(pairOf(id, BigInt(asker.id)))
    return yield* outcome(
      send({ path: `/api/v1/follow_requests/${asker.id}/${accepted ? "authorize" : "reject"}`, method: "POST" })
    )
  })

export const changeFollowers = (scenario: Scenario, random: Seeded): Effect.Effect<void, Error> =>
  Effect.suspend(() => {
    const person = random.pick(scenario.people)
    const how = random.weighted({ lock: 1, answer: 3, drop: 1 })
    const [accepted, share, dropped] = [random.chance(0.7), random.next(), random.pick(scenario.people)]
    if (how === "answer") {
      return whenIdle(
        scenario,
        person,
        "Answer",
        (send) => answerOne(scenario, person.id, accepted, share, send),
        random
      )
    }
    if (how === "lock") {
      scenario.locked.add(person.id)
      const body = { locked: accepted }
      return whenIdle(
        scenario,
        person,
        "Lock",
        (send) => outcome(send({ path: "/api/v1/accounts/update_credentials", method: "PATCH", body })),
        random
      )
    }
    if (dropped === person) return Effect.void
    scenario.contested.add(pairOf(person.id, dropped.id))
    const path = `/api/v1/accounts/${dropped.id}/remove_from_followers`
    return whenIdle(scenario, person, "Drop", (send) => outcome(send({ path, method: "POST" })), random)
  })
