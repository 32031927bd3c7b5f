/**
 * The way from both queues of a front to the mail server. If the server refuses all mail (Refusals.ts), all fronts
 * pause, except for urgent mails. Then one mail tries the server. Once a mail has arrived, each front sends one mail at a
 * time for a while. A front that cannot reach the server pauses alone, since the cause may be its own network.
 */
import * as Logs from "@rookery/observe/Logs"
import { everyUrgency, type MailStore, type Pause, type Urgency } from "@rookery/store/mail/MailStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Data, Effect, type Scope, Semaphore } from "effect"
import { scrypt } from "node:crypto"
import * as Delivery from "./Delivery.ts"
import * as Refusals from "./Refusals.ts"
import type { Mail, MailFailed, MailSettings } from "./Smtp.ts"
import * as SmtpPool from "./SmtpPool.ts"

/** The mail is not to blame for its failure, so the attempt does not count. The mail is due again after `millis`. */
export class MailPutBack extends Data.TaggedError("MailPutBack")<{ readonly millis: number }> {}

export type Send = (
  mail: Mail,
  claim: Delivery.Claim
) => Effect.Effect<void, MailFailed | MailPutBack | StoreError>

/** An item of a queue, with the permission to send its mails. */
export interface Admitted<A> {
  /** When the latest pause ended, in milliseconds since 1970. The time of a pause does not count against a mail. */
  readonly resumedAt: number
  /** Must run once. */
  readonly use: <E>(work: (item: A, send: Send) => Effect.Effect<void, E>) => Effect.Effect<void, E>
}

export interface Outlet {
  /** Claims as many items as may be sent now, at most `free`. Around a pause, `activity` waits for `accounts`. */
  readonly admit: <A>(
    server: MailSettings,
    queue: "accounts" | "activity",
    free: number,
    claim: (limit: number, urgencies: ReadonlyArray<Urgency>) => Effect.Effect<ReadonlyArray<A>, StoreError>
  ) => Effect.Effect<ReadonlyArray<Admitted<A>>, StoreError>
  /** Ends a pause, since the server has taken a mail. */
  readonly resume: (server: MailSettings) => Effect.Effect<void>
}

/** A mail whose session was refused is due again before the pause ends, so that it keeps its turn. */
const putBackMillis = 10_000

/**
 * The server may object only to certain mails, which must not take every trial. So invitations leave the trial to others
 * for this long after the pause. The queue of activity is read once a minute.
 */
const yieldMillis = 70_000
/** For the same reason, a mail whose recipient or message was refused sits out the longest pause. */
const sitOutMillis = 300_000 + yieldMillis

/** How long a front tries no urgent mail after the refusal of one in a pause. Each attempt may cost a login. */
const urgentGapMillis = 10_000

/** A delivery that takes longer keeps no other mail waiting. Microsoft 365 delays mails until the next minute. */
const stuckMillis = 90_000

/** The pause of a front that cannot reach the server. */
const unreachableMillis = 30_000

/** The settings contain a password, so the database gets a slow hash of 16 bits, which many passwords share. */
const hashOf = (text: string): Effect.Effect<string> =>
  Effect.callback((resume) =>
    scrypt(
      text,
      "mail pause",
      2,
      (error, hash) => resume(error ? Effect.die(error) : Effect.succeed(hash.toString("hex")))
    )
  )

/** If this write fails, the next refusal or trial makes up for it. */
const orLogged = (write: Effect.Effect<void, StoreError>): Effect.Effect<void> =>
  Effect.catch(write, (error) => Effect.logWarning("the pause of mail could not be saved", error))

const logPause = (seconds: number, reason: string): Effect.Effect<void> =>
  Effect.annotateLogs(Effect.logWarning(Logs.names.mailPaused), { seconds, reason })

