/** The doctor on Redis, NATS, links, buckets, folders and mail servers. */
import { assert, describe, it } from "@effect/vitest"
import * as Connection from "@rookery/bus/nats/Connection"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as LinkedNats from "@rookery/cluster/local/LinkedNats"
import * as LinkNetwork from "@rookery/cluster/local/LinkNetwork"
import { requireServer } from "@rookery/cluster/servers/Debian"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import { answers, awaitReady } from "@rookery/cluster/servers/Readiness"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import { spawn } from "@rookery/cluster/servers/ServerProcess"
import * as LinksNats from "@rookery/datacenters/nats/LinksNats"
import { acquire } from "@rookery/store/redis/Connection"
import * as TestObjectServer from "@rookery/testkit/TestObjectServer"
import { Deferred, Effect, Fiber, identity, Layer, Redacted } from "effect"
import { writeFile } from "node:fs/promises"
import { type AddressInfo, connect } from "node:net"
import { join } from "node:path"
import { SMTPServer, type SMTPServerOptions } from "smtp-server"
import * as Program from "../cluster/Program.ts"
import { type Environment, examine, filesIn, listen } from "./Examine.ts"

const lineFor = (name: string, env: Environment) => Effect.map(examine(env), ({ line }) => line(name))

/** Repeats the doctor until a line matches, for servers that take a moment to find each other. */
const eventually = (name: string, env: Environment, pattern: RegExp) =>
  Effect.repeat(Effect.delay(lineFor(name, env), 50), { until: (line) => pattern.test(line), times: 200 })

/** Passes connections on to a server. `change` sees what it answers. */
const relay = (port: number, change: (text: string) => string | Promise<string>) =>
  listen((socket) => {
    const server = connect(port, "127.0.0.1").setEncoding("latin1").on("error", () => socket.destroy())
    socket.on("close", () => server.destroy()).pipe(server)
    server.on(
      "data",
      (text: string) => void Promise.resolve(change(text)).then((changed) => socket.write(changed, "latin1"))
    )
  })

const startRedis = Effect.fnUntraced(function*() {
  const args = ["--maxmemory", "64mb", "--maxmemory-policy", "allkeys-lru"]
  const server = yield* RedisServer.start({ folder: yield* Program.folder, args })
  const redis = yield* acquire({ url: Redacted.make(server.url) })
  const call = (line: string) => Effect.promise(() => redis.call(line.split(" ")[0]!, ...line.split(" ").slice(1)))
  return { ...server, call, env: { REDIS_URL: server.url } }
})

