/** Writes a file into a place, and reads it back. */
import { reasonOf } from "@rookery/observe/internal/ReasonOf"
import { Effect, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { makeSummer } from "../media/Checksum.ts"
import type { Place } from "./Place.ts"

/** Returns the checksum of what it has written. */
export const write = Effect.fnUntraced(
  function*<E, R>(place: Place, name: string, bytes: Stream.Stream<Uint8Array, E, R>) {
    const summer = makeSummer()
    yield* place.write(name, Stream.tap(bytes, (chunk) => Effect.sync(() => summer.add(chunk))))
    return summer.result()
  }
)

export const check = Effect.fnUntraced(
  function*(place: Place, name: string, sha256: string, onProgress: (share: number) => void = () => {}) {
    const [source, summer] = [place.source({ name }), makeSummer()]
    const bytes = Stream.fromAsyncIterable(
      source.open(onProgress),
      (cause) => new AdminError({ message: `${source.name} cannot be read back: ${reasonOf(cause)}` })
    )
    yield* Stream.runForEach(bytes, (chunk) => Effect.sync(() => summer.add(chunk)))
    if (summer.result().sha256 === sha256) return
    return yield* new AdminError({ message: `${source.name} differs from what was written: its storage is faulty` })
  }
)
