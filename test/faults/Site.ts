/** Two fronts and a runner behind HAProxy, with people who use them. The network to each of their servers can fail. */
import { assert } from "@effect/vitest"
import * as Client from "@rookery/testkit/Client"
import * as TestObjectServer from "@rookery/testkit/TestObjectServer"
import { Effect } from "effect"
import { upload } from "../cluster/Pictures.ts"
import * as Scenario from "../oracle/Scenario.ts"
import * as Balancer from "./Balancer.ts"
import type { Fixture } from "./Fixture.ts"
import { linkTo } from "./Links.ts"
import * as RequestLoops from "./RequestLoops.ts"
import * as Visitors from "./Visitors.ts"

/** The runner listens here. Other members reach its proxy, at the same port of 127.0.0.1. */
const runnerHost = "127.0.0.2"

const bucket = { bucket: "pictures", region: "eu-test-1", accessKeyId: "AKIATEST", secretAccessKey: "secret" }

const send = ({ token }: Visitors.Visitor, url: string, body?: URLSearchParams): Promise<Response> =>
  fetch(url, { headers: { authorization: `Bearer ${token}` }, ...(body === undefined ? {} : { method: "POST", body }) })

const write = (visitor: Visitors.Visitor, url: string) =>
  Effect.promise(async () => {
    const response = await send(visitor, url, new URLSearchParams())
    assert.strictEqual(response.status, 200, await response.text())
  })

/** The reader liked the newest post of their home timeline. The writer posts all the time. */
const makePeople = Effect.fnUntraced(function*(url: string) {
  const { people } = yield* Scenario.make(
    yield* Client.make({ attemptMillis: 5_000, patienceMillis: 40_000 }),
    "guest",
    3
  )
  const [author, reader, writer] = yield* Effect.all([
    Visitors.signIn(people[0]!.id),
    Visitors.signIn(people[1]!.id),
    Visitors.signIn(people[2]!.id)
  ])
  const account = `${url}/api/v1/accounts/${people[0]!.id}`
  yield* write(reader, `${account}/follow`)
  // Fronts do not remember who may load a picture that is in no post yet.
  const uploaded = yield* upload(url, author.token)
  const posted = yield* Effect.promise(() =>
    send(author, `${url}/api/v1/statuses`, new URLSearchParams({ "media_ids[]": uploaded.id }))
  )
  assert.strictEqual(posted.status, 200)
  const picture = new URL(uploaded.url).pathname
  const liked = yield* Visitors.post(author, url, "hello")
  yield* write(reader, `${url}/api/v1/statuses/${liked}/favourite`)
  const requests = {
    home: () => send(reader, `${url}/api/v1/timelines/home`),
    profile: () => fetch(`${account}/statuses`),
    trends: () => fetch(`${url}/api/v1/trends/tags`),
    picture: () => fetch(`${url}${picture}`),
    post: () => send(writer, `${url}/api/v1/statuses`, new URLSearchParams({ status: "again" }))
  }
  return { liked, requests, writer }
})

export type Kind = keyof Effect.Success<ReturnType<typeof makePeople>>["requests"]

/** Starts everything. It runs until the scope closes. */
export const start = Effect.fnUntraced(function*(fixture: Fixture) {
  const objects = yield* TestObjectServer.make(bucket)
  const links = yield* Effect.all({
    postgres: linkTo(fixture.postgresUrl),
    redis: linkTo(fixture.redisUrl),
    nats: linkTo(fixture.natsUrl),
    objects: linkTo(objects.endpoint),
    runner: linkTo(`tcp://${runnerHost}`)
  })
  const env = {
    DATABASE_URL: links.postgres.url,
    REDIS_URL: links.redis.url,
    NATS_URL: links.nats.url,
    MEDIA_STORE: "s3",
    S3_ENDPOINT: links.objects.url,
    S3_BUCKET: bucket.bucket,
    S3_REGION: bucket.region,
    S3_ACCESS_KEY_ID: bucket.accessKeyId,
    S3_SECRET_ACCESS_KEY: bucket.secretAccessKey,
    S3_PATH_STYLE: "true"
  }
  const startRunner = fixture.startRunner({
    env: { ...env, RUNNER_LISTEN_HOST: runnerHost, RUNNER_PORT: new URL(links.runner.url).port }
  })
  const [runner, ...fronts] = yield* Effect.all(
    [startRunner, fixture.startFront({ env }), fixture.startFront({ env })],
    { concurrency: 3 }
  )
  const url = yield* Balancer.start(fronts.map((front) => front.url))
  const { liked, requests, writer } = yield* makePeople(url)
  return {
    fronts,
    liked,
    links,
    objects,
    runner,
    startRunner,
    traffic: yield* RequestLoops.start(requests),
    url,
    writer
  }
})

export type Site = Effect.Success<ReturnType<typeof start>>
