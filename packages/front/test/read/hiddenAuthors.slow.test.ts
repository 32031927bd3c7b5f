/**
 * I4: nothing of a blocked, muted or suspended author appears on any path or open stream, from the moment of the
 * change. Everything returns when it ends. Random runs are compared with a simple model.
 */
import { assert, describe, inject, it } from "@effect/vitest"
import * as TimelineRules from "@rookery/domain/timelines/TimelineRules"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { type Client, eventually, type Someone, withFront } from "../fixtures/FrontFixture.ts"
import * as Moderators from "../fixtures/Moderators.ts"
import { index } from "../fixtures/SearchAndTrends.ts"

const seed = inject("oracleSeed")
const steps = 70

interface Notification {
  readonly account: { readonly id: string }
}

interface Status {
  readonly id: string
  readonly account: { readonly id: string }
  readonly reblog: Status | null
}

/** An author in the model, with the present relation to the viewer. */
interface Author extends Someone {
  followed: boolean
  blocks: boolean
  blocked: boolean
  muted: boolean
  suspended: boolean
}

interface Posted {
  readonly id: string
  readonly author: Author
  readonly inner: Posted | undefined
  /**
   * Whether its author, or the author of the reposted post, has been hidden from the viewer ever since it was
   * published.
   */
  quiet: boolean
}

interface Fixture {
  readonly client: Client
  readonly viewer: Someone
  readonly moderator: Moderators.Moderator
  readonly authors: ReadonlyArray<Author>
  readonly root: string
  readonly posts: Array<Posted>
  /** Ids of posts that the stream has sent. */
  readonly received: Array<string>
  readonly random: Seeded.Seeded
}

const isHidden = (author: Author): boolean => author.blocks || author.blocked || author.muted || author.suspended

const isUnreadable = (author: Author): boolean => author.blocks || author.blocked || author.suspended

const anyoneOf = (post: Posted, holds: (author: Author) => boolean): boolean =>
  holds(post.author) || (post.inner !== undefined && anyoneOf(post.inner, holds))

const listen = (client: Client, viewer: Someone, received: Array<string>) =>
  Effect.acquireRelease(
    Effect.callback<WebSocket>((resume) => {
      const url = `${client.base.replace("http", "ws")}/api/v1/streaming?stream=user&access_token=${viewer.token}`
      const socket = new WebSocket(url)
      socket.addEventListener("message", (message) => {
        const { event, payload } = JSON.parse(String(message.data)) as { event: string; payload: string }
        if (event === "update") received.push((JSON.parse(payload) as Status).id)
      })
      socket.addEventListener("open", () => resume(Effect.succeed(socket)))
      socket.addEventListener("error", () => resume(Effect.die(new Error("the stream did not open"))))
    }),
    (socket) => Effect.sync(() => socket.close())
  )

const makeFixture = (client: Client, random: Seeded.Seeded) =>
  Effect.gen(function*() {
    const viewer = yield* client.signUp("viewer")
    const authors = yield* Effect.forEach(["ann", "bob", "cat", "dan"], (name) => client.signUp(name))
    const { id: root } = yield* client.post(viewer, "what do you say?")
    const received: Array<string> = []
    yield* listen(client, viewer, received)
    const fixture: Fixture = {
      client,
      viewer,
      moderator: yield* Moderators.make(client),
      authors: authors.map((author) => ({
        ...author,
        followed: false,
        blocks: false,
        blocked: false,
        muted: false,
        suspended: false
      })),
      root,
      posts: [],
      received,
      random
    }
    for (const author of fixture.authors) yield* follow(fixture, author)
    return fixture
  })

const act = ({ client }: Fixture, by: Someone, other: Someone, name: string) =>
  client.ok("POST", `/api/v1/accounts/${other.id}/${name}`, { token: by.token })

const follow = (fixture: Fixture, author: Author) =>
  Effect.tap(act(fixture, fixture.viewer, author, "follow"), () => Effect.sync(() => void (author.followed = true)))

