/** A like, a quote and a link card between two people, whose processes or datacenters may have different versions. */
import { Effect } from "effect"
import { createServer } from "node:http"
import type { AddressInfo } from "node:net"
import { at, type Person, soon, until } from "../datacenters/People.ts"

/** Lets fronts fetch the pages of `site`. */
export const env = { LINK_PREVIEWS: "true", OUTGOING_ALLOWED_NETWORKS: "127.0.0.1" }

/** Serves pages with a title until the scope closes. Returns its URL. */
export const site = Effect.gen(function*() {
  const server = createServer((_, response) =>
    response.writeHead(200, { "content-type": "text/html" }).end("<title>News</title>")
  )
  yield* Effect.acquireRelease(
    Effect.promise(() => new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve))),
    () => Effect.sync(() => server.close().closeAllConnections())
  )
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`
})

interface Shown {
  readonly card: { readonly title: string } | null
  readonly quote: { readonly state: string } | null
  readonly favourites_count: number
  readonly quotes_count: number
}

type Reader = Pick<Person, "frontsUrl" | "token">

/** `other` likes and quotes a post of `author` with a link. Both must see each step. */
export const exchange = Effect.fnUntraced(function*(siteUrl: string, author: Reader, other: Reader) {
  const bothSee = (what: string, id: string, holds: (status: Shown) => boolean) =>
    Effect.forEach([author, other], (reader) => until(what, at(reader).api<Shown>(`/statuses/${id}`), holds))
  const url = `${siteUrl}/${crypto.randomUUID()}`
  const { id } = yield* at(author).post(`Read ${url}`)
  yield* bothSee("the card", id, ({ card }) => card?.title === "News")
  // It is 404 for a link that no post has.
  yield* soon("the link is known", at(other).api(`/timelines/link?url=${encodeURIComponent(url)}`))

  yield* at(other).like(id)
  const quote = at(other).post("Look", { quoted_status_id: id })
  const [revoked, deleted] = [yield* quote, yield* quote]
  yield* bothSee("the counts", id, (status) => status.favourites_count === 1 && status.quotes_count === 2)
  yield* until(
    "the notifications",
    at(author).api<ReadonlyArray<{ readonly status?: { readonly id: string } }>>("/notifications"),
    (all) => [id, revoked.id, deleted.id].every((wanted) => all.some(({ status }) => status?.id === wanted))
  )
  yield* at(author).api(`/statuses/${id}/quotes/${revoked.id}/revoke`, { method: "POST" })
  yield* at(other).remove(deleted.id)
  yield* bothSee("the revocation", revoked.id, ({ quote }) => quote?.state === "revoked")
  yield* bothSee("no quote counts", id, (status) => status.quotes_count === 0)
})
