/**
 * Sends the mails that wait in the database. Every front does this; each mail is claimed by one. If a front dies,
 * another one sends its mails when their claims expire. Only then may a mail come twice.
 */
import * as Logs from "@rookery/observe/Logs"
import * as QueueWorker from "@rookery/observe/QueueWorker"
import { type DueMail, type MailStore, urgentKinds } from "@rookery/store/mail/MailStore"
import * as PendingWork from "@rookery/store/PendingWork"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect, type Scope } from "effect"
import * as Delivery from "./Delivery.ts"
import * as Mails from "./Mails.ts"
import type * as Outlet from "./Outlet.ts"
import type * as Smtp from "./Smtp.ts"

interface Needs extends Mails.Needs {
  readonly mails: MailStore["Service"]
  readonly outlet: Outlet.Outlet
}

export interface MailSender {
  /** Sends a new mail now. Without it, the mail waits for some seconds. */
  readonly wake: () => void
}

/** Microsoft 365 takes three mails at once, and one of them may be about activity. */
const mailsAtOnce = 2
/** With those that wait for a slow answer. Mail servers limit the connections of a client, Postfix to 50. */
const connectionsMax = 32
const pollMillis = 5_000
const retryMillis = 30_000
/** Invitations come by the hundred. */
const invitationRetryMillis = 600_000
/** How long a mail is retried, in milliseconds. Later, the person has given up or asked again. */
const ageMillisMax = 3_600_000

/** The age of these mails includes pauses, and they are not sent at all when they are too old. */
const expiringKinds: ReadonlyArray<string> = ["recovery", "staff-recovery"]
/** Nobody asks again for these mails, so they are tried until the sweep deletes them. */
const lastingKinds: ReadonlyArray<string> = ["invitation", "problems"]

const hasExpired = ({ createdAt, kind }: DueMail, now: number): boolean =>
  expiringKinds.includes(kind) && now - createdAt > ageMillisMax

const isTriedEnough = (mail: DueMail, resumedAt: number, now: number): boolean =>
  hasExpired(mail, now) ||
  (!lastingKinds.includes(mail.kind) && now - Math.max(mail.createdAt, resumedAt) > ageMillisMax)

const deliver = (deps: Needs, send: Outlet.Send, mail: DueMail) =>
  Effect.gen(function*() {
    if (hasExpired(mail, yield* Clock.currentTimeMillis)) {
      return yield* Effect.fail({ _tag: "Expired", reason: "it has waited for too long" } as const)
    }
    const write = Mails.writerOf(mail.kind)
    // During an upgrade, another front may know it.
    if (write === undefined) return yield* Effect.fail({ _tag: "UnknownKind", reason: "unknown kind" } as const)
    const written = yield* write(deps, mail)
    const claim = { renew: deps.mails.retry(mail.id, Delivery.claimMillis), settle: deps.mails.complete(mail.id) }
    yield* written === undefined ? deps.mails.giveUp(mail.id) : send(written, claim)
  })

const process = (deps: Needs, send: Outlet.Send, mail: DueMail, resumedAt: number): Effect.Effect<void, StoreError> =>
  Effect.catch(deliver(deps, send, mail), (error) =>
    Effect.flatMap(Clock.currentTimeMillis, (now) => {
      const kind: string = mail.kind
      if (error._tag === "MailPutBack") {
        const millisMax = urgentKinds.includes(kind) ? retryMillis : Infinity
        return deps.mails.retry(mail.id, Math.min(error.millis, millisMax))
      }
      const isLost = (error._tag === "MailFailed" && error.isFinal) || isTriedEnough(mail, resumedAt, now)
      const pause = kind === "invitation" ? invitationRetryMillis : retryMillis
      return Effect.logWarning(isLost ? Logs.names.mailLost : Logs.names.mailFailed).pipe(
        Effect.annotateLogs({ kind: mail.kind, reason: "reason" in error ? error.reason : error.message }),
        Effect.andThen(isLost ? deps.mails.giveUp(mail.id) : deps.mails.retry(mail.id, pause))
      )
    }))

/** Sends mails until the scope closes, whenever `serverNow` gives a mail server. */
export const start = (
  deps: Needs,
  serverNow: () => Smtp.MailSettings | undefined
): Effect.Effect<MailSender, never, Scope.Scope> =>
  Effect.map(
    QueueWorker.start({
      name: "mail",
      everyMillis: pollMillis,
      when: PendingWork.dueIn("mails", "attempt_at"),
      retryMillis: pollMillis,
      atOnce: mailsAtOnce,
      slow: { afterMillis: Delivery.slowMillis, totalMax: connectionsMax },
      claim: (free) => {
        const server = serverNow()
        if (server === undefined) return Effect.succeed([])
        return deps.outlet.admit(
          server,
          "accounts",
          free,
          (limit, urgencies) => deps.mails.claim(limit, Delivery.claimMillis, urgencies)
        )
      },
      handle: ({ resumedAt, use }: Outlet.Admitted<DueMail>) =>
        use((mail, send) => process(deps, send, mail, resumedAt)),
      failure: Logs.names.mailFailed,
      itemFailure: Logs.names.mailFailed
    }),
    (wake) => ({ wake })
  )
