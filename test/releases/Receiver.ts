/** A program that receives webhooks. */
import { vi } from "@effect/vitest"
import { Effect } from "effect"
import { createHmac } from "node:crypto"
import { createServer, type IncomingHttpHeaders } from "node:http"
import type { AddressInfo } from "node:net"
import { text } from "node:stream/consumers"

/** Lets fronts send to it. */
export const env = { WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1" }

interface Delivery {
  readonly headers: IncomingHttpHeaders
  readonly body: string
}

const isSignedWith = (secret: string, { body, headers }: Delivery): boolean => {
  const signature = createHmac("sha256", Buffer.from(secret.slice("whsec_".length), "base64"))
    .update(`${String(headers["webhook-id"])}.${String(headers["webhook-timestamp"])}.${body}`).digest("base64")
  return String(headers["webhook-signature"]).split(" ").includes(`v1,${signature}`)
}

/** Listens until the scope closes. */
export const start = Effect.gen(function*() {
  const deliveries = new Set<Delivery>()
  const server = createServer((request, response) =>
    void text(request).then((body) => {
      deliveries.add({ headers: request.headers, body })
      response.end()
    })
  )
  yield* Effect.acquireRelease(
    Effect.promise(() => new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))),
    () => Effect.sync(() => server.close().closeAllConnections())
  )
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/hook`,
    /** Waits for an event of this type that the secret has signed, and returns its body. */
    take: async (type: string, secret: string): Promise<string> => {
      const matches = (one: Delivery) => JSON.parse(one.body).type === type && isSignedWith(secret, one)
      const found = await vi.waitUntil(() => [...deliveries].find(matches), { timeout: 60_000 })
      deliveries.delete(found)
      return found.body
    }
  }
})

export type Receiver = Effect.Success<typeof start>
