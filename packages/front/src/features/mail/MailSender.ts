/**
 * Sends the mails that wait in the database. Every front does this; each mail is claimed by one. If a front dies,
 * another one sends its mails when their claims expire. So a mail may rarely come twice, but is never lost.
 */
import * as Logs from "@rookery/observe/internal/Logs"
import * as QueueWorker from "@rookery/observe/internal/QueueWorker"
import type { DueMail, MailStore } from "@rookery/store/internal/mail/MailStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import * as WorkSigns from "@rookery/store/internal/WorkSigns"
import { Clock, Effect, type Scope } from "effect"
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
const pauseMillis = 5_000
/** How long a claim lasts, in milliseconds. A delivery takes less. */
const claimMillis = 120_000
const retryMillis = 30_000
/** Maximum age of a mail, in milliseconds. Later, the person has given up or asked again. */
const ageMillisMax = 3_600_000

type Send = ReturnType<typeof Smtp.make>

const deliver = (deps: Needs, send: Send, mail: DueMail) =>
  Effect.gen(function*() {
    const write = Mails.writerOf(mail.kind)
    // During an upgrade, another front may know it.
    if (write === undefined) return yield* Effect.fail({ _tag: "UnknownKind", reason: "unknown kind" } as const)
    const written = yield* write(deps, mail)
    if (written !== undefined) yield* send(written)
  })

const process = (deps: Needs, send: Send, mail: DueMail): Effect.Effect<void, StoreError> =>
  deliver(deps, send, mail).pipe(
    Effect.matchEffect({
      onSuccess: () => deps.mails.complete(mail.id),
      onFailure: (error) => Effect.flatMap(Clock.currentTimeMillis, (now) => {
        const isLost = (error._tag === "MailFailed" && error.isFinal) || now - mail.createdAt > ageMillisMax
        return Effect.logWarning(isLost ? Logs.names.mailLost : Logs.names.mailFailed).pipe(
          Effect.annotateLogs({ kind: mail.kind, reason: "reason" in error ? error.reason : error.message }),
          Effect.andThen(isLost ? deps.mails.complete(mail.id) : deps.mails.retry(mail.id, retryMillis))
        )
      })
    })
  )

/** Sends mails until the scope closes. */
export const start = (deps: Needs, settings: Smtp.MailSettings): Effect.Effect<MailSender, never, Scope.Scope> =>
  Effect.gen(function*() {
    // Many servers send no mail, and the library takes a while to load.
    const send = (yield* Effect.promise(() => import("./Smtp.ts"))).make(settings)
    const wake = yield* QueueWorker.start({
      name: "mail",
      everyMillis: pauseMillis,
      sign: WorkSigns.dueIn("mails", "attempt_at"),
      retryMillis: pauseMillis,
      atOnce: mailsAtOnce,
      claim: (free) => deps.mails.claim(free, claimMillis),
      handle: (mail: DueMail) => process(deps, send, mail),
      failure: Logs.names.mailFailed,
      itemFailure: Logs.names.mailFailed
    })
    return { wake }
  })
