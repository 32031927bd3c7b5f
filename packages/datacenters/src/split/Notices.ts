/**
 * Stops a cell that was restored from before its split, and so serves the accounts of the other half too. If the cell was
 * alone at the time of the backup, it has no links. So the datacenters that know the split tell its fronts over HTTP,
 * whenever its runners do not answer.
 */
import * as Secrets from "@rookery/front/features/auth/Secrets"
import * as MediaLinks from "@rookery/front/features/membersOnly/MediaLinks"
import * as Jobs from "@rookery/observe/Jobs"
import * as Copy from "@rookery/store/backup/Copy"
import * as Seal from "@rookery/store/cluster/SplitSeal"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { Clock, Effect, FiberSet } from "effect"
import type { SqlClient } from "effect/sql"
import { createHmac } from "node:crypto"
import type { IncomingMessage, Server } from "node:http"
import * as Topology from "../Topology.ts"

export const header = "x-rookery-split"

const sendMillis = 1_000
/** Allows for wrong clocks. Whoever has recorded a notice cannot use it later, against a site that has gone back. */
const ageMillisMax = 600_000
/** One for each datacenter, if all have started apart. */
const keysMax = 64

/**
 * The keys are those of media links. A front makes one at its first start, so the backup has a key that all datacenters know.
 * A staging copy has the keys of its original. So it adds the name of its own media store, and neither can seal the other.
 */
const keysOf = (store: InstanceStore["Service"], copyPlace: string | undefined) =>
  Effect.map(
    MediaLinks.secretsOf(store),
    (keys): ReadonlyArray<string> => copyPlace === undefined ? keys : keys.map((key) => `${key} ${copyPlace}`)
  )

const sign = (key: string, text: string): string =>
  createHmac("sha256", key).update(`split notice ${text}`).digest("base64url")

/** The value of the header: both names, the time in milliseconds since 1970, and a signature for each key. */
export const noticeOf = (keys: ReadonlyArray<string>, from: string, to: string, now: number): string => {
  const text = `${from} ${to} ${now}`
  return [text, ...keys.map((key) => sign(key, text))].join(" ")
}

/** Fails while the cell is down, which is the usual case, and which the probes report. */
const deliver = (front: string, notice: string): Effect.Effect<void> =>
  Effect.tryPromise((signal) =>
    fetch(`${front}/health`, { method: "HEAD", headers: { [header]: notice }, redirect: "manual", signal })
  ).pipe(Effect.timeout(2 * sendMillis), Effect.ignore)

/**
 * Sends notices until the scope closes. They also go to the site's public address: without its `cell.env`, a restored server
 * may listen only on loopback, behind its proxy. A staging copy leaves that address out, since it may be the original's.
 */
export const send = Effect.fnUntraced(
  function*(topology: Topology.Linked & Pick<Topology.Topology, "fronts">, publicUrl: string) {
    const [store, copyPlace] = [yield* InstanceStore, yield* Copy.mediaPlace]
    const publicUrls = copyPlace === undefined ? [publicUrl] : []
    const round = Effect.gen(function*() {
      const { own, splits = [] } = topology.datacenters
      const silent = splits.filter(({ from }) => from !== own && Topology.isDown(topology, from, ["runners"]))
      if (silent.length === 0) return
      const [keys, now] = [yield* keysOf(store, copyPlace), yield* Clock.currentTimeMillis]
      const deliveries = silent.flatMap(({ from, to }) => {
        const notice = noticeOf(keys, Topology.nameOf(topology, from), Topology.nameOf(topology, to), now)
        return [...new Set([...topology.fronts[from]!, ...publicUrls])].map((front) => deliver(front, notice))
      })
      yield* Effect.all(deliveries, { concurrency: "unbounded", discard: true })
    })
    yield* Jobs.start({ name: "split-notices", everyMillis: sendMillis }, round)
  }
)

/** Reads notices beside the routes, so that no limit or option keeps them out. A forged notice costs no query. */
export const listen = Effect.fnUntraced(function*(server: Server) {
  const keys = yield* keysOf(yield* InstanceStore, yield* Copy.mediaPlace)
  const run = yield* FiberSet.makeRuntime<SqlClient.SqlClient>()
  const onRequest = ({ headers }: IncomingMessage): void => {
    const notice = headers[header]
    if (typeof notice !== "string") return
    const [from = "", to = "", time = "", ...signatures] = notice.split(" ", 3 + keysMax)
    // Compares digests, so that the time taken says nothing about a signature.
    const given = signatures.map(Secrets.digest)
    const isSigned = keys.some((key) => given.includes(Secrets.digest(sign(key, `${from} ${to} ${time}`))))
    if (!isSigned || Math.abs(Date.now() - Number(time)) > ageMillisMax) return
    run(Effect.catch(Seal.outdate(from, to), (error) => Effect.logWarning("a notice of a split is lost", error)))
  }
  yield* Effect.acquireRelease(
    Effect.sync(() => server.on("request", onRequest)),
    () => Effect.sync(() => server.off("request", onRequest))
  )
})
