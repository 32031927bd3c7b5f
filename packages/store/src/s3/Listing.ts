/** Lists the objects of a bucket. */
import { Effect, identity, Option, Stream } from "effect"
import type { StoreError } from "../StoreError.ts"
import { type S3Client, truncatedResponse } from "./Requests.ts"

export interface Listed {
  readonly key: string
  readonly size: number
}

export interface Filter {
  readonly Prefix?: string
  readonly Delimiter?: string
}

export const list = (
  s3: S3Client,
  operation: string,
  filter: Filter = {},
  retry: <A>(page: Effect.Effect<A, StoreError>) => Effect.Effect<A, StoreError> = identity
): Stream.Stream<Listed, StoreError> =>
  Stream.paginate(
    undefined as string | undefined,
    (ContinuationToken) =>
      s3(operation, "ListObjectsV2", { ...filter, ContinuationToken }).pipe(
        // The SDK takes a response without a document for an empty list.
        Effect.filterOrFail(
          (page) => (page.Name ?? page.IsTruncated ?? page.Contents) !== undefined,
          () => truncatedResponse(operation)
        ),
        retry,
        Effect.map(({ Contents = [], NextContinuationToken: next }) => [
          Contents.map(({ Key, Size }) => ({ key: Key!, size: Size! })),
          next ? Option.some(next) : Option.none()
        ])
      )
  )
