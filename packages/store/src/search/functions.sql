-- Normalises a word, by the rules of domain/text/Letters.ts.
CREATE FUNCTION search_form(word text) RETURNS text LANGUAGE sql IMMUTABLE AS $$ SELECT translate(normalize(replace(translate(replace(replace(replace(replace(regexp_replace(regexp_replace(lower(normalize(regexp_replace(word, '[\u00ad\u0640\u2060\ufe00-\ufe0f\U000e0100-\U000e01ef]', '', 'g'), NFKD) COLLATE pg_c_utf8), '[\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u0640\u064b-\u065f\u0670]', '', 'g'), '(?<![\u0400-\u052f])[\u0300-\u036f]|\u0300|(?<![гк])\u0301|(?<=е)\u0308', '', 'g'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), 'ø', 'o'), NFC), 'کیىةہۃەٱ̦٠١٢٣٤٥٦٧٨٩۰۱۲۳۴۵۶۷۸۹',
    'كييهههها̧01234567890123456789') $$;

-- Returns the words and parts of words by which an account is found.
CREATE FUNCTION name_words(username text, display_name text) RETURNS tsvector LANGUAGE plpgsql IMMUTABLE AS $$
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
    FROM (SELECT left(normalize(replace(translate(replace(replace(replace(replace(regexp_replace(regexp_replace(lower(normalize(regexp_replace(display_name, '[\u00ad\u0640\u2060\ufe00-\ufe0f\U000e0100-\U000e01ef]', '', 'g'), NFKD) COLLATE pg_c_utf8), '[\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u0640\u064b-\u065f\u0670]', '', 'g'), '(?<![\u0400-\u052f])[\u0300-\u036f]|\u0300|(?<![гк])\u0301|(?<=е)\u0308', '', 'g'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), 'ø', 'o'), NFC), 200) AS written WHERE display_name ~ '[^ -~]' OFFSET 0) n,
    LATERAL (SELECT written UNION SELECT translate(written, 'کیىةہۃەٱ̦٠١٢٣٤٥٦٧٨٩۰۱۲۳۴۵۶۷۸۹',
    'كييهههها̧01234567890123456789')
      UNION SELECT translate(regexp_replace(written, '[\u034f\u061c\u180b-\u180f\u200b-\u200f\u202a-\u202e\u2061-\u2069\ufeff]', '', 'g'), 'کیىةہۃەٱ̦٠١٢٣٤٥٦٧٨٩۰۱۲۳۴۵۶۷۸۹',
    'كييهههها̧01234567890123456789')) AS spellings (name), LATERAL (
      SELECT ''
      UNION ALL
      SELECT emoji[1] FROM regexp_matches(name, '[\U0001f1e6-\U0001f1ff]{2}|[\u00a9\u00ae\u2190-\u2bff\u3030\u303d\U0001f000-\U0001faff]', 'g') AS emoji
      UNION ALL
      SELECT part FROM regexp_split_to_table(name, '[[:space:][:punct:]\u200b-\u200f\u202a-\u202e\u2066-\u2069]|[\u00a9\u00ae\u2190-\u2bff\u3030\u303d\U0001f000-\U0001faff]') AS word, generate_series(1, length(word)) AS i,
        LATERAL (VALUES (substr(word, i, 64)), (substring(substr(word, i) FROM '^[a-z0-9]+'))) AS p (part)
      WHERE part IS NOT NULL AND (i = 1 OR substr(word, i - 1, 2) ~ '[\u0e00-\u0eff\u1000-\u109f\u1100-\u11ff\u1780-\u17ff\u3005-\u3007\u3040-\u30ff\u31f0-\u31ff\u3400-\u9fff\uac00-\ud7ff\uf900-\ufaff\U00020000-\U0003ffff]')
    ) AS parts (w)
  ));
END $$;

-- Converts words that an earlier release indexed to today's forms.
CREATE FUNCTION search_words(words tsvector) RETURNS tsvector LANGUAGE sql IMMUTABLE AS $$
  SELECT CASE WHEN words @@ '''=2'''::tsquery THEN words ELSE (
    SELECT coalesce(string_agg('''' || replace(replace(converted, '\', '\\'), '''', '''''') || ''''
      || coalesce(':' || array_to_string(positions, ','), ''), ' '), '')::tsvector
    FROM unnest(words), LATERAL (SELECT CASE left(lexeme, 1)
      WHEN '#' THEN '#' || tag_key(substr(lexeme, 2)) WHEN ':' THEN lexeme
      ELSE replace(translate(replace(replace(replace(replace(regexp_replace(regexp_replace(lower(normalize(lexeme, NFKD) COLLATE pg_c_utf8), '[\u0300-\u036f]', '', 'g'), '[\u0591-\u05bd\u05bf\u05c1\u05c2\u05c4\u05c5\u05c7\u0610-\u061a\u0640\u064b-\u065f\u0670]', '', 'g'), 'ß', 'ss'), 'æ', 'ae'), 'œ', 'oe'), 'þ', 'th'), 'đðłħıŋŧς', 'ddlhintσ'), 'ø', 'o') END AS converted) c
    WHERE converted <> ''
  ) END
$$;
