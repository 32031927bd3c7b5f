import { assert, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as LinkCredentials from "@rookery/config/LinkCredentials"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as LinksNats from "@rookery/datacenters/nats/LinksNats"
import { Effect, Schedule } from "effect"
import { globSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as AddDatacenters from "../../src/admin/datacenters/AddDatacenters.ts"

const newFolder = Effect.acquireRelease(
  Effect.sync(() => mkdtempSync(join(tmpdir(), "rookery-cells-"))),
  (folder) => Effect.sync(() => rmSync(folder, { recursive: true, force: true }))
)

const add = (folder: string, names: ReadonlyArray<string>, more: Partial<AddDatacenters.Wanted> = {}, usage?: object) =>
  AddDatacenters.add({
    folder,
    names,
    site: undefined,
    machines: 64,
    nats: "nats://nats.{name}.example:4222",
    leaf: "nats-leaf://nats.{name}.example:7422",
    fronts: ["http://front.{name}.example"],
    media: undefined,
    tls: undefined,
    ...more
  }, Effect.succeed(usage))

const filesIn = (folder: string) =>
  Object.fromEntries(
    globSync("**/*.*", { cwd: folder }).map((file) => [file, readFileSync(join(folder, file), "utf8")])
  )

it.effect("a cell is added so that running processes can take it in, and a wrong one changes nothing", () =>
  Effect.gen(function*() {
    const folder = yield* newFolder
    const first = yield* add(folder, ["a", "b"], { site: "main" })
    const before = filesIn(folder)
    const refusals: ReadonlyArray<[string, Partial<AddDatacenters.Wanted>, RegExp]> = [
      ["b", {}, /has a datacenter b already/],
      ["../c", {}, /the topology would be wrong/],
      ["c", { machines: 900 }, /no 900 machine numbers in a row/],
      ["c", { leaf: "nats-leaf://nats.a.example:7422" }, /two datacenters have the leaf address/],
      ["c", { leaf: "tls://nats.c.example:7422" }, /the links use TLS/]
    ]
    for (const [name, more, reason] of refusals) {
      assert.match((yield* Effect.flip(add(folder, [name], more))).message, reason)
    }
    assert.deepStrictEqual(filesIn(folder), before)

    const { datacenters } = yield* add(folder, ["c"])
    assert.deepInclude(datacenters[2], { site: "main", machines: { first: 128, last: 191 }, slots: [] })
    const extendsFirst = (entries) =>
      Datacenters.isExtendedBy(Datacenters.make(first.datacenters, "a"), Datacenters.make(entries, "a"))
    assert.isTrue(extendsFirst(datacenters))
    assert.isFalse(extendsFirst(datacenters.map((one) => ({ ...one, slots: undefined }))))
    assert.isFalse(extendsFirst(datacenters.with(2, { ...datacenters[2]!, machines: { first: 100, last: 191 } })))
    const after = filesIn(folder)
    assert.strictEqual(after["a/nats.conf"], before["a/nats.conf"])
    const { others, own } = JSON.parse(after["a/links.json"]!)
    assert.deepStrictEqual({ own, others: { b: others.b } }, JSON.parse(before["a/links.json"]!))
    assert.strictEqual(statSync(join(folder, "c/links.json")).mode & 0o777, 0o600)

    rmSync(join(folder, "b/links.json"))
    assert.match((yield* Effect.flip(add(folder, ["d"]))).message, /must be the LINK_CREDENTIALS of b/)
  }))

it.effect.each([
  { range: [0, 63], used: [0, 63], a: [0, 63], b: [64, 127] },
  { range: [0, 63], used: [0, 64], a: [0, 127], b: [128, 191] },
  { range: [64, 127], used: [64, 70], a: [64, 127], b: [0, 63] },
  { range: [64, 127], used: [63, 70], a: [0, 127], b: [128, 191] },
  { range: [0, 1_023], used: [0, 3], a: [0, 63], b: [64, 127] },
  { range: undefined, used: [0, 64], a: [0, 127], b: [128, 191] }
])(
  "a server with the range $range keeps the machine numbers $used that it has used",
  ({ a, b, range, used }) =>
    Effect.gen(function*() {
      const folder = yield* newFolder
      if (range !== undefined) {
        const { datacenters: [first] } = yield* add(folder, ["a"])
        const alone = { ...first, machines: { first: range[0], last: range[1] } }
        writeFileSync(join(folder, "topology.json"), JSON.stringify({ datacenters: [alone] }))
      }
      const usage = { lowest: used[0], highest: used[1], highestActive: null, now: new Date() }
      const { datacenters } = yield* add(folder, range === undefined ? ["a", "b"] : ["b"], {}, usage)
      assert.deepStrictEqual(datacenters.map(({ machines }) => [machines.first, machines.last]), [a, b])
    })
)

it.live(
  "a datacenter that was alone and an added one reach each other with the written files",
  () =>
    Effect.gen(function*() {
      const folder = yield* newFolder
      const addresses = Effect.map(
        Effect.replicateEffect(findFreePort, 2),
        ([port, leaf]) => ({ port: port!, url: `nats://127.0.0.1:${port}`, leafUrl: `nats-leaf://127.0.0.1:${leaf}` })
      )
      const places = { a: yield* addresses, b: yield* addresses }
      const nats = { url: places.a.url, leafUrl: places.a.leafUrl }
      const alone = { name: "a", machines: { first: 0, last: 511 }, nats, fronts: ["http://a.example"] }
      writeFileSync(join(folder, "topology.json"), JSON.stringify({ datacenters: [alone] }))
      yield* add(folder, ["b"], { nats: places.b.url, leaf: places.b.leafUrl })

      const connect = Effect.fnUntraced(function*(own: "a" | "b", other: string) {
        const { port, url } = places[own]
        const configuration = filesIn(folder)[`${own}/nats.conf`]!.replace("/var/lib/nats", ".")
          .replace("0.0.0.0", "127.0.0.1")
        yield* NatsServer.start({ folder: join(folder, own), port, configuration })
        const users = yield* LinkCredentials.load(join(folder, own, "links.json"), [other])
        const { admit, links, open } = yield* LinksNats.make({ url, name: own, own, others: [], users })
        yield* links.answer("who", (_, from) => Effect.succeed(Buffer.from(`${own}, asked by ${from}`)))
        yield* open(other, users.others[other]!)
        admit(other)
        return Effect.map(links.ask(other, "who", new Uint8Array(), 2_000), (data) => Buffer.from(data).toString())
          .pipe(
            Effect.retry({ schedule: Schedule.spaced(100), times: 300 })
          )
      })
      const questions = [yield* connect("a", "b"), yield* connect("b", "a")]
      assert.deepStrictEqual(yield* Effect.all(questions), ["b, asked by a", "a, asked by b"])
    }),
  90_000
)
