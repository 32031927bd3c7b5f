-- The schema that the migrations make, for reading and searching. Do not edit it:
-- "npm test -- test/releases/migrations -u" writes it again.
-- It leaves out the monthly partitions of posts, the tables of Effect's cluster, and the triggers that gossip_enable adds.

CREATE TABLE account_counts (
  account bigint NOT NULL,
  version bigint NOT NULL,
  followers integer NOT NULL,
  following integer NOT NULL,
  statuses integer NOT NULL,
  last_status_at bigint NOT NULL
) WITH (fillfactor=80);
ALTER TABLE account_counts ADD CONSTRAINT account_counts_pkey PRIMARY KEY (account);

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

CREATE TABLE account_moves (
  former bigint NOT NULL,
  successor bigint NOT NULL,
  username text NOT NULL,
  finished boolean DEFAULT false NOT NULL,
  received bytea DEFAULT '\x'::bytea NOT NULL
);
ALTER TABLE account_moves ADD CONSTRAINT account_moves_pkey PRIMARY KEY (former);
ALTER TABLE account_moves ADD CONSTRAINT account_moves_successor_key UNIQUE (successor);

CREATE TABLE account_notes (
  account bigint NOT NULL,
  target bigint NOT NULL,
  note text NOT NULL
);
ALTER TABLE account_notes ADD CONSTRAINT account_notes_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE account_notes ADD CONSTRAINT account_notes_pkey PRIMARY KEY (account, target);
ALTER TABLE account_notes ADD CONSTRAINT account_notes_target_fkey FOREIGN KEY (target) REFERENCES accounts(id) ON DELETE CASCADE;
CREATE INDEX account_notes_of_target ON account_notes USING btree (target);

CREATE TABLE account_removals (
  account bigint NOT NULL,
  tried_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE account_removals ADD CONSTRAINT account_removals_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE account_removals ADD CONSTRAINT account_removals_pkey PRIMARY KEY (account);

CREATE TABLE account_roles (
  account bigint NOT NULL,
  role text NOT NULL
);
ALTER TABLE account_roles ADD CONSTRAINT account_roles_pkey PRIMARY KEY (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON account_roles DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');
CREATE TRIGGER role_changed AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW EXECUTE FUNCTION role_changed();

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
  default_quote_policy text
);
ALTER TABLE accounts ADD CONSTRAINT accounts_email_taken UNIQUE (email);
ALTER TABLE accounts ADD CONSTRAINT accounts_no_key UNIQUE (no);
ALTER TABLE accounts ADD CONSTRAINT accounts_pkey PRIMARY KEY (id);
ALTER TABLE accounts ADD CONSTRAINT accounts_role_check CHECK ((role = ANY (ARRAY['moderator'::text, 'owner'::text])));
ALTER TABLE accounts ADD CONSTRAINT accounts_username_taken UNIQUE (username_key);
CREATE INDEX accounts_name_words ON accounts USING gin (name_words) WITH (fastupdate=off);
CREATE INDEX accounts_not_indexable ON accounts USING btree (id) WHERE NOT indexable;
CREATE INDEX accounts_owners ON accounts USING btree (id) WHERE role = 'owner'::text;
CREATE INDEX accounts_staff ON accounts USING btree (id) WHERE admin OR role IS NOT NULL;
CREATE INDEX accounts_suspended ON accounts USING btree (id DESC) WHERE disabled_at IS NOT NULL;
CREATE INDEX accounts_unnamed ON accounts USING btree (id) WHERE remote AND NOT gone AND "left"(username_key, 1) = '#'::text;
CREATE TRIGGER account_enabled AFTER UPDATE OF disabled_at ON accounts FOR EACH ROW WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL AND NOT new.remote) EXECUTE FUNCTION account_enabled();
CREATE TRIGGER account_record_erased AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION account_record_erased();
CREATE TRIGGER attribution_changed AFTER UPDATE OF attribution_domains ON accounts FOR EACH ROW WHEN (old.attribution_domains <> new.attribution_domains AND NOT new.remote) EXECUTE FUNCTION attribution_changed();
CREATE TRIGGER attribution_removed AFTER DELETE ON accounts FOR EACH ROW WHEN (old.attribution_domains <> '{}'::text[] AND NOT old.remote) EXECUTE FUNCTION attribution_changed();
CREATE TRIGGER role_given AFTER INSERT ON accounts FOR EACH ROW WHEN (new.admin AND NOT new.remote) EXECUTE FUNCTION role_stored();
CREATE TRIGGER role_stored AFTER UPDATE OF admin, role ON accounts FOR EACH ROW WHEN ((old.admin IS DISTINCT FROM new.admin OR old.role IS DISTINCT FROM new.role) AND NOT new.remote) EXECUTE FUNCTION role_stored();
CREATE TRIGGER stays_hidden BEFORE UPDATE OF disabled_at ON accounts FOR EACH ROW WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL AND NOT new.remote) EXECUTE FUNCTION sign_up_stays_hidden();
CREATE TRIGGER username_retired AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION username_retired();
CREATE TRIGGER username_taken AFTER INSERT ON accounts FOR EACH ROW WHEN (NOT new.remote) EXECUTE FUNCTION username_taken();
CREATE TRIGGER withdrawn AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION sign_up_withdrawn();

CREATE TABLE accounts_gone (
  id bigint NOT NULL,
  version bigint NOT NULL
);
ALTER TABLE accounts_gone ADD CONSTRAINT accounts_gone_pkey PRIMARY KEY (id);

CREATE TABLE active_days (
  account bigint NOT NULL,
  month date NOT NULL,
  days integer NOT NULL
) WITH (fillfactor=80);
ALTER TABLE active_days ADD CONSTRAINT active_days_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE active_days ADD CONSTRAINT active_days_pkey PRIMARY KEY (account, month);
CREATE INDEX active_days_month ON active_days USING btree (month);

CREATE TABLE activity_progress (
  counted_to bigint NOT NULL
);

CREATE TABLE activity_weeks (
  week bigint NOT NULL,
  posts bigint NOT NULL
);
ALTER TABLE activity_weeks ADD CONSTRAINT activity_weeks_pkey PRIMARY KEY (week);

CREATE TABLE announcement_dismissals (
  account bigint NOT NULL,
  announcement bigint NOT NULL
);
ALTER TABLE announcement_dismissals ADD CONSTRAINT announcement_dismissals_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE announcement_dismissals ADD CONSTRAINT announcement_dismissals_pkey PRIMARY KEY (account, announcement);

