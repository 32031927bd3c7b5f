/**
 * A random story for three cells, in two acts. The steps of a scene do not depend on each other, and all settles between
 * scenes. So the same seed has the same result wherever people live.
 */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as People from "../People.ts"
import * as Cells from "../restrictions/Cells.ts"

/** Each text that nobody outside a cell may store has the name of that cell after this word. */
export const marker = "xyzzy"

export const make = (cells, seed) => {
  const random = Seeded.make(seed)
  const [people, groups, posts, answers] = [[], [], [], []]
  /** The name of each id. */
  const labels = new Map()
  const some = (items, share) => items.filter(() => random.chance(share))
  const pairs = (others) =>
    people.flatMap((one) => others.filter((other) => other !== one).map((other) => [one, other]))
  const secret = (person) => `${marker}${person.cell.name}`

  const settle = Effect.gen(function*() {
    for (let rounds = 0; rounds < 2; rounds++) {
      for (const cell of cells.deployment.all) yield* Cells.holds(cell, "NOT EXISTS (SELECT FROM gossip_marks)")
      yield* cells.settle
    }
  })

  /** Returns the body, unless the request is refused. */
  const send = Effect.fnUntraced(function*(person, method, path, body = {}) {
    const { json, status } = yield* People.until(
      `${person.name}: ${method} ${path}`,
      person.call(path, { method, body }),
      ({ status }) => status < 500
    )
    answers.push(`${person.name} ${method} ${path}: ${status}`)
    return status === 200 ? json : undefined
  })

  const publish = Effect.fnUntraced(function*(author, kind, more = {}, text = "") {
    const words = kind === "group" ? "hello" : secret(author)
    const made = yield* send(author, "POST", "/v1/statuses", {
      status: `${text} ${words} #tag${random.int(3)}`,
      ...more
    })
    if (made === undefined) return
    labels.set(made.id, `${kind} ${posts.length} of ${author.name}`)
    posts.push({ id: made.id, poll: made.poll?.id, author, kind, text, path: `/v1/statuses/${made.id}` })
  })

  const scene = <A>(items: ReadonlyArray<A>, step: (item: A) => Effect.Effect<unknown, unknown>) =>
    Effect.andThen(Effect.forEach(items, step), settle)

  const on = (verb) => ([person, other]) => send(person, "POST", `/v1/accounts/${other.id}/${verb}`)

  const follow = ([person, other]) =>
    send(person, "POST", `/v1/accounts/${other.id}/follow`, { notify: random.chance(0.3), reblogs: random.chance(0.7) })

  const write = Effect.fnUntraced(function*(author) {
    const other = random.pick(people.filter((one) => one !== author))
    const picture = yield* People.upload(author, secret(author))
    labels.set(picture.id, `picture ${posts.length}`)
    yield* publish(author, "public", { media_ids: [picture.id], spoiler_text: secret(author) })
    yield* publish(author, "poll", { poll: { options: ["yes", "no"], expires_in: 86_400 } })
    yield* publish(author, "private", { visibility: "private" }, `@${other.name}`)
    yield* publish(author, "message", { visibility: "direct" }, `@${other.name}`)
    if (random.chance(0.3)) yield* publish(author, "only me", { visibility: "only_me" })
    yield* publish(author, "group", { group_id: random.pick(groups).id })
  })

  const acts = {
    like: (person, { path }) => send(person, "POST", `${path}/favourite`),
    react: (person, { id }) => send(person, "PUT", `/x/statuses/${id}/reaction`, { emoji: random.pick(["👍", "🎉"]) }),
    bookmark: (person, { path }) => send(person, "POST", `${path}/bookmark`),
    repost: Effect.fnUntraced(function*(person, { id, path }) {
      const made = yield* send(person, "POST", `${path}/reblog`, { visibility: random.pick(["public", "private"]) })
      if (made !== undefined) labels.set(made.id, `repost by ${person.name} of ${labels.get(id)}`)
    }),
    reply: (person, { id, kind }) =>
      publish(person, kind === "group" ? kind : "reply", {
        in_reply_to_id: id,
        ...kind === "private" && { visibility: "comment" }
      }),
    quote: (person, { id }) => publish(person, "quote", { quoted_status_id: id }),
    vote: (person, { poll }) => poll ? send(person, "POST", `/v1/polls/${poll}/votes`, { choices: [0] }) : Effect.void
  }

  const done = []
  const actAtRandom = (count) =>
    Effect.suspend(() => {
      const earlier = posts.filter(({ kind }) => kind !== "only me")
      const chosen = Array.from(
        { length: count },
        () => [random.pick(Object.keys(acts)), random.pick(people), random.pick(earlier)]
      )
      done.push(...chosen)
      return scene(chosen, ([name, person, post]) => acts[name](person, post))
    })

  /** Everybody likes the first post of each cell, and some answer it. So its counters have shares from all cells. */
  const crowd = Effect.suspend(() => {
    const firsts = [0, 3, 6].flatMap((n) => posts.filter(({ author }) => author === people[n]).slice(0, 2))
    const chosen = pairs(firsts).flatMap(([person, post]) =>
      [random.pick(["like", "react"]), ...post.poll ? ["vote"] : some(["reply", "repost"], 0.3)].map((
        name
      ) => [name, person, post])
    )
    done.push(...chosen)
    return scene(chosen, ([name, person, post]) => acts[name](person, post))
  })

  const undoings = { like: "unfavourite", react: "unfavourite", bookmark: "unbookmark", repost: "unreblog" }
  const undo = ([name, person, post]) =>
    name === "react" && random.chance(0.6)
      ? send(person, "PUT", `/x/statuses/${post.id}/reaction`, { emoji: "🐣" })
      : send(person, "POST", `${post.path}/${undoings[name]}`)

  const change = ({ author, id, kind, path, text }) => {
    const choice = random.int(3)
    if (choice === 0) return send(author, "DELETE", path)
    return choice === 1 && kind === "public"
      ? send(author, "PUT", `/x/statuses/${id}/audience`, { visibility: "private" })
      : send(author, "PUT", path, {
        status: `${text} edited ${kind === "group" ? "" : secret(author)} #tag${random.int(3)}`
      })
  }

  const equip = Effect.fnUntraced(function*(person) {
    const [other, title] = [random.pick(people.filter((one) => one !== person)), secret(person)]
    yield* send(person, "POST", "/v1/lists", { title })
    yield* send(person, "POST", "/v2/filters", { title, context: ["home"] })
    yield* send(person, "POST", `/v1/accounts/${other.id}/note`, { comment: title })
    yield* send(person, "POST", "/v1/statuses", { status: title, scheduled_at: "2098-01-01T00:00:00Z" })
    yield* send(person, "PATCH", "/v1/accounts/update_credentials", { source: { privacy: "public", language: "de" } })
    if (random.chance(0.3)) yield* send(person, "POST", `/v1/tags/tag${random.int(3)}/follow`)
  })

  const decide = (share) =>
    Effect.suspend(() =>
      scene(
        some(pairs(people).filter(([person]) => person.isLocked), share),
        ([person, other]) =>
          send(person, "POST", `/v1/follow_requests/${other.id}/${random.chance(0.8) ? "authorize" : "reject"}`)
      )
    )

  let [followed, blocked] = [[], []]

  const before = Effect.gen(function*() {
    for (const cell of [cells.east, cells.west, cells.south]) {
      for (let n = 0; n < 3; n++) people.push({ ...yield* cells.join(cell), cell, isLocked: n === 2 })
      for (const visibility of ["public", "private"]) {
        const form = { username: `${cell.name}_${visibility}`, visibility, joining: "open" }
        const { id } = yield* cells.placing(cell, people.at(-2).send("POST", "/x/groups", form))
        groups.push({ id, name: form.username, owner: people.at(-2) })
      }
    }
    for (const { id, name } of [...people, ...groups]) labels.set(id, name)
    yield* scene(
      people,
      (person) => send(person, "PATCH", "/v1/accounts/update_credentials", { locked: person.isLocked })
    )
    yield* scene(people, equip)
    yield* scene(followed = some(pairs(people), 0.45), follow)
    yield* scene(some(pairs(groups), 0.5), ([person, { id }]) => send(person, "POST", `/x/groups/${id}/join`))
    yield* decide(0.5)
    yield* scene(people, write)
    yield* crowd
    yield* actAtRandom(80)
    yield* scene(some(posts, 0.1), change)
    yield* scene(blocked = some(pairs(people), 0.08), on("block"))
  })

  const after = Effect.gen(function*() {
    yield* scene(some(done.filter(([name]) => name in undoings), 0.3), undo)
    yield* actAtRandom(40)
    yield* scene(some(posts, 0.2), change)
    yield* decide(0.5)
    const [left, removed] = [some(followed, 0.2), some(followed, 0.2)]
    yield* scene(left, on("unfollow"))
    yield* scene(removed.map((pair) => pair.toReversed()), on("remove_from_followers"))
    yield* scene(
      some(pairs(groups), 0.15),
      ([person, { id, owner }]) => send(owner, "DELETE", `/x/groups/${id}/members/${person.id}`)
    )
    yield* scene(some(blocked, 0.5), on("unblock"))
    yield* scene(some(pairs(people), 0.05), on("block"))
    yield* scene(some([...left, ...removed], 0.5), follow)
    yield* scene(some(people, 0.4), write)
  })

  return { people, groups, posts, answers, labels, before, after, settle }
}
