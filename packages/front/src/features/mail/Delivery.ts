/**
 * Sends a mail from a queue, at most once however slow the mail server is. A mail that the server has got in full counts
 * as sent unless the server refuses it or hangs up: servers that stay silent have usually taken it, and would take each
 * repetition.
 */
import * as Logs from "@rookery/observe/internal/Logs"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Effect } from "effect"
import type { Mail, MailFailed, MailSettings } from "./Smtp.ts"

/** Many servers send no mail, and the library takes a while to load. */
export const loadSmtp = Effect.promise(() => import("./Smtp.ts"))

/** How long a claim lasts unless it is renewed, in milliseconds. */
export const claimMillis = 120_000
const renewMillis = claimMillis / 4
/** After this time, a delivery leaves its place to the next mail. */
export const slowMillis = 2_000
/** Ends a delivery to a server that keeps sending a little. */
const millisMax = 1_800_000

/** The queue's row of the mail. */
export interface Claim {
  /** Keeps other fronts from the row for another `claimMillis`. */
  readonly renew: Effect.Effect<void, StoreError>
  /** Records that the mail is sent. */
  readonly settle: Effect.Effect<void, StoreError>
}

const orLogged = (write: Effect.Effect<void, StoreError>): Effect.Effect<void> =>
  Effect.catch(write, (error) => Effect.logWarning("the state of a mail could not be saved; it may come twice", error))

/** Logs outlast an account. Servers also quote an address in another case or spelling, or only its local part. */
const withoutRecipient = (text: string, to: string): string => {
  const local = to.slice(0, to.lastIndexOf("@")).toLowerCase()
  return text.replaceAll(/[^\s<>"(),:;]+/g, (word) => {
    const lower = word.toLowerCase()
    return lower.includes(`${local}@`) || [local, `${local}...`, `'${local}'`].includes(lower) ? "[recipient]" : word
  })
}

export const send = (settings: MailSettings, mail: Mail, claim: Claim): Effect.Effect<void, MailFailed | StoreError> =>
  Effect.gen(function*() {
    const Smtp = yield* loadSmtp
    const { isHandedOver, run } = Smtp.attempt(settings, mail)
    const tooSlow = () =>
      new Smtp.MailFailed({ reason: "the delivery took too long", isFinal: false, mayHaveArrived: isHandedOver() })
    yield* run.pipe(
      Effect.mapError(({ isFinal, mayHaveArrived = false, reason }) =>
        new Smtp.MailFailed({ isFinal, mayHaveArrived, reason: withoutRecipient(reason, mail.to) })
      ),
      Effect.timeoutOrElse({ duration: millisMax, orElse: () => Effect.fail(tooSlow()) }),
      Effect.raceFirst(Effect.forever(Effect.delay(orLogged(claim.renew), renewMillis))),
      Effect.catch((error) =>
        error.mayHaveArrived === true
          ? Effect.annotateLogs(Effect.logWarning(Logs.names.mailUnanswered), { reason: error.reason })
          : Effect.fail(error)
      ),
      Effect.andThen(claim.settle),
      // The front stops.
      Effect.onInterrupt(() => isHandedOver() ? orLogged(claim.settle) : Effect.void)
    )
  })
