/**
 * Resolves unknown outcomes after the repair. Some clients repeat the request, as after any missing answer. For the
 * others, the test reads the result from the owning datacenter.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Oracle from "@rookery/testkit/Oracle"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { violated } from "../../oracle/Scenario.ts"
import { outcomeOf } from "./Http.ts"
import {
  asPerson,
  type Drafted,
  pairOf,
  type Person,
  postIdOf,
  publishIn,
  read,
  readAll,
  type Scenario
} from "./Scenario.ts"
import { type Status, textIn } from "./Status.ts"

const pageMax = 40
const limitOf = () => pageMax

const ofAuthor = (scenario: Scenario, id: bigint): Person => scenario.people.find((person) => person.id === id)!

/** Searches for a planned post in the author's datacenter. For a repost, it reads as a watcher, who hides nobody. */
const find = (scenario: Scenario, { by, post }: Drafted) =>
  Effect.gen(function*() {
    const watcher = scenario.watchers.find(({ datacenter }) => datacenter === by.datacenter)!
    const list = post.repostOf === null
      ? yield* readAll<Status>(scenario, by, by.datacenter, "/timelines/home", limitOf)
      : yield* readAll<Status>(scenario, watcher, by.datacenter, `/accounts/${by.id}/statuses`, limitOf)
    return list.find((status) =>
      status.account.id === String(by.id) &&
      (post.repostOf === null
        ? status.reblog === null && textIn(status) === post.text
        : status.reblog?.id === String(post.repostOf))
    )
  })

/** Repeats half of the requests for posts and deletions with an unknown outcome, each once. */
export const retrySome = (scenario: Scenario, random: Seeded) =>
  Effect.gen(function*() {
    for (const [number, { by, post, request }] of scenario.unknownOutcomes.posts) {
      if (!random.chance(0.5)) continue
      const answer = yield* asPerson(scenario, by, random.pick(scenario.fixture.names), request)
      if (outcomeOf(answer) === "done") publishIn(scenario, number, postIdOf(answer.json), post)
    }
    for (const id of scenario.unknownOutcomes.deletes) {
      if (!random.chance(0.5)) continue
      const by = ofAuthor(scenario, scenario.oracle.posts.get(id)!.author)
      const answer = yield* asPerson(scenario, by, random.pick(scenario.fixture.names), {
        path: `/api/v1/statuses/${id}`,
        method: "DELETE"
      })
      if (outcomeOf(answer) === "done") Oracle.remove(scenario.oracle, id)
    }
  })

const resolvePosts = (scenario: Scenario) =>
  Effect.forEach(
    [...scenario.unknownOutcomes.posts],
    ([number, drafted]) =>
      Effect.map(find(scenario, drafted), (status) => {
        if (status !== undefined) publishIn(scenario, number, postIdOf(status), drafted.post)
      }),
    { concurrency: 4, discard: true }
  )

const own = (scenario: Scenario, id: PostId) => {
  const by = ofAuthor(scenario, scenario.oracle.posts.get(id)!.author)
  return asPerson(scenario, by, by.datacenter, { path: `/api/v1/statuses/${id}` })
}

const resolveDeletes = (scenario: Scenario) =>
  Effect.forEach(scenario.unknownOutcomes.deletes, (id) =>
    Effect.map(own(scenario, id), ({ status }) => {
      if (status === 404) Oracle.remove(scenario.oracle, id)
    }), { concurrency: 4, discard: true })

const resolveTexts = (scenario: Scenario) =>
  Effect.forEach(
    [...scenario.unknownOutcomes.texts].filter(([id]) => !scenario.oracle.posts.get(id)!.deleted),
    ([id, texts]) =>
      Effect.flatMap(own(scenario, id), ({ json, status }) => {
        if (status !== 200) {
          return status === 404 ? Effect.void : violated("authors can read their own posts", { id, status, json })
        }
        const text = textIn(json as Status)
        if (!texts.has(text)) return violated("a post has a text that somebody wrote", { id, text, texts: [...texts] })
        return Effect.sync(() => Oracle.edit(scenario.oracle, id, text))
      }),
    { concurrency: 4, discard: true }
  )

