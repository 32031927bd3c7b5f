/**
 * Follows two guides of docs/operations/datacenters.md with the real commands: recover a lost datacenter, and move an
 * account.
 */
import { assert } from "@effect/vitest"
import type { LocalDatacenter } from "@rookery/cluster/local/LocalDatacenter"
import { Effect } from "effect"
import { rm } from "node:fs/promises"
import { dirname, join } from "node:path"
import * as Program from "../cluster/Program.ts"
import * as People from "./People.ts"

const { at, call, soon, until } = People

const rookery = (datacenter: LocalDatacenter, args: ReadonlyArray<string>) =>
  Effect.map(Program.run("rookery", args, datacenter.env()!), (ended) => {
    assert.equal(ended.code, 0, ended.output)
    return ended.output
  })

const reads = (reader: People.Person, text: string) =>
  until(`${reader.name} reads "${text}"`, at(reader).home, (home) => home.some(({ content }) => content.includes(text)))

/** Creates an author with an avatar in the east, and a follower in the west. */
const authorAndReader = Effect.fnUntraced(function*(east: LocalDatacenter, west: LocalDatacenter, name: string) {
  const author = yield* soon("sign-up in the east", People.signUp(east.frontsUrl, name))
  const reader = yield* soon("sign-up in the west", People.signUp(west.frontsUrl, `${name}_fan`))
  const avatarPath = new URL((yield* People.setAvatar(author)).avatar).pathname
  yield* soon("the follow", at(reader).follow(author.id))
  yield* until("the east knows the follow", at(author).notifications, (list) => list.length > 0)
  const avatarStatus = Effect.promise(async () => (await fetch(west.frontsUrl + avatarPath)).status)
  return { author, reader, avatarPath, avatarStatus }
})

/** Leaves the datacenter with an empty Postgres, Redis and NATS, and without pictures, runners or fronts. */
const replaceMachines = Effect.fnUntraced(function*(datacenter: LocalDatacenter) {
  yield* datacenter.stop
  yield* datacenter.wipeNats
  for (const folder of ["postgres", "redis", "media"]) {
    yield* Effect.promise(() => rm(join(dirname(datacenter.envFile), folder), { recursive: true }))
  }
  yield* datacenter.start({ runners: 0, fronts: 0 })
})

export const recoverEast = Effect.fnUntraced(function*(east: LocalDatacenter, west: LocalDatacenter) {
  const { author, avatarStatus, reader } = yield* authorAndReader(east, west, "dora")
  const regretted = yield* at(author).post("regretted")
  const file = join(yield* Program.folder, "east.backup")
  yield* rookery(east, ["backup", file])
  yield* at(author).remove(regretted.id)
  const newcomer = yield* People.signUp(east.frontsUrl, "newcomer")
  yield* at(author).post("after the backup")
  yield* reads(reader, "after the backup")
  yield* soon("the west knows the newcomer", at(reader).follow(newcomer.id))
  yield* until("the west knows the deletion", at(reader).status(regretted.id), ({ status }) => status === 404)

  yield* replaceMachines(east)
  assert.include(yield* rookery(east, ["restore", file]), "rookery datacenters rejoin")
  assert.include((yield* Effect.flip(east.cluster()!.startRunner())).message, "rookery datacenters rejoin")
  const output = yield* rookery(east, ["datacenters", "rejoin"])
  assert.include(output, "newcomer is newer than the backup")
  assert.include(output, "posts: 1 recovered, 0 lost, 1 deleted again")
  yield* east.cluster()!.startRunner()
  yield* east.cluster()!.startFront()

  assert.equal((yield* at(author).status(regretted.id)).status, 404)
  yield* reads(author, "after the backup")
  yield* until("the avatar is back", avatarStatus, (status) => status === 200)
  yield* at(author).post("from new machines")
  yield* reads(reader, "from new machines")
})

const logIn = Effect.fnUntraced(function*(frontsUrl: string, username: string) {
  const scope = "read write"
  const app = yield* call(`${frontsUrl}/api/v1/apps`, {
    body: { client_name: "test", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
  })
  const { client_id, client_secret } = app.json as Record<string, string>
  const { password } = People.registration(username, "mail")
  const { json } = yield* call(`${frontsUrl}/oauth/token`, {
    body: { grant_type: "password", client_id, client_secret, username, password, scope }
  })
  return (json as { readonly access_token: string }).access_token
})

export const moveToWest = Effect.fnUntraced(function*(east: LocalDatacenter, west: LocalDatacenter) {
  const { author, avatarPath, avatarStatus, reader } = yield* authorAndReader(east, west, "mia")
  const earlier = yield* at(author).post("before the move")
  yield* reads(reader, "before the move")
  assert.include(yield* rookery(east, ["datacenters", "move", "mia", "west"]), "mia has moved to west")
  yield* until(
    "her token has ended",
    call(`${east.frontsUrl}/api/v1/timelines/home`, { token: author.token }),
    ({ status }) => status === 401
  )

  const { avatar } = yield* at(reader).api<{ avatar: string }>("/accounts/lookup?acct=mia")
  assert.include(avatar, avatarPath)
  assert.equal(yield* avatarStatus, 200)
  const token = yield* logIn(west.frontsUrl, "mia")
  assert.match(token, /^1\./)
  yield* at({ ...author, token }).post("after the move")
  yield* reads(reader, "after the move")
  yield* at({ ...author, token: yield* logIn(east.frontsUrl, "mia_east") }).remove(earlier.id)
})
