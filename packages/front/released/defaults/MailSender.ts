/** `MailSender` for programs that were written against a release. */
import { Effect } from "effect"
import * as Live from "../../src/features/mail/MailSender.ts"
import { supply } from "./Defaults.ts"

export * from "../../src/features/mail/MailSender.ts"

/** @public */
export const start = supply(Live.start, {
  // Mails about sanctions and sign-ups are dropped.
  sanctions: { byIds: () => Effect.succeed([]) },
  signUps: { addresses: { createLinkKey: () => Effect.succeed(false) }, applications: { mailStaff: Effect.void } }
})
