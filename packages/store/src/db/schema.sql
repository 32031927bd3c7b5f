-- Generated from the migrations by "npm run migrations". Do not edit.
-- The tables, for reading and searching. Functions are in the functions.sql of each feature.
-- The comments come from the …Tables.ts of each feature, which also say what happens to personal data.
-- It leaves out the monthly partitions of posts, the tables of Effect's cluster, and the triggers that gossip_enable adds.

-- Recent blocks, removed followers, admissions to groups and locked accounts that concern another datacenter.
CREATE TABLE access_changes (
  id bigint DEFAULT global_id() NOT NULL,
  kind smallint NOT NULL,
  account bigint NOT NULL,
  target bigint,
  version bigint NOT NULL,
  verdict smallint,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE access_changes ADD CONSTRAINT access_changes_pkey PRIMARY KEY (id);
CREATE INDEX access_changes_age ON access_changes USING btree (created_at);
CREATE INDEX access_changes_locks ON access_changes USING btree (account, version) WHERE kind = 1;
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON access_changes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER access_change_arrived AFTER INSERT ON access_changes FOR EACH ROW EXECUTE FUNCTION access_change_arrived();

-- How far each batch is carried out.
CREATE TABLE account_batch_progress (
  batch bigint NOT NULL,
  revision bigint NOT NULL,
  action text NOT NULL,
  processed integer NOT NULL,
  changed integer NOT NULL
);
ALTER TABLE account_batch_progress ADD CONSTRAINT account_batch_progress_pkey PRIMARY KEY (batch);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON account_batch_progress DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('batch');

-- The staff's decisions about many accounts at once.
CREATE TABLE account_batches (
  id bigint DEFAULT global_id() NOT NULL,
  accounts bigint[] NOT NULL,
  size integer NOT NULL,
  revision bigint DEFAULT global_id() NOT NULL,
  action text NOT NULL,
  actor bigint NOT NULL,
  role text NOT NULL,
  reason text NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE account_batches ADD CONSTRAINT account_batches_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON account_batches DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- The counters of accounts, as exchanged between datacenters.
CREATE TABLE account_counts (
  account bigint NOT NULL,
  version bigint NOT NULL,
  followers integer NOT NULL,
  following integer NOT NULL,
  statuses integer NOT NULL,
  last_status_at bigint NOT NULL
) WITH (fillfactor=80);
ALTER TABLE account_counts ADD CONSTRAINT account_counts_pkey PRIMARY KEY (account);

-- Links for password recovery, email confirmation and downloads.
CREATE TABLE account_keys (
  key_hash text NOT NULL,
  account bigint NOT NULL,
  purpose text NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  email text
);
ALTER TABLE account_keys ADD CONSTRAINT account_keys_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE account_keys ADD CONSTRAINT account_keys_pkey PRIMARY KEY (key_hash);
CREATE INDEX account_keys_account ON account_keys USING btree (account);
CREATE INDEX account_keys_expiry ON account_keys USING btree (expires_at);

-- Moves of accounts between datacenters.
CREATE TABLE account_moves (
  former bigint NOT NULL,
  successor bigint NOT NULL,
  username text NOT NULL,
  finished boolean DEFAULT false NOT NULL,
  received bytea DEFAULT '\x'::bytea NOT NULL
);
ALTER TABLE account_moves ADD CONSTRAINT account_moves_pkey PRIMARY KEY (former);
ALTER TABLE account_moves ADD CONSTRAINT account_moves_successor_key UNIQUE (successor);

-- Private notes about other accounts.
CREATE TABLE account_notes (
  account bigint NOT NULL,
  target bigint NOT NULL,
  note text NOT NULL
);
ALTER TABLE account_notes ADD CONSTRAINT account_notes_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE account_notes ADD CONSTRAINT account_notes_pkey PRIMARY KEY (account, target);
ALTER TABLE account_notes ADD CONSTRAINT account_notes_target_fkey FOREIGN KEY (target) REFERENCES accounts(id) ON DELETE CASCADE;
CREATE INDEX account_notes_of_target ON account_notes USING btree (target);

-- Deletions of accounts that are in progress.
CREATE TABLE account_removals (
  account bigint NOT NULL,
  tried_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE account_removals ADD CONSTRAINT account_removals_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE account_removals ADD CONSTRAINT account_removals_pkey PRIMARY KEY (account);
CREATE TRIGGER group_owner_settled AFTER INSERT ON account_removals FOR EACH ROW EXECUTE FUNCTION group_owner_settled('account');

-- The staff's roles, for all datacenters.
CREATE TABLE account_roles (
  account bigint NOT NULL,
  role text NOT NULL
);
ALTER TABLE account_roles ADD CONSTRAINT account_roles_pkey PRIMARY KEY (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON account_roles DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');
CREATE TRIGGER cached_account AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER owner_appointed AFTER INSERT OR UPDATE ON account_roles FOR EACH ROW WHEN (new.role = 'owner'::text AND NOT is_remote(new.account)) EXECUTE FUNCTION owner_appointed();
CREATE TRIGGER role_changed AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW EXECUTE FUNCTION role_changed();

-- The profile and credentials of a person or group, or the copy of a remote profile.
CREATE TABLE accounts (
  id bigint NOT NULL,
  no integer GENERATED ALWAYS AS IDENTITY NOT NULL,
  shard smallint NOT NULL,
  username text NOT NULL,
  username_key text NOT NULL,
  email text,
  password_hash text,
  display_name text DEFAULT ''::text NOT NULL,
  note text DEFAULT ''::text NOT NULL,
  locked boolean DEFAULT false NOT NULL,
  bot boolean DEFAULT false NOT NULL,
  admin boolean DEFAULT false NOT NULL,
  disabled_at timestamp with time zone,
  discoverable boolean DEFAULT true NOT NULL,
  fields jsonb DEFAULT '[]'::jsonb NOT NULL,
  default_privacy text DEFAULT 'public'::text NOT NULL,
  default_sensitive boolean DEFAULT false NOT NULL,
  default_language text,
  avatar text,
  header text,
  name_words tsvector GENERATED ALWAYS AS (name_words(username, display_name)) STORED,
  remote boolean DEFAULT false NOT NULL,
  gone boolean DEFAULT false NOT NULL,
  gossip_version bigint DEFAULT 1 NOT NULL,
  indexable boolean DEFAULT true NOT NULL,
  hide_collections boolean DEFAULT false NOT NULL,
  show_media boolean DEFAULT true NOT NULL,
  show_media_replies boolean DEFAULT true NOT NULL,
  show_featured boolean DEFAULT true NOT NULL,
  avatar_description text DEFAULT ''::text NOT NULL,
  header_description text DEFAULT ''::text NOT NULL,
  attribution_domains text[] DEFAULT '{}'::text[] NOT NULL,
  role text,
  default_quote_policy text,
  custom text,
  proven_email text,
  replies_as_comments boolean
);
ALTER TABLE accounts ADD CONSTRAINT accounts_email_taken UNIQUE (email);
ALTER TABLE accounts ADD CONSTRAINT accounts_no_key UNIQUE (no);
ALTER TABLE accounts ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);
ALTER TABLE accounts ADD CONSTRAINT accounts_role_check CHECK ((role = ANY (ARRAY['moderator'::text, 'owner'::text])));
ALTER TABLE accounts ADD CONSTRAINT accounts_username_taken UNIQUE (username_key);
CREATE INDEX accounts_name_words ON accounts USING gin (name_words) WITH (fastupdate=off);
CREATE INDEX accounts_not_discoverable ON accounts USING btree (id) WHERE NOT discoverable;
CREATE INDEX accounts_not_indexable ON accounts USING btree (id) WHERE NOT indexable;
CREATE INDEX accounts_owners ON accounts USING btree (id) WHERE role = 'owner'::text;
CREATE INDEX accounts_staff ON accounts USING btree (id) WHERE admin OR role IS NOT NULL;
CREATE INDEX accounts_suspended ON accounts USING btree (id DESC) WHERE disabled_at IS NOT NULL;
CREATE INDEX accounts_unnamed ON accounts USING btree (id) WHERE remote AND NOT gone AND "left"(username_key, 1) = '#'::text;
CREATE TRIGGER account_enabled AFTER UPDATE OF disabled_at ON accounts FOR EACH ROW WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL AND NOT new.remote) EXECUTE FUNCTION account_enabled();
CREATE TRIGGER account_record_erased AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION account_record_erased();
CREATE TRIGGER attribution_changed AFTER UPDATE OF attribution_domains ON accounts FOR EACH ROW WHEN (old.attribution_domains <> new.attribution_domains AND NOT new.remote) EXECUTE FUNCTION attribution_changed();
CREATE TRIGGER attribution_removed AFTER DELETE ON accounts FOR EACH ROW WHEN (old.attribution_domains <> '{}'::text[] AND NOT old.remote) EXECUTE FUNCTION attribution_changed();
CREATE TRIGGER cached_account AFTER DELETE OR UPDATE ON accounts FOR EACH ROW EXECUTE FUNCTION cached_row_changed('account', 'id');
CREATE TRIGGER cached_sender AFTER UPDATE OF disabled_at, gone, username ON accounts FOR EACH ROW WHEN ((old.disabled_at IS NULL) <> (new.disabled_at IS NULL) OR old.gone <> new.gone OR (old.username = ''::text) <> (new.username = ''::text)) EXECUTE FUNCTION cached_sender_changed('id');
CREATE TRIGGER cached_sender_deleted AFTER DELETE ON accounts FOR EACH ROW EXECUTE FUNCTION cached_sender_changed('id');
CREATE TRIGGER cached_username AFTER UPDATE OF username_key, disabled_at ON accounts FOR EACH ROW WHEN (old.username_key <> new.username_key OR old.disabled_at IS DISTINCT FROM new.disabled_at) EXECUTE FUNCTION cached_username_changed();
CREATE TRIGGER cached_usernames AFTER INSERT OR DELETE ON accounts FOR EACH ROW EXECUTE FUNCTION cached_username_changed();
CREATE TRIGGER group_deleted AFTER DELETE ON accounts FOR EACH ROW EXECUTE FUNCTION group_ended();
CREATE TRIGGER group_gone AFTER UPDATE OF gone ON accounts FOR EACH ROW WHEN (new.gone AND NOT old.gone) EXECUTE FUNCTION group_ended();
CREATE TRIGGER group_name_remembered AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION group_name_remembered();
CREATE TRIGGER group_owner_away AFTER UPDATE OF disabled_at, gone ON accounts FOR EACH ROW WHEN (new.disabled_at IS NOT NULL AND (old.disabled_at IS NULL OR new.gone <> old.gone)) EXECUTE FUNCTION group_owner_away('id');
CREATE TRIGGER group_owner_settled AFTER UPDATE OF disabled_at ON accounts FOR EACH ROW WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL) EXECUTE FUNCTION group_owner_settled('id');
CREATE TRIGGER remote_group_name_remembered AFTER UPDATE OF gone ON accounts FOR EACH ROW WHEN (new.gone AND NOT old.gone AND old.username <> ''::text) EXECUTE FUNCTION group_name_remembered();
CREATE TRIGGER role_given AFTER INSERT ON accounts FOR EACH ROW WHEN (new.admin AND NOT new.remote) EXECUTE FUNCTION role_stored();
CREATE TRIGGER role_stored AFTER UPDATE OF admin, role ON accounts FOR EACH ROW WHEN ((old.admin IS DISTINCT FROM new.admin OR old.role IS DISTINCT FROM new.role) AND NOT new.remote) EXECUTE FUNCTION role_stored();
CREATE TRIGGER stays_hidden BEFORE UPDATE OF disabled_at ON accounts FOR EACH ROW WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL AND NOT new.remote) EXECUTE FUNCTION sign_up_stays_hidden();
CREATE TRIGGER username_retired AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION username_retired();
CREATE TRIGGER username_taken AFTER INSERT ON accounts FOR EACH ROW WHEN (NOT new.remote) EXECUTE FUNCTION username_taken();
CREATE TRIGGER webhook_account_created AFTER INSERT ON accounts FOR EACH ROW WHEN (NOT new.remote AND current_setting('rookery.importing'::text, true) IS DISTINCT FROM 'on'::text AND current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION webhook_account('group.created');
CREATE TRIGGER webhook_account_custom AFTER UPDATE OF custom ON accounts FOR EACH ROW WHEN (NOT new.remote AND current_setting('rookery.importing'::text, true) IS DISTINCT FROM 'on'::text AND old.custom IS DISTINCT FROM new.custom) EXECUTE FUNCTION webhook_account('group.updated');
CREATE TRIGGER webhook_account_deleted AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION webhook_account('group.deleted');
CREATE TRIGGER webhook_account_updated AFTER UPDATE OF username, email, display_name, note, locked, bot, discoverable, indexable, hide_collections, fields, avatar, avatar_description, header, header_description, admin, role, disabled_at ON accounts FOR EACH ROW WHEN (NOT new.remote AND current_setting('rookery.importing'::text, true) IS DISTINCT FROM 'on'::text AND (old.username IS DISTINCT FROM new.username OR old.email IS DISTINCT FROM new.email OR old.display_name IS DISTINCT FROM new.display_name OR old.note IS DISTINCT FROM new.note OR old.locked IS DISTINCT FROM new.locked OR old.bot IS DISTINCT FROM new.bot OR old.discoverable IS DISTINCT FROM new.discoverable OR old.indexable IS DISTINCT FROM new.indexable OR old.hide_collections IS DISTINCT FROM new.hide_collections OR old.fields IS DISTINCT FROM new.fields OR old.avatar IS DISTINCT FROM new.avatar OR old.avatar_description IS DISTINCT FROM new.avatar_description OR old.header IS DISTINCT FROM new.header OR old.header_description IS DISTINCT FROM new.header_description OR old.admin IS DISTINCT FROM new.admin OR old.role IS DISTINCT FROM new.role OR old.disabled_at IS DISTINCT FROM new.disabled_at)) EXECUTE FUNCTION webhook_account('group.updated');
CREATE TRIGGER withdrawn AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION sign_up_withdrawn();
CREATE TRIGGER withdrawn_from_app AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION app_account_erased();

-- Tombstones of deleted accounts.
CREATE TABLE accounts_gone (
  id bigint NOT NULL,
  version bigint NOT NULL
);
ALTER TABLE accounts_gone ADD CONSTRAINT accounts_gone_pkey PRIMARY KEY (id);

-- Who has acknowledged an important post. Stored in the member's datacenter.
CREATE TABLE acknowledgements (
  account bigint NOT NULL,
  marking bigint NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE acknowledgements ADD CONSTRAINT acknowledgements_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE acknowledgements ADD CONSTRAINT acknowledgements_pkey PRIMARY KEY (account, marking);
CREATE INDEX acknowledgements_of_marking ON acknowledgements USING btree (marking);

-- A bit for each day on which a person has used a login.
CREATE TABLE active_days (
  account bigint NOT NULL,
  month date NOT NULL,
  days integer NOT NULL
) WITH (fillfactor=80);
ALTER TABLE active_days ADD CONSTRAINT active_days_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE active_days ADD CONSTRAINT active_days_pkey PRIMARY KEY (account, month);
CREATE INDEX active_days_month ON active_days USING btree (month);

-- How far activity_weeks is counted.
CREATE TABLE activity_progress (
  counted_to bigint NOT NULL
);

-- The number of posts in each week.
CREATE TABLE activity_weeks (
  week bigint NOT NULL,
  posts bigint NOT NULL
);
ALTER TABLE activity_weeks ADD CONSTRAINT activity_weeks_pkey PRIMARY KEY (week);

-- Reservations of email addresses, by 32 bits of the address's hash.
CREATE TABLE address_claims (
  key integer NOT NULL,
  cell smallint NOT NULL,
  locked_by text,
  locked_until timestamp with time zone
);
ALTER TABLE address_claims ADD CONSTRAINT address_claims_pkey PRIMARY KEY (key, cell);

-- The announcements that a person has read.
CREATE TABLE announcement_dismissals (
  account bigint NOT NULL,
  announcement bigint NOT NULL,
  text_hash text
);
ALTER TABLE announcement_dismissals ADD CONSTRAINT announcement_dismissals_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE announcement_dismissals ADD CONSTRAINT announcement_dismissals_pkey PRIMARY KEY (account, announcement);

-- Reactions to announcements.
CREATE TABLE announcement_reactions (
  announcement bigint NOT NULL,
  account bigint NOT NULL,
  name text NOT NULL,
  created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE announcement_reactions ADD CONSTRAINT announcement_reactions_pkey PRIMARY KEY (announcement, account, name);
CREATE INDEX announcement_reactions_account ON announcement_reactions USING btree (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON announcement_reactions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('announcement', 'account', 'name');

-- The staff's announcements.
CREATE TABLE announcements (
  id bigint DEFAULT global_id() NOT NULL,
  text text NOT NULL,
  starts_at timestamp with time zone,
  ends_at timestamp with time zone,
  updated_at timestamp with time zone NOT NULL
);
ALTER TABLE announcements ADD CONSTRAINT announcements_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON announcements DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- The cell of each account of an app that spreads its accounts.
CREATE TABLE app_account_cells (
  app bigint NOT NULL,
  id_hash text NOT NULL,
  cell smallint NOT NULL
);
ALTER TABLE app_account_cells ADD CONSTRAINT app_account_cells_pkey PRIMARY KEY (app, id_hash);

-- Links an app's id for a person to the account. Of a deleted account, only the hash and our id stay.
CREATE TABLE app_accounts (
  app bigint NOT NULL,
  id_hash text NOT NULL,
  external_id text,
  account bigint,
  deleted_account bigint
);
ALTER TABLE app_accounts ADD CONSTRAINT app_accounts_pkey PRIMARY KEY (app, id_hash);
CREATE INDEX app_accounts_of_account ON app_accounts USING btree (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON app_accounts DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('app', 'id_hash');
CREATE TRIGGER cached_account AFTER DELETE OR UPDATE ON app_accounts FOR EACH ROW EXECUTE FUNCTION cached_row_changed('account', 'account');

-- A bit for each day on which a person has used an app's key or signed token.
CREATE TABLE app_active_days (
  account bigint NOT NULL,
  month date NOT NULL,
  days integer NOT NULL
) WITH (fillfactor=80);
ALTER TABLE app_active_days ADD CONSTRAINT app_active_days_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE app_active_days ADD CONSTRAINT app_active_days_pkey PRIMARY KEY (account, month);
CREATE INDEX app_active_days_month ON app_active_days USING btree (month);

-- The other datacenters that an app has chosen for its accounts.
CREATE TABLE app_datacenters (
  app bigint NOT NULL,
  datacenter smallint NOT NULL
);
ALTER TABLE app_datacenters ADD CONSTRAINT app_datacenters_pkey PRIMARY KEY (app, datacenter);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON app_datacenters DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('app', 'datacenter');

-- Links an app's id for a group to its account. Of a deleted group, only the hash stays.
CREATE TABLE app_groups (
  app bigint NOT NULL,
  id_hash text NOT NULL,
  external_id text,
  account bigint
);
ALTER TABLE app_groups ADD CONSTRAINT app_groups_pkey PRIMARY KEY (app, id_hash);
CREATE INDEX app_groups_of_account ON app_groups USING btree (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON app_groups DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('app', 'id_hash');

-- The server keys and signing keys of apps.
CREATE TABLE app_keys (
  id text NOT NULL,
  app bigint NOT NULL,
  kind text NOT NULL,
  verifier text NOT NULL,
  scopes text NOT NULL,
  requests_per_minute integer,
  expires_at timestamp with time zone,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE app_keys ADD CONSTRAINT app_keys_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON app_keys DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- An app's own notifications.
CREATE TABLE app_messages (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  app bigint NOT NULL,
  key text NOT NULL,
  text text NOT NULL,
  url text,
  custom text,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE app_messages ADD CONSTRAINT app_messages_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE app_messages ADD CONSTRAINT app_messages_account_key_key UNIQUE (account, key);
ALTER TABLE app_messages ADD CONSTRAINT app_messages_pkey PRIMARY KEY (id);
CREATE INDEX app_messages_age ON app_messages USING btree (created_at);
CREATE INDEX app_messages_of_account ON app_messages USING btree (account, id);
CREATE TRIGGER cached_notifications AFTER DELETE ON app_messages FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account');

-- Whether an app spreads its accounts over cells.
CREATE TABLE app_placements (
  app bigint NOT NULL,
  spreads boolean NOT NULL
);
ALTER TABLE app_placements ADD CONSTRAINT app_placements_pkey PRIMARY KEY (app);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON app_placements DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('app');

-- The switches that are on for each app.
CREATE TABLE app_switches (
  app bigint NOT NULL,
  name text NOT NULL
);
ALTER TABLE app_switches ADD CONSTRAINT app_switches_pkey PRIMARY KEY (app, name);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON app_switches DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('app', 'name');

-- The likes, reposts, follows of feeds, blocks, mutes and profile pictures that an app's people took back, which no import restores.
CREATE TABLE app_undos (
  account bigint NOT NULL,
  kind text NOT NULL,
  key text NOT NULL
);
ALTER TABLE app_undos ADD CONSTRAINT app_undos_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE app_undos ADD CONSTRAINT app_undos_pkey PRIMARY KEY (account, kind, key);

-- Appeals against sanctions.
CREATE TABLE appeals (
  sanction bigint NOT NULL,
  text text NOT NULL,
  state text DEFAULT 'pending'::text NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  decided_by bigint
);
ALTER TABLE appeals ADD CONSTRAINT appeals_pkey PRIMARY KEY (sanction);
CREATE INDEX appeals_by_state ON appeals USING btree (state, sanction);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON appeals DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('sanction');
CREATE TRIGGER appeal_arrived AFTER INSERT ON appeals FOR EACH ROW EXECUTE FUNCTION appeal_arrived('sanction');
CREATE TRIGGER appeal_rejected AFTER UPDATE ON appeals FOR EACH ROW WHEN (old.state <> new.state AND new.state = 'rejected'::text) EXECUTE FUNCTION appeal_rejected();

-- Apps with their own accounts.
CREATE TABLE apps (
  id bigint DEFAULT global_id() NOT NULL,
  name text NOT NULL,
  datacenter smallint DEFAULT own_datacenter() NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE apps ADD CONSTRAINT apps_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON apps DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER added_or_removed AFTER INSERT OR DELETE ON apps FOR EACH ROW EXECUTE FUNCTION app_added_or_removed();

-- The domains that may name an account as an author, copied from the profile.
CREATE TABLE attributions (
  account bigint NOT NULL,
  domains jsonb NOT NULL
);
ALTER TABLE attributions ADD CONSTRAINT attributions_pkey PRIMARY KEY (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON attributions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');

-- The state of an account's Author actor: the fan-out mode and the counters.
CREATE TABLE authors (
  account bigint NOT NULL,
  no integer NOT NULL,
  version bigint DEFAULT 1 NOT NULL,
  disabled boolean DEFAULT false NOT NULL,
  mode smallint DEFAULT 0 NOT NULL,
  heading smallint DEFAULT 0 NOT NULL,
  override smallint DEFAULT 0 NOT NULL,
  epoch integer DEFAULT 0 NOT NULL,
  edge_sequence bigint DEFAULT 0 NOT NULL,
  followers integer DEFAULT 0 NOT NULL,
  statuses integer DEFAULT 0 NOT NULL,
  last_status_at timestamp with time zone,
  followers_elsewhere integer DEFAULT 0 NOT NULL,
  following_elsewhere integer DEFAULT 0 NOT NULL
) WITH (fillfactor=60);
ALTER TABLE authors ADD CONSTRAINT authors_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE authors ADD CONSTRAINT authors_pkey PRIMARY KEY (account);
CREATE INDEX authors_disabled ON authors USING btree (account) WHERE disabled;
CREATE INDEX authors_unpushed ON authors USING btree (account) WHERE mode <> 0;
CREATE TRIGGER backfill_author AFTER UPDATE OF followers ON authors FOR EACH ROW WHEN (old.followers = 0 AND new.followers > 0) EXECUTE FUNCTION backfill_author();
CREATE TRIGGER cached_counters AFTER UPDATE OF followers, followers_elsewhere ON authors FOR EACH ROW WHEN (NOT is_remote(new.account)) EXECUTE FUNCTION cached_row_changed('counters', 'account');
CREATE TRIGGER cached_sender AFTER UPDATE OF disabled ON authors FOR EACH ROW WHEN (old.disabled <> new.disabled) EXECUTE FUNCTION cached_sender_changed('account');
CREATE TRIGGER cached_sender_arrived AFTER INSERT ON authors FOR EACH ROW WHEN (is_remote(new.account)) EXECUTE FUNCTION cached_sender_changed('account');
CREATE TRIGGER review_reactions AFTER UPDATE OF disabled ON authors FOR EACH ROW WHEN (old.disabled <> new.disabled) EXECUTE FUNCTION review_reactions('account');

-- New follows of remote authors and hashtags, whose recent posts must be fetched.
CREATE TABLE backfills (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  datacenter smallint NOT NULL,
  author bigint,
  tag text,
  followed_at bigint DEFAULT ((((date_part('epoch'::text, clock_timestamp()) * (1000)::double precision))::bigint - '1735689600000'::bigint) << 22) NOT NULL,
  below bigint DEFAULT '9223372036854775807'::bigint NOT NULL,
  is_repeat boolean DEFAULT false NOT NULL
);
ALTER TABLE backfills ADD CONSTRAINT backfills_pkey PRIMARY KEY (id);
CREATE INDEX backfills_of_author ON backfills USING btree (author);
CREATE INDEX backfills_of_datacenter ON backfills USING btree (datacenter, id);

-- Damaged media files, and the backups that are held for them.
CREATE TABLE backup_damage (
  key text NOT NULL,
  held_backup text,
  held_since timestamp with time zone
);
ALTER TABLE backup_damage ADD CONSTRAINT backup_damage_pkey PRIMARY KEY (key);

-- The checksum of each media file, and its copy in the pool.
CREATE TABLE backup_media (
  key text NOT NULL,
  size bigint NOT NULL,
  sha256 text NOT NULL,
  pool text,
  copy_name text,
  copy_size bigint,
  copy_sha256 text,
  verified_in integer
);
ALTER TABLE backup_media ADD CONSTRAINT backup_media_pkey PRIMARY KEY (key);

-- The last scheduled backup, and the last failure.
CREATE TABLE backup_schedule (
  single boolean DEFAULT true NOT NULL,
  began_at timestamp with time zone,
  setup text,
  failure text,
  failed_at timestamp with time zone,
  machine text[],
  local_at timestamp with time zone
);
ALTER TABLE backup_schedule ADD CONSTRAINT backup_schedule_pkey PRIMARY KEY (single);
ALTER TABLE backup_schedule ADD CONSTRAINT backup_schedule_single_check CHECK (single);

-- Months of posts that a split has thinned out. New posts never fill that space, so each is rewritten.
CREATE TABLE bloated_partitions (
  name text NOT NULL
);
ALTER TABLE bloated_partitions ADD CONSTRAINT bloated_partitions_pkey PRIMARY KEY (name);

-- Blocks, and the bans of groups.
CREATE TABLE blocks (
  account bigint NOT NULL,
  target bigint NOT NULL,
  account_no integer NOT NULL,
  target_no integer NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE blocks ADD CONSTRAINT blocks_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE blocks ADD CONSTRAINT blocks_pkey PRIMARY KEY (account, target);
ALTER TABLE blocks ADD CONSTRAINT blocks_target_fkey FOREIGN KEY (target) REFERENCES accounts(id) ON DELETE CASCADE;
CREATE INDEX blocks_list ON blocks USING btree (account, id DESC) INCLUDE (target, target_no);
CREATE INDEX blocks_of_target ON blocks USING btree (target, account) INCLUDE (account_no);
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE ON blocks FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account', 'target');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON blocks FOR EACH ROW EXECUTE FUNCTION cached_row_changed('viewer', 'account', 'target');
CREATE TRIGGER group_blocked AFTER INSERT ON blocks FOR EACH ROW EXECUTE FUNCTION group_blocked();
CREATE TRIGGER review_reactions AFTER INSERT OR DELETE ON blocks FOR EACH ROW EXECUTE FUNCTION review_reactions('target');

-- The posts that a person has bookmarked.
CREATE TABLE bookmarks (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE bookmarks ADD CONSTRAINT bookmarks_pkey PRIMARY KEY (account, post_id);
CREATE INDEX bookmarks_list ON bookmarks USING btree (account, id DESC) INCLUDE (post_id);

-- The change log: the keys of cached data that has changed.
CREATE UNLOGGED TABLE cache_changes (
  id bigint DEFAULT nextval('cache_change_ids'::regclass) NOT NULL,
  xid xid8 DEFAULT pg_current_xact_id() NOT NULL,
  kind text NOT NULL,
  key text NOT NULL
);
ALTER TABLE cache_changes ADD CONSTRAINT cache_changes_pkey PRIMARY KEY (id);
CREATE INDEX cache_changes_by_xid ON cache_changes USING btree (xid);

-- Hashes of blocked email addresses.
CREATE TABLE canonical_email_blocks (
  id bigint DEFAULT global_id() NOT NULL,
  hash text NOT NULL
);
ALTER TABLE canonical_email_blocks ADD CONSTRAINT canonical_email_blocks_pkey PRIMARY KEY (id);
CREATE INDEX canonical_email_blocks_hash ON canonical_email_blocks USING btree (hash);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON canonical_email_blocks DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- The posts that use each picture of a link preview.
CREATE TABLE card_pictures (
  picture bigint NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE card_pictures ADD CONSTRAINT card_pictures_pkey PRIMARY KEY (picture, post_id);

-- Jumps of the clock, and the lead of ids.
CREATE TABLE clock_state (
  single boolean DEFAULT true NOT NULL,
  seen_at bigint NOT NULL,
  lead bigint DEFAULT 0 NOT NULL,
  jumped_from bigint,
  jumped_to bigint,
  set_back_from bigint,
  set_back_to bigint,
  is_repaired boolean DEFAULT true NOT NULL
);
ALTER TABLE clock_state ADD CONSTRAINT clock_state_pkey PRIMARY KEY (single);
ALTER TABLE clock_state ADD CONSTRAINT clock_state_single_check CHECK (single);

-- Values that all processes must agree on, such as the number of shards.
CREATE TABLE cluster_settings (
  name text NOT NULL,
  value text NOT NULL
);
ALTER TABLE cluster_settings ADD CONSTRAINT cluster_settings_pkey PRIMARY KEY (name);

-- The trending posts of each community of the follow graph.
CREATE TABLE community_trends (
  run bigint NOT NULL,
  community integer NOT NULL,
  post_id bigint NOT NULL,
  score double precision NOT NULL
);
ALTER TABLE community_trends ADD CONSTRAINT community_trends_pkey PRIMARY KEY (run, community, post_id);

-- The threads that a person has muted.
CREATE TABLE conversation_mutes (
  account bigint NOT NULL,
  thread bigint NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE conversation_mutes ADD CONSTRAINT conversation_mutes_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE conversation_mutes ADD CONSTRAINT conversation_mutes_pkey PRIMARY KEY (account, thread);
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON conversation_mutes FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON conversation_mutes FOR EACH ROW EXECUTE FUNCTION cached_row_changed('viewer', 'account');

-- The messages of each conversation.
CREATE TABLE conversation_posts (
  conversation bigint NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE conversation_posts ADD CONSTRAINT conversation_posts_pkey PRIMARY KEY (conversation, post_id);
CREATE INDEX conversation_posts_of_post ON conversation_posts USING btree (post_id);

-- A person's inbox of direct messages.
CREATE TABLE conversations (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  thread bigint NOT NULL,
  people bigint[] NOT NULL,
  last_post bigint,
  unread boolean NOT NULL,
  read_up_to bigint DEFAULT 0
);
ALTER TABLE conversations ADD CONSTRAINT conversations_account_thread_people_key UNIQUE (account, thread, people);
ALTER TABLE conversations ADD CONSTRAINT conversations_pkey PRIMARY KEY (id);
CREATE INDEX conversations_list ON conversations USING btree (account, last_post DESC) WHERE last_post IS NOT NULL;
CREATE INDEX conversations_unread ON conversations USING btree (account, last_post DESC) WHERE unread AND last_post IS NOT NULL;
CREATE TRIGGER track_unread_messages BEFORE UPDATE OF unread, last_post ON conversations FOR EACH ROW WHEN (new.unread) EXECUTE FUNCTION track_unread_messages();

-- Custom emoji with their pictures.
CREATE TABLE custom_emoji (
  shortcode text NOT NULL,
  key text NOT NULL,
  category text,
  visible_in_picker boolean NOT NULL,
  still bytea NOT NULL,
  animated bytea
);
ALTER TABLE custom_emoji ADD CONSTRAINT custom_emoji_pkey PRIMARY KEY (shortcode);
CREATE INDEX custom_emoji_key ON custom_emoji USING btree (key);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON custom_emoji DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('shortcode');

-- The feature level of each other datacenter.
CREATE TABLE datacenter_levels (
  number smallint NOT NULL,
  level smallint NOT NULL
);
ALTER TABLE datacenter_levels ADD CONSTRAINT datacenter_levels_pkey PRIMARY KEY (number);

-- The names of deleted private groups, which a post must not begin with.
CREATE TABLE deleted_private_groups (
  username_key text NOT NULL,
  account bigint NOT NULL
);
ALTER TABLE deleted_private_groups ADD CONSTRAINT deleted_private_groups_pkey PRIMARY KEY (username_key);
CREATE INDEX deleted_private_groups_by_id ON deleted_private_groups USING btree (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON deleted_private_groups DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('username_key');

-- The quorum peers, which copy this cell's reservations.
CREATE TABLE deputies (
  cell smallint NOT NULL,
  since timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE deputies ADD CONSTRAINT deputies_pkey PRIMARY KEY (cell);

-- How far this cell has copied the reservations of other cells.
CREATE TABLE deputy_copies (
  cell smallint NOT NULL,
  epoch text NOT NULL,
  restored_at bigint NOT NULL,
  part text,
  after text,
  last_app bigint NOT NULL
);
ALTER TABLE deputy_copies ADD CONSTRAINT deputy_copies_pkey PRIMARY KEY (cell);

-- Suggested accounts that a person has dismissed.
CREATE TABLE dismissed_suggestions (
  account bigint NOT NULL,
  target bigint NOT NULL,
  target_no integer NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE dismissed_suggestions ADD CONSTRAINT dismissed_suggestions_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE dismissed_suggestions ADD CONSTRAINT dismissed_suggestions_pkey PRIMARY KEY (account, target);
ALTER TABLE dismissed_suggestions ADD CONSTRAINT dismissed_suggestions_target_fkey FOREIGN KEY (target) REFERENCES accounts(id) ON DELETE CASCADE;
CREATE INDEX dismissed_suggestions_of_target ON dismissed_suggestions USING btree (target);

-- The server's documents, such as the privacy policy.
CREATE TABLE documents (
  kind text NOT NULL,
  day text NOT NULL,
  text text NOT NULL,
  html text NOT NULL,
  updated_at timestamp with time zone NOT NULL
);
ALTER TABLE documents ADD CONSTRAINT documents_pkey PRIMARY KEY (kind, day);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON documents DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('kind', 'day');

-- Periods with replies that are older than their parent, so that other threads can skip old partitions.
CREATE TABLE early_replies (
  parent_period integer NOT NULL,
  period integer NOT NULL
);
ALTER TABLE early_replies ADD CONSTRAINT early_replies_pkey PRIMARY KEY (parent_period, period);

-- Mail domains that cannot sign up, or need approval.
CREATE TABLE email_domain_blocks (
  id bigint DEFAULT global_id() NOT NULL,
  domain text NOT NULL,
  allow_with_approval boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE email_domain_blocks ADD CONSTRAINT email_domain_blocks_pkey PRIMARY KEY (id);
CREATE INDEX email_domain_blocks_domain ON email_domain_blocks USING btree (domain);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON email_domain_blocks DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- Counts the sign-ups that a domain's block has refused, by day and network.
CREATE TABLE email_domain_refusals (
  block bigint NOT NULL,
  day date NOT NULL,
  network text NOT NULL,
  uses integer DEFAULT 1 NOT NULL
);
ALTER TABLE email_domain_refusals ADD CONSTRAINT email_domain_refusals_pkey PRIMARY KEY (block, day, network);

-- Groups that were deleted in the last hour, for the sweep.
CREATE TABLE ended_groups (
  account bigint NOT NULL,
  ended_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE ended_groups ADD CONSTRAINT ended_groups_pkey PRIMARY KEY (account);

-- Blocks, ended follows and revoked quotes of what is deleted, which hold if it is brought back.
CREATE TABLE ended_relations (
  subject bigint NOT NULL,
  target bigint NOT NULL,
  kind text NOT NULL
);
ALTER TABLE ended_relations ADD CONSTRAINT ended_relations_pkey PRIMARY KEY (subject, target, kind);

-- The accounts that a profile features.
CREATE TABLE endorsements (
  account bigint NOT NULL,
  target bigint NOT NULL,
  account_no integer NOT NULL,
  target_no integer NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE endorsements ADD CONSTRAINT endorsements_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE endorsements ADD CONSTRAINT endorsements_pkey PRIMARY KEY (account, target);
ALTER TABLE endorsements ADD CONSTRAINT endorsements_target_fkey FOREIGN KEY (target) REFERENCES accounts(id) ON DELETE CASCADE;
CREATE INDEX endorsements_list ON endorsements USING btree (account, id DESC);
CREATE INDEX endorsements_of_target ON endorsements USING btree (target);

-- A log of recent likes, reposts and replies, for the ranked timeline.
CREATE TABLE engagements (
  at bigint DEFAULT ((date_part('epoch'::text, clock_timestamp()) * ('1000000'::numeric)::double precision))::bigint NOT NULL,
  arrived xid8 DEFAULT pg_current_xact_id() NOT NULL,
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  kind smallint NOT NULL,
  more_accounts bigint[],
  more_posts bigint[]
);
CREATE INDEX engagements_time ON engagements USING btree (at);

-- Hashes of the posts of apps' deleted accounts, which an import must not bring back.
CREATE TABLE erased_imports (
  hash text NOT NULL
);
ALTER TABLE erased_imports ADD CONSTRAINT erased_imports_pkey PRIMARY KEY (hash);

-- The cursor of erasure over the posts that earlier releases have deleted.
CREATE TABLE erasure_backlog (
  begins_at timestamp with time zone NOT NULL,
  last_author bigint NOT NULL,
  last_post bigint NOT NULL
);

-- Remote posts of the last six days whose rows have expired, so that none is delivered twice.
CREATE TABLE expired_posts (
  highest bigint NOT NULL,
  ids bigint[] NOT NULL
);
ALTER TABLE expired_posts ADD CONSTRAINT expired_posts_pkey PRIMARY KEY (highest);

-- The hashtags that a profile features.
CREATE TABLE featured_tags (
  account bigint NOT NULL,
  tag text NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE featured_tags ADD CONSTRAINT featured_tags_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE featured_tags ADD CONSTRAINT featured_tags_pkey PRIMARY KEY (account, tag);

-- All filters of a person, in one row.
CREATE TABLE filters (
  account bigint NOT NULL,
  version integer NOT NULL,
  list jsonb NOT NULL
);
ALTER TABLE filters ADD CONSTRAINT filters_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE filters ADD CONSTRAINT filters_pkey PRIMARY KEY (account);
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON filters FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON filters FOR EACH ROW EXECUTE FUNCTION cached_row_changed('viewer', 'account');

-- Requests to follow a locked account or to join a group.
CREATE TABLE follow_requests (
  account bigint NOT NULL,
  target bigint NOT NULL,
  account_no integer NOT NULL,
  target_no integer NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  reblogs boolean NOT NULL,
  notify boolean NOT NULL,
  languages text[]
);
ALTER TABLE follow_requests ADD CONSTRAINT follow_requests_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE follow_requests ADD CONSTRAINT follow_requests_pkey PRIMARY KEY (account, target);
ALTER TABLE follow_requests ADD CONSTRAINT follow_requests_target_fkey FOREIGN KEY (target) REFERENCES accounts(id) ON DELETE CASCADE;
CREATE INDEX follow_requests_list ON follow_requests USING btree (target, id DESC);
CREATE CONSTRAINT TRIGGER group_request_ended AFTER DELETE ON follow_requests DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION group_request_changed();
CREATE TRIGGER group_requested AFTER INSERT ON follow_requests FOR EACH ROW EXECUTE FUNCTION group_request_changed();

-- The hashtags and feeds that a person follows.
CREATE TABLE followed_tags (
  account bigint NOT NULL,
  tag text NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  is_outdated boolean DEFAULT false NOT NULL
);
ALTER TABLE followed_tags ADD CONSTRAINT followed_tags_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE followed_tags ADD CONSTRAINT followed_tags_pkey PRIMARY KEY (account, tag);
CREATE INDEX followed_tags_of_tag ON followed_tags USING btree (tag);
CREATE INDEX followed_tags_outdated ON followed_tags USING btree (tag, id) WHERE is_outdated;
CREATE TRIGGER backfill_tag AFTER INSERT ON followed_tags FOR EACH ROW EXECUTE FUNCTION backfill_tag();
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE OF account, tag ON followed_tags FOR EACH ROW EXECUTE FUNCTION cached_row_changed('viewer', 'account');

-- Follows and group memberships. An ended follow stays as an inactive row, with its version.
CREATE TABLE follows (
  follower bigint NOT NULL,
  followee bigint NOT NULL,
  follower_no integer NOT NULL,
  followee_no integer NOT NULL,
  follower_shard smallint NOT NULL,
  active boolean NOT NULL,
  version integer DEFAULT 1 NOT NULL,
  id bigint GENERATED BY DEFAULT AS IDENTITY NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  reblogs boolean DEFAULT true NOT NULL,
  notify boolean DEFAULT false NOT NULL,
  languages text[]
);
ALTER TABLE follows ADD CONSTRAINT follows_pkey PRIMARY KEY (follower, followee);
CREATE INDEX follows_ended_of_followee ON follows USING btree (followee) WHERE NOT active;
CREATE INDEX follows_of_followee ON follows USING btree (followee, id DESC) INCLUDE (follower, follower_no, follower_shard) WHERE active;
CREATE INDEX follows_of_follower ON follows USING btree (follower, id DESC) INCLUDE (followee, followee_no) WHERE active;
CREATE INDEX follows_subscribed ON follows USING btree (followee, follower_no) INCLUDE (follower) WHERE active AND notify;
CREATE INDEX follows_with_languages ON follows USING btree (follower) INCLUDE (followee_no, languages) WHERE active AND languages IS NOT NULL;
CREATE INDEX follows_without_reblogs ON follows USING btree (follower) INCLUDE (followee_no) WHERE active AND NOT reblogs;
CREATE TRIGGER cached_notifications AFTER INSERT OR UPDATE OF active ON follows FOR EACH ROW WHEN (current_setting('rookery.importing'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION cached_notified_follow();
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE OF follower, followee, active, reblogs, languages ON follows FOR EACH ROW EXECUTE FUNCTION cached_row_changed('viewer', 'follower');
CREATE TRIGGER group_left AFTER UPDATE OF active ON follows FOR EACH ROW WHEN (old.active AND NOT new.active) EXECUTE FUNCTION group_left();
CREATE TRIGGER private_members_added AFTER INSERT ON follows REFERENCING NEW TABLE AS changed_rows FOR EACH STATEMENT EXECUTE FUNCTION private_members_changed();
CREATE TRIGGER private_members_changed AFTER UPDATE ON follows REFERENCING NEW TABLE AS changed_rows FOR EACH STATEMENT EXECUTE FUNCTION private_members_changed();
CREATE TRIGGER private_members_deleted AFTER DELETE ON follows REFERENCING OLD TABLE AS changed_rows FOR EACH STATEMENT EXECUTE FUNCTION private_members_changed();
CREATE TRIGGER webhook_follow AFTER INSERT OR UPDATE OF active ON follows FOR EACH ROW WHEN (current_setting('rookery.importing'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION webhook_follow();

-- A person's settings for the ranked timeline.
CREATE TABLE for_you_controls (
  account bigint NOT NULL,
  strangers smallint NOT NULL,
  languages text[] NOT NULL
);
ALTER TABLE for_you_controls ADD CONSTRAINT for_you_controls_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_controls ADD CONSTRAINT for_you_controls_pkey PRIMARY KEY (account);

-- The posts of which a person wants to see less.
CREATE TABLE for_you_less (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  tags text[] NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE for_you_less ADD CONSTRAINT for_you_less_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_less ADD CONSTRAINT for_you_less_pkey PRIMARY KEY (account, post_id);
CREATE INDEX for_you_less_of_post ON for_you_less USING btree (post_id);

-- A person's latest ranked lists.
CREATE TABLE for_you_lists (
  account bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  entries text NOT NULL,
  placed bigint[]
) WITH (toast_tuple_target=8160);
ALTER TABLE for_you_lists ADD CONSTRAINT for_you_lists_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_lists ADD CONSTRAINT for_you_lists_pkey PRIMARY KEY (account, id);
CREATE INDEX for_you_lists_age ON for_you_lists USING btree (created_at);

-- The entries of ranked lists. Unlogged, and in no backup.
CREATE UNLOGGED TABLE for_you_rankings (
  account bigint NOT NULL,
  id bigint NOT NULL,
  entries text NOT NULL
) WITH (toast_tuple_target=8160);
ALTER TABLE for_you_rankings ADD CONSTRAINT for_you_rankings_account_id_fkey FOREIGN KEY (account, id) REFERENCES for_you_lists(account, id) ON DELETE CASCADE;
ALTER TABLE for_you_rankings ADD CONSTRAINT for_you_rankings_pkey PRIMARY KEY (account, id);

-- Empty. Processes of 0.11 still read it.
CREATE TABLE for_you_seen (
  account bigint NOT NULL,
  post_ids bigint[] NOT NULL
);
ALTER TABLE for_you_seen ADD CONSTRAINT for_you_seen_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_seen ADD CONSTRAINT for_you_seen_pkey PRIMARY KEY (account);

-- The latest posts that the ranked timeline has shown to a person, so that none repeats.
CREATE TABLE for_you_seen_parts (
  account bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  post_ids bigint[] NOT NULL
) WITH (fillfactor=70);
ALTER TABLE for_you_seen_parts ADD CONSTRAINT for_you_seen_parts_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_seen_parts ADD CONSTRAINT for_you_seen_parts_pkey PRIMARY KEY (account, id);

-- The weights and time scales that the server has learned.
CREATE TABLE for_you_tuning (
  one boolean DEFAULT true NOT NULL,
  tuning jsonb NOT NULL
);
ALTER TABLE for_you_tuning ADD CONSTRAINT for_you_tuning_one_check CHECK (one);
ALTER TABLE for_you_tuning ADD CONSTRAINT for_you_tuning_pkey PRIMARY KEY (one);

-- Machine numbers that a datacenter has given up, with the time.
CREATE TABLE former_machines (
  datacenter smallint NOT NULL,
  first smallint NOT NULL,
  last smallint NOT NULL,
  until bigint NOT NULL
);
ALTER TABLE former_machines ADD CONSTRAINT former_machines_pkey PRIMARY KEY (datacenter);

-- The names that accounts had before a rename, which stay taken.
CREATE TABLE former_usernames (
  id bigint DEFAULT global_id() NOT NULL,
  account bigint NOT NULL,
  username text NOT NULL,
  username_key text NOT NULL,
  redirects boolean NOT NULL
);
ALTER TABLE former_usernames ADD CONSTRAINT former_usernames_pkey PRIMARY KEY (id);
CREATE INDEX former_usernames_by_key ON former_usernames USING btree (username_key);
CREATE INDEX former_usernames_of_account ON former_usernames USING btree (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON former_usernames DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER cached_usernames AFTER INSERT OR DELETE OR UPDATE ON former_usernames FOR EACH ROW EXECUTE FUNCTION cached_username_changed();

-- The topology, and what each datacenter stores and answers.
CREATE TABLE gossip_datacenters (
  number smallint NOT NULL,
  name text NOT NULL,
  own boolean NOT NULL,
  homes smallint[] NOT NULL,
  gets_all_counts boolean DEFAULT gossip_sends_counts() NOT NULL,
  answers_reads boolean DEFAULT true,
  rows_from bigint,
  raised_at timestamp with time zone,
  expired_to bigint DEFAULT 0 NOT NULL,
  takes_accounts boolean
);
ALTER TABLE gossip_datacenters ADD CONSTRAINT gossip_datacenters_name_key UNIQUE (name);
ALTER TABLE gossip_datacenters ADD CONSTRAINT gossip_datacenters_pkey PRIMARY KEY (number);

-- Changed counters to send to other datacenters.
CREATE TABLE gossip_marks (
  kind smallint NOT NULL,
  key bigint NOT NULL
);
ALTER TABLE gossip_marks ADD CONSTRAINT gossip_marks_pkey PRIMARY KEY (kind, key);

-- Changes to send to other datacenters.
CREATE TABLE gossip_outbox (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  destination smallint NOT NULL,
  kind smallint NOT NULL,
  key bigint NOT NULL,
  payload jsonb NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  batch bigint
) WITH (autovacuum_vacuum_scale_factor=0, autovacuum_vacuum_threshold=5000);
ALTER TABLE gossip_outbox ADD CONSTRAINT gossip_outbox_pkey PRIMARY KEY (id);
CREATE INDEX gossip_outbox_batch ON gossip_outbox USING btree (batch) WHERE batch IS NOT NULL;

-- Messages of other datacenters that could not be applied.
CREATE TABLE gossip_refused (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  origin text NOT NULL,
  reason text NOT NULL,
  data bytea NOT NULL,
  at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE gossip_refused ADD CONSTRAINT gossip_refused_pkey PRIMARY KEY (id);

-- Changes and notifications from another datacenter that wait for its restrictions.
CREATE TABLE gossip_waiting (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  origin smallint NOT NULL,
  positions jsonb,
  message bytea,
  digest bytea,
  confirmed boolean DEFAULT false NOT NULL,
  notifications jsonb,
  attempts integer DEFAULT 0 NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  retry_at timestamp with time zone
);
ALTER TABLE gossip_waiting ADD CONSTRAINT gossip_waiting_pkey PRIMARY KEY (id);
CREATE INDEX gossip_waiting_of_origin ON gossip_waiting USING btree (origin, id);
CREATE UNIQUE INDEX gossip_waiting_digest ON gossip_waiting USING btree (digest, confirmed);

-- Runs of the job that computes influence and communities.
CREATE TABLE graph_runs (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  started_at timestamp with time zone,
  published_at timestamp with time zone,
  attempts smallint DEFAULT 0 NOT NULL,
  retry_at timestamp with time zone DEFAULT now() NOT NULL,
  seen_at timestamp with time zone DEFAULT now() NOT NULL,
  phase text DEFAULT 'reading'::text NOT NULL,
  share real DEFAULT 0 NOT NULL,
  problem text,
  imported boolean DEFAULT false NOT NULL,
  accounts integer DEFAULT 0 NOT NULL,
  edges bigint DEFAULT 0 NOT NULL,
  communities integer DEFAULT 0 NOT NULL,
  modularity real DEFAULT 0 NOT NULL,
  seconds real DEFAULT 0 NOT NULL,
  memory_bytes bigint DEFAULT 0 NOT NULL
);
ALTER TABLE graph_runs ADD CONSTRAINT graph_runs_pkey PRIMARY KEY (id);
CREATE UNIQUE INDEX graph_runs_open ON graph_runs USING btree ((true)) WHERE published_at IS NULL;
CREATE UNIQUE INDEX graph_runs_published ON graph_runs USING btree ((true)) WHERE published_at IS NOT NULL;

-- The influence and community of each account, by run.
CREATE TABLE graph_scores (
  run bigint NOT NULL,
  account_no integer NOT NULL,
  influence real NOT NULL,
  community integer NOT NULL
);
ALTER TABLE graph_scores ADD CONSTRAINT graph_scores_pkey PRIMARY KEY (run, account_no);

-- The number of a group's posts, as several rows to sum, so that writers never wait.
CREATE TABLE group_counts (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  group_id bigint NOT NULL,
  posts integer NOT NULL,
  last_post bigint NOT NULL
);
ALTER TABLE group_counts ADD CONSTRAINT group_counts_pkey PRIMARY KEY (group_id, id);

-- Invitations, approvals, new roles and removals, of which each datacenter notifies its own people.
CREATE TABLE group_events (
  id bigint DEFAULT global_id() NOT NULL,
  group_id bigint NOT NULL,
  kind smallint NOT NULL,
  account bigint NOT NULL,
  sender bigint NOT NULL,
  withdrawn boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE group_events ADD CONSTRAINT group_events_pkey PRIMARY KEY (id);
CREATE INDEX group_events_age ON group_events USING btree (created_at);
CREATE INDEX group_events_of_person ON group_events USING btree (group_id, account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON group_events DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF withdrawn ON group_events FOR EACH ROW EXECUTE FUNCTION cached_subject_changed();
CREATE TRIGGER notify_of_group_event AFTER INSERT OR UPDATE ON group_events FOR EACH ROW WHEN (NOT new.withdrawn AND (new.kind >= 13 AND new.kind <= 17 OR new.kind = 27 OR new.kind = 28) AND new.created_at > (now() - '7 days'::interval)) EXECUTE FUNCTION notify_of_group_event();

-- Open invitations into groups.
CREATE TABLE group_invitations (
  group_id bigint NOT NULL,
  account bigint NOT NULL,
  id bigint DEFAULT global_id() NOT NULL,
  inviter bigint
);
ALTER TABLE group_invitations ADD CONSTRAINT group_invitations_pkey PRIMARY KEY (group_id, account);
CREATE INDEX group_invitations_of_account ON group_invitations USING btree (account);
CREATE CONSTRAINT TRIGGER group_invitation_ended AFTER DELETE ON group_invitations DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (old.inviter <> old.account) EXECUTE FUNCTION group_invitation_changed();
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON group_invitations DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('group_id', 'account');
CREATE TRIGGER group_invited AFTER INSERT ON group_invitations FOR EACH ROW WHEN (new.inviter <> new.account) EXECUTE FUNCTION group_invitation_changed();

-- The queue of new accounts that will join their invitation's groups.
CREATE TABLE group_joins (
  account bigint NOT NULL,
  invitation bigint NOT NULL,
  due_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE group_joins ADD CONSTRAINT group_joins_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE group_joins ADD CONSTRAINT group_joins_pkey PRIMARY KEY (account);

-- A member's reading position in a group.
CREATE TABLE group_markers (
  account bigint NOT NULL,
  group_id bigint NOT NULL,
  last_read_id bigint NOT NULL
);
ALTER TABLE group_markers ADD CONSTRAINT group_markers_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE group_markers ADD CONSTRAINT group_markers_pkey PRIMARY KEY (account, group_id);

-- When people were last removed from groups. Join links from before that do not admit them.
CREATE TABLE group_removals (
  group_id bigint NOT NULL,
  account bigint NOT NULL,
  removed_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE group_removals ADD CONSTRAINT group_removals_pkey PRIMARY KEY (account, group_id);
CREATE INDEX group_removals_of_group ON group_removals USING btree (group_id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON group_removals DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('group_id', 'account');

-- The reports that a group's moderators handle.
CREATE TABLE group_reports (
  group_id bigint NOT NULL,
  report bigint NOT NULL,
  shown boolean NOT NULL,
  resolved boolean DEFAULT false NOT NULL
);
ALTER TABLE group_reports ADD CONSTRAINT group_reports_pkey PRIMARY KEY (group_id, report);
CREATE INDEX group_reports_of_report ON group_reports USING btree (report);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON group_reports DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('group_id', 'report');
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF resolved ON group_reports FOR EACH ROW EXECUTE FUNCTION cached_subject_changed();
CREATE TRIGGER notify_of_decision AFTER UPDATE OF resolved ON group_reports FOR EACH ROW WHEN (new.resolved AND NOT old.resolved) EXECUTE FUNCTION notify_of_decision('report');

-- The owners and moderators of groups. A stand-in has the former role to which they return.
CREATE TABLE group_roles (
  group_id bigint NOT NULL,
  account bigint NOT NULL,
  role text NOT NULL,
  former_role text
);
ALTER TABLE group_roles ADD CONSTRAINT group_roles_pkey PRIMARY KEY (group_id, account);
CREATE INDEX group_roles_of_account ON group_roles USING btree (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON group_roles DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('group_id', 'account');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON group_roles FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account');

-- The settings of a group. A group is an account, with members in follows and bans in blocks.
CREATE TABLE groups (
  account bigint NOT NULL,
  private boolean NOT NULL,
  joining text NOT NULL,
  rules text DEFAULT ''::text NOT NULL,
  pins bigint[] DEFAULT '{}'::bigint[] NOT NULL,
  posting text DEFAULT 'members'::text NOT NULL
);
ALTER TABLE groups ADD CONSTRAINT groups_pkey PRIMARY KEY (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON groups DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');
CREATE TRIGGER cached_account AFTER INSERT OR DELETE ON groups FOR EACH ROW EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER cached_viewer AFTER INSERT ON groups FOR EACH ROW EXECUTE FUNCTION cached_group_arrived();
CREATE TRIGGER group_changed AFTER INSERT ON groups FOR EACH ROW EXECUTE FUNCTION group_changed();
CREATE TRIGGER group_unpinned AFTER UPDATE OF pins ON groups FOR EACH ROW WHEN (NOT new.pins @> old.pins) EXECUTE FUNCTION group_unpinned();
CREATE TRIGGER private_group_arrived AFTER INSERT ON groups FOR EACH ROW WHEN (new.private) EXECUTE FUNCTION private_group_arrived();
CREATE TRIGGER webhook_group_changed AFTER UPDATE ON groups FOR EACH ROW WHEN (old.joining IS DISTINCT FROM new.joining OR old.rules IS DISTINCT FROM new.rules OR old.posting <> new.posting) EXECUTE FUNCTION webhook_group_changed();

-- Each marking of a group's post as important.
CREATE TABLE important_posts (
  id bigint DEFAULT global_id() NOT NULL,
  group_id bigint NOT NULL,
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  marked_by bigint NOT NULL,
  ended boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE important_posts ADD CONSTRAINT important_posts_pkey PRIMARY KEY (id);
CREATE INDEX important_posts_ended ON important_posts USING btree (created_at) WHERE ended;
CREATE INDEX important_posts_of_group ON important_posts USING btree (group_id);
CREATE INDEX important_posts_of_post ON important_posts USING btree (post_id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON important_posts DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER marking_deleted AFTER DELETE ON important_posts FOR EACH ROW EXECUTE FUNCTION marking_ended();
CREATE TRIGGER marking_ended AFTER UPDATE OF ended ON important_posts FOR EACH ROW WHEN (new.ended) EXECUTE FUNCTION marking_ended();
CREATE TRIGGER notify_of_important_post AFTER INSERT ON important_posts FOR EACH ROW WHEN (NOT new.ended AND new.created_at > (now() - '7 days'::interval)) EXECUTE FUNCTION notify_of_important_post();

-- The progress of imports.
CREATE TABLE imports (
  file_hash text NOT NULL,
  next_line bigint NOT NULL,
  finished boolean DEFAULT false NOT NULL,
  updated_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE imports ADD CONSTRAINT imports_pkey PRIMARY KEY (file_hash);

-- The server's name, description and contact.
CREATE TABLE instance_settings (
  single boolean DEFAULT true NOT NULL,
  title text,
  description text,
  contact_email text,
  changed_at timestamp(3) with time zone NOT NULL
);
ALTER TABLE instance_settings ADD CONSTRAINT instance_settings_pkey PRIMARY KEY (single);
ALTER TABLE instance_settings ADD CONSTRAINT instance_settings_single_check CHECK (single);

-- The groups that an invitation leads into.
CREATE TABLE invitation_groups (
  invitation bigint NOT NULL,
  group_id bigint NOT NULL
);
ALTER TABLE invitation_groups ADD CONSTRAINT invitation_groups_pkey PRIMARY KEY (invitation, group_id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON invitation_groups DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('invitation', 'group_id');

-- The accounts that have used each invitation.
CREATE TABLE invitation_uses (
  invitation bigint NOT NULL,
  account bigint NOT NULL
);
ALTER TABLE invitation_uses ADD CONSTRAINT invitation_uses_pkey PRIMARY KEY (invitation, account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON invitation_uses DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('invitation', 'account');

-- Invitation links, and the join links of groups.
CREATE TABLE invitations (
  id bigint DEFAULT global_id() NOT NULL,
  code text NOT NULL,
  datacenter smallint DEFAULT own_datacenter() NOT NULL,
  account bigint NOT NULL,
  note text DEFAULT ''::text NOT NULL,
  max_uses integer,
  revoked boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  expires_at timestamp with time zone,
  group_id bigint
);
ALTER TABLE invitations ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);
CREATE INDEX invitations_account ON invitations USING btree (account, id);
CREATE INDEX invitations_code ON invitations USING btree (code);
CREATE INDEX invitations_of_group ON invitations USING btree (group_id) WHERE group_id IS NOT NULL AND NOT revoked;
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON invitations DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- The queue of new accounts that will follow their inviter.
CREATE TABLE inviter_follows (
  account bigint NOT NULL,
  inviter bigint NOT NULL,
  due_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE inviter_follows ADD CONSTRAINT inviter_follows_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE inviter_follows ADD CONSTRAINT inviter_follows_pkey PRIMARY KEY (account);

-- Blocked networks.
CREATE TABLE ip_blocks (
  id bigint DEFAULT global_id() NOT NULL,
  ip cidr NOT NULL,
  severity text NOT NULL,
  comment text DEFAULT ''::text NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  expires_at timestamp with time zone
);
ALTER TABLE ip_blocks ADD CONSTRAINT ip_blocks_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON ip_blocks DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- This datacenter's copies of reported media files.
CREATE TABLE kept_files (
  key text NOT NULL,
  copy text NOT NULL
);
ALTER TABLE kept_files ADD CONSTRAINT kept_files_copy_key UNIQUE (copy);
ALTER TABLE kept_files ADD CONSTRAINT kept_files_pkey PRIMARY KEY (key);

-- The cursor of the job that applies keyword rules.
CREATE TABLE keyword_progress (
  arrived xid8 NOT NULL,
  post_id bigint NOT NULL,
  floor bigint NOT NULL,
  at timestamp with time zone NOT NULL
);

-- Words that get a post reported, held or refused.
CREATE TABLE keyword_rules (
  id bigint DEFAULT global_id() NOT NULL,
  keyword text NOT NULL,
  whole_word boolean NOT NULL,
  action text
);
ALTER TABLE keyword_rules ADD CONSTRAINT keyword_rules_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON keyword_rules DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER keyword_added BEFORE INSERT ON keyword_rules FOR EACH ROW EXECUTE FUNCTION keyword_added();

-- Hashes of the devices and networks that a person has logged in from.
CREATE TABLE known_places (
  account bigint NOT NULL,
  place_hash text NOT NULL,
  seen_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE known_places ADD CONSTRAINT known_places_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE known_places ADD CONSTRAINT known_places_pkey PRIMARY KEY (account, place_hash);
CREATE INDEX known_places_time ON known_places USING btree (seen_at);

-- The time of the last complete backup.
CREATE TABLE last_backup (
  single boolean DEFAULT true NOT NULL,
  written_at timestamp with time zone NOT NULL,
  name text
);
ALTER TABLE last_backup ADD CONSTRAINT last_backup_pkey PRIMARY KEY (single);
ALTER TABLE last_backup ADD CONSTRAINT last_backup_single_check CHECK (single);

-- The lowest id of the remote posts that arrived late in each hour, for timeline snapshots.
CREATE TABLE late_posts (
  until bigint NOT NULL,
  lowest bigint NOT NULL
);
ALTER TABLE late_posts ADD CONSTRAINT late_posts_pkey PRIMARY KEY (until, lowest);

-- The feature level of each process.
CREATE TABLE lease_levels (
  machine integer NOT NULL,
  holder text NOT NULL,
  level smallint NOT NULL
);
ALTER TABLE lease_levels ADD CONSTRAINT lease_levels_pkey PRIMARY KEY (machine);

-- The chats that a person has left, each by the sorted ids of its other people.
CREATE TABLE left_chats (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  people bigint[] NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE left_chats ADD CONSTRAINT left_chats_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE left_chats ADD CONSTRAINT left_chats_pkey PRIMARY KEY (account, people);

-- Replies with 4 likes or more, by parent. Triggers update a row when the count passes a power of two.
CREATE TABLE liked_replies (
  post_id bigint NOT NULL,
  parent bigint NOT NULL,
  likes integer NOT NULL
);
ALTER TABLE liked_replies ADD CONSTRAINT liked_replies_pkey PRIMARY KEY (post_id);
CREATE INDEX liked_replies_of_parent ON liked_replies USING btree (parent, likes);

-- Likes, with the emoji of reactions.
CREATE TABLE likes (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  emoji text
);
ALTER TABLE likes ADD CONSTRAINT likes_pkey PRIMARY KEY (account, post_id);
CREATE INDEX likes_of_account ON likes USING btree (account, id DESC) INCLUDE (post_id);
CREATE INDEX likes_of_post ON likes USING btree (post_id, id DESC) INCLUDE (account);
CREATE INDEX reactions_of_account ON likes USING btree (account, post_id) INCLUDE (emoji) WHERE emoji IS NOT NULL;
CREATE INDEX reactions_of_post ON likes USING btree (post_id, emoji, id DESC) INCLUDE (account) WHERE emoji IS NOT NULL;
CREATE TRIGGER engagement_liked AFTER INSERT ON likes REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT EXECUTE FUNCTION engagement_liked();
CREATE TRIGGER engagement_unliked AFTER DELETE ON likes FOR EACH ROW EXECUTE FUNCTION engagement_unliked();
CREATE TRIGGER reaction_added AFTER INSERT ON likes FOR EACH ROW WHEN (new.emoji IS NOT NULL) EXECUTE FUNCTION count_reaction();
CREATE TRIGGER reaction_changed AFTER UPDATE ON likes FOR EACH ROW WHEN (old.emoji IS DISTINCT FROM new.emoji) EXECUTE FUNCTION count_reaction();
CREATE TRIGGER reaction_removed AFTER DELETE ON likes FOR EACH ROW WHEN (old.emoji IS NOT NULL) EXECUTE FUNCTION count_reaction();

-- The queue of posts that need a link preview.
CREATE TABLE link_jobs (
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  version integer NOT NULL,
  attempts integer DEFAULT 0 NOT NULL,
  queued_at timestamp with time zone DEFAULT now() NOT NULL,
  due_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE link_jobs ADD CONSTRAINT link_jobs_pkey PRIMARY KEY (post_id);
CREATE INDEX link_jobs_due ON link_jobs USING btree (due_at);

-- The cache of link previews.
CREATE TABLE link_pages (
  link bigint NOT NULL,
  preview jsonb,
  is_failed boolean NOT NULL,
  expires_at timestamp with time zone NOT NULL
);
ALTER TABLE link_pages ADD CONSTRAINT link_pages_pkey PRIMARY KEY (link);
CREATE INDEX link_pages_expiring ON link_pages USING btree (expires_at);

-- The members of lists.
CREATE TABLE list_members (
  list bigint NOT NULL,
  account bigint NOT NULL,
  account_no integer NOT NULL,
  owner bigint NOT NULL,
  exclusive boolean NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE list_members ADD CONSTRAINT list_members_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE list_members ADD CONSTRAINT list_members_list_fkey FOREIGN KEY (list) REFERENCES lists(id) ON DELETE CASCADE;
ALTER TABLE list_members ADD CONSTRAINT list_members_pkey PRIMARY KEY (list, account);
CREATE INDEX list_members_exclusive ON list_members USING btree (owner, account) INCLUDE (account_no) WHERE exclusive;
CREATE INDEX list_members_of_account ON list_members USING btree (account, owner);
CREATE TRIGGER backfill_listed AFTER INSERT ON list_members FOR EACH ROW EXECUTE FUNCTION backfill_listed();
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON list_members FOR EACH ROW EXECUTE FUNCTION cached_row_changed('viewer', 'owner');

-- A person's lists.
CREATE TABLE lists (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  owner bigint NOT NULL,
  title text NOT NULL,
  replies smallint NOT NULL,
  exclusive boolean NOT NULL
);
ALTER TABLE lists ADD CONSTRAINT lists_owner_fkey FOREIGN KEY (owner) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE lists ADD CONSTRAINT lists_pkey PRIMARY KEY (id);
CREATE INDEX lists_of_owner ON lists USING btree (owner, id);

-- Second factors, recovery codes, passkeys and identities for single sign-on.
CREATE TABLE login_methods (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  kind text NOT NULL,
  secret text NOT NULL,
  name text DEFAULT ''::text NOT NULL,
  public_key text,
  handle text,
  counter bigint DEFAULT 0 NOT NULL,
  failures integer DEFAULT 0 NOT NULL,
  blocked_until timestamp with time zone,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  used_at timestamp with time zone
);
ALTER TABLE login_methods ADD CONSTRAINT login_methods_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE login_methods ADD CONSTRAINT login_methods_account_kind_secret_key UNIQUE (account, kind, secret);
ALTER TABLE login_methods ADD CONSTRAINT login_methods_handle_key UNIQUE (handle);
ALTER TABLE login_methods ADD CONSTRAINT login_methods_pkey PRIMARY KEY (id);
CREATE UNIQUE INDEX login_methods_single ON login_methods USING btree (account, kind) WHERE kind = ANY (ARRAY['totp'::text, 'sso'::text]);
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE ON login_methods FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account');

-- The server's logo and icons.
CREATE TABLE logo_files (
  name text NOT NULL,
  key text NOT NULL,
  bytes bytea NOT NULL
);
ALTER TABLE logo_files ADD CONSTRAINT logo_files_pkey PRIMARY KEY (name);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON logo_files DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('name');

-- The machine number that each process holds for ids, and those that belong to accounts.
CREATE TABLE machine_leases (
  machine smallint NOT NULL,
  holder text,
  expires_at bigint DEFAULT 0 NOT NULL,
  high_water bigint DEFAULT 0 NOT NULL,
  start_above bigint DEFAULT 0 NOT NULL,
  marked_holder text
);
ALTER TABLE machine_leases ADD CONSTRAINT machine_leases_pkey PRIMARY KEY (machine);

-- Which mails about activity a person wants.
CREATE TABLE mail_choices (
  account bigint NOT NULL,
  mentions boolean,
  messages boolean,
  follow_requests boolean,
  digest text,
  language text,
  groups boolean
);
ALTER TABLE mail_choices ADD CONSTRAINT mail_choices_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE mail_choices ADD CONSTRAINT mail_choices_pkey PRIMARY KEY (account);

-- How far a person has been mailed about activity.
CREATE TABLE mail_progress (
  account bigint NOT NULL,
  due_at timestamp with time zone,
  attempts smallint DEFAULT 0 NOT NULL,
  notified_up_to bigint DEFAULT 0 NOT NULL,
  notified_at timestamp with time zone,
  digest_at timestamp with time zone,
  refused_address text
) WITH (fillfactor=80);
ALTER TABLE mail_progress ADD CONSTRAINT mail_progress_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE mail_progress ADD CONSTRAINT mail_progress_pkey PRIMARY KEY (account);
CREATE INDEX mail_progress_due ON mail_progress USING btree (due_at) WHERE due_at IS NOT NULL;
CREATE INDEX mail_progress_notified ON mail_progress USING btree (notified_at) WHERE notified_at IS NOT NULL;

-- The cursor of the search for people who are due a mail.
CREATE TABLE mail_search (
  single boolean DEFAULT true NOT NULL,
  after bigint DEFAULT 0 NOT NULL,
  due_at timestamp with time zone NOT NULL,
  checked_to timestamp with time zone
);
ALTER TABLE mail_search ADD CONSTRAINT mail_search_pkey PRIMARY KEY (single);
ALTER TABLE mail_search ADD CONSTRAINT mail_search_single_check CHECK (single);

-- The mail server that the owner has set up.
CREATE TABLE mail_server (
  single boolean DEFAULT true NOT NULL,
  host text NOT NULL,
  port integer NOT NULL,
  username text NOT NULL,
  password text NOT NULL,
  sender text NOT NULL
);
ALTER TABLE mail_server ADD CONSTRAINT mail_server_pkey PRIMARY KEY (single);
ALTER TABLE mail_server ADD CONSTRAINT mail_server_single_check CHECK (single);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON mail_server DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('single');

-- The queue of mails about accounts.
CREATE TABLE mails (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  kind text NOT NULL,
  login text NOT NULL,
  language text NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  attempt_at timestamp with time zone DEFAULT now() NOT NULL,
  recipient text,
  about bigint
);
ALTER TABLE mails ADD CONSTRAINT mails_pkey PRIMARY KEY (id);
CREATE INDEX mails_due ON mails USING btree (attempt_at);

-- Reading positions. A move copies only that of home, since notifications stay behind.
CREATE TABLE markers (
  account bigint NOT NULL,
  timeline smallint NOT NULL,
  last_read_id bigint NOT NULL,
  version integer DEFAULT 1 NOT NULL,
  updated_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE markers ADD CONSTRAINT markers_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE markers ADD CONSTRAINT markers_pkey PRIMARY KEY (account, timeline);
CREATE TRIGGER cached_marker AFTER INSERT OR DELETE OR UPDATE ON markers FOR EACH ROW EXECUTE FUNCTION cached_marker_changed();
CREATE TRIGGER cached_notifications AFTER INSERT OR UPDATE ON markers FOR EACH ROW WHEN (new.timeline = 1) EXECUTE FUNCTION cached_row_changed('notifications', 'account');
CREATE TRIGGER cached_notifications_unread AFTER DELETE ON markers FOR EACH ROW WHEN (old.timeline = 1) EXECUTE FUNCTION cached_receiver_changed('account');

-- Uploads. A row exists before the first object and after the last, so that clean-up survives a crash.
CREATE TABLE media (
  id bigint NOT NULL,
  account bigint NOT NULL,
  purpose smallint NOT NULL,
  state smallint DEFAULT 0 NOT NULL,
  objects text[] NOT NULL,
  shown jsonb,
  post_id bigint,
  expires_at timestamp with time zone,
  failure text,
  group_id bigint,
  bytes bigint,
  open_until timestamp with time zone
);
ALTER TABLE media ADD CONSTRAINT media_pkey PRIMARY KEY (id);
CREATE INDEX media_expiring ON media USING btree (expires_at) WHERE expires_at IS NOT NULL;
CREATE INDEX media_of_account ON media USING btree (account, expires_at);
CREATE INDEX media_of_post ON media USING btree (post_id) WHERE post_id IS NOT NULL;
CREATE INDEX media_unmeasured ON media USING btree (id) WHERE bytes IS NULL;

-- The queue of video and audio to convert.
CREATE TABLE media_conversions (
  id bigint NOT NULL,
  account bigint NOT NULL,
  format text NOT NULL,
  needs_ffmpeg boolean NOT NULL,
  objects text[] NOT NULL,
  attempts integer DEFAULT 0 NOT NULL,
  waiting_since timestamp with time zone DEFAULT now() NOT NULL,
  claim uuid,
  claimed_until timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE media_conversions ADD CONSTRAINT media_conversions_pkey PRIMARY KEY (id);
CREATE INDEX media_conversions_of_account ON media_conversions USING btree (account, id);

-- What the staff has done.
CREATE TABLE moderation_log (
  id bigint DEFAULT global_id() NOT NULL,
  at timestamp with time zone DEFAULT now() NOT NULL,
  actor bigint,
  action text NOT NULL,
  account bigint,
  post_id bigint,
  report bigint,
  reason text NOT NULL,
  subject text DEFAULT ''::text NOT NULL,
  app_name text
);
ALTER TABLE moderation_log ADD CONSTRAINT moderation_log_pkey PRIMARY KEY (id);
CREATE INDEX moderation_log_of_account ON moderation_log USING btree (account, id DESC);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON moderation_log DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER notify_of_log_entry AFTER INSERT ON moderation_log FOR EACH ROW WHEN ((new.action = ANY (ARRAY['change_role'::text, 'delete_account'::text, 'delete_group'::text])) AND new.actor IS DISTINCT FROM new.account AND new.at > (now() - '7 days'::interval)) EXECUTE FUNCTION notify_of_log_entry();
CREATE TRIGGER post_moderated AFTER INSERT ON moderation_log FOR EACH ROW WHEN (new.action = 'delete_post'::text AND new.actor IS DISTINCT FROM new.account) EXECUTE FUNCTION post_moderated();

-- The accounts that a person has muted.
CREATE TABLE mutes (
  account bigint NOT NULL,
  target bigint NOT NULL,
  account_no integer NOT NULL,
  target_no integer NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  notifications boolean NOT NULL,
  expires_at timestamp with time zone
);
ALTER TABLE mutes ADD CONSTRAINT mutes_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE mutes ADD CONSTRAINT mutes_pkey PRIMARY KEY (account, target);
ALTER TABLE mutes ADD CONSTRAINT mutes_target_fkey FOREIGN KEY (target) REFERENCES accounts(id) ON DELETE CASCADE;
CREATE INDEX mutes_expiring ON mutes USING btree (expires_at) WHERE expires_at IS NOT NULL;
CREATE INDEX mutes_list ON mutes USING btree (account, id DESC);
CREATE INDEX mutes_of_target ON mutes USING btree (target);
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON mutes FOR EACH ROW EXECUTE FUNCTION cached_receiver_changed('account');
CREATE TRIGGER cached_viewer AFTER INSERT OR DELETE OR UPDATE ON mutes FOR EACH ROW EXECUTE FUNCTION cached_row_changed('viewer', 'account');

-- Recent mentions of strangers by new accounts, and whether each was held.
CREATE TABLE newcomer_mentions (
  sender bigint NOT NULL,
  recipient bigint NOT NULL,
  post_id bigint NOT NULL,
  held boolean NOT NULL,
  in_crowd boolean NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  counted boolean DEFAULT true NOT NULL,
  is_message boolean DEFAULT false NOT NULL
);
ALTER TABLE newcomer_mentions ADD CONSTRAINT newcomer_mentions_pkey PRIMARY KEY (sender, recipient, post_id);
CREATE INDEX newcomer_mentions_age ON newcomer_mentions USING btree (created_at);
CREATE INDEX newcomer_mentions_counted ON newcomer_mentions USING btree (sender, created_at) WHERE counted;
CREATE INDEX newcomer_mentions_shown ON newcomer_mentions USING btree (recipient, created_at) WHERE NOT held;
CREATE INDEX newcomer_mentions_unreviewed ON newcomer_mentions USING btree (sender) WHERE NOT held AND NOT in_crowd;

-- Accounts for which the staff has vouched, and whose held posts have yet to be released.
CREATE TABLE newcomer_releases (
  sender bigint NOT NULL
);
ALTER TABLE newcomer_releases ADD CONSTRAINT newcomer_releases_pkey PRIMARY KEY (sender);

-- Large audiences that are still being notified.
CREATE TABLE notification_fanouts (
  post_id bigint NOT NULL,
  kind smallint NOT NULL,
  author bigint NOT NULL,
  group_id bigint,
  next_place bigint NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  turn bigint GENERATED BY DEFAULT AS IDENTITY NOT NULL
);
ALTER TABLE notification_fanouts ADD CONSTRAINT notification_fanouts_pkey PRIMARY KEY (post_id, kind);
CREATE INDEX notification_fanouts_turn ON notification_fanouts USING btree (turn);

-- Whose notifications a person accepts.
CREATE TABLE notification_policies (
  account bigint NOT NULL,
  not_following smallint DEFAULT 0 NOT NULL,
  not_followers smallint DEFAULT 0 NOT NULL,
  new_accounts smallint DEFAULT 0 NOT NULL,
  private_mentions smallint DEFAULT 0 NOT NULL,
  limited_accounts smallint DEFAULT 0 NOT NULL
);
ALTER TABLE notification_policies ADD CONSTRAINT notification_policies_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE notification_policies ADD CONSTRAINT notification_policies_pkey PRIMARY KEY (account);

-- The senders of filtered notifications. A move copies the accepted senders.
CREATE TABLE notification_requests (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  from_account bigint NOT NULL,
  accepted boolean DEFAULT false NOT NULL,
  dismissed boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  updated_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE notification_requests ADD CONSTRAINT notification_requests_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE notification_requests ADD CONSTRAINT notification_requests_pkey PRIMARY KEY (account, from_account);
CREATE UNIQUE INDEX notification_requests_id ON notification_requests USING btree (account, id);

-- Notifications. A trigger merges those of one new post or edit, and the column merged has the other kinds.
CREATE TABLE notifications (
  id bigint GENERATED BY DEFAULT AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  kind smallint NOT NULL,
  object bigint DEFAULT 0 NOT NULL,
  from_account bigint NOT NULL,
  group_key text,
  filtered boolean DEFAULT false NOT NULL,
  dismissed boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  arrived xid8 DEFAULT pg_current_xact_id() NOT NULL,
  withdrawn boolean DEFAULT false NOT NULL,
  merged smallint[],
  discarded boolean DEFAULT false NOT NULL
);
ALTER TABLE notifications ADD CONSTRAINT notifications_once UNIQUE (account, kind, object, from_account);
ALTER TABLE notifications ADD CONSTRAINT notifications_pkey PRIMARY KEY (account, id);
CREATE INDEX notifications_age ON notifications USING btree (created_at);
CREATE INDEX notifications_arrived ON notifications USING btree (account, arrived);
CREATE INDEX notifications_filtered ON notifications USING btree (account, from_account) WHERE filtered;
CREATE INDEX notifications_grouped_replies ON notifications USING btree (account, filtered, (id + 0)) WHERE kind = 4 AND group_key IS NOT NULL AND NOT dismissed;
CREATE INDEX notifications_of_group ON notifications USING btree (account, group_key, dismissed, filtered, (id + 0)) WHERE group_key IS NOT NULL AND (withdrawn OR NOT dismissed);
CREATE INDEX notifications_of_sender ON notifications USING btree ((from_account + 0), (object * (kind > 1)::integer)) WHERE filtered OR NOT dismissed;
CREATE INDEX notifications_single ON notifications USING btree (account, kind, (merged IS NULL), filtered, (id + 0)) WHERE group_key IS NULL AND NOT dismissed;
CREATE TRIGGER cached_added AFTER INSERT ON notifications REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION cached_notifications_changed();
CREATE TRIGGER cached_changed AFTER UPDATE ON notifications REFERENCING OLD TABLE AS removed NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION cached_notifications_changed();
CREATE TRIGGER cached_removed AFTER DELETE ON notifications REFERENCING OLD TABLE AS removed FOR EACH STATEMENT EXECUTE FUNCTION cached_notifications_changed();
CREATE TRIGGER keep_merged_notification BEFORE UPDATE OF withdrawn ON notifications FOR EACH ROW WHEN (new.withdrawn AND NOT old.withdrawn AND old.merged IS NOT NULL) EXECUTE FUNCTION keep_merged_notification();
CREATE TRIGGER merge_notification BEFORE INSERT ON notifications FOR EACH ROW WHEN (new.kind = ANY (ARRAY[4, 5, 6, 11, 12])) EXECUTE FUNCTION merge_notification();

-- Registered OAuth clients.
CREATE TABLE oauth_apps (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  client_id text NOT NULL,
  secret_hash text NOT NULL,
  name text NOT NULL,
  website text,
  redirect_uris text[] NOT NULL,
  scopes text NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE oauth_apps ADD CONSTRAINT oauth_apps_client_id_key UNIQUE (client_id);
ALTER TABLE oauth_apps ADD CONSTRAINT oauth_apps_pkey PRIMARY KEY (id);

-- OAuth authorization codes.
CREATE TABLE oauth_codes (
  code_hash text NOT NULL,
  app_id bigint NOT NULL,
  account bigint NOT NULL,
  redirect_uri text NOT NULL,
  challenge text,
  scopes text NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  used_at timestamp with time zone
);
ALTER TABLE oauth_codes ADD CONSTRAINT oauth_codes_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE oauth_codes ADD CONSTRAINT oauth_codes_app_id_fkey FOREIGN KEY (app_id) REFERENCES oauth_apps(id) ON DELETE CASCADE;
ALTER TABLE oauth_codes ADD CONSTRAINT oauth_codes_pkey PRIMARY KEY (code_hash);
CREATE INDEX oauth_codes_account ON oauth_codes USING btree (account);
CREATE INDEX oauth_codes_expiry ON oauth_codes USING btree (expires_at);

-- The cookies of the login page.
CREATE TABLE oauth_logins (
  login_hash text NOT NULL,
  account bigint NOT NULL,
  expires_at timestamp with time zone NOT NULL
);
ALTER TABLE oauth_logins ADD CONSTRAINT oauth_logins_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE oauth_logins ADD CONSTRAINT oauth_logins_pkey PRIMARY KEY (login_hash);
CREATE INDEX oauth_logins_account ON oauth_logins USING btree (account);
CREATE INDEX oauth_logins_expiry ON oauth_logins USING btree (expires_at);

-- OAuth access tokens.
CREATE TABLE oauth_tokens (
  token_hash text NOT NULL,
  app_id bigint NOT NULL,
  account bigint,
  scopes text NOT NULL,
  created_at timestamp with time zone NOT NULL,
  revoked_at timestamp with time zone,
  code_hash text,
  device text,
  used_at timestamp with time zone
);
ALTER TABLE oauth_tokens ADD CONSTRAINT oauth_tokens_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE oauth_tokens ADD CONSTRAINT oauth_tokens_app_id_fkey FOREIGN KEY (app_id) REFERENCES oauth_apps(id) ON DELETE CASCADE;
ALTER TABLE oauth_tokens ADD CONSTRAINT oauth_tokens_pkey PRIMARY KEY (token_hash);
CREATE INDEX oauth_tokens_account ON oauth_tokens USING btree (account) WHERE account IS NOT NULL;
CREATE INDEX oauth_tokens_code ON oauth_tokens USING btree (code_hash) WHERE code_hash IS NOT NULL;
CREATE INDEX oauth_tokens_created ON oauth_tokens USING brin (created_at);
CREATE TRIGGER cached_account AFTER DELETE OR UPDATE OF token_hash, app_id, account, scopes, revoked_at ON oauth_tokens FOR EACH ROW WHEN (old.revoked_at IS NULL) EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER cached_all AFTER TRUNCATE ON oauth_tokens FOR EACH STATEMENT EXECUTE FUNCTION cached_row_changed('all');
CREATE TRIGGER cached_token AFTER DELETE OR UPDATE OF token_hash, app_id, account, scopes, revoked_at ON oauth_tokens FOR EACH ROW WHEN (old.revoked_at IS NULL AND old.account IS NULL) EXECUTE FUNCTION cached_row_changed('token', 'token_hash');
CREATE TRIGGER end_push_subscription AFTER UPDATE OF revoked_at ON oauth_tokens FOR EACH ROW WHEN (new.revoked_at IS NOT NULL) EXECUTE FUNCTION end_push_subscription();
CREATE TRIGGER token_deleted AFTER DELETE ON oauth_tokens FOR EACH ROW EXECUTE FUNCTION end_push_subscription();

-- Work that must follow a commit, such as fan-out.
CREATE TABLE outbox (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  owner bigint NOT NULL,
  kind smallint NOT NULL,
  post_id bigint,
  payload jsonb NOT NULL,
  progress bytea DEFAULT '\x'::bytea NOT NULL,
  attempts integer DEFAULT 0 NOT NULL,
  claimed_until timestamp with time zone NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
) WITH (fillfactor=70, autovacuum_vacuum_scale_factor=0, autovacuum_vacuum_threshold=5000, autovacuum_analyze_threshold=10000);
ALTER TABLE outbox ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
CREATE INDEX outbox_notices ON outbox USING btree (id) WHERE kind = 5;
CREATE TRIGGER queue_push_messages AFTER INSERT ON outbox FOR EACH ROW WHEN (new.kind = 5) EXECUTE FUNCTION queue_push_messages();
CREATE TRIGGER queue_push_of_many AFTER INSERT ON outbox FOR EACH ROW WHEN (new.kind = 9) EXECUTE FUNCTION queue_push_of_many();
CREATE TRIGGER split_fanouts BEFORE UPDATE OF claimed_until ON outbox FOR EACH ROW WHEN (old.kind = 0 AND (old.payload -> 'more'::text) IS NOT NULL AND (new.attempts <> old.attempts OR new.claimed_until <= clock_timestamp())) EXECUTE FUNCTION split_fanouts();

-- Posts that have changed while their month is being archived.
CREATE TABLE past_changes (
  id bigint NOT NULL
);

-- The compressed texts of archived posts.
CREATE TABLE past_chunks (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  part integer NOT NULL,
  first_id bigint NOT NULL,
  posts integer NOT NULL,
  codec smallint NOT NULL,
  raw_bytes integer NOT NULL,
  data bytea NOT NULL
);
ALTER TABLE past_chunks ADD CONSTRAINT past_chunks_pkey PRIMARY KEY (id);
CREATE UNIQUE INDEX past_chunks_place ON past_chunks USING btree (part, first_id);

-- The progress of an account's latest request to limit its past posts.
CREATE TABLE past_limits (
  account bigint NOT NULL,
  visibility smallint NOT NULL,
  below bigint,
  changed integer DEFAULT 0 NOT NULL,
  total integer,
  served_at timestamp with time zone DEFAULT '-infinity'::timestamp with time zone NOT NULL
);
ALTER TABLE past_limits ADD CONSTRAINT past_limits_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE past_limits ADD CONSTRAINT past_limits_pkey PRIMARY KEY (account);
CREATE INDEX past_limits_running ON past_limits USING btree (served_at) WHERE below IS NOT NULL;

-- Posts whose text must be removed from a chunk.
CREATE TABLE past_loose (
  id bigint NOT NULL
);

-- The progress of archiving each month.
CREATE TABLE past_parts (
  id integer GENERATED ALWAYS AS IDENTITY NOT NULL,
  name text NOT NULL,
  from_id bigint NOT NULL,
  to_id bigint NOT NULL,
  live boolean DEFAULT false NOT NULL,
  copied_to bigint NOT NULL,
  tidied_to bigint NOT NULL,
  posts_total bigint NOT NULL,
  posts bigint DEFAULT 0 NOT NULL,
  packed bigint DEFAULT 0 NOT NULL,
  bytes_before bigint DEFAULT 0 NOT NULL,
  bytes_after bigint DEFAULT 0 NOT NULL,
  started_at timestamp with time zone DEFAULT now() NOT NULL,
  finished_at timestamp with time zone,
  is_rewrite boolean DEFAULT false NOT NULL
);
ALTER TABLE past_parts ADD CONSTRAINT past_parts_pkey PRIMARY KEY (id);
CREATE UNIQUE INDEX past_parts_filled ON past_parts USING btree ((true)) WHERE NOT live;
CREATE UNIQUE INDEX past_parts_live ON past_parts USING btree (from_id) WHERE live;

-- Logins that wait for a further step.
CREATE TABLE pending_logins (
  key_hash text NOT NULL,
  step text NOT NULL,
  holder_hash text NOT NULL,
  account bigint,
  data text NOT NULL,
  expires_at timestamp with time zone NOT NULL
);
ALTER TABLE pending_logins ADD CONSTRAINT pending_logins_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE pending_logins ADD CONSTRAINT pending_logins_pkey PRIMARY KEY (key_hash);
CREATE INDEX pending_logins_account ON pending_logins USING btree (account);
CREATE INDEX pending_logins_expiry ON pending_logins USING btree (expires_at);

-- The recipient of an invitation that the staff has sent from a list.
CREATE TABLE personal_invitations (
  invitation bigint NOT NULL,
  email text NOT NULL,
  email_key text NOT NULL,
  name text NOT NULL,
  is_mailed boolean NOT NULL,
  used_by_other boolean,
  is_exclusive boolean
);
ALTER TABLE personal_invitations ADD CONSTRAINT personal_invitations_pkey PRIMARY KEY (invitation);
CREATE INDEX personal_invitations_email ON personal_invitations USING btree (email_key);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON personal_invitations DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('invitation');

-- The posts that a person has pinned.
CREATE TABLE pins (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE pins ADD CONSTRAINT pins_pkey PRIMARY KEY (account, post_id);
CREATE INDEX pins_list ON pins USING btree (account, id DESC) INCLUDE (post_id);
CREATE TRIGGER cached_post AFTER INSERT OR DELETE OR UPDATE ON pins FOR EACH ROW EXECUTE FUNCTION cached_row_changed('post', 'post_id');

-- Votes. Only those of the poll's current ballot count.
CREATE TABLE poll_votes (
  post_id bigint NOT NULL,
  account bigint NOT NULL,
  ballot integer NOT NULL,
  choices integer NOT NULL
);
ALTER TABLE poll_votes ADD CONSTRAINT poll_votes_pkey PRIMARY KEY (post_id, account);
CREATE INDEX poll_votes_of_account ON poll_votes USING btree (account);

-- The options and totals of a poll. The ballot rises when an edit resets the votes.
CREATE TABLE polls (
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  options text[] NOT NULL,
  multiple boolean NOT NULL,
  hide_totals boolean NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  ballot integer DEFAULT 1 NOT NULL,
  votes integer[] NOT NULL,
  voters integer DEFAULT 0 NOT NULL,
  version bigint DEFAULT 0 NOT NULL,
  notified_to bigint DEFAULT 0
) WITH (fillfactor=50);
ALTER TABLE polls ADD CONSTRAINT polls_pkey PRIMARY KEY (post_id);
CREATE INDEX polls_ending ON polls USING btree (expires_at) WHERE notified_to IS NOT NULL;
CREATE TRIGGER cached_post AFTER DELETE OR UPDATE OF options, multiple, hide_totals, expires_at ON polls FOR EACH ROW EXECUTE FUNCTION cached_row_changed('post', 'post_id');
CREATE TRIGGER gossip_poll_version BEFORE INSERT OR UPDATE ON polls FOR EACH ROW WHEN (current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION gossip_poll_version();
CREATE TRIGGER gossip_polled AFTER INSERT OR UPDATE ON polls FOR EACH ROW WHEN (current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION gossip_polled();

-- Recent edits and deletions, for resumable streams.
CREATE TABLE post_changes (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  kind smallint NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  arrived xid8 DEFAULT pg_current_xact_id() NOT NULL,
  tags text[]
);
ALTER TABLE post_changes ADD CONSTRAINT post_changes_pkey PRIMARY KEY (id);
CREATE INDEX post_changes_age ON post_changes USING btree (created_at);
CREATE INDEX post_changes_arrived ON post_changes USING btree (arrived);

-- The counters of a post, from the first interaction on.
CREATE TABLE post_counts (
  post_id bigint NOT NULL,
  likes integer DEFAULT 0 NOT NULL,
  reposts integer DEFAULT 0 NOT NULL,
  replies integer DEFAULT 0 NOT NULL,
  bookmarks integer DEFAULT 0 NOT NULL,
  pinned boolean DEFAULT false NOT NULL,
  private_reposts integer DEFAULT 0 NOT NULL,
  polled boolean DEFAULT false NOT NULL,
  reactions jsonb
) WITH (fillfactor=70);
ALTER TABLE post_counts ADD CONSTRAINT post_counts_pkey PRIMARY KEY (post_id);
CREATE TRIGGER likes_began AFTER INSERT ON post_counts FOR EACH ROW WHEN (new.likes >= 4) EXECUTE FUNCTION note_liked_reply();
CREATE TRIGGER likes_doubled AFTER UPDATE OF likes ON post_counts FOR EACH ROW WHEN ((new.likes # old.likes) > ((new.likes & old.likes) | 3)) EXECUTE FUNCTION note_liked_reply();

-- Each datacenter's share of a post's counters.
CREATE TABLE post_counts_elsewhere (
  post_id bigint NOT NULL,
  datacenter smallint NOT NULL,
  version bigint NOT NULL,
  likes integer NOT NULL,
  reposts integer NOT NULL,
  replies integer NOT NULL,
  reactions jsonb
) WITH (fillfactor=80);
ALTER TABLE post_counts_elsewhere ADD CONSTRAINT post_counts_elsewhere_pkey PRIMARY KEY (post_id, datacenter);

-- Earlier versions of edited posts.
CREATE TABLE post_edits (
  post_id bigint NOT NULL,
  version integer NOT NULL,
  text text NOT NULL,
  spoiler text NOT NULL,
  sensitive boolean NOT NULL,
  at timestamp with time zone NOT NULL,
  media jsonb,
  poll text[],
  parts jsonb
);
ALTER TABLE post_edits ADD CONSTRAINT post_edits_pkey PRIMARY KEY (post_id, version);

-- The queue of deleted posts whose content must be erased.
CREATE TABLE post_erasures (
  post_id bigint NOT NULL,
  deleted_at timestamp with time zone DEFAULT now() NOT NULL,
  due_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE post_erasures ADD CONSTRAINT post_erasures_pkey PRIMARY KEY (post_id);
CREATE INDEX post_erasures_age ON post_erasures USING btree (deleted_at);

-- Posts by link, for trends and link timelines.
CREATE TABLE post_links (
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  link bigint NOT NULL,
  host text NOT NULL
);
ALTER TABLE post_links ADD CONSTRAINT post_links_pkey PRIMARY KEY (post_id);
CREATE INDEX post_links_of_link ON post_links USING btree (link, post_id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR UPDATE ON post_links DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text AND is_copied_by_table('post_links'::text, new.post_id)) EXECUTE FUNCTION replicated_changed('post_id');
CREATE CONSTRAINT TRIGGER replicated_deletion AFTER DELETE ON post_links DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text AND is_copied_by_table('post_links'::text, old.post_id)) EXECUTE FUNCTION replicated_changed('post_id');

-- Posts by mentioned person.
CREATE TABLE post_mentions (
  account bigint NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE post_mentions ADD CONSTRAINT post_mentions_pkey PRIMARY KEY (account, post_id);
CREATE INDEX post_mentions_of_post ON post_mentions USING btree (post_id) INCLUDE (account);

-- The queue of posts that moderators have deleted, for the datacenters that own the posts.
CREATE TABLE post_removals (
  post bigint NOT NULL,
  actor bigint NOT NULL,
  reason text NOT NULL
);
ALTER TABLE post_removals ADD CONSTRAINT post_removals_pkey PRIMARY KEY (post);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON post_removals DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('post');

-- The full-text index of posts.
CREATE TABLE post_search (
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  visibility smallint NOT NULL,
  version integer NOT NULL,
  words tsvector NOT NULL,
  words_at smallint
);
ALTER TABLE post_search ADD CONSTRAINT post_search_pkey PRIMARY KEY (post_id);
CREATE INDEX post_search_wanted ON post_search USING btree (words_at, post_id DESC) WHERE words_at IS NOT NULL;
CREATE INDEX post_search_words ON post_search USING gin (words);

-- Posts by hashtag or feed.
CREATE TABLE post_tags (
  post_id bigint NOT NULL,
  tag text NOT NULL,
  author bigint NOT NULL,
  visibility smallint NOT NULL
);
ALTER TABLE post_tags ADD CONSTRAINT post_tags_pkey PRIMARY KEY (post_id, tag);
CREATE INDEX post_tags_of_author ON post_tags USING btree (author, tag, post_id DESC);
CREATE INDEX post_tags_public ON post_tags USING btree (tag, post_id DESC) INCLUDE (author) WHERE visibility = 0;

-- The view count of a post.
CREATE TABLE post_views (
  post_id bigint NOT NULL,
  views bigint NOT NULL
) WITH (fillfactor=70);
ALTER TABLE post_views ADD CONSTRAINT post_views_pkey PRIMARY KEY (post_id);

-- Posts and reposts, partitioned by month. A deletion sets deleted_at, and erasure leaves a tombstone.
CREATE TABLE posts (
  id bigint NOT NULL,
  author bigint NOT NULL,
  author_no integer NOT NULL,
  visibility smallint NOT NULL,
  sensitive boolean DEFAULT false NOT NULL,
  version integer DEFAULT 1 NOT NULL,
  reply_to bigint,
  reply_to_author bigint,
  repost_of bigint,
  edited_at timestamp with time zone,
  deleted_at timestamp with time zone,
  text text DEFAULT ''::text NOT NULL,
  spoiler text DEFAULT ''::text NOT NULL,
  language text,
  mentions jsonb,
  conversation bigint,
  arrived xid8 DEFAULT pg_current_xact_id(),
  media jsonb,
  content smallint DEFAULT 0 NOT NULL,
  app bigint,
  parts jsonb
) PARTITION BY RANGE (id);
ALTER TABLE posts ADD CONSTRAINT posts_pkey PRIMARY KEY (id);
CREATE INDEX posts_deleted ON posts USING btree (deleted_at) WHERE deleted_at IS NOT NULL;
CREATE INDEX posts_direct ON posts USING btree (id) WHERE visibility = 3 AND deleted_at IS NULL;
CREATE INDEX posts_gone_of_author ON posts USING btree (author, id) WHERE deleted_at IS NOT NULL;
CREATE INDEX posts_in_thread ON posts USING btree (conversation, author, id) WHERE conversation IS NOT NULL AND deleted_at IS NULL;
CREATE INDEX posts_not_trending ON posts USING btree (id) WHERE sensitive OR deleted_at IS NOT NULL;
CREATE INDEX posts_of_author ON posts USING btree (author, id DESC) WHERE deleted_at IS NULL;
CREATE INDEX posts_of_group ON posts USING btree (((parts ->> 'group'::text)::bigint), id DESC) WHERE deleted_at IS NULL AND ((parts ->> 'group'::text)::bigint) IS NOT NULL;
CREATE INDEX posts_own_for_followers ON posts USING btree (author, id DESC) WHERE deleted_at IS NULL AND content <> 1 AND visibility <= 2 AND ((parts ->> 'group'::text)::bigint) IS NULL;
CREATE INDEX posts_own_in_group ON posts USING btree (author, ((parts ->> 'group'::text)::bigint), id DESC) WHERE deleted_at IS NULL AND content <> 1 AND ((parts ->> 'group'::text)::bigint) IS NOT NULL;
CREATE INDEX posts_own_open ON posts USING btree (author, id DESC) WHERE deleted_at IS NULL AND content <> 1 AND visibility <= 1;
CREATE INDEX posts_public ON posts USING btree (id DESC) WHERE deleted_at IS NULL AND visibility = 0 AND repost_of IS NULL AND (reply_to IS NULL OR reply_to_author = author);
CREATE INDEX posts_public_with_media ON posts USING btree (id DESC) WHERE deleted_at IS NULL AND visibility = 0 AND repost_of IS NULL AND (reply_to IS NULL OR reply_to_author = author) AND media IS NOT NULL;
CREATE INDEX posts_remote_not_for_followers ON posts USING btree (author, id DESC) WHERE deleted_at IS NULL AND content = 1 AND NOT (visibility <= 2 AND ((parts ->> 'group'::text)::bigint) IS NULL);
CREATE INDEX posts_replies ON posts USING btree (reply_to, id) WHERE reply_to IS NOT NULL;
CREATE INDEX posts_with_media_of_author ON posts USING btree (author, id DESC) WHERE deleted_at IS NULL AND media IS NOT NULL;
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE ON posts FOR EACH ROW WHEN (old.deleted_at IS NULL AND old.repost_of IS NULL) EXECUTE FUNCTION cached_notified_post();
CREATE TRIGGER cached_post AFTER DELETE OR UPDATE ON posts FOR EACH ROW WHEN (old.deleted_at IS NULL) EXECUTE FUNCTION cached_post_changed();
CREATE TRIGGER card_changed AFTER UPDATE OF parts, deleted_at ON posts FOR EACH ROW WHEN ((old.parts -> 'card'::text) IS DISTINCT FROM (new.parts -> 'card'::text) OR (old.parts -> 'card'::text) IS NOT NULL AND old.deleted_at IS DISTINCT FROM new.deleted_at) EXECUTE FUNCTION card_changed();
CREATE TRIGGER early_reply_posted AFTER INSERT OR UPDATE OF reply_to ON posts FOR EACH ROW WHEN (new.id < new.reply_to) EXECUTE FUNCTION early_reply_posted();
CREATE TRIGGER engagement_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW WHEN (is_open(new.visibility) AND (new.repost_of IS NOT NULL OR new.reply_to_author <> new.author) AND new.deleted_at IS NOT NULL AND old.deleted_at IS NULL) EXECUTE FUNCTION engagement_posted();
CREATE TRIGGER engagement_posted AFTER INSERT ON posts FOR EACH ROW WHEN (new.repost_of IS NOT NULL OR new.reply_to_author IS NOT NULL) EXECUTE FUNCTION engagement_posted();
CREATE TRIGGER erasure_queued AFTER UPDATE OF deleted_at ON posts FOR EACH ROW WHEN (old.deleted_at IS NULL AND new.deleted_at IS NOT NULL) EXECUTE FUNCTION erasure_queued();
CREATE TRIGGER group_addressed BEFORE INSERT ON posts FOR EACH ROW WHEN (new.mentions IS NOT NULL) EXECUTE FUNCTION group_post_kept_private();
CREATE TRIGGER group_mentioned BEFORE UPDATE OF mentions ON posts FOR EACH ROW WHEN (new.mentions IS NOT NULL AND is_message_or_in_private_group(new.visibility) AND ((new.parts -> 'group'::text) IS NOT NULL OR old.mentions IS NULL)) EXECUTE FUNCTION group_post_kept_private();
CREATE TRIGGER group_post_changed AFTER UPDATE OF version, deleted_at ON posts FOR EACH ROW WHEN ((new.parts -> 'group'::text) IS NOT NULL AND old.deleted_at IS NULL AND (new.deleted_at IS NOT NULL OR new.version <> old.version)) EXECUTE FUNCTION group_post_changed();
CREATE TRIGGER group_post_counted AFTER INSERT ON posts FOR EACH ROW WHEN (new.parts IS NOT NULL) EXECUTE FUNCTION group_post_counted();
CREATE TRIGGER group_post_recounted AFTER UPDATE OF deleted_at, parts ON posts FOR EACH ROW WHEN (((old.parts -> 'group'::text) IS NOT NULL AND old.deleted_at IS NULL AND is_open(old.visibility)) <> ((new.parts -> 'group'::text) IS NOT NULL AND new.deleted_at IS NULL AND is_open(new.visibility))) EXECUTE FUNCTION group_post_counted();
CREATE TRIGGER group_post_uncounted AFTER DELETE ON posts FOR EACH ROW WHEN ((old.parts -> 'group'::text) IS NOT NULL AND old.deleted_at IS NULL AND is_open(old.visibility)) EXECUTE FUNCTION group_post_counted();
CREATE TRIGGER group_posted AFTER INSERT ON posts FOR EACH ROW WHEN (new.parts IS NOT NULL) EXECUTE FUNCTION group_post_changed();
CREATE TRIGGER link_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW WHEN (new.edited_at IS DISTINCT FROM old.edited_at AND NOT is_message(new.visibility, new.parts) AND (strpos(new.text, '://'::text) > 0 OR (new.parts -> 'card'::text) IS NOT NULL)) EXECUTE FUNCTION link_queued();
CREATE TRIGGER link_published AFTER INSERT ON posts FOR EACH ROW WHEN (strpos(new.text, '://'::text) > 0) EXECUTE FUNCTION link_queued();
CREATE TRIGGER marked_post_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW WHEN ((new.parts -> 'commentOn'::text) IS NOT NULL OR (new.parts -> 'onlyMe'::text) IS NOT NULL) EXECUTE FUNCTION marked_post_edited();
CREATE TRIGGER parts_edited AFTER UPDATE OF version ON posts FOR EACH ROW WHEN (old.parts IS NOT NULL) EXECUTE FUNCTION parts_edited();
CREATE TRIGGER parts_erased BEFORE UPDATE OF text ON posts FOR EACH ROW WHEN (new.parts IS NOT NULL AND new.deleted_at IS NOT NULL AND new.text = ''::text) EXECUTE FUNCTION parts_erased();
CREATE TRIGGER private_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW WHEN (NOT is_open(new.visibility) AND new.deleted_at IS NOT NULL AND old.deleted_at IS NULL) EXECUTE FUNCTION uncount_private();
CREATE TRIGGER private_mentioned AFTER INSERT ON posts FOR EACH ROW WHEN (new.mentions IS NOT NULL) EXECUTE FUNCTION private_mentioned();
CREATE TRIGGER private_mentioned_anew AFTER UPDATE OF mentions, deleted_at ON posts FOR EACH ROW WHEN (is_followers_only(new.visibility) AND (new.mentions IS NOT NULL OR old.mentions IS NOT NULL)) EXECUTE FUNCTION private_mentioned();
CREATE TRIGGER private_posted AFTER INSERT ON posts FOR EACH ROW WHEN (NOT is_open(new.visibility)) EXECUTE FUNCTION uncount_private();
CREATE TRIGGER quote_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW WHEN (((old.parts -> 'quote'::text) IS NOT NULL OR old.content = 1) AND old.deleted_at IS NULL AND new.deleted_at IS NOT NULL) EXECUTE FUNCTION quote_deleted();
CREATE TRIGGER quoted_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW WHEN (new.edited_at > old.edited_at OR old.edited_at IS NULL AND new.edited_at IS NOT NULL) EXECUTE FUNCTION quoted_edited();
CREATE TRIGGER webhook_post_changed AFTER UPDATE OF edited_at, deleted_at ON posts FOR EACH ROW WHEN (old.deleted_at IS NULL AND current_setting('rookery.importing'::text, true) IS DISTINCT FROM 'on'::text AND (old.edited_at IS DISTINCT FROM new.edited_at OR old.deleted_at IS DISTINCT FROM new.deleted_at)) EXECUTE FUNCTION webhook_post_changed();
CREATE TRIGGER webhook_reply_policy AFTER UPDATE OF parts ON posts FOR EACH ROW WHEN ((old.parts -> 'replyPolicy'::text) IS DISTINCT FROM (new.parts -> 'replyPolicy'::text) AND new.deleted_at IS NULL AND NOT old.edited_at IS DISTINCT FROM new.edited_at) EXECUTE FUNCTION webhook_post_changed();

-- People who have turned presence off at a front of 0.11. Only such fronts read it.
CREATE TABLE presence_hidden (
  account bigint NOT NULL
);
ALTER TABLE presence_hidden ADD CONSTRAINT presence_hidden_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE presence_hidden ADD CONSTRAINT presence_hidden_pkey PRIMARY KEY (account);

-- People who show their followers whether they are online.
CREATE TABLE presence_shown (
  account bigint NOT NULL
);
ALTER TABLE presence_shown ADD CONSTRAINT presence_shown_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE presence_shown ADD CONSTRAINT presence_shown_pkey PRIMARY KEY (account);

-- Followers-only posts by mentioned person.
CREATE TABLE private_mentions (
  account bigint NOT NULL,
  author bigint NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE private_mentions ADD CONSTRAINT private_mentions_pkey PRIMARY KEY (account, author, post_id);

-- The progress of taking private posts out of counters after an upgrade.
CREATE TABLE private_recount (
  done_to bigint NOT NULL,
  end_id bigint NOT NULL
);

-- The findings of the processes' checks.
CREATE TABLE problems (
  check_name text NOT NULL,
  subject text NOT NULL,
  kind text NOT NULL,
  facts jsonb NOT NULL,
  reporter text,
  since timestamp with time zone DEFAULT now() NOT NULL,
  seen_at timestamp with time zone DEFAULT now() NOT NULL,
  mail bigint
);
ALTER TABLE problems ADD CONSTRAINT problems_pkey PRIMARY KEY (check_name, subject);

-- The queue of Web Push, filled by triggers.
CREATE TABLE push_messages (
  subscription bigint NOT NULL,
  kind smallint NOT NULL,
  notification bigint NOT NULL,
  account bigint NOT NULL,
  attempts integer DEFAULT 0 NOT NULL,
  due_at timestamp with time zone DEFAULT now() NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
) WITH (autovacuum_vacuum_scale_factor=0, autovacuum_vacuum_threshold=5000);
ALTER TABLE push_messages ADD CONSTRAINT push_messages_pkey PRIMARY KEY (subscription, kind, notification);
CREATE INDEX push_messages_due ON push_messages USING btree (due_at);

-- Web Push subscriptions, each of which ends with its token or its app's key.
CREATE TABLE push_subscriptions (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  token_hash text NOT NULL,
  account bigint NOT NULL,
  endpoint text NOT NULL,
  p256dh text NOT NULL,
  auth text NOT NULL,
  standard boolean NOT NULL,
  server_key text NOT NULL,
  alerts smallint[] NOT NULL,
  policy text NOT NULL,
  language text NOT NULL,
  sealed_token text,
  renewed_at timestamp with time zone DEFAULT now() NOT NULL,
  app_key text
);
ALTER TABLE push_subscriptions ADD CONSTRAINT push_subscriptions_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE push_subscriptions ADD CONSTRAINT push_subscriptions_app_key_fkey FOREIGN KEY (app_key) REFERENCES app_keys(id) ON DELETE CASCADE;
ALTER TABLE push_subscriptions ADD CONSTRAINT push_subscriptions_pkey PRIMARY KEY (id);
ALTER TABLE push_subscriptions ADD CONSTRAINT push_subscriptions_token_hash_key UNIQUE (token_hash);
CREATE INDEX push_subscriptions_of_account ON push_subscriptions USING btree (account);
CREATE INDEX push_subscriptions_of_key ON push_subscriptions USING btree (app_key) WHERE app_key IS NOT NULL;

-- The number of quotes of a post.
CREATE TABLE quote_counts (
  post_id bigint NOT NULL,
  quotes integer DEFAULT 0 NOT NULL
) WITH (fillfactor=70);
ALTER TABLE quote_counts ADD CONSTRAINT quote_counts_pkey PRIMARY KEY (post_id);

-- The post that each quote refers to, and whether the quote is revoked.
CREATE TABLE quotes (
  post_id bigint NOT NULL,
  quoted bigint NOT NULL,
  is_open boolean NOT NULL,
  revoked boolean DEFAULT false NOT NULL
);
ALTER TABLE quotes ADD CONSTRAINT quotes_pkey PRIMARY KEY (post_id);
CREATE INDEX quotes_quoted ON quotes USING btree (quoted, post_id) WHERE NOT revoked;
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR UPDATE ON quotes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (new.revoked OR current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text AND is_copied_by_table('quotes'::text, new.post_id)) EXECUTE FUNCTION replicated_changed('post_id');
CREATE CONSTRAINT TRIGGER replicated_deletion AFTER DELETE ON quotes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (is_copied_by_table('quotes'::text, old.post_id)) EXECUTE FUNCTION replicated_changed('post_id');
CREATE TRIGGER cached_notifications AFTER UPDATE OF revoked ON quotes FOR EACH ROW WHEN (old.revoked <> new.revoked) EXECUTE FUNCTION cached_subject_changed();
CREATE TRIGGER cached_post AFTER DELETE OR UPDATE ON quotes FOR EACH ROW EXECUTE FUNCTION cached_row_changed('post', 'post_id', 'quoted');
CREATE TRIGGER quote_arrived_revoked AFTER INSERT ON quotes FOR EACH ROW WHEN (new.revoked) EXECUTE FUNCTION quote_changed();
CREATE TRIGGER quote_changed AFTER DELETE OR UPDATE ON quotes FOR EACH ROW EXECUTE FUNCTION quote_changed();
CREATE TRIGGER quotes_added AFTER INSERT ON quotes REFERENCING NEW TABLE AS added FOR EACH STATEMENT EXECUTE FUNCTION quotes_added();

-- The queue of people whose reactions may have to be hidden or shown again.
CREATE TABLE reaction_reviews (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint,
  after bigint DEFAULT 0 NOT NULL
);
ALTER TABLE reaction_reviews ADD CONSTRAINT reaction_reviews_pkey PRIMARY KEY (id);
CREATE INDEX reaction_reviews_of_account ON reaction_reviews USING btree (account);

-- The state of a person's UserTimeline actor: the version and the number of follows.
CREATE TABLE readers (
  account bigint NOT NULL,
  follow_version bigint DEFAULT 1 NOT NULL,
  following integer DEFAULT 0 NOT NULL,
  private_groups integer DEFAULT 0 NOT NULL
) WITH (fillfactor=60);
ALTER TABLE readers ADD CONSTRAINT readers_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE readers ADD CONSTRAINT readers_pkey PRIMARY KEY (account);
CREATE TRIGGER cached_counters AFTER UPDATE OF following, private_groups ON readers FOR EACH ROW EXECUTE FUNCTION cached_row_changed('counters', 'account');

-- Who a batch has rejected. The rows are deleted with the batch.
CREATE TABLE rejected_applicants (
  batch bigint NOT NULL,
  account bigint NOT NULL,
  username text NOT NULL,
  email text,
  reason text NOT NULL
);
ALTER TABLE rejected_applicants ADD CONSTRAINT rejected_applicants_pkey PRIMARY KEY (batch, account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON rejected_applicants DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('batch', 'account');

-- The versions of blocks between datacenters.
CREATE TABLE remote_blocks (
  account bigint NOT NULL,
  target bigint NOT NULL,
  version bigint NOT NULL,
  active boolean NOT NULL,
  bucket integer GENERATED ALWAYS AS (((hashint8extended(account, target) & (65535)::bigint))::integer) STORED
);
ALTER TABLE remote_blocks ADD CONSTRAINT remote_blocks_pkey PRIMARY KEY (account, target);
CREATE INDEX remote_blocks_bucket ON remote_blocks USING btree (bucket);

-- The versions of follows between datacenters.
CREATE TABLE remote_follows (
  follower bigint NOT NULL,
  followee bigint NOT NULL,
  version bigint DEFAULT 0 NOT NULL,
  active boolean DEFAULT false NOT NULL,
  asked boolean DEFAULT false NOT NULL,
  answer_version bigint DEFAULT 0 NOT NULL,
  verdict smallint DEFAULT 0 NOT NULL,
  bucket integer GENERATED ALWAYS AS (((hashint8extended(follower, followee) & (65535)::bigint))::integer) STORED
);
ALTER TABLE remote_follows ADD CONSTRAINT remote_follows_pkey PRIMARY KEY (follower, followee);
CREATE INDEX remote_follows_bucket ON remote_follows USING btree (bucket);
CREATE INDEX remote_follows_of_followee ON remote_follows USING btree (followee);

-- The versions of likes between datacenters.
CREATE TABLE remote_likes (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  version bigint NOT NULL,
  active boolean NOT NULL,
  bucket integer GENERATED ALWAYS AS (((hashint8extended(account, post_id) & (65535)::bigint))::integer) STORED,
  place bigint,
  counted boolean DEFAULT false NOT NULL,
  emoji text
);
ALTER TABLE remote_likes ADD CONSTRAINT remote_likes_pkey PRIMARY KEY (account, post_id);
CREATE INDEX remote_likes_bucket ON remote_likes USING btree (bucket);
CREATE INDEX remote_likes_of_post ON remote_likes USING btree (post_id, place DESC) WHERE active AND place IS NOT NULL;
CREATE INDEX remote_reactions_of_post ON remote_likes USING btree (post_id, emoji, place DESC) WHERE emoji IS NOT NULL;
CREATE CONSTRAINT TRIGGER remote_reaction_added AFTER INSERT ON remote_likes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (new.emoji IS NOT NULL) EXECUTE FUNCTION count_remote_reaction();
CREATE CONSTRAINT TRIGGER remote_reaction_changed AFTER UPDATE ON remote_likes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (old.emoji IS NOT NULL OR new.emoji IS NOT NULL) EXECUTE FUNCTION count_remote_reaction();
CREATE CONSTRAINT TRIGGER remote_reaction_removed AFTER DELETE ON remote_likes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (old.emoji IS NOT NULL) EXECUTE FUNCTION count_remote_reaction();
CREATE TRIGGER engagement_liked_elsewhere AFTER INSERT OR UPDATE OF active ON remote_likes FOR EACH ROW EXECUTE FUNCTION engagement_liked_elsewhere();

-- How far each replicated table is copied from each datacenter.
CREATE TABLE replicated_cursors (
  datacenter smallint NOT NULL,
  table_name text NOT NULL,
  "position" bigint NOT NULL,
  complete_to bigint DEFAULT 0 NOT NULL
);
ALTER TABLE replicated_cursors ADD CONSTRAINT replicated_cursors_pkey PRIMARY KEY (datacenter, table_name);

-- The key and version of each replicated row, also after its deletion.
CREATE TABLE replicated_rows (
  table_name text NOT NULL,
  key jsonb NOT NULL,
  changed_at bigint NOT NULL,
  origin smallint NOT NULL,
  "position" bigint NOT NULL
);
ALTER TABLE replicated_rows ADD CONSTRAINT replicated_rows_pkey PRIMARY KEY (table_name, key);
CREATE INDEX replicated_rows_position ON replicated_rows USING btree (table_name, "position");
CREATE INDEX replicated_rows_unnumbered ON replicated_rows USING btree (changed_at) WHERE "position" = 0;

-- The tables that are replicated row by row.
CREATE TABLE replicated_tables (
  name text NOT NULL,
  key_columns text[] NOT NULL,
  "position" bigint NOT NULL
);
ALTER TABLE replicated_tables ADD CONSTRAINT replicated_tables_pkey PRIMARY KEY (name);

-- The moderator who handles a report.
CREATE TABLE report_assignments (
  report bigint NOT NULL,
  account bigint,
  at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE report_assignments ADD CONSTRAINT report_assignments_pkey PRIMARY KEY (report);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON report_assignments DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('report');
CREATE TRIGGER webhook_report_assigned AFTER INSERT OR UPDATE ON report_assignments FOR EACH ROW WHEN (current_setting('rookery.importing'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION webhook_report('report.updated', 'report');

-- Reported posts and profiles, as they were at the report.
CREATE TABLE report_evidence (
  report bigint NOT NULL,
  item bigint NOT NULL,
  part smallint NOT NULL,
  parts smallint NOT NULL,
  content bytea NOT NULL
);
ALTER TABLE report_evidence ADD CONSTRAINT report_evidence_pkey PRIMARY KEY (report, item, part);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON report_evidence DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('report', 'item', 'part');

-- The media files in a report's evidence.
CREATE TABLE report_files (
  report bigint NOT NULL,
  key text NOT NULL,
  secret uuid DEFAULT gen_random_uuid() NOT NULL
);
ALTER TABLE report_files ADD CONSTRAINT report_files_pkey PRIMARY KEY (report, key);
CREATE INDEX report_files_by_key ON report_files USING btree (key);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON report_files DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('report', 'key');

-- Moderators' notes on reports.
CREATE TABLE report_notes (
  id bigint DEFAULT global_id() NOT NULL,
  report bigint NOT NULL,
  author bigint NOT NULL,
  text text NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE report_notes ADD CONSTRAINT report_notes_pkey PRIMARY KEY (id);
CREATE INDEX report_notes_of_report ON report_notes USING btree (report, id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON report_notes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- Reports to the moderators.
CREATE TABLE reports (
  id bigint DEFAULT global_id() NOT NULL,
  reporter bigint,
  target bigint NOT NULL,
  category smallint NOT NULL,
  comment text NOT NULL,
  posts bigint[] NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  resolved_at timestamp with time zone,
  resolved_by bigint,
  rules bigint[] DEFAULT '{}'::bigint[] NOT NULL,
  automatic boolean DEFAULT false NOT NULL,
  updated_at timestamp with time zone
);
ALTER TABLE reports ADD CONSTRAINT reports_pkey PRIMARY KEY (id);
CREATE INDEX reports_of_reporter ON reports USING btree (reporter, id DESC);
CREATE INDEX reports_of_target ON reports USING btree (target, id DESC);
CREATE INDEX reports_open ON reports USING btree (id DESC) WHERE resolved_at IS NULL;
CREATE INDEX reports_resolution ON reports USING btree (resolved_at);
CREATE INDEX reports_resolved ON reports USING btree (id DESC) WHERE resolved_at IS NOT NULL;
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON reports DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF resolved_at ON reports FOR EACH ROW EXECUTE FUNCTION cached_subject_changed();
CREATE TRIGGER notify_of_decision AFTER UPDATE OF resolved_at ON reports FOR EACH ROW WHEN (old.resolved_at IS NULL AND new.resolved_at IS NOT NULL) EXECUTE FUNCTION notify_of_decision('id');
CREATE TRIGGER notify_of_report AFTER INSERT ON reports FOR EACH ROW WHEN (new.resolved_at IS NULL) EXECUTE FUNCTION notify_of_report();
CREATE TRIGGER webhook_report_created AFTER INSERT ON reports FOR EACH ROW WHEN (current_setting('rookery.importing'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION webhook_report('report.created', 'id');
CREATE TRIGGER webhook_report_updated AFTER UPDATE OF category, rules, resolved_at ON reports FOR EACH ROW WHEN (old.category IS DISTINCT FROM new.category OR old.rules IS DISTINCT FROM new.rules OR old.resolved_at IS DISTINCT FROM new.resolved_at) EXECUTE FUNCTION webhook_report('report.updated', 'id');

-- Finds a person's repost of a post.
CREATE TABLE reposts (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  wrapper bigint NOT NULL,
  private boolean DEFAULT false NOT NULL
);
ALTER TABLE reposts ADD CONSTRAINT reposts_pkey PRIMARY KEY (account, post_id);
CREATE INDEX reposts_of_post ON reposts USING btree (post_id, wrapper DESC) INCLUDE (account);

-- The sanctions in force for each account, derived by triggers.
CREATE TABLE restrictions (
  account bigint NOT NULL,
  sensitized boolean DEFAULT false NOT NULL,
  limited boolean DEFAULT false NOT NULL,
  frozen boolean DEFAULT false NOT NULL,
  suspended_at timestamp with time zone,
  review_at timestamp with time zone
);
ALTER TABLE restrictions ADD CONSTRAINT restrictions_pkey PRIMARY KEY (account);
CREATE INDEX restrictions_due ON restrictions USING btree (review_at) WHERE review_at IS NOT NULL;
CREATE TRIGGER cached_account AFTER INSERT OR DELETE OR UPDATE ON restrictions FOR EACH ROW EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER group_owner_away AFTER UPDATE OF frozen, suspended_at ON restrictions FOR EACH ROW WHEN (new.frozen OR new.suspended_at IS NOT NULL) EXECUTE FUNCTION group_owner_away('account');
CREATE TRIGGER group_owner_settled AFTER DELETE OR UPDATE OF frozen, suspended_at ON restrictions FOR EACH ROW WHEN (old.frozen OR old.suspended_at IS NOT NULL) EXECUTE FUNCTION group_owner_settled('account');

-- The names of deleted accounts, which stay taken.
CREATE TABLE retired_usernames (
  key text NOT NULL,
  username text NOT NULL,
  account bigint NOT NULL,
  retired_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE retired_usernames ADD CONSTRAINT retired_usernames_pkey PRIMARY KEY (key);
CREATE INDEX retired_usernames_of_account ON retired_usernames USING btree (account);

-- The tickets of writes that their senders have given up, and that must not commit.
CREATE TABLE revoked_writes (
  ticket bigint NOT NULL,
  place bigint DEFAULT nextval('revoked_writes_place_seq'::regclass) NOT NULL
);
ALTER TABLE revoked_writes ADD CONSTRAINT revoked_writes_pkey PRIMARY KEY (ticket);
ALTER TABLE revoked_writes ADD CONSTRAINT revoked_writes_place_key UNIQUE (place);

-- The migrations that have run.
CREATE TABLE rookery_migrations (
  migration_id integer NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  name text NOT NULL
);
ALTER TABLE rookery_migrations ADD CONSTRAINT rookery_migrations_pkey PRIMARY KEY (migration_id);

-- The server's rules.
CREATE TABLE rules (
  id bigint DEFAULT global_id() NOT NULL,
  text text NOT NULL,
  hint text NOT NULL,
  "position" integer NOT NULL,
  deleted boolean DEFAULT false NOT NULL
);
ALTER TABLE rules ADD CONSTRAINT rules_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON rules DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- Until when a person keeps strangers out of replies, quotes and messages.
CREATE TABLE safety_modes (
  account bigint NOT NULL,
  ends_at timestamp with time zone NOT NULL
);
ALTER TABLE safety_modes ADD CONSTRAINT safety_modes_pkey PRIMARY KEY (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON safety_modes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');

-- The text of a post that the staff has deleted, for its appeal.
CREATE TABLE sanction_posts (
  sanction bigint NOT NULL,
  text text NOT NULL,
  media_count integer NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE sanction_posts ADD CONSTRAINT sanction_posts_pkey PRIMARY KEY (sanction);
CREATE INDEX sanction_posts_age ON sanction_posts USING btree (created_at);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sanction_posts DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('sanction');

-- Warnings and sanctions. A move copies those in force.
CREATE TABLE sanctions (
  id bigint DEFAULT global_id() NOT NULL,
  account bigint NOT NULL,
  kind text NOT NULL,
  actor bigint,
  text text DEFAULT ''::text NOT NULL,
  report bigint,
  posts bigint[] DEFAULT '{}'::bigint[] NOT NULL,
  rules text[] DEFAULT '{}'::text[] NOT NULL,
  notify boolean DEFAULT false NOT NULL,
  mail boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  ends_at timestamp with time zone,
  lifted_at timestamp with time zone,
  batch bigint,
  app bigint
);
ALTER TABLE sanctions ADD CONSTRAINT sanctions_pkey PRIMARY KEY (id);
CREATE INDEX sanctions_of_account ON sanctions USING btree (account, id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sanctions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER appeal_arrived AFTER INSERT ON sanctions FOR EACH ROW WHEN (current_setting('rookery.applying'::text, true) = 'sanctions'::text) EXECUTE FUNCTION appeal_arrived('id');
CREATE TRIGGER sanction_changed AFTER INSERT OR DELETE OR UPDATE ON sanctions FOR EACH ROW EXECUTE FUNCTION sanction_changed();
CREATE TRIGGER sanction_imposed AFTER INSERT ON sanctions FOR EACH ROW WHEN (new.notify AND new.created_at > (now() - '7 days'::interval)) EXECUTE FUNCTION sanction_imposed();
CREATE TRIGGER sanction_lifted AFTER UPDATE ON sanctions FOR EACH ROW WHEN (old.lifted_at IS NULL AND new.lifted_at > (now() - '7 days'::interval)) EXECUTE FUNCTION sanction_lifted();

-- The scheduled backups that this server has begun.
CREATE TABLE scheduled_backups (
  name text NOT NULL,
  is_stored boolean DEFAULT false NOT NULL,
  is_extra boolean DEFAULT false NOT NULL
);
ALTER TABLE scheduled_backups ADD CONSTRAINT scheduled_backups_pkey PRIMARY KEY (name);

-- Posts that wait for their time, or for a moderator.
CREATE TABLE scheduled_posts (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  scheduled_at timestamp with time zone NOT NULL,
  draft jsonb NOT NULL,
  media bigint[] NOT NULL,
  request_key text NOT NULL,
  attempt_at timestamp with time zone,
  begun boolean DEFAULT false NOT NULL,
  failure text,
  review text,
  review_id bigint,
  keywords text
);
ALTER TABLE scheduled_posts ADD CONSTRAINT scheduled_posts_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE scheduled_posts ADD CONSTRAINT scheduled_posts_account_request_key_key UNIQUE (account, request_key);
ALTER TABLE scheduled_posts ADD CONSTRAINT scheduled_posts_need_approval CHECK (((review IS NULL) OR (review = 'approved'::text) OR (attempt_at IS NULL))) NOT VALID;
ALTER TABLE scheduled_posts ADD CONSTRAINT scheduled_posts_pkey PRIMARY KEY (id);
CREATE INDEX scheduled_posts_due ON scheduled_posts USING btree (attempt_at) WHERE attempt_at IS NOT NULL;
CREATE INDEX scheduled_posts_held ON scheduled_posts USING btree (review_id) WHERE review = 'pending'::text;
CREATE INDEX scheduled_posts_of_account ON scheduled_posts USING btree (account, id);
CREATE INDEX scheduled_posts_refused ON scheduled_posts USING btree (scheduled_at) WHERE attempt_at IS NULL;
CREATE TRIGGER cached_notifications AFTER DELETE OR UPDATE OF attempt_at ON scheduled_posts FOR EACH ROW WHEN (old.attempt_at IS NULL) EXECUTE FUNCTION cached_receiver_changed('account');

-- The progress of converting accents in the search index after an upgrade.
CREATE TABLE search_letters (
  done_to bigint NOT NULL
);

-- The cursors of the search indexer.
CREATE TABLE search_progress (
  posts_to bigint NOT NULL,
  changes_from xid8 NOT NULL
);

-- Ranges of ids that must be indexed again after an upgrade.
CREATE TABLE search_reindex (
  subject text NOT NULL,
  above bigint NOT NULL,
  below bigint NOT NULL
);
ALTER TABLE search_reindex ADD CONSTRAINT search_reindex_pkey PRIMARY KEY (subject);

-- The progress of indexing words between invisible characters after an upgrade.
CREATE TABLE search_unseparated (
  below bigint NOT NULL,
  single boolean DEFAULT true NOT NULL
);
ALTER TABLE search_unseparated ADD CONSTRAINT search_unseparated_pkey PRIMARY KEY (single);
ALTER TABLE search_unseparated ADD CONSTRAINT search_unseparated_single_check CHECK (single);

-- The range of posts whose index entries still lack word stems.
CREATE TABLE search_unstemmed (
  above bigint NOT NULL,
  below bigint NOT NULL,
  single boolean DEFAULT true NOT NULL
);
ALTER TABLE search_unstemmed ADD CONSTRAINT search_unstemmed_pkey PRIMARY KEY (single);
ALTER TABLE search_unstemmed ADD CONSTRAINT search_unstemmed_single_check CHECK (single);

-- The progress of merging variants of letters in hashtags and the search index after an upgrade.
CREATE TABLE search_variants (
  step smallint NOT NULL,
  below bigint NOT NULL
);
ALTER TABLE search_variants ADD CONSTRAINT search_variants_pkey PRIMARY KEY (step);

-- Options that the owner changes at run time.
CREATE TABLE server_options (
  name text NOT NULL,
  value jsonb NOT NULL
);
ALTER TABLE server_options ADD CONSTRAINT server_options_pkey PRIMARY KEY (name);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON server_options DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('name');
CREATE TRIGGER cached_notifications AFTER INSERT OR DELETE OR UPDATE ON server_options FOR EACH ROW EXECUTE FUNCTION cached_subject_changed();

-- The server's own keys.
CREATE TABLE server_secrets (
  id bigint DEFAULT global_id() NOT NULL,
  name text NOT NULL,
  value text NOT NULL
);
ALTER TABLE server_secrets ADD CONSTRAINT server_secrets_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON server_secrets DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

-- Links that make somebody the owner.
CREATE TABLE setup_links (
  key_hash text NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  reserved_until timestamp with time zone
);
ALTER TABLE setup_links ADD CONSTRAINT setup_links_pkey PRIMARY KEY (key_hash);

-- Approvals and rejections of sign-ups by the staff. Vouching approves an open account.
CREATE TABLE sign_up_decisions (
  account bigint NOT NULL,
  approved boolean NOT NULL,
  mail boolean DEFAULT true NOT NULL
);
ALTER TABLE sign_up_decisions ADD CONSTRAINT sign_up_decisions_pkey PRIMARY KEY (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sign_up_decisions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');
CREATE TRIGGER decided AFTER INSERT OR UPDATE ON sign_up_decisions FOR EACH ROW EXECUTE FUNCTION sign_up_decided();
CREATE TRIGGER queue_newcomer_release AFTER INSERT ON sign_up_decisions FOR EACH ROW WHEN (new.approved AND NOT new.mail) EXECUTE FUNCTION queue_newcomer_release();

-- The hold that makes sign-ups wait for approval during a surge.
CREATE TABLE sign_up_hold (
  single boolean DEFAULT true NOT NULL,
  networks cidr[] DEFAULT '{}'::cidr[] NOT NULL,
  actor bigint,
  surge_began_at timestamp with time zone,
  ends_at timestamp with time zone NOT NULL,
  prolonged_at timestamp with time zone
);
ALTER TABLE sign_up_hold ADD CONSTRAINT sign_up_hold_pkey PRIMARY KEY (single);
ALTER TABLE sign_up_hold ADD CONSTRAINT sign_up_hold_single_check CHECK (single);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sign_up_hold DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('single');
CREATE TRIGGER mail_surge AFTER INSERT OR UPDATE ON sign_up_hold FOR EACH ROW WHEN (new.actor IS NULL AND new.ends_at > now()) EXECUTE FUNCTION mail_surge();

-- A person's application and its state. A pending account has disabled_at set without being suspended.
CREATE TABLE sign_ups (
  account bigint NOT NULL,
  approved boolean NOT NULL,
  confirmed boolean NOT NULL,
  pending boolean GENERATED ALWAYS AS ((NOT (approved AND confirmed))) STORED,
  username text NOT NULL,
  email text,
  reason text DEFAULT ''::text NOT NULL,
  invited_by bigint,
  ip inet,
  locale text DEFAULT 'en'::text NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  vouched boolean DEFAULT false NOT NULL,
  group_only boolean DEFAULT false NOT NULL
);
ALTER TABLE sign_ups ADD CONSTRAINT sign_ups_pkey PRIMARY KEY (account);
CREATE INDEX sign_ups_pending ON sign_ups USING btree (account) WHERE pending;
CREATE INDEX sign_ups_with_ip ON sign_ups USING btree (created_at) WHERE ip IS NOT NULL;
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sign_ups DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');
CREATE TRIGGER applied AFTER INSERT OR UPDATE ON sign_ups FOR EACH ROW WHEN (new.confirmed AND NOT new.approved) EXECUTE FUNCTION sign_up_applied();
CREATE TRIGGER begin_digests AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION begin_digests();
CREATE TRIGGER cached_account AFTER DELETE OR UPDATE ON sign_ups FOR EACH ROW EXECUTE FUNCTION cached_row_changed('account', 'account');
CREATE TRIGGER completed AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION sign_up_completed();
CREATE TRIGGER notify_of_late_sign_up AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION notify_of_sign_up();
CREATE TRIGGER notify_of_sign_up AFTER INSERT ON sign_ups FOR EACH ROW WHEN (NOT new.pending) EXECUTE FUNCTION notify_of_sign_up();
CREATE TRIGGER webhook_approved AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION webhook_approved();

-- The progress of the sweep after a split. It has a row only until the sweep has ended.
CREATE TABLE split_sweep (
  other smallint NOT NULL,
  last_version bigint NOT NULL,
  step text NOT NULL,
  "position" bigint,
  has_changed boolean DEFAULT false NOT NULL
);
ALTER TABLE split_sweep ADD CONSTRAINT split_sweep_pkey PRIMARY KEY (other);

-- Hashtags that an upgrade has split by spelling, and whose follows must be copied.
CREATE TABLE split_tags (
  tag text NOT NULL,
  former text NOT NULL,
  done_to bigint DEFAULT 0
);
ALTER TABLE split_tags ADD CONSTRAINT split_tags_pkey PRIMARY KEY (tag);
CREATE INDEX split_tags_of_former ON split_tags USING btree (former);
CREATE INDEX split_tags_unfinished ON split_tags USING btree (tag) WHERE done_to IS NOT NULL;

-- The OpenID Connect provider.
CREATE TABLE sso_provider (
  single boolean DEFAULT true NOT NULL,
  name text NOT NULL,
  issuer text NOT NULL,
  client_id text NOT NULL,
  client_secret text NOT NULL,
  admits_everybody boolean NOT NULL,
  required boolean,
  client_since timestamp with time zone,
  secret_since timestamp with time zone
);
ALTER TABLE sso_provider ADD CONSTRAINT sso_provider_pkey PRIMARY KEY (single);
ALTER TABLE sso_provider ADD CONSTRAINT sso_provider_single_check CHECK (single);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sso_provider DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('single');

-- The page at which a sweep continues in a large table.
CREATE TABLE sweep_positions (
  name text NOT NULL,
  page integer NOT NULL
);
ALTER TABLE sweep_positions ADD CONSTRAINT sweep_positions_pkey PRIMARY KEY (name);

-- The progress of filling new tables after an upgrade.
CREATE TABLE table_fills (
  name text NOT NULL,
  first_id bigint NOT NULL,
  done_to bigint NOT NULL,
  last_id bigint NOT NULL
);
ALTER TABLE table_fills ADD CONSTRAINT table_fills_pkey PRIMARY KEY (name);

-- Hashtags with their spelling and number of posts, for search.
CREATE TABLE tags (
  tag text COLLATE "C" NOT NULL,
  posts bigint NOT NULL,
  spelling text,
  spelled_in bigint
) WITH (fillfactor=80);
ALTER TABLE tags ADD CONSTRAINT tags_pkey PRIMARY KEY (tag);
CREATE INDEX tags_posts ON tags USING btree (posts DESC);

-- Threads that a group's moderators have locked.
CREATE TABLE thread_locks (
  thread bigint NOT NULL,
  group_id bigint NOT NULL
);
ALTER TABLE thread_locks ADD CONSTRAINT thread_locks_pkey PRIMARY KEY (thread);
CREATE INDEX thread_locks_of_group ON thread_locks USING btree (group_id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON thread_locks DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('thread');
CREATE TRIGGER webhook_thread_locked AFTER INSERT OR DELETE ON thread_locks FOR EACH ROW EXECUTE FUNCTION webhook_thread_locked();

-- How many datacenters each process knows.
CREATE TABLE topology_readers (
  process text NOT NULL,
  datacenters smallint NOT NULL,
  seen_at timestamp with time zone NOT NULL
);
ALTER TABLE topology_readers ADD CONSTRAINT topology_readers_pkey PRIMARY KEY (process);

-- When trends were last computed.
CREATE TABLE trend_progress (
  computed_at timestamp with time zone NOT NULL,
  is_partial boolean DEFAULT false NOT NULL
);

-- Moderators' decisions about trends.
CREATE TABLE trend_reviews (
  kind text NOT NULL,
  key text NOT NULL,
  approved boolean NOT NULL
);
ALTER TABLE trend_reviews ADD CONSTRAINT trend_reviews_pkey PRIMARY KEY (kind, key);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON trend_reviews DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('kind', 'key');

-- The links that trend now.
CREATE TABLE trending_links (
  link bigint NOT NULL,
  host text NOT NULL,
  score double precision NOT NULL
);
ALTER TABLE trending_links ADD CONSTRAINT trending_links_pkey PRIMARY KEY (link);

-- The posts that trend now.
CREATE TABLE trending_posts (
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  score double precision NOT NULL
);
ALTER TABLE trending_posts ADD CONSTRAINT trending_posts_pkey PRIMARY KEY (post_id);

-- The hashtags that trend now.
CREATE TABLE trending_tags (
  tag text NOT NULL,
  score double precision NOT NULL,
  accounts integer NOT NULL
);
ALTER TABLE trending_tags ADD CONSTRAINT trending_tags_pkey PRIMARY KEY (tag);

-- Rows of access_changes that have arrived, and are not in force here yet.
CREATE TABLE unapplied_access_changes (
  id bigint NOT NULL
);
ALTER TABLE unapplied_access_changes ADD CONSTRAINT unapplied_access_changes_pkey PRIMARY KEY (id);

-- New accounts whose username reservation is not settled yet.
CREATE TABLE username_attempts (
  account bigint NOT NULL,
  started_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE username_attempts ADD CONSTRAINT username_attempts_pkey PRIMARY KEY (account);
CREATE INDEX username_attempts_age ON username_attempts USING btree (started_at);

-- Reservations of usernames.
CREATE TABLE username_claims (
  key text NOT NULL,
  home smallint NOT NULL,
  account bigint NOT NULL,
  state smallint DEFAULT 0 NOT NULL,
  expires_at timestamp with time zone NOT NULL
);
ALTER TABLE username_claims ADD CONSTRAINT username_claims_pkey PRIMARY KEY (key);

-- Markings of important posts whose notifications wait for the post.
CREATE TABLE waiting_markings (
  marking bigint NOT NULL
);
ALTER TABLE waiting_markings ADD CONSTRAINT waiting_markings_pkey PRIMARY KEY (marking);

-- The queue and history of webhooks, filled by triggers.
CREATE TABLE webhook_deliveries (
  id bigint DEFAULT global_id() NOT NULL,
  hook bigint NOT NULL,
  event text NOT NULL,
  actor bigint,
  object bigint,
  happened_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL,
  state text DEFAULT 'pending'::text NOT NULL,
  queued_at timestamp with time zone DEFAULT now() NOT NULL,
  due_at timestamp with time zone DEFAULT now(),
  attempts integer DEFAULT 0 NOT NULL,
  attempted_at timestamp with time zone,
  status smallint,
  reason text,
  app_ids jsonb
) WITH (autovacuum_vacuum_scale_factor=0.02, autovacuum_vacuum_threshold=5000);
ALTER TABLE webhook_deliveries ADD CONSTRAINT webhook_deliveries_pkey PRIMARY KEY (id);
CREATE INDEX webhook_deliveries_age ON webhook_deliveries USING btree (queued_at);
CREATE INDEX webhook_deliveries_due ON webhook_deliveries USING btree (hook, due_at) WHERE due_at IS NOT NULL;
CREATE INDEX webhook_deliveries_of_hook ON webhook_deliveries USING btree (hook, state, id);
CREATE TRIGGER keep_app_ids BEFORE INSERT ON webhook_deliveries FOR EACH ROW WHEN (new.event = 'status.deleted'::text OR new.event = 'account.deleted'::text OR new.event = 'group.deleted'::text) EXECUTE FUNCTION webhook_keep_app_ids();

-- Webhooks that are paused after a 429.
CREATE TABLE webhook_pauses (
  hook bigint NOT NULL,
  ends_at timestamp with time zone NOT NULL
);
ALTER TABLE webhook_pauses ADD CONSTRAINT webhook_pauses_pkey PRIMARY KEY (hook);

-- Webhooks that were turned off by a 410.
CREATE TABLE webhook_shutoffs (
  hook bigint NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE webhook_shutoffs ADD CONSTRAINT webhook_shutoffs_pkey PRIMARY KEY (hook);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON webhook_shutoffs DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('hook');
CREATE TRIGGER webhook_shut_off AFTER INSERT ON webhook_shutoffs FOR EACH ROW WHEN (new.created_at > (now() - '1 day'::interval)) EXECUTE FUNCTION webhook_shut_off();

-- The receivers of webhooks.
CREATE TABLE webhooks (
  id bigint DEFAULT global_id() NOT NULL,
  url text NOT NULL,
  description text NOT NULL,
  events text[] NOT NULL,
  private boolean NOT NULL,
  enabled boolean DEFAULT true NOT NULL,
  secrets text NOT NULL,
  rotated_at timestamp with time zone,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE webhooks ADD CONSTRAINT webhooks_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON webhooks DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER webhook_saved AFTER INSERT OR UPDATE OF events, enabled ON webhooks FOR EACH ROW WHEN (new.enabled) EXECUTE FUNCTION webhook_saved();

-- The hidden emoji of suspended, blocked and banned people.
CREATE TABLE withheld_reactions (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  emoji text NOT NULL
);
ALTER TABLE withheld_reactions ADD CONSTRAINT withheld_reactions_account_post_id_fkey FOREIGN KEY (account, post_id) REFERENCES likes(account, post_id) ON DELETE CASCADE;
ALTER TABLE withheld_reactions ADD CONSTRAINT withheld_reactions_pkey PRIMARY KEY (account, post_id);

-- Idempotency keys, kept for a day, and apps' own ids for posts, which stay.
CREATE TABLE write_keys (
  account bigint NOT NULL,
  key text NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE write_keys ADD CONSTRAINT write_keys_pkey PRIMARY KEY (account, key);
CREATE INDEX write_keys_age ON write_keys USING btree (post_id) WHERE key !~~ 'x:%'::text;
CREATE INDEX write_keys_external ON write_keys USING btree (key) WHERE key ~~ 'x:%'::text;

CREATE SEQUENCE cache_change_ids AS bigint INCREMENT 1 MINVALUE 1 MAXVALUE 9223372036854775807;

CREATE SEQUENCE global_ids AS bigint INCREMENT 1 MINVALUE 1 MAXVALUE 9223372036854775807;

CREATE SEQUENCE gossip_versions AS bigint INCREMENT 1 MINVALUE 1 MAXVALUE 9223372036854775807;
