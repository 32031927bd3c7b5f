/**
 * People of all datacenters and their actions, together with the oracle. Each person acts in their own datacenter, on
 * posts that have arrived there. If two datacenters change related records at the same time, the result can depend on
 * the order of arrival. The test then reads the final record from the datacenter that writes it, and checks that
 * against the rules.
 */
import { AccountId, type PostId } from "@rookery/domain/ids/Ids"
import { UserTimeline } from "@rookery/protocol/UserTimeline"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { IdSource } from "@rookery/store/ids/IdSource"
import { PostStore } from "@rookery/store/posts/PostStore"
import * as Oracle from "@rookery/testkit/Oracle"
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { newest, withQuote } from "../../oracle/Perform.ts"
import type { Operation } from "../../oracle/Plan.ts"
import { violated } from "../../oracle/Scenario.ts"
import { type Datacenter, type Deployment, patience } from "./Deployment.ts"

export interface Person {
  readonly id: AccountId
  readonly no: number
  readonly datacenter: Datacenter
}

export interface Scenario {
  readonly deployment: Deployment
  readonly oracle: Oracle.Oracle
  readonly people: Array<Person>
  /** Id of each planned post. Undefined if it was not created. */
  readonly posts: Array<PostId | undefined>
  /**
   * Pairs with a block between them at any time. Only the datacenter that writes a follow or a like between them knows
   * its result.
   */
  readonly contested: Set<string>
  /** Accounts that were locked at any time. Only the database knows the result of a follow request. */
  readonly locked: Set<bigint>
  readonly done: Record<string, number>
}

export const pairOf = (one: bigint, other: bigint): string => one < other ? `${one} ${other}` : `${other} ${one}`

const createPerson = (datacenter: Datacenter, name: string) =>
  Effect.flatMap(
    datacenter.run(Effect.gen(function*() {
      const id = AccountId.make(yield* (yield* IdSource).mint)
      const shard = datacenter.running()!.client.directory.shardOf(String(id))
      const row = yield* (yield* AccountStore).create({
        id,
        shard,
        username: name,
        email: null,
        passwordHash: null,
        admin: false
      })
      return row
    })),
    (row): Effect.Effect<Person, Error> =>
      typeof row === "string"
        ? violated("an unused name is free", { name })
        : Effect.succeed({ id: row.id, no: row.no, datacenter })
  )

/** Creates people, spread evenly over the datacenters. */
export const make = (deployment: Deployment, people: number) =>
  Effect.gen(function*() {
    const oracle = Oracle.make()
    const everyone = yield* Effect.forEach(
      Array.from({ length: people }, (_, n) => n),
      (n) => createPerson(deployment.all[n % deployment.all.length]!, `person_${n}`)
    )
    for (const { id } of everyone) Oracle.addAccount(oracle, id)
    const scenario: Scenario = {
      deployment,
      oracle,
      people: everyone,
      posts: [],
      contested: new Set(),
      locked: new Set(),
      done: {}
    }
    return scenario
  })

/** Adds a cell, and people in it. */
export const addCell = Effect.fnUntraced(function*({ deployment, oracle, people }: Scenario, count: number) {
  const cell = yield* deployment.addCell
  for (let n = 0; n < count; n++) {
    people.push(yield* createPerson(cell, `person_${people.length}`))
    Oracle.addAccount(oracle, people.at(-1)!.id)
  }
})

type Of<Tag extends Operation["_tag"]> = Extract<Operation, { readonly _tag: Tag }>

/** `keep` fails with 503, such as after 5 s. It is repeated for as long as the client repeats its other calls. */
const whileUnavailable = Schedule.upTo(Schedule.spaced("100 millis"), { duration: patience.patienceMillis })

/**
 * True if all posts have arrived in the person's datacenter and are not deleted there. A sparse one first stores those
 * that it can read, as fronts do before a write.
 */
const areHere = Effect.fnUntraced(function*(datacenter: Datacenter, ids: ReadonlyArray<PostId>) {
  const { load, owners } = datacenter.running()!.client
  const keep = (id: PostId) => Effect.retry(owners.keep(id), whileUnavailable)
  for (const { id, repostOf } of yield* load(ids)) yield* Effect.forEach([id, repostOf ?? []].flat(), keep)
  return (yield* datacenter.run(Effect.flatMap(PostStore, (posts) => posts.byIds(ids)))).length === ids.length
})

