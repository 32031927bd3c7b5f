/** Performs planned operations over HTTP at any front, and records what the answers prove. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Oracle from "@rookery/testkit/Oracle"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { textOf as plannedText } from "../../oracle/Perform.ts"
import type { Operation } from "../../oracle/Plan.ts"
import { violated } from "../../oracle/Scenario.ts"
import { type Answer, type Outcome, outcomeOf, type Request } from "./Http.ts"
import { asPerson, type Drafted, pairOf, type Person, postIdOf, publishIn, type Scenario, viaOf } from "./Scenario.ts"

type Of<Tag extends Operation["_tag"]> = Extract<Operation, { readonly _tag: Tag }>
type Send = (request: Request) => Effect.Effect<Answer, Error>

/** Statuses for unknown posts and forbidden actions. */
const refusals: ReadonlyArray<number> = [403, 404, 422]

/** Sends a request and returns its outcome. Fails if the request is refused with any other status. */
const decide = (send: Send, request: Request) =>
  Effect.flatMap(
    send(request),
    (answer): Effect.Effect<{ readonly answer: Answer; readonly outcome: Outcome }, Error> => {
      const outcome = outcomeOf(answer)
      return outcome === "refused" && !refusals.includes(answer.status)
        ? violated("a valid request is not rejected as invalid", { request, status: answer.status, json: answer.json })
        : Effect.succeed({ answer, outcome })
    }
  )

const idOf = (scenario: Scenario, post: number | null): PostId | null | undefined =>
  post === null ? null : scenario.posts[post]

/** A reply also mentions the author of the original, who gets a notification. */
const textOf = (scenario: Scenario, operation: Of<"Publish">, replyTo: PostId | null): string => {
  const author = replyTo === null ? undefined : scenario.oracle.posts.get(replyTo)?.author
  const named = scenario.people.find(({ id }) => id === author)
  const text = plannedText(operation, scenario.people)
  return named === undefined ? text : `${text} @${named.name}`
}

/** Returns undefined if the post that it refers to does not exist. */
const draft = (scenario: Scenario, operation: Of<"Publish">): Drafted | undefined => {
  const { by, post: number, replyTo, repostOf, visibility } = operation
  const [answered, reposted] = [idOf(scenario, replyTo), idOf(scenario, repostOf)]
  if (answered === undefined || reposted === undefined) return undefined
  const person = scenario.people[by]!
  const text = reposted === null ? textOf(scenario, operation, answered) : ""
  const post = { author: person.id, visibility, replyTo: answered, repostOf: reposted, text }
  const request: Request = reposted === null
    ? {
      path: "/api/v1/statuses",
      body: { status: text, visibility, ...(answered === null ? {} : { in_reply_to_id: String(answered) }) },
      headers: { "idempotency-key": `${person.name} ${number}` }
    }
    : { path: `/api/v1/statuses/${reposted}/reblog`, method: "POST", body: { visibility } }
  return { by: person, request, post }
}

const publish = (scenario: Scenario, operation: Of<"Publish">, send: Send) =>
  Effect.gen(function*() {
    const drafted = draft(scenario, operation)
    if (drafted === undefined) return "refused"
    const { answer, outcome } = yield* decide(send, drafted.request)
    if (outcome === "unknown") scenario.unknownOutcomes.posts.set(operation.post, drafted)
    if (outcome !== "done") return outcome
    const id = postIdOf(answer.json)
    publishIn(scenario, operation.post, id, drafted.post)
    if (operation.again) yield* again(scenario, operation.post, drafted, id, send)
    yield* checkOwnTimeline(send, id, operation)
    return outcome
  })

/**
 * Sends a request again, as a client does that received no answer. A repost has no idempotency key, so an unanswered
 * repeat may take effect after the first repost was deleted.
 */
const again = (scenario: Scenario, number: number, drafted: Drafted, first: PostId, send: Send) =>
  Effect.gen(function*() {
    const { post, request } = drafted
    const { answer, outcome } = yield* decide(send, request)
    if (outcome === "unknown" && post.repostOf !== null) scenario.unknownOutcomes.posts.set(number, drafted)
    if (outcome === "done" && postIdOf(answer.json) !== first) {
      yield* violated("a request with the same key is carried out once", {
        request,
        first,
        second: postIdOf(answer.json)
      })
    }
  })

/**
 * Checks that an author's post is in their own timeline at once, at any front. Reposts are skipped, since the original
 * may be hidden.
 */
const checkOwnTimeline = (send: Send, id: PostId, { by, repostOf }: Of<"Publish">) =>
  Effect.gen(function*() {
    if (repostOf !== null) return
    const { answer, outcome } = yield* decide(send, { path: `/api/v1/timelines/home?limit=1&max_id=${id + 1n}` })
    const first = outcome === "done" ? (answer.json as ReadonlyArray<unknown>)[0] : undefined
    if (outcome === "done" && (first === undefined || postIdOf(first) !== id)) {
      yield* violated("an author's post is in their own timeline at once (I6)", { by, post: id, first: first ?? null })
    }
  })

const key = (by: Person, other: bigint): string => `${by.id} ${other}`

/** Changes the relation of `by` to another person. */
const relate = (scenario: Scenario, by: Person, other: Person, verb: string, send: Send, note: () => void) =>
  Effect.gen(function*() {
    const { outcome } = yield* decide(send, { path: `/api/v1/accounts/${other.id}/${verb}`, method: "POST" })
    if (outcome === "unknown") scenario.unknownOutcomes.relations.add(key(by, other.id))
    if (outcome === "done") note()
    return outcome
  })

