/** Keeps Nodemailer's pool of connections between mails. Providers limit logins, so mails share connections. */
import { Effect, type Scope } from "effect"
import type { Transporter } from "nodemailer"

export interface Connections {
  readonly transporter: Transporter<{ readonly response: string }>
  /** Whether an earlier mail may have left a connection open. */
  isUsed: boolean
}

export interface SmtpPool {
  /** Returns the connections for these settings, and closes those for other settings. */
  readonly of: (settingsKey: string, create: () => Connections["transporter"]) => Connections
  /** Closes idle connections now, and busy ones after their mail. With `only`, it spares connections that are newer. */
  readonly close: (only?: Connections) => void
}

/** Keeps connections until the scope closes. */
export const make: Effect.Effect<SmtpPool, never, Scope.Scope> = Effect.gen(function*() {
  let current: (Connections & { readonly settingsKey: string }) | undefined
  const close = (only: Connections | undefined = current): void => {
    only?.transporter.close()
    if (only === current) current = undefined
  }
  yield* Effect.addFinalizer(() => Effect.sync(() => close()))
  return {
    of: (settingsKey, create) => {
      if (current?.settingsKey !== settingsKey) close()
      return current ??= { settingsKey, transporter: create(), isUsed: false }
    },
    close
  }
})
