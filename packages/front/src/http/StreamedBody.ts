/** Sends a body that is produced while the client reads it, such as a download. */
import type { ServerResponse } from "node:http"
import { pipeline, type Readable } from "node:stream"

export interface Patience {
  /** How long a client may leave the waiting bytes unread. */
  readonly clientMillisMax: number
  /** How long the source may produce nothing. */
  readonly sourceMillisMax: number
}

/** A busy server needs minutes for some parts of a person's download. */
export const producingMillisMax = 600_000

/** A body with a size is a stored object. If its store hangs, it must soon free its place among the front's streams. */
export const patienceFor = (size: number | undefined): Patience => ({
  clientMillisMax: 30_000,
  sourceMillisMax: size === undefined ? producingMillisMax : 30_000
})

/**
 * If the source fails or either side stays silent, the connection closes, and the client sees that the body is
 * incomplete. `bytes` then emits the reason as an error.
 */
export const send = (response: ServerResponse, bytes: Readable, patience: Patience): void => {
  const { clientMillisMax, sourceMillisMax } = patience
  let lastChunkAt = performance.now()
  const giveUp = (reason: string, millis: number): void => {
    bytes.destroy(new Error(`${reason} for ${millis / 1_000} s`))
    response.destroy()
  }
  response.setTimeout(clientMillisMax, () => {
    if (response.writableLength > 0) giveUp("the client read nothing", clientMillisMax)
    else if (performance.now() - lastChunkAt >= sourceMillisMax) giveUp("the server sent nothing", sourceMillisMax)
    else response.setTimeout(clientMillisMax)
  })
  pipeline(bytes, response, () => {})
  bytes.on("data", () => lastChunkAt = performance.now())
}
