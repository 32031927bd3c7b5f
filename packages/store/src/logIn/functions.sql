-- Whether the account has an authenticator or a passkey.
CREATE FUNCTION has_second_factor(who bigint) RETURNS boolean LANGUAGE sql STABLE AS $$
   SELECT EXISTS (SELECT FROM login_methods WHERE account = who AND kind IN ('totp', 'passkey')) $$;

-- Whether the account is of the staff, and the owner requires a second factor for them.
CREATE FUNCTION needs_second_factor(who bigint) RETURNS boolean LANGUAGE sql STABLE AS $$
   SELECT EXISTS (SELECT FROM server_options WHERE name = 'staff_second_factor' AND value = 'true')
     AND EXISTS (SELECT FROM accounts WHERE id = who AND (admin OR role IS NOT NULL)) $$;
