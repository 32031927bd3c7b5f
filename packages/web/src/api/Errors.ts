/** Tells apart the errors of the API. */
import { MastoHttpError } from "masto"

/** Whether the API says that something does not exist, or that this viewer may not see it. */
export const isMissing = (error: unknown): boolean => error instanceof MastoHttpError && error.statusCode === 404

/** For `catch`: throws every other error again. */
export const unlessMissing = (error: unknown): undefined => {
  if (!isMissing(error)) throw error
}
