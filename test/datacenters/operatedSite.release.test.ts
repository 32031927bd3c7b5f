/**
 * Follows the operator's manual with two cells as real processes. They share a Postgres server, one moves to a promoted
 * standby, and the site is backed up and restored.
 */
import { assert, layer } from "@effect/vitest"
import * as SiteRestore from "@rookery/cluster/backup/site/SiteRestore"
import * as ConnectionLimits from "@rookery/cluster/doctor/ConnectionLimits"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as Client from "@rookery/store/db/Client"
import { schemaLock } from "@rookery/store/db/Partitions"
import { Context, Effect, Fiber, Layer, Redacted, Schedule, Scope } from "effect"
import { SqlClient } from "effect/sql"
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import * as PostgresGroup from "../postgres/PostgresGroup.ts"
import * as EventStream from "./EventStream.ts"
import { at, type Person, setAvatar, signUp, soon, until } from "./People.ts"

const { queryAt, withDatabase } = PostgresGroup

const common = { RATE_LIMITS: "off", WEB_APP: "false", TRUSTED_PROXIES: "127.0.0.1" }

const connectedTo = (url: string) => Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" })

const twoCells = Effect.gen(function*() {
  const [folder, scope] = [yield* Program.folder, yield* Effect.scope]
  const { primary, standbys: [standby] } = yield* PostgresGroup.start({ standbys: ["new"] })
  const dataDir = join(folder, "data")
  const site = join(dataDir, "site")
  const prepare = Effect.fnUntraced(function*(name: string, DATA_DIR: string) {
    const [port, nats, leaf] = yield* Effect.replicateEffect(findFreePort, 3)
    const frontsUrl = `http://127.0.0.1:${port}`
    const addresses = ["--nats", `nats://127.0.0.1:${nats}`, "--leaf", `nats-leaf://127.0.0.1:${leaf}`]
    const add = ["datacenters", "add", site, name, "--site", "main", ...addresses, "--fronts", frontsUrl]
    assert.strictEqual((yield* Program.run("rookery", add, { DATA_DIR: dataDir })).code, 0)
    yield* primary.query(`CREATE DATABASE ${name}`)
    const files = { TOPOLOGY: join(site, "topology.json"), LINK_CREDENTIALS: join(site, name, "links.json") }
    let running: Program.Program
    const cell = {
      frontsUrl,
      database: { DATABASE_URL: withDatabase(primary.url, name) } as { DATABASE_URL?: string },
      writeSettings: (more = {}) =>
        writeFileSync(
          join(DATA_DIR, "cell.env"),
          Object.entries({ ...files, DATACENTER: name, ...more }).map((pair) => `${pair.join("=")}\n`).join("")
        ),
      /** Its data are outside the data folder, like those of a server that the operator runs. */
      startNats: Effect.suspend(() => {
        const own = join(folder, `nats-${name}`)
        cpSync(join(site, name), own, { recursive: true })
        const text = readFileSync(join(own, "nats.conf"), "utf8")
        const configuration = text.replace("/var/lib/nats", ".").replace("0.0.0.0", "127.0.0.1")
        return NatsServer.start({ folder: own, port: nats, configuration })
      }),
      start: Effect.suspend(() =>
        startOne(DATA_DIR, { ...common, ...files, ...cell.database, DATACENTER: name, PORT: String(port) })
      ).pipe(Effect.map(({ one }) => void (running = one)), Scope.provide(scope)),
      stop: Effect.suspend(() => Effect.andThen(Effect.sync(() => running.kill("SIGTERM")), running.ended))
    }
    return cell
  })
  const [a, b] = [yield* prepare("a", dataDir), yield* prepare("b", join(site, "b"))]
  yield* Effect.all([a.startNats, b.startNats, a.start])
  const ann = yield* signUp(a.frontsUrl, "ann")
  yield* b.start
  yield* queryAt(a.database.DATABASE_URL!, "UPDATE gossip_datacenters SET takes_accounts = false WHERE own")
  const bob = yield* soon("bob signs up in b", signUp(b.frontsUrl, "bob"), 90)
  for (const [one, other] of [[ann, bob], [bob, ann]] as const) {
    yield* soon("the follow", at(one).follow(other.id))
    yield* until("the follow has arrived", at(other).notifications, (list) => list.length > 0)
  }
  return { folder, dataDir, primary, standby: standby!, a, b, ann, bob }
})

class Site extends Context.Service<Site, Effect.Success<typeof twoCells>>()("test/OperatedSite") {}

/** Reads a person's stream until the scope closes, and resumes it with its cursor. Returns the ids of its posts so far. */
const follow = Effect.fnUntraced(function*({ frontsUrl, token }: Person) {
  const seen = { posts: [] as Array<string>, opened: 0, cursor: undefined as string | undefined }
  const take = ({ data, event, id }: EventStream.Received) => {
    seen.cursor = id ?? seen.cursor
    if (event === "update") seen.posts.push(JSON.parse(data).id)
  }
  const onOpen = () => void seen.opened++
  yield* Effect.tryPromise((signal) =>
    EventStream.read(frontsUrl, { token, cursor: seen.cursor, signal, onOpen, take })
  )
    .pipe(Effect.exit, Effect.repeat(Schedule.spaced(200)), Effect.forkScoped)
  yield* until("the stream is open", Effect.sync(() => seen.opened), (times) => times > 0)
  return seen
})

