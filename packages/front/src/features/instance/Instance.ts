/**
 * The server's name, description, contact address, mail server and options, as they are now. An environment variable
 * that is set wins, then what the owner has saved, then the default. Each front reads the saved values regularly, so a
 * change needs no restart and no message that could get lost.
 */
import type * as InstanceSettings from "@rookery/domain/instance/InstanceSettings"
import * as Options from "@rookery/domain/instance/Options"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import * as Jobs from "@rookery/observe/Jobs"
import { hasBackendOnly, type InstanceStore, type SavedSettings } from "@rookery/store/instance/InstanceStore"
import * as PendingWork from "@rookery/store/PendingWork"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import { isDeepStrictEqual } from "node:util"
import { atStart, type WatchedTables } from "../../cache/WatchedTables.ts"
import type { FrontSettings } from "../../Settings.ts"
import * as OwnersServer from "../mail/OwnersServer.ts"
import * as BackendOnly from "../membersOnly/BackendOnly.ts"
import * as MediaLinks from "../membersOnly/MediaLinks.ts"
import * as PostLength from "../posts/formatting/PostLength.ts"
import * as ServerKeys from "../push/ServerKeys.ts"
import type { OtherInstances } from "./OtherInstances.ts"

/** How soon a change reaches other fronts, and other datacenters. */
const reloadMillis = 2_000
const exchangeMillis = 5_000
/** The start page waits so long to learn whether there is an owner. It must also load while Postgres is unavailable. */
const ownerMillisMax = 500

export interface Instance {
  /**
   * The front's settings. `title`, `description`, `contactEmail`, `mail`, `postCharactersMax`, `registrationsOpen`
   * and `isBackendOnly` are getters: a copy of the object would not follow changes.
   */
  readonly settings: FrontSettings
  /** When the owner last saved the settings, in milliseconds since 1970. */
  readonly changedAt: () => number | undefined
  /** Whether `REGISTRATIONS_OPEN` forbids the modes that admit strangers. */
  readonly isSignUpLimited?: boolean
  /** Whether the server waits for somebody to open its set-up link. False while that is unknown. */
  readonly awaitsOwner: Effect.Effect<boolean>
  /** Reads the saved values now. */
  readonly reload: Effect.Effect<void, StoreError>
  /** Calls `listener` after each change of the option `members_only`. */
  readonly onMembersOnlyChange: (listener: () => void) => void
  readonly mediaLinks: MediaLinks.MediaLinks
  readonly pushKeys: ServerKeys.ServerKeys
  readonly store: InstanceStore["Service"]
  readonly others: OtherInstances
}

/** The last values stay in use while Postgres is unavailable. */
const failure = "the server's settings could not be reloaded"

/** Follows changes until the scope closes. */
export const start = (
  configured: FrontSettings,
  store: InstanceStore["Service"],
  others: OtherInstances,
  tables: WatchedTables
): Effect.Effect<Instance, never, Scope.Scope> =>
  Effect.gen(function*() {
    const listeners: Array<() => void> = []
    if (configured.isBackendOnly !== undefined) yield* atStart(store.saveBackendOnly(configured.isBackendOnly))
    const stored = yield* tables.watch(
      ["server_options"],
      Effect.map(store.options, (rows) => {
        const chosen = Options.ofStored(rows)
        const isBackendOnly = configured.isBackendOnly === true || hasBackendOnly(rows)
        const options = isBackendOnly ? { ...chosen, ...BackendOnly.options } : chosen
        return { chosen, options, isBackendOnly, hasStarted: SignUp.hasStarted(rows) }
      }),
      (now, before) => {
        if (now.options.members_only !== before.options.members_only) {
          listeners.forEach((listener) => listener())
        }
      }
    )
    const options = (): Options.Options => stored.current().options
    const isBeforeOwner = (): boolean => configured.admitsBeforeOwner !== true && !stored.current().hasStarted
    const mediaLinks = yield* MediaLinks.make(store, tables)
    const pushKeys = yield* ServerKeys.watch(store, tables)
    const mail = yield* tables.watch(
      ["mail_server"],
      Effect.map(store.mailServer, (server) => server && OwnersServer.settingsOf(configured, server))
    )
    let saved: SavedSettings | undefined
    const current = (name: InstanceSettings.Name): string =>
      configured.fixedBy?.[name] === undefined ? saved?.[name] ?? configured[name] : configured[name]
    const settings: FrontSettings = {
      ...configured,
      options,
      withholdsFromHooks: () => stored.current().chosen.members_only,
      mediaQuery: (key) => options().members_only ? mediaLinks.queryFor(key) : undefined,
      mediaLinks,
      fileLinks: mediaLinks,
      vapidKey: () => ServerKeys.announced(pushKeys()[0]!.publicKey),
      get isBackendOnly() {
        return stored.current().isBackendOnly
      },
      get registrationsOpen() {
        return !isBeforeOwner() &&
          SignUp.admitsStrangers(SignUp.modeOf(options().sign_up, configured.registrationsOpen))
      },
      isBeforeOwner: Effect.suspend(() =>
        isBeforeOwner() ? Effect.map(stored.reload, isBeforeOwner) : Effect.succeed(false)
      ),
      get postCharactersMax() {
        return PostLength.inForce(configured, options())
      },
      get mail() {
        return configured.isCopy === true ? undefined : configured.mail ?? mail.current()
      },
      get title() {
        return current("title")
      },
      get description() {
        return current("description")
      },
      get contactEmail() {
        return current("contactEmail")
      }
    }
    const reload = Effect.map(store.settings, (found) => {
      // A slow read must not undo a faster, later one.
      if (found !== undefined && found.changedAt >= (saved?.changedAt ?? 0)) saved = found
    })
    const differs = (theirs: SavedSettings): boolean => !isDeepStrictEqual({ ...theirs }, { ...saved })
    // A server that has staff is past its first start, even if it needs no owner. No query is needed after that.
    let isOwned = false
    const noteOwner = (hasOwner: boolean): boolean => isOwned ||= hasOwner
    const awaitsOwner = Effect.suspend(() =>
      isOwned || !others.givesSetupLinks ? Effect.succeed(false) : store.hasStaff.pipe(
        Effect.map((hasStaff) => !noteOwner(hasStaff)),
        Effect.timeout(ownerMillisMax),
        Effect.catch((error) => Effect.as(Effect.logDebug("the start page could not look for an owner", error), false))
      )
    )
    const exchange = Effect.flatMap(
      Effect.tap(
        others.poll,
        (states) => Effect.sync(() => noteOwner(states.some((one) => one.hasOwner)))
      ),
      (states) =>
        Effect.forEach(states.flatMap((state) => state.settings ?? []).filter(differs), store.adoptSettings, {
          discard: true
        })
    )

    yield* Effect.catch(reload, (error) => Effect.logWarning(failure, error))
    yield* Jobs.start({
      name: "settings-reload",
      everyMillis: reloadMillis,
      when: PendingWork.instanceSettings,
      isDelayed: true,
      failure
    }, reload)
    yield* Jobs.start({ name: "settings-exchange", everyMillis: exchangeMillis, failure }, exchange)
    return {
      settings,
      isSignUpLimited: !configured.registrationsOpen,
      changedAt: () => saved?.changedAt,
      awaitsOwner,
      reload: Effect.all([reload, stored.reload, mail.reload], { discard: true }),
      onMembersOnlyChange: (listener) => void listeners.push(listener),
      mediaLinks,
      pushKeys,
      store,
      others
    }
  })