describe("the doctor on Redis", () => {
  it.live("passes a good server and leaves no key, and finds each fault", () =>
    Effect.gen(function*() {
      const { call, env, port } = yield* startRedis()
      const { failures, line } = yield* examine(env)
      assert.isEmpty(failures)
      assert.strictEqual(line("Redis eviction"), "ok Redis eviction allkeys-lru at 64 MB")
      assert.strictEqual(yield* call("DBSIZE"), 0)

      const asVersion = Effect.fnUntraced(function*(version: string) {
        const other = yield* relay(port, (text) => text.replace(/redis_version:\d\.\d/, `redis_version:${version}`))
        return yield* lineFor("Redis version", { REDIS_URL: `redis://127.0.0.1:${other}` })
      })
      assert.match(yield* asVersion("6.0"), /^failure .*→ upgrade to Redis 6\.2 or newer/)
      assert.match(yield* asVersion("6.2"), /^ok /)

      const user = { REDIS_URL: `redis://app:hunter22@127.0.0.1:${port}` }
      assert.match(yield* lineFor("Redis connection", user), /^failure .*→ correct the user or the password/)
      yield* call("ACL SETUSER app on >hunter22 ~rookery* +@read +@write +@connection")
      const refused = yield* examine(user)
      assert.match(refused.line("Redis eviction"), /^skipped .*INFO/)
      assert.strictEqual(yield* call("DBSIZE"), 0)
      yield* call(`ACL SETUSER app ${/^failure .*the rights (.*)/.exec(refused.line("Redis writes"))![1]}`)
      assert.isEmpty((yield* examine(user)).failures)

      yield* call("CONFIG SET maxmemory 0")
      assert.match(yield* lineFor("Redis eviction", env), /^warning .*no memory limit.*→ set maxmemory/)
      yield* call("CONFIG SET maxmemory-policy noeviction maxmemory 1")
      const full = yield* examine(env)
      assert.match(full.line("Redis eviction"), /^failure .*noeviction.*→ .*allkeys-lru/)
      assert.match(full.line("Redis writes"), /^failure .*OOM.*→ Redis is full/)
      yield* call("CONFIG SET maxmemory 0")
      yield* call(`REPLICAOF 127.0.0.1 ${yield* listen(() => {})}`)
      assert.match(yield* lineFor("Redis writes", env), /^failure .*READONLY.*→ name the primary/)
    }))

  it.live("asks each Sentinel", () =>
    Effect.gen(function*() {
      const [redis, cwd, port] = [yield* startRedis(), yield* Program.folder, yield* findFreePort]
      const lines = [`port ${port}`, "bind 127.0.0.1", `sentinel monitor main 127.0.0.1 ${redis.port} 1`]
      yield* Effect.promise(() => writeFile(join(cwd, "s.conf"), lines.join("\n")))
      const program = yield* requireServer("redis-server")
      const args = ["./s.conf", "--sentinel"]
      const sentinel = yield* spawn({ ...program, name: "Sentinel", cwd, args, stop: [["SIGKILL", 5_000]] })
      yield* awaitReady(sentinel, () => answers(port, "PING\r\n", "+PONG"), 15_000)
      const closed = yield* listen((socket) => socket.destroy())
      const { failures, line } = yield* examine({
        REDIS_URL: `redis+sentinel://127.0.0.1:${port},127.0.0.1:${closed}/main`
      })
      assert.isEmpty(failures)
      assert.match(line("Redis Sentinel 1"), /^ok .*quorum/)
      assert.match(line("Redis Sentinel 2"), /^warning .*→ without enough Sentinels/)
      assert.match(
        yield* lineFor("Redis connection", { REDIS_URL: `redis://127.0.0.1:${port}` }),
        /^failure .*it is a Sentinel → .*redis\+sentinel:/
      )
    }))
})

const startNats = (configuration = "", args: ReadonlyArray<string> = []) =>
  Effect.flatMap(
    Program.folder,
    (folder) => NatsServer.start({ folder, args, configuration: `jetstream { store_dir: "." }\n${configuration}` })
  )

