/**
 * People who signed up over HTTP, the oracle, and all unknown outcomes. A request without an answer or with status 503
 * may have taken effect or not. The test finds out at the owning datacenter after the repair.
 */
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Oracle from "@rookery/testkit/Oracle"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { violated } from "../../oracle/Scenario.ts"
import * as People from "../People.ts"
import type { Fixture } from "./Fixture.ts"
import { ask, type Request } from "./Http.ts"

export interface Person {
  readonly id: AccountId
  readonly name: string
  readonly token: string
  readonly datacenter: string
}

/** Changes that may have taken effect or not. */
export interface UnknownOutcomes {
  /** Numbers of planned posts, with the requests that create them. */
  readonly posts: Map<number, Drafted>
  readonly deletes: Set<PostId>
  /** All texts that a post may have now. */
  readonly texts: Map<PostId, Set<string>>
  /** Likes, as `account post`. */
  readonly likes: Set<string>
  /** Follows, mutes and blocks, as `account other`. */
  readonly relations: Set<string>
  /** People who followed or unfollowed a hashtag. */
  readonly tags: Set<bigint>
}

export interface Drafted {
  readonly by: Person
  readonly request: Request
  readonly post: Omit<Oracle.OraclePost, "id" | "deleted">
}

export interface Scenario {
  readonly fixture: Fixture
  readonly oracle: Oracle.Oracle
  /** People by their numbers in the plan. */
  readonly people: ReadonlyArray<Person>
  /** One person in each datacenter who follows everybody and only reads. */
  readonly watchers: ReadonlyArray<Person>
  /** Id of each planned post. Undefined if it was not created, or if that is unknown. */
  readonly posts: Array<PostId | undefined>
  readonly unknownOutcomes: UnknownOutcomes
  /**
   * Pairs with a block or an answered follow request between them at any time. Only the owning datacenter knows the
   * result of their follows and likes.
   */
  readonly contested: Set<string>
  /** Accounts that were locked at any time. */
  readonly locked: Set<bigint>
  /** Pairs with a mute between them at any time. Their notifications depend on the order of events. */
  readonly quiet: Set<string>
  /** People who wait for an answer. They do nothing else meanwhile. */
  readonly busy: Set<Person>
  /** Number of requests by operation and outcome. */
  readonly done: Record<string, number>
  /** The longest time that anybody waited for an answer, in milliseconds. */
  slowestMillis: number
}

export const pairOf = (one: bigint, other: bigint): string => one < other ? `${one} ${other}` : `${other} ${one}`

/** Registers an app in each datacenter and returns its token, which can sign people up. */
export const programs = (fixture: Fixture) =>
  Effect.map(
    Effect.forEach(
      fixture.names,
      (name) => Effect.map(People.program(fixture.datacenter(name).frontsUrl), (token) => [name, token] as const),
      { concurrency: 3 }
    ),
    (tokens) => new Map(tokens)
  )

/** A token begins with the number of the cell that has its account. */
export const cellOf = ({ names }: Fixture, token: string): string => names[Number.parseInt(token)]!

export const join = (fixture: Fixture, tokens: ReadonlyMap<string, string>, datacenter: string, name: string) =>
  Effect.map(
    People.createAccount(fixture.datacenter(datacenter).frontsUrl, name, tokens.get(datacenter)!),
    ({ id, token }): Person => ({ id: AccountId.make(BigInt(id)), name, token, datacenter: cellOf(fixture, token) })
  )

