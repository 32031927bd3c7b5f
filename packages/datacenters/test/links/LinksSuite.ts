/** Helpers for tests of links, in memory and over NATS. */
import { it } from "@effect/vitest"
import { Effect, Exit, Scope, Stream } from "effect"
import { afterAll, beforeAll, describe } from "vitest"
import { type IncomingMessage, toAll, toOne } from "../../src/links/DatacenterLinks.ts"
import { inMemory, type LinksService, type LinksSetup, type Name, overNats, until } from "./LinksSetup.ts"

export const bytes = (text: string) => new TextEncoder().encode(text)
export const textOf = (data: Uint8Array) => new TextDecoder().decode(data)

let count = 0
/** Creates a message with an id that no other test of this run uses. */
export const outgoing = (text: string, to: Name | "all" = "all") => ({
  id: `test-${process.pid}-${count++}`,
  to: to === "all" ? toAll : toOne(to),
  data: bytes(text)
})

/**
 * Reads messages until the scope closes, and returns the list of their texts. Repeated messages appear again. They are
 * acknowledged unless `finish` does something else.
 */
export const reading = (
  links: LinksService,
  origin: Name,
  finish: (arrival: IncomingMessage) => Effect.Effect<void> = ({ ack }) => ack
) =>
  Effect.gen(function*() {
    const texts: Array<string> = []
    yield* links.receive(origin).pipe(
      Stream.runForEach((arrival) => {
        texts.push(textOf(arrival.data))
        return finish(arrival)
      }),
      Effect.forkScoped
    )
    return texts
  })

export const has = (texts: ReadonlyArray<string>, ...wanted: ReadonlyArray<string>) =>
  until(() => `${wanted.join(" ")} in ${texts.join(" ")}`, () => wanted.every((text) => texts.includes(text)))

export const connected = (links: LinksService, ...others: ReadonlyArray<Name>) =>
  until(`${links.own} sees ${others.join(" ")}`, () => others.every((name) => links.state(name).connected))

const suites: ReadonlyArray<readonly [string, Effect.Effect<LinksSetup, unknown, Scope.Scope>]> = [
  ["in memory", inMemory],
  ["over NATS", overNats]
]

export type Test<G extends LinksSetup = LinksSetup> = (
  name: string,
  body: (setup: G) => Effect.Effect<void, unknown, Scope.Scope>
) => void

/** Runs tests on one shared setup. */
export const describeWith = <G extends LinksSetup>(
  what: string,
  makeSetup: Effect.Effect<G, unknown, Scope.Scope>,
  tests: (test: Test<G>, setup: () => G) => void
): void => {
  describe.each([what])("%s", () => {
    let setup: G
    let scope: Scope.Closeable
    beforeAll(async () => {
      scope = await Effect.runPromise(Scope.make())
      setup = await Effect.runPromise(Scope.provide(makeSetup, scope))
    }, 60_000)
    afterAll(() => Effect.runPromise(Scope.close(scope, Exit.void)))
    tests((name, body) => it.live(name, () => Effect.scoped(Effect.suspend(() => body(setup))), 120_000), () => setup)
  })
}

/** Runs the same tests on a setup in memory, and on one with real servers. */
export const describeWithEach = (what: string, tests: (test: Test) => void): void => {
  for (const [where, makeSetup] of suites) describeWith(`${what} ${where}`, makeSetup, tests)
}
