/**
 * Several people ask for the same username in different datacenters at the same time. Only one may get it, even if
 * links are cut.
 */
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { violated } from "../../oracle/Scenario.ts"
import * as People from "../People.ts"
import type { Fixture } from "./Fixture.ts"
import { type Answer, ask, type Outcome, outcomeOf } from "./Http.ts"

interface Asked {
  readonly name: string
  readonly outcomes: ReadonlyArray<Outcome>
}

export interface Contest {
  readonly fixture: Fixture
  readonly tokens: ReadonlyMap<string, string>
  readonly run: string
  readonly asked: Array<Asked>
  /** Number of usernames so far. Several sign-ups may be running. */
  held: number
}

/** Returns the outcome of a sign-up. The only valid refusal says that the name is taken. */
const known = (name: string, answer: Answer) => {
  const outcome = outcomeOf(answer)
  return outcome === "refused" && answer.status !== 422
    ? violated("a sign-up gets a valid answer", { name, status: answer.status, json: answer.json })
    : Effect.succeed(outcome)
}

/** Signs up one person in each datacenter with the next name, through any front. */
export const hold = (contest: Contest, random: Seeded) =>
  Effect.suspend(() => {
    const { asked, fixture, run, tokens } = contest
    const name = `${run}_name_${contest.held++}`
    const ways = [...tokens.keys()].map((datacenter) => ({
      datacenter,
      via: random.chance(0.7) ? datacenter : random.pick(fixture.names)
    }))
    return Effect.forEach(ways, ({ datacenter, via }) =>
      Effect.flatMap(
        ask(fixture, via, {
          datacenter,
          path: "/api/v1/accounts",
          token: tokens.get(datacenter)!,
          body: People.registration(name, datacenter)
        }),
        (answer) => known(name, answer)
      ), { concurrency: "unbounded" }).pipe(
        Effect.map((outcomes) => void asked.push({ name, outcomes }))
      )
  })

const lookUp = (fixture: Fixture, name: string) =>
  Effect.forEach(
    fixture.names,
    (via) =>
      Effect.flatMap(
        ask(fixture, via, { path: `/api/v1/accounts/lookup?acct=${name}` }),
        ({ json, status }) =>
          status === 200 ?
            Effect.succeed((json as { readonly id: string }).id)
            : status === 404 ?
            Effect.succeed(null)
            : violated("a name can be looked up", { via, name, status, json })
      )
  )

/**
 * Checks the results after the repair. At most one person has each name, and exactly one if all outcomes are known. All
 * datacenters must name the same person.
 */
export const verify = ({ asked, fixture }: Contest) =>
  Effect.forEach(asked, ({ name, outcomes }) =>
    Effect.gen(function*() {
      const ids = yield* lookUp(fixture, name)
      const given = outcomes.filter((outcome) => outcome === "done").length
      const isGiven = outcomes.includes("unknown") ? given <= 1 : given === 1
      if (!isGiven || new Set(ids).size > 1 || (given === 1 && ids[0] === null)) {
        yield* violated("only one person in all datacenters gets a username", { name, outcomes, ids })
      }
    }), { discard: true })
