/** A private group among people whose processes or datacenters may have different versions. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import * as EventStream from "../datacenters/EventStream.ts"
import { at, type Person, soon, type Status, until } from "../datacenters/People.ts"

type Caller = Pick<Person, "frontsUrl" | "token">

/** Every text of the group has this word, and no request of the outsider. */
const secret = "xyzzyplugh"

const accountOf = (one: Caller) =>
  at(one).api<{ readonly id: string; readonly username: string }>("/accounts/verify_credentials")

const textAt = ({ frontsUrl, token }: Caller, path: string) =>
  Effect.promise(async () => (await fetch(frontsUrl + path, { headers: { authorization: `Bearer ${token}` } })).text())

/** Makes a private group at a front that knows groups, and invites the others. */
export const make = Effect.fnUntraced(function*(owner: Caller, username: string, ...invited: ReadonlyArray<Caller>) {
  const { id } = yield* at(owner).api<{ id: string }>("/../x/groups", { body: { username, visibility: "private" } })
  for (const one of invited) {
    const body = { account_id: (yield* accountOf(one)).id }
    yield* soon("the invitation", at(owner).api(`/../x/groups/${id}/invitations`, { body }))
  }
  return { id, username }
})

/** Accepts the invitation, and waits until the caller's datacenter knows the membership. */
export const join = Effect.fnUntraced(function*(group: { readonly id: string }, invited: Caller) {
  yield* soon("the group is known", at(invited).follow(group.id))
  const path = `/accounts/relationships?id[]=${group.id}`
  const relations = at(invited).api<ReadonlyArray<{ readonly following: boolean }>>(path)
  yield* until("the membership", relations, ([relation]) => relation!.following)
})

/** Waits until a member finds these posts in the group. */
export const shows = (group: { readonly id: string }, member: Caller, posts: ReadonlyArray<string>) =>
  until(
    "the posts",
    at(member).api<ReadonlyArray<Status>>(`/accounts/${group.id}/statuses`),
    (all) => posts.every((id) => all.some((one) => one.id === id))
  )

/**
 * Each writer posts to the group, and then edits the post through `editsAt`. The outsider follows them all and is
 * mentioned, and must find no word of it. Returns the ids of the posts.
 */
export const staysPrivate = Effect.fnUntraced(function*(
  group: { readonly id: string; readonly username: string },
  writers: ReadonlyArray<Caller & { readonly editsAt?: string }>,
  outsider: Caller
) {
  const authors = yield* Effect.forEach(writers, accountOf)
  for (const { id } of authors) {
    yield* soon("the follow", at(outsider).api(`/accounts/${id}/follow`, { body: { notify: true } }))
  }
  const streams = yield* Effect.forEach(
    ["user", "public"],
    (name) => EventStream.listen(outsider, `/api/v1/streaming/${name}`)
  )
  const text = `@${group.username} homework ${secret} #homework @${(yield* accountOf(outsider)).username}`
  const posts: Array<string> = []
  for (const writer of writers) {
    const { id } = yield* at(writer).post(text, { visibility: "public" })
    posts.push(id)
    // What the outsider would get of the post arrives before this one.
    const open = yield* at(writer).post("Open #homework")
    yield* until("the open post", at(outsider).home, (all) => all.some((one) => one.id === open.id))
    assert.strictEqual((yield* at(outsider).status(id)).status, 404)
    yield* at({ ...writer, frontsUrl: writer.editsAt ?? writer.frontsUrl }).edit(id, `${text}!`)
  }
  const last = yield* at(writers[0]!).post("The end")
  for (const stream of streams) {
    yield* until("the last event", stream, (all) => all.some(({ data }) => data.includes(last.id)))
    assert.notInclude(JSON.stringify(yield* stream), secret)
  }
  const paths = [
    ...["home", "public", "tag/homework"].map((name) => `/api/v1/timelines/${name}`),
    ...["notifications", "conversations", "trends/statuses"].map((name) => `/api/v1/${name}`),
    "/api/v2/search?q=homework",
    "/api/x/timelines/for-you",
    ...[group, ...authors].flatMap(({ id, username }) => [`/api/v1/accounts/${id}/statuses`, `/@${username}.rss`]),
    ...posts.flatMap((id) => ["", "/context", "/history", "/source"].map((end) => `/api/v1/statuses/${id}${end}`)),
    ...posts.map((id, i) => `/@${authors[i]!.username}/${id}`)
  ]
  for (const path of paths) assert.notInclude(yield* textAt(outsider, path), secret, path)
  return posts
}, Effect.scoped)
