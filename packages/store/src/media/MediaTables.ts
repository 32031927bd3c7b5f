/** The tables of uploads. */
import type { Tables } from "../catalog/Table.ts"
import { purposes, states } from "./MediaRows.ts"

export const mediaTables: Tables = {
  media: {
    purpose: "Uploads. A row exists before the first object and after the last, so that clean-up survives a crash.",
    bound: "content",
    split: { by: ["id"] },
    erasure: { erasedWith: "accounts" },
    personal: [{
      columns: "objects:file shown:description",
      move: "staysWithPosts",
      download: "unposted_pictures.json"
    }],
    file: {
      name: "unposted_pictures.json",
      about: "pictures and files that you uploaded and have not posted yet",
      select: `
        SELECT id AS cursor,
          coalesce(shown->'clip'->>'key', shown->'file'->>'key',
            (shown->>'stem') || '-original.' || (shown->>'extension')) AS file,
          shown->>'description' AS description, shown->'file'->>'name' AS name, shown->'file'->>'format' AS format
        FROM media WHERE account = $1 AND purpose = ${purposes.post} AND state = ${states.stored}
          AND post_id IS NULL AND expires_at > now()`
    },
    returns: {
      posts: "post_id",
      also: `id IN (SELECT picture FROM card_pictures WHERE post_id IN (TABLE returning_posts)
        UNION ALL SELECT m.id FROM media m JOIN accounts a ON a.id = m.account AND m.objects && ARRAY[a.avatar, a.header]
        WHERE a.id IN (TABLE returning_accounts))`,
      only: `state = ${states.stored}`,
      onConflict:
        `(id) DO UPDATE SET (account, purpose, state, objects, shown, bytes, post_id, expires_at, group_id, open_until)
        = (excluded.account, excluded.purpose, excluded.state, excluded.objects, excluded.shown, excluded.bytes,
          excluded.post_id, excluded.expires_at, excluded.group_id, excluded.open_until)`
    },
    technical: "id account purpose state post_id expires_at failure group_id bytes open_until"
  },
  media_conversions: {
    purpose: "The queue of video and audio to convert.",
    bound: "queue",
    split: { by: ["account"] },
    erasure: "temporary",
    technical: "id account format needs_ffmpeg objects attempts waiting_since claim claimed_until"
  }
}
