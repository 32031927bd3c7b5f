/** Runs a datacenter of the previous release beside one of the current code, as during an upgrade. */
import { assert, describe, it } from "@effect/vitest"
import * as LocalDatacenters from "@rookery/cluster/local/LocalDatacenters"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { longestEmoji } from "@rookery/testkit/AwkwardText"
import { Effect } from "effect"
import { join } from "node:path"
import * as PreviousVersion from "../cluster/PreviousVersion.ts"
import * as Program from "../cluster/Program.ts"
import { preparePostgres } from "../cluster/Templates.ts"
import { at, call, type Person, signUp, soon, type Status, until } from "../datacenters/People.ts"
import * as PrivateGroups from "./PrivateGroups.ts"
import * as QuotesAndLinks from "./QuotesAndLinks.ts"
import { previous } from "./Releases.ts"

const env = { RATE_LIMITS: "off", REQUEST_WAIT_MILLIS_MAX: "0", WEB_APP: "false", POST_TEXT_MAX: "2000" }

const seesAtHome = (reader: Person, id: string) =>
  until(`${reader.name} sees the post`, at(reader).home, (posts) => posts.some((post) => post.id === id))

/** Uses each kind of change and request once. */
const follows = Effect.fnUntraced(function*(reader: Person, author: Person) {
  yield* soon("the author is known", at(reader).follow(author.id))
  const draft = { poll: { options: ["yes", "no"], expires_in: 600 } }
  const { id, poll } = yield* at(author).api<Status & { poll: { id: string } }>("/statuses", {
    body: { status: "Tea? #茶", ...draft }
  })
  yield* seesAtHome(reader, id)
  const search = call(`${reader.frontsUrl}/api/v2/search?q=tea`, { token: reader.token })
  const { isPartial } = yield* until(
    "search finds it",
    search,
    ({ json }) => (json as { statuses: Array<Status> }).statuses.some((post) => post.id === id)
  )
  assert.isFalse(isPartial)
  yield* soon("the vote counts", at(reader).api(`/polls/${poll.id}/votes`, { body: { choices: [0] } }))
  yield* at(reader).like(id)
  yield* until("the like arrives", at(author).notifications, (all) => all.some(({ type }) => type === "favourite"))
  yield* at(author).edit(id, "Coffee?")
  yield* until(
    "the edit arrives",
    at(reader).api<ReadonlyArray<Status>>(`/statuses/${id}/history`),
    ({ length }) => length === 2
  )
  const forwarded = yield* call(`${reader.frontsUrl}/api/v1/accounts/verify_credentials`, { token: author.token })
  assert.include(forwarded.json, { id: author.id })
  yield* at(author).remove(id)
  yield* until("the deletion arrives", at(reader).status(id), ({ status }) => status === 404)
})

/** The longest texts arrive whole. */
const readsLongTexts = Effect.fnUntraced(function*(reader: Person, author: Person) {
  yield* at(author).api("/accounts/update_credentials", { method: "PATCH", body: { note: longestEmoji.repeat(500) } })
  yield* until(
    "the profile arrives",
    at(reader).api<{ note: string }>(`/accounts/${author.id}`),
    ({ note }) => note.includes(longestEmoji.repeat(500))
  )
  yield* seesAtHome(reader, (yield* at(author).post(longestEmoji.repeat(2_000))).id)

  const app = { client_name: longestEmoji.repeat(30), redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: "read" }
  const { client_id } = (yield* call(`${author.frontsUrl}/api/v1/apps`, { body: app })).json as { client_id: string }
  const query = new URLSearchParams({ client_id, redirect_uri: app.redirect_uris, response_type: "code" })
  const page = yield* Effect.promise(async () =>
    (await fetch(`${reader.frontsUrl}/oauth/authorize?${query.toString()}`)).text()
  )
  // The page leaves out invisible characters, such as the joiners of emoji.
  assert.include(page, app.client_name.replaceAll(/\p{Default_Ignorable_Code_Point}/gu, ""))
})

/** Both post to a private group of `owner`, and read it. Somebody in the datacenter of `member` finds nothing of it. */
const shareGroup = Effect.fnUntraced(function*(owner: Person, member: Person) {
  const group = yield* PrivateGroups.make(owner, `class_of_${owner.name}`, member)
  yield* PrivateGroups.join(group, member)
  const outsider = yield* signUp(member.frontsUrl, `near_${member.name}`)
  const posts = yield* PrivateGroups.staysPrivate(group, [owner, member], outsider)
  for (const reader of [owner, member]) yield* PrivateGroups.shows(group, reader, posts)
})

describe(`a datacenter of ${previous.version}`, () => {
  const { commit, level } = previous
  it.live("and a current one work together", ({ skip }) =>
    Effect.gen(function*() {
      skip(
        !(yield* PreviousVersion.hasCommit(commit)),
        `NOT tested: git does not have commit ${commit}. Use a full clone`
      )
      const checkout = yield* PreviousVersion.programsOf(previous)
      const lines: Array<string> = []
      yield* Effect.addFinalizer((exit) => Effect.sync(() => exit._tag === "Failure" && console.log(lines.join("\n"))))
      const folder = yield* Program.folder
      yield* preparePostgres(join(folder, "current", "postgres"))
      const { datacenter, datacenters } = yield* LocalDatacenters.make({
        folder,
        datacenters: ["current", "released"],
        checkoutOf: (name) => name === "released" ? checkout : undefined,
        postgresSettings: UNSAFE_BUT_FAST,
        env: { ...env, ...QuotesAndLinks.env },
        onLine: (name, member, line) => lines.push(`${name} ${member}: ${line}`)
      })
      yield* Effect.forEach(datacenters, ({ start }) => start(), { concurrency: 2 })
      const ann = yield* soon("ann signs up", signUp(datacenter("current").frontsUrl, "ann"))
      const bob = yield* soon("bob signs up", signUp(datacenter("released").frontsUrl, "bob"))

      yield* Effect.all([follows(ann, bob), follows(bob, ann)], { concurrency: 2 })
      yield* readsLongTexts(bob, ann)
      yield* Effect.all([shareGroup(ann, bob), shareGroup(bob, ann)], { concurrency: 2 })
      const site = yield* QuotesAndLinks.site
      const exchanges = [QuotesAndLinks.exchange(site, ann, bob), QuotesAndLinks.exchange(site, bob, ann)]
      yield* Effect.all(exchanges, { concurrency: 2 })

      const status = yield* Program.run("rookery", ["datacenters", "status"], datacenter("current").env())
      assert.include(status.output, `feature level: ${FeatureLevels.describe(level)}`)

      for (const { opsUrl } of datacenters.flatMap(({ cluster }) => cluster()!.members())) {
        const metrics = yield* Effect.promise(async () => (await fetch(`${opsUrl}/metrics`)).text())
        assert.include(metrics, "rookery_link_up")
        assert.notMatch(metrics, /^rookery_gossip_refused_total\S* [1-9]/m)
      }
    }), 240_000)
})
