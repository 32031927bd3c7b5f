/**
 * Sends the mails that wait in the database. Every front does this; each mail is claimed by one. If a front dies,
 * another one sends its mails when their claims expire. So a mail may rarely come twice, but is never lost.
 */
import * as Logs from "@rookery/observe/Logs"
import type { Credentials } from "@rookery/store/accounts/AccountStore"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { DueMail, MailStore } from "@rookery/store/mail/MailStore"
import type { SanctionStore } from "@rookery/store/sanctions/SanctionStore"
import type { SignUpStore } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Latch, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import { forgotPath } from "../auth/AuthorizePages.ts"
import * as ResetLink from "../auth/passwords/ResetLink.ts"
import type { DatacenterUnreachable } from "../auth/Registry.ts"
import * as SanctionTexts from "../sanctions/SanctionTexts.ts"
import * as SignUpMails from "../signUp/SignUpMails.ts"
import { textOf } from "./MailTexts.ts"
import type * as Smtp from "./Smtp.ts"

interface Needs extends Pick<Deps, "accounts" | "registry" | "settings"> {
  readonly oauth: OAuthStore["Service"]
  readonly mails: MailStore["Service"]
  readonly sanctions?: SanctionStore["Service"]
  readonly signUps?: SignUpStore["Service"]
}

export interface MailSender {
  /** Sends a new mail now. Without it, the mail waits for some seconds. */
  readonly wake: () => void
}

/** Mails of one claim. They are sent at the same time. */
const mailsAtOnce = 4
const pauseMillis = 5_000
/** How long a claim lasts, in milliseconds. A delivery takes less. */
const claimMillis = 120_000
const retryMillis = 30_000
/** Maximum age of a mail, in milliseconds. Later, the person has given up or asked again. */
const ageMillisMax = 3_600_000

type Send = ReturnType<typeof Smtp.make>

const write = (
  { oauth, settings }: Needs,
  send: Send,
  { kind, language }: DueMail,
  { email, id, username }: Credentials
) =>
  Effect.gen(function*() {
    if (email === null) return
    const link = kind === "recovery" ? yield* ResetLink.make(oauth, settings, id) : settings.publicUrl + forgotPath
    const { body, subject } = textOf(kind, language, { server: settings.title, username, link })
    yield* send({ to: email, subject, text: `${body}\n`, server: settings.title })
  })

/**
 * Sends one mail. Names and addresses that nobody has get none. Another datacenter may have the account; then it sends
 * the mail.
 */
const deliver = (
  deps: Needs,
  send: Send,
  mail: DueMail
): Effect.Effect<void, DatacenterUnreachable | Smtp.MailFailed | StoreError> =>
  Effect.flatMap(deps.accounts.credentials(mail.login), (found): ReturnType<typeof deliver> => {
    if (found === undefined) return deps.registry.passMail(mail)
    return found.disabledAt === null ? write(deps, send, mail, found) : Effect.void
  })

/** Suspended people get this mail too. */
const tellOfSanction = ({ accounts, sanctions, settings }: Needs, send: Send, mail: DueMail, id: bigint) =>
  Effect.gen(function*() {
    const [sanction] = sanctions === undefined ? [] : yield* sanctions.byIds([id])
    const found = yield* accounts.credentials(mail.login)
    if (sanction === undefined || found?.id !== sanction.account || found.email === null) return
    const { body, subject } = SanctionTexts.mailOf(sanction, mail.language, found.username, settings)
    yield* send({ to: found.email, subject, text: `${body}\n`, server: settings.title })
  })

const deliverAnyKind = (deps: Needs, send: Send, mail: DueMail): ReturnType<typeof deliver> =>
  deps.signUps !== undefined && SignUpMails.isAboutSignUp(mail.kind)
    ? Effect.flatMap(SignUpMails.write(deps.signUps, deps.settings, mail), (made) => made ? send(made) : Effect.void)
    : typeof mail.about === "bigint"
    ? tellOfSanction(deps, send, mail, mail.about)
    : deliver(deps, send, mail)

const process = (deps: Needs, send: Send, mail: DueMail): Effect.Effect<void> =>
  deliverAnyKind(deps, send, mail).pipe(
    Effect.matchEffect({
      onSuccess: () => deps.mails.complete(mail.id),
      onFailure: (error) => {
        const isLost = (error._tag === "MailFailed" && error.isFinal) || Date.now() - mail.createdAt > ageMillisMax
        return Effect.logWarning(isLost ? Logs.names.mailLost : Logs.names.mailFailed).pipe(
          Effect.annotateLogs({ kind: mail.kind, reason: "reason" in error ? error.reason : error.message }),
          Effect.andThen(isLost ? deps.mails.complete(mail.id) : deps.mails.retry(mail.id, retryMillis))
        )
      }
    }),
    Effect.catch((error) => Effect.logWarning(Logs.names.mailFailed, error))
  )

/** Sends mails until the scope closes. */
export const start = (deps: Needs, settings: Smtp.MailSettings): Effect.Effect<MailSender, never, Scope.Scope> =>
  Effect.gen(function*() {
    // Many servers send no mail, and the library takes a while to load.
    const send = (yield* Effect.promise(() => import("./Smtp.ts"))).make(settings)
    const isDue = Latch.makeUnsafe(true)
    const round = Effect.gen(function*() {
      yield* isDue.close
      const mails = yield* deps.mails.claim(mailsAtOnce, claimMillis)
      yield* Effect.forEach(mails, (mail) => process(deps, send, mail), { concurrency: mailsAtOnce, discard: true })
      if (mails.length === 0) {
        yield* Effect.timeoutOrElse(isDue.await, { duration: pauseMillis, orElse: () => Effect.void })
      }
    })
    yield* round.pipe(
      Effect.catchCause((cause) =>
        Effect.andThen(Effect.logWarning(Logs.names.mailFailed, cause), Effect.sleep(pauseMillis))
      ),
      Effect.forever,
      Effect.forkScoped
    )
    return { wake: () => void isDue.openUnsafe() }
  })
