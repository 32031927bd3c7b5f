/** Sends requests to `PUBLIC_URL`, as a client does, and asks the front how they arrived. */
import * as RoundTrip from "@rookery/domain/instance/RoundTrip"
import * as DoctorKey from "@rookery/store/instance/DoctorKey"
import { Effect, Option, Result, Schema } from "effect"
import { randomBytes } from "node:crypto"
import { type Check, failure, type Finding, type Group, ok, sizeOf, skipped, warning } from "./Check.ts"
import * as Encryption from "./Encryption.ts"
import * as Http from "./Http.ts"
import * as PostgresChecks from "./PostgresChecks.ts"
import * as ProxyHeaders from "./ProxyHeaders.ts"

const roundTrip = "Round trip"
const boundary = "rookery-doctor"
/** The first byte of a WebSocket's close frame. */
const closeFrame = 0x88
/** The size to send comes from an answer, which could say anything. The file is made in memory. */
const uploadBytesMax = 256 * 1_024 ** 2

const addressOf = (url: string, isSet: boolean): Finding => {
  const { hostname, protocol } = new URL(url)
  const advice = "put a proxy with TLS before Rookery, and set PUBLIC_URL to its https address"
  if (["0.0.0.0", "[::]"].includes(hostname)) {
    return failure(
      `links would start with ${url}, which no client can open`,
      "set PUBLIC_URL to the address that clients use"
    )
  }
  if (Encryption.isLocal(hostname) && !isSet) {
    return warning(`not set, so links start with ${url} and work only on this machine`, `for other people, ${advice}`)
  }
  return protocol === "https:" || Encryption.isLocal(hostname)
    ? ok(url)
    : warning(`${url} has no TLS, so passwords and tokens are not encrypted`, advice)
}

const advise = (reason: string): string => {
  if (/certificate|altnames/i.test(reason)) {
    return "give the proxy a valid certificate for this host, with its chain; NODE_EXTRA_CA_CERTS names a CA of your own"
  }
  if (/ENOTFOUND|EAI_AGAIN/.test(reason)) return "let the host of PUBLIC_URL point to the proxy in DNS"
  if (/SSL|TLS/.test(reason)) return "let the proxy speak TLS on this port, or correct PUBLIC_URL"
  return "start the proxy and open its port, or correct PUBLIC_URL"
}

const isRookeryError = ({ body, headers }: Http.Reply): boolean =>
  headers["x-request-id"] !== undefined && body.toString().startsWith('{"error"')

const isRefusal = (status: number, reply: Http.Reply): boolean => reply.status === status && isRookeryError(reply)

/** Requests for each cell of the site. A random choice among equal cells misses this one once in 3,000 checks. */
const attemptsPerCell = 8

const notReached = warning(
  "only fronts of other databases answered, probably those of another cell or datacenter",
  "run this command there too, and check that the load balancer has the fronts of this one"
)

/**
 * Only fronts of this database accept the doctor's key, but a load balancer may choose those of `others`, the number of
 * other cells and datacenters. Repeats `attempt` while its result may come from such a front.
 */
const untilOwnFront = <A, E, R>(
  others: number,
  isFromOther: (result: NoInfer<A>) => boolean,
  attempt: Effect.Effect<A, E, R>
): Effect.Effect<A, E, R> =>
  others === 0 ? attempt : Effect.repeat(attempt, {
    while: (result: A): boolean => isFromOther(result),
    times: attemptsPerCell * (others + 1)
  })

/** Why the reply is not that of a front of this database. */
const refusalOf = (reply: Http.Reply, others: number): Finding => {
  const { body, headers, status } = reply
  if (headers.location !== undefined) {
    return failure(
      `it redirects to ${headers.location}`,
      "set PUBLIC_URL to the final address, and do not redirect /api/"
    )
  }
  const isRookery = isRookeryError(reply)
  if (isRookery && status === 404) {
    return others > 0 ? notReached : failure(
      "a Rookery answers, but it has another database or an older version",
      "let the proxy send all paths to the fronts of this database, or correct PUBLIC_URL"
    )
  }
  if (isRookery) return failure(`a front answers ${status}: ${body.toString()}`, "see its log, and try again")
  return status >= 502 && status <= 504
    ? failure(`the proxy answers ${status}`, "start a front, and let the proxy reach its HOST and PORT")
    : failure(
      `something else than Rookery answers, with status ${status}`,
      "let the proxy send all paths to the fronts, or correct PUBLIC_URL"
    )
}

const decode = Schema.decodeUnknownOption(Schema.fromJsonString(RoundTrip.Seen))

/** Uploads a file of zeros. `seen` is undefined unless a front of this database answered. */
const post = Effect.fnUntraced(function*(url: string, fileBytes: number) {
  const body = Buffer.concat([
    Buffer.from(`--${boundary}\r\ncontent-disposition: form-data; name="${RoundTrip.fileName}"; filename="a"\r\n\r\n`),
    Buffer.alloc(fileBytes),
    Buffer.from(`\r\n--${boundary}--\r\n`)
  ])
  const headers = {
    [RoundTrip.keyHeader]: yield* DoctorKey.hold,
    "content-type": `multipart/form-data; boundary=${boundary}`,
    "x-forwarded-for": ProxyHeaders.forged
  }
  const reply = yield* Http.send(url + RoundTrip.path, { headers, body })
  return { reply, seen: Option.getOrUndefined(decode(reply.body.toString())) }
}, Effect.scoped)

