/** Which mails about activity a member wants. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as MailChoices from "@rookery/domain/mail/MailChoices"
import { languages } from "@rookery/domain/words/Languages"
import { wordsIn } from "@rookery/domain/words/Words"
import type { ActivityMailStore, Recipient } from "@rookery/store/mail/ActivityMailStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { notFound } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { documented, personal, type Route } from "../../../http/Route.ts"
import { optionsOf } from "../../../Settings.ts"
import type { Account } from "../../auth/Identity.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly activityMails: ActivityMailStore["Service"]
}

const path = "/api/x/email_preferences"
const codes = languages.map(({ code }) => code)

const decode = Input.decoder(Schema.Struct({
  mentions: Schema.optionalKey(Input.Flag),
  messages: Schema.optionalKey(Input.Flag),
  follow_requests: Schema.optionalKey(Input.Flag),
  groups: Schema.optionalKey(Input.Flag),
  digest: Schema.optionalKey(Schema.Literals(MailChoices.digests)),
  language: Schema.optionalKey(Schema.Literals(codes))
}))

const obstacleOf = ({ settings }: Needs, { email, isRefused }: Recipient): MailChoices.Obstacle | null => {
  if (settings.mail === undefined) return "no_mail_server"
  if (email === null || !EmailAddress.isValid(email)) return "no_address"
  return isRefused ? "refused" : null
}

const answer = Effect.fnUntraced(function*(needs: Needs, me: Account) {
  const found = yield* needs.activityMails.recipient(me.id, optionsOf(needs.settings))
  if (found === undefined) return yield* Effect.fail(notFound())
  const { digest, follow_requests, groups, mentions, messages } = found
  const language = wordsIn(found.language).language.code
  return Answer.json({
    mentions,
    messages,
    follow_requests,
    groups,
    digest,
    language,
    obstacle: obstacleOf(needs, found)
  })
})

const change = (needs: Needs) =>
  personal("PATCH", path, "write:accounts", (request, me) =>
    Effect.gen(function*() {
      yield* needs.activityMails.choose(me.id, yield* decode(request.fields))
      return yield* answer(needs, me)
    }))

const EmailPreferences = Output.entity("EmailPreferences", "Which emails the caller gets", () => ({
  ...Output.each(["mentions", "messages", "follow_requests", "groups"], Output.Flag),
  digest: Output.oneOf(MailChoices.digests),
  language: Output.Text,
  obstacle: Output.about(Output.orNull(Output.oneOf(["no_mail_server", "no_address", "refused"])), "Why they get none")
}))

export const routes = (needs: Needs): ReadonlyArray<Route> => [
  documented(personal("GET", path, "read:accounts", (_, me) => answer(needs, me)), {
    summary: "Which emails you get. The server's defaults fill in what you have not chosen",
    answer: EmailPreferences
  }),
  documented(change(needs), {
    summary: "Choose which emails you get. What you leave out stays as it is",
    input: decode,
    fields: {
      mentions: "Whether unread mentions and quotes are mailed",
      messages: "Whether unread direct posts are mailed",
      follow_requests: "Whether unread follow requests are mailed",
      groups: "Whether unread notifications of groups, and of decided reports, are mailed",
      digest: "How often you get a digest while you are away",
      language: "The language of these emails"
    },
    answer: EmailPreferences
  })
]
