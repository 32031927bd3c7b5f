/** The tables of uploads. */
import type { Tables } from "../catalog/Table.ts"

export const mediaTables: Tables = {
  media: {
    purpose: "Uploads. A row exists before the first object and after the last, so that clean-up survives a crash.",
    bound: "content",
    erasure: { erasedWith: "accounts" },
    personal: [{
      columns: "objects:file shown:description",
      move: "staysWithPosts",
      download: "unposted_pictures.json"
    }],
    technical: "id account purpose state post_id expires_at failure group_id bytes open_until"
  },
  media_conversions: {
    purpose: "The queue of video and audio to convert.",
    bound: "queue",
    erasure: "temporary",
    technical: "id account format needs_ffmpeg objects attempts waiting_since claim claimed_until"
  }
}
