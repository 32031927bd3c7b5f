/**
 * A short test of two complete datacenters. Users see what happens in the other one, also after a cut link and a lost
 * stream.
 */
import { assert, layer } from "@effect/vitest"
import { Context, Deferred, Effect, Layer } from "effect"
import * as EventStream from "./EventStream.ts"
import { moveToWest, recoverEast } from "./LossAndMove.ts"
import * as People from "./People.ts"
import { cut, heal, metric, runnerOf, twoDatacenters } from "./TwoDatacenters.ts"

const { at, soon, until } = People

const startMillis = 200_000

const ids = (statuses: ReadonlyArray<People.Status>) => statuses.map((status) => status.id)

/** Returns a status as it appears in somebody's home timeline. */
const inHome = (reader: People.Person, id: string) =>
  Effect.flatMap(at(reader).home, (home) => {
    const found = home.find((status) => status.id === id)
    return found === undefined ? Effect.fail(new Error(`it shows ${ids(home).join(", ")}`)) : Effect.succeed(found)
  })

const seen = (reader: People.Person, id: string, holds: (status: People.Status) => boolean = () => true) =>
  until(`${reader.name} sees ${id} at home`, inHome(reader, id), holds)

const gone = (reader: People.Person, id: string) =>
  until(`${id} is gone from ${reader.name}'s home`, at(reader).home, (home) => !ids(home).includes(id))

const counts = (
  reader: People.Person,
  id: string,
  expected: readonly [likes: number, reposts: number, replies: number]
) =>
  until(
    `${reader.name} sees ${expected.join("/")} likes, reposts, replies of ${id}`,
    at(reader).api<People.Status>(`/statuses/${id}`),
    (status) => String([status.favourites_count, status.reblogs_count, status.replies_count]) === String(expected)
  )

const known = (viewer: People.Person, other: People.Person) =>
  soon(
    `${viewer.name}'s home knows ${other.name}`,
    at(viewer).api<{ readonly id: string }>(`/accounts/lookup?acct=${other.name}`)
  )

class Both extends Context.Service<Both, Effect.Success<ReturnType<typeof twoDatacenters>>>()("test/TwoDatacenters") {}

