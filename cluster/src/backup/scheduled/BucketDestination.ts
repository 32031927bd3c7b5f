/** Keeps backups in an S3 bucket. Nothing passes through the local disk. */
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as LargeObjects from "@rookery/store/s3/LargeObjects"
import * as Listing from "@rookery/store/s3/Listing"
import * as Requests from "@rookery/store/s3/Requests"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { CHUNK_BYTES, type Source } from "../Source.ts"
import type { Destination } from "./Destination.ts"

/** `path` has no leading or trailing slash. */
export const make = (settings: Requests.Settings, path: string, partMegabytes: number): Destination => {
  const s3 = Requests.makeClient(settings, "backups")
  const prefix = path === "" ? "" : `${path}/`
  const address = `s3://${settings.bucket}${path === "" ? "" : `/${path}`}`
  const explain = (error: StoreError) =>
    new AdminError({
      message: `${address} at ${new URL(settings.endpoint).host}: ${error.operation} failed: ${reasonOf(error)}`
    })
  const parts = {
    partBytes: partMegabytes * 2 ** 20,
    tooLarge: `the backup has more than ${LargeObjects.partsMax} parts: raise BACKUP_S3_PART_MEGABYTES`
  }
  const listing = (filter: Listing.Filter) =>
    Listing.list(s3, "listing", filter, Requests.withRetries).pipe(
      Stream.map(({ key, size }) => ({ name: key.slice(prefix.length), size })),
      Stream.mapError(explain)
    )
  const abort = (name: string) => Effect.mapError(LargeObjects.abortUploads(s3, prefix + name), explain)
  const sourceOf = (name: string): Source => ({
    name: `${address}/${name}`,
    beside: sourceOf,
    open: async function*(onProgress) {
      let read = 0
      const ranges = Stream.mapError(LargeObjects.read(s3, prefix + name), explain)
      for await (const { bytes, size } of Stream.toAsyncIterable(ranges)) {
        onProgress((read += bytes.length) / Math.max(1, size))
        // Later steps buffer a fixed number of chunks, so small chunks bound the memory.
        for (let at = 0; at < bytes.length; at += CHUNK_BYTES) yield bytes.subarray(at, at + CHUNK_BYTES)
      }
    }
  })
  return {
    address,
    list: Stream.runCollect(listing({ Prefix: prefix, Delimiter: "/" })),
    listBelow: (folder) => listing({ Prefix: `${prefix}${folder}/` }),
    write: (name, bytes) =>
      Effect.mapError(
        LargeObjects.write(s3, prefix + name, bytes, parts),
        (error) => error instanceof StoreError ? explain(error) : error
      ),
    abort,
    abortBelow: (folder) => abort(`${folder}/`),
    source: ({ name }) => sourceOf(name),
    remove: (name) => Effect.mapError(Requests.withRetries(Requests.remove(s3, "deleting", prefix + name)), explain)
  }
}
