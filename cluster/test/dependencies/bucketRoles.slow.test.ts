/** Credentials for S3. The platforms that give them out are mocks on loopback. */
import { assert, describe, it } from "@effect/vitest"
import * as Credentials from "@rookery/store/s3/Credentials"
import { configOf, loadSdk } from "@rookery/store/s3/Requests"
import * as TestObjectServer from "@rookery/testkit/TestObjectServer"
import { Effect } from "effect"
import { writeFile } from "node:fs/promises"
import { createServer, type IncomingMessage } from "node:http"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import { text } from "node:stream/consumers"
import { vi } from "vitest"
import { type Environment, keyOf, open, settingsOf } from "./Buckets.ts"
import { folder, untilOk } from "./Servers.ts"

const hourMillis = 3_600_000

/** Starts a bucket, and one server that plays STS, the agent of containers and the instance metadata. */
const makePlatform = Effect.gen(function*() {
  const access = { bucket: "b", region: "us-east-1", accessKeyId: "ASIA", secretAccessKey: "s/+", sessionToken: "t0" }
  const objects = yield* TestObjectServer.make(access)
  const state = { identity: "first", expiresAt: Date.now() + hourMillis, issued: 0, requests: 0, isDown: false }
  const issue = () => {
    state.issued++
    const Expiration = new Date(state.expiresAt).toISOString()
    return { AccessKeyId: "ASIA", SecretAccessKey: "s/+", Token: access.sessionToken, Expiration }
  }
  const answer = ({ headers, method, url }: IncomingMessage, form: URLSearchParams): string | undefined => {
    const roles = "/latest/meta-data/iam/security-credentials/"
    const hasSession = headers["x-aws-ec2-metadata-token"] === "session"
    if (method === "PUT" && url === "/latest/api/token" && headers["x-aws-ec2-metadata-token-ttl-seconds"]) {
      return "session"
    }
    if (url === roles && hasSession) return "pictures\n"
    if (url === `${roles}pictures` && hasSession) return JSON.stringify({ Code: "Success", ...issue() })
    if (url === "/container" && headers.authorization === state.identity) return JSON.stringify(issue())
    const fields = ["Action", "Version", "RoleArn", "RoleSessionName", "WebIdentityToken"].map((name) => form.get(name))
    if (fields.join() !== `AssumeRoleWithWebIdentity,2011-06-15,arn:role,rookery,${state.identity}`) return undefined
    const { Token: SessionToken, ...rest } = issue()
    const elements = Object.entries({ SessionToken, ...rest }).map(([name, value]) => `<${name}>${value}</${name}>`)
    return `<Credentials>${elements.join("")}</Credentials>`
  }
  const server = createServer((request, response) =>
    void text(request).then((body) => {
      state.requests++
      const found = state.isDown ? undefined : answer(request, new URLSearchParams(body))
      response.writeHead(found === undefined ? 403 : 200).end(found ?? "<Error><Message>Not you</Message></Error>")
    })
  )
  yield* Effect.acquireRelease(
    Effect.callback<void>((resume) => void server.listen(0, "127.0.0.1", () => resume(Effect.void))),
    () => Effect.sync(() => server.close().closeAllConnections())
  )
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const tokenFile = join(yield* folder, "token")
  const setIdentity = (identity: string) => Effect.promise(() => writeFile(tokenFile, `${state.identity = identity}\n`))
  yield* setIdentity("first")
  const common = {
    S3_ENDPOINT: objects.endpoint,
    S3_BUCKET: "b",
    AWS_ENDPOINT_URL_STS: url,
    AWS_EC2_METADATA_SERVICE_ENDPOINT: `${url}/`
  }
  const roles = {
    "web identity": { ...common, AWS_ROLE_ARN: "arn:role", AWS_WEB_IDENTITY_TOKEN_FILE: tokenFile },
    container: {
      ...common,
      AWS_CONTAINER_CREDENTIALS_FULL_URI: `${url}/container`,
      AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: tokenFile
    },
    instance: { ...common, S3_INSTANCE_ROLE: "true" }
  }
  return { access, common, objects, roles, setIdentity, state }
})

const bytes = Buffer.from("x")