CREATE TABLE announcement_reactions (
  announcement bigint NOT NULL,
  account bigint NOT NULL,
  name text NOT NULL,
  created_at timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
ALTER TABLE announcement_reactions ADD CONSTRAINT announcement_reactions_pkey PRIMARY KEY (announcement, account, name);
CREATE INDEX announcement_reactions_account ON announcement_reactions USING btree (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON announcement_reactions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('announcement', 'account', 'name');

CREATE TABLE announcements (
  id bigint DEFAULT global_id() NOT NULL,
  text text NOT NULL,
  starts_at timestamp with time zone,
  ends_at timestamp with time zone,
  updated_at timestamp with time zone NOT NULL
);
ALTER TABLE announcements ADD CONSTRAINT announcements_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON announcements DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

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
CREATE TRIGGER appeal_decided AFTER UPDATE ON appeals FOR EACH ROW WHEN (old.state <> new.state AND new.state <> 'pending'::text) EXECUTE FUNCTION appeal_decided();

CREATE TABLE attributions (
  account bigint NOT NULL,
  domains jsonb NOT NULL
);
ALTER TABLE attributions ADD CONSTRAINT attributions_pkey PRIMARY KEY (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON attributions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');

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

CREATE TABLE bookmarks (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE bookmarks ADD CONSTRAINT bookmarks_pkey PRIMARY KEY (account, post_id);
CREATE INDEX bookmarks_list ON bookmarks USING btree (account, id DESC) INCLUDE (post_id);

CREATE TABLE canonical_email_blocks (
  id bigint DEFAULT global_id() NOT NULL,
  hash text NOT NULL
);
ALTER TABLE canonical_email_blocks ADD CONSTRAINT canonical_email_blocks_pkey PRIMARY KEY (id);
CREATE INDEX canonical_email_blocks_hash ON canonical_email_blocks USING btree (hash);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON canonical_email_blocks DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

CREATE TABLE card_pictures (
  picture bigint NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE card_pictures ADD CONSTRAINT card_pictures_pkey PRIMARY KEY (picture, post_id);

CREATE TABLE cluster_settings (
  name text NOT NULL,
  value text NOT NULL
);
ALTER TABLE cluster_settings ADD CONSTRAINT cluster_settings_pkey PRIMARY KEY (name);

CREATE TABLE community_trends (
  run bigint NOT NULL,
  community integer NOT NULL,
  post_id bigint NOT NULL,
  score double precision NOT NULL
);
ALTER TABLE community_trends ADD CONSTRAINT community_trends_pkey PRIMARY KEY (run, community, post_id);

CREATE TABLE conversation_mutes (
  account bigint NOT NULL,
  thread bigint NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE conversation_mutes ADD CONSTRAINT conversation_mutes_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE conversation_mutes ADD CONSTRAINT conversation_mutes_pkey PRIMARY KEY (account, thread);

CREATE TABLE conversation_posts (
  conversation bigint NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE conversation_posts ADD CONSTRAINT conversation_posts_pkey PRIMARY KEY (conversation, post_id);
CREATE INDEX conversation_posts_of_post ON conversation_posts USING btree (post_id);

CREATE TABLE conversations (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  thread bigint NOT NULL,
  people bigint[] NOT NULL,
  last_post bigint,
  unread boolean NOT NULL
);
ALTER TABLE conversations ADD CONSTRAINT conversations_account_thread_people_key UNIQUE (account, thread, people);
ALTER TABLE conversations ADD CONSTRAINT conversations_pkey PRIMARY KEY (id);
CREATE INDEX conversations_list ON conversations USING btree (account, last_post DESC) WHERE last_post IS NOT NULL;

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

CREATE TABLE documents (
  kind text NOT NULL,
  day text NOT NULL,
  text text NOT NULL,
  html text NOT NULL,
  updated_at timestamp with time zone NOT NULL
);
ALTER TABLE documents ADD CONSTRAINT documents_pkey PRIMARY KEY (kind, day);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON documents DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('kind', 'day');

CREATE TABLE email_domain_blocks (
  id bigint DEFAULT global_id() NOT NULL,
  domain text NOT NULL,
  allow_with_approval boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE email_domain_blocks ADD CONSTRAINT email_domain_blocks_pkey PRIMARY KEY (id);
CREATE INDEX email_domain_blocks_domain ON email_domain_blocks USING btree (domain);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON email_domain_blocks DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

CREATE TABLE email_domain_refusals (
  block bigint NOT NULL,
  day date NOT NULL,
  network text NOT NULL,
  uses integer DEFAULT 1 NOT NULL
);
ALTER TABLE email_domain_refusals ADD CONSTRAINT email_domain_refusals_pkey PRIMARY KEY (block, day, network);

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

CREATE TABLE engagements (
  at bigint DEFAULT ((date_part('epoch'::text, clock_timestamp()) * ('1000000'::numeric)::double precision))::bigint NOT NULL,
  arrived xid8 DEFAULT pg_current_xact_id() NOT NULL,
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  kind smallint NOT NULL
);
CREATE INDEX engagements_time ON engagements USING btree (at);

CREATE TABLE featured_tags (
  account bigint NOT NULL,
  tag text NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE featured_tags ADD CONSTRAINT featured_tags_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE featured_tags ADD CONSTRAINT featured_tags_pkey PRIMARY KEY (account, tag);

CREATE TABLE filters (
  account bigint NOT NULL,
  version integer NOT NULL,
  list jsonb NOT NULL
);
ALTER TABLE filters ADD CONSTRAINT filters_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE filters ADD CONSTRAINT filters_pkey PRIMARY KEY (account);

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

CREATE TABLE followed_tags (
  account bigint NOT NULL,
  tag text NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  is_outdated boolean DEFAULT false NOT NULL
);
ALTER TABLE followed_tags ADD CONSTRAINT followed_tags_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE followed_tags ADD CONSTRAINT followed_tags_pkey PRIMARY KEY (account, tag);
CREATE INDEX followed_tags_outdated ON followed_tags USING btree (tag, id) WHERE is_outdated;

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
CREATE INDEX follows_notifying ON follows USING btree (followee) INCLUDE (follower) WHERE active AND notify;
CREATE INDEX follows_of_followee ON follows USING btree (followee, id DESC) INCLUDE (follower, follower_no, follower_shard) WHERE active;
CREATE INDEX follows_of_follower ON follows USING btree (follower, id DESC) INCLUDE (followee, followee_no) WHERE active;
CREATE INDEX follows_with_languages ON follows USING btree (follower) INCLUDE (followee_no, languages) WHERE active AND languages IS NOT NULL;
CREATE INDEX follows_without_reblogs ON follows USING btree (follower) INCLUDE (followee_no) WHERE active AND NOT reblogs;

CREATE TABLE for_you_controls (
  account bigint NOT NULL,
  strangers smallint NOT NULL,
  languages text[] NOT NULL
);
ALTER TABLE for_you_controls ADD CONSTRAINT for_you_controls_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_controls ADD CONSTRAINT for_you_controls_pkey PRIMARY KEY (account);

CREATE TABLE for_you_less (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  tags text[] NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE for_you_less ADD CONSTRAINT for_you_less_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_less ADD CONSTRAINT for_you_less_pkey PRIMARY KEY (account, post_id);

CREATE TABLE for_you_lists (
  account bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  entries text NOT NULL
);
ALTER TABLE for_you_lists ADD CONSTRAINT for_you_lists_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_lists ADD CONSTRAINT for_you_lists_pkey PRIMARY KEY (account, id);
CREATE INDEX for_you_lists_age ON for_you_lists USING btree (created_at);

CREATE TABLE for_you_seen (
  account bigint NOT NULL,
  post_ids bigint[] NOT NULL
);
ALTER TABLE for_you_seen ADD CONSTRAINT for_you_seen_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE for_you_seen ADD CONSTRAINT for_you_seen_pkey PRIMARY KEY (account);

CREATE TABLE gossip_batches (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  destination smallint NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE gossip_batches ADD CONSTRAINT gossip_batches_pkey PRIMARY KEY (id);

CREATE TABLE gossip_datacenters (
  number smallint NOT NULL,
  name text NOT NULL,
  own boolean NOT NULL,
  homes smallint[] NOT NULL
);
ALTER TABLE gossip_datacenters ADD CONSTRAINT gossip_datacenters_name_key UNIQUE (name);
ALTER TABLE gossip_datacenters ADD CONSTRAINT gossip_datacenters_pkey PRIMARY KEY (number);

CREATE TABLE gossip_marks (
  kind smallint NOT NULL,
  key bigint NOT NULL
);
ALTER TABLE gossip_marks ADD CONSTRAINT gossip_marks_pkey PRIMARY KEY (kind, key);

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

CREATE TABLE gossip_refused (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  origin text NOT NULL,
  reason text NOT NULL,
  data bytea NOT NULL,
  at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE gossip_refused ADD CONSTRAINT gossip_refused_pkey PRIMARY KEY (id);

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

CREATE TABLE graph_scores (
  run bigint NOT NULL,
  account_no integer NOT NULL,
  influence real NOT NULL,
  community integer NOT NULL
);
ALTER TABLE graph_scores ADD CONSTRAINT graph_scores_pkey PRIMARY KEY (run, account_no);

CREATE TABLE imports (
  file_hash text NOT NULL,
  next_line bigint NOT NULL,
  finished boolean DEFAULT false NOT NULL,
  updated_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE imports ADD CONSTRAINT imports_pkey PRIMARY KEY (file_hash);

CREATE TABLE instance_settings (
  single boolean DEFAULT true NOT NULL,
  title text,
  description text,
  contact_email text,
  changed_at timestamp(3) with time zone NOT NULL
);
ALTER TABLE instance_settings ADD CONSTRAINT instance_settings_pkey PRIMARY KEY (single);
ALTER TABLE instance_settings ADD CONSTRAINT instance_settings_single_check CHECK (single);

CREATE TABLE invitation_uses (
  invitation bigint NOT NULL,
  account bigint NOT NULL
);
ALTER TABLE invitation_uses ADD CONSTRAINT invitation_uses_pkey PRIMARY KEY (invitation, account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON invitation_uses DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('invitation', 'account');

CREATE TABLE invitations (
  id bigint DEFAULT global_id() NOT NULL,
  code text NOT NULL,
  datacenter smallint DEFAULT own_datacenter() NOT NULL,
  account bigint NOT NULL,
  note text DEFAULT ''::text NOT NULL,
  max_uses integer,
  revoked boolean DEFAULT false NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  expires_at timestamp with time zone
);
ALTER TABLE invitations ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);
CREATE INDEX invitations_account ON invitations USING btree (account, id);
CREATE INDEX invitations_code ON invitations USING btree (code);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON invitations DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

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

CREATE TABLE kept_files (
  key text NOT NULL,
  copy text NOT NULL
);
ALTER TABLE kept_files ADD CONSTRAINT kept_files_copy_key UNIQUE (copy);
ALTER TABLE kept_files ADD CONSTRAINT kept_files_pkey PRIMARY KEY (key);

CREATE TABLE keyword_progress (
  arrived xid8 NOT NULL,
  post_id bigint NOT NULL,
  floor bigint NOT NULL,
  at timestamp with time zone NOT NULL
);

CREATE TABLE keyword_rules (
  id bigint DEFAULT global_id() NOT NULL,
  keyword text NOT NULL,
  whole_word boolean NOT NULL
);
ALTER TABLE keyword_rules ADD CONSTRAINT keyword_rules_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON keyword_rules DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER keyword_added BEFORE INSERT ON keyword_rules FOR EACH ROW EXECUTE FUNCTION keyword_added();

CREATE TABLE known_places (
  account bigint NOT NULL,
  place_hash text NOT NULL,
  seen_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE known_places ADD CONSTRAINT known_places_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE known_places ADD CONSTRAINT known_places_pkey PRIMARY KEY (account, place_hash);
CREATE INDEX known_places_time ON known_places USING btree (seen_at);

CREATE TABLE late_posts (
  until bigint NOT NULL,
  lowest bigint NOT NULL
);
ALTER TABLE late_posts ADD CONSTRAINT late_posts_pkey PRIMARY KEY (until, lowest);

CREATE TABLE likes (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE likes ADD CONSTRAINT likes_pkey PRIMARY KEY (account, post_id);
CREATE INDEX likes_of_account ON likes USING btree (account, id DESC) INCLUDE (post_id);
CREATE INDEX likes_of_post ON likes USING btree (post_id, id DESC) INCLUDE (account);
CREATE TRIGGER engagement_liked AFTER INSERT ON likes REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT EXECUTE FUNCTION engagement_liked();
CREATE TRIGGER engagement_unliked AFTER DELETE ON likes FOR EACH ROW EXECUTE FUNCTION engagement_unliked();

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

CREATE TABLE link_pages (
  link bigint NOT NULL,
  preview jsonb,
  is_failed boolean NOT NULL,
  expires_at timestamp with time zone NOT NULL
);
ALTER TABLE link_pages ADD CONSTRAINT link_pages_pkey PRIMARY KEY (link);
CREATE INDEX link_pages_expiring ON link_pages USING btree (expires_at);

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

CREATE TABLE logo_files (
  name text NOT NULL,
  key text NOT NULL,
  bytes bytea NOT NULL
);
ALTER TABLE logo_files ADD CONSTRAINT logo_files_pkey PRIMARY KEY (name);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON logo_files DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('name');

CREATE TABLE machine_leases (
  machine smallint NOT NULL,
  holder text,
  expires_at bigint DEFAULT 0 NOT NULL,
  high_water bigint DEFAULT 0 NOT NULL,
  start_above bigint DEFAULT 0 NOT NULL
);
ALTER TABLE machine_leases ADD CONSTRAINT machine_leases_pkey PRIMARY KEY (machine);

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

CREATE TABLE markers (
  account bigint NOT NULL,
  timeline smallint NOT NULL,
  last_read_id bigint NOT NULL,
  version integer DEFAULT 1 NOT NULL,
  updated_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE markers ADD CONSTRAINT markers_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE markers ADD CONSTRAINT markers_pkey PRIMARY KEY (account, timeline);

CREATE TABLE media (
  id bigint NOT NULL,
  account bigint NOT NULL,
  purpose smallint NOT NULL,
  state smallint DEFAULT 0 NOT NULL,
  objects text[] NOT NULL,
  shown jsonb,
  post_id bigint,
  expires_at timestamp with time zone,
  failure text
);
ALTER TABLE media ADD CONSTRAINT media_pkey PRIMARY KEY (id);
CREATE INDEX media_expiring ON media USING btree (expires_at) WHERE expires_at IS NOT NULL;
CREATE INDEX media_of_account ON media USING btree (account, expires_at);
CREATE INDEX media_of_post ON media USING btree (post_id) WHERE post_id IS NOT NULL;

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

CREATE TABLE moderation_log (
  id bigint DEFAULT global_id() NOT NULL,
  at timestamp with time zone DEFAULT now() NOT NULL,
  actor bigint,
  action text NOT NULL,
  account bigint,
  post_id bigint,
  report bigint,
  reason text NOT NULL,
  subject text DEFAULT ''::text NOT NULL
);
ALTER TABLE moderation_log ADD CONSTRAINT moderation_log_pkey PRIMARY KEY (id);
CREATE INDEX moderation_log_of_account ON moderation_log USING btree (account, id DESC);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON moderation_log DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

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
  withdrawn boolean DEFAULT false NOT NULL
);
ALTER TABLE notifications ADD CONSTRAINT notifications_once UNIQUE (account, kind, object, from_account);
ALTER TABLE notifications ADD CONSTRAINT notifications_pkey PRIMARY KEY (account, id);
CREATE INDEX notifications_age ON notifications USING btree (created_at);
CREATE INDEX notifications_arrived ON notifications USING btree (account, arrived);
CREATE INDEX notifications_filtered ON notifications USING btree (account, from_account) WHERE filtered;
CREATE INDEX notifications_grouped ON notifications USING btree (account, group_key, id DESC) WHERE group_key IS NOT NULL;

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

CREATE TABLE oauth_logins (
  login_hash text NOT NULL,
  account bigint NOT NULL,
  expires_at timestamp with time zone NOT NULL
);
ALTER TABLE oauth_logins ADD CONSTRAINT oauth_logins_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE oauth_logins ADD CONSTRAINT oauth_logins_pkey PRIMARY KEY (login_hash);
CREATE INDEX oauth_logins_account ON oauth_logins USING btree (account);
CREATE INDEX oauth_logins_expiry ON oauth_logins USING btree (expires_at);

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
CREATE TRIGGER end_push_subscription AFTER UPDATE OF revoked_at ON oauth_tokens FOR EACH ROW WHEN (new.revoked_at IS NOT NULL) EXECUTE FUNCTION end_push_subscription();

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
) WITH (fillfactor=70, autovacuum_vacuum_scale_factor=0, autovacuum_vacuum_threshold=5000);
ALTER TABLE outbox ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
CREATE INDEX outbox_notices ON outbox USING btree (id) WHERE kind = 5;
CREATE TRIGGER queue_push_messages AFTER INSERT ON outbox FOR EACH ROW WHEN (new.kind = 5) EXECUTE FUNCTION queue_push_messages();

CREATE TABLE past_changes (
  id bigint NOT NULL
);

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

CREATE TABLE past_loose (
  id bigint NOT NULL
);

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
  finished_at timestamp with time zone
);
ALTER TABLE past_parts ADD CONSTRAINT past_parts_name_key UNIQUE (name);
ALTER TABLE past_parts ADD CONSTRAINT past_parts_pkey PRIMARY KEY (id);
CREATE UNIQUE INDEX past_parts_filled ON past_parts USING btree ((true)) WHERE NOT live;
CREATE UNIQUE INDEX past_parts_live ON past_parts USING btree (from_id) WHERE live;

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

CREATE TABLE pins (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL
);
ALTER TABLE pins ADD CONSTRAINT pins_pkey PRIMARY KEY (account, post_id);
CREATE INDEX pins_list ON pins USING btree (account, id DESC) INCLUDE (post_id);

CREATE TABLE poll_votes (
  post_id bigint NOT NULL,
  account bigint NOT NULL,
  ballot integer NOT NULL,
  choices integer NOT NULL
);
ALTER TABLE poll_votes ADD CONSTRAINT poll_votes_pkey PRIMARY KEY (post_id, account);
CREATE INDEX poll_votes_of_account ON poll_votes USING btree (account);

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
CREATE TRIGGER gossip_poll_version BEFORE INSERT OR UPDATE ON polls FOR EACH ROW WHEN (current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION gossip_poll_version();
CREATE TRIGGER gossip_polled AFTER INSERT OR UPDATE ON polls FOR EACH ROW WHEN (current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION gossip_polled();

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

CREATE TABLE post_counts (
  post_id bigint NOT NULL,
  likes integer DEFAULT 0 NOT NULL,
  reposts integer DEFAULT 0 NOT NULL,
  replies integer DEFAULT 0 NOT NULL,
  bookmarks integer DEFAULT 0 NOT NULL,
  pinned boolean DEFAULT false NOT NULL,
  private_reposts integer DEFAULT 0 NOT NULL,
  polled boolean DEFAULT false NOT NULL
) WITH (fillfactor=70);
ALTER TABLE post_counts ADD CONSTRAINT post_counts_pkey PRIMARY KEY (post_id);

CREATE TABLE post_counts_elsewhere (
  post_id bigint NOT NULL,
  datacenter smallint NOT NULL,
  version bigint NOT NULL,
  likes integer NOT NULL,
  reposts integer NOT NULL,
  replies integer NOT NULL
) WITH (fillfactor=80);
ALTER TABLE post_counts_elsewhere ADD CONSTRAINT post_counts_elsewhere_pkey PRIMARY KEY (post_id, datacenter);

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

CREATE TABLE post_links (
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  link bigint NOT NULL,
  host text NOT NULL
);
ALTER TABLE post_links ADD CONSTRAINT post_links_pkey PRIMARY KEY (post_id);
CREATE INDEX post_links_of_link ON post_links USING btree (link, post_id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON post_links DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('post_id');

CREATE TABLE post_mentions (
  account bigint NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE post_mentions ADD CONSTRAINT post_mentions_pkey PRIMARY KEY (account, post_id);
CREATE INDEX post_mentions_of_post ON post_mentions USING btree (post_id) INCLUDE (account);

CREATE TABLE post_removals (
  post bigint NOT NULL,
  actor bigint NOT NULL,
  reason text NOT NULL
);
ALTER TABLE post_removals ADD CONSTRAINT post_removals_pkey PRIMARY KEY (post);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON post_removals DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('post');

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
CREATE TRIGGER outdated_words_written AFTER INSERT ON post_search REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT EXECUTE FUNCTION outdated_words_written();
CREATE TRIGGER post_words_written BEFORE INSERT ON post_search FOR EACH ROW WHEN (new.words::text ~ '[\u00df-\u024f\u0370-\u03ff\u0451\u0591-\u05c7\u0610-\u065f\u0670\u1e00-\u1fff]'::text) EXECUTE FUNCTION post_words_written();

CREATE TABLE post_tags (
  post_id bigint NOT NULL,
  tag text NOT NULL,
  author bigint NOT NULL,
  visibility smallint NOT NULL
);
ALTER TABLE post_tags ADD CONSTRAINT post_tags_pkey PRIMARY KEY (post_id, tag);
CREATE INDEX post_tags_of_author ON post_tags USING btree (author, tag, post_id DESC);
CREATE INDEX post_tags_public ON post_tags USING btree (tag, post_id DESC) INCLUDE (author) WHERE visibility = 0;
CREATE TRIGGER post_tag_written AFTER INSERT ON post_tags FOR EACH ROW WHEN (new.tag ~ '[\u00df-\u024f\u0370-\u03ff\u0451\u0591-\u05c7\u0610-\u065f\u0670\u1e00-\u1fff]'::text AND new.tag <> tag_key(new.tag)) EXECUTE FUNCTION post_tag_written();

CREATE TABLE post_views (
  post_id bigint NOT NULL,
  views bigint NOT NULL
) WITH (fillfactor=70);
ALTER TABLE post_views ADD CONSTRAINT post_views_pkey PRIMARY KEY (post_id);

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
CREATE INDEX posts_of_author ON posts USING btree (author, id DESC) WHERE deleted_at IS NULL;
CREATE INDEX posts_open_of_author ON posts USING btree (author, id DESC) WHERE deleted_at IS NULL AND visibility <= 1;
CREATE INDEX posts_public ON posts USING btree (id DESC) WHERE deleted_at IS NULL AND visibility = 0 AND repost_of IS NULL AND (reply_to IS NULL OR reply_to_author = author);
CREATE INDEX posts_public_with_media ON posts USING btree (id DESC) WHERE deleted_at IS NULL AND visibility = 0 AND repost_of IS NULL AND (reply_to IS NULL OR reply_to_author = author) AND media IS NOT NULL;
CREATE INDEX posts_replies ON posts USING btree (reply_to, id) WHERE reply_to IS NOT NULL;
CREATE INDEX posts_with_media_of_author ON posts USING btree (author, id DESC) WHERE deleted_at IS NULL AND media IS NOT NULL;
CREATE TRIGGER card_changed AFTER UPDATE OF parts, deleted_at ON posts FOR EACH ROW WHEN ((old.parts -> 'card'::text) IS DISTINCT FROM (new.parts -> 'card'::text) OR (old.parts -> 'card'::text) IS NOT NULL AND old.deleted_at IS DISTINCT FROM new.deleted_at) EXECUTE FUNCTION card_changed();
CREATE TRIGGER engagement_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW WHEN (new.visibility <= 1 AND (new.repost_of IS NOT NULL OR new.reply_to_author <> new.author) AND new.deleted_at IS NOT NULL AND old.deleted_at IS NULL) EXECUTE FUNCTION engagement_posted();
CREATE TRIGGER engagement_posted AFTER INSERT ON posts FOR EACH ROW WHEN (new.visibility <= 1 AND (new.repost_of IS NOT NULL OR new.reply_to_author <> new.author) AND new.deleted_at IS NULL AND current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION engagement_posted();
CREATE TRIGGER link_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW WHEN (new.edited_at IS DISTINCT FROM old.edited_at AND new.visibility < 3 AND (strpos(new.text, '://'::text) > 0 OR (new.parts -> 'card'::text) IS NOT NULL)) EXECUTE FUNCTION link_queued();
CREATE TRIGGER link_published AFTER INSERT ON posts FOR EACH ROW WHEN (strpos(new.text, '://'::text) > 0 AND new.visibility < 3) EXECUTE FUNCTION link_queued();
CREATE TRIGGER parts_edited AFTER UPDATE OF version ON posts FOR EACH ROW WHEN (old.parts IS NOT NULL) EXECUTE FUNCTION parts_edited();
CREATE TRIGGER parts_erased BEFORE UPDATE OF text ON posts FOR EACH ROW WHEN (new.parts IS NOT NULL AND new.deleted_at IS NOT NULL AND new.text = ''::text) EXECUTE FUNCTION parts_erased();
CREATE TRIGGER private_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW WHEN (new.visibility >= 2 AND new.deleted_at IS NOT NULL AND old.deleted_at IS NULL) EXECUTE FUNCTION uncount_private();
CREATE TRIGGER private_mentioned AFTER INSERT ON posts FOR EACH ROW WHEN (new.visibility = 2 AND new.mentions IS NOT NULL) EXECUTE FUNCTION private_mentioned();
CREATE TRIGGER private_mentioned_anew AFTER UPDATE OF mentions, deleted_at ON posts FOR EACH ROW WHEN (new.visibility = 2 AND (new.mentions IS NOT NULL OR old.mentions IS NOT NULL)) EXECUTE FUNCTION private_mentioned();
CREATE TRIGGER private_posted AFTER INSERT ON posts FOR EACH ROW WHEN (new.visibility >= 2 AND new.deleted_at IS NULL AND current_setting('rookery.quiet'::text, true) IS DISTINCT FROM 'on'::text) EXECUTE FUNCTION uncount_private();
CREATE TRIGGER quote_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW WHEN (((old.parts -> 'quote'::text) IS NOT NULL OR old.content = 1) AND old.deleted_at IS NULL AND new.deleted_at IS NOT NULL) EXECUTE FUNCTION quote_deleted();
CREATE TRIGGER quoted_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW WHEN (new.edited_at > old.edited_at OR old.edited_at IS NULL AND new.edited_at IS NOT NULL) EXECUTE FUNCTION quoted_edited();

CREATE TABLE presence_hidden (
  account bigint NOT NULL
);
ALTER TABLE presence_hidden ADD CONSTRAINT presence_hidden_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE presence_hidden ADD CONSTRAINT presence_hidden_pkey PRIMARY KEY (account);

CREATE TABLE private_mentions (
  account bigint NOT NULL,
  author bigint NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE private_mentions ADD CONSTRAINT private_mentions_pkey PRIMARY KEY (account, author, post_id);

CREATE TABLE private_recount (
  done_to bigint NOT NULL,
  end_id bigint NOT NULL
);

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
  renewed_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE push_subscriptions ADD CONSTRAINT push_subscriptions_pkey PRIMARY KEY (id);
ALTER TABLE push_subscriptions ADD CONSTRAINT push_subscriptions_token_hash_fkey FOREIGN KEY (token_hash) REFERENCES oauth_tokens(token_hash) ON DELETE CASCADE;
ALTER TABLE push_subscriptions ADD CONSTRAINT push_subscriptions_token_hash_key UNIQUE (token_hash);
CREATE INDEX push_subscriptions_of_account ON push_subscriptions USING btree (account);

CREATE TABLE quote_counts (
  post_id bigint NOT NULL,
  quotes integer DEFAULT 0 NOT NULL
) WITH (fillfactor=70);
ALTER TABLE quote_counts ADD CONSTRAINT quote_counts_pkey PRIMARY KEY (post_id);

CREATE TABLE quotes (
  post_id bigint NOT NULL,
  quoted bigint NOT NULL,
  is_open boolean NOT NULL,
  revoked boolean DEFAULT false NOT NULL
);
ALTER TABLE quotes ADD CONSTRAINT quotes_pkey PRIMARY KEY (post_id);
CREATE INDEX quotes_quoted ON quotes USING btree (quoted, post_id) WHERE NOT revoked;
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON quotes DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('post_id');
CREATE TRIGGER quote_changed AFTER INSERT OR DELETE OR UPDATE ON quotes FOR EACH ROW EXECUTE FUNCTION quote_changed();

CREATE TABLE readers (
  account bigint NOT NULL,
  follow_version bigint DEFAULT 1 NOT NULL,
  following integer DEFAULT 0 NOT NULL
) WITH (fillfactor=60);
ALTER TABLE readers ADD CONSTRAINT readers_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE readers ADD CONSTRAINT readers_pkey PRIMARY KEY (account);

CREATE TABLE remote_blocks (
  account bigint NOT NULL,
  target bigint NOT NULL,
  version bigint NOT NULL,
  active boolean NOT NULL,
  bucket integer GENERATED ALWAYS AS (((hashint8extended(account, target) & (65535)::bigint))::integer) STORED
);
ALTER TABLE remote_blocks ADD CONSTRAINT remote_blocks_pkey PRIMARY KEY (account, target);
CREATE INDEX remote_blocks_bucket ON remote_blocks USING btree (bucket);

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

CREATE TABLE remote_likes (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  version bigint NOT NULL,
  active boolean NOT NULL,
  bucket integer GENERATED ALWAYS AS (((hashint8extended(account, post_id) & (65535)::bigint))::integer) STORED
);
ALTER TABLE remote_likes ADD CONSTRAINT remote_likes_pkey PRIMARY KEY (account, post_id);
CREATE INDEX remote_likes_bucket ON remote_likes USING btree (bucket);
CREATE TRIGGER engagement_liked_elsewhere AFTER INSERT OR UPDATE OF active ON remote_likes FOR EACH ROW EXECUTE FUNCTION engagement_liked_elsewhere();

CREATE TABLE replicated_cursors (
  datacenter smallint NOT NULL,
  table_name text NOT NULL,
  "position" bigint NOT NULL
);
ALTER TABLE replicated_cursors ADD CONSTRAINT replicated_cursors_pkey PRIMARY KEY (datacenter, table_name);

CREATE TABLE replicated_rows (
  table_name text NOT NULL,
  key jsonb NOT NULL,
  changed_at bigint NOT NULL,
  origin smallint NOT NULL,
  "position" bigint NOT NULL
);
ALTER TABLE replicated_rows ADD CONSTRAINT replicated_rows_pkey PRIMARY KEY (table_name, key);
CREATE INDEX replicated_rows_position ON replicated_rows USING btree (table_name, "position");

CREATE TABLE replicated_tables (
  name text NOT NULL,
  key_columns text[] NOT NULL,
  "position" bigint NOT NULL
);
ALTER TABLE replicated_tables ADD CONSTRAINT replicated_tables_pkey PRIMARY KEY (name);

CREATE TABLE report_assignments (
  report bigint NOT NULL,
  account bigint,
  at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE report_assignments ADD CONSTRAINT report_assignments_pkey PRIMARY KEY (report);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON report_assignments DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('report');

CREATE TABLE report_evidence (
  report bigint NOT NULL,
  item bigint NOT NULL,
  part smallint NOT NULL,
  parts smallint NOT NULL,
  content bytea NOT NULL
);
ALTER TABLE report_evidence ADD CONSTRAINT report_evidence_pkey PRIMARY KEY (report, item, part);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON report_evidence DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('report', 'item', 'part');

CREATE TABLE report_files (
  report bigint NOT NULL,
  key text NOT NULL,
  secret uuid DEFAULT gen_random_uuid() NOT NULL
);
ALTER TABLE report_files ADD CONSTRAINT report_files_pkey PRIMARY KEY (report, key);
CREATE INDEX report_files_by_key ON report_files USING btree (key);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON report_files DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('report', 'key');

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
CREATE INDEX reports_resolved ON reports USING btree (id DESC) WHERE resolved_at IS NOT NULL;
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON reports DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER notify_of_report AFTER INSERT ON reports FOR EACH ROW WHEN (new.resolved_at IS NULL) EXECUTE FUNCTION notify_of_report();

CREATE TABLE reposts (
  account bigint NOT NULL,
  post_id bigint NOT NULL,
  wrapper bigint NOT NULL,
  private boolean DEFAULT false NOT NULL
);
ALTER TABLE reposts ADD CONSTRAINT reposts_pkey PRIMARY KEY (account, post_id);
CREATE INDEX reposts_of_post ON reposts USING btree (post_id, wrapper DESC) INCLUDE (account);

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

CREATE TABLE retired_usernames (
  key text NOT NULL,
  username text NOT NULL,
  account bigint NOT NULL,
  retired_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE retired_usernames ADD CONSTRAINT retired_usernames_pkey PRIMARY KEY (key);
CREATE INDEX retired_usernames_of_account ON retired_usernames USING btree (account);

CREATE TABLE rookery_migrations (
  migration_id integer NOT NULL,
  created_at timestamp with time zone DEFAULT now() NOT NULL,
  name text NOT NULL
);
ALTER TABLE rookery_migrations ADD CONSTRAINT rookery_migrations_pkey PRIMARY KEY (migration_id);

CREATE TABLE rules (
  id bigint DEFAULT global_id() NOT NULL,
  text text NOT NULL,
  hint text NOT NULL,
  "position" integer NOT NULL,
  deleted boolean DEFAULT false NOT NULL
);
ALTER TABLE rules ADD CONSTRAINT rules_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON rules DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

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
  lifted_at timestamp with time zone
);
ALTER TABLE sanctions ADD CONSTRAINT sanctions_pkey PRIMARY KEY (id);
CREATE INDEX sanctions_of_account ON sanctions USING btree (account, id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sanctions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');
CREATE TRIGGER sanction_changed AFTER INSERT OR DELETE OR UPDATE ON sanctions FOR EACH ROW EXECUTE FUNCTION sanction_changed();
CREATE TRIGGER sanction_imposed AFTER INSERT ON sanctions FOR EACH ROW WHEN (new.notify AND new.created_at > (now() - '7 days'::interval)) EXECUTE FUNCTION sanction_imposed();

CREATE TABLE scheduled_posts (
  id bigint GENERATED ALWAYS AS IDENTITY NOT NULL,
  account bigint NOT NULL,
  scheduled_at timestamp with time zone NOT NULL,
  draft jsonb NOT NULL,
  media bigint[] NOT NULL,
  request_key text NOT NULL,
  attempt_at timestamp with time zone,
  begun boolean DEFAULT false NOT NULL
);
ALTER TABLE scheduled_posts ADD CONSTRAINT scheduled_posts_account_fkey FOREIGN KEY (account) REFERENCES accounts(id) ON DELETE CASCADE;
ALTER TABLE scheduled_posts ADD CONSTRAINT scheduled_posts_account_request_key_key UNIQUE (account, request_key);
ALTER TABLE scheduled_posts ADD CONSTRAINT scheduled_posts_pkey PRIMARY KEY (id);
CREATE INDEX scheduled_posts_due ON scheduled_posts USING btree (attempt_at) WHERE attempt_at IS NOT NULL;
CREATE INDEX scheduled_posts_of_account ON scheduled_posts USING btree (account, id);
CREATE INDEX scheduled_posts_refused ON scheduled_posts USING btree (scheduled_at) WHERE attempt_at IS NULL;

CREATE TABLE search_letters (
  done_to bigint NOT NULL
);

CREATE TABLE search_progress (
  posts_to bigint NOT NULL,
  changes_from xid8 NOT NULL
);

CREATE TABLE search_reindex (
  subject text NOT NULL,
  above bigint NOT NULL,
  below bigint NOT NULL
);
ALTER TABLE search_reindex ADD CONSTRAINT search_reindex_pkey PRIMARY KEY (subject);

CREATE TABLE server_options (
  name text NOT NULL,
  value jsonb NOT NULL
);
ALTER TABLE server_options ADD CONSTRAINT server_options_pkey PRIMARY KEY (name);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON server_options DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('name');

CREATE TABLE server_secrets (
  id bigint DEFAULT global_id() NOT NULL,
  name text NOT NULL,
  value text NOT NULL
);
ALTER TABLE server_secrets ADD CONSTRAINT server_secrets_pkey PRIMARY KEY (id);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON server_secrets DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('id');

CREATE TABLE setup_links (
  key_hash text NOT NULL,
  expires_at timestamp with time zone NOT NULL,
  reserved_until timestamp with time zone
);
ALTER TABLE setup_links ADD CONSTRAINT setup_links_pkey PRIMARY KEY (key_hash);

CREATE TABLE sign_up_decisions (
  account bigint NOT NULL,
  approved boolean NOT NULL
);
ALTER TABLE sign_up_decisions ADD CONSTRAINT sign_up_decisions_pkey PRIMARY KEY (account);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sign_up_decisions DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');
CREATE TRIGGER decided AFTER INSERT OR UPDATE ON sign_up_decisions FOR EACH ROW EXECUTE FUNCTION sign_up_decided();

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
  created_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE sign_ups ADD CONSTRAINT sign_ups_pkey PRIMARY KEY (account);
CREATE INDEX sign_ups_pending ON sign_ups USING btree (account) WHERE pending;
CREATE INDEX sign_ups_with_ip ON sign_ups USING btree (created_at) WHERE ip IS NOT NULL;
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sign_ups DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('account');
CREATE TRIGGER applied AFTER INSERT OR UPDATE ON sign_ups FOR EACH ROW WHEN (new.confirmed AND NOT new.approved) EXECUTE FUNCTION sign_up_applied();
CREATE TRIGGER completed AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION sign_up_completed();
CREATE TRIGGER notify_of_late_sign_up AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION notify_of_sign_up();
CREATE TRIGGER notify_of_sign_up AFTER INSERT ON sign_ups FOR EACH ROW WHEN (NOT new.pending) EXECUTE FUNCTION notify_of_sign_up();

CREATE TABLE split_tags (
  tag text NOT NULL,
  former text NOT NULL,
  done_to bigint DEFAULT 0
);
ALTER TABLE split_tags ADD CONSTRAINT split_tags_pkey PRIMARY KEY (tag);
CREATE INDEX split_tags_of_former ON split_tags USING btree (former);
CREATE INDEX split_tags_unfinished ON split_tags USING btree (tag) WHERE done_to IS NOT NULL;

CREATE TABLE sso_provider (
  single boolean DEFAULT true NOT NULL,
  name text NOT NULL,
  issuer text NOT NULL,
  client_id text NOT NULL,
  client_secret text NOT NULL,
  admits_everybody boolean NOT NULL
);
ALTER TABLE sso_provider ADD CONSTRAINT sso_provider_pkey PRIMARY KEY (single);
ALTER TABLE sso_provider ADD CONSTRAINT sso_provider_single_check CHECK (single);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON sso_provider DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('single');

CREATE TABLE tags (
  tag text COLLATE "C" NOT NULL,
  posts bigint NOT NULL,
  spelling text,
  spelled_in bigint
) WITH (fillfactor=80);
ALTER TABLE tags ADD CONSTRAINT tags_pkey PRIMARY KEY (tag);
CREATE INDEX tags_posts ON tags USING btree (posts DESC);
CREATE TRIGGER tag_counted AFTER INSERT ON tags FOR EACH ROW WHEN (new.tag ~ '[\u00df-\u024f\u0370-\u03ff\u0451\u0591-\u05c7\u0610-\u065f\u0670\u1e00-\u1fff]'::text AND new.tag <> tag_key(new.tag)) EXECUTE FUNCTION tag_counted();

CREATE TABLE trend_progress (
  computed_at timestamp with time zone NOT NULL
);

CREATE TABLE trend_reviews (
  kind text NOT NULL,
  key text NOT NULL,
  approved boolean NOT NULL
);
ALTER TABLE trend_reviews ADD CONSTRAINT trend_reviews_pkey PRIMARY KEY (kind, key);
CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR DELETE OR UPDATE ON trend_reviews DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed('kind', 'key');

CREATE TABLE trending_links (
  link bigint NOT NULL,
  host text NOT NULL,
  score double precision NOT NULL
);
ALTER TABLE trending_links ADD CONSTRAINT trending_links_pkey PRIMARY KEY (link);

CREATE TABLE trending_posts (
  post_id bigint NOT NULL,
  author bigint NOT NULL,
  score double precision NOT NULL
);
ALTER TABLE trending_posts ADD CONSTRAINT trending_posts_pkey PRIMARY KEY (post_id);

CREATE TABLE trending_tags (
  tag text NOT NULL,
  score double precision NOT NULL,
  accounts integer NOT NULL
);
ALTER TABLE trending_tags ADD CONSTRAINT trending_tags_pkey PRIMARY KEY (tag);

CREATE TABLE username_attempts (
  account bigint NOT NULL,
  started_at timestamp with time zone DEFAULT now() NOT NULL
);
ALTER TABLE username_attempts ADD CONSTRAINT username_attempts_pkey PRIMARY KEY (account);
CREATE INDEX username_attempts_age ON username_attempts USING btree (started_at);

CREATE TABLE username_claims (
  key text NOT NULL,
  home smallint NOT NULL,
  account bigint NOT NULL,
  state smallint DEFAULT 0 NOT NULL,
  expires_at timestamp with time zone NOT NULL
);
ALTER TABLE username_claims ADD CONSTRAINT username_claims_pkey PRIMARY KEY (key);

CREATE TABLE write_keys (
  account bigint NOT NULL,
  key text NOT NULL,
  post_id bigint NOT NULL
);
ALTER TABLE write_keys ADD CONSTRAINT write_keys_pkey PRIMARY KEY (account, key);
CREATE INDEX write_keys_age ON write_keys USING btree (post_id);

CREATE SEQUENCE global_ids AS bigint INCREMENT 1 MINVALUE 1 MAXVALUE 9223372036854775807;

CREATE SEQUENCE gossip_versions AS bigint INCREMENT 1 MINVALUE 1 MAXVALUE 9223372036854775807;

CREATE FUNCTION account_enabled()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     UPDATE sanctions SET lifted_at = now()
     WHERE account = NEW.id AND kind = 'suspend' AND lifted_at IS NULL AND coalesce(ends_at > clock_timestamp(), true);
     RETURN NULL;
   END $function$;

CREATE FUNCTION account_record_erased()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     DELETE FROM appeals WHERE sanction IN (SELECT id FROM sanctions WHERE account = OLD.id);
     DELETE FROM sanctions WHERE account = OLD.id;
     DELETE FROM account_roles WHERE account = OLD.id;
     RETURN NULL;
   END $function$;

CREATE FUNCTION appeal_decided()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     PERFORM mail_sanction(NEW.sanction);
     RETURN NULL;
   END $function$;

CREATE FUNCTION attribution_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM attributions WHERE account = OLD.id;
  INSERT INTO attributions SELECT NEW.id, to_jsonb(NEW.attribution_domains) WHERE NEW.attribution_domains <> '{}';
  RETURN NULL;
END $function$;

CREATE FUNCTION card_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  card jsonb := CASE WHEN NEW.deleted_at IS NULL THEN NEW.parts -> 'card' END;
  dropped bigint := substring(OLD.parts -> 'card' #>> '{picture,key}' FROM '/([0-9]+)-')::bigint;
  added bigint := substring(card #>> '{picture,key}' FROM '/([0-9]+)-')::bigint;
BEGIN
  PERFORM FROM media WHERE id IN (dropped, added) ORDER BY id FOR UPDATE;
  DELETE FROM card_pictures WHERE picture = dropped AND post_id = NEW.id;
  INSERT INTO card_pictures SELECT added, NEW.id WHERE added IS NOT NULL ON CONFLICT DO NOTHING;
  UPDATE media SET expires_at = NULL WHERE id = added AND state = 1 AND expires_at IS NOT NULL;
  UPDATE media SET expires_at = now() + interval '2 days'
  WHERE id = dropped AND expires_at IS NULL AND NOT EXISTS (SELECT FROM card_pictures WHERE picture = dropped);
  DELETE FROM post_links WHERE post_id = NEW.id;
  INSERT INTO post_links SELECT NEW.id, NEW.author, link_id(card ->> 'url'), rtrim(host, '.')
  FROM substring(card ->> 'url' FROM '://([^/:]+)') AS host WHERE host IS NOT NULL AND NEW.visibility = 0;
  RETURN NULL;
END $function$;

CREATE FUNCTION end_push_subscription()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM push_subscriptions WHERE token_hash = NEW.token_hash;
  RETURN NULL;
END $function$;

CREATE FUNCTION engagement_liked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (SELECT account, post_id, 1 FROM new_rows) AS e (account, post_id, kind) WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22 AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
    RETURN NULL;
  END $function$;

CREATE FUNCTION engagement_liked_elsewhere()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (SELECT NEW.account, NEW.post_id, CASE WHEN NEW.active THEN 1 ELSE -1 END
      WHERE is_remote(NEW.account) AND NEW.active <> coalesce(OLD.active, false)) AS e (account, post_id, kind) WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22 AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
    RETURN NULL;
  END $function$;

CREATE FUNCTION engagement_posted()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (SELECT NEW.author, coalesce(NEW.repost_of, NEW.reply_to),
        CASE WHEN NEW.repost_of IS NULL THEN 3 ELSE 2 END * CASE WHEN NEW.deleted_at IS NULL THEN 1 ELSE -1 END
      WHERE NEW.id >= ((date_part('epoch', now()) * 1000)::bigint - 1735862400000) << 22 OR NEW.deleted_at IS NOT NULL) AS e (account, post_id, kind) WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22 AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
    RETURN NULL;
  END $function$;

CREATE FUNCTION engagement_unliked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    INSERT INTO engagements (account, post_id, kind)
    SELECT * FROM (SELECT OLD.account, OLD.post_id, -1) AS e (account, post_id, kind) WHERE e.post_id >= ((date_part('epoch', now()) * 1000)::bigint - 1736899200000) << 22 AND (e.kind < 0 OR NOT EXISTS (SELECT FROM server_options WHERE name = 'for_you' AND value = 'false'));
    RETURN NULL;
  END $function$;

CREATE FUNCTION global_id()
 RETURNS bigint
 LANGUAGE sql
AS $function$
   SELECT ((floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint - 1735689600000) << 22)
     | (own_datacenter()::bigint << 16) | (nextval('global_ids') & 65535) $function$;

CREATE FUNCTION gossip_account(a accounts)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('id', (a).id::text, 'version', (a).gossip_version, 'username', (a).username,
    'displayName', (a).display_name, 'note', (a).note, 'locked', (a).locked, 'bot', (a).bot, 'discoverable', (a).discoverable,
    'fields', (a).fields, 'avatar', (a).avatar, 'header', (a).header, 'suspended', (a).disabled_at IS NOT NULL, 'gone', false)
    || CASE WHEN (a).indexable AND NOT (a).hide_collections AND (a).show_media AND (a).show_media_replies AND (a).show_featured
      AND (a).avatar_description = '' AND (a).header_description = '' THEN '{}' ELSE jsonb_build_object('settings', jsonb_build_object(
      'indexable', (a).indexable, 'hideCollections', (a).hide_collections, 'showMedia', (a).show_media,
      'showMediaReplies', (a).show_media_replies, 'showFeatured', (a).show_featured,
      'avatarDescription', (a).avatar_description, 'headerDescription', (a).header_description)) END
$function$;

CREATE FUNCTION gossip_account_counts(r account_counts)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('id', (r).account::text, 'version', (r).version, 'followers', (r).followers,
    'following', (r).following, 'statuses', (r).statuses, 'lastStatusAt', (r).last_status_at)
$function$;

CREATE FUNCTION gossip_answer(r remote_follows)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('follower', (r).follower::text, 'followee', (r).followee::text, 'version', (r).answer_version,
    'verdict', (r).verdict)
$function$;

CREATE FUNCTION gossip_answered(f bigint, e bigint, said smallint)
 RETURNS void
 LANGUAGE sql
AS $function$
  WITH changed AS (
    UPDATE remote_follows r SET answer_version = r.version, verdict = said
    WHERE follower = f AND followee = e AND active AND (answer_version, verdict) < (r.version, said) RETURNING r
  )
  SELECT gossip_put(home_of(f), 6::smallint, e, gossip_answer(r)) FROM changed
$function$;

CREATE FUNCTION gossip_asked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF is_remote(NEW.target) AND NOT is_remote(NEW.account) THEN
    PERFORM gossip_follow_changed(NEW.account, NEW.target, true, true);
  END IF;
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_author_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO gossip_marks (kind, key) SELECT 1, n.account FROM new_rows n JOIN old_rows o ON o.account = n.account
     WHERE NOT is_remote(n.account) AND (n.followers + n.followers_elsewhere, n.statuses) <>
       (o.followers + o.followers_elsewhere, o.statuses) ORDER BY 2 ON CONFLICT DO NOTHING;
     RETURN NULL;
   END $function$;

CREATE FUNCTION gossip_block(r remote_blocks)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('account', (r).account::text, 'target', (r).target::text, 'version', (r).version, 'active', (r).active)
$function$;

CREATE FUNCTION gossip_blocked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  b blocks := CASE WHEN TG_OP = 'DELETE' THEN OLD ELSE NEW END;
BEGIN
  IF is_remote(b.account) OR NOT is_remote(b.target) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN
    PERFORM gossip_answered(b.target, b.account, 3::smallint);
    IF EXISTS (SELECT FROM remote_follows WHERE follower = b.account AND followee = b.target AND active) THEN
      PERFORM gossip_follow_changed(b.account, b.target, false, false);
    END IF;
  END IF;
  WITH changed AS (
    INSERT INTO remote_blocks AS r (account, target, version, active)
    VALUES (b.account, b.target, nextval('gossip_versions'), TG_OP = 'INSERT')
    ON CONFLICT (account, target) DO UPDATE SET version = excluded.version, active = excluded.active RETURNING r
  )
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT home_of(b.target), 7, b.account, gossip_block(r) FROM changed WHERE home_of(b.target) IS NOT NULL;
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_counts(r post_counts_elsewhere)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('post', (r).post_id::text, 'version', (r).version, 'likes', (r).likes, 'reposts', (r).reposts,
    'replies', (r).replies)
$function$;

CREATE FUNCTION gossip_counts_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO gossip_marks (kind, key) SELECT 0, n.post_id FROM new_rows n JOIN old_rows o ON o.post_id = n.post_id
     WHERE (n.likes, n.reposts, n.replies) <> (o.likes, o.reposts, o.replies) ORDER BY 2 ON CONFLICT DO NOTHING;
     RETURN NULL;
   END $function$;

CREATE FUNCTION gossip_counts_made()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO gossip_marks (kind, key) SELECT 0, post_id FROM new_rows WHERE (likes, reposts, replies) <> (0, 0, 0)
     ORDER BY post_id ON CONFLICT DO NOTHING;
     RETURN NULL;
   END $function$;

CREATE FUNCTION gossip_decide(f bigint, e bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  said smallint;
BEGIN
  IF NOT EXISTS (SELECT FROM remote_follows WHERE follower = f AND followee = e AND active AND answer_version < version) THEN
    RETURN;
  END IF;
  SELECT CASE
    WHEN a.disabled_at IS NOT NULL OR EXISTS (SELECT FROM blocks WHERE account = e AND target = f) THEN 3
    WHEN a.locked OR EXISTS (SELECT FROM restrictions WHERE account = f AND limited) THEN 1 ELSE 2 END INTO said
  FROM accounts a WHERE a.id = e;
  PERFORM gossip_answered(f, e, coalesce(said, 3)::smallint);
END $function$;

CREATE FUNCTION gossip_destinations(visibility smallint, mentions jsonb)
 RETURNS SETOF smallint
 LANGUAGE sql
 STABLE
AS $function$
  SELECT -1::smallint WHERE visibility < 3
  UNION ALL
  SELECT DISTINCT home_of((m->>'id')::bigint) FROM jsonb_array_elements(mentions) m
  WHERE visibility = 3 AND is_remote((m->>'id')::bigint) AND home_of((m->>'id')::bigint) IS NOT NULL
$function$;

CREATE FUNCTION gossip_edge_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  before boolean := TG_OP <> 'INSERT' AND OLD.active;
  after boolean := TG_OP <> 'DELETE' AND NEW.active;
  f bigint := CASE WHEN TG_OP = 'DELETE' THEN OLD.follower ELSE NEW.follower END;
  e bigint := CASE WHEN TG_OP = 'DELETE' THEN OLD.followee ELSE NEW.followee END;
BEGIN
  IF before = after OR is_remote(f) = is_remote(e) THEN RETURN NULL; END IF;
  IF is_remote(e) THEN PERFORM gossip_follow_changed(f, e, after, false);
  ELSE PERFORM gossip_answered(f, e, CASE WHEN after THEN 2 ELSE 3 END::smallint);
  END IF;
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_enable(names text[], me smallint, machines smallint[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  known gossip_datacenters;
BEGIN
  LOCK TABLE gossip_datacenters IN SHARE ROW EXCLUSIVE MODE;
  IF cardinality(machines) <> 1024 THEN RAISE EXCEPTION 'there are 1024 machines, not %', cardinality(machines); END IF;
  FOR known IN SELECT * FROM gossip_datacenters LOOP
    IF known.name IS DISTINCT FROM names[known.number + 1] OR known.own <> (known.number = me) THEN
      RAISE EXCEPTION 'this database knows datacenter % as %', known.number, known.name;
    END IF;
  END LOOP;
  IF (SELECT count(*) FROM gossip_datacenters WHERE homes = machines) = cardinality(names) THEN RETURN; END IF;
  INSERT INTO gossip_datacenters (number, name, own, homes)
  SELECT i - 1, names[i], i - 1 = me, machines FROM generate_subscripts(names, 1) i
  ON CONFLICT (number) DO UPDATE SET homes = excluded.homes;
  EXECUTE format('CREATE OR REPLACE FUNCTION home_of(id bigint) RETURNS smallint LANGUAGE sql IMMUTABLE AS %L',
    format('SELECT nullif((%L::smallint[])[((id >> 12) & 1023) + 1], -1)', machines));
  EXECUTE format('CREATE OR REPLACE FUNCTION is_remote(id bigint) RETURNS boolean LANGUAGE sql IMMUTABLE AS %L',
    format('SELECT (%L::boolean[])[((id >> 12) & 1023) + 1]', ARRAY(SELECT m <> me FROM unnest(machines) WITH ORDINALITY u (m, o) ORDER BY o)));
  IF EXISTS (SELECT FROM pg_trigger WHERE tgname = 'gossip_posted') THEN RETURN; END IF;
  EXECUTE 'CREATE TRIGGER gossip_posted AFTER INSERT ON posts REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_posted()';
  EXECUTE 'CREATE TRIGGER gossip_post_changed AFTER UPDATE ON posts REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_post_changed()';
  EXECUTE 'CREATE TRIGGER gossip_edge_changed AFTER INSERT OR DELETE OR UPDATE OF active ON follows FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_edge_changed()';
  EXECUTE 'CREATE TRIGGER gossip_asked AFTER INSERT ON follow_requests FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_asked()';
  EXECUTE 'CREATE CONSTRAINT TRIGGER gossip_unasked AFTER DELETE ON follow_requests DEFERRABLE INITIALLY DEFERRED
     FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_unasked()';
  EXECUTE 'CREATE TRIGGER gossip_blocked AFTER INSERT OR DELETE ON blocks FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_blocked()';
  EXECUTE 'CREATE TRIGGER gossip_liked AFTER INSERT ON likes REFERENCING NEW TABLE AS rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_liked()';
  EXECUTE 'CREATE TRIGGER gossip_unliked AFTER DELETE ON likes REFERENCING OLD TABLE AS rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_liked()';
  EXECUTE 'CREATE TRIGGER gossip_counts_made AFTER INSERT ON post_counts REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_counts_made()';
  EXECUTE 'CREATE TRIGGER gossip_counts_changed AFTER UPDATE ON post_counts REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_counts_changed()';
  EXECUTE 'CREATE TRIGGER gossip_author_changed AFTER UPDATE ON authors REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_author_changed()';
  EXECUTE 'CREATE TRIGGER gossip_reader_changed AFTER UPDATE ON readers REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_reader_changed()';
  EXECUTE 'CREATE TRIGGER gossip_profile_version BEFORE INSERT OR UPDATE OF username, display_name, note, locked, bot, discoverable, fields, avatar, header, disabled_at ON accounts FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_profile_version()';
  EXECUTE 'CREATE TRIGGER gossip_profile AFTER INSERT OR UPDATE OF username, display_name, note, locked, bot, discoverable, fields, avatar, header, disabled_at ON accounts FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_profile()';
  EXECUTE 'CREATE TRIGGER gossip_profile_gone AFTER DELETE ON accounts FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_profile_gone()';
END $function$;

CREATE FUNCTION gossip_far_edge(f bigint, e bigint, visible boolean)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO follows AS x (follower, followee, follower_no, followee_no, follower_shard, active)
  SELECT f, e, a.no, b.no, 0, visible FROM accounts a, accounts b WHERE a.id = f AND b.id = e
  ON CONFLICT (follower, followee) DO UPDATE SET active = visible, version = x.version + 1, id = excluded.id, created_at = now();
  UPDATE authors SET followers_elsewhere = followers_elsewhere + CASE WHEN visible THEN 1 ELSE -1 END WHERE account = e;
  INSERT INTO gossip_marks (kind, key) VALUES (1, e) ON CONFLICT DO NOTHING;
END $function$;

CREATE FUNCTION gossip_follow(r remote_follows)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('follower', (r).follower::text, 'followee', (r).followee::text, 'version', (r).version,
    'active', (r).active, 'asked', (r).asked)
$function$;

CREATE FUNCTION gossip_follow_changed(f bigint, e bigint, wanted boolean, as_request boolean)
 RETURNS void
 LANGUAGE sql
AS $function$
  WITH changed AS (
    INSERT INTO remote_follows AS r (follower, followee, version, active, asked) VALUES (f, e, 1, wanted, as_request)
    ON CONFLICT (follower, followee) DO UPDATE SET version = r.version + 1, active = excluded.active, asked = excluded.asked
      WHERE r.active OR excluded.active
    RETURNING r
  )
  SELECT gossip_put(home_of(e), 5::smallint, f, gossip_follow(r)) FROM changed
$function$;

CREATE FUNCTION gossip_gone(id bigint, version bigint)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('id', id::text, 'version', version, 'username', '', 'displayName', '', 'note', '',
    'locked', false, 'bot', false, 'discoverable', false, 'fields', '[]'::jsonb, 'avatar', NULL, 'header', NULL, 'suspended', true, 'gone', true)
$function$;

CREATE FUNCTION gossip_like(r remote_likes)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('account', (r).account::text, 'post', (r).post_id::text, 'version', (r).version, 'active', (r).active)
$function$;

CREATE FUNCTION gossip_liked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  WITH changed AS (
    INSERT INTO remote_likes AS r (account, post_id, version, active)
    SELECT account, post_id, nextval('gossip_versions'), TG_OP = 'INSERT' FROM rows
    WHERE is_remote(post_id) AND NOT is_remote(account) ORDER BY account, post_id
    ON CONFLICT (account, post_id) DO UPDATE SET version = excluded.version, active = excluded.active RETURNING r
  )
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT home_of((r).post_id), 8, (r).account, gossip_like(r) FROM changed WHERE home_of((r).post_id) IS NOT NULL;
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_own_edge(f bigint, e bigint, visible boolean)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  step integer := CASE WHEN visible THEN 1 ELSE -1 END;
  edge follows; set_version bigint; place bigint;
BEGIN
  INSERT INTO follows AS x (follower, followee, follower_no, followee_no, follower_shard, active, reblogs, notify, languages)
  SELECT f, e, a.no, b.no, a.shard, visible, coalesce(q.reblogs, true), coalesce(q.notify, false), q.languages
  FROM accounts a JOIN accounts b ON b.id = e LEFT JOIN follow_requests q ON q.account = f AND q.target = e WHERE a.id = f
  ON CONFLICT (follower, followee) DO UPDATE SET active = visible, version = x.version + 1, id = excluded.id, created_at = now()
  RETURNING x.* INTO edge;
  UPDATE readers SET follow_version = follow_version + 1, following = following + step WHERE account = f
  RETURNING follow_version INTO set_version;
  UPDATE authors SET edge_sequence = edge_sequence + 1, followers = followers + step WHERE account = e
  RETURNING edge_sequence INTO place;
  INSERT INTO gossip_marks (kind, key) VALUES (2, f) ON CONFLICT DO NOTHING;
  INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (f, 3, jsonb_build_object(
    'follower', f::text, 'followerNo', edge.follower_no, 'followerShard', edge.follower_shard, 'followee', e::text,
    'followeeNo', edge.followee_no, 'active', visible, 'version', edge.version, 'sequence', place,
    'followVersion', set_version), clock_timestamp());
  PERFORM gossip_tell_window(f, e, false);
END $function$;

CREATE FUNCTION gossip_poll(q polls)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('id', (q).post_id::text, 'author', (q).author::text, 'version', (q).version, 'options', (q).options,
    'multiple', (q).multiple, 'hideTotals', (q).hide_totals, 'expiresAt', millis_of((q).expires_at), 'ballot', (q).ballot,
    'votes', (q).votes, 'voters', (q).voters)
$function$;

CREATE FUNCTION gossip_poll_version()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF TG_OP = 'INSERT' OR (NEW.ballot, NEW.options, NEW.multiple, NEW.hide_totals, NEW.expires_at) IS DISTINCT FROM
    (OLD.ballot, OLD.options, OLD.multiple, OLD.hide_totals, OLD.expires_at) THEN
    NEW.version := nextval('gossip_versions');
  END IF;
  RETURN NEW;
END $function$;

CREATE FUNCTION gossip_polled()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF is_remote(NEW.post_id) OR NOT EXISTS (SELECT FROM gossip_datacenters WHERE NOT own) THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' OR NEW.version <> OLD.version THEN
    INSERT INTO gossip_outbox (destination, kind, key, payload)
    SELECT d, 11, NEW.post_id, gossip_poll(NEW) FROM posts p CROSS JOIN LATERAL gossip_destinations(p.visibility, p.mentions) d WHERE p.id = NEW.post_id;
  ELSIF (NEW.votes, NEW.voters) <> (OLD.votes, OLD.voters) THEN
    INSERT INTO gossip_marks (kind, key) VALUES (3, NEW.post_id) ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_post(id bigint, author bigint, version integer, visibility smallint, sensitive boolean, reply_to bigint, reply_to_author bigint, repost_of bigint, conversation bigint, edited_at timestamp with time zone, mentions jsonb, tags jsonb, pictures boolean)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('id', id::text, 'author', author::text, 'version', version, 'visibility', visibility,
    'sensitive', sensitive, 'replyTo', reply_to::text, 'replyToAuthor', reply_to_author::text, 'repostOf', repost_of::text,
    'conversation', conversation::text, 'editedAt', coalesce(millis_of(edited_at), 0),
    'mentions', coalesce(jsonb_path_query_array(mentions, '$[*].id'), '[]'), 'tags', coalesce(tags, '[]'), 'pictures', pictures)
$function$;

CREATE FUNCTION gossip_post_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT d, 3, n.id, gossip_post(n.id, n.author, n.version, n.visibility, n.sensitive, n.reply_to, n.reply_to_author,
    n.repost_of, n.conversation, n.edited_at, n.mentions, (SELECT jsonb_agg(t.tag ORDER BY t.tag) FROM post_tags t WHERE t.post_id = n.id AND t.visibility < 3), n.media IS NOT NULL)
  FROM new_rows n JOIN old_rows o ON o.id = n.id
  CROSS JOIN LATERAL (
    SELECT gossip_destinations(n.visibility, n.mentions) UNION SELECT gossip_destinations(o.visibility, o.mentions)
  ) x (d)
  WHERE n.version <> o.version AND n.deleted_at IS NULL AND NOT is_remote(n.author)
  UNION ALL
  SELECT -1, 4, n.id, gossip_tombstone(n.id, n.author, n.deleted_at) FROM new_rows n JOIN old_rows o ON o.id = n.id
  WHERE n.deleted_at IS NOT NULL AND o.deleted_at IS NULL AND NOT is_remote(n.author);
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_posted()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT d, 3, n.id, gossip_post(n.id, n.author, n.version, n.visibility, n.sensitive, n.reply_to, n.reply_to_author,
    n.repost_of, n.conversation, n.edited_at, n.mentions, (SELECT jsonb_agg(t.tag ORDER BY t.tag) FROM post_tags t WHERE t.post_id = n.id AND t.visibility < 3), n.media IS NOT NULL)
  FROM new_rows n CROSS JOIN LATERAL gossip_destinations(n.visibility, n.mentions) d
  WHERE NOT is_remote(n.author) ORDER BY n.id;
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_profile()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT NEW.remote THEN PERFORM gossip_put(-1::smallint, 1::smallint, NEW.id, gossip_account(NEW)); END IF;
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_profile_gone()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  v bigint := nextval('gossip_versions');
BEGIN
  IF OLD.remote THEN RETURN NULL; END IF;
  INSERT INTO accounts_gone (id, version) VALUES (OLD.id, v);
  PERFORM gossip_put(-1::smallint, 1::smallint, OLD.id, gossip_gone(OLD.id, v));
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_profile_version()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT NEW.remote THEN NEW.gossip_version := nextval('gossip_versions'); END IF;
  RETURN NEW;
END $function$;

CREATE FUNCTION gossip_put(destination smallint, kind smallint, key bigint, payload jsonb)
 RETURNS void
 LANGUAGE sql
AS $function$
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT gossip_put.destination, gossip_put.kind, gossip_put.key, gossip_put.payload
  WHERE gossip_put.destination IS NOT NULL
$function$;

CREATE FUNCTION gossip_reader_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO gossip_marks (kind, key) SELECT 2, n.account FROM new_rows n JOIN old_rows o ON o.account = n.account
     WHERE n.following <> o.following ORDER BY 2 ON CONFLICT DO NOTHING;
     RETURN NULL;
   END $function$;

CREATE FUNCTION gossip_settle(f bigint, e bigint)
 RETURNS integer
 LANGUAGE plpgsql
AS $function$
DECLARE
  r remote_follows; v smallint; done integer := 0; visible boolean; pending boolean;
  stood boolean := EXISTS (SELECT FROM follows WHERE follower = f AND followee = e AND active);
  waited boolean := EXISTS (SELECT FROM follow_requests WHERE account = f AND target = e);
  blocked boolean := EXISTS (SELECT FROM blocks WHERE (account = f AND target = e) OR (account = e AND target = f));
BEGIN
  IF is_remote(f) THEN PERFORM gossip_decide(f, e); END IF;
  SELECT * INTO r FROM remote_follows WHERE follower = f AND followee = e;
  IF NOT FOUND THEN RETURN 0; END IF;
  v := gossip_verdict(r);
  visible := r.active AND NOT blocked AND (v = 2 OR (v = 0 AND NOT r.asked AND NOT is_remote(f)));
  pending := r.active AND NOT blocked AND NOT visible AND v < 3 AND (v = 1 OR r.asked);
  IF visible <> stood THEN
    IF is_remote(f) THEN PERFORM gossip_far_edge(f, e, visible); ELSE PERFORM gossip_own_edge(f, e, visible); END IF;
    done := done + CASE WHEN visible THEN 1 ELSE 2 END;
  END IF;
  IF pending AND NOT waited THEN
    INSERT INTO follow_requests (account, target, account_no, target_no, reblogs, notify, languages)
    SELECT f, e, a.no, b.no, coalesce(x.reblogs, true), coalesce(x.notify, false), x.languages
    FROM accounts a JOIN accounts b ON b.id = e LEFT JOIN follows x ON x.follower = f AND x.followee = e WHERE a.id = f;
    done := done + 4;
  ELSIF waited AND NOT pending THEN
    DELETE FROM follow_requests WHERE account = f AND target = e;
    done := done + 8;
  END IF;
  RETURN done;
END $function$;

CREATE FUNCTION gossip_settle_block(who bigint, whom bigint)
 RETURNS boolean
 LANGUAGE plpgsql
AS $function$
DECLARE
  wanted boolean := (SELECT active FROM remote_blocks WHERE account = who AND target = whom);
BEGIN
  IF wanted THEN
    INSERT INTO blocks (account, target, account_no, target_no)
    SELECT who, whom, a.no, b.no FROM accounts a, accounts b WHERE a.id = who AND b.id = whom ON CONFLICT DO NOTHING;
  ELSE DELETE FROM blocks WHERE account = who AND target = whom;
  END IF;
  IF NOT FOUND THEN RETURN false; END IF;
  PERFORM gossip_tell_window(whom, who, true);
  RETURN true;
END $function$;

CREATE FUNCTION gossip_tell_window(who bigint, whom bigint, raise_version boolean)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF is_remote(who) THEN RETURN; END IF;
  IF raise_version THEN UPDATE readers SET follow_version = follow_version + 1 WHERE account = who; END IF;
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT who, 6, jsonb_build_object('windows', jsonb_build_array(jsonb_build_object(
    'reader', a.id::text, 'readerNo', a.no, 'readerShard', a.shard, 'followVersion', r.follow_version,
    'other', o.id::text, 'otherNo', o.no,
    'following', EXISTS (SELECT FROM follows f WHERE f.follower = a.id AND f.followee = o.id AND f.active),
    'hidden', k.blocked OR m.account IS NOT NULL,
    'hiddenMillis', CASE WHEN NOT k.blocked THEN extract(epoch FROM m.expires_at - clock_timestamp()) * 1000 END))),
    clock_timestamp()
  FROM accounts a JOIN readers r ON r.account = a.id JOIN accounts o ON o.id = whom
  LEFT JOIN mutes m ON m.account = a.id AND m.target = o.id AND (m.expires_at IS NULL OR m.expires_at > now())
  CROSS JOIN LATERAL (SELECT EXISTS (
    SELECT FROM blocks b WHERE (b.account = a.id AND b.target = o.id) OR (b.account = o.id AND b.target = a.id)) AS blocked) k
  WHERE a.id = who;
END $function$;

CREATE FUNCTION gossip_tombstone(id bigint, author bigint, deleted_at timestamp with time zone)
 RETURNS jsonb
 LANGUAGE sql
 STABLE
AS $function$
  SELECT jsonb_build_object('id', id::text, 'author', author::text, 'deletedAt', millis_of(deleted_at))
$function$;

CREATE FUNCTION gossip_unasked()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF is_remote(OLD.target) = is_remote(OLD.account)
    OR EXISTS (SELECT FROM follows WHERE follower = OLD.account AND followee = OLD.target AND active) THEN
    RETURN NULL;
  END IF;
  IF is_remote(OLD.account) THEN PERFORM gossip_answered(OLD.account, OLD.target, 3::smallint);
  ELSE PERFORM gossip_follow_changed(OLD.account, OLD.target, false, false);
  END IF;
  RETURN NULL;
END $function$;

CREATE FUNCTION gossip_verdict(r remote_follows)
 RETURNS smallint
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT CASE WHEN (r).answer_version = (r).version THEN (r).verdict ELSE 0 END::smallint
$function$;

CREATE FUNCTION has_second_factor(who bigint)
 RETURNS boolean
 LANGUAGE sql
 STABLE
AS $function$
   SELECT EXISTS (SELECT FROM login_methods WHERE account = who AND kind IN ('totp', 'passkey')) $function$;

CREATE FUNCTION hears(hearer bigint, other bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  RETURN hearer <> other AND NOT is_remote(hearer) AND EXISTS (SELECT FROM authors WHERE account = other AND NOT disabled)
    AND NOT EXISTS (SELECT FROM blocks WHERE (account, target) IN ((hearer, other), (other, hearer)))
    AND NOT EXISTS (SELECT FROM mutes m WHERE m.account = hearer AND m.target = other AND m.notifications
      AND (m.expires_at IS NULL OR m.expires_at > now()));
END $function$;

CREATE FUNCTION home_of(id bigint)
 RETURNS smallint
 LANGUAGE sql
 IMMUTABLE
AS $function$SELECT 0::smallint$function$;

CREATE FUNCTION is_own_report(id bigint)
 RETURNS boolean
 LANGUAGE sql
 STABLE
AS $function$SELECT CASE WHEN id >> 38 = 0 THEN id >> 32 ELSE (id >> 16) & 63 END = own_datacenter()$function$;

CREATE FUNCTION is_remote(id bigint)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$SELECT false$function$;

CREATE FUNCTION keyword_added()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     IF NOT EXISTS (SELECT FROM keyword_rules) THEN PERFORM keyword_restart(); END IF;
     RETURN NEW;
   END $function$;

CREATE FUNCTION keyword_restart()
 RETURNS void
 LANGUAGE sql
AS $function$
   UPDATE keyword_progress SET arrived = pg_snapshot_xmax(pg_current_snapshot()), post_id = 0, at = now(),
     floor = (millis_of(now() - interval '1 minute') - 1735689600000) << 22 $function$;

CREATE FUNCTION limited_verdict(hearer bigint, other bigint)
 RETURNS smallint
 LANGUAGE plpgsql
 STABLE
AS $function$
BEGIN
  IF EXISTS (SELECT FROM follows WHERE follower = hearer AND followee = other AND active)
      OR EXISTS (SELECT FROM notification_requests WHERE account = hearer AND from_account = other AND accepted) THEN
    RETURN 0;
  END IF;
  RETURN coalesce((SELECT limited_accounts FROM notification_policies WHERE account = hearer), 1);
END $function$;

CREATE FUNCTION link_id(url text)
 RETURNS bigint
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT ('x' || substr(encode(sha256(convert_to(url, 'UTF8')), 'hex'), 1, 15))::bit(60)::bigint $function$;

CREATE FUNCTION link_queued()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  INSERT INTO link_jobs (post_id, author, version) VALUES (NEW.id, NEW.author, NEW.version)
  ON CONFLICT (post_id) DO UPDATE SET version = NEW.version, attempts = 0, queued_at = now(), due_at = now();
  RETURN NULL;
END $function$;

CREATE FUNCTION mail_sanction(sanction bigint)
 RETURNS void
 LANGUAGE sql
AS $function$
   INSERT INTO mails (kind, login, language, about)
   SELECT 'sanction', a.username, coalesce(u.locale, a.default_language, 'en'), s.id
   FROM sanctions s JOIN accounts a ON a.id = s.account LEFT JOIN sign_ups u ON u.account = a.id
   WHERE s.id = sanction AND NOT a.remote AND a.email IS NOT NULL $function$;

CREATE FUNCTION millis_of(at timestamp with time zone)
 RETURNS bigint
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT floor(extract(epoch FROM at) * 1000)::bigint
$function$;

CREATE FUNCTION name_words(username text, display_name text)
 RETURNS tsvector
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
BEGIN
  IF username || display_name !~ '[^ -~]' THEN
    RETURN array_to_tsvector(array_remove(
      regexp_split_to_array(lower((username || ' ' || display_name) COLLATE pg_c_utf8), '[[:space:][:punct:]]+'), ''));
  END IF;
  RETURN array_to_tsvector(array(
    SELECT w FROM regexp_split_to_table(
      regexp_replace(lower(normalize(username || ' ' || display_name, NFKD) COLLATE pg_c_utf8), '[\u0300-\u036f]', '', 'g') || ' ' || replace(translate(replace(replace(replace(replace(regexp_replace(regexp_replace(lower(normalize(display_name, NFKD) COLLATE pg_c_utf8), '[\u0300-\u036f]', '', 'g'), '[\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u0640\u064b-\u065f\u0670]', '', 'g'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), 'ø', 'o'), '[[:space:][:punct:]]+'
    ) AS w WHERE w <> ''
    UNION
    SELECT CASE WHEN w ~ '^[a-z0-9]+$' THEN w ELSE '=' || w END
    FROM (SELECT left(normalize(replace(translate(replace(replace(replace(replace(regexp_replace(regexp_replace(lower(normalize(regexp_replace(display_name, '[\u00ad\u0640\u2060\ufe00-\ufe0f\U000e0100-\U000e01ef]', '', 'g'), NFKD) COLLATE pg_c_utf8), '[\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u0640\u064b-\u065f\u0670]', '', 'g'), '(?<![\u0400-\u052f])[\u0300-\u036f]|\u0300|(?<![гк])\u0301|(?<=е)\u0308', '', 'g'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), 'ø', 'o'), NFC), 200) AS name WHERE display_name ~ '[^ -~]' OFFSET 0) n, LATERAL (
      SELECT ''
      UNION ALL
      SELECT emoji[1] FROM regexp_matches(name, '[\U0001f1e6-\U0001f1ff]{2}|[\u00a9\u00ae\u2190-\u2bff\u3030\u303d\U0001f000-\U0001faff]', 'g') AS emoji
      UNION ALL
      SELECT part FROM regexp_split_to_table(name, '[[:space:][:punct:]\u200b-\u200f\u202a-\u202e\u2066-\u2069]|[\u00a9\u00ae\u2190-\u2bff\u3030\u303d\U0001f000-\U0001faff]') AS word, generate_series(1, length(word)) AS i,
        LATERAL (VALUES (substr(word, i, 64)), (substring(substr(word, i) FROM '^[a-z0-9]+'))) AS p (part)
      WHERE part IS NOT NULL AND (i = 1 OR substr(word, i - 1, 2) ~ '[\u0e00-\u0eff\u1000-\u109f\u1100-\u11ff\u1780-\u17ff\u3005-\u3007\u3040-\u30ff\u31f0-\u31ff\u3400-\u9fff\uac00-\ud7ff\uf900-\ufaff\U00020000-\U0003ffff]')
    ) AS parts (w)
  ));
END $function$;

CREATE FUNCTION needs_second_factor(who bigint)
 RETURNS boolean
 LANGUAGE sql
 STABLE
AS $function$
   SELECT EXISTS (SELECT FROM server_options WHERE name = 'staff_second_factor' AND value = 'true')
     AND EXISTS (SELECT FROM accounts WHERE id = who AND (admin OR role IS NOT NULL)) $function$;

CREATE FUNCTION notice_verdict(hearer bigint, other bigint, what smallint, private boolean)
 RETURNS smallint
 LANGUAGE plpgsql
 STABLE
AS $function$
DECLARE
  policy notification_policies;
  result smallint := 0;
  followed boolean;
BEGIN
  IF what = 7 AND hearer = other THEN RETURN 0; END IF;
  IF NOT hears(hearer, other) THEN RETURN 2; END IF;
  IF what IN (5, 6, 7) THEN RETURN 0; END IF;
  SELECT * INTO policy FROM notification_policies WHERE account = hearer;
  IF NOT FOUND THEN RETURN 0; END IF;
  IF EXISTS (SELECT FROM notification_requests WHERE account = hearer AND from_account = other AND accepted) THEN
    RETURN 0;
  END IF;
  followed := EXISTS (SELECT FROM follows WHERE follower = hearer AND followee = other AND active);
  IF NOT followed THEN
    result := policy.not_following;
    IF private THEN result := greatest(result, policy.private_mentions); END IF;
    IF policy.new_accounts > result AND to_timestamp(((other >> 22) + 1735689600000) / 1000.0) > now() - interval '30 days' THEN
      result := policy.new_accounts;
    END IF;
  END IF;
  IF policy.not_followers > result AND what <> 2 AND
    NOT EXISTS (SELECT FROM follows WHERE follower = other AND followee = hearer AND active) THEN
    result := policy.not_followers;
  END IF;
  RETURN result;
END $function$;

CREATE FUNCTION notify_about(people bigint[], what integer, subject bigint, sender bigint, of_group text)
 RETURNS void
 LANGUAGE sql
AS $function$
     WITH made AS (
       INSERT INTO notifications (account, kind, object, from_account, group_key)
       SELECT id, what, -subject, sender, of_group FROM accounts WHERE id = ANY (people) AND NOT remote ORDER BY id
       ON CONFLICT DO NOTHING RETURNING id, account
     )
     INSERT INTO outbox (owner, kind, payload, claimed_until)
     SELECT a.id, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(made.id::text)), clock_timestamp()
     FROM made JOIN accounts a ON a.id = made.account $function$;

CREATE FUNCTION notify_of_quotes(ids bigint[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  one record;
BEGIN
  LOCK TABLE quotes IN ROW EXCLUSIVE MODE;
  FOR one IN SELECT post_id, quoted FROM quotes WHERE post_id = ANY (ids) AND NOT revoked ORDER BY post_id LOOP
    PERFORM quote_notify(11, p.author, p.visibility = 3, ARRAY[o.author], ARRAY[p.id]) FROM posts p, posts o
    WHERE p.id = one.post_id AND o.id = one.quoted AND p.deleted_at IS NULL AND o.deleted_at IS NULL
      AND (p.visibility <= 1
  OR EXISTS (SELECT FROM post_mentions m WHERE m.account = o.author AND m.post_id = p.id)
  OR (p.visibility = 2
    AND EXISTS (SELECT FROM follows f WHERE f.follower = o.author AND f.followee = p.author AND f.active)));
  END LOOP;
END $function$;

CREATE FUNCTION notify_of_report()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   DECLARE
     sender bigint := coalesce(NEW.reporter, NEW.target);
   BEGIN
     PERFORM notify_about(staff_except(ARRAY[NEW.target, sender]), 8, NEW.id, sender, NULL);
     RETURN NULL;
   END $function$;

CREATE FUNCTION notify_of_sign_up()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     PERFORM notify_about(staff_except(ARRAY[NEW.account]), 9, NEW.account, NEW.account,
       'admin.sign_up-' || floor(extract(epoch FROM now()) / 43200));
     RETURN NULL;
   END $function$;

CREATE FUNCTION notify_of_warning(account bigint, warning bigint)
 RETURNS void
 LANGUAGE sql
AS $function$SELECT notify_about(ARRAY[account], 10, warning, account, NULL)$function$;

CREATE FUNCTION outdated_words_written()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO search_reindex AS r SELECT 'posts', min(post_id) - 1, max(post_id) + 1 FROM new_rows
     WHERE NOT words @@ '''=2'''::tsquery HAVING count(*) > 0
     ON CONFLICT (subject)
     DO UPDATE SET above = least(r.above, excluded.above), below = greatest(r.below, excluded.below);
     RETURN NULL;
   END $function$;

CREATE FUNCTION own_datacenter()
 RETURNS smallint
 LANGUAGE sql
 STABLE
AS $function$SELECT coalesce((SELECT number FROM gossip_datacenters WHERE own), 0::smallint)$function$;

CREATE FUNCTION parts_edited()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  UPDATE post_edits SET parts = OLD.parts WHERE post_id = OLD.id AND version = OLD.version;
  RETURN NULL;
END $function$;

CREATE FUNCTION parts_erased()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  NEW.parts := NULL;
  RETURN NEW;
END $function$;

CREATE FUNCTION past_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO past_changes VALUES (CASE WHEN TG_OP = 'DELETE' THEN OLD.id ELSE NEW.id END);
     RETURN NULL;
   END $function$;

CREATE FUNCTION past_chunk_of(post bigint)
 RETURNS bigint
 LANGUAGE sql
 STABLE
AS $function$
  SELECT id FROM past_chunks
  WHERE part = (
    SELECT CASE WHEN to_id > post THEN id END FROM past_parts WHERE live AND from_id <= post ORDER BY from_id DESC LIMIT 1
  ) AND first_id <= post
  ORDER BY first_id DESC LIMIT 1
$function$;

CREATE FUNCTION post_tag_written()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO post_tags (post_id, tag, author, visibility) VALUES (NEW.post_id, tag_key(NEW.tag), NEW.author, NEW.visibility) ON CONFLICT DO NOTHING;
     DELETE FROM post_tags WHERE post_id = NEW.post_id AND tag = NEW.tag;
     RETURN NULL;
   END $function$;

CREATE FUNCTION post_words_written()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     NEW.words := search_words(NEW.words);
     RETURN NEW;
   END $function$;

CREATE FUNCTION private_mentioned()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF TG_OP = 'UPDATE' THEN
    DELETE FROM private_mentions d USING jsonb_array_elements(OLD.mentions) m
    WHERE d.account = (m->>'id')::bigint AND d.author = OLD.author AND d.post_id = OLD.id;
  END IF;
  IF NEW.deleted_at IS NULL THEN
    INSERT INTO private_mentions (account, author, post_id)
    SELECT DISTINCT (m->>'id')::bigint, NEW.author, NEW.id FROM jsonb_array_elements(NEW.mentions) m ON CONFLICT DO NOTHING;
  END IF;
  RETURN NULL;
END $function$;

CREATE FUNCTION queue_push_messages()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  IF NOT EXISTS (SELECT FROM push_subscriptions WHERE account = NEW.owner) THEN RETURN NULL; END IF;
  INSERT INTO push_messages (subscription, kind, notification, account)
  SELECT w.subscription, w.kind, w.id, NEW.owner FROM (
    SELECT s.id AS subscription, n.kind, n.id, row_number() OVER (PARTITION BY s.id, n.kind ORDER BY n.id) AS place
    FROM notifications n JOIN push_subscriptions s ON s.account = n.account AND n.kind = ANY (s.alerts)
    WHERE n.account = NEW.owner AND n.id = ANY (ARRAY(SELECT jsonb_array_elements_text(NEW.payload->'ids')::bigint))
      AND CASE s.policy
        WHEN 'all' THEN true
        WHEN 'followed' THEN EXISTS (
          SELECT FROM follows f WHERE f.follower = n.account AND f.followee = n.from_account AND f.active)
        WHEN 'follower' THEN EXISTS (
          SELECT FROM follows f WHERE f.follower = n.from_account AND f.followee = n.account AND f.active)
      END
  ) w
  WHERE w.place + (SELECT count(*) FROM push_messages m WHERE m.subscription = w.subscription AND m.kind = w.kind)
    <= 50
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END $function$;

CREATE FUNCTION quote_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  target bigint := coalesce(NEW.quoted, OLD.quoted);
  change integer := coalesce(NEW.is_open AND NOT NEW.revoked, false)::int - coalesce(OLD.is_open AND NOT OLD.revoked, false)::int;
BEGIN
  IF change <> 0 THEN
    INSERT INTO quote_counts AS c VALUES (target, change) ON CONFLICT (post_id) DO UPDATE SET quotes = c.quotes + change;
    INSERT INTO outbox (owner, kind, payload, claimed_until)
    SELECT author, 7, jsonb_build_object('posts', jsonb_build_array(id::text)), clock_timestamp()
    FROM posts WHERE id = target AND deleted_at IS NULL;
  END IF;
  IF TG_OP = 'INSERT' THEN PERFORM notify_of_quotes(ARRAY[NEW.post_id]); END IF;
  IF NEW.revoked AND OLD.revoked IS NOT TRUE THEN
    UPDATE notifications n SET dismissed = true, withdrawn = true FROM posts o
    WHERE o.id = target AND n.account = o.author AND n.kind = 11 AND n.object = NEW.post_id;
    WITH quoting AS (
      SELECT id, author, visibility FROM posts WHERE id = NEW.post_id AND deleted_at IS NULL
    ), logged AS (
      INSERT INTO post_changes (post_id, author, kind) SELECT id, author, 3 FROM quoting
    )
    INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
    SELECT author, 2, id, jsonb_build_object('visibility', visibility), clock_timestamp() FROM quoting;
  END IF;
  RETURN NULL;
END $function$;

CREATE FUNCTION quote_deleted()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  DELETE FROM quotes WHERE post_id = OLD.id;
  RETURN NULL;
END $function$;

CREATE FUNCTION quote_notify(what integer, other bigint, private boolean, hearers bigint[], objects bigint[])
 RETURNS void
 LANGUAGE sql
AS $function$
  WITH noticed AS (
    INSERT INTO notifications AS n (account, kind, object, from_account, filtered)
    SELECT c.account, what, c.object, other, v.verdict = 1 FROM unnest(hearers, objects) AS c (account, object)
    CROSS JOIN LATERAL notice_verdict(
      c.account, other, CASE what WHEN 11 THEN 4 ELSE 5 END::smallint, private) AS usual (verdict)
    CROSS JOIN LATERAL (SELECT greatest(usual.verdict, CASE
      WHEN what = 11 AND EXISTS (SELECT FROM restrictions r WHERE r.account = other AND r.limited)
      THEN limited_verdict(c.account, other) END)) AS v (verdict)
    WHERE v.verdict < 2 ORDER BY c.account, c.object
    ON CONFLICT (account, kind, object, from_account) DO UPDATE
      SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false
      WHERE n.kind = 12
    RETURNING n.id, n.account, n.filtered
  ), requested AS (
    INSERT INTO notification_requests (account, from_account) SELECT DISTINCT account, other FROM noticed WHERE filtered
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT a.id, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_agg(n.id::text ORDER BY n.id)),
    clock_timestamp()
  FROM noticed n JOIN accounts a ON a.id = n.account WHERE NOT n.filtered GROUP BY a.id
$function$;

CREATE FUNCTION quoted_edited()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
BEGIN
  PERFORM quote_notify(12, NEW.author, false, array_agg(q.author), array_agg(q.post_id)) FROM (
    SELECT post_id, (SELECT author FROM posts p WHERE p.id = post_id AND p.deleted_at IS NULL) AS author FROM quotes
    WHERE quoted = NEW.id AND NOT revoked AND NOT is_remote(post_id) ORDER BY post_id DESC LIMIT 10000
  ) q WHERE q.author IS NOT NULL AND (NEW.visibility <= 1
  OR EXISTS (SELECT FROM post_mentions m WHERE m.account = q.author AND m.post_id = NEW.id)
  OR (NEW.visibility = 2
    AND EXISTS (SELECT FROM follows f WHERE f.follower = q.author AND f.followee = NEW.author AND f.active))) HAVING count(*) > 0;
  RETURN NULL;
END $function$;

CREATE FUNCTION replicate_table(of_table text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  id regclass := quote_ident(of_table);
  columns text[] := ARRAY(
    SELECT attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey)
    WHERE indrelid = id AND indisprimary ORDER BY attnum);
BEGIN
  IF columns = '{}' OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = id AND attname = ANY (columns)
      AND (attidentity <> '' OR atttypid = 'timestamptz'::regtype)) THEN
    RAISE EXCEPTION '% needs a primary key without identity columns and times', of_table;
  END IF;
  IF EXISTS (SELECT FROM pg_index WHERE indrelid = id AND indisunique AND NOT indisprimary)
      OR EXISTS (SELECT FROM pg_constraint WHERE contype = 'f' AND conrelid = id) THEN
    RAISE EXCEPTION '% must have no foreign key and no second unique index', of_table;
  END IF;
  INSERT INTO replicated_tables VALUES (of_table, columns, 0);
  EXECUTE format('CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR UPDATE OR DELETE ON %I
    DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed(%s)',
    of_table, (SELECT string_agg(quote_literal(c), ', ') FROM unnest(columns) c));
  EXECUTE format('INSERT INTO replicated_rows
    SELECT $1, (SELECT jsonb_object_agg(c, to_jsonb(t) -> c) FROM unnest($2) c), 0, own_datacenter(), row_number() OVER ()
    FROM %I t', of_table) USING of_table, columns;
  UPDATE replicated_tables SET position = (SELECT count(*) FROM replicated_rows WHERE table_name = of_table)
  WHERE name = of_table;
END $function$;

CREATE FUNCTION replicated_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  version jsonb;
BEGIN
  IF current_setting('rookery.applying', true) = TG_TABLE_NAME OR to_jsonb(OLD) = to_jsonb(NEW) THEN RETURN NULL; END IF;
  IF octet_length(to_jsonb(NEW)::text) > 250000 THEN
    RAISE EXCEPTION 'a row of % is too large to replicate', TG_TABLE_NAME;
  END IF;
  FOR version IN
    SELECT DISTINCT (SELECT jsonb_object_agg(c, whole -> c) FROM unnest(TG_ARGV) c)
    FROM (VALUES (to_jsonb(OLD)), (to_jsonb(NEW))) v (whole) WHERE whole IS NOT NULL
  LOOP
    PERFORM replicated_record(TG_TABLE_NAME, version, NULL, own_datacenter());
  END LOOP;
  RETURN NULL;
END $function$;

CREATE FUNCTION replicated_record(of_table text, row_key jsonb, stamp bigint, source smallint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  micros bigint := extract(epoch FROM clock_timestamp()) * 1000000;
  next_position bigint;
BEGIN
  PERFORM pg_advisory_xact_lock(1919905643, 57);
  UPDATE replicated_tables SET position = greatest(position + 1, micros) WHERE name = of_table
  RETURNING position INTO next_position;
  INSERT INTO replicated_rows AS r VALUES (of_table, row_key, coalesce(stamp, micros), source, next_position)
  ON CONFLICT (table_name, key) DO UPDATE SET
    changed_at = coalesce(stamp, greatest(micros, r.changed_at + 1)), origin = source, position = next_position;
END $function$;

CREATE FUNCTION role_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   DECLARE
     who bigint := coalesce(NEW.account, OLD.account);
     wanted text := coalesce(NEW.role, 'none');
   BEGIN
     UPDATE accounts SET admin = wanted IN ('admin', 'owner'), role = CASE WHEN wanted IN ('moderator', 'owner') THEN wanted END
     WHERE id = who AND NOT remote AND coalesce(role, CASE WHEN admin THEN 'admin' ELSE 'none' END) <> wanted;
     INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (who, 7, '{}', clock_timestamp());
     RETURN NULL;
   END $function$;

CREATE FUNCTION role_stored()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     IF NEW.admin OR NEW.role IS NOT NULL THEN
       INSERT INTO account_roles AS r VALUES (NEW.id, coalesce(NEW.role, 'admin'))
       ON CONFLICT (account) DO UPDATE SET role = excluded.role WHERE r.role <> excluded.role;
     ELSE
       DELETE FROM account_roles WHERE account = NEW.id;
     END IF;
     RETURN NULL;
   END $function$;

CREATE FUNCTION sanction_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     IF NEW.kind = 'delete' THEN
       INSERT INTO account_removals (account) SELECT id FROM accounts WHERE id = NEW.account AND NOT remote
       ON CONFLICT DO NOTHING;
     END IF;
     PERFORM settle_sanctions(coalesce(NEW.account, OLD.account));
     RETURN NULL;
   END $function$;

CREATE FUNCTION sanction_imposed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     PERFORM notify_of_warning(NEW.account, NEW.id);
     IF NEW.mail THEN PERFORM mail_sanction(NEW.id); END IF;
     RETURN NULL;
   END $function$;

CREATE FUNCTION search_form(word text)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE
AS $function$ SELECT normalize(replace(translate(replace(replace(replace(replace(regexp_replace(regexp_replace(lower(normalize(regexp_replace(word, '[\u00ad\u0640\u2060\ufe00-\ufe0f\U000e0100-\U000e01ef]', '', 'g'), NFKD) COLLATE pg_c_utf8), '[\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u0640\u064b-\u065f\u0670]', '', 'g'), '(?<![\u0400-\u052f])[\u0300-\u036f]|\u0300|(?<![гк])\u0301|(?<=е)\u0308', '', 'g'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), 'ø', 'o'), NFC) $function$;

CREATE FUNCTION search_words(words tsvector)
 RETURNS tsvector
 LANGUAGE sql
 IMMUTABLE
AS $function$
  SELECT CASE WHEN words @@ '''=2'''::tsquery THEN words ELSE (
    SELECT coalesce(string_agg('''' || replace(replace(converted, '\', '\\'), '''', '''''') || ''''
      || coalesce(':' || array_to_string(positions, ','), ''), ' '), '')::tsvector
    FROM unnest(words), LATERAL (SELECT CASE left(lexeme, 1)
      WHEN '#' THEN '#' || tag_key(substr(lexeme, 2)) WHEN ':' THEN lexeme
      ELSE replace(translate(replace(replace(replace(replace(regexp_replace(regexp_replace(lower(normalize(lexeme, NFKD) COLLATE pg_c_utf8), '[\u0300-\u036f]', '', 'g'), '[\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u0640\u064b-\u065f\u0670]', '', 'g'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), 'ø', 'o') END AS converted) c
    WHERE converted <> ''
  ) END
$function$;

CREATE FUNCTION settle_sanctions(who bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
DECLARE
  was restrictions;
  due restrictions;
BEGIN
  INSERT INTO restrictions (account) VALUES (who) ON CONFLICT (account) DO UPDATE SET account = who RETURNING * INTO was;
  SELECT who, coalesce(bool_or(kind = 'sensitive'), false), coalesce(bool_or(kind = 'silence'), false),
    coalesce(bool_or(kind = 'disable'), false), min(created_at) FILTER (WHERE kind IN ('suspend', 'delete')), min(ends_at)
  INTO due FROM sanctions
  WHERE account = who AND kind <> 'none' AND lifted_at IS NULL AND coalesce(ends_at > clock_timestamp(), true);
  IF due.sensitized OR due.limited OR due.frozen OR due.suspended_at IS NOT NULL THEN
    UPDATE restrictions SET sensitized = due.sensitized, limited = due.limited, frozen = due.frozen,
      suspended_at = due.suspended_at, review_at = due.review_at WHERE account = who;
  ELSE
    DELETE FROM restrictions WHERE account = who;
  END IF;
  IF (was.suspended_at IS NULL) <> (due.suspended_at IS NULL) THEN
    WITH changed AS (
      UPDATE accounts SET disabled_at = due.suspended_at
      WHERE id = who AND NOT remote AND (disabled_at IS NULL) <> (due.suspended_at IS NULL)
        AND (disabled_at IS NULL OR NOT EXISTS (SELECT FROM account_removals WHERE account = who))
      RETURNING disabled_at
    ) UPDATE authors SET disabled = changed.disabled_at IS NOT NULL FROM changed WHERE account = who;
  END IF;
  IF (was.sensitized, was.limited, was.frozen, was.suspended_at IS NULL)
      <> (due.sensitized, due.limited, due.frozen, due.suspended_at IS NULL) THEN
    INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (who, 7, '{}', clock_timestamp());
  END IF;
END $function$;

CREATE FUNCTION shows_staff_notification(hearer bigint, what smallint, subject bigint, sender bigint)
 RETURNS boolean
 LANGUAGE plpgsql
 STABLE
AS $function$
   BEGIN
     RETURN what = 10 OR (EXISTS (SELECT FROM accounts WHERE id = hearer AND (admin OR role IS NOT NULL))
       AND (has_second_factor(hearer) OR NOT needs_second_factor(hearer))
       AND EXISTS (SELECT FROM accounts WHERE id = sender AND NOT gone AND username <> '')
       AND (what <> 8 OR EXISTS (SELECT FROM reports r JOIN accounts a ON a.id = r.target WHERE r.id = subject)));
   END $function$;

CREATE FUNCTION sign_up_applied()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    IF (TG_OP = 'INSERT' OR NOT OLD.confirmed) AND NOT EXISTS (
      SELECT FROM sign_ups u WHERE pending AND confirmed AND account <> NEW.account
        AND NOT EXISTS (SELECT FROM sign_up_decisions d WHERE d.account = u.account)
    ) THEN
      INSERT INTO mails (kind, login, language) VALUES ('applied', '', '');
    END IF;
    RETURN NULL;
  END $function$;

CREATE FUNCTION sign_up_completed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    UPDATE accounts SET disabled_at = NULL
    WHERE id = NEW.account AND NOT remote AND NOT EXISTS (SELECT FROM account_removals WHERE account = NEW.account)
      AND NOT EXISTS (SELECT FROM restrictions WHERE account = NEW.account AND suspended_at IS NOT NULL);
    IF FOUND THEN UPDATE authors SET disabled = false WHERE account = NEW.account; END IF;
    IF NOT is_remote(NEW.account) THEN
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      VALUES (NEW.account, 7, jsonb_build_object('accounts', jsonb_build_array(NEW.account::text)), clock_timestamp());
    END IF;
    RETURN NULL;
  END $function$;

CREATE FUNCTION sign_up_decided()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  DECLARE
    waiting sign_ups;
  BEGIN
    IF is_remote(NEW.account) THEN RETURN NULL; END IF;
    SELECT * INTO waiting FROM sign_ups WHERE account = NEW.account AND pending FOR UPDATE;
    IF NOT FOUND OR EXISTS (SELECT FROM account_removals WHERE account = NEW.account) THEN RETURN NULL; END IF;
    IF NEW.approved THEN
      UPDATE sign_ups SET approved = true, email = CASE WHEN NOT confirmed THEN email END WHERE account = NEW.account;
    ELSE
      INSERT INTO account_removals (account) SELECT id FROM accounts WHERE id = NEW.account;
    END IF;
    IF waiting.confirmed AND waiting.email IS NOT NULL THEN
      INSERT INTO mails (kind, login, language, recipient)
      VALUES (CASE WHEN NEW.approved THEN 'approved' ELSE 'rejected' END, waiting.username, waiting.locale, waiting.email);
    END IF;
    RETURN NULL;
  END $function$;

CREATE FUNCTION sign_up_stays_hidden()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    IF EXISTS (SELECT FROM sign_ups WHERE account = OLD.id AND pending) THEN NEW.disabled_at := OLD.disabled_at; END IF;
    RETURN NEW;
  END $function$;

CREATE FUNCTION sign_up_withdrawn()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
  BEGIN
    DELETE FROM retired_usernames
    WHERE key = OLD.username_key AND account = OLD.id AND EXISTS (SELECT FROM sign_ups WHERE account = OLD.id AND pending);
    DELETE FROM sign_ups WHERE account = OLD.id;
    DELETE FROM sign_up_decisions WHERE account = OLD.id;
    DELETE FROM invitation_uses WHERE invitation IN (SELECT id FROM invitations WHERE account = OLD.id);
    DELETE FROM invitations WHERE account = OLD.id;
    RETURN NULL;
  END $function$;

CREATE FUNCTION staff_except(people bigint[])
 RETURNS bigint[]
 LANGUAGE sql
 STABLE
AS $function$
     SELECT ARRAY(SELECT id FROM accounts WHERE (admin OR role IS NOT NULL) AND disabled_at IS NULL AND id <> ALL (people)) $function$;

CREATE FUNCTION tag_counted()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO tags AS t (tag, posts) VALUES (tag_key(NEW.tag), NEW.posts) ON CONFLICT (tag) DO UPDATE SET posts = t.posts + excluded.posts;
     DELETE FROM tags WHERE tag = NEW.tag;
     RETURN NULL;
   END $function$;

CREATE FUNCTION tag_key(tag text)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE
AS $function$ SELECT normalize(regexp_replace(
  translate(replace(replace(replace(replace(replace(replace(replace(replace(lower(normalize(tag, NFKD) COLLATE pg_c_utf8), 'ñ', 'ñ'), 'ä', 'ä'), 'å', 'å'), 'ö', 'ö'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), '([a-zñäåöøα-ωе])[\u0300-\u036f]+', '\1', 'g'), NFKC) $function$;

CREATE FUNCTION uncount_private()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
DECLARE
  change integer := CASE WHEN TG_OP = 'INSERT' THEN 1 ELSE -1 END;
BEGIN
  IF TG_OP = 'INSERT' AND NEW.repost_of IS NOT NULL THEN
    UPDATE reposts SET private = true WHERE account = NEW.author AND post_id = NEW.repost_of AND wrapper = NEW.id;
  END IF;
  IF is_remote(NEW.id) THEN RETURN NULL; END IF;
  UPDATE authors SET statuses = statuses - change WHERE account = NEW.author;
  IF NEW.repost_of IS NOT NULL THEN
    UPDATE post_counts SET reposts = reposts - change, private_reposts = private_reposts + change WHERE post_id = NEW.repost_of;
  ELSIF NEW.reply_to IS NOT NULL THEN
    UPDATE post_counts SET replies = replies - change WHERE post_id = NEW.reply_to;
  END IF;
  RETURN NULL;
END $function$;

CREATE FUNCTION username_retired()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO retired_usernames (key, username, account) VALUES (OLD.username_key, OLD.username, OLD.id) ON CONFLICT DO NOTHING;
     RETURN NULL;
   END $function$;

CREATE FUNCTION username_taken()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     IF EXISTS (SELECT FROM retired_usernames WHERE key = NEW.username_key) THEN
       RAISE unique_violation USING CONSTRAINT = 'accounts_username_taken',
         MESSAGE = format('%s was the name of a deleted account; "rookery accounts free-name" frees it', NEW.username);
     END IF;
     RETURN NULL;
   END $function$;