const setSuspended = ({ moderator }: Fixture, author: Author, suspended: boolean) =>
  Effect.tap(
    suspended ? moderator.suspend(author) : moderator.unsuspend(author),
    () => Effect.sync(() => void (author.suspended = suspended))
  )

const publish = (fixture: Fixture, author: Author, inner: Posted | undefined) =>
  Effect.gen(function*() {
    const { client, posts, random, root } = fixture
    const before = posts.findIndex((post) => post.author === author && post.inner === inner && inner !== undefined)
    if (before !== -1) return
    const replies = inner === undefined && !isUnreadable(author) && random.chance(0.4)
    const status: Status = inner === undefined
      ? yield* client.post(author, "#here I am", replies ? { in_reply_to_id: root } : {})
      : yield* client.ok("POST", `/api/v1/statuses/${inner.id}/reblog`, { token: author.token })
    const post: Posted = { id: status.id, author, inner, quiet: false }
    post.quiet = anyoneOf(post, isHidden)
    posts.push(post)
  })

/** Makes a random change. It must hold as soon as the request is answered. */
const step = (fixture: Fixture) =>
  Effect.gen(function*() {
    const { authors, posts, random, viewer } = fixture
    const author = random.pick(authors)
    const kind = random.weighted({ post: 8, repost: 5, block: 2, blockedBy: 2, mute: 3, suspend: 2, follow: 3 })
    if (kind === "suspend") return yield* setSuspended(fixture, author, !author.suspended)
    if (author.suspended) return // nobody can change the relation to a suspended person
    switch (kind) {
      case "post":
        return yield* publish(fixture, author, undefined)
      case "repost": {
        const open = posts.filter((post) =>
          post.inner === undefined && !post.author.suspended && post.author !== author
        )
        return open.length === 0 ? undefined : yield* publish(fixture, author, random.pick(open))
      }
      case "block":
        yield* act(fixture, viewer, author, author.blocked ? "unblock" : "block")
        author.blocked = !author.blocked
        author.followed &&= !author.blocked
        return
      case "blockedBy":
        yield* act(fixture, author, viewer, author.blocks ? "unblock" : "block")
        author.blocks = !author.blocks
        author.followed &&= !author.blocks
        return
      case "mute":
        yield* act(fixture, viewer, author, author.muted ? "unmute" : "mute")
        author.muted = !author.muted
        return
      case "follow":
        if (!isUnreadable(author)) yield* follow(fixture, author)
    }
  })

/** Returns the ids of all posts on a page, reposted ones included. */
const idsOf = (list: ReadonlyArray<Status>): Array<string> =>
  list.flatMap((status) => status.reblog === null ? [status.id] : [status.id, status.reblog.id])

/** Checks every path right after every step, without waiting. */
const check = (fixture: Fixture) =>
  Effect.gen(function*() {
    const { client, received, posts, root, viewer } = fixture
    const get = (path: string) => client.ok("GET", path, { token: viewer.token })
    const known = new Map(posts.map((post) => [post.id, post]))
    const never = (path: string, ids: ReadonlyArray<string>, holds: (author: Author) => boolean) => {
      for (const id of ids) {
        const post = known.get(id)
        if (post !== undefined) {
          assert.isFalse(anyoneOf(post, holds), `seed ${seed}: ${path} shows ${id} of ${post.author.id}`)
        }
      }
    }
    never("home", idsOf(yield* get("/api/v1/timelines/home?limit=40")), isHidden)
    never("context", idsOf((yield* get(`/api/v1/statuses/${root}/context`)).descendants), isHidden)
    const newest = posts.slice(-15).map((post) => post.id)
    never("batch", idsOf(yield* get(`/api/v1/statuses?${newest.map((id) => `id[]=${id}`).join("&")}`)), isUnreadable)
    for (const author of fixture.authors) {
      const profile = yield* client.call("GET", `/api/v1/accounts/${author.id}/statuses`, { token: viewer.token })
      never("profile", profile.status === 200 ? idsOf(profile.body) : [], isUnreadable)
    }
    for (const path of ["timelines/public?limit=40", "timelines/tag/here?limit=40"]) {
      never(path, idsOf(yield* get(`/api/v1/${path}`)), isHidden)
    }
    yield* index
    const { accounts, statuses } = yield* get("/api/v2/search?q=here&limit=40")
    never("search", idsOf(statuses), isHidden)
    const notifications: ReadonlyArray<Notification> = yield* get("/api/v1/notifications?limit=80")
    for (const author of fixture.authors.filter(isUnreadable)) {
      assert.notInclude(
        accounts.map(({ id }: { id: string }) => id),
        author.id,
        `seed ${seed}: search finds a hidden person`
      )
      assert.notInclude(
        notifications.map(({ account }) => account.id),
        author.id,
        `seed ${seed}: there is a notification of a hidden person`
      )
    }
    for (const id of newest.slice(-4)) {
      const { status } = yield* client.call("GET", `/api/v1/statuses/${id}`, { token: viewer.token })
      assert.strictEqual(status, anyoneOf(known.get(id)!, isUnreadable) ? 404 : 200, `seed ${seed}: read of ${id}`)
    }
    for (const post of posts) {
      if (post.quiet) assert.notInclude(received, post.id, `seed ${seed}: the stream sent a post of a hidden person`)
      post.quiet &&= anyoneOf(post, isHidden)
    }
  })

