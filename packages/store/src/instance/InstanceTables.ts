/** The tables of the server's settings and activity. */
import type { Tables } from "../catalog/Table.ts"

export const instanceTables: Tables = {
  setup_links: {
    purpose: "Links that make somebody the owner.",
    bound: "replaced",
    split: "stays",
    technical: "key_hash expires_at reserved_until"
  },
  instance_settings: {
    purpose: "The server's name, description and contact.",
    bound: "fixed",
    technical: "single title description contact_email changed_at"
  },
  server_options: { purpose: "Options that the owner changes at run time.", bound: "fixed", technical: "name value" },
  server_secrets: { purpose: "The server's own keys.", bound: "fixed", technical: "id name value" },
  activity_weeks: {
    purpose: "The number of posts in each week.",
    bound: "calendar",
    split: "stays",
    technical: "week posts"
  },
  activity_progress: { purpose: "How far activity_weeks is counted.", bound: "fixed", technical: "counted_to" },
  active_days: {
    purpose: "A bit for each day on which a person has used a login.",
    bound: "expiry",
    split: { by: ["account"], inSweep: true },
    erasure: { deletedBy: "account" },
    personal: [{ columns: "month days", move: "staysAsRecord", download: "active_days.json" }],
    file: {
      name: "active_days.json",
      about: "the days on which you used the server (UTC)",
      select: `
        SELECT to_char(m.month, 'YYYYMM')::bigint AS cursor, to_char(m.month, 'YYYY-MM') AS month,
          ARRAY(SELECT n FROM generate_series(1, 31) n WHERE (m.bits >> (n - 1)) & 1 = 1) AS days
        FROM (
          SELECT month, bit_or(days) AS bits FROM (
            SELECT month, days FROM active_days WHERE account = $1
            UNION ALL SELECT month, days FROM app_active_days WHERE account = $1
          ) d GROUP BY month
        ) m`
    },
    technical: "account"
  },
  app_active_days: {
    purpose: "A bit for each day on which a person has used an app's key or signed token.",
    bound: "expiry",
    split: { by: ["account"], inSweep: true },
    erasure: { deletedBy: "account" },
    personal: [{ columns: "month days", move: "preventsMove", download: "active_days.json" }],
    technical: "account"
  }
}
