/**
 * Decides whether refusals of single mails mean that the mail server takes no mail at all. Providers word their limits
 * freely, and `550` may mean a limit as well as a mistyped address. So a front counts the recipients that were refused in
 * a row, and then asks the server about an address that is known to be good.
 */
import { Effect } from "effect"
import { loadSmtp } from "./Delivery.ts"
import type { MailFailed } from "./MailFailed.ts"
import type { MailSettings } from "./MailSettings.ts"

/** Refused recipients in a row that raise the question. Asking costs a login, so each "no" doubles the number. */
const inRowFirst = 3
const inRowMax = 48
/** Shorter than the rest of the mail's claim. */
const probeMillisMax = 30_000

export interface Refusals {
  readonly onTaken: (to: string) => void
  /** Whether other mails would be refused too. During a pause, one refusal is enough to raise the question. */
  readonly concernAll: (
    server: MailSettings,
    to: string,
    error: MailFailed,
    isPaused: boolean
  ) => Effect.Effect<boolean>
}

export const make = (): Refusals => {
  const inRow = new Set<string>()
  let needed = inRowFirst
  let lastTaken: string | undefined

  const refusesGoodAddress = Effect.fnUntraced(function*(server: MailSettings) {
    const Smtp = yield* loadSmtp
    // Every domain that receives mail has a postmaster (RFC 5321, 4.5.1).
    const good = lastTaken ?? `postmaster@${Smtp.senderAddress(server).split("@").at(-1)}`
    return yield* Effect.match(Effect.timeout(Smtp.rehearse(server, good), probeMillisMax), {
      onSuccess: ({ refusal }) => refusal?.of === "recipient",
      // A server that refuses the connection or the login pauses mail by itself, when a mail next needs one.
      onFailure: () => false
    })
  })

  return {
    onTaken: (to) => {
      inRow.clear()
      needed = inRowFirst
      // A rehearsal names its recipient as it is, which only works in ASCII.
      if (Buffer.byteLength(to) === to.length) lastTaken = to
    },
    concernAll: Effect.fnUntraced(function*(server, to, { step }, isPaused) {
      if (step === undefined) return false
      if (step === "session") return true
      if (inRow.add(to.toLowerCase()).size < needed && !isPaused) return false
      inRow.clear()
      // The server has accepted the address before it refused the message.
      const isGeneral = step === "message" || (yield* refusesGoodAddress(server))
      needed = isGeneral ? inRowFirst : Math.min(2 * needed, inRowMax)
      return isGeneral
    })
  }
}