layer(Layer.effect(Both, twoDatacenters()), { excludeTestServices: true, timeout: startMillis })(
  "two datacenters",
  (it) => {
    it.effect(
      "show each other's posts, edits, deletions, counters and notifications, and agree after a cut link and a lost stream",
      () =>
        Effect.scoped(Effect.gen(function*() {
          const datacenters = yield* Both
          const [east, west] = [datacenters.datacenter("east"), datacenters.datacenter("west")]
          const ann = yield* soon("sign-up in the east", People.signUp(east.frontsUrl, "ann"))
          const bob = yield* soon("sign-up in the west", People.signUp(west.frontsUrl, "bob"))
          yield* known(bob, ann)
          yield* known(ann, bob)

          // A follow reaches the other datacenter and causes a notification there.
          yield* at(bob).follow(ann.id)
          yield* until(
            "ann is notified of the follow",
            at(ann).notifications,
            (list) => list.some((notification) => notification.type === "follow" && notification.account.id === bob.id)
          )
          yield* until(
            "ann has a follower",
            at(ann).api<{ readonly followers_count: number }>(`/accounts/${ann.id}`),
            (account) => account.followers_count === 1
          )

          // A post arrives with its content. A reply, a like and a repost from the other side count in both
          // datacenters.
          const first = yield* at(ann).post("hello @bob, over the ocean")
          const shown = yield* seen(bob, first.id)
          assert.include(shown.content, "over the ocean")
          assert.strictEqual(shown.account.username, "ann")
          yield* until(
            "bob is notified of the mention",
            at(bob).notifications,
            (list) => list.some((notification) => notification.type === "mention")
          )
          const liked = yield* at(bob).like(first.id)
          assert.include(liked.content, "over the ocean")
          yield* at(bob).repost(first.id)
          const reply = yield* at(bob).post("@ann good morning", { in_reply_to_id: first.id })
          for (const reader of [ann, bob]) yield* counts(reader, first.id, [1, 1, 1])
          yield* until(
            "ann is notified of the like, repost and reply",
            at(ann).notifications,
            (list) =>
              ["favourite", "reblog", "mention"].every((type) =>
                list.some((notification) => notification.type === type)
              )
          )

          // An edit and a deletion.
          yield* at(ann).edit(first.id, "hello @bob, edited")
          yield* seen(bob, first.id, (status) => status.content.includes("edited"))
          const second = yield* at(ann).post("not for long")
          yield* seen(bob, second.id)
          yield* at(ann).remove(second.id)
          yield* gone(bob, second.id)
          assert.strictEqual((yield* at(bob).status(second.id)).status, 404)

          // While the link is cut, both sides continue. They agree after it is restored. Pages leave out posts that
          // were announced but whose content never arrived, and do not wait for them.
          const announced = metric(runnerOf(west), 'rookery_gossip_applied_total{datacenter="east"}')
          const count = yield* announced
          const unread = yield* at(ann).post("announced, not read")
          yield* until("the west has the announcement", announced, (facts) => facts > count)
          yield* cut(datacenters)
          const page = yield* at(bob).home
          assert.include(ids(page), first.id)
          assert.notInclude(ids(page), unread.id)
          const third = yield* at(ann).post("while cut off")
          yield* at(ann).remove(first.id)
          yield* at(ann).like(reply.id)
          const westPost = yield* at(bob).post("nobody in the east hears this yet")
          assert.notInclude(ids(yield* at(bob).home), third.id)
          const rendered = Effect.tryPromise(async () => (await fetch(`${west.frontsUrl}/tags/crow`)).text())
          yield* until("the web app says so", rendered, (html) => html.includes("Something may be missing"))
          yield* heal(datacenters)
          assert.include((yield* seen(bob, third.id)).content, "while cut off")
          assert.include((yield* seen(bob, unread.id)).content, "announced, not read")
          yield* gone(bob, first.id)
          yield* counts(bob, reply.id, [1, 0, 0])
          yield* soon(
            "the east knows bob's post",
            Effect.flatMap(
              at(ann).status(westPost.id),
              ({ status }) => status === 200 ? Effect.void : Effect.fail(new Error(`${status}`))
            )
          )

          // A post is announced while its content is unavailable. An open stream continues, and delivers the post when
          // the content is available.
          const received = yield* listen(bob)
          yield* Effect.sync(() => datacenters.network.cut("west", "east", true))
          const counted = yield* announced
          const owed = yield* at(ann).post("announced, and owed")
          yield* until("the west has the announcement", announced, (facts) => facts > counted)
          const near = yield* at(bob).post("from the same datacenter")
          yield* until("bob's stream continues", Effect.sync(() => received), (list) => list.includes(near.id))
          assert.notInclude(received, owed.id)
          yield* heal(datacenters)
          yield* until(
            "bob's stream delivers the delayed post",
            Effect.sync(() => received),
            (list) => list.includes(owed.id)
          )
          assert.lengthOf(received.filter((id) => id === owed.id), 1)

          // A stream is lost together with unread messages.
          const repaired = metric(runnerOf(west), 'rookery_gossip_repaired_total{datacenter="east",kind="posts"}')
          const sentChanges = metric(runnerOf(east), 'rookery_gossip_shipped_total{to="all"}')
          yield* west.stopNats
          const before = yield* sentChanges
          const lost = yield* at(ann).post("lost on the way")
          yield* at(ann).remove(third.id)
          yield* until("the east's stream has both", sentChanges, (facts) => facts >= before + 2)
          yield* east.stopNats
          yield* east.wipeNats
          yield* east.startNats
          yield* west.startNats
          assert.include((yield* seen(bob, lost.id)).content, "lost on the way")
          yield* gone(bob, third.id)
          assert.isAbove(yield* repaired, 0)

          // With a second reader there, the contents of her posts are fetched in advance. A cut link right after a post
          // does not matter then.
          const cid = yield* soon("sign-up of a second reader", People.signUp(west.frontsUrl, "cid"))
          yield* at(cid).follow(ann.id)
          const ahead = metric(runnerOf(west), "rookery_remote_content_prefetches_total")
          const popular = yield* soon(
            "a post is fetched ahead",
            Effect.gen(function*() {
              const fetched = yield* ahead
              const made = yield* at(ann).post("read by many")
              yield* until("its content is fetched", ahead, (now) => now > fetched, 5)
              return made
            }),
            100
          )
          yield* cut(datacenters)
          assert.include((yield* seen(bob, popular.id)).content, "read by many")
          yield* heal(datacenters)

          // The east does not store who follows whom in the west, and asks for it.
          yield* at(cid).follow(bob.id)
          yield* known(ann, cid)
          yield* at(ann).follow(cid.id)
          const familiar = at(ann).api<ReadonlyArray<{ readonly accounts: ReadonlyArray<{ readonly id: string }> }>>(
            `/accounts/familiar_followers?id=${bob.id}`
          )
          yield* until("ann sees that cid follows bob", familiar, ([row]) => row?.accounts[0]?.id === cid.id)
        })),
      startMillis
    )

    it.effect(
      "let an account move from one to the other",
      () => Effect.flatMap(Both, ({ datacenter }) => moveToWest(datacenter("east"), datacenter("west"))),
      startMillis
    )

    it.effect(
      "work together again after one is lost and comes back from a backup",
      () => Effect.flatMap(Both, ({ datacenter }) => recoverEast(datacenter("east"), datacenter("west"))),
      startMillis
    )
  }
)

/** Returns the ids that the reader's resumable stream delivers from now on, until the scope ends. */
const listen = (reader: People.Person) =>
  Effect.gen(function*() {
    const received: Array<string> = []
    const opened = yield* Deferred.make<void>()
    const abort = new AbortController()
    yield* Effect.addFinalizer(() => Effect.sync(() => abort.abort()))
    const reading = EventStream.read(reader.frontsUrl, {
      token: reader.token,
      cursor: undefined,
      signal: abort.signal,
      onOpen: () => Deferred.doneUnsafe(opened, Effect.void),
      take: ({ data, event }) => void (event === "update" && received.push((JSON.parse(data) as People.Status).id))
    })
    reading.catch(() => {})
    yield* Deferred.await(opened)
    return received
  })