const isKnown = (datacenter: Datacenter, id: AccountId) =>
  datacenter.run(
    Effect.map(
      Effect.flatMap(AccountStore, (accounts) => accounts.byIds([id])),
      ([row]) => row !== undefined && !row.username.startsWith("#")
    )
  )

const idOf = (scenario: Scenario, post: number | null): PostId | null | undefined =>
  post === null ? null : scenario.posts[post]

const publish = (scenario: Scenario, operation: Of<"Publish">) =>
  Effect.gen(function*() {
    const { by, post: number, quoteOf, replyTo, repostOf, visibility } = operation
    const { datacenter, id: author } = scenario.people[by]!
    const about = [idOf(scenario, replyTo), idOf(scenario, repostOf), idOf(scenario, quoteOf)] as const
    if (about.includes(undefined)) return
    if (!(yield* areHere(datacenter, about.filter((id): id is PostId => typeof id === "bigint")))) return
    const draft = {
      text: repostOf === null ? `post ${number}` : "",
      spoiler: "",
      sensitive: false,
      visibility,
      language: null
    }
    const made = yield* datacenter.running()!.client.publish(
      author,
      `union:${number}`,
      withQuote({ ...draft, replyTo: about[0]!, repostOf: about[1]! }, operation, about[2]!)
    )
    if (!scenario.oracle.posts.has(made.id)) {
      Oracle.publish(scenario.oracle, { ...made, replyTo: about[0]!, repostOf: about[1]!, quoteOf: about[2]! })
    }
    scenario.posts[number] = made.id
    const [first] = yield* datacenter.running()!.client.home(scenario.people[by]!, {
      ...newest(1),
      maxId: made.id + 1n
    })
    const isShown = repostOf === null
    if (isShown && first?.id !== made.id) {
      return yield* violated("an author's post is in their own timeline at once (I6)", { author, post: made.id })
    }
  })

const follow = (scenario: Scenario, { by, followee, following }: Of<"Follow">) =>
  Effect.gen(function*() {
    const [reader, other] = [scenario.people[by]!, scenario.people[followee]!]
    if (!(yield* isKnown(reader.datacenter, other.id))) return
    yield* reader.datacenter.running()!.client.setFollow(reader.id, other.id, following)
    Oracle.setFollow(scenario.oracle, reader.id, other.id, following)
  })

const block = (scenario: Scenario, { blocked, by, other }: Of<"Block">) =>
  Effect.gen(function*() {
    const [one, two] = [scenario.people[by]!, scenario.people[other]!]
    if (!(yield* isKnown(one.datacenter, two.id))) return
    scenario.contested.add(pairOf(one.id, two.id))
    yield* one.datacenter.running()!.client.setBlock(one.id, two.id, blocked)
    Oracle.setBlock(scenario.oracle, one.id, two.id, blocked)
  })

const mute = (scenario: Scenario, { by, muted, other }: Of<"Mute">) =>
  Effect.gen(function*() {
    const [one, two] = [scenario.people[by]!, scenario.people[other]!]
    if (!(yield* isKnown(one.datacenter, two.id))) return
    yield* one.datacenter.running()!.client.setMute(one.id, two.id, muted)
    Oracle.setMute(scenario.oracle, one.id, two.id, muted)
  })

const remove = (scenario: Scenario, operation: Of<"Delete">) =>
  Effect.gen(function*() {
    const id = scenario.posts[operation.post]
    if (id === undefined) return
    const by = scenario.people[operation.by]!
    yield* by.datacenter.running()!.client.remove(by.id, id)
    Oracle.remove(scenario.oracle, id)
  })

const edit = (scenario: Scenario, { by, post, text }: Of<"Edit">) =>
  Effect.gen(function*() {
    const id = scenario.posts[post]
    if (id === undefined) return
    const author = scenario.people[by]!
    yield* author.datacenter.running()!.client.edit(author.id, id, {
      text,
      spoiler: "",
      sensitive: false,
      language: null
    })
    Oracle.edit(scenario.oracle, id, text)
  })

export const scenarioEmoji = ["🎉", "👍", undefined]