const keepPosting = Effect.fnUntraced(function*(person: Person) {
  const sent = { acknowledged: [] as Array<string>, refused: 0 }
  const one = Effect.suspend(() => at(person).post(`post ${sent.acknowledged.length} ${sent.refused}`)).pipe(
    Effect.match({ onSuccess: ({ id }) => sent.acknowledged.push(id), onFailure: () => sent.refused++ })
  )
  const fiber = yield* Effect.forkScoped(Effect.repeat(one, Schedule.spaced(400)))
  const more = Effect.suspend(() => {
    const before = sent.acknowledged.length
    return until("more posts are acknowledged", Effect.sync(() => sent.acknowledged.length), (n) => n > before + 1)
  })
  return { sent, more, stop: Fiber.interrupt(fiber) }
})

const reads = (reader: Person, text: string) =>
  until(`${reader.name} reads "${text}"`, at(reader).home, (home) => home.some(({ content }) => content.includes(text)))

layer(Layer.effect(Site, twoCells), { excludeTestServices: true, timeout: 300_000 })("a site of two cells", (it) => {
  it.effect("on one Postgres server leaves room for the pools of the other cell", () =>
    Effect.gen(function*() {
      const url = (yield* Site).a.database.DATABASE_URL!
      const demand = { url, poolMax: 120, isCluster: false, isServed: true }
      const check = (isCell: boolean) =>
        Effect.map(Effect.provide(ConnectionLimits.check({ ...demand, isCell }), connectedTo(url)), JSON.stringify)
      assert.notInclude(yield* check(false), "raise max_connections")
      assert.include(yield* check(true), "raise max_connections")
    }))

  it.effect("moves one to a promoted standby, and loses no post and no event (I1, I9)", () =>
    Effect.gen(function*() {
      const { ann, b, bob, primary, standby } = yield* Site
      const streams = yield* Effect.all([follow(ann), follow(bob)])
      const [ofAnn, ofBob] = yield* Effect.all([keepPosting(ann), keepPosting(bob)])
      yield* Effect.all([ofAnn.more, ofBob.more])
      yield* until("bob's stream has a cursor", Effect.sync(() => streams[1].posts.length), (n) => n > 0)

      const manual = readFileSync(new URL("../../docs/operations/cells.md", import.meta.url), "utf8")
      const [onOld, onNew] = manual.slice(manual.indexOf("## Share a Postgres server")).split("```sql").slice(1, 3)
        .map((block) => block.split("```")[0]!.split(";").slice(0, -1))
      // The client cannot read the type of a position.
      const asText = (statement: string) => statement.replace("pg_switch_wal()", "pg_switch_wal()::text AS lsn")
      yield* b.stop
      const { lsn } = (yield* Effect.forEach(onOld!.map(asText), (text) => primary.query(text))).at(-1)![0]!
      yield* PostgresGroup.until(standby.holds(`pg_last_wal_replay_lsn() >= '${String(lsn)}'`))
      yield* Effect.forEach(onNew!, (statement) => standby.query(statement))
      yield* ofAnn.more
      const former = b.database.DATABASE_URL!
      b.database.DATABASE_URL = withDatabase(standby.url, "b")
      yield* b.start

      for (const [server, cell] of [[primary, "a"], [standby, "b"]] as const) {
        const open = "SELECT datname::text FROM pg_database WHERE datallowconn AND datname IN ('a', 'b')"
        assert.deepEqual(yield* server.query(open), [{ datname: cell }])
      }
      assert.isTrue(yield* Effect.isFailure(queryAt(former, "SELECT 1")))
      yield* primary.query("DROP DATABASE b")

      yield* Effect.all([ofAnn.more, ofBob.more, ofAnn.stop, ofBob.stop])
      assert.strictEqual(ofAnn.sent.refused, 0)
      assert.isAbove(ofBob.sent.refused, 0)
      const acknowledged = [...ofAnn.sent.acknowledged, ...ofBob.sent.acknowledged]
      for (const { posts } of streams) {
        const missing = Effect.sync(() => acknowledged.filter((id) => !posts.includes(id)))
        yield* until("all posts have arrived", missing, (ids) => ids.length === 0)
        assert.strictEqual(new Set(posts).size, posts.length)
      }
      assert.isAbove(streams[1].opened, 1)
    }), 200_000)

  it.effect("is backed up while it runs, and restored as a whole (I3, I5)", () =>
    Effect.gen(function*() {
      const { a, ann, b, bob, dataDir, folder, standby } = yield* Site
      const backup = join(folder, "backup")
      const env = () => ({ DATA_DIR: dataDir, ...a.database })
      const site = Effect.fnUntraced(function*(args: ReadonlyArray<string>, code: number, says: string, more = {}) {
        const ended = yield* Program.run("rookery", ["site", ...args], { ...env(), ...more })
        assert.include(ended.output, says)
        assert.strictEqual(ended.code, code, ended.output)
      })
      const avatars = [(yield* setAvatar(ann)).avatar, (yield* setAvatar(bob)).avatar]
      const saved = yield* at(ann).post("in the backup")
      yield* reads(bob, "in the backup")
      const isAsInBackup = Effect.fnUntraced(function*(later: string) {
        yield* Effect.all([a.start, b.start], { concurrency: 2 })
        // This post comes behind all that the stream of a had before.
        yield* Effect.andThen(at(ann).post(later), reads(bob, later))
        for (const person of [ann, bob]) {
          assert.strictEqual((yield* at(person).status(saved.id)).status, 200)
          assert.notInclude(JSON.stringify(yield* at(person).home), "too late")
        }
        for (const url of avatars) assert.strictEqual((yield* Effect.promise(() => fetch(url))).status, 200)
        yield* Effect.all([a.stop, b.stop], { concurrency: 2 })
      })

      a.writeSettings({ ENCRYPTION_OLD_KEYS: "0123456789abcdef".repeat(2) })
      b.writeSettings({ ...b.database, ENCRYPTION_OLD_KEYS: "" })
      yield* site(["backup", backup], 0, "wrote and checked")
      yield* site(["backup", backup], 0, "wrote and checked")
      const [partOfA, partOfB, ...rest] = readdirSync(backup).toSorted() as [string, string]
      assert.deepEqual(rest, ["site.json"])
      assert.notInclude(readFileSync(join(backup, "site.json"), "utf8"), "ENCRYPTION_OLD_KEYS")
      assert.notInclude(readFileSync(join(backup, "site.json"), "utf8"), "push-token-secret")

      // The stream of a keeps these changes for b.
      yield* b.stop
      yield* Effect.all([at(ann).remove(saved.id), at(ann).post("too late")])
      yield* until(
        "all is sent",
        queryAt(a.database.DATABASE_URL!, "SELECT FROM gossip_outbox"),
        (rows) => !rows.length
      )
      yield* site(["restore", backup, "--replace", "--exact"], 1, "cell a: Rookery runs on this database")
      yield* site(["restore", backup, "--replace"], 1, `site restore ${backup} --replace --exact\n\nWith several`)
      yield* a.stop
      yield* site(["restore", backup], 1, "cell a: the database is not empty")
      const damaged = join(folder, "damaged")
      for (
        const [damage, says] of [
          [() => truncateSync(join(damaged, partOfB), 2_000), `${partOfB} is damaged`],
          [() => rmSync(join(damaged, partOfB)), `${partOfB} cannot be read`],
          [() => cpSync(join(backup, partOfA), join(damaged, partOfB)), "belongs to another backup"]
        ] as const
      ) {
        cpSync(backup, damaged, { recursive: true })
        damage()
        assert.include((yield* Effect.flip(SiteRestore.check(damaged))).message, says)
      }
      yield* site(["restore", damaged, "--replace", "--exact"], 1, "belongs to another backup")
      const other = join(folder, "other")
      cpSync(join(dataDir, "site"), other, { recursive: true })
      for (const file of ["a/links.json", "b/links.json"].map((path) => join(other, path))) {
        writeFileSync(file, readFileSync(file, "utf8").replaceAll('"password": "', '"password": "other'))
      }
      const ofOther = { DATA_DIR: other, DATACENTER: "a", LINK_CREDENTIALS: join(other, "a/links.json") }
      const otherTopology = { TOPOLOGY: join(other, "topology.json") }
      writeFileSync(join(other, "b/cell.env"), `DATABASE_URL=${b.database.DATABASE_URL}\n`)
      yield* site(["restore", backup, "--replace", "--exact"], 1, "backup of another site", {
        ...ofOther,
        ...otherTopology
      })
      assert.lengthOf(yield* queryAt(a.database.DATABASE_URL!, "SELECT FROM posts WHERE text = 'too late'"), 1)

      yield* site(["restore", backup, "--replace", "--exact"], 0, "all cells agree")
      yield* isAsInBackup("after the restore")

      // The data folder is lost, and a comes back on an embedded Postgres.
      rmSync(dataDir, { recursive: true })
      a.database = {}
      yield* site(["restore", backup], 1, "cell b: the database is not empty")
      assert.isFalse(existsSync(dataDir))
      yield* Effect.forEach(["DROP DATABASE b", "CREATE DATABASE b"], (text) => standby.query(text))
      yield* Effect.gen(function*() {
        const connection = yield* (yield* SqlClient.SqlClient).reserve
        yield* connection.executeValues(`SELECT 1 FROM pg_advisory_lock(${schemaLock})`, [])
        const restore = yield* Program.start("rookery", ["site", "restore", backup], env())
        yield* restore.says(/a: restored/, 120_000)
        restore.kill("SIGINT")
        yield* restore.ended
      }).pipe(Effect.scoped, Effect.provide(connectedTo(b.database.DATABASE_URL!)))
      yield* site(["rejoin"], 1, "was interrupted")
      yield* site(["restore", backup], 0, "a: restored by an earlier run")
      yield* isAsInBackup("from an empty folder")
    }), 400_000)
})
