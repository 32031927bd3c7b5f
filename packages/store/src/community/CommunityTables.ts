/** The tables of the server's own content. */
import type { Tables } from "../catalog/Table.ts"

export const communityTables: Tables = {
  rules: { purpose: "The server's rules.", bound: "content", technical: "id text hint position deleted" },
  documents: {
    purpose: "The server's documents, such as the privacy policy.",
    bound: "content",
    technical: "kind day text html updated_at"
  },
  logo_files: { purpose: "The server's logo and icons.", bound: "fixed", technical: "name key bytes" },
  custom_emoji: {
    purpose: "Custom emoji with their pictures.",
    bound: "content",
    technical: "shortcode key category visible_in_picker still animated"
  },
  announcements: {
    purpose: "The staff's announcements.",
    bound: "content",
    technical: "id text starts_at ends_at updated_at"
  },
  announcement_reactions: {
    purpose: "Reactions to announcements.",
    bound: "content",
    erasure: { deletedBy: "account", inSteps: [["account"]] },
    personal: [{
      columns: "announcement:announcement_id name:emoji",
      move: "staysWithPosts",
      download: "announcement_reactions.json"
    }],
    file: {
      name: "announcement_reactions.json",
      about: "your reactions to announcements",
      select: `
        SELECT announcement AS cursor, announcement::text AS announcement_id, array_agg(name ORDER BY name) AS emoji
        FROM announcement_reactions WHERE account = $1 GROUP BY announcement`
    },
    technical: "account created_at"
  },
  announcement_dismissals: {
    purpose: "The announcements that a person has read.",
    bound: "content",
    order: "announcement",
    erasure: { deletedBy: "account" },
    personal: [{ columns: "announcement:announcement_id", move: "copied", download: "read_announcements.json" }],
    moved: { also: "text_hash" },
    file: { name: "read_announcements.json", about: "announcements you have read" },
    technical: "account text_hash"
  }
}