const follow = (scenario: Scenario, { by, followee, following }: Of<"Follow">, send: Send) => {
  const [one, other] = [scenario.people[by]!, scenario.people[followee]!]
  return relate(
    scenario,
    one,
    other,
    following ? "follow" : "unfollow",
    send,
    () => Oracle.setFollow(scenario.oracle, one.id, other.id, following)
  )
}

const followTag = (scenario: Scenario, { by, following, tag }: Of<"FollowTag">, send: Send) =>
  Effect.gen(function*() {
    const { id } = scenario.people[by]!
    const { outcome } = yield* decide(send, {
      path: `/api/v1/tags/${tag}/${following ? "follow" : "unfollow"}`,
      method: "POST"
    })
    if (outcome === "unknown") scenario.unknownOutcomes.tags.add(id)
    if (outcome === "done") Oracle.setTag(scenario.oracle, id, tag, following)
    return outcome
  })

const block = (scenario: Scenario, { blocked, by, other }: Of<"Block">, send: Send) => {
  const [one, two] = [scenario.people[by]!, scenario.people[other]!]
  scenario.contested.add(pairOf(one.id, two.id))
  return relate(
    scenario,
    one,
    two,
    blocked ? "block" : "unblock",
    send,
    () => Oracle.setBlock(scenario.oracle, one.id, two.id, blocked)
  )
}

const mute = (scenario: Scenario, { by, muted, other }: Of<"Mute">, send: Send) => {
  const [one, two] = [scenario.people[by]!, scenario.people[other]!]
  scenario.quiet.add(pairOf(one.id, two.id))
  return relate(
    scenario,
    one,
    two,
    muted ? "mute" : "unmute",
    send,
    () => Oracle.setMute(scenario.oracle, one.id, two.id, muted)
  )
}

const remove = (scenario: Scenario, id: PostId, send: Send) =>
  Effect.gen(function*() {
    const { outcome } = yield* decide(send, { path: `/api/v1/statuses/${id}`, method: "DELETE" })
    if (outcome === "unknown") scenario.unknownOutcomes.deletes.add(id)
    if (outcome === "done") Oracle.remove(scenario.oracle, id)
    return outcome
  })

const edit = (scenario: Scenario, id: PostId, text: string, send: Send) =>
  Effect.gen(function*() {
    const { unknownOutcomes, oracle } = scenario
    const { outcome } = yield* decide(send, { path: `/api/v1/statuses/${id}`, method: "PUT", body: { status: text } })
    if (outcome === "refused") return outcome
    if (outcome === "unknown" && !unknownOutcomes.texts.has(id)) {
      unknownOutcomes.texts.set(id, new Set([oracle.posts.get(id)!.text]))
    }
    // An earlier edit with an unknown outcome may still take effect after this one.
    unknownOutcomes.texts.get(id)?.add(text)
    if (outcome === "done") Oracle.edit(oracle, id, text)
    return outcome
  })

const like = (scenario: Scenario, by: Person, id: PostId, liked: boolean, send: Send) =>
  Effect.gen(function*() {
    const { outcome } = yield* decide(send, {
      path: `/api/v1/statuses/${id}/${liked ? "favourite" : "unfavourite"}`,
      method: "POST"
    })
    if (outcome === "unknown") scenario.unknownOutcomes.likes.add(key(by, id))
    if (outcome === "done") Oracle.setLike(scenario.oracle, by.id, id, liked)
    return outcome
  })

const readHome = (limit: number, send: Send) =>
  Effect.map(decide(send, { path: `/api/v1/timelines/home?limit=${limit}` }), ({ outcome }) => outcome)

/**
 * Ignores changes of the fan-out mode, since only operators can make them, and lists, which stay in their owner's
 * datacenter.
 */
const performTagged = (scenario: Scenario, operation: Operation, send: Send): Effect.Effect<Outcome, Error> => {
  if (operation._tag === "Publish") return publish(scenario, operation, send)
  if (operation._tag === "Follow") return follow(scenario, operation, send)
  if (operation._tag === "FollowTag") return followTag(scenario, operation, send)
  if (operation._tag === "Block") return block(scenario, operation, send)
  if (operation._tag === "Mute") return mute(scenario, operation, send)
  if (operation._tag === "Override" || operation._tag === "List" || operation._tag === "Revoke") {
    return readHome(20, send)
  }
  if (operation._tag === "Read") return readHome(operation.limit, send)
  const id = scenario.posts[operation.post]
  if (id === undefined) return Effect.succeed("refused")
  if (operation._tag === "Delete") return remove(scenario, id, send)
  if (operation._tag === "Edit") return edit(scenario, id, operation.text, send)
  return like(scenario, scenario.people[operation.by]!, id, operation.liked, send)
}

const count = (scenario: Scenario, what: string): void => void (scenario.done[what] = (scenario.done[what] ?? 0) + 1)

/** Acts as one person, who does one thing at a time. Does nothing while the person waits for an answer. */
export const whenIdle = (
  scenario: Scenario,
  person: Person,
  what: string,
  act: (send: Send) => Effect.Effect<Outcome, Error>,
  random: Seeded
) =>
  Effect.suspend(() => {
    const own = random.fork()
    if (scenario.busy.has(person)) return Effect.void
    scenario.busy.add(person)
    const send: Send = (request) => asPerson(scenario, person, viaOf(scenario, person, own), request)
    return act(send).pipe(
      Effect.tap((outcome) => Effect.sync(() => count(scenario, `${what} ${outcome}`))),
      Effect.ensuring(Effect.sync(() => void scenario.busy.delete(person))),
      Effect.asVoid
    )
  })

export const perform = (scenario: Scenario, operation: Operation, random: Seeded): Effect.Effect<void, Error> =>
  whenIdle(
    scenario,
    scenario.people[operation.by]!,
    operation._tag,
    (send) => performTagged(scenario, operation, send),
    random
  )
