/** Tells apart the errors of the API. */
import { MastoHttpError } from "masto"

/** Whether the API says that something does not exist, or that this viewer may not see it. */
export const isMissing = (error: unknown): boolean => error instanceof MastoHttpError && error.statusCode === 404

/** For `catch`: throws every other error again. */
export const unlessMissing = (error: unknown): undefined => {
  if (!isMissing(error)) throw error
}

/** Every call of the API keeps a refusal's response as the cause of its error. */
export const responseOf = (error: unknown): Response | undefined =>
  error instanceof Error && error.cause instanceof Response ? error.cause : undefined

/** The seconds to wait after a request that was one too many: 0 if a proxy does not say. Undefined for other errors. */
export const waitAfter = (error: unknown): number | undefined => {
  const answer = responseOf(error)
  if (answer?.status !== 429) return undefined
  return Number(answer.headers.get("retry-after")) || 0
}

/** The seconds that a busy server or its proxy asks to wait. Undefined for other errors. */
export const busySeconds = (error: unknown): number | undefined => {
  const answer = responseOf(error)
  return answer?.status === 503 && Number(answer.headers.get("retry-after")) || undefined
}
