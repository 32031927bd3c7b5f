/**
 * Checks that there is one notification for each actor, verb and object, across datacenters, and that none is missing.
 */
import { Effect } from "effect"
import { violated } from "../../oracle/Scenario.ts"
import { pairOf, type Person, readAll, type Scenario } from "./Scenario.ts"

interface Notification {
  readonly id: string
  readonly type: string
  readonly account: { readonly id: string }
  readonly status: { readonly id: string } | null
}

const pageMax = 80

const keyOf = (verb: string, by: bigint | string, object: bigint | string): string => `${verb} ${by} ${object}`

/**
 * Returns the notifications that must exist. Leaves out people who blocked or muted each other at any time, since their
 * notifications depend on the order of events.
 */
const due = (scenario: Scenario, person: Person): Array<string> => {
  const { contested, unknownOutcomes, locked, oracle, people, quiet } = scenario
  const plain = people.filter(({ id }) =>
    id !== person.id && !contested.has(pairOf(id, person.id)) && !quiet.has(pairOf(id, person.id))
  )
  const found: Array<string> = []
  for (const { id } of plain) {
    const isSure = !locked.has(person.id) && !unknownOutcomes.relations.has(`${id} ${person.id}`)
    if (isSure && oracle.follows.get(id)!.has(person.id)) found.push(keyOf("follow", id, ""))
  }
  for (const post of oracle.posts.values()) {
    if (post.deleted) continue
    if (post.author === person.id) {
      for (const { id } of plain) if (oracle.likes.get(post.id)!.has(id)) found.push(keyOf("favourite", id, post.id))
      continue
    }
    if (!plain.some(({ id }) => id === post.author)) continue
    const isOpenReply = oracle.posts.get(post.replyTo ?? 0n)?.author === person.id &&
      ["public", "unlisted"].includes(post.visibility)
    if (isOpenReply || (post.text.endsWith(`@${person.name}`) && post.visibility !== "direct")) {
      found.push(keyOf("mention", post.author, post.id))
    }
    const original = post.repostOf === null ? undefined : oracle.posts.get(post.repostOf)
    if (original?.author === person.id) found.push(keyOf("reblog", post.author, original.id))
  }
  return found
}

export const verify = (scenario: Scenario, person: Person, via: string) =>
  Effect.gen(function*() {
    const notifications = yield* readAll<Notification>(scenario, person, via, "/notifications", () => pageMax)
    const received = notifications.map(({ account, status, type }) => keyOf(type, account.id, status?.id ?? ""))
    const twice = received.filter((key, n) => received.indexOf(key) !== n)
    if (twice.length > 0) {
      yield* violated("one notification for each actor, verb and object (I9)", {
        person: person.id,
        datacenter: person.datacenter,
        twice
      })
    }
    const missing = due(scenario, person).filter((key) => !received.includes(key))
    if (missing.length > 0) {
      yield* violated("every notification arrived (I9)", {
        person: person.id,
        datacenter: person.datacenter,
        missing,
        received: received.length
      })
    }
  })
