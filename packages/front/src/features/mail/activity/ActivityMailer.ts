/**
 * Sends mails about activity. Every front takes part, unless it is overloaded. A mail is written when it is sent, by
 * the rules of that moment. After a crash, a mail about notifications may come twice, and a digest not at all.
 */
import type { List } from "@rookery/domain/mail/MailChoices"
import { wordsIn } from "@rookery/domain/words/Words"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import * as Metrics from "@rookery/observe/Metrics"
import * as QueueWorker from "@rookery/observe/QueueWorker"
import type { ActivityMailStore, DueMember, Recipient } from "@rookery/store/mail/ActivityMailStore"
import { Effect, type Scope } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as AddressRule from "../../../outgoing/AddressRule.ts"
import { optionsOf } from "../../../Settings.ts"
import * as Delivery from "../Delivery.ts"
import type * as Outlet from "../Outlet.ts"
import type * as Smtp from "../Smtp.ts"
import * as Digest from "./Digest.ts"
import * as Layout from "./Layout.ts"
import * as Unread from "./Unread.ts"
import * as UnsubscribeLink from "./UnsubscribeLink.ts"

type Needs = Digest.Needs & Unread.Needs & UnsubscribeLink.Needs & Pick<Deps, "overload"> & {
  readonly activityMails: ActivityMailStore["Service"]
  readonly outlet: Outlet.Outlet
}

type Sending = Needs & { readonly send: Outlet.Send }

/** Microsoft 365 takes three mails at once, and two of them may be about accounts. */
const atOnce = 1
/** With those that wait for a slow answer. */
const connectionsMax = 16
const usualPollMillis = 60_000
/** The pause after a failure is this many polls, and doubles. All attempts together take about five hours. */
const retryPolls = 5
const attemptsMax = 7
/** Members whom the search looks at in each poll without a cause, and the pause between two steps that catch up. */
const membersPerStep = 5_000
const stepPauseMillis = 100

const count = (result: string): void => void Metrics.activityMails.at(result).value++

/** Ids in headers have no brackets or colons, which an IPv6 address has. */
const hostOf = ({ publicUrl }: Needs["settings"]): string => AddressRule.hostOf(new URL(publicUrl)).replaceAll(":", "-")

const mailOf = ({ instances, settings }: Needs, to: Recipient, list: List, content: Layout.Content) =>
  Effect.map(UnsubscribeLink.make({ instances, settings }, to.id, list), (unsubscribeLink): Smtp.Mail => {
    const words = wordsIn(to.language)
    const host = hostOf(settings)
    const settingsLink = settings.publicUrl + UnsubscribeLink.settingsPath
    const frame = { words, server: settings.title, username: to.username, settingsLink, unsubscribeLink }
    return {
      to: to.email ?? "",
      server: settings.title,
      subject: content.subject,
      text: Layout.textOf(content, frame),
      html: Layout.htmlOf(content, frame),
      language: words.language.code,
      unsubscribeLink,
      listId: `${list}.${host}`,
      threadId: content.thread === undefined ? undefined : `thread.${content.thread}@${host}`
    }
  })

const deliver = (needs: Sending, to: Recipient, mail: Smtp.Mail, settle: Delivery.Claim["settle"]) =>
  needs.send(mail, { renew: needs.activityMails.postpone(to.id, Delivery.claimMillis), settle })

const notify = Effect.fnUntraced(function*(needs: Sending, to: Recipient) {
  if (!to.mayBeNotified || to.overdueUpTo <= to.notifiedUpTo) return
  const content = yield* Unread.contentFor(needs, to)
  if (content === undefined) return yield* needs.activityMails.markNotified(to.id, to.overdueUpTo, false)
  const mail = yield* mailOf(needs, to, "notifications", content)
  yield* deliver(needs, to, mail, needs.activityMails.markNotified(to.id, to.settledUpTo, true))
  count("notifications")
})

const sendDigest = Effect.fnUntraced(function*(needs: Sending, to: Recipient) {
  if (!to.isDigestDue) return
  const content = yield* Digest.contentFor(needs, to)
  const mail = content && (yield* mailOf(needs, to, "digest", content))
  if (!(yield* needs.activityMails.takeDigest(to)) || mail === undefined) return
  yield* Effect.tapError(deliver(needs, to, mail, Effect.void), () => needs.activityMails.returnDigest(to))
  count("digest")
})

const giveUp = Effect.fnUntraced(function*({ activityMails }: Needs, to: Recipient) {
  count("expired")
  yield* Effect.annotateLogs(Effect.logWarning(Logs.names.mailLost), { kind: "activity", account: to.id })
  yield* activityMails.markNotified(to.id, to.overdueUpTo, false)
  if (to.isDigestDue) yield* activityMails.takeDigest(to)
})

const work = Effect.fnUntraced(function*(needs: Sending, pollMillis: number, { account, attempts }: DueMember) {
  const store = needs.activityMails
  const to = yield* store.recipient(account, optionsOf(needs.settings))
  if (to?.getsMail !== true) return yield* store.finish(account)
  if (attempts > attemptsMax) return yield* Effect.andThen(giveUp(needs, to), store.finish(account))
  yield* Effect.matchEffect(Effect.andThen(notify(needs, to), sendDigest(needs, to)), {
    onSuccess: () => store.finish(account),
    onFailure: (error) => {
      const isFinal = error._tag === "MailFailed" && error.isFinal
      count(isFinal ? "refused" : "retried")
      if (error._tag === "MailPutBack") return store.putBack(account, error.millis)
      return Effect.logWarning(isFinal ? Logs.names.mailLost : Logs.names.mailFailed).pipe(
        Effect.annotateLogs({ kind: "activity", account, reason: "reason" in error ? error.reason : error.message }),
        Effect.andThen(
          isFinal
            ? Effect.andThen(store.markRefused(to), store.finish(account))
            : store.postpone(account, pollMillis * retryPolls * 2 ** (Math.min(attempts, attemptsMax - 1) - 1))
        )
      )
    }
  })
})

/** Works until the scope closes, whenever there is a mail server. */
export const start = (needs: Needs): Effect.Effect<void, never, Scope.Scope> =>
  Effect.gen(function*() {
    const { activityMails, outlet, overload, settings } = needs
    const pollMillis = settings.mail?.pollMillis ?? usualPollMillis
    const rests = (): boolean => settings.mail === undefined || overload.isSaving()
    const wake = yield* QueueWorker.start({
      name: "activity-mail",
      everyMillis: pollMillis,
      retryMillis: pollMillis,
      atOnce,
      slow: { afterMillis: Delivery.slowMillis, totalMax: connectionsMax },
      claim: (free) =>
        settings.mail === undefined || overload.isSaving()
          ? Effect.succeed([])
          : outlet.admit(settings.mail, "activity", free, (limit) => activityMails.claim(limit, Delivery.claimMillis)),
      handle: ({ use }: Outlet.Admitted<DueMember>) =>
        use((member, send) => work({ ...needs, send }, pollMillis, member)),
      itemFailure: Logs.names.mailFailed
    })
    const search = Effect.gen(function*() {
      if (rests()) return undefined
      const goesOn = yield* activityMails.search(optionsOf(needs.settings), membersPerStep, pollMillis)
      wake()
      return goesOn ? Jobs.after(stepPauseMillis) : undefined
    })
    yield* Jobs.start({ name: "activity-mail-search", everyMillis: pollMillis }, search)
  })
