/** Mails that the server sends. Other features queue them. */
import { OAuthStore } from "@rookery/store/internal/auth/OAuthStore"
import { MailStore } from "@rookery/store/internal/mail/MailStore"
import { SanctionStore } from "@rookery/store/internal/moderation/sanctions/SanctionStore"
import { SignUpStore } from "@rookery/store/internal/signUp/SignUpStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Feature } from "../Feature.ts"
import * as MailSender from "./MailSender.ts"

export interface Shared {
  readonly mails: MailStore["Service"]
  /** Undefined if this server sends no mails. */
  readonly mailSender: MailSender.MailSender | undefined
}

export const make = (
  deps: Deps
): Effect.Effect<
  Feature & { readonly shared: Shared },
  never,
  MailStore | OAuthStore | SanctionStore | Scope.Scope | SignUpStore
> =>
  Effect.gen(function*() {
    const { mail } = deps.settings
    const mails = yield* MailStore
    const signUps = yield* SignUpStore
    const mailSender = mail &&
      (yield* MailSender.start(
        { ...deps, mails, signUps, sanctions: yield* SanctionStore, oauth: yield* OAuthStore },
        mail
      ))
    return { shared: { mails, mailSender } }
  })