export const make = Effect.fnUntraced(
  function*(mails: MailStore["Service"]): Effect.fn.Return<Outlet, never, Scope.Scope> {
    const { pauses } = mails
    const pool = yield* SmtpPool.make
    const admission = Semaphore.makeUnsafe(1)
    const underWay = new Set<{ readonly since: number }>()
    const refusals = Refusals.make()
    let known = { text: "", hash: "" }
    let unreachable: { readonly id: string; readonly at: number } | undefined
    let resumedAloneAt = 0
    let urgentRefusedAt = -Infinity

    const fingerprintOf = Effect.fnUntraced(function*({ from, host, smtpUrl }: MailSettings) {
      const text = JSON.stringify([smtpUrl, typeof from === "string" ? from : from.address, host])
      if (known.text !== text) known = { text, hash: yield* hashOf(text) }
      return known.hash
    })

    const pauseAll = (id: string, wasTrial: boolean, reason: string) =>
      orLogged(
        Effect.flatMap(
          pauses.begin(id, wasTrial),
          (seconds) => seconds === undefined ? Effect.void : logPause(seconds, reason)
        )
      )

    /** A pause also ends if the clock is set back. */
    const pausesAlone = (id: string, now: number): boolean =>
      unreachable?.id === id && Math.abs(now - unreachable.at) < unreachableMillis

    const pauseAlone = Effect.fnUntraced(function*(id: string, reason: string) {
      const now = yield* Clock.currentTimeMillis
      if (pausesAlone(id, now)) return
      unreachable = { id, at: now }
      resumedAloneAt = now + unreachableMillis
      yield* logPause(unreachableMillis / 1_000, reason)
    })

    const endPause = Effect.fnUntraced(function*(id: string) {
      const wasAlone = unreachable !== undefined
      unreachable = undefined
      if ((yield* pauses.end(id)) || wasAlone) yield* Effect.logInfo(Logs.names.mailBack)
    }, orLogged)

    /** `trial` is the token of the trial, if this item is one. */
    const admitted = <A>(
      server: MailSettings,
      id: string,
      { resumedAt, state, until }: Pause,
      item: A,
      since: number,
      trial?: string
    ): Admitted<A> => {
      const delivery = { since }
      const isAlone = unreachable?.id === id
      const isPaused = state === "paused" || state === "trial"
      underWay.add(delivery)
      const takeTrial = (): boolean => {
        const wasTrial = trial !== undefined
        trial = undefined
        return wasTrial
      }
      const onTaken = Effect.fnUntraced(function*({ to }: Mail) {
        refusals.onTaken(to)
        if (takeTrial() || isPaused || isAlone) yield* endPause(id)
      })
      const onFailed = Effect.fnUntraced(function*({ to }: Mail, error: MailFailed) {
        if (!(yield* refusals.concernAll(server, to, error, isPaused))) {
          // The server would take a good address. Otherwise each mistyped address would cost another probe.
          if (isPaused && error.step === "recipient") yield* endPause(id)
          return yield* Effect.fail(error)
        }
        if (error.response === undefined) {
          yield* pauseAlone(id, error.reason)
          return yield* Effect.fail(new MailPutBack({ millis: putBackMillis }))
        }
        if (isPaused && trial === undefined) urgentRefusedAt = yield* Clock.currentTimeMillis
        yield* pauseAll(id, takeTrial(), error.reason)
        const millis = error.step === "session" ? putBackMillis : sitOutMillis
        return yield* Effect.fail(new MailPutBack({ millis }))
      })
      const send: Send = (mail, claim) =>
        Delivery.send(pool, server, mail, claim).pipe(
          Effect.tap(() => onTaken(mail)),
          Effect.catchTag("MailFailed", (error) => onFailed(mail, error))
        )
      const finish = Effect.suspend(() => {
        underWay.delete(delivery)
        return trial === undefined ? Effect.void : orLogged(pauses.returnTrial(id, trial, until))
      })
      return {
        resumedAt: Math.max(resumedAt, resumedAloneAt),
        use: (work) => Effect.ensuring(work(item, send), finish)
      }
    }

    const admit: Outlet["admit"] = (server, queue, free, claim) =>
      admission.withPermit(Effect.gen(function*() {
        const id = yield* fingerprintOf(server)
        const [pause, now] = [yield* pauses.of(id), yield* Clock.currentTimeMillis]
        const { state } = pause
        const admitUpTo = (limit: number, urgencies: ReadonlyArray<Urgency>) =>
          Effect.map(claim(limit, urgencies), (all) => all.map((item) => admitted(server, id, pause, item, now)))
        if (state === "normal" && unreachable?.id !== id) return yield* admitUpTo(free, everyUrgency)
        if (pausesAlone(id, now) || [...underWay].some(({ since }) => now - since < stuckMillis)) return []
        const forTrial: ReadonlyArray<Urgency> = pause.overMillis < yieldMillis ? ["normal"] : ["normal", "bulk"]
        if (queue === "activity" && (yield* mails.hasDue(state === "trial" ? forTrial : everyUrgency))) return []
        if (state === "normal" || state === "recovering") return yield* admitUpTo(1, everyUrgency)
        // The server may count idle connections too.
        pool.close()
        const mayTryUrgent = queue === "accounts" && Math.abs(now - urgentRefusedAt) >= urgentGapMillis
        const urgent = mayTryUrgent ? yield* admitUpTo(1, ["urgent"]) : []
        if (urgent.length > 0 || state === "paused") return urgent
        const trial = yield* pauses.takeTrial(id)
        if (trial === undefined) return []
        const returnTrial = pauses.returnTrial(id, trial, pause.until)
        const items = yield* Effect.onError(claim(1, forTrial), () => orLogged(returnTrial))
        if (items.length === 0) yield* returnTrial
        return items.map((item) => admitted(server, id, pause, item, now, trial))
      }))

    return { admit, resume: (server) => Effect.flatMap(fingerprintOf(server), endPause) }
  }
)
