-- Whether rankings leave newcomers out. A server needs them while it has few established people, and a young or nearly
-- empty one also counts a school class of them.
CREATE FUNCTION discounts_newcomers() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  established integer;
BEGIN
  IF NOT spam_protection() THEN RETURN false; END IF;
  SELECT count(*) INTO established FROM (
    SELECT FROM (SELECT id, disabled_at FROM accounts ORDER BY id LIMIT 100) oldest
    WHERE disabled_at IS NULL AND NOT is_newcomer(id) AND NOT EXISTS (SELECT FROM groups WHERE account = oldest.id OFFSET 0)
    LIMIT 10) found;
  IF server_is_young() THEN
    IF established < 10 THEN RETURN false; END IF;
  ELSIF established >= 3 THEN
    RETURN true;
  END IF;
  RETURN is_crowd(ARRAY(
    SELECT account FROM (
      SELECT account, pending FROM sign_ups WHERE true ORDER BY account DESC LIMIT 1000
    ) near WHERE NOT pending LIMIT 200));
END $$;

-- The newcomers whom rankings leave out. It checks all new accounts, so call it in jobs, not for each request.
CREATE FUNCTION discounted_accounts() RETURNS SETOF bigint LANGUAGE plpgsql STABLE AS $$
DECLARE
  lowest bigint := (extract(epoch FROM now() - interval '72 hours') * 1000 - 1735689600000)::bigint << 22;
BEGIN
  IF NOT discounts_newcomers() THEN RETURN; END IF;
  RETURN QUERY SELECT id FROM (SELECT id FROM accounts WHERE id >= lowest ORDER BY id DESC LIMIT 100000) newest
    WHERE is_newcomer(id);
END $$;
