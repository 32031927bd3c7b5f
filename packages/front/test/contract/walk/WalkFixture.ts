/** The people of the contract test, and functions that create records for the answers. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Scopes from "../../../src/features/auth/Scopes.ts"
import { type Call, type Client, eventually, type Someone } from "../../fixtures/FrontFixture.ts"

/** A caller. Anonymous callers have no token. */
export interface Caller {
  readonly name: string
  readonly token: string | undefined
}

/** A caller with an account. */
export interface Person extends Caller, Someone {
  readonly token: string
  readonly username: string
}

export interface WalkFixture {
  readonly client: Client
  readonly sql: SqlClient.SqlClient
  readonly author: Person
  /** A program's own registration and token. */
  readonly program: { readonly clientId: string; readonly secret: string; readonly token: string }
  /** Likes, follows and writes to the callers. They all follow each other. */
  readonly fan: Person
  /** A public post of the author with a tag, which the fan has liked and reposted. */
  readonly post: string
  readonly people: ReadonlyArray<Person>
}

const scopes = Scopes.all.join(" ")

let made = 0

/** Signs up a new person without any relations. */
export const newcomer = (client: Client, name = "newcomer") =>
  Effect.suspend(() => {
    const username = `${name}_${made++}`
    return Effect.map(client.signUpWith(username, scopes), (someone): Person => ({ name, username, ...someone }))
  })

/** Returns the token of a new person whose address is not confirmed. */
export const unconfirmed = ({ client, sql }: WalkFixture) =>
  Effect.flatMap(
    newcomer(client),
    ({ id, token }) =>
      Effect.as(Effect.orDie(sql`UPDATE sign_ups SET confirmed = false WHERE account = ${BigInt(id)}`), { token })
  )

export const act = (fixture: WalkFixture, by: Person, path: string, call: Call = {}) =>
  fixture.client.ok("POST", path, { token: by.token, ...call })

const follow = (client: Client, by: Person, other: Person) =>
  client.ok("POST", `/api/v1/accounts/${other.id}/follow`, { token: by.token })

/** Makes an author, a follower, a stranger, and a fan of all three. */
export const make = (client: Client) =>
  Effect.gen(function*() {
    const { client_id: clientId, client_secret: secret } = yield* client.register(scopes)
    const author = yield* newcomer(client, "author")
    const follower = yield* newcomer(client, "follower")
    const stranger = yield* newcomer(client, "stranger")
    const fan = yield* newcomer(client, "fan")
    const people = [author, follower, stranger]
    yield* follow(client, follower, author)
    for (const person of people) {
      yield* follow(client, person, fan)
      yield* follow(client, fan, person)
    }
    const { id: post } = yield* client.post(author, "a #walk through https://example.org", { language: "en" })
    for (const verb of ["favourite", "reblog"]) {
      yield* client.ok("POST", `/api/v1/statuses/${post}/${verb}`, { token: fan.token })
    }
    const fixture: WalkFixture = {
      client,
      sql: yield* SqlClient.SqlClient,
      author,
      program: { clientId, secret, token: yield* client.appToken(scopes) },
      fan,
      post,
      people
    }
    return fixture
  })

/** Publishes a post of the caller. */
export const own = (fixture: WalkFixture, me: Person, more: object = {}) =>
  Effect.map(fixture.client.post(me, `mine, ${me.name}`, more), ({ id }): string => id)

/** Waits until a list has a matching item, and returns its id. */
const firstOf = (
  fixture: WalkFixture,
  me: Person,
  path: string,
  isIt: (item: { readonly id: string }) => boolean = () => true
) =>
  Effect.map(
    eventually(
      fixture.client.ok("GET", path, { token: me.token }),
      (list: ReadonlyArray<{ readonly id: string }>) => list.some(isIt)
    ),
    (list) => list.find(isIt)!
  )

const namedBy = (fixture: WalkFixture, by: Person, me: Person, visibility: string) =>
  fixture.client.post(by, `@${me.username} look`, { visibility })

/** Returns a notification of the caller. */
export const notified = (fixture: WalkFixture, me: Person) =>
  Effect.gen(function*() {
    yield* namedBy(fixture, fixture.fan, me, "public")
    const { id } = yield* firstOf(fixture, me, "/api/v1/notifications?types[]=mention")
    return id
  })

/** Returns the key of a group of notifications of the caller. */
export const group = (fixture: WalkFixture, me: Person) =>
  Effect.gen(function*() {
    yield* notified(fixture, me)
    const { notification_groups: groups } = yield* fixture.client.ok("GET", "/api/v2/notifications", {
      token: me.token
    })
    return groups[0].group_key as string
  })

/** Returns a conversation of the caller with the fan. */
export const conversation = (fixture: WalkFixture, me: Person) =>
  Effect.gen(function*() {
    // An earlier operation may have left a policy that holds the message.
    yield* fixture.client.ok("PATCH", "/api/v2/notifications/policy", {
      token: me.token,
      json: { for_not_following: "accept" }
    })
    yield* namedBy(fixture, fixture.fan, me, "direct")
    return (yield* firstOf(fixture, me, "/api/v1/conversations")).id
  })

/** Returns a notification request: a newcomer wrote to the caller, and the caller's policy holds it back. */
export const heldBack = (fixture: WalkFixture, me: Person) =>
  Effect.gen(function*() {
    yield* fixture.client.ok("PATCH", "/api/v2/notifications/policy", {
      token: me.token,
      json: { for_not_following: "filter" }
    })
    yield* namedBy(fixture, yield* newcomer(fixture.client), me, "public")
    return (yield* firstOf(fixture, me, "/api/v1/notifications/requests")).id
  })

/** Returns the id of a person who asks to follow the caller. */
export const requested = (fixture: WalkFixture, me: Person) =>
  Effect.gen(function*() {
    yield* fixture.client.ok("PATCH", "/api/v1/accounts/update_credentials", {
      token: me.token,
      json: { locked: true }
    })
    const asking = yield* newcomer(fixture.client)
    yield* follow(fixture.client, asking, me)
    yield* firstOf(fixture, me, "/api/v1/follow_requests", ({ id }) => id === asking.id)
    return asking.id
  })
