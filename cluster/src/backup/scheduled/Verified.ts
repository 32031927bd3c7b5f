/** Writes a file to a destination, and verifies the stored bytes. */
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { makeHasher } from "../media/Checksum.ts"
import type { Source } from "../Source.ts"
import type { Destination } from "./Destination.ts"

/** Returns the checksum of the written bytes. */
export const write = Effect.fnUntraced(
  function*<E, R>(destination: Destination, name: string, bytes: Stream.Stream<Uint8Array, E, R>) {
    const hasher = makeHasher()
    yield* destination.write(name, Stream.tap(bytes, (chunk) => Effect.sync(() => hasher.add(chunk))))
    return hasher.result()
  }
)

export const check = Effect.fnUntraced(
  function*(source: Source, sha256: string, onProgress: (share: number) => void = () => {}) {
    const hasher = makeHasher()
    const bytes = Stream.fromAsyncIterable(
      source.open(onProgress),
      (cause) => new AdminError({ message: `${source.name} cannot be read back: ${reasonOf(cause)}` })
    )
    yield* Stream.runForEach(bytes, (chunk) => Effect.sync(() => hasher.add(chunk)))
    if (hasher.result().sha256 === sha256) return
    return yield* new AdminError({ message: `${source.name} differs from what was written: its storage is faulty` })
  }
)