describe("the doctor on NATS", () => {
  it.live("finds missing TLS, an old version, a small payload, missing rights and servers of no cluster", () =>
    Effect.gen(function*() {
      const [good, other] = [yield* startNats(), yield* startNats()]
      assert.isEmpty((yield* examine({ NATS_URL: good.url })).failures)
      assert.match(
        yield* lineFor("NATS connection", { NATS_URL: `tls://127.0.0.1:${good.port}` }),
        /^failure .*agree on TLS/
      )
      const old = yield* relay(good.port, (text) => text.replace(/"version":"[^"]*"/, '"version":"2.2.0"'))
      assert.match(
        yield* lineFor("NATS version", { NATS_URL: `nats://127.0.0.1:${old}` }),
        /^warning .*→ upgrade to 2.9/
      )
      const withGood = (url: string) => lineFor("NATS servers", { NATS_URL: `${good.url},${url}` })
      assert.match(yield* withGood(`nats://127.0.0.1:${old}`), /^ok .*one cluster/)
      assert.match(yield* withGood(other.url), /^failure .*→ join the servers/)
      const closed = yield* listen((socket) => socket.destroy())
      assert.match(yield* withGood(`nats://127.0.0.1:${closed}`), /^warning .*→ start every server/)

      const { port } = yield* startNats(`max_payload: 4096
        authorization { users: [{ user: a, password: p }, { user: b, password: p, permissions: { subscribe: "x" } }] }`)
      const as = (user: string) => ({ NATS_URL: `nats://${user}:p@127.0.0.1:${port}` })
      assert.match(yield* lineFor("NATS messages", as("a")), /^failure .*4096 bytes.*→ set max_payload/)
      assert.match(yield* lineFor("NATS messages", as("b")), /^failure .*→ allow the user .* rookery\.>/)
      assert.match(yield* lineFor("NATS connection", as("c")), /^failure .*→ correct the user or the password/)

      const impatient = yield* startNats("authorization { user: a, password: p, timeout: 0.2 }")
      const delayed = (target: number) =>
        listen((socket) => {
          const server = connect(target, "127.0.0.1").on("error", () => socket.destroy())
          socket.on("data", (data) => setTimeout(() => server.writable && server.write(data), 2_200))
          socket.on("close", () => server.destroy())
          server.pipe(socket)
        })
      const late = { NATS_URL: `nats://a:p@127.0.0.1:${yield* delayed(impatient.port)}` }
      assert.match(yield* lineFor("NATS connection", late), /^failure .*→ NATS answers too slowly/)
      const slow = { NATS_URL: `nats://127.0.0.1:${yield* delayed(good.port)}` }
      assert.match(yield* lineFor("NATS messages", slow), /^failure .*→ NATS answers too slowly/)
    }))

  it.live("follows the link to another datacenter, and creates no stream", () =>
    Effect.gen(function*() {
      const folder = yield* Program.folder
      const network = LinkNetwork.make({ datacenters: ["east", "west"], random: Math.random })
      const servers = yield* LinkedNats.make((name) => join(folder, name), network)
      const [east, west] = [servers.get("east")!, servers.get("west")!]
      let status = 503
      const front = yield* listen((socket) => socket.once("data", () => socket.end(`HTTP/1.0 ${status} x\r\n\r\n`)))
      const datacenters = [east, west].map(({ leafUrl, name, url }, i) => ({
        name,
        machines: { first: 16 * i, last: 16 * i + 15 },
        nats: { url, leafUrl },
        fronts: [`http://127.0.0.1:${front}`]
      }))
      const env = { DATACENTER: "east", TOPOLOGY: join(folder, "t.json"), LINK_CREDENTIALS: join(folder, "c.json") }
      yield* Effect.promise(() => writeFile(env.TOPOLOGY, JSON.stringify({ datacenters })))
      yield* Effect.promise(() => writeFile(env.LINK_CREDENTIALS, JSON.stringify(east.credentials)))
      yield* east.start
      const alone = yield* examine(env)
      assert.match(alone.line("Links"), /^ok/)
      assert.match(alone.line("Link to west"), /^failure .*→ start it, and let ours reach its leafUrl/)
      assert.match(alone.line("Fronts of west"), /^failure .*status 503 → start them/)
      assert.match(yield* lineFor("Links", { ...env, NATS_STREAM_REPLICAS: "3" }), /^failure .*→ run a cluster of 3/)

      status = 200
      yield* west.start
      assert.match(yield* eventually("Link to west", env, /^warning/), /^warning .*→ start Rookery in west/)
      yield* Layer.build(
        LinksNats.layer({ url: west.url, name: "test", own: "west", others: ["east"], users: west.credentials })
      )
      yield* eventually("Link to west", env, /^ok/)
      assert.isEmpty((yield* examine(env)).failures)
      const nats = yield* Connection.make({ url: east.url, name: "test", ...east.credentials.own }, identity)
      const info = yield* Effect.promise(() => nats.request("$JS.API.INFO"))
      assert.include(info.json(), { streams: 0, consumers: 0 })
    }))
})

const startBucket = Effect.gen(function*() {
  const denied: Array<"list" | "get" | "put" | "delete"> = []
  const server = yield* TestObjectServer.make({
    bucket: "b",
    region: "us-east-1",
    accessKeyId: "AKIA",
    secretAccessKey: "s",
    denied
  })
  const env = {
    MEDIA_STORE: "s3",
    S3_ENDPOINT: server.endpoint,
    S3_BUCKET: "b",
    S3_ACCESS_KEY_ID: "AKIA",
    S3_SECRET_ACCESS_KEY: "s"
  }
  return { denied, env, server }
})

describe("the doctor on pictures", () => {
  it.live("finds a wrong bucket, key or permission, and leaves no object", () =>
    Effect.gen(function*() {
      const { denied, env, server } = yield* startBucket
      assert.isEmpty((yield* examine(env)).failures)
      assert.match(yield* lineFor("S3 connection", { ...env, S3_BUCKET: "typo" }), /^failure .*→ create the bucket/)
      assert.match(
        yield* lineFor("S3 connection", { ...env, S3_SECRET_ACCESS_KEY: "t" }),
        /^failure .*→ correct S3_ACCESS/
      )
      for (const right of ["get", "put", "delete"] as const) {
        denied[0] = right
        assert.match(yield* lineFor("S3 writes", env), /^failure .*→ allow s3:GetObject/, right)
      }
      denied[0] = "list"
      assert.match(yield* lineFor("S3 listing", env), /^warning .*→ allow s3:ListBucket/)
      assert.strictEqual(server.objects.size, 0)
    }))

  it.live("deletes its object when it is interrupted", () =>
    Effect.gen(function*() {
      const { env, server } = yield* startBucket
      const written = yield* Deferred.make<void>()
      const release = Promise.withResolvers<void>()
      const port = yield* relay(Number(new URL(server.endpoint).port), async (text) => {
        if (server.objects.size === 0) return text
        Deferred.doneUnsafe(written, Effect.void)
        return release.promise.then(() => text)
      })
      const doctor = yield* Effect.forkChild(examine({ ...env, S3_ENDPOINT: `http://127.0.0.1:${port}` }))
      yield* Deferred.await(written)
      const stopping = yield* Effect.forkChild(Fiber.interrupt(doctor), { startImmediately: true })
      setImmediate(release.resolve)
      yield* Fiber.join(stopping)
      assert.strictEqual(server.objects.size, 0)
    }))

  it.live("creates no folder, and finds one that cannot be created", () =>
    Effect.gen(function*() {
      const folder = yield* Program.folder
      const { failures, line } = yield* examine({ DATA_DIR: join(folder, "new") })
      assert.isEmpty(failures)
      assert.match(line("Embedded database"), /^ok .*the first start creates/)
      assert.include(line("Node build"), `ok Node build Node ${process.versions.node} (`)
      assert.include(yield* lineFor("Embedded database", { POSTGRES_PROGRAMS: "npm" }), "(npm's copy)")
      assert.include(
        yield* lineFor("Embedded database", { POSTGRES_PROGRAMS: folder }),
        `failure Embedded database POSTGRES_PROGRAMS cannot be used: there is no program ${folder}/postgres`
      )
      assert.match(line("Image processing"), /^ok/)
      assert.isEmpty(yield* filesIn(folder))
      yield* Effect.promise(() => writeFile(join(folder, "file"), ""))
      const path = join(folder, "file", "below")
      assert.match(yield* lineFor("Media folder", { MEDIA_FOLDER: path }), /^failure .*→ name a folder in MEDIA_FOLDER/)
      assert.match(yield* lineFor("Settings", { DATA_DIR: path }), /^failure .*ENOTDIR.*→ correct DATA_DIR/)
      const DATABASE_URL = `postgres://a:b@127.0.0.1:${yield* listen((socket) => socket.destroy())}/c`
      assert.match(
        yield* lineFor("Data folder", { DATA_DIR: path, DATABASE_URL }),
        /^failure .*→ name a folder in DATA_DIR/
      )
    }))
})

const refusal = (responseCode: number, text: string) => Object.assign(new Error(text), { responseCode })

/** Returns the address of a mail server, and how many mails it got. */
const startMail = Effect.fnUntraced(function*(options: SMTPServerOptions) {
  const got = { mails: 0 }
  const server = new SMTPServer({
    disableReverseLookup: true,
    closeTimeout: 1,
    onData: (stream, _, done) => void stream.resume().on("end", () => done(void got.mails++)),
    ...options
  }).on("error", () => {})
  yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
  yield* Effect.callback<void>((resume) => void server.listen(0, "127.0.0.1", () => resume(Effect.void)))
  return { got, address: `127.0.0.1:${(server.server.address() as AddressInfo).port}` }
})

describe("the doctor on a mail server", () => {
  it.live("logs in and sends nothing, and finds a missing login and a refused relay", () =>
    Effect.gen(function*() {
      const { address, got } = yield* startMail({
        onAuth: ({ password }, _, done) =>
          password === "hunter22" ? done(null, { user: "ann" }) : done(refusal(535, `${password} is wrong`))
      })
      const { failures, line } = yield* examine({ SMTP_URL: `smtp://ann:hunter22@${address}` })
      assert.isEmpty(failures)
      assert.strictEqual(line("Mail TLS"), "ok Mail TLS encrypted")
      assert.match(line("Mail relay"), /^ok .*none was sent/)
      assert.match(
        yield* lineFor("Mail connection", { SMTP_URL: `smtp://ann:my%20secret@${address}` }),
        /^failure .* 535 \*\*\* is wrong → correct the user or the password/
      )
      assert.match(yield* lineFor("Mail relay", { SMTP_URL: `smtp://${address}` }), /^failure .*530.*→ add a user/)
      assert.match(
        yield* lineFor("Mail connection", { SMTP_URL: `smtps://${address}` }),
        /^failure .*→ use smtps: for port 465/
      )
      const closed = yield* startMail({
        authOptional: true,
        onRcptTo: (_, __, done) => done(refusal(554, "Relay access denied"))
      })
      assert.match(
        yield* lineFor("Mail relay", { SMTP_URL: `smtp://${closed.address}` }),
        /^failure .*554.*relay for this machine/
      )
      assert.strictEqual(got.mails, 0)
    }))

  it.live("advises a relay if Microsoft 365 takes no passwords, and patience if logins are throttled", () =>
    Effect.gen(function*() {
      const noPasswords = refusal(550, "5.7.30 Basic authentication is not supported for Client Submission.")
      const relay = /^failure .*550 5\.7\.30 .*→ Microsoft 365 takes no passwords .*relay in SMTP_URL/
      for (
        const [check, atLogin, advice] of [
          ["Mail connection", noPasswords, relay],
          ["Mail relay", null, relay],
          ["Mail connection", refusal(454, "4.7.0 Too many login attempts"), /^failure .*454 .*→ wait, and try again/]
        ] as const
      ) {
        const { address } = yield* startMail({
          onAuth: (_, __, done) => done(atLogin, { user: "ann" }),
          onMailFrom: (_, __, done) => done(noPasswords)
        })
        assert.match(yield* lineFor(check, { SMTP_URL: `smtp://ann:hunter22@${address}` }), advice)
      }
    }))

  it.live("advises patience if the sender is over a quota", () =>
    Effect.gen(function*() {
      const { address } = yield* startMail({
        onAuth: (_, __, done) => done(null, { user: "ann" }),
        onMailFrom: (_, __, done) => done(refusal(550, "5.4.5 Daily user sending quota exceeded."))
      })
      const line = yield* lineFor("Mail relay", { SMTP_URL: `smtp://ann:hunter22@${address}` })
      assert.match(line, /^failure .*550 5\.4\.5 .*→ wait, and try again/)
    }))

  it.live("lets no server control the terminal", () =>
    Effect.gen(function*() {
      const port = yield* listen((socket) => socket.end(`554 \u001b[2J\u009b1m\u202e\u0007${"x".repeat(5_000)}\r\n`))
      const line = yield* lineFor("Mail connection", { SMTP_URL: `smtp://127.0.0.1:${port}` })
      assert.match(line, /^failure .*554 \[2J 1m x+… → let the mail server accept/)
      assert.isBelow(line.length, 600)
    }))
})

describe("the doctor", () => {
  it.live("reports each silent server by itself", () =>
    Effect.gen(function*() {
      const address = `127.0.0.1:${yield* listen(() => {})}`
      const { env } = yield* startBucket
      const { failures, line } = yield* examine(
        {
          ...env,
          S3_ENDPOINT: `http://${address}`,
          DATABASE_URL: `postgres://a:b@${address}/c`,
          REDIS_URL: `redis://${address}`,
          SMTP_URL: `smtp://${address}`
        },
        { millisMax: 1_500 }
      )
      assert.includeMembers(
        failures.map((one) => /^failure (\w+) connection no answer within 1.5 s → /.exec(one)?.[1]),
        ["Postgres", "Redis", "S3", "Mail"]
      )
      assert.match(line("Redis writes"), /^skipped/)
      assert.match(line("PUBLIC_URL"), /^warning .*not set/)
    }))

  it.live("reports each wrong setting without its value", () =>
    Effect.gen(function*() {
      const { lines } = yield* examine({ PORT: "eighty", NATS_URL: "nats://hunter22@host:port" })
      assert.match(lines[0]!, /^failure Settings PORT is not valid → set it to a whole number/)
      assert.match(lines[1]!, /^failure Settings NATS_URL is not valid → /)
      assert.match(lines[2]!, /^skipped All other checks/)
      assert.notInclude(lines.join(), "hunter22")
    }))

  it.live("judges the address for clients", () =>
    Effect.gen(function*() {
      assert.match(yield* lineFor("PUBLIC_URL", { HOST: "0.0.0.0" }), /^failure .*→ set PUBLIC_URL/)
      assert.match(yield* lineFor("PUBLIC_URL", { PUBLIC_URL: "http://a.invalid" }), /^warning .*no TLS/)
    }))
})
