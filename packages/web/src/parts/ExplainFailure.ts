/** Says why something failed, in the reader's language. */
import * as ErrorCodes from "@rookery/domain/errors/ErrorCodes"
import { responseOf } from "../api/Errors.ts"
import { isOnline } from "../offline/Network.ts"
import { en, type Words } from "../words/en.ts"
import * as Times from "../words/Times.ts"

type Texts = Readonly<Record<ErrorCodes.Code, string | ((limit: number) => string)>>

const textsOf = ({ refusals, replyRules }: Words): Texts => ({
  ...refusals.codes,
  thread_locked: replyRules.locked,
  thread_followers: replyRules.followers,
  thread_mentioned: replyRules.mentioned,
  thread_nobody: replyRules.nobody,
  thread_blocked: replyRules.blocked,
  moderators_start_threads: replyRules.onlyModerators
})

const isKnown = (code: string): code is ErrorCodes.Code => Object.hasOwn(textsOf(en), code)

/** Proxies and earlier servers send no code, and later servers may send an unknown one. The status decides then. */
const read = ({ headers, status }: Response): { readonly code: ErrorCodes.Code; readonly limit: number } => {
  const { code, limit } = ErrorCodes.parse(headers.get(ErrorCodes.header) ?? "")
  return { code: isKnown(code) ? code : ErrorCodes.ofStatus(status), limit }
}

/** Undefined if the server did not respond. */
export const codeOf = (error: unknown): ErrorCodes.Code | undefined => {
  const response = responseOf(error)
  return response && read(response).code
}

/** These codes name no reason, or not the refused word, so every reader also gets the server's English sentence. */
const general: ReadonlyArray<ErrorCodes.Code> = ["invalid", "forbidden", "keyword_refused"]

/** The server's sentence names the field or the value, so readers of English get it instead. */
const detailed: ReadonlyArray<ErrorCodes.Code> = [
  ...general,
  "blank",
  "duplicate",
  "invalid_address",
  "invalid_name",
  "limit_reached",
  "other_group",
  "too_early",
  "too_large",
  "too_long",
  "unclear_audience",
  "unusable_file"
]

const reasonOf = ({ message }: Error, response: Response, words: Words): string => {
  const { code, limit } = read(response)
  const text = textsOf(words)[code]
  const translated = typeof text === "string" ? text : text(limit)
  const sentence = message.replace("Validation failed: ", "")
  if (sentence === "") return translated
  if (words === en && detailed.includes(code)) return `${sentence}.`
  return general.includes(code) ? `${translated} (${sentence})` : translated
}

/** Returns the reason, and how long to wait if the server says so. */
export const explainFailure = (error: unknown, words: Words): string => {
  const response = responseOf(error)
  if (response === undefined) return isOnline() ? words.notDone : words.refusals.offline
  const reason = reasonOf(error as Error, response, words)
  const seconds = Number(response.headers.get("retry-after"))
  return seconds > 0 ? `${reason} ${words.refusals.wait(Times.after(seconds, words.refusals.language))}` : reason
}
