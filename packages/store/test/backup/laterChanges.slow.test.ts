/** A restore over a database of the same server keeps the later changes that protect people. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { AccountStore } from "../../src/accounts/AccountStore.ts"
import { runAll } from "../../src/backup/Layout.ts"
import { ModerationStore } from "../../src/moderation/ModerationStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { FollowStore } from "../../src/relations/FollowStore.ts"
import { RelationStore } from "../../src/relations/RelationStore.ts"
import { archiveAll } from "../archive/ArchiveFixture.ts"
import { account, follow, people, post } from "../Database.ts"
import { addKey, backUp, has, inNewDatabase, restore, setPassword, values } from "./Restores.ts"

const relate = Effect.fnUntraced(function*(one, other, change) {
  const { followVersion } = yield* (yield* FollowStore).reader(one.id)
  yield* (yield* RelationStore).change({ account: one.id, other: other.id, change, followVersion, claimMillis: 0 })
})
const block = { _tag: "Block", blocked: true }
const removeFollower = { _tag: "RemoveFollower" }

it.live("webhooks and devices that were cut off get nothing again", () =>
  inNewDatabase(Effect.gen(function*() {
    const ada = yield* account()
    yield* runAll([
      `INSERT INTO webhooks (url, description, events, private, secrets)
        SELECT 'https://old.invalid', unnest('{moved,off,rotated,same}'::text[]), '{status.deleted}', true, 'leaked'`,
      `INSERT INTO push_subscriptions (token_hash, account, endpoint, p256dh, auth, standard, server_key, alerts, policy, language)
        SELECT unnest('{removed,stays}'::text[]), ${ada.id}, '', '', '', true, '', '{}', 'all', 'en'`
    ])
    const backup = yield* backUp
    yield* runAll([
      "UPDATE webhooks SET url = 'https://new.invalid' WHERE description = 'moved'",
      "UPDATE webhooks SET enabled = false WHERE description = 'off'",
      "UPDATE webhooks SET secrets = 'new', rotated_at = now() WHERE description = 'rotated'",
      "DELETE FROM push_subscriptions WHERE token_hash = 'removed'"
    ])
    assert.deepStrictEqual(yield* restore(backup), { webhooks: 3 })
    yield* has("SELECT description FROM webhooks WHERE url = 'https://new.invalid'", ["moved"])
    yield* has("SELECT description FROM webhooks WHERE NOT enabled", ["off"])
    yield* has("SELECT description FROM webhooks WHERE secrets = 'new' AND rotated_at IS NOT NULL", ["rotated"])
    yield* has("SELECT token_hash FROM push_subscriptions", ["stays"])
  })), 200_000)

it.live(
  "a group's former owner who stands in for the new one stays a stand-in",
  () =>
    inNewDatabase(Effect.gen(function*() {
      const [former, heir, group] = yield* people(3)
      yield* runAll([
        `INSERT INTO groups (account, private, joining) VALUES (${group.id}, false, 'open')`,
        `INSERT INTO group_roles VALUES (${group.id}, ${former.id}, 'owner')`
      ])
      for (const one of [former, heir]) yield* follow(one, group)
      const backup = yield* backUp
      yield* runAll([
        `INSERT INTO group_roles VALUES (${group.id}, ${heir.id}, 'owner')`,
        `UPDATE group_roles SET role = 'moderator' WHERE account = ${former.id}`
      ])
      yield* (yield* ModerationStore).setSuspension(heir.id, true, { by: null, reason: "" })
      const roles = has("SELECT role, former_role FROM group_roles ORDER BY account", [
        "owner",
        "moderator",
        "owner",
        null
      ])
      yield* roles
      yield* restore(backup)
      yield* roles
    })),
  200_000
)

it.live(
  "renames are kept, and the names of an account that was renamed and deleted stay taken",
  () =>
    inNewDatabase(Effect.gen(function*() {
      const [accounts, ada, bob] = [yield* AccountStore, yield* account(), yield* account()]
      const rename = ({ id }: typeof ada, username: string, redirects: boolean) =>
        accounts.rename({ account: id, username, redirects, audit: { by: null, reason: "" } })
      yield* rename(ada, "second", true)
      const backup = yield* backUp
      yield* rename(ada, "third", false)
      yield* Effect.andThen(rename(bob, "robert", true), accounts.remove(bob.id))
      assert.deepStrictEqual(yield* restore(backup), { usernames: 1, accounts: 1 })
      assert.strictEqual((yield* accounts.byUsername("third"))?.id, ada.id)
      yield* has("SELECT username FROM former_usernames WHERE NOT redirects ORDER BY id", [ada.username, "second"])
      yield* has("SELECT key FROM retired_usernames", ["robert"])
    })),
  200_000
)

it.live("every kind is kept, and an exact restore keeps none", () =>
  inNewDatabase(Effect.gen(function*() {
    const [accounts, moderation, posts] = [yield* AccountStore, yield* ModerationStore, yield* PostStore]
    const [ada, bob, blocked, removed, troll, leaver, heir, banned, expelled, group] = yield* people(10)
    yield* runAll([
      `INSERT INTO groups (account, private, joining) VALUES (${group.id}, false, 'open')`,
      `INSERT INTO group_roles VALUES (${group.id}, ${bob.id}, 'owner'), (${group.id}, ${troll.id}, 'moderator')`,
      `INSERT INTO account_roles VALUES (${bob.id}, 'owner'), (${troll.id}, 'admin')`,
      `UPDATE accounts SET password_hash = 'stolen', email = username || '@old', proven_email = username || '@old'`,
      `UPDATE accounts SET avatar = 'face' WHERE id = ${ada.id}`,
      `INSERT INTO oauth_apps (client_id, secret_hash, name, redirect_uris, scopes) VALUES ('c', '', '', '{}', '')`,
      `INSERT INTO oauth_tokens (token_hash, app_id, account, scopes, created_at)
        SELECT unnest('{stolen,swept,good}'::text[]), id, ${ada.id}, '', now() FROM oauth_apps WHERE client_id = 'c'`,
      `INSERT INTO oauth_logins VALUES ('cookie', ${ada.id}, now() + '1 day')`,
      `INSERT INTO account_keys VALUES ('reset link', ${ada.id}, 'password', now() + '1 day')`,
      `INSERT INTO login_methods (account, kind, secret) VALUES (${ada.id}, 'totp', 'stolen'), (${bob.id}, 'totp', 'same')`,
      `INSERT INTO invitations (code, account) VALUES ('leaked', ${ada.id})`,
      `INSERT INTO webhooks (url, description, events, private, secrets)
        SELECT 'https://a.invalid', unnest('{removed,stays}'::text[]), '{status.deleted}', true, ''`,
      `INSERT INTO scheduled_posts (account, scheduled_at, attempt_at, draft, media, request_key)
        VALUES (${ada.id}, now(), now(), '{}', '{}', 'cancelled')`
    ])
    yield* Effect.andThen(addKey("leaked"), addKey("good"))
    for (const one of [bob, blocked, removed, leaver]) yield* follow(one, ada)
    for (const one of [ada, bob, troll, heir, banned, expelled]) yield* follow(one, group)
    const [stays, archived] = [yield* post(ada), yield* post(ada, { text: "secret" })]
    yield* post(bob, { repostOf: archived.id })
    yield* post(leaver)
    yield* archiveAll
    const reply = yield* post(ada, { replyTo: stays.id, text: "secret" })
    yield* runAll([
      `INSERT INTO media (id, account, purpose, state, objects, post_id) VALUES (1, ${ada.id}, 0, 1, '{}', ${reply.id})`
    ])
    const backup = yield* backUp

    const newcomer = yield* account()
    yield* Effect.andThen(posts.remove(archived.id), posts.remove(reply.id))
    yield* Effect.andThen(accounts.remove(leaver.id), setPassword(ada, "new"))
    yield* moderation.setSuspension(troll.id, true, { by: null, reason: "" })
    yield* runAll([
      "UPDATE oauth_tokens SET revoked_at = now() WHERE token_hash = 'stolen'",
      "DELETE FROM oauth_tokens WHERE token_hash = 'swept'",
      ...["oauth_logins", "account_keys", "scheduled_posts"].map((table) => `DELETE FROM ${table}`),
      "DELETE FROM app_keys WHERE id = 'leaked'",
      "DELETE FROM webhooks WHERE description = 'removed'",
      "UPDATE invitations SET revoked = true",
      "INSERT INTO ip_blocks (ip, severity) VALUES ('192.0.2.0/24', 'no_access')",
      "DELETE FROM login_methods WHERE secret = 'stolen'",
      `INSERT INTO login_methods (account, kind, secret) VALUES (${ada.id}, 'totp', 'new')`,
      "UPDATE login_methods SET counter = 7 WHERE secret = 'same'",
      `UPDATE accounts SET email = '${leaver.username}@old', proven_email = NULL, locked = true, avatar = NULL WHERE id = ${ada.id}`,
      "UPDATE groups SET joining = 'invitation'",
      ...["account_roles", "group_roles"].map((table) => `DELETE FROM ${table}`),
      `INSERT INTO account_roles VALUES (${heir.id}, 'owner'), (${removed.id}, 'admin')`,
      `INSERT INTO group_roles VALUES (${group.id}, ${heir.id}, 'owner'), (${group.id}, ${bob.id}, 'moderator')`
    ])
    for (const [one, other] of [[ada, blocked], [ada, newcomer], [group, banned]]) yield* relate(one, other, block)
    for (const [one, other] of [[ada, removed], [group, expelled]]) yield* relate(one, other, removeFollower)
    yield* relate(ada, troll, { _tag: "Mute", notifications: true, millis: null })
    const notified = yield* values("SELECT notify FROM sanctions")

    const kept = {
      ...{ accounts: 1, posts: 3, pictures: 1, scheduledPosts: 1, logins: 3, keys: 1, invitations: 1, webhooks: 1 },
      ...{ passwords: 1, addresses: 1, loginMethods: 1, blocks: 1, mutes: 1, follows: 1, locks: 2, bans: 1 },
      ...{ memberships: 1, sanctions: 1, signUpBlocks: 1, roles: 4 }
    }
    assert.deepStrictEqual(yield* restore(backup), kept)
    // The second restore starts from what the first has kept.
    assert.deepStrictEqual(yield* restore(backup), kept)
    assert.isUndefined(yield* accounts.byUsername(newcomer.username))
    yield* has("SELECT id FROM accounts WHERE disabled_at IS NOT NULL ORDER BY id", [troll.id, leaver.id])
    yield* has("SELECT notify FROM sanctions", notified)
    yield* has("SELECT kind FROM mails UNION ALL SELECT event FROM webhook_deliveries", [])
    assert.strictEqual(yield* accounts.nextRemoval, leaver.id)
    yield* accounts.remove(leaver.id)
    yield* has("SELECT id FROM posts WHERE deleted_at IS NULL", [stays.id])
    assert.strictEqual((yield* posts.deleted(archived.id)).text + (yield* posts.deleted(reply.id)).text, "")
    yield* has("SELECT post_id IS NULL AND expires_at <= now() FROM media", [true])
    yield* has("SELECT sum(replies + reposts)::int FROM post_counts", [0])
    yield* has(`SELECT followers, statuses FROM authors WHERE account = ${ada.id}`, [1, 1])
    yield* has(`SELECT follower FROM follows WHERE followee = ${ada.id} AND active`, [bob.id])
    const members = [ada, bob, troll, heir].map(({ id }) => id)
    yield* has(`SELECT follower FROM follows WHERE followee = ${group.id} AND active ORDER BY 1`, members)
    yield* has("SELECT account FROM group_removals ORDER BY 1", [banned.id, expelled.id])
    yield* has("SELECT proven_email FROM accounts WHERE proven_email <> email", [])
    yield* has("SELECT target FROM blocks ORDER BY 1", [blocked.id, banned.id])
    const credentials = `SELECT password_hash, email, locked, avatar FROM accounts WHERE id = ${ada.id}`
    yield* has(credentials, ["new", `${leaver.username}@old`, true, null])
    yield* has("SELECT token_hash FROM oauth_tokens WHERE revoked_at IS NULL", ["good"])
    yield* has("SELECT login_hash FROM oauth_logins UNION ALL SELECT key_hash FROM account_keys", [])
    yield* has("SELECT failure FROM scheduled_posts WHERE attempt_at IS NULL", ["restored"])
    yield* has("SELECT id FROM app_keys", ["good"])
    yield* has("SELECT secret, counter::int FROM login_methods ORDER BY 1", ["new", 0, "same", 7])
    yield* has("SELECT id, role FROM accounts WHERE admin OR role IS NOT NULL", [heir.id, "owner"])
    yield* has("SELECT account, role FROM group_roles ORDER BY 1", [bob.id, "moderator", heir.id, "owner"])

    assert.isUndefined(yield* restore(backup, true))
    yield* has(credentials, ["stolen", `${ada.username}@old`, false, "face"])
    yield* has("SELECT count(*)::int FROM posts WHERE deleted_at IS NULL", [5])
  })), 200_000)
