/** Implements the `RemoteContentFetcher` actor. All such actors of one runner share their requests to the owner. */
import { Unavailable } from "@rookery/protocol/Errors"
import { Effect } from "effect"
import { Entity } from "effect/cluster"
import * as PostContentCodec from "../messages/PostContentCodec.ts"
import { RemoteContentFetcher } from "./RemoteContentFetcher.ts"
import type { Fetched, Fetcher } from "./RemoteContents.ts"

const answerOf = (wants: ReadonlyArray<PostContentCodec.Want>, fetched: ReadonlyArray<Fetched>): Uint8Array =>
  PostContentCodec.encodeAnswer({
    contents: fetched.filter((one) => typeof one === "object"),
    later: wants.flatMap(({ id }, i) => fetched[i] === "later" ? [id] : [])
  })

export const RemoteContentFetcherLive = (fetcher: Fetcher) =>
  RemoteContentFetcher.toLayer(
    Effect.gen(function*() {
      const { entityId } = yield* Entity.CurrentAddress
      const origin = Number(entityId.split("-")[0])
      const unreadable = () => new Unavailable({ reason: "the list of wanted posts cannot be decoded" })
      return RemoteContentFetcher.of({
        Fetch: ({ payload }) =>
          Effect.gen(function*() {
            const wants = yield* Effect.try({
              try: () => PostContentCodec.decodeWants(payload.wants),
              catch: unreadable
            })
            return answerOf(wants, yield* fetcher.fetch(origin, wants))
          }),
        Keep: ({ payload }) =>
          Effect.mapError(
            fetcher.keep(origin, payload.id, payload.changes),
            (error) => new Unavailable({ reason: String(error) })
          )
      })
    }),
    { concurrency: "unbounded", disableFatalDefects: true }
  )
