/** Describes how to call one operation of the contract. */
import { Effect } from "effect"
import type { Call } from "../../fixtures/FrontFixture.ts"
import type { Caller, Person, WalkFixture } from "./WalkFixture.ts"

/** The request: values of the path's parameters, the raw query, and the rest. */
export interface Given extends Call {
  readonly path?: Readonly<Record<string, string>>
  readonly query?: string
}

export interface Row {
  /** Whether callers without a token get an answer. Otherwise they must get a 401. */
  readonly isOpen: boolean
  readonly give: (fixture: WalkFixture, caller: Caller) => Effect.Effect<Given>
}

type Give<C> = (fixture: WalkFixture, caller: C) => Given | Effect.Effect<Given>

const asEffect = (given: Given | Effect.Effect<Given>): Effect.Effect<Given> =>
  Effect.isEffect(given) ? given : Effect.succeed(given)

/** An operation that everybody may call. */
export const open = (give: Give<Caller> = () => ({})): Row => ({
  isOpen: true,
  give: (fixture, caller) => asEffect(give(fixture, caller))
})

/** An operation for people. The caller without a token sends the author's request. */
export const personal = (give: Give<Person> = () => ({})): Row => ({
  isOpen: false,
  give: (fixture, caller) => asEffect(give(fixture, caller.token === undefined ? fixture.author : caller as Person))
})

export type Rows = Readonly<Record<string, Row>>
