/** Lists the objects of a bucket. */
import { Effect, identity, Option, Stream } from "effect"
import type { StoreError } from "../StoreError.ts"
import { requestXml, type S3Client } from "./Requests.ts"
import { textOf } from "./Xml.ts"

export interface Listed {
  readonly key: string
  readonly size: number
}

type Page = readonly [ReadonlyArray<Listed>, Option.Option<string>]

/** Parses a response of ListObjectsV2: the objects, and the query for the next page. */
const pageOf = (xml: string): Page => {
  const objects = xml.split("<Contents>").slice(1).map((one) => ({
    key: textOf(one, "Key") ?? "",
    size: Number(textOf(one, "Size"))
  }))
  const token = textOf(xml, "NextContinuationToken")
  return [objects, token ? Option.some(`&continuation-token=${encodeURIComponent(token)}`) : Option.none()]
}

/** `filter` has more parameters of the query, each after a `&`. */
export const list = (
  s3: S3Client,
  operation: string,
  filter = "",
  retry: (page: Effect.Effect<string, StoreError>) => Effect.Effect<string, StoreError> = identity
): Stream.Stream<Listed, StoreError> =>
  Stream.paginate(
    "",
    (next) =>
      requestXml(s3, operation, { method: "GET", key: `?list-type=2${filter}${next}` }, "ListBucketResult").pipe(
        retry,
        Effect.map(pageOf)
      )
  )
