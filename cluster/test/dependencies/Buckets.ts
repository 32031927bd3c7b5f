/** Helpers for tests of buckets, which begin with the environment as a program does. */
import { load } from "@rookery/config/Load"
import * as Media from "@rookery/domain/media/Media"
import * as MediaStoreS3 from "@rookery/store/media/MediaStoreS3"
import { ConfigProvider, Effect } from "effect"
import { bucket } from "../../src/programs/DeriveBucket.ts"

export type Environment = Readonly<Record<string, string>>

/** Sees only `env`, never the environment of this process. */
export const settingsOf = (env: Environment) =>
  Effect.map(load, bucket).pipe(
    Effect.provideService(ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env: { MEDIA_STORE: "s3", ...env } }))
  )

export const open = (env: Environment) => Effect.map(settingsOf(env), MediaStoreS3.make)

export const keyOf = (id: number): string =>
  Media.keyOf(Media.stemOf(BigInt(id), "0123456789abcdef".repeat(2)), "original", "webp")
