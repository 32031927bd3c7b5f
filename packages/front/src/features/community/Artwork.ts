/** Turns the staff's uploads into the pictures of the logo and of emoji, one at a time. */
import * as Disk from "@rookery/observe/Disk"
import { Effect } from "effect"
import { randomBytes } from "node:crypto"
import * as FairQueue from "../../admission/FairQueue.ts"
import type { Answer } from "../../http/Answer.ts"
import { type ApiError, noRoom } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import { type Request, type Route, withFiles } from "../../http/Route.ts"
import type { Disks } from "../../Settings.ts"
import type { NotAPicture } from "../media/pictures/Picture.ts"

const field = "image"

/** Encodes the request's file. */
export type Encode = <A>(
  request: Request,
  encode: (file: Uint8Array, pixelsMax: number) => Effect.Effect<A, NotAPicture>
) => Effect.Effect<A, ApiError>

/** These pictures are stored in the database. */
const requireRoom = (disks: Disks | undefined, bytes: number): Effect.Effect<void, ApiError> =>
  disks?.databaseFolder === undefined ? Effect.void : Effect.flatMap(
    Effect.orDie(Disk.fits(disks.databaseFolder, bytes, disks)),
    (fits) => fits ? Effect.void : Effect.fail(noRoom)
  )

export const makeEncode = (pixelsMax: number, disks: Disks | undefined): Encode => {
  const queue = FairQueue.make({ atOnce: 1, waitingMax: 8, waitingPerKey: 8 })
  return (request, encode) => {
    const file = request.files.get(field)
    if (file === undefined) return refuse(`Image is missing: send a file named ${field} as multipart/form-data`)
    const encoded = Effect.catchTag(
      queue("staff", encode(file, pixelsMax)),
      "NotAPicture",
      ({ reason }) => refuse(`Image: ${reason}`)
    )
    return Effect.flatMap(requireRoom(disks, file.length), () => encoded)
  }
}

export const withImage = <A extends Answer>(route: Route<A>): Route<A> => withFiles([field], route)

export const newKey = (): string => randomBytes(16).toString("hex")
