/** Upgrades a site from the previous release one cell at a time, while people use it, and then adds a cell. */
import { assert, it } from "@effect/vitest"
import * as LocalDatacenters from "@rookery/cluster/local/LocalDatacenters"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { Effect, Fiber } from "effect"
import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { programsOf } from "../cluster/PreviousVersion.ts"
import * as Program from "../cluster/Program.ts"
import * as PrivateGroups from "../releases/PrivateGroups.ts"
import { previous } from "../releases/Releases.ts"
import { at, createAccount, program, soon, until } from "./People.ts"

const env = { RATE_LIMITS: "off", REQUEST_WAIT_MILLIS_MAX: "0", WEB_APP: "false" }
const todaysProgram = process.env["ROOKERY_PROGRAM"] ?? join(import.meta.dirname, "../../cluster/src/rookery.ts")

/** Makes the processes that start from `folder` run `file`, as the installation of a package does. */
const install = (folder, file) => {
  mkdirSync(join(folder, "cluster/src"), { recursive: true })
  writeFileSync(join(folder, "cluster/src/rookery.ts"), `await import(${JSON.stringify(file)})\nexport {}`)
}

const membersOf = (cell, kind) => cell.cluster().members().filter((member) => member.kind === kind)

/** Requests go to the newest front of the person's cell, as with a load balancer that drains the old one. */
const clientOf = ({ cell, token }) => at({ token, frontsUrl: membersOf(cell, "front").at(-1).url })

/** Signs people up until the site has placed two in the cell. */
const twoPeopleIn = Effect.fnUntraced(function*(cell) {
  const { datacenters } = JSON.parse(readFileSync(cell.env().TOPOLOGY, "utf8"))
  const { first, last } = datacenters.find(({ name }) => name === cell.name).machines
  const app = yield* soon("an app", program(cell.frontsUrl))
  const people = []
  for (let n = 0; people.length < 2; n++) {
    assert.isBelow(n, 40, `nobody is placed in ${cell.name}`)
    const person = yield* soon("a sign-up", createAccount(cell.frontsUrl, `${cell.name}${n}`, app))
    const machine = Snowflake.machineOf(BigInt(person.id))
    if (machine >= first && machine <= last) people.push({ ...person, cell })
  }
  return people
})

const follow = (readers, authors) =>
  Effect.forEach(readers, (reader) =>
    Effect.forEach(
      authors.filter((author) => author !== reader),
      (author) => soon("a follow", clientOf(reader).follow(author.id))
    ))

/** Reads Home, posts, and likes, without repeating a request. Every second post is for followers only. */
const use = Effect.fnUntraced(function*(person, record) {
  const attempt = (request) =>
    Effect.suspend(() => {
      record.requests++
      return Effect.catch(
        request(clientOf(person)),
        (error) => Effect.sync(() => void record.errors.push(String(error)))
      )
    })
  for (let round = 0; !record.isOver; round++) {
    const home = yield* attempt((client) => client.home)
    const visibility = round % 16 === 0 ? "public" : "private"
    const post = round % 8 === 0 ? yield* attempt((client) => client.post(`Round ${round}`, { visibility })) : undefined
    if (post !== undefined) record.posts.push(post.id)
    if (round % 8 === 4 && home?.length > 0) yield* attempt((client) => client.like(home[0].id))
    yield* Effect.sleep(200)
  }
})

const missingAtHome = Effect.fnUntraced(function*(person, ids) {
  const missing = new Set(ids)
  for (let query = "";;) {
    const page = yield* clientOf(person).api(`/timelines/home?limit=40${query}`)
    if (page.length === 0) return [...missing]
    for (const { id } of page) missing.delete(id)
    query = `&max_id=${page.at(-1).id}`
  }
})

const allSee = (people, ids) =>
  Effect.forEach(
    people,
    (person) => until(`${person.name} has all posts`, missingAtHome(person, ids), ({ length }) => length === 0, 90)
  )