/**
 * Reads likes in the liker's datacenter. If the two people blocked each other, no other datacenter knows the result.
 */
const resolveLikes = (scenario: Scenario) =>
  Effect.gen(function*() {
    const { contested, unknownOutcomes, oracle, people, watchers } = scenario
    for (const post of oracle.posts.values()) {
      const open = people.filter(({ id }) =>
        unknownOutcomes.likes.has(`${id} ${post.id}`) || contested.has(pairOf(id, post.author))
      )
      if (
        post.deleted || post.repostOf !== null || (post.visibility !== "public" && post.visibility !== "unlisted") ||
        open.length === 0
      ) continue
      for (const watcher of watchers.filter(({ datacenter }) => open.some((one) => one.datacenter === datacenter))) {
        const likers = yield* read<ReadonlyArray<{ readonly id: string }>>(
          scenario,
          watcher,
          watcher.datacenter,
          `/statuses/${post.id}/favourited_by?limit=80`
        )
        for (const { datacenter, id } of open) {
          if (datacenter === watcher.datacenter) {
            Oracle.setLike(oracle, id, post.id, likers.some((liker) => liker.id === String(id)))
          }
        }
      }
    }
  })

export interface Relation {
  readonly id: string
  readonly following: boolean
  readonly followed_by: boolean
  readonly blocking: boolean
  readonly blocked_by: boolean
  readonly muting: boolean
}

/** Reads the relations of `person` to everybody from their own datacenter. */
export const relationsOf = (scenario: Scenario, person: Person, via: string) => {
  const others = [...scenario.people, ...scenario.watchers].filter((other) => other !== person)
  return read<ReadonlyArray<Relation>>(
    scenario,
    person,
    via,
    `/accounts/relationships?${others.map(({ id }) => `id[]=${id}`).join("&")}`
  )
}

/** True if only the follower's datacenter knows the result of a follow. */
const isOpen = (scenario: Scenario, follower: bigint, followee: bigint): boolean =>
  scenario.contested.has(pairOf(follower, followee)) || scenario.locked.has(followee) ||
  scenario.unknownOutcomes.relations.has(`${follower} ${followee}`)

const put = (set: Set<bigint>, member: bigint, present: boolean): void =>
  void (present ? set.add(member) : set.delete(member))

const resolveRelations = (scenario: Scenario) =>
  Effect.forEach(
    scenario.people,
    (person) =>
      Effect.map(relationsOf(scenario, person, person.datacenter), (relations) => {
        const { unknownOutcomes, oracle } = scenario
        for (const { blocking, following, id, muting } of relations) {
          const other = BigInt(id)
          if (isOpen(scenario, person.id, other)) Oracle.setFollow(oracle, person.id, other, following)
          if (!unknownOutcomes.relations.has(`${person.id} ${other}`)) continue
          put(oracle.blocks.get(person.id)!, other, blocking)
          put(oracle.mutes.get(person.id)!, other, muting)
        }
      }),
    { concurrency: 4, discard: true }
  )

const resolveTags = (scenario: Scenario) =>
  Effect.forEach(
    scenario.people.filter(({ id }) => scenario.unknownOutcomes.tags.has(id)),
    (person) =>
      Effect.map(
        read<ReadonlyArray<{ readonly name: string }>>(scenario, person, person.datacenter, "/followed_tags"),
        (tags) => {
          scenario.oracle.tags.set(person.id, new Set(tags.map(({ name }) => name)))
        }
      ),
    { concurrency: 4, discard: true }
  )

/**
 * Copies the results from the datacenters into the oracle. Call it again until all agree, since late changes may still
 * arrive.
 */
export const resolve = (scenario: Scenario) =>
  Effect.gen(function*() {
    yield* resolveRelations(scenario)
    yield* resolveTags(scenario)
    yield* resolvePosts(scenario)
    yield* resolveDeletes(scenario)
    yield* resolveTexts(scenario)
    yield* resolveLikes(scenario)
  })
