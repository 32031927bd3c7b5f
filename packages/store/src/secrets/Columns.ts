/** The columns with secrets that Rookery must read again. Secrets that it only compares are stored as hashes. */
import { randomBytes } from "node:crypto"

export interface Column {
  readonly table: string
  readonly column: string
  /** The primary key and its type. */
  readonly key: readonly [name: string, type: string]
  /** Only rows with this value in their column `kind` have such a secret. */
  readonly kind?: string
  /** What an operator reads, in the plural. */
  readonly title: string
  /** Makes the value that replaces one whose key is lost. Without it, the row is deleted. */
  readonly substitute?: () => string
  /** What people must do after that. */
  readonly afterLoss: string
}

const id = ["id", "bigint"] as const
const resubscribe = "deleted; devices must turn on push notifications again"

export const columns = {
  authenticator: {
    table: "login_methods",
    column: "secret",
    key: id,
    kind: "totp",
    title: "secrets of authenticator apps",
    // Base32 that nobody knows. Without the row, the password alone would be enough.
    substitute: () => Array.from(randomBytes(32), (byte) => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"[byte % 32]).join(""),
    afterLoss: 'their people need a recovery code, a passkey, or "rookery accounts reset-second-factors"'
  },
  pendingLogIn: {
    table: "pending_logins",
    column: "data",
    key: ["key_hash", "text"],
    title: "log-ins in progress",
    afterLoss: "deleted"
  },
  clientSecret: {
    table: "sso_provider",
    column: "client_secret",
    key: ["single", "boolean"],
    title: "client secrets for single sign-on",
    substitute: () => "lost",
    afterLoss: "the owner must enter it again"
  },
  mailPassword: {
    table: "mail_server",
    column: "password",
    key: ["single", "boolean"],
    title: "passwords for the mail server",
    substitute: () => "",
    afterLoss: "the owner must enter it again"
  },
  serverKey: {
    table: "server_secrets",
    column: "value",
    key: id,
    title: "keys for Web Push and media URLs",
    afterLoss: "deleted; the next start makes new ones"
  },
  pushEndpoint: {
    table: "push_subscriptions",
    column: "endpoint",
    key: id,
    title: "push endpoints",
    afterLoss: resubscribe
  },
  pushAuth: {
    table: "push_subscriptions",
    column: "auth",
    key: id,
    title: "push keys of devices",
    afterLoss: resubscribe
  },
  invitation: {
    table: "invitations",
    column: "code",
    key: id,
    title: "invitation codes",
    substitute: () => randomBytes(12).toString("hex"),
    afterLoss: "they have new links"
  },
  webhookSecrets: {
    table: "webhooks",
    column: "secrets",
    key: id,
    title: "secrets of webhooks",
    substitute: () => `whsec_${randomBytes(32).toString("base64")}`,
    afterLoss: 'receivers refuse deliveries until they get a new one from "rookery webhooks rotate"'
  }
} as const satisfies Record<string, Column>

export const all: ReadonlyArray<Column> = Object.values(columns)

/** Part of each encrypted value, so it must not change. */
export const purposeOf = ({ column, table }: Column): string => `${table}.${column}`

/** The SQL condition for the rows that have such a secret. */
export const hasSecret = ({ kind }: Column): string => kind === undefined ? "true" : `kind = '${kind}'`
