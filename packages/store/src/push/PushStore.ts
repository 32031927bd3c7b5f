/** Web Push subscriptions, one for each token, and their queue. A trigger on the outbox fills it (`0067_push`). */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { NotificationKind } from "@rookery/domain/notifications/Notification"
import type { Policy } from "@rookery/domain/push/WebPush"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface Choices {
  readonly alerts: ReadonlyArray<NotificationKind>
  readonly policy: Policy
}

export interface NewSubscription extends Choices {
  readonly tokenHash: string
  readonly endpoint: string
  /** The device's public key and secret, in Base64url. */
  readonly p256dh: string
  readonly auth: string
  /** Whether messages are encrypted as in RFC 8291, instead of its draft. */
  readonly standard: boolean
  /** The public key with which the push service expects us to sign. */
  readonly serverKey: string
  readonly language: string
  readonly sealedToken: string | null
}

export interface Subscription extends NewSubscription {
  readonly id: bigint
}

export interface Message {
  readonly subscription: bigint
  readonly kind: number
  readonly notification: bigint
  readonly account: AccountId
  /** With this one. */
  readonly attempts: number
  readonly ageSeconds: number
}

export interface Recipient {
  readonly subscription: Subscription
  readonly account: { readonly id: AccountId; readonly no: LocalNo; readonly shard: number }
}

export interface Claim {
  readonly count: number
  readonly perAccount: number
  readonly exceptAccounts: ReadonlyArray<AccountId>
  /** After this time, the messages are due again. */
  readonly seconds: number
}

export class PushStore extends Context.Service<PushStore, {
  /** Replaces the token's subscription. Returns undefined if the token has ended. */
  readonly subscribe: (given: NewSubscription) => Effect.Effect<Subscription | undefined, StoreError>
  readonly ofToken: (tokenHash: string) => Effect.Effect<Subscription | undefined, StoreError>
  /** Undefined choices stay as they are. */
  readonly change: (
    tokenHash: string,
    choices: { readonly [Name in keyof Choices]: Choices[Name] | undefined }
  ) => Effect.Effect<Subscription | undefined, StoreError>
  readonly unsubscribe: (tokenHash: string) => Effect.Effect<void, StoreError>
  /** This and `setServerKey` leave alone a subscription that has got another endpoint since. */
  readonly removeGone: (subscription: Subscription) => Effect.Effect<void, StoreError>
  readonly setServerKey: (subscription: Subscription, serverKey: string) => Effect.Effect<void, StoreError>
  /** Whether there is any subscription or message. */
  readonly isUsed: Effect.Effect<boolean, StoreError>
  /** Takes the messages that have been due for longest. */
  readonly claim: (claim: Claim) => Effect.Effect<ReadonlyArray<Message>, StoreError>
  /** Undefined if the subscription has ended or no longer wants the message, or if its person is locked out. */
  readonly recipientOf: (message: Message) => Effect.Effect<Recipient | undefined, StoreError>
  /** Makes a message due again later. `attempts` is the number that count so far. */
  readonly postpone: (message: Message, seconds: number, attempts: number) => Effect.Effect<void, StoreError>
  readonly finish: (message: Message) => Effect.Effect<void, StoreError>
}>()("rookery/store/PushStore") {}
