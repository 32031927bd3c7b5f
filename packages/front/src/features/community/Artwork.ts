/** Turns the staff's uploads into the pictures of the logo and of emoji, one at a time. */
import { Effect } from "effect"
import { randomBytes } from "node:crypto"
import * as FairQueue from "../../admission/FairQueue.ts"
import type { ApiError } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import { type Request, type Route, withFiles } from "../../http/Route.ts"
import type { NotAPicture } from "../media/pictures/Picture.ts"

const field = "image"

/** Encodes the request's file. */
export type Encode = <A>(
  request: Request,
  encode: (file: Uint8Array, pixelsMax: number) => Effect.Effect<A, NotAPicture>
) => Effect.Effect<A, ApiError>

export const makeEncode = (pixelsMax: number): Encode => {
  const queue = FairQueue.make({ atOnce: 1, waitingMax: 8, waitingPerKey: 8 })
  return (request, encode) => {
    const file = request.files.get(field)
    if (file === undefined) return refuse(`Image is missing: send a file named ${field} as multipart/form-data`)
    return Effect.catchTag(
      queue("staff", encode(file, pixelsMax)),
      "NotAPicture",
      ({ reason }) => refuse(`Image: ${reason}`)
    )
  }
}

export const withImage = (route: Route): Route => withFiles([field], route)

export const newKey = (): string => randomBytes(16).toString("hex")
