/** Web Push (docs/community/push.md): subscriptions, and the queue of messages for them. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `alerts` has kinds of notifications. `sealed_token` is encrypted with a key that is not in the database. */
const subscriptions = `
CREATE TABLE push_subscriptions (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  token_hash text NOT NULL UNIQUE REFERENCES oauth_tokens ON DELETE CASCADE,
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
  renewed_at timestamptz NOT NULL DEFAULT now()
)`

/** No foreign key: the end of a subscription must neither fail nor delay a write that notifies. */
const messages = `
CREATE TABLE push_messages (
  subscription bigint NOT NULL,
  kind smallint NOT NULL,
  notification bigint NOT NULL,
  account bigint NOT NULL,
  attempts integer NOT NULL DEFAULT 0,
  due_at timestamptz NOT NULL DEFAULT now(),
  created_at timestamptz NOT NULL DEFAULT now(),
  PRIMARY KEY (subscription, kind, notification)
) WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000)`

const notifyTask = 5
/** For each subscription and kind, so that a flood of likes does not displace a mention. */
const waitingMax = 50

/**
 * Whatever makes a notification also writes an outbox row for its live event, in earlier versions too. Those delete the
 * row when the event is sent, so messages have a table of their own.
 */
const queue = `
CREATE FUNCTION queue_push_messages() RETURNS trigger LANGUAGE plpgsql AS $$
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
    <= ${waitingMax}
  ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$`

const endWithToken = `
CREATE FUNCTION end_push_subscription() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM push_subscriptions WHERE token_hash = NEW.token_hash;
  RETURN NULL;
END $$`

const statements = [
  subscriptions,
  "CREATE INDEX push_subscriptions_of_account ON push_subscriptions (account)",
  messages,
  "CREATE INDEX push_messages_due ON push_messages (due_at)",
  queue,
  `CREATE TRIGGER queue_push_messages AFTER INSERT ON outbox
    FOR EACH ROW WHEN (NEW.kind = ${notifyTask}) EXECUTE FUNCTION queue_push_messages()`,
  endWithToken,
  `CREATE TRIGGER end_push_subscription AFTER UPDATE OF revoked_at ON oauth_tokens
    FOR EACH ROW WHEN (NEW.revoked_at IS NOT NULL) EXECUTE FUNCTION end_push_subscription()`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
})
