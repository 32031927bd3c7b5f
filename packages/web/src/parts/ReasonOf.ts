/** Finds out why the server refused something. */
import { diskFull } from "@rookery/domain/media/SpaceRefusals"
import { MastoHttpError } from "masto"

const prefix = "Validation failed: "

/** Returns the server's reason, for people. Undefined if it has none, or could not be reached. */
export const reasonOf = (error: unknown): string | undefined =>
  error instanceof MastoHttpError && ([422, 507].includes(error.statusCode) || error.message === diskFull)
    ? `${error.message.replace(prefix, "")}.`
    : undefined

/** Returns why the server does not allow something, such as a ban from a group. Undefined for other failures. */
export const prohibitionOf = (error: unknown): string | undefined =>
  error instanceof MastoHttpError && error.statusCode === 403 ? `${error.message}.` : undefined
