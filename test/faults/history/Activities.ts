/**
 * What people do while a history is recorded. Each activity has its own client and registers, so a request that hangs
 * does not stop the others.
 */
import type { Seeded } from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { absent, type History, type Write } from "./History.ts"
import * as Recording from "./Recording.ts"
import { keyOfPost, type Person, valueOfPost } from "./Recording.ts"

export interface Stage {
  readonly history: History
  /** They follow each other, with notifications of new posts. */
  readonly people: ReadonlyArray<Person>
  /** The hashtag of their public posts. Nobody follows it. */
  readonly tag: string
  /** The ids of the public posts that `posting` has made, deleted ones too. */
  readonly posts: Array<string>
}

export interface Activity {
  readonly step: Effect.Effect<unknown, unknown>
  /** Reads after the fault. Returns whether everything that was read has its last value. */
  readonly isSettled: Effect.Effect<boolean, unknown>
}

const statusPath = (id: string) => `/v1/statuses/${id}`
const homePath = (id: string) => `/v1/timelines/home?max_id=${BigInt(id) + 1n}&since_id=${BigInt(id) - 1n}`
const lastValue = ({ writes }: History, key: string) => writes.findLast((write) => write.key === key)?.value ?? absent

/** Reads a register on every front, which also fills their caches. Returns whether all have the last value. */
const readEverywhere = (history: History, me: Person, client, key: string, path: string, valueOf) =>
  Effect.map(
    Effect.forEach(me.fronts, () => client.read(key, path, valueOf)),
    (values) => values.every((value) => value === lastValue(history, key))
  )

const eventsFor = (people: ReadonlyArray<Person>, stream: string, name: string): NonNullable<Write["events"]> =>
  people.map((person) => ({ person: person.name, stream, name }))

export const streamOf = (tag: string): string => `hashtag&tag=${tag}`

/** Publishes, edits and deletes posts, and sends messages. */
export const posting = ({ history, people, posts, tag }: Stage, me: Person, random: Seeded): Activity => {
  const client = Recording.client(history, me)
  const others = people.filter(({ id }) => id !== me.id)
  const remotePeople = others.filter(({ ownFronts }) => !ownFronts.includes(me.ownFronts[0]!)).map(({ name }) => name)
  const live: Array<string> = []
  const changed = new Set<string>()
  let version = 0
  const everywhere = (event: string) => ["user", streamOf(tag)].flatMap((stream) => eventsFor(people, stream, event))
  const readPost = (id: string) => readEverywhere(history, me, client, keyOfPost(id), statusPath(id), valueOfPost)

  const create = Effect.fnUntraced(function*(prefix: string, visibility: string, events: Write["events"]) {
    const value = `version${++version}`
    const { json, ...sent } = yield* client.send("POST", "/v1/statuses", {
      status: `${prefix}${value} #${tag}`,
      visibility
    })
    history.writes.push({ ...sent, key: keyOfPost(json.id), value, events, remotePeople })
    return json.id
  })
  const change = Effect.fnUntraced(function*(id: string, method: string, value: string, event: string) {
    const { json: _, ...sent } = yield* client.send(method, statusPath(id), { status: `${value} #${tag}` })
    history.writes.push({ ...sent, key: keyOfPost(id), value, events: everywhere(event) })
    changed.add(id)
    yield* readPost(id)
  })
  const actions = {
    publish: Effect.fnUntraced(function*() {
      const events = [...everywhere("update"), ...eventsFor(others, "user", "notification")]
      const id = yield* create(random.chance(0.3) ? `@${random.pick(others).name} ` : "", "public", events)
      live.push(id)
      posts.push(id)
      yield* client.read(keyOfPost(id), homePath(id), ([status]) => valueOfPost(status))
      yield* readPost(id)
    }),
    message: () => {
      const to = random.pick(others)
      const events = [...eventsFor([to], "direct", "conversation"), ...eventsFor([to], "user", "notification")]
      return create(`@${to.name} `, "direct", events)
    },
    edit: () => change(random.pick(live.slice(-2)), "PUT", `version${++version}`, "status.update"),
    remove: () => change(live.pop()!, "DELETE", absent, "delete")
  }
  const weights = { publish: 4, message: 1, edit: 3, remove: 1 }
  return {
    step: Effect.suspend(() => actions[live.length === 0 ? "publish" : random.weighted(weights)]()),
    isSettled: Effect.suspend(() => Effect.map(Effect.forEach(changed, readPost), (all) => all.every(Boolean)))
  }
}

/** Reads everybody's posts. */
export const reading = ({ history, posts }: Stage, me: Person, random: Seeded): Activity => {
  const client = Recording.client(history, me)
  const seen = new Set<string>()
  const read = (id: string) =>
    Effect.map(client.read(keyOfPost(id), statusPath(id), valueOfPost), (value) => {
      seen.add(id)
      return value === lastValue(history, keyOfPost(id))
    })
  return {
    step: Effect.suspend(() => posts.length === 0 ? Effect.void : read(random.pick(posts.slice(-30)))),
    isSettled: Effect.suspend(() => Effect.map(Effect.forEach([...seen], read), (all) => all.every(Boolean)))
  }
}

/** A register that two requests set and unset. */
export interface Toggle {
  readonly set: string
  readonly unset: string
  readonly read: string
  readonly isSet: (json) => boolean
  readonly isDeferred?: boolean
}

export const interaction = (post: string, verb: string, field: string): Toggle => ({
  set: `${statusPath(post)}/${verb}`,
  unset: `${statusPath(post)}/un${verb}`,
  read: statusPath(post),
  isSet: (status) => status?.[field] === true
})

/** Brings an author's post into home, and takes it out. */
export const relation = (author: Person, post: string, show: string, hide: string): Toggle => ({
  set: `/v1/accounts/${author.id}/${show}`,
  unset: `/v1/accounts/${author.id}/${hide}`,
  read: homePath(post),
  isSet: (page) => page.some(({ id }) => id === post),
  isDeferred: true
})

/** Each change reloads the person's window. */
export const hashtag: Toggle = {
  set: "/v1/tags/history/follow",
  unset: "/v1/tags/history/unfollow",
  read: "/v1/tags/history",
  isSet: ({ following }) => following
}

/** Changes a register only when all fronts show its last value, since the next write would hide a lost one. */
export const toggling = ({ history }: Stage, me: Person, toggles: ReadonlyArray<Toggle>, random: Seeded): Activity => {
  const client = Recording.client(history, me)
  const keyOf = (toggle: Toggle) => `${me.name} ${toggle.set}`
  const isShown = (toggle: Toggle) =>
    readEverywhere(history, me, client, keyOf(toggle), toggle.read, (json) => toggle.isSet(json) ? "set" : absent)
  const flip = Effect.fnUntraced(function*(toggle: Toggle) {
    const key = keyOf(toggle)
    const isUndo = lastValue(history, key) !== absent
    const { json: _, ...sent } = yield* client.send("POST", isUndo ? toggle.unset : toggle.set)
    history.writes.push({ ...sent, key, value: isUndo ? absent : "set", isDeferred: !isUndo && toggle.isDeferred })
  })
  return {
    step: Effect.gen(function*() {
      const toggle = random.pick(toggles)
      // The second write undoes the first, which may still be in the socket of a frozen runner.
      for (let flips = 0; (yield* isShown(toggle)) && flips < 2; flips++) yield* flip(toggle)
    }),
    isSettled: Effect.map(Effect.forEach(toggles, isShown), (all) => all.every(Boolean))
  }
}
