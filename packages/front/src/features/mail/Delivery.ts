/**
 * Sends a mail from a queue, at most once however slow the mail server is. A mail that the server has got in full counts
 * as sent unless the server refuses it or hangs up: servers that stay silent have usually taken it, and would take each
 * repetition.
 */
import * as Logs from "@rookery/observe/Logs"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { MailFailed, withoutRecipient } from "./MailFailed.ts"
import type { Mail, MailSettings } from "./Smtp.ts"
import type { SmtpPool } from "./SmtpPool.ts"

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

const forLogs = ({ to }: Mail) => (failure: MailFailed): MailFailed => {
  const { isFinal, mayHaveArrived = false, reason, response, step } = failure
  return new MailFailed({
    isFinal,
    step,
    mayHaveArrived,
    reason: withoutRecipient(reason, to),
    ...response === undefined ? {} : { response: withoutRecipient(response, to) }
  })
}

export const send = (
  pool: SmtpPool,
  settings: MailSettings,
  mail: Mail,
  claim: Claim
): Effect.Effect<void, MailFailed | StoreError> =>
  Effect.gen(function*() {
    const Smtp = yield* loadSmtp
    const { isHandedOver, run } = Smtp.attemptWith(pool, settings, mail)
    const tooSlow = () =>
      new MailFailed({ reason: "the delivery took too long", isFinal: false, mayHaveArrived: isHandedOver() })
    yield* run.pipe(
      Effect.mapError(forLogs(mail)),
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
