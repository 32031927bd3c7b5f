/** Writes the mails about sign-ups and addresses. They name their recipient, since an account may not have it. */
import type { DueMail } from "@rookery/store/mail/MailStore"
import type { SignUpStore } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { FrontSettings } from "../../Settings.ts"
import { logInPath } from "../auth/AccountPages.ts"
import * as Secrets from "../auth/Secrets.ts"
import { contactOf } from "../instance/InstanceJson.ts"
import { confirmPath } from "./StatusLink.ts"
import { en, type SignUpWords } from "./words/en.ts"
import { signUpWordsIn } from "./words/Words.ts"

type Kind = keyof SignUpWords["mails"]

/** Not a mail itself: it stands for one to each member of the staff. */
const applied = "applied"

export const isAboutSignUp = (kind: string): boolean => kind === applied || Object.hasOwn(en.mails, kind)

interface Written {
  readonly to: string
  readonly subject: string
  readonly text: string
  readonly server: string
}

/** Undefined if there is nothing to send. */
export const write = (
  { addresses, applications }: SignUpStore["Service"],
  settings: FrontSettings,
  mail: DueMail
): Effect.Effect<Written | undefined, StoreError> =>
  Effect.gen(function*() {
    const kind = mail.kind as Kind | typeof applied
    const to = mail.recipient ?? ""
    if (kind === applied) return yield* Effect.as(applications.mailStaff, undefined)
    const secret = Secrets.mint(settings.secretPrefix)
    if (kind === "confirm-address" && !(yield* addresses.createLinkKey(Secrets.digest(secret), mail.login, to))) {
      return undefined
    }
    const { publicUrl, title: server } = settings
    const lastLine: Readonly<Record<Kind, string>> = {
      "confirm-address": `${publicUrl}${confirmPath}?key=${secret}`,
      "address-changes": contactOf(settings),
      approved: `${publicUrl}${logInPath}?next=%2Fwelcome`,
      rejected: contactOf(settings),
      "applications-wait": `${publicUrl}/settings/applications`
    }
    const { greeting, mails } = signUpWordsIn(mail.language)
    const [subject, body] = mails[kind](server)
    return { to, subject, server, text: `${greeting(mail.login)}\n\n${body}\n\n${lastLine[kind]}\n` }
  })
