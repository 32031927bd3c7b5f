/** Uploads to a bucket with Object Lock, which fails in the ways that S3 documents. */
import { assert, it } from "@effect/vitest"
import * as TestObjectServer from "@rookery/testkit/TestObjectServer"
import { Effect, Redacted, Stream } from "effect"
import { randomBytes } from "node:crypto"
import * as LargeObjects from "../../src/s3/LargeObjects.ts"
import * as Listing from "../../src/s3/Listing.ts"
import * as Requests from "../../src/s3/Requests.ts"

/** A store other than Amazon's may have a region that is no valid host name. */
const access = { bucket: "safe", region: "my_site.1", accessKeyId: "AKIATEST", secretAccessKey: "secret" }
const content = randomBytes(2_500)

const error = (status: number, code: string) => (response) => {
  response.writeHead(status).end(`<?xml version="1.0"?>\n  <Error><Code>${code}</Code></Error>`)
  return true
}
const endsEarly = (response) => Boolean(response.writeHead(200).end('<?xml version="1.0"?>\n  '))
const breaks = (response) => {
  response.writeHead(200, { "content-length": 999 }).write("<", () => response.destroy())
  return true
}
/** The store does the work. */
const losesAnswer = (response) => {
  response.end = () => response.destroy()
  return false
}

/** The first `times` requests that match get the fault. Returns what was read back, and how many matched. */
const roundTrip = Effect.fnUntraced(function*(pattern: RegExp, fault, times: number, partBytes = 1_000) {
  let matched = 0
  const intercept = ({ method, url }, response) =>
    pattern.test(`${method} ${url}`) && ++matched <= times && fault(response)
  const { endpoint } = yield* TestObjectServer.make({ ...access, isLocked: true, intercept })
  const s3 = Requests.makeClient({ ...access, endpoint, secretAccessKey: Redacted.make("secret"), pathStyle: true })
  const trip = Effect.gen(function*() {
    yield* LargeObjects.write(s3, "a", Stream.make(content.subarray(0, 700), content.subarray(700)), {
      partBytes,
      tooLarge: ""
    })
    const listed = yield* Stream.runCollect(Listing.list(s3, "listing", {}, Requests.withRetries))
    assert.deepStrictEqual(listed, [{ key: "a", size: content.length }])
    const ranges = yield* Stream.runCollect(LargeObjects.read(s3, "a"))
    assert.isTrue(content.equals(Buffer.concat(ranges.map(({ bytes }) => bytes))))
  })
  return {
    failure: yield* Effect.match(trip, { onSuccess: () => undefined, onFailure: ({ message }) => message }),
    matched
  }
})

const [begin, part, finish] = [/^POST .*uploads/, /partNumber=2/, /^POST .*uploadId/]

it.live("an upload outlasts transient failures at each step", () =>
  Effect.forEach(
    [
      [finish, error(200, "InternalError"), 1],
      [finish, error(200, "SlowDown"), 1],
      [finish, error(503, "ServiceUnavailable"), 3],
      [finish, error(409, "OperationAborted"), 3],
      [finish, endsEarly, 1],
      [finish, breaks, 1],
      [finish, losesAnswer, 1],
      [begin, error(500, "InternalError"), 3],
      [begin, error(200, "InternalError"), 1],
      [part, error(400, "RequestTimeout"), 3],
      [part, error(400, "BadDigest"), 1],
      [part, error(400, "IncompleteBody"), 1],
      [part, error(429, "TooManyRequests"), 3],
      [/list-type/, error(200, "InternalError"), 1],
      [/list-type/, endsEarly, 1],
      [/^GET \/safe\/a/, breaks, 1]
    ] as const,
    ([pattern, fault, times], i) =>
      Effect.map(
        roundTrip(pattern, fault, times),
        (result) => assert.deepStrictEqual(result, { failure: undefined, matched: times + 1 }, `case ${i}`)
      ),
    { concurrency: "unbounded" }
  ), 60_000)

it.live("a small object takes one request, and a refusal is not repeated", () =>
  Effect.gen(function*() {
    assert.deepStrictEqual(yield* roundTrip(/^P/, breaks, 0, content.length), { failure: undefined, matched: 1 })
    for (const [status, code] of [[200, "InvalidPart"], [403, "AccessDenied"], [404, "NoSuchUpload"]] as const) {
      const { failure, matched } = yield* roundTrip(finish, error(status, code), 9)
      assert.include(failure, code)
      assert.strictEqual(matched, 1)
    }
  }))

it.live("a list needs no IsTruncated", () =>
  Effect.gen(function*() {
    const xml = "<ListBucketResult><Contents><Key>a</Key><Size>2500</Size></Contents></ListBucketResult>"
    const bare = (response) => Boolean(response.writeHead(200).end(xml))
    assert.deepStrictEqual(yield* roundTrip(/list-type/, bare, 1), { failure: undefined, matched: 1 })
  }).pipe(Effect.scoped))

it.live("dates in another format fail no request", () =>
  Effect.gen(function*() {
    const withOddDates = (response) => {
      for (const name of ["last-modified", "x-amz-abort-date", "x-amz-object-lock-retain-until-date"]) {
        response.setHeader(name, "2027-01-08T02:00:00Z")
      }
      const end = response.end.bind(response)
      const date = "<LastModified>Fri, 08 Jan 2027 02:00:00 GMT</LastModified>"
      response.end = (body) => end(typeof body === "string" ? body.replace("<Contents>", `$&${date}`) : body)
      return false
    }
    for (const pattern of [begin, /list-type/, /^GET \/safe\/a/]) {
      assert.deepStrictEqual(yield* roundTrip(pattern, withOddDates, Infinity), { failure: undefined, matched: 1 })
    }
  }), 200_000)