/** Returns the posts that the home timeline must have, newest first. */
const due = ({ posts }: Fixture): Array<string> => {
  const visible = posts.filter((post) => post.author.followed && !anyoneOf(post, isHidden)).reverse()
  const entryOf = ({ id, inner }: Posted) => ({
    id: BigInt(id),
    repostOf: inner === undefined ? null : BigInt(inner.id)
  })
  return TimelineRules.withoutRepeats(visible, visible.length, entryOf).map((post) => post.id)
}

const homeIs = (fixture: Fixture) =>
  eventually(
    Effect.map(
      fixture.client.ok("GET", "/api/v1/timelines/home?limit=40", { token: fixture.viewer.token }),
      (list: ReadonlyArray<Status>) => ({
        shown: list.map((status) => status.id).filter((id) => id !== fixture.root).slice(0, 30),
        expected: due(fixture).slice(0, 30)
      })
    ),
    ({ expected, shown }) => JSON.stringify(expected) === JSON.stringify(shown)
  )

describe("hidden people", () => {
  it.live(
    `disappear at once from every path and from an open stream, and come back (seed ${seed})`,
    () =>
      withFront((client) =>
        Effect.scoped(Effect.gen(function*() {
          const fixture = yield* makeFixture(client, Seeded.make(seed))
          for (let n = 0; n < steps; n++) {
            yield* step(fixture)
            yield* check(fixture)
            if (n % 10 === 9) yield* homeIs(fixture)
          }
          // In the end nobody is hidden, and the stream sends posts again.
          for (const author of fixture.authors) {
            if (author.suspended) yield* setSuspended(fixture, author, false)
            if (author.blocked) yield* act(fixture, fixture.viewer, author, "unblock")
            if (author.blocks) yield* act(fixture, author, fixture.viewer, "unblock")
            if (author.muted) yield* act(fixture, fixture.viewer, author, "unmute")
            Object.assign(author, { blocks: false, blocked: false, muted: false })
            yield* follow(fixture, author)
          }
          yield* homeIs(fixture)
          const last = yield* Effect.forEach(fixture.authors, (author) => client.post(author, "friends again"))
          yield* index
          const { token } = fixture.viewer
          yield* eventually(client.ok("GET", "/api/v1/timelines/tag/here", { token }), (list) => list.length > 0)
          yield* eventually(client.ok("GET", "/api/v2/search?q=here", { token }), ({ statuses }) => statuses.length > 0)
          yield* eventually(
            Effect.sync(() => [...fixture.received]),
            (received) => last.every((post) => received.includes(post.id))
          )
        })), {
        auditsCaches: true,
        entities: { threshold: { promoteAt: seed % 2 === 0 ? 1 : 100, demoteShare: 0.5 } }
      }),
    { timeout: 120_000 }
  )
})