/** Creates people, whom the site spreads over its cells. `run` is the prefix of their names. */
export const make = (fixture: Fixture, tokens: ReadonlyMap<string, string>, run: string, people: number) =>
  Effect.gen(function*() {
    const { names } = fixture
    const joining = (datacenter: string, name: string) => join(fixture, tokens, datacenter, name)
    const everyone = yield* Effect.forEach(
      Array.from({ length: people }, (_, n) => n),
      (n) => joining(names[n % names.length]!, `${run}_${n}`)
    )
    const watchers = yield* Effect.forEach(names, (name) => joining(name, `${run}_via_${name}`))
    // The site chooses the emptiest cell, so one with people may still lack a watcher.
    while (everyone.some((person) => !watchers.some(({ datacenter }) => datacenter === person.datacenter))) {
      watchers.push(yield* joining(names[0]!, `${run}_via_${watchers.length}`))
    }
    const oracle = Oracle.make()
    for (const { id, name } of [...everyone, ...watchers]) Oracle.addAccount(oracle, id, name.toLowerCase())
    const scenario: Scenario = {
      fixture,
      oracle,
      people: everyone,
      watchers,
      posts: [],
      unknownOutcomes: {
        posts: new Map(),
        deletes: new Set(),
        texts: new Map(),
        likes: new Set(),
        relations: new Set(),
        tags: new Set()
      },
      contested: new Set(),
      locked: new Set(),
      quiet: new Set(),
      busy: new Set(),
      done: {},
      slowestMillis: 0
    }
    yield* followEverybody(scenario)
    return scenario
  })

/** All watchers follow everybody before the first fault, so that every datacenter knows all accounts. */
const followEverybody = (scenario: Scenario) =>
  Effect.forEach(scenario.watchers, (watcher) =>
    Effect.forEach(scenario.people, (person) =>
      Effect.gen(function*() {
        yield* People.soon(
          `${watcher.datacenter} knows ${person.name}`,
          Effect.flatMap(
            ask(scenario.fixture, watcher.datacenter, {
              path: `/api/v1/accounts/${person.id}/follow`,
              method: "POST",
              token: watcher.token
            }),
            ({ json, status }) =>
              status === 200 ? Effect.void : Effect.fail(new Error(`${status} ${JSON.stringify(json)}`))
          )
        )
        Oracle.setFollow(scenario.oracle, watcher.id, person.id, true)
      }), { concurrency: 4, discard: true }), { concurrency: 3, discard: true })

/** Half of the requests go to the person's own datacenter, and the others to any. */
export const viaOf = ({ fixture }: Scenario, person: Person, random: Seeded): string =>
  random.chance(0.5) ? person.datacenter : random.pick(fixture.names)

/** Sends a person's request to a front of `via`. A front must never reject a valid token, even during a fault. */
export const asPerson = (scenario: Scenario, person: Person, via: string, request: Request) =>
  Effect.gen(function*() {
    const answer = yield* ask(scenario.fixture, via, { ...request, datacenter: person.datacenter, token: person.token })
    scenario.slowestMillis = Math.max(scenario.slowestMillis, Math.round(answer.millis))
    if (answer.status === 401) {
      yield* violated("every front accepts a valid token", {
        person: person.name,
        datacenter: person.datacenter,
        via,
        answer
      })
    }
    return answer
  })

/** Reads data as one person. Fails if the complete data is unavailable. */
export const read = <A>(scenario: Scenario, person: Person, via: string, path: string) =>
  Effect.flatMap(
    asPerson(scenario, person, via, { path: `/api/v1${path}` }),
    (answer): Effect.Effect<A, Error> =>
      answer.status === 200 && !answer.isPublicView
        ? Effect.succeed(answer.json as A)
        : violated("all data is available after the repair", {
          person: person.name,
          via,
          path,
          status: answer.status,
          json: answer.json
        })
  )

/** Reads a whole list page by page, newest first. */
export const readAll = <A extends { readonly id: string }>(
  scenario: Scenario,
  person: Person,
  via: string,
  path: string,
  limitOf: () => number
) =>
  Effect.gen(function*() {
    const all: Array<A> = []
    for (;;) {
      const limit = limitOf()
      const below = all.length === 0 ? "" : `&max_id=${all.at(-1)!.id}`
      const page = yield* read<ReadonlyArray<A>>(
        scenario,
        person,
        via,
        `${path}${path.includes("?") ? "&" : "?"}limit=${limit}${below}`
      )
      all.push(...page)
      if (page.length < limit) return all
    }
  })

export const publishIn = (scenario: Scenario, number: number, id: PostId, post: Drafted["post"]): void => {
  scenario.unknownOutcomes.posts.delete(number)
  scenario.posts[number] = id
  if (!scenario.oracle.posts.has(id)) Oracle.publish(scenario.oracle, { ...post, id })
}

export const postIdOf = (json: unknown): PostId => PostId.make(BigInt((json as { readonly id: string }).id))
