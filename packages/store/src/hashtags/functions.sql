-- Generated from the migrations by "npm test -- test/releases/migrations -u". Edit only the comments, which it keeps.
-- This feature's SQL functions and their triggers. To change one, replace it in a new migration.

-- Normalises a hashtag, by the rules of domain/text/Letters.ts.
CREATE FUNCTION tag_key(tag text)
 RETURNS text
 LANGUAGE sql
 IMMUTABLE
AS $function$ SELECT normalize(regexp_replace(
  translate(replace(replace(replace(replace(replace(replace(replace(replace(lower(normalize(tag, NFKD) COLLATE pg_c_utf8), 'ñ', 'ñ'), 'ä', 'ä'), 'å', 'å'), 'ö', 'ö'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), '([a-zñäåöøα-ωе])[\u0300-\u036f]+', '\1', 'g'), NFKC) $function$;

-- Normalises the hashtag of a post that an earlier release wrote.
CREATE FUNCTION post_tag_written()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO post_tags (post_id, tag, author, visibility) VALUES (NEW.post_id, tag_key(NEW.tag), NEW.author, NEW.visibility) ON CONFLICT DO NOTHING;
     DELETE FROM post_tags WHERE post_id = NEW.post_id AND tag = NEW.tag;
     RETURN NULL;
   END $function$;
CREATE TRIGGER post_tag_written AFTER INSERT ON post_tags FOR EACH ROW WHEN (new.tag ~ '[\u00df-\u024f\u0370-\u03ff\u0451\u0591-\u05c7\u0610-\u065f\u0670\u1e00-\u1fff]'::text AND new.tag <> tag_key(new.tag)) EXECUTE FUNCTION post_tag_written();

-- Moves a count that an earlier release wrote to the normalised hashtag.
CREATE FUNCTION tag_counted()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     INSERT INTO tags AS t (tag, posts) VALUES (tag_key(NEW.tag), NEW.posts) ON CONFLICT (tag) DO UPDATE SET posts = t.posts + excluded.posts;
     DELETE FROM tags WHERE tag = NEW.tag;
     RETURN NULL;
   END $function$;
CREATE TRIGGER tag_counted AFTER INSERT ON tags FOR EACH ROW WHEN (new.tag ~ '[\u00df-\u024f\u0370-\u03ff\u0451\u0591-\u05c7\u0610-\u065f\u0670\u1e00-\u1fff]'::text AND new.tag <> tag_key(new.tag)) EXECUTE FUNCTION tag_counted();