const like = (scenario: Scenario, { by, liked, post }: Of<"Like">) =>
  Effect.gen(function*() {
    const id = scenario.posts[post]
    const liker = scenario.people[by]!
    if (id === undefined || !(yield* areHere(liker.datacenter, [id]))) return
    // It depends on the story so far, so that people change their emoji, and sometimes send none.
    const emoji = liked ? scenarioEmoji[(by + scenario.posts.length) % 3] : undefined
    yield* liker.datacenter.running()!.client.setLike(liker.id, id, liked, emoji)
    Oracle.setLike(scenario.oracle, liker.id, id, liked, emoji)
  })

const revoke = (scenario: Scenario, { by, post, quoted }: Of<"Revoke">) =>
  Effect.gen(function*() {
    const id = scenario.posts[post]
    const { client } = scenario.people[by]!.datacenter.running()!
    if (id !== undefined && (yield* client.revoke(scenario.posts[quoted]!, id))) Oracle.revoke(scenario.oracle, id)
  })

const performTagged = (scenario: Scenario, operation: Operation): Effect.Effect<unknown, unknown> => {
  switch (operation._tag) {
    case "Publish":
      return publish(scenario, operation)
    case "Follow":
      return follow(scenario, operation)
    case "Block":
      return block(scenario, operation)
    case "Mute":
      return mute(scenario, operation)
    case "Delete":
      return remove(scenario, operation)
    case "Edit":
      return edit(scenario, operation)
    case "Revoke":
      return revoke(scenario, operation)
    case "Like":
      return like(scenario, operation)
    // Only fronts fetch the text of remote posts, which has the hashtags. So the test over HTTP covers followed
    // hashtags.
    case "FollowTag":
    // Lists stay in their owner's datacenter.
    case "List":
      return Effect.void
    case "Override": {
      const by = scenario.people[operation.by]!
      return by.datacenter.running()!.client.setOverride(by.id, operation.override)
    }
    case "Read": {
      const by = scenario.people[operation.by]!
      return by.datacenter.running()!.client.home(by, newest(operation.limit))
    }
  }
}

const isNothing = (error: unknown): boolean =>
  ["NotFound", "Refused"].includes(String((error as { readonly _tag?: unknown })?._tag))

/** An operation does nothing if the datacenter does not know the post or refuses the action, or if it is stopped. */
export const perform = (scenario: Scenario, operation: Operation): Effect.Effect<void, unknown> =>
  Effect.suspend(() => {
    const other = "followee" in operation ? operation.followee : "other" in operation ? operation.other : operation.by
    // The plan also has the people of a cell that is added later.
    if (scenario.people[other] === undefined) return Effect.void
    if (scenario.people[operation.by]?.datacenter.running() === undefined) return Effect.void
    scenario.done[operation._tag] = (scenario.done[operation._tag] ?? 0) + 1
    return performTagged(scenario, operation).pipe(
      Effect.asVoid,
      Effect.catchIf(isNothing, () => Effect.void)
    )
  })

/**
 * Locks or unlocks an account, answers its follow requests, or removes a follower. The test reads the result from the
 * datacenters later.
 */
export const changeFollowers = (scenario: Scenario, random: Seeded): Effect.Effect<void, unknown> =>
  Effect.gen(function*() {
    const { datacenter, id } = random.pick(scenario.people)
    const how = random.weighted({ lock: 1, answer: 3, drop: 1 })
    const accepted = random.chance(0.7)
    const [chosen, dropped] = [random.next(), random.pick(scenario.people)]
    if (datacenter.running() === undefined) return
    if (how === "lock") {
      scenario.locked.add(id)
      return void (yield* datacenter.run(
        Effect.flatMap(AccountStore, (accounts) => accounts.update(id, { locked: accepted }))
      ))
    }
    const requests = yield* datacenter.run(
      Effect.flatMap(
        SqlClient.SqlClient,
        (sql) => sql<{ account: AccountId }>`SELECT account FROM follow_requests WHERE target = ${id} ORDER BY 1`
      )
    )
    const asker = how === "drop" ? dropped.id : requests[Math.floor(chosen * requests.length)]?.account
    if (asker === undefined || asker === id || (how === "drop" && !(yield* isKnown(datacenter, asker)))) return
    scenario.contested.add(pairOf(id, asker))
    const timeline = (yield* datacenter.run(UserTimeline.client))(String(id))
    yield* how === "drop"
      ? timeline.RemoveFollower({ follower: asker })
      : timeline.AnswerFollow({ follower: asker, accepted })
  }).pipe(Effect.catchIf(isNothing, () => Effect.void))
