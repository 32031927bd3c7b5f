/**
 * Ann's locked account moves from east to west. She has relations in all three datacenters. The move is interrupted at
 * each kind of request.
 */
import { assert, layer } from "@effect/vitest"
import { askWithLongTimeout } from "@rookery/datacenters/links/DatacenterCalls"
import * as MoveRequests from "@rookery/datacenters/messages/requests/MoveRequests"
import * as OwnData from "@rookery/datacenters/moves/OwnData"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { ListStore } from "@rookery/store/lists/ListStore"
import { notificationKind } from "@rookery/store/notifications/NotificationWrites"
import { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import * as Keyring from "@rookery/store/secrets/Keyring"
import * as Rotation from "@rookery/store/secrets/Rotation"
import * as Secrets from "@rookery/store/secrets/Secrets"
import { Context, Effect, Layer, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"
import type { Datacenter } from "./inProcess/Deployment.ts"
import { losingAnswers, move } from "./inProcess/Moving.ts"
import {
  agreed,
  named,
  person,
  postAt,
  query,
  rejoin,
  serveUsernames,
  signUp,
  threeDatacenters
} from "./inProcess/People.ts"
import { until } from "./People.ts"

type Person = ReturnType<typeof person>

const keyringOf = ({ name }: Datacenter) => Keyring.make(Redacted.make(name))

const addList = (owner: Person, member: Person) =>
  owner.at.run(Effect.gen(function*() {
    const lists = yield* ListStore
    const list = yield* lists.create(owner.id, { title: "Friends", repliesPolicy: "list", exclusive: false })
    yield* lists.addMembers(owner.id, list!.id, [member.id])
  }))

const listed = ({ at, id }: Person) =>
  query(at, `SELECT title, account FROM lists l LEFT JOIN list_members ON list = l.id WHERE l.owner = ${id}`)

const accept = { _tag: "Answer", accepted: true } as const
/** Each needs more than one request. */
const longNote = "é".repeat(40_000)
const manyRows = MoveRequests.pageMax + 5

const beforeMove = Effect.gen(function*() {
  const all = yield* threeDatacenters(inject("postgresUrl"), 15_000)
  const { deployment, east, south } = all
  const former = yield* signUp(east, "Ann")
  const circles = yield* Effect.forEach(deployment.all, (at) => {
    const one = (role: string) => signUp(at, `${role}_${at.name}`)
    return Effect.all({
      friend: one("friend"),
      waiting: one("waiting"),
      blocked: one("blocked"),
      blocker: one("blocker")
    })
  })
  for (const locked of [former, ...circles.flatMap(({ friend, waiting }) => [friend, waiting])]) {
    yield* locked.update({ locked: true, note: "about me" })
  }
  const oldPost = yield* former.post("from the east")
  yield* agreed(deployment)
  for (const { blocked, blocker, friend, waiting } of circles) {
    yield* Effect.all([friend.follow(former), former.follow(friend), waiting.follow(former), former.follow(waiting)])
    yield* Effect.all([
      former.block(blocked),
      former.mute(blocked),
      blocker.block(former),
      blocker.mute(former),
      addList(friend, former)
    ])
  }
  yield* agreed(deployment)
  for (const { friend } of circles) yield* Effect.all([former.change(friend, accept), friend.change(former, accept)])
  yield* agreed(deployment)
  const { friend } = circles[south.number]!
  yield* addList(former, friend)
  yield* query(east, `INSERT INTO write_keys VALUES (${former.id}, 'x:1:soup', ${oldPost})`)
  yield* east.run(Effect.flatMap(SavedPostStore, (saved) => saved.setBookmark(former.id, oldPost, true)))
  for (const at of [east, south]) {
    yield* query(
      at,
      `UPDATE follows SET reblogs = false, languages = '{de}' WHERE ${friend.id} IN (follower, followee)`
    )
  }
  for (const [at, one, other] of [[east, former, friend], [south, friend, former]] as const) {
    yield* query(at, `INSERT INTO account_notes VALUES (${one.id}, ${other.id}, '${longNote}')`)
    yield* query(at, `INSERT INTO endorsements VALUES (${one.id}, ${other.id}, 0, 0)`)
    yield* query(at, `INSERT INTO dismissed_suggestions VALUES (${one.id}, ${other.id}, 0)`)
  }
  const rows = {
    followed_tags: `, 'tag' || generate_series(1, ${manyRows})`,
    featured_tags: ", 'birds'",
    filters: ", 1, '[]'",
    conversation_mutes: ", 1",
    announcement_dismissals: ", 1",
    acknowledgements: ", 1",
    for_you_controls: ", 20, '{de}'",
    for_you_less: ", 1, 2, '{birds}'",
    mail_choices: ", false, true, false, 'off', 'de'",
    notification_policies: "",
    markers: ", 0, 5",
    group_markers: ", 1, 5",
    safety_modes: ", now()",
    presence_hidden: "",
    presence_shown: ""
  }
  yield* query(
    east,
    `INSERT INTO notification_requests (account, from_account, accepted) VALUES (${former.id}, ${friend.id}, true)`
  )
  yield* query(east, `INSERT INTO left_chats (account, people) VALUES (${former.id}, '{1,2}')`)
  for (const [table, values] of Object.entries(rows)) {
    yield* query(east, `INSERT INTO ${table} SELECT ${former.id} ${values}`)
  }
  yield* query(
    east,
    `INSERT INTO login_methods (account, kind, secret, handle, counter)
     VALUES (${former.id}, 'totp', 'app', NULL, 7), (${former.id}, 'passkey', 'key', 'of ann', 3)`
  )
  for (const at of [east, all.west]) {
    yield* at.run(Effect.flatMap(SqlClient.SqlClient, (sql) => {
      Secrets.attach(sql, keyringOf(at))
      return Effect.andThen(Rotation.activate(sql, keyringOf(at).current!.id), Rotation.convert)
    }))
  }
  for (const circle of circles) {
    yield* until("the home timeline is in memory", circle.friend.home, (home) => home.includes(String(oldPost)))
  }
  return { ...all, former, circles, oldPost }
})

const story = Effect.gen(function*() {
  const before = yield* beforeMove
  const { deployment, east, south, west } = before
  const lostAnswers = new Set<string>()
  const isFirst = (kind: string) => lostAnswers.size < lostAnswers.add(kind).size
  const signUps: Array<unknown> = []
  yield* move(east, "ann", west, "ann_east", losingAnswers(east.running()!.replication.links, isFirst)).pipe(
    Effect.tapError(() => Effect.map(Effect.orDie(Effect.flip(signUp(south, "ann"))), (taken) => signUps.push(taken))),
    Effect.retry({ while: () => signUps.length === lostAnswers.size })
  )
  yield* agreed(deployment)
  return { ...before, lostAnswers, signUps, ann: person(west, (yield* named(west, "ann"))!) }
})

class Story extends Context.Service<Story, Effect.Success<typeof story>>()("test/MoveStory") {}

layer(Layer.effect(Story, story), { excludeTestServices: true, timeout: 200_000 })("an account that moves", (it) => {
  it.effect(
    "needs its second factors in both places, each under its own key, and its passkey finds only the new account",
    Effect.fnUntraced(function*() {
      const { ann, former } = yield* Story
      const methods = ({ at, id }: Person) =>
        query(at, `SELECT secret, counter::int, handle FROM login_methods WHERE account = ${id} ORDER BY kind DESC`)
      const app = ({ at }: Person) => ({
        secret: Keyring.encrypt(keyringOf(at).current!, "login_methods.secret", "app"),
        counter: 7,
        handle: null
      })
      assert.deepEqual(yield* methods(ann), [app(ann), { secret: "key", counter: 3, handle: "of ann" }])
      assert.deepEqual(yield* methods(former), [app(former), { secret: "key", counter: 3, handle: null }])
    })
  )

  it.effect(
    "keeps its name through every interruption, and arrives once",
    Effect.fnUntraced(function*() {
      const { ann, deployment, east, lostAnswers, signUps, west } = yield* Story
      assert.includeMembers(
        [...lostAnswers],
        ["move-create", "move-data", "move-follow", "move-open", "move-switch-followers"]
      )
      assert.deepEqual([...new Set(signUps)], ["username"])
      assert.isUndefined(yield* move(east, "ann", west))
      for (const at of deployment.all) {
        assert.deepInclude(yield* named(at, "ann"), {
          id: ann.id,
          username: "Ann",
          note: "about me",
          locked: true,
          disabledAt: null,
          remote: at !== west
        })
      }
      const logIn = Effect.flatMap(AccountStore, (accounts) => accounts.credentials("ann@example.org"))
      assert.deepInclude(yield* west.run(logIn), { id: ann.id, passwordHash: "hash of Ann" })
      assert.isUndefined(yield* east.run(logIn))
    })
  )

  it.effect(
    "leaves its posts with the former account",
    Effect.fnUntraced(function*() {
      const { former, oldPost, south } = yield* Story
      assert.deepInclude(yield* named(south, "ann_east"), {
        id: former.id,
        note: "Moved to @Ann",
        followers: 0,
        following: 0,
        statuses: 1
      })
      assert.deepInclude(yield* postAt(south, oldPost), { author: former.id })
    })
  )

  it.effect(
    "keeps accepted follows without a notification, and leaves requests waiting",
    Effect.fnUntraced(function*() {
      const { ann, circles, former, south, west } = yield* Story
      const post = yield* ann.post("from the west", { visibility: "private" })
      for (const { friend, waiting } of circles) {
        assert.deepInclude(yield* friend.relation(ann), { following: true, followedBy: true })
        assert.deepInclude(yield* waiting.relation(ann), {
          following: false,
          followedBy: false,
          requested: true,
          requestedBy: true
        })
        assert.deepInclude(yield* waiting.relation(former), { requested: false, requestedBy: false })
        assert.deepInclude(yield* named(friend.at, "ann"), { followers: 3, following: 3 })
        assert.isEmpty(
          yield* query(
            friend.at,
            `SELECT FROM notifications WHERE kind = ${notificationKind.follow} AND NOT dismissed AND ${ann.id} IN (account, from_account)`
          )
        )
        yield* until("a follower gets the new post", friend.home, (home) => home.includes(String(post)))
      }
      for (const at of [west, south]) {
        assert.lengthOf(yield* query(at, "SELECT FROM follows WHERE active AND NOT reblogs AND languages = '{de}'"), 1)
      }
    })
  )

  it.effect(
    "keeps its blocks and mutes, and escapes none",
    Effect.fnUntraced(function*() {
      const { ann, circles, former } = yield* Story
      for (const { blocked, blocker } of circles) {
        assert.deepInclude(yield* ann.relation(blocked), { blocking: true, muting: true })
        for (const account of [ann, former]) {
          assert.deepInclude(yield* blocker.relation(account), { blocking: true, muting: true })
        }
      }
    })
  )

  it.effect(
    "takes all private data along, and stays in the lists and notes of others",
    Effect.fnUntraced(function*() {
      const { ann, circles, east, former, oldPost, south, west } = yield* Story
      const count = (at: Datacenter, read: string, { id }: Person) =>
        Effect.map(query(at, `SELECT FROM (${read.replace("$1", String(id))}) r`), (rows) => rows.length)
      for (const [table, { read }] of OwnData.tables) {
        const had = yield* count(east, read, former)
        assert.isAbove(had, 0, `the story has no ${table}`)
        assert.equal(yield* count(west, read, ann), had, table)
      }
      const { friend } = circles[south.number]!
      assert.deepInclude(yield* ann.relation(friend), { note: longNote, endorsed: true })
      assert.deepInclude(yield* friend.relation(ann), { note: longNote, endorsed: true })
      assert.deepInclude(yield* postAt(west, oldPost), { bookmarks: 1 })
      const logged = SqlClient.SqlClient.use((sql) => sql`SELECT FROM cache_changes WHERE key = ${String(oldPost)}`)
      assert.isNotEmpty(yield* west.run(logged), "fronts learn that the post has a bookmark")
      assert.deepEqual(yield* listed(ann), [{ title: "Friends", account: friend.id }])
      for (const circle of circles) {
        assert.deepEqual(yield* listed(circle.friend), [{ title: "Friends", account: ann.id }])
      }
    })
  )

  it.effect(
    "does not begin if a name or address is taken, a group would suffer, or a datacenter is unavailable",
    Effect.fnUntraced(function*() {
      const { deployment, east, west } = yield* Story
      yield* Effect.all([signUp(east, "twin"), signUp(west, "other_twin", "twin@example.org")])
      assert.include(String(yield* Effect.flip(move(east, "twin", west))), "has the e-mail address")
      assert.include(String(yield* Effect.flip(move(east, "friend_east", west, "twin"))), "twin is taken")
      const [club, chair] = yield* Effect.all([signUp(east, "club"), signUp(east, "chair")])
      yield* chair.follow(club)
      yield* query(east, `INSERT INTO groups VALUES (${club.id}, false, 'open')`)
      yield* query(east, `INSERT INTO group_roles VALUES (${club.id}, ${chair.id}, 'owner')`)
      assert.include(String(yield* Effect.flip(move(east, "club", west))), "club is a group")
      assert.include(String(yield* Effect.flip(move(east, "chair", west))), "owns the group club")
      deployment.network.cut("east", "south")
      const whileCut = yield* Effect.flip(move(east, "friend_east", west))
      deployment.network.heal("east", "south")
      assert.deepInclude(whileCut, { datacenter: "south" })
      assert.isEmpty(yield* query(east, "SELECT FROM account_moves WHERE NOT finished"))
    })
  )

  it.effect(
    "lets no datacenter write to an account that is not its own",
    Effect.fnUntraced(function*() {
      const { ann, circles, east, former, south, west } = yield* Story
      const overwrite = (from: Datacenter, { id }: Person) => {
        const request = {
          former: former.id,
          successor: id,
          table: "accounts",
          offset: 0,
          bytes: new Uint8Array(1),
          isLast: false
        }
        return Effect.map(
          Effect.flip(askWithLongTimeout(from.running()!.replication, west.number, MoveRequests.data, request)),
          ({ reason }) => reason
        )
      }
      assert.include(yield* overwrite(south, ann), "does not belong to the datacenter")
      assert.include(yield* overwrite(east, circles[west.number]!.friend), "does not belong to this move")
      assert.include(yield* overwrite(east, ann), "in use already")
    })
  )

  it.effect(
    "can move back",
    Effect.fnUntraced(function*() {
      const { deployment, east, west } = yield* Story
      const { id } = (yield* named(west, "ann"))!
      yield* query(west, `INSERT INTO former_usernames VALUES (DEFAULT, ${id}, 'Annie', 'annie', true)`)
      assert.include(String(yield* Effect.flip(move(west, "ann", east, "annie"))), "annie is taken")
      assert.equal(yield* move(west, "ann", east), "ann_west")
      yield* agreed(deployment)
      yield* until("her former name has moved too", named(east, "annie"), (row) => row?.username === "Ann")
      assert.deepInclude(yield* named(east, "ann"), { remote: false, followers: 3, following: 3 })
    })
  )

  it.effect(
    "stays while a post of it waits for a moderator",
    Effect.fnUntraced(function*() {
      const { east, west } = yield* Story
      const { id } = yield* signUp(east, "patient")
      yield* query(
        east,
        `INSERT INTO scheduled_posts (account, scheduled_at, draft, media, request_key, review)
         VALUES (${id}, now(), '{}', '{}', 'key', 'pending')`
      )
      assert.include(String(yield* Effect.flip(move(east, "patient", west))), "Held posts count too")
      assert.deepInclude(yield* named(east, "patient"), { id, remote: false, disabledAt: null })
    })
  )

  for (const side of ["east", "west"] as const) {
    it.effect(
      `arrives although ${side} is lost on the way`,
      Effect.fnUntraced(function*() {
        const { circles, deployment, east, west, [side]: lost } = yield* Story
        const name = `unlucky_${side}`
        yield* circles[east.number]!.blocker.follow(yield* signUp(east, name))
        const lose = yield* lost.backUp
        yield* serveUsernames(lost)
        yield* Effect.flip(
          move(
            east,
            name,
            west,
            undefined,
            losingAnswers(east.running()!.replication.links, (kind) => kind === "move-data")
          )
        )
        yield* agreed(deployment)
        yield* Effect.all([lose, lost.command(rejoin), lost.start])
        yield* serveUsernames(lost)
        assert.equal(yield* move(east, name, west), `${name}_east`)
        yield* agreed(deployment)
        assert.deepInclude(yield* named(west, name), { remote: false, disabledAt: null, followers: 1 })
      })
    )
  }
})
