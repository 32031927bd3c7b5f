/** A bucket for backups in a real S3 server, behind a proxy that can hold an upload halfway. */
import { assert } from "@effect/vitest"
import * as Seaweed from "@rookery/cluster/servers/Seaweed"
import * as Listing from "@rookery/store/s3/Listing"
import * as Requests from "@rookery/store/s3/Requests"
import { Deferred, Effect, Redacted, Stream } from "effect"
import { randomBytes } from "node:crypto"
import { createServer, request } from "node:http"
import type { AddressInfo } from "node:net"
import { sendFile } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import { call, type Person, signUp, soon } from "../datacenters/People.ts"

export const { isAvailable } = Seaweed

export const makeBucket = Effect.gen(function*() {
  const port = yield* Seaweed.start(yield* Program.folder)
  const keys = { accessKeyId: "admin", secretAccessKey: Redacted.make("secret") }
  const s3 = Requests.makeClient({
    endpoint: `http://127.0.0.1:${port}`,
    bucket: "safe",
    region: "us-east-1",
    pathStyle: true,
    ...keys
  })
  yield* soon("the bucket is made", s3("test", "CreateBucket", {}))
  yield* soon("the bucket takes objects", s3("test", "PutObject", { Key: "club/notes.txt", Body: new Uint8Array(1) }))

  let trap: { readonly request: RegExp; readonly onHeld: () => void } | undefined
  const proxy = createServer((incoming, answer) => {
    const { headers, method, url: path } = incoming
    // The SDK adds the name of the command to the query.
    if (trap?.request.test(`${method} ${path!.replace(/[?&]x-id=\w+/, "")}`) === true) return trap.onHeld()
    const passed = request({ host: "127.0.0.1", port, method, path, headers }, (response) => {
      response.pipe(answer.writeHead(response.statusCode!, response.headers))
    })
    incoming.pipe(passed.on("error", () => answer.destroy()))
  })
  yield* Effect.callback((resume) => void proxy.listen(0, "127.0.0.1", () => resume(Effect.void)))
  yield* Effect.addFinalizer(() => Effect.sync(() => proxy.close().closeAllConnections()))

  return {
    address: "s3://safe/club",
    /** All that a restore needs to reach it. */
    access: {
      BACKUP_S3_ENDPOINT: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
      BACKUP_S3_ACCESS_KEY_ID: "admin",
      BACKUP_S3_SECRET_ACCESS_KEY: "secret",
      BACKUP_S3_PART_MEGABYTES: "5"
    },
    names: Effect.map(Stream.runCollect(Listing.list(s3, "test")), (all) => all.map(({ key }) => key.slice(5))),
    download: (name: string) =>
      Effect.flatMap(
        s3("test", "GetObject", { Key: `club/${name}` }),
        ({ Body }) => Effect.promise(() => Body!.transformToByteArray())
      ),
    openUploads: Effect.map(s3("test", "ListMultipartUploads", {}), ({ Uploads = [] }) => Uploads.length),
    /** Runs `begin`, waits for such a request, by default the second part of an upload, and holds it during `meanwhile`. */
    halfway: Effect.fnUntraced(function*(begin, meanwhile, request = /partNumber=2&/) {
      const held = yield* Deferred.make<void>()
      trap = { request, onHeld: () => Deferred.doneUnsafe(held, Effect.void) }
      const begun = yield* begin
      yield* Effect.timeout(Deferred.await(held), "4 minutes")
      yield* meanwhile(begun)
      trap = undefined
    })
  }
})

/** The next time of day for BACKUP_AT that leaves a server some seconds to start. */
export const shortly = (): string => new Date(Date.now() + 75_000).toISOString().slice(11, 16)

/** Posts a file that needs three parts in a backup. Returns the check that it can be downloaded. */
export const postLargeFile = Effect.fnUntraced(function*(frontsUrl: string) {
  const { token } = yield* signUp(frontsUrl, "clerk")
  const bytes = Buffer.concat([Buffer.from("%PDF-1.7\n"), randomBytes(11 * 2 ** 20)])
  const { body, status } = yield* sendFile(`${frontsUrl}/api/v2/media`, token, bytes)
  assert.strictEqual(status, 200, JSON.stringify(body))
  const posted = { status: "the minutes", media_ids: [body.id], visibility: "direct" }
  assert.strictEqual((yield* call(`${frontsUrl}/api/v1/statuses`, { token, body: posted })).status, 200)
  return Effect.promise(async () => assert.isTrue(bytes.equals(await (await fetch(body.url)).bytes())))
})

/** What people read, to compare it before and after a restore. */
export const answersOf = (url: string, people: ReadonlyArray<Person>) =>
  Effect.forEach(people, ({ id, token }) =>
    Effect.forEach(
      ["timelines/home", "timelines/public", "notifications", `accounts/${id}/statuses`, `accounts/${id}/followers`],
      (path) =>
        Effect.map(call(`${url}/api/v1/${path}`, { token }), ({ json, status }) => {
          assert.strictEqual(status, 200)
          return json
        })
    ))