/** The steps of docs/operations/upgrade.md. */
const upgrade = Effect.fnUntraced(function*(cell) {
  const migrated = yield* Program.run("rookery", ["migrate"], cell.env())
  assert.strictEqual(migrated.code, 0, migrated.output)
  const [[runner], [front]] = [membersOf(cell, "runner"), membersOf(cell, "front")]
  yield* cell.cluster().startRunner({ env: { HANDOVER_MILLIS: "1000" } })
  yield* runner.stop
  yield* cell.cluster().startFront()
  yield* front.stop
})

const reachesLevel = (cell, level) =>
  until(
    `${cell.name} reports level ${level}`,
    Program.run("rookery", ["datacenters", "status"], cell.env()),
    ({ output }) => output.includes(`feature level: ${FeatureLevels.describe(level)}`)
  )

it.live(
  "cells are upgraded under load without an error or a lost post, and a cell can be added then",
  () =>
    Effect.gen(function*() {
      const [folder, released] = [yield* Program.folder, yield* programsOf(previous)]
      const installed = (name) => join(folder, "programs", name)
      const names = ["east", "west"]
      for (const name of names) install(installed(name), join(released, "cluster/src/rookery.ts"))
      const lines = []
      yield* Effect.addFinalizer((exit) => Effect.sync(() => exit._tag === "Failure" && console.log(lines.join("\n"))))
      const { datacenters: cells, site } = yield* LocalDatacenters.make({
        folder,
        site: "main",
        datacenters: names,
        checkoutOf: (name) => names.includes(name) ? installed(name) : undefined,
        postgresSettings: UNSAFE_BUT_FAST,
        env: { ...env, SHUTDOWN_DELAY_MILLIS: "1000" },
        onLine: (name, member, line) => lines.push(`${name} ${member}: ${line}`)
      })
      yield* Effect.forEach(cells, ({ start }) => start(), { concurrency: 2 })
      const people = (yield* Effect.forEach(cells, twoPeopleIn)).flat()
      yield* follow(people, people)

      const record = { requests: 0, errors: [], posts: [], isOver: false }
      const load = yield* Effect.forkScoped(Effect.forEach(people, (one) => use(one, record), { concurrency: 4 }))
      for (const cell of cells) {
        install(installed(cell.name), todaysProgram)
        yield* upgrade(cell)
        yield* allSee(people, [...record.posts])
      }
      record.isOver = true
      yield* Fiber.join(load)
      console.log(`${record.requests} requests and ${record.posts.length} posts during the upgrade`)
      assert.deepStrictEqual(record.errors, [])
      assert.isAbove(record.posts.length, 2 * people.length)
      yield* allSee(people, record.posts)
      for (const cell of cells) yield* reachesLevel(cell, FeatureLevels.current)

      const added = yield* site.add({ runners: 1, fronts: 1 })
      const newcomers = yield* twoPeopleIn(added)
      yield* Effect.andThen(follow(newcomers, people), follow(people, newcomers))
      const greetings = yield* Effect.forEach(
        newcomers,
        (one) => clientOf(one).post("Hello", { visibility: "private" })
      )
      yield* allSee(people, greetings.map(({ id }) => id))
      yield* allSee(newcomers, record.posts.slice(-20))
      const [[owner], [member, outsider]] = [people, newcomers]
      const group = yield* PrivateGroups.make(owner, "class", member)
      yield* PrivateGroups.join(group, member)
      const posts = yield* PrivateGroups.staysPrivate(group, [owner, member], outsider)
      for (const reader of [owner, member]) yield* PrivateGroups.shows(group, reader, posts)

      for (const { opsUrl } of [...cells, added].flatMap((cell) => membersOf(cell, "runner"))) {
        const metrics = yield* Effect.promise(async () => (await fetch(`${opsUrl}/metrics`)).text())
        assert.match(metrics, /^rookery_datacenter_unsupported\S* 0/m)
        assert.notMatch(metrics, /^rookery_(?:gossip_refused_total|datacenter_unsupported)\S* [1-9]/m)
      }
    }),
  600_000
)