describe("credentials for S3", () => {
  it.live("may be a key with a session token, which wins over a role", () =>
    Effect.scoped(Effect.gen(function*() {
      const { access, objects, roles, state } = yield* makePlatform
      access.sessionToken = "t".repeat(2_000)
      const key = { S3_ACCESS_KEY_ID: "ASIA", S3_SECRET_ACCESS_KEY: "s/+", S3_SESSION_TOKEN: access.sessionToken }
      const { store } = yield* open({ ...roles.container, ...key })
      yield* store.put(keyOf(1), bytes)
      assert.deepStrictEqual([objects.objects.size, state.issued], [1, 0])
      access.sessionToken = "next"
      assert.include((yield* Effect.flip(store.put(keyOf(2), bytes))).message, "ExpiredToken")
    })))

  it.live("and the address do not come from the variables of Amazon's tools", () =>
    Effect.scoped(Effect.gen(function*() {
      const { common, objects, state } = yield* makePlatform
      yield* Effect.addFinalizer(() => Effect.sync(() => vi.unstubAllEnvs()))
      const variables = {
        AWS_EC2_METADATA_SERVICE_ENDPOINT: common.AWS_EC2_METADATA_SERVICE_ENDPOINT,
        AWS_ENDPOINT_URL_S3: common.AWS_ENDPOINT_URL_STS,
        AWS_DEFAULTS_MODE: "auto",
        AWS_USE_FIPS_ENDPOINT: "true",
        AWS_USE_DUALSTACK_ENDPOINT: "true",
        AWS_REQUEST_CHECKSUM_CALCULATION: "WHEN_SUPPORTED"
      }
      for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value)
      const key = { S3_ACCESS_KEY_ID: "ASIA", S3_SECRET_ACCESS_KEY: "s/+", S3_SESSION_TOKEN: "t0" }
      yield* (yield* open({ ...common, ...key })).store.put(keyOf(1), bytes)
      assert.deepStrictEqual([objects.objects.size, state.requests], [1, 0])
    })))

  it.live.each(["web identity", "container", "instance"] as const)(
    "come from the %s role, and again when the store refuses them",
    (kind) =>
      Effect.scoped(Effect.gen(function*() {
        const { access, objects, roles, setIdentity, state } = yield* makePlatform
        const { store } = yield* open(roles[kind])
        yield* Effect.forEach([1, 2, 3], (id) => store.put(keyOf(id), bytes), { concurrency: 3 })
        assert.strictEqual(state.issued, 1)
        access.sessionToken = "t1"
        yield* setIdentity("second")
        yield* untilOk(store.put(keyOf(4), bytes))
        assert.deepStrictEqual([objects.objects.size, state.issued], [4, 2])

        state.isDown = true
        const { message } = yield* Effect.flip((yield* open(roles[kind])).store.get(keyOf(1)))
        assert.include(message, `no credentials for the ${kind} role from 127.0.0.1:`)
        assert.include(message, "status 403: Not you")
      }))
  )

  it.live("are renewed before they expire, and used until then if that fails", () =>
    Effect.scoped(Effect.gen(function*() {
      const { access, roles, state } = yield* makePlatform
      let now = Date.now()
      const provider = Credentials.make(yield* settingsOf(roles.instance), () => now)
      const token = Effect.tryPromise(async () => (await provider.get()).sessionToken)
      assert.strictEqual(yield* token, "t0")
      access.sessionToken = "t1"
      now = state.expiresAt - 60_000
      state.expiresAt += hourMillis
      yield* untilOk(Effect.filterOrFail(token, (found) => found === "t1"))
      assert.strictEqual(state.issued, 2)
      state.isDown = true
      now = state.expiresAt - 60_000
      assert.strictEqual(yield* token, "t1")
      now = state.expiresAt
      assert.include(String((yield* Effect.flip(token)).cause), "Not you")
    })))
})

/** These only compute addresses, and send nothing. */
describe("the settings of a bucket", () => {
  const roleUrl = (env: Environment) =>
    Effect.map(settingsOf({ S3_BUCKET: "b", ...env }), (settings) => "role" in settings && settings.role.url)

  it.effect("name no role unless the operator or the platform does", () =>
    Effect.gen(function*() {
      assert.include((yield* Effect.flip(roleUrl({}))).message, "set S3_INSTANCE_ROLE")
      const halfKey = { S3_INSTANCE_ROLE: "true", S3_ACCESS_KEY_ID: "AKIA" }
      assert.include((yield* Effect.flip(roleUrl(halfKey))).message, "S3_SECRET_ACCESS_KEY")
    }))

  it.effect("have Amazon's addresses as defaults", () =>
    Effect.gen(function*() {
      const identity = { AWS_ROLE_ARN: "arn:role", AWS_WEB_IDENTITY_TOKEN_FILE: "/token", S3_REGION: "eu-west-1" }
      assert.strictEqual(yield* roleUrl(identity), "https://sts.eu-west-1.amazonaws.com")
      assert.strictEqual(
        yield* roleUrl({ AWS_CONTAINER_CREDENTIALS_RELATIVE_URI: "/v2/x" }),
        "http://169.254.170.2/v2/x"
      )
      assert.strictEqual(yield* roleUrl({ S3_INSTANCE_ROLE: "true" }), "http://169.254.169.254")
    }))

  it.effect("put the bucket into the host name only where that can work", () =>
    Effect.gen(function*() {
      const { ListObjectsV2Command, S3Client } = yield* loadSdk
      const requestHandler = {
        handle: ({ headers, path, protocol }) =>
          Promise.reject(new Error(`${protocol}//${headers.host}${path.slice(0, -1)}`))
      }
      const urlFor = Effect.fnUntraced(function*(env: Environment) {
        const settings = yield* settingsOf({
          S3_ACCESS_KEY_ID: "a",
          S3_SECRET_ACCESS_KEY: "s",
          S3_BUCKET: "pics",
          ...env
        })
        const client = new S3Client({
          ...configOf(settings, { accessKeyId: "a", secretAccessKey: "s" }),
          requestHandler
        })
        const command = new ListObjectsV2Command({ Bucket: settings.bucket })
        return yield* Effect.promise(() => client.send(command).catch(({ message }) => message))
      })
      assert.strictEqual(yield* urlFor({}), "https://pics.s3.us-east-1.amazonaws.com")
      assert.strictEqual(yield* urlFor({ S3_REGION: "cn-north-1" }), "https://pics.s3.cn-north-1.amazonaws.com.cn")
      assert.strictEqual(yield* urlFor({ S3_BUCKET: "a.b" }), "https://s3.us-east-1.amazonaws.com/a.b")
      assert.strictEqual(yield* urlFor({ S3_ENDPOINT: "http://[::1]:9000" }), "http://[::1]:9000/pics")
      const own = { S3_ENDPOINT: "https://s3.example.org", S3_REGION: "my_site" }
      assert.strictEqual(yield* urlFor({ ...own, S3_BUCKET: "a.b" }), "https://a.b.s3.example.org")
      assert.strictEqual(yield* urlFor({ ...own, S3_BUCKET: "b" }), "https://b.s3.example.org")
      assert.strictEqual(yield* urlFor({ ...own, S3_PATH_STYLE: "true" }), "https://s3.example.org/pics")
    }))
})
