-- Normalises a hashtag, by the rules of domain/text/Letters.ts without `mergedTag`.
CREATE FUNCTION tag_key(tag text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT normalize(regexp_replace(
  translate(replace(replace(replace(replace(replace(replace(replace(replace(lower(normalize(tag, NFKD) COLLATE pg_c_utf8), 'ñ', 'ñ'), 'ä', 'ä'), 'å', 'å'), 'ö', 'ö'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), '([a-zñäåöøα-ωе])[\u0300-\u036f]+', '\1', 'g'), NFKC) $$;
