/** The tables of accounts, logins, sign-up and apps. */
import type { Table } from "./Table.ts"

export const tables: Readonly<Record<string, Table>> = {
  accounts: {
    purpose: "The profile and credentials of a person or group, or the copy of a remote profile.",
    bound: "perAccount",
    erasure: { deletedBy: "id" },
    personal: [
      { columns: "username email", move: "otherStep", download: "profile.json" },
      {
        columns: `display_name note locked bot discoverable fields default_privacy:privacy
          default_sensitive:sensitive default_language:language default_quote_policy:quote_policy avatar
          header indexable hide_collections show_media show_media_replies show_featured avatar_description
          header_description attribution_domains custom`,
        move: "copied",
        download: "profile.json"
      },
      { columns: "proven_email:email", move: "copied", download: "profile.json" },
      { columns: "password_hash", move: "copied", download: "secret" },
      { columns: "admin:role role", move: "staysAsRole", download: "profile.json" }
    ],
    technical: "id no shard username_key disabled_at name_words remote gone gossip_version"
  },
  authors: {
    purpose: "The state of an account's Author actor: the fan-out mode and the counters.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: `account no version disabled mode heading override epoch edge_sequence followers statuses
      last_status_at followers_elsewhere following_elsewhere`
  },
  readers: {
    purpose: "The state of a person's UserTimeline actor: the version and the number of follows.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account follow_version following private_groups"
  },
  account_removals: {
    purpose: "Deletions of accounts that are in progress.",
    bound: "queue",
    erasure: { deletedBy: "account" },
    technical: "account tried_at"
  },
  former_usernames: {
    purpose: "The names that accounts had before a rename, which stay taken.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "username redirects", move: "otherStep", download: "former_usernames.json" }],
    technical: "id account username_key"
  },
  retired_usernames: {
    purpose: "The names of deleted accounts, which stay taken.",
    bound: "forGood",
    erasure: { keptAs: "a username" },
    technical: "key username account retired_at"
  },
  account_keys: {
    purpose: "Links for password recovery, email confirmation and downloads.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "key_hash email", move: "endsWithLogin", download: "secret" }],
    technical: "account purpose expires_at"
  },
  oauth_apps: {
    purpose: "Registered OAuth clients.",
    bound: "forGood",
    technical: "id client_id secret_hash name website redirect_uris scopes created_at"
  },
  oauth_codes: {
    purpose: "OAuth authorization codes.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "code_hash", move: "endsWithLogin", download: "secret" }],
    technical: "app_id account redirect_uri challenge scopes expires_at used_at"
  },
  oauth_logins: {
    purpose: "The cookies of the login page.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "login_hash", move: "endsWithLogin", download: "secret" }],
    technical: "account expires_at"
  },
  oauth_tokens: {
    purpose: "OAuth access tokens.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "app_id:app created_at device used_at:last_used_on", move: "endsWithLogin", download: "logins.json" },
      { columns: "token_hash", move: "endsWithLogin", download: "secret" }
    ],
    technical: "account scopes revoked_at code_hash"
  },
  setup_links: {
    purpose: "Links that make somebody the owner.",
    bound: "replaced",
    technical: "key_hash expires_at reserved_until"
  },
  known_places: {
    purpose: "Hashes of the devices and networks that a person has logged in from.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "place_hash seen_at", move: "endsWithLogin", download: "secret" }],
    technical: "account"
  },
  login_methods: {
    purpose: "Second factors, recovery codes, passkeys and identities for single sign-on.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "kind name created_at used_at", move: "copied", download: "login_methods.json" },
      { columns: "secret public_key handle counter", move: "copied", download: "secret" }
    ],
    technical: "id account failures blocked_until"
  },
  pending_logins: {
    purpose: "Logins that wait for a further step.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "data", move: "endsWithLogin", download: "secret" }],
    technical: "key_hash step holder_hash account expires_at"
  },
  sso_provider: {
    purpose: "The OpenID Connect provider.",
    bound: "fixed",
    technical: "single name issuer client_id client_secret admits_everybody"
  },
  apps: { purpose: "Apps with their own accounts.", bound: "content", technical: "id name datacenter created_at" },
  app_keys: {
    purpose: "The server keys and signing keys of apps.",
    bound: "content",
    technical: "id app kind verifier scopes requests_per_minute expires_at created_at"
  },
  app_accounts: {
    purpose: "Links an app's id for a person to the account. Of a deleted account, only the hash stays.",
    bound: "forGood",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "external_id", move: "preventsMove", download: "belongsToApp" }],
    technical: "app id_hash account"
  },
  app_messages: {
    purpose: "An app's own notifications.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "text url custom", move: "preventsMove", download: "aboutOthers" }],
    technical: "id account app key created_at"
  },
  app_datacenters: {
    purpose: "The other datacenters that an app has chosen for its accounts.",
    bound: "content",
    technical: "app datacenter"
  },
  app_placements: {
    purpose: "Whether an app spreads its accounts over cells.",
    bound: "content",
    technical: "app spreads"
  },
  app_account_cells: {
    purpose: "The cell of each account of an app that spreads its accounts.",
    bound: "perAccount",
    erasure: { keptAs: "hashes of an app's ids" },
    technical: "app id_hash cell"
  },
  sign_ups: {
    purpose: "A person's application and its state. A pending account has disabled_at set without being suspended.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    personal: [
      { columns: "reason locale created_at", move: "staysAsRecord", download: "sign_up.json" },
      // Any app with the scope `read` can request the download.
      { columns: "ip", move: "staysAsRecord", download: "staffOnly" },
      { columns: "invited_by", move: "staysAsRecord", download: "aboutOthers" }
    ],
    technical: "account approved confirmed pending username email vouched group_only"
  },
  sign_up_decisions: {
    purpose: "Approvals and rejections of sign-ups by the staff. Vouching approves an open account.",
    bound: "perAccount",
    erasure: { deletedBy: "account" },
    technical: "account approved mail"
  },
  sign_up_hold: {
    purpose: "The hold that makes sign-ups wait for approval during a surge.",
    bound: "fixed",
    erasure: "temporary",
    technical: "single networks actor surge_began_at ends_at prolonged_at"
  },
  invitations: {
    purpose: "Invitation links, and the join links of groups.",
    bound: "content",
    erasure: { deletedBy: "account" },
    personal: [{
      columns: "code note max_uses created_at expires_at",
      move: "otherStep",
      download: "invitations.json"
    }],
    technical: "id datacenter account revoked group_id"
  },
  invitation_uses: {
    purpose: "The accounts that have used each invitation.",
    bound: "perAccount",
    erasure: "onlyIds",
    technical: "invitation account"
  },
  invitation_groups: {
    purpose: "The groups that an invitation leads into.",
    bound: "content",
    technical: "invitation group_id"
  },
  personal_invitations: {
    purpose: "The recipient of an invitation that the staff has sent from a list.",
    bound: "expiry",
    erasure: { erasedWith: "invitations" },
    personal: [{ columns: "email name", move: "staysAsRecord", download: "staffOnly" }],
    technical: "invitation email_key is_mailed used_by_other is_exclusive"
  },
  inviter_follows: {
    purpose: "The queue of new accounts that will follow their inviter.",
    bound: "queue",
    erasure: { deletedBy: "account" },
    technical: "account inviter due_at"
  },
  email_domain_blocks: {
    purpose: "Mail domains that cannot sign up, or need approval.",
    bound: "content",
    technical: "id domain allow_with_approval created_at"
  },
  email_domain_refusals: {
    purpose: "Counts the sign-ups that a domain's block has refused, by day and network.",
    bound: "expiry",
    erasure: { keptAs: "what the staff has blocked or reviewed" },
    technical: "block day network uses"
  },
  canonical_email_blocks: {
    purpose: "Hashes of blocked email addresses.",
    bound: "content",
    erasure: { keptAs: "what the staff has blocked or reviewed" },
    technical: "id hash"
  },
  ip_blocks: {
    purpose: "Blocked networks.",
    bound: "content",
    erasure: { keptAs: "what the staff has blocked or reviewed" },
    technical: "id ip severity comment created_at expires_at"
  },
  active_days: {
    purpose: "A bit for each day on which a person has used a login.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "month days", move: "staysAsRecord", download: "active_days.json" }],
    technical: "account"
  },
  app_undos: {
    purpose:
      "The likes, reposts, follows of feeds, blocks, mutes and profile pictures that an app's people took back, which no import restores.",
    bound: "forGood",
    erasure: { deletedBy: "account" },
    technical: "account kind key"
  },
  app_active_days: {
    purpose: "A bit for each day on which a person has used an app's key or signed token.",
    bound: "expiry",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "month days", move: "preventsMove", download: "active_days.json" }],
    technical: "account"
  }
}
