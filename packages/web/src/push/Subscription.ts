/** This browser's push subscription for one account. All accounts in a browser share its endpoint. */
import type { PushSubscription as Saved } from "@rookery/client/Api"
import { kinds } from "@rookery/domain/notifications/Notification"
import type { Api } from "../api/Api.ts"

export type Choices = Pick<Saved, "policy"> & { readonly alerts: Partial<Saved["alerts"]> }

/** What a new subscription gets. */
export const everything: Choices = { alerts: Object.fromEntries(kinds.map((kind) => [kind, true])), policy: "all" }

/** Safari on iOS has no push until the app is on the home screen. */
export const isSupported = (): boolean => "PushManager" in window && "Notification" in window

/** masto would rewrite the names of alerts. Returns null if there is no subscription. */
const call = async (token: string, method: string, body?: object): Promise<Saved | null> => {
  const answer = await fetch("/api/v1/push/subscription", {
    method,
    headers: {
      authorization: `Bearer ${token}`,
      "accept-language": document.documentElement.lang,
      "content-type": "application/json"
    },
    ...(body === undefined ? {} : { body: JSON.stringify(body) })
  })
  if (answer.status === 404) return null
  if (!answer.ok) throw new Error(`${method} of the push subscription: ${answer.status}`, { cause: answer })
  return await answer.json() as Saved
}

/** Null if this browser gets no messages for the account, also if it has dropped the endpoint that the server has. */
export const read = async (token: string): Promise<Choices | null> => {
  if (Notification.permission !== "granted") return null
  const device = await (await navigator.serviceWorker.getRegistration())?.pushManager.getSubscription()
  if (!device) return null
  const saved = await call(token, "GET")
  return saved?.endpoint === device.endpoint ? saved : null
}

const bytesOf = (base64url: string): Uint8Array<ArrayBuffer> =>
  Uint8Array.from(atob(base64url.replaceAll("-", "+").replaceAll("_", "/")), (character) => character.charCodeAt(0))

const deviceFor = async (serverKey: string): Promise<PushSubscription> => {
  // `ready` alone would wait for ever where the worker cannot start.
  await navigator.serviceWorker.register("/worker.js")
  const { pushManager } = await navigator.serviceWorker.ready
  const key = bytesOf(serverKey)
  const known = await pushManager.getSubscription()
  // A browser refuses a second key while it has a subscription.
  if (known !== null && new Uint8Array(known.options.applicationServerKey ?? []).join() !== key.join()) {
    await known.unsubscribe()
  }
  return pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key })
}

const subscribe = async (token: string, serverKey: string, data: Choices): Promise<Choices | null> => {
  const { endpoint, keys } = (await deviceFor(serverKey)).toJSON()
  return call(token, "POST", { subscription: { endpoint, keys, standard: true, with_token: false }, data })
}

/** A browser that clears its storage may drop its endpoint too. The server's subscription then gets a new one. */
export const resubscribe = async (token: string): Promise<void> => {
  if (!isSupported() || Notification.permission !== "granted" || await read(token) !== null) return
  const saved = await call(token, "GET")
  if (saved !== null) await subscribe(token, saved.server_key, { alerts: saved.alerts, policy: saved.policy })
}

/** Asks for permission, so call it right after a click. Returns null without the permission. */
export const turnOn = async (token: string, api: Api): Promise<Choices | null> => {
  if (await Notification.requestPermission() !== "granted") return null
  const { configuration } = await api.v2.instance.fetch()
  return subscribe(token, configuration.vapid.publicKey, everything)
}

export const change = (token: string, data: Choices): Promise<Choices | null> => call(token, "PUT", { data })

export const turnOff = (token: string): Promise<null> => call(token, "DELETE").then(() => null)