const webSocketAdvice = "let the proxy pass WebSockets at /api/v1/streaming, with the headers Upgrade and Connection"

const upgrade = Effect.fnUntraced(function*(url: string) {
  const headers = {
    [RoundTrip.keyHeader]: yield* DoctorKey.hold,
    connection: "Upgrade",
    upgrade: "websocket",
    "sec-websocket-version": "13",
    "sec-websocket-key": randomBytes(16).toString("base64")
  }
  return { reply: yield* Http.send(`${url}/api/v1/streaming`, { headers }) }
}, Effect.scoped)

const webSocket = (url: string, others: number) =>
  Effect.map(
    untilOwnFront(others, ({ reply }) => isRefusal(401, reply), upgrade(url)),
    ({ reply: { body, status } }) =>
      status === 101 && body[0] === closeFrame
        ? ok("an upgrade reaches the front")
        : failure(`an upgrade got status ${status} and no WebSocket`, webSocketAdvice)
  )

const uploadAdvice =
  "let the proxy pass bodies of MEDIA_MAX_BYTES and VIDEO_MAX_BYTES, with 1 MB more, or lower these settings"

/**
 * Another cell's front refuses before it has read the file, which can reset the connection. A proxy reports that as an
 * error or as 502.
 */
const mayBeOtherFront = (sent: Result.Result<{ readonly reply: Http.Reply }, unknown>): boolean =>
  Result.isFailure(sent) || sent.success.reply.status === 502 || isRefusal(404, sent.success.reply)

const upload = (url: string, others: number, bytes: number) =>
  untilOwnFront(others, mayBeOtherFront, Effect.result(post(url, bytes))).pipe(
    Effect.flatMap(Effect.fromResult),
    Effect.map(({ reply, seen }) =>
      seen?.uploadBytes === bytes
        ? ok(`a file of ${sizeOf(bytes)} reaches the front`)
        : failure(`a file of ${sizeOf(bytes)} got status ${reply.status}`, uploadAdvice)
    )
  )

const notRunning = warning(
  "no server runs yet, so nothing was sent to PUBLIC_URL",
  "start the server and its proxy, and run this command again"
)

/** `postgresUrl` is undefined if the embedded database does not run. `others` counts other cells and datacenters. */
export const make = (url: string, isSet: boolean, postgresUrl: string | undefined, others = 0): Group => {
  /** The outcome of the round trip, for the checks after it. */
  let trip: { readonly seen: RoundTrip.Seen; readonly localPort: number | undefined } | undefined
  let whyNoTrip = "no server runs yet"
  const travel = Effect.gen(function*() {
    if (!(yield* PostgresChecks.isServed)) return notRunning
    whyNoTrip = "no front of this database was reached"
    const { reply, seen } = yield* untilOwnFront(others, ({ reply }) => isRefusal(404, reply), post(url, 0))
    if (seen === undefined) return refusalOf(reply, others)
    trip = { seen, localPort: reply.localPort }
    return ok(`${url} leads to a front of this database, version ${seen.version}`)
  })
  const later = (name: string, run: (found: NonNullable<typeof trip>) => PostgresChecks.Query): Check => ({
    name,
    needs: [roundTrip],
    advise,
    run: Effect.suspend(() =>
      trip === undefined ? Effect.succeed(skipped(whyNoTrip)) : PostgresChecks.on(postgresUrl!, run(trip))
    )
  })
  const sameUrl = ({ publicUrl }: RoundTrip.Seen): Finding =>
    new URL(publicUrl).href === new URL(url).href ? ok("the front's links start with this address") : failure(
      `the front's links start with ${publicUrl}`,
      "give the fronts and this command the same PUBLIC_URL, and restart the fronts"
    )
  return [
    { name: "PUBLIC_URL", advise, run: Effect.succeed(addressOf(url, isSet)) },
    {
      name: roundTrip,
      // The key is a lock, which a pooler in transaction mode would keep.
      needs: ["PUBLIC_URL", ...(postgresUrl === undefined ? [] : [PostgresChecks.poolerName])],
      advise,
      run: postgresUrl === undefined ? Effect.succeed(notRunning) : PostgresChecks.on(postgresUrl, travel)
    },
    later("Links in answers", ({ seen }) => Effect.sync(() => sameUrl(seen))),
    later(
      "Proxy headers",
      ({ localPort, seen }) => Effect.succeed(ProxyHeaders.judge(seen, localPort, /^https:/i.test(url)))
    ),
    { ...later("WebSockets", () => webSocket(url, others)), advise: () => webSocketAdvice },
    {
      ...later("Large uploads", ({ seen }) => upload(url, others, Math.min(seen.uploadBytesMax, uploadBytesMax))),
      advise: () => uploadAdvice,
      patience: 12
    }
  ]
}
