/**
 * Sends the mails that wait in the database. Every front does this; each mail is claimed by one. If a front dies,
 * another one sends its mails when their claims expire. Only then may a mail come twice.
 */
import * as Logs from "@rookery/observe/internal/Logs"
import * as QueueWorker from "@rookery/observe/internal/QueueWorker"
import type { DueMail, MailStore } from "@rookery/store/internal/mail/MailStore"
import * as PendingWork from "@rookery/store/internal/PendingWork"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Clock, Effect, type Scope } from "effect"
import * as Delivery from "./Delivery.ts"
import * as Mails from "./Mails.ts"
import type * as Smtp from "./Smtp.ts"

interface Needs extends Mails.Needs {
  readonly mails: MailStore["Service"]
}

export interface MailSender {
  /** Sends a new mail now. Without it, the mail waits for some seconds. */
  readonly wake: () => void
}

const mailsAtOnce = 4
/** With those that wait for a slow answer. Mail servers limit the connections of a client, Postfix to 50. */
const connectionsMax = 32
const pauseMillis = 5_000
const retryMillis = 30_000
/** Invitations come by the hundred, and mail servers then ask their client to slow down. */
const invitationRetryMillis = 600_000
/** Maximum age of a mail, in milliseconds. Later, the person has given up or asked again. */
const ageMillisMax = 3_600_000

const deliver = (deps: Needs, server: Smtp.MailSettings, mail: DueMail) =>
  Effect.gen(function*() {
    const write = Mails.writerOf(mail.kind)
    // During an upgrade, another front may know it.
    if (write === undefined) return yield* Effect.fail({ _tag: "UnknownKind", reason: "unknown kind" } as const)
    const written = yield* write(deps, mail)
    const claim = { renew: deps.mails.retry(mail.id, Delivery.claimMillis), settle: deps.mails.complete(mail.id) }
    yield* written === undefined ? deps.mails.giveUp(mail.id) : Delivery.send(server, written, claim)
  })

const process = (deps: Needs, server: Smtp.MailSettings, mail: DueMail): Effect.Effect<void, StoreError> =>
  Effect.catch(deliver(deps, server, mail), (error) =>
    Effect.flatMap(Clock.currentTimeMillis, (now) => {
      const kind: string = mail.kind
      // Nobody asks again for an invitation, or the mail about a problem. They are tried until the sweep deletes them.
      const isTooOld = kind !== "problems" && kind !== "invitation" && now - mail.createdAt > ageMillisMax
      const isLost = (error._tag === "MailFailed" && error.isFinal) || isTooOld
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
      everyMillis: pauseMillis,
      when: PendingWork.dueIn("mails", "attempt_at"),
      retryMillis: pauseMillis,
      atOnce: mailsAtOnce,
      slow: { afterMillis: Delivery.slowMillis, totalMax: connectionsMax },
      claim: (free) => {
        const server = serverNow()
        if (server === undefined) return Effect.succeed([])
        return Effect.map(deps.mails.claim(free, Delivery.claimMillis), (due) => due.map((mail) => ({ mail, server })))
      },
      handle: ({ mail, server }: { readonly mail: DueMail; readonly server: Smtp.MailSettings }) =>
        process(deps, server, mail),
      failure: Logs.names.mailFailed,
      itemFailure: Logs.names.mailFailed
    }),
    (wake) => ({ wake })
  )
