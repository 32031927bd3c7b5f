import { assert, describe, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import * as MediaUpload from "../../../src/features/media/MediaUpload.ts"
import { defaultLimits } from "../../../src/Settings.ts"

describe("the places for encoding pictures", () => {
  it.live("are not all given to one account", () =>
    Effect.gen(function*() {
      // Nothing may wait, and the file is no picture. So an upload that gets a place ends with 422, and any other with
      // 503.
      const uploads = MediaUpload.make({ ids: { mint: Effect.never } } as unknown as MediaUpload.Stores, {
        ...defaultLimits,
        picturesWaiting: 0
      })
      const statusOf = (account: bigint) =>
        Effect.map(
          Effect.flip(uploads.setPicture(AccountId.make(account), "avatar", new Uint8Array(16))),
          (error) => error._tag === "ApiError" ? error.status : error
        )
      assert.deepStrictEqual(yield* Effect.forEach([1n, 1n, 2n], statusOf, { concurrency: 3 }), [422, 503, 422])
    }))
})
