/** The tables of the follow graph and its suggestions. */
import type { Tables } from "../catalog/Table.ts"

export const graphTables: Tables = {
  dismissed_suggestions: {
    purpose: "Suggested accounts that a person has dismissed.",
    bound: "perAccount",
    order: "id",
    erasure: { deletedBy: "account", inSteps: [["target"]] },
    personal: [{ columns: "target:account", move: "copied", download: "dismissed_suggestions.json" }],
    file: { name: "dismissed_suggestions.json", about: "suggested people you dismissed" },
    technical: "account target_no id"
  },
  graph_runs: {
    purpose: "Runs of the job that computes influence and communities.",
    bound: "replaced",
    split: "both",
    technical: `id started_at published_at attempts retry_at seen_at phase share problem imported accounts edges
      communities modularity seconds memory_bytes`
  },
  graph_scores: {
    purpose: "The influence and community of each account, by run.",
    bound: "replaced",
    split: "both",
    erasure: "temporary",
    technical: "run account_no influence community"
  },
  imports: {
    purpose: "The progress of imports.",
    bound: "forGood",
    split: "stays",
    technical: "file_hash next_line finished updated_at"
  }
}
